package raftnode

import (
	"net"
	"time"

	"github.com/hashicorp/raft"
)

const (
	// Each chunk of progressBytes that a connection accepts adds progressTime to the deadline of the request, so a
	// transfer continues for as long as the link carries 16 KiB a second.
	progressBytes = 16 << 10
	progressTime  = time.Second
	// maxProgressTime limits how far in the future progress can move the deadline. It allows the kernel's send buffer to
	// drain, and is also the time needed to detect a connection that breaks during a large transfer.
	maxProgressTime = 8 * time.Second
)

// progressStream extends the deadline of a large request while the request makes progress.
//
// The library gives an append one fixed timeout whatever its size. With a round trip of 250 ms and 2% loss, TCP carries
// about 50 KiB a second, so a large entry would be sent again and again, and block all entries behind it.
type progressStream struct{ raft.StreamLayer }

// Dial implements raft.StreamLayer.
func (s progressStream) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	conn, err := s.StreamLayer.Dial(address, timeout)
	if err != nil {
		return nil, err
	}
	return &progressConn{Conn: conn}, nil
}

// progressConn is a connection whose large writes extend its deadline. Only one request uses it at a time.
type progressConn struct {
	net.Conn
	deadline time.Time
}

func (c *progressConn) SetDeadline(t time.Time) error {
	c.deadline = t
	return c.Conn.SetDeadline(t)
}

func (c *progressConn) Write(p []byte) (written int, err error) {
	for len(p)-written >= progressBytes && !c.deadline.IsZero() {
		n, err := c.Conn.Write(p[written : written+progressBytes])
		if written += n; err != nil {
			return written, err
		}
		if gain := min(progressTime, maxProgressTime-time.Until(c.deadline)); gain > 0 {
			if err := c.SetDeadline(c.deadline.Add(gain)); err != nil {
				return written, err
			}
		}
	}
	if written == len(p) {
		return written, nil
	}
	n, err := c.Conn.Write(p[written:])
	return written + n, err
}
