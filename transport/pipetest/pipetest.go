// Package pipetest connects HTTP clients and servers in memory, so that their tests can run in the virtual time of
// testing/synctest. That time does not advance while a goroutine waits for a real socket.
package pipetest

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"sync"
	"syscall"
	"testing"
)

type listener struct {
	addr   string
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

func (l *listener) Addr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(l.addr))
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

// Network is a network in memory. All listeners must be added before the first dial.
type Network map[string]*listener

// Listen returns a listener at a new address.
func (n Network) Listen() net.Listener {
	l := &listener{addr: fmt.Sprint("127.0.0.1:", len(n)+1), conns: make(chan net.Conn), closed: make(chan struct{})}
	n[l.addr] = l
	return l
}

// Dial connects to one of the listeners. A closed listener refuses the connection.
func (n Network) Dial(ctx context.Context, network, addr string) (net.Conn, error) {
	l, ok := n[addr]
	if !ok {
		return nil, fmt.Errorf("dial %s: the test network has no such address", addr)
	}
	near, far := net.Pipe()
	select {
	case l.conns <- far:
		return near, nil
	case <-l.closed:
		return nil, &net.OpError{Op: "dial", Net: network, Err: syscall.ECONNREFUSED}
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Frozen returns the address of a stopped process, whose kernel still accepts connections and data.
func (n Network) Frozen(t *testing.T) string {
	l := n.Listen()
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			context.AfterFunc(t.Context(), func() { _ = c.Close() })
			go func() { _, _ = io.Copy(io.Discard, c) }()
		}
	}()
	return l.Addr().String()
}

// Serve starts a server, which the caller must close.
func (n Network) Serve(h http.Handler) *httptest.Server {
	s := &httptest.Server{Listener: n.Listen(), Config: &http.Server{Handler: h}}
	s.Start()
	return s
}
