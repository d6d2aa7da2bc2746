package transport

import (
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"sync"
	"time"
)

// tlsByte is the first byte of every TLS connection. None of rota's plaintext protocols begins with it.
const tlsByte = 0x16

// peekedConn is a connection that replays the first byte, which was read to detect the protocol.
type peekedConn struct {
	net.Conn
	reader io.Reader
}

func (c *peekedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }

// accepted reads the first byte of conn to detect TLS, and returns the connection to serve. For TLS, the handshake has
// not been performed yet. The caller must set a deadline on conn.
func (l *Link) accepted(conn net.Conn, server *tls.Config) (served net.Conn, secure bool, err error) {
	if l == nil {
		return conn, false, nil
	}
	first := make([]byte, 1)
	if _, err := conn.Read(first); err != nil {
		return conn, false, err
	}
	peeked := &peekedConn{Conn: conn, reader: io.MultiReader(bytes.NewReader(first), conn)}
	if first[0] != tlsByte {
		return peeked, false, nil
	}
	return tls.Server(peeked, server), true, nil
}

// acceptedNode detects TLS on a connection to a port that only nodes use, and completes the handshake if there is one.
func (l *Link) acceptedNode(conn net.Conn) (served net.Conn, secure bool, err error) {
	if l == nil {
		return conn, false, nil
	}
	served, secure, err = l.accepted(conn, l.node)
	if !secure || err != nil {
		return served, secure, err
	}
	if err := served.(*tls.Conn).Handshake(); err != nil {
		return served, true, fmt.Errorf("securing the connection: %w", err)
	}
	l.noteCall()
	return served, true, nil
}

// sniffListener returns each accepted connection as TLS or plaintext, depending on its first byte. A separate
// goroutine waits for that byte on each connection, and ends when the listener is closed.
type sniffListener struct {
	net.Listener
	link    *Link
	server  *tls.Config
	set     *connSet
	timeout time.Duration
	ready   chan net.Conn
	failed  chan error
	ctx     context.Context
	cancel  context.CancelFunc
	workers sync.WaitGroup
	start   sync.Once
}

func newSniffListener(next net.Listener, link *Link, workers WorkerHandler, set *connSet, timeout time.Duration) *sniffListener {
	s := &sniffListener{Listener: next, link: link, server: link.server(workers, set), set: set, timeout: timeout, ready: make(chan net.Conn), failed: make(chan error)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	return s
}

// Accept implements net.Listener.
func (s *sniffListener) Accept() (net.Conn, error) {
	s.start.Do(func() {
		s.workers.Add(1)
		go s.serve()
	})
	select {
	case c := <-s.ready:
		return c, nil
	case err := <-s.failed:
		return nil, err
	case <-s.ctx.Done():
		return nil, net.ErrClosed
	}
}

func (s *sniffListener) serve() {
	defer s.workers.Done()
	for {
		conn, err := s.Listener.Accept()
		if err != nil {
			select {
			case s.failed <- err: // net/http either calls Accept again after a delay, or stops
				continue
			case <-s.ctx.Done():
				return
			}
		}
		s.workers.Add(1)
		go func() {
			defer s.workers.Done()
			s.sniff(conn)
		}()
	}
}

func (s *sniffListener) sniff(conn net.Conn) {
	release := context.AfterFunc(s.ctx, func() { conn.Close() })
	if err := conn.SetReadDeadline(time.Now().Add(s.timeout)); err != nil {
		conn.Close()
		return
	}
	served, secure, err := s.link.accepted(conn, s.server)
	if err == nil {
		err = conn.SetReadDeadline(time.Time{})
	}
	if !release() || err != nil {
		conn.Close()
		return
	}
	if secure {
		s.set.secured(conn)
	}
	select {
	case s.ready <- served:
	case <-s.ctx.Done():
		conn.Close()
	}
}

// Close implements net.Listener. It waits until the listener's goroutines have returned.
func (s *sniffListener) Close() error {
	s.cancel()
	err := s.Listener.Close()
	s.workers.Wait()
	return err
}
