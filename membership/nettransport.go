package membership

import (
	"context"
	"log"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// netTransport wraps memberlist's TCP and UDP transport. When ctx ends, it cancels dials and closes outgoing streams,
// so that a shutdown does not wait for the timeout of an unresponsive peer.
type netTransport struct {
	*memberlist.NetTransport
	ctx    context.Context
	cancel context.CancelFunc
	sent   *sentGossip
	// prober serves incoming TLS connections, which ask why a join fails. If it is nil, memberlist gets all connections.
	prober  Prober
	streams chan net.Conn
	workers sync.WaitGroup
}

// sentGossip counts the packets that this node has sent and the streams that it has opened.
type sentGossip struct{ packets, streams atomic.Uint64 }

func newNetTransport(ctx context.Context, ip string, port int, sent *sentGossip, prober Prober, logger *log.Logger) (*netTransport, error) {
	t, err := memberlist.NewNetTransport(&memberlist.NetTransportConfig{
		BindAddrs: []string{ip},
		BindPort:  port,
		Logger:    logger,
	})
	if err != nil {
		return nil, err
	}
	own := &netTransport{NetTransport: t, sent: sent, prober: prober, streams: make(chan net.Conn)}
	own.ctx, own.cancel = context.WithCancel(ctx)
	if prober != nil {
		own.workers.Add(1)
		go own.takeStreams()
	}
	return own, nil
}

// WriteTo implements memberlist.Transport.
func (t *netTransport) WriteTo(b []byte, addr string) (time.Time, error) {
	t.sent.packets.Add(1)
	return t.NetTransport.WriteTo(b, addr)
}

// WriteToAddress implements memberlist.NodeAwareTransport.
func (t *netTransport) WriteToAddress(b []byte, a memberlist.Address) (time.Time, error) {
	return t.WriteTo(b, a.Addr)
}

// DialTimeout implements memberlist.Transport.
func (t *netTransport) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	t.sent.streams.Add(1)
	dialer := net.Dialer{Timeout: timeout}
	conn, err := dialer.DialContext(t.ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	release := context.AfterFunc(t.ctx, func() {
		_ = conn.Close() // the user of the stream gets an error from its next read or write
	})
	return &boundConn{Conn: conn, release: release}, nil
}

// boundConn is a connection that is closed automatically when its transport's context ends.
type boundConn struct {
	net.Conn
	release func() bool
}

func (c *boundConn) Close() error {
	c.release()
	return c.Conn.Close()
}

// DialAddressTimeout implements memberlist.NodeAwareTransport.
func (t *netTransport) DialAddressTimeout(a memberlist.Address, timeout time.Duration) (net.Conn, error) {
	return t.DialTimeout(a.Addr, timeout)
}
