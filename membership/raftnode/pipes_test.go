package raftnode

import (
	"context"
	"math/rand/v2"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// pipeNetwork connects stream layers in memory, so that the transport of NewTransport can run in virtual time.
type pipeNetwork struct {
	streams sync.Map // *pipeStream by address
}

// listen returns a stream layer that replaces any earlier one at the address.
func (n *pipeNetwork) listen(addr string) *pipeStream {
	ctx, cancel := context.WithCancel(context.Background())
	s := &pipeStream{network: n, addr: addr, conns: make(chan net.Conn), ctx: ctx, cancel: cancel}
	n.streams.Store(addr, s)
	return s
}

// pipeStream is a stream layer. Closing it also closes the connections that it accepted.
type pipeStream struct {
	network *pipeNetwork
	addr    string
	conns   chan net.Conn
	ctx     context.Context
	cancel  context.CancelFunc
}

func (s *pipeStream) Addr() net.Addr { return &net.UnixAddr{Net: "pipe", Name: s.addr} }

func (s *pipeStream) Accept() (net.Conn, error) {
	select {
	case c := <-s.conns:
		context.AfterFunc(s.ctx, func() { c.Close() })
		return c, nil
	case <-s.ctx.Done():
		return nil, net.ErrClosed
	}
}

func (s *pipeStream) Dial(addr raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	found, _ := s.network.streams.Load(string(addr))
	peer, ok := found.(*pipeStream)
	if !ok {
		return nil, syscall.ECONNREFUSED
	}
	near, far := net.Pipe()
	select {
	case peer.conns <- far:
		return jitterConn{near}, nil
	case <-peer.ctx.Done():
		return nil, syscall.ECONNREFUSED
	case <-time.After(timeout):
		return nil, os.ErrDeadlineExceeded
	}
}

func (s *pipeStream) Close() error {
	s.cancel()
	return nil
}

// jitterConn delays each write a little, so that requests on different connections overtake each other as on a network.
type jitterConn struct{ net.Conn }

func (c jitterConn) Write(p []byte) (int, error) {
	time.Sleep(rand.N(200 * time.Microsecond))
	return c.Conn.Write(p)
}
