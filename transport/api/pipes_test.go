package api_test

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

	"github.com/rota-scheduler/rota/transport/api"
)

// pipeListener accepts connections in memory, so that a test can run in virtual time.
type pipeListener struct {
	addr   string
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

func (l *pipeListener) Addr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(l.addr))
}

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *pipeListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

// pipes is a network in memory. All listeners must be added before the first dial.
type pipes map[string]*pipeListener

func (p pipes) listen() *pipeListener {
	l := &pipeListener{addr: fmt.Sprint("127.0.0.1:", len(p)+1), conns: make(chan net.Conn), closed: make(chan struct{})}
	p[l.addr] = l
	return l
}

func (p pipes) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	near, far := net.Pipe()
	select {
	case p[addr].conns <- far:
		return near, nil
	case <-p[addr].closed:
		return nil, &net.OpError{Op: "dial", Net: network, Err: syscall.ECONNREFUSED}
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// frozen returns the address of a stopped process, whose kernel still accepts connections and data.
func (p pipes) frozen(t *testing.T) string {
	l := p.listen()
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			context.AfterFunc(t.Context(), func() { c.Close() })
			go io.Copy(io.Discard, c)
		}
	}()
	return l.addr
}

// serve starts a server, which the caller must close.
func (p pipes) serve(h http.Handler) *httptest.Server {
	s := &httptest.Server{Listener: p.listen(), Config: &http.Server{Handler: h}}
	s.Start()
	return s
}

// newPipeClient is like newClient, for a test in virtual time.
func newPipeClient(t *testing.T, h http.HandlerFunc) *api.Client {
	t.Helper()
	network := pipes{}
	srv := network.serve(h)
	c, err := api.NewClientOver(srv.URL, network.dial)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close(); srv.Close() })
	return c
}
