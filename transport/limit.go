package transport

import (
	"io"
	"log/slog"
	"net"
	"sync"
	"time"
)

// refusal is the HTTP response that is sent on every connection over the limit.
const refusal = "HTTP/1.1 503 Service Unavailable\r\n" +
	"Content-Type: application/json\r\n" +
	"Retry-After: 1\r\n" +
	"Connection: close\r\n" +
	"Content-Length: 90\r\n" +
	"\r\n" +
	`{"error":{"code":"too_many_connections","message":"too many connections; try again soon"}}`

const (
	refusalTimeout = 500 * time.Millisecond
	maxRefusals    = 32
	maxRefusalRead = 64 << 10
)

// limitListener responds with status 503 to connections that exceed the limit.
type limitListener struct {
	net.Listener
	set     *connSet
	refuser *refuser
	logger  *slog.Logger
	refused Repeats // throttles the warnings for each host
}

func (l *limitListener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.set.add(c) {
			return &countedConn{Conn: c, set: l.set}, nil
		}
		if _, fresh := l.refused.Pass(remoteHost(c), time.Now()); fresh {
			l.logger.Warn("connection refused: too many connections are open; new ones are accepted when others close", "remote", c.RemoteAddr(), "open", l.set.len())
		}
		l.refuser.refuse(c)
	}
}

// refuser sends the 503 response on at most maxRefusals connections at a time. It closes further connections silently.
type refuser struct {
	slots chan struct{}
	group sync.WaitGroup
}

func newRefuser() *refuser {
	return &refuser{slots: make(chan struct{}, maxRefusals)}
}

func (r *refuser) refuse(c net.Conn) {
	select {
	case r.slots <- struct{}{}:
	default:
		c.Close()
		return
	}
	r.group.Add(1)
	go func() {
		defer r.group.Done()
		defer func() { <-r.slots }()
		answer(c)
	}()
}

func (r *refuser) wait() { r.group.Wait() }

// answer writes the 503 response once the request has begun, because clients discard an unsolicited response. It then
// drains the request, because closing a socket with unread data sends a reset, which may discard the response.
func answer(c net.Conn) {
	defer c.Close()
	if err := c.SetDeadline(time.Now().Add(refusalTimeout)); err != nil {
		return
	}
	first := make([]byte, 1)
	if _, err := c.Read(first); err != nil || first[0] == tlsByte { // a TLS client cannot read a plaintext response
		return
	}
	if _, err := io.WriteString(c, refusal); err != nil {
		return
	}
	if t, ok := c.(*net.TCPConn); ok {
		_ = t.CloseWrite() // the error does not matter, because c is closed on return
	}
	_, _ = io.CopyN(io.Discard, c, maxRefusalRead)
}
