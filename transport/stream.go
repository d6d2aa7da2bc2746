package transport

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// preface opens every Raft connection, and a greeting follows it. Version 0.1.0 sends ungreetedPreface and no greeting.
const (
	preface          = "rota-raft/2\n"
	ungreetedPreface = "rota-raft/1\n"
)

const (
	defaultStreamConns    = 512
	defaultPrefaceTimeout = 10 * time.Second

	minAcceptDelay = 5 * time.Millisecond
	maxAcceptDelay = time.Second
)

// StreamConfig describes a StreamLayer. Listener, Greet, Admit and Logger are required.
type StreamConfig struct {
	// Listener is closed by the layer.
	Listener net.Listener
	// Advertise is the address that peers know this node by. Default: the
	// listener's.
	Advertise net.Addr
	// Link secures connections; nil: they are plain.
	Link *Link
	// Dial replaces TCP.
	Dial DialFunc
	// Greet returns the greeting that opens a connection to a node.
	Greet func(node string) Greeting
	// Admit returns an error if a caller must not be served.
	Admit func(Greeting) error
	// Refused hears of each call that ends with ErrRefused; nil: nobody does.
	Refused func(error)
	// MaxConns bounds accepted connections, those that have not yet sent the
	// preface included; one host may make half of them. Default 512.
	MaxConns int
	// Member reports whether a host is one of the cluster's: such ones have places of their own, as
	// those of an HTTPServer. nil: none is.
	Member func(host string) bool
	// PrefaceTimeout bounds TLS handshake, preface and greeting together. Default 10 s.
	PrefaceTimeout time.Duration
	Logger         *slog.Logger
}

// StreamLayer is raft's stream layer over TCP. Accept returns only connections
// that have sent the preface, and whose greeting is taken. Unlike raft's own it closes accepted connections
// on Close, so that a node which stopped falls silent at once. Safe for
// concurrent use.
type StreamLayer struct {
	cfg   StreamConfig
	set   *connSet
	ready chan net.Conn
	// refused holds back refusals, by host and kind.
	refused Repeats

	ctx     context.Context // ends with Close
	cancel  context.CancelFunc
	workers sync.WaitGroup
	once    sync.Once
	err     error
}

var _ raft.StreamLayer = (*StreamLayer)(nil)

// NewStreamLayer starts accepting connections.
func NewStreamLayer(cfg StreamConfig) (*StreamLayer, error) {
	if cfg.Listener == nil || cfg.Greet == nil || cfg.Admit == nil || cfg.Logger == nil {
		return nil, errors.New("raft stream layer: Listener, Greet, Admit and Logger are required")
	}
	if cfg.Advertise == nil {
		cfg.Advertise = cfg.Listener.Addr()
	}
	cfg.MaxConns = cmp.Or(cfg.MaxConns, defaultStreamConns)
	cfg.PrefaceTimeout = cmp.Or(cfg.PrefaceTimeout, defaultPrefaceTimeout)
	strangers := connLimit{cfg.MaxConns, max(1, cfg.MaxConns/2)}
	s := &StreamLayer{cfg: cfg, set: newConnSet(strangers, memberLimit(cfg.MaxConns), cfg.Member), ready: make(chan net.Conn)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.workers.Add(1)
	go s.serve()
	return s, nil
}

// serve accepts until the listener is closed.
func (s *StreamLayer) serve() {
	defer s.workers.Done()
	delay := minAcceptDelay
	for {
		conn, err := s.cfg.Listener.Accept()
		if err == nil {
			delay = minAcceptDelay
			s.admit(conn)
			continue
		}
		if s.ctx.Err() != nil {
			return
		}
		s.cfg.Logger.Warn("cannot accept a Raft connection; trying again", "error", err)
		select {
		case <-s.ctx.Done():
			return
		case <-time.After(delay):
			delay = min(2*delay, maxAcceptDelay)
		}
	}
}

func (s *StreamLayer) admit(conn net.Conn) {
	if !s.set.add(conn) {
		s.refuse(conn, errTooMany)
		return
	}
	s.workers.Add(1)
	go func() {
		defer s.workers.Done()
		s.greet(&countedConn{Conn: conn, set: s.set})
	}()
}

// greet waits for the preface and hands the connection to Accept.
func (s *StreamLayer) greet(conn net.Conn) {
	conn, err := s.readPreface(conn)
	if err != nil {
		s.refuse(conn, err)
		return
	}
	select {
	case s.ready <- conn:
	case <-s.ctx.Done():
		conn.Close()
	}
}

var errTooMany = errors.New("too many connections, from there or in all")

// ownWords is how much of an error shows its kind. Behind that come the caller's port and what it has
// sent, which may be new each time.
const ownWords = len("no preface: ")

// refuse ends a connection. The log gets one line per host and kind of reason, now and then.
func (s *StreamLayer) refuse(conn net.Conn, err error) {
	key := remoteHost(conn) + " " + err.Error()[:min(ownWords, len(err.Error()))]
	if _, fresh := s.refused.Pass(key, time.Now()); fresh && s.ctx.Err() == nil {
		level := slog.LevelWarn
		if errors.Is(err, io.EOF) { // it has given up, or only looks whether the port is open, as "rota doctor" does
			level = slog.LevelDebug
		}
		s.cfg.Logger.Log(s.ctx, level, "raft connection refused: closing an incoming connection to the Raft port", "remote", conn.RemoteAddr(), "error", err)
	}
	conn.Close()
}

// readPreface returns the connection to use from here on, also on error.
func (s *StreamLayer) readPreface(conn net.Conn) (net.Conn, error) {
	if err := conn.SetDeadline(time.Now().Add(s.cfg.PrefaceTimeout)); err != nil {
		return conn, err
	}
	conn, err := s.secure(conn)
	if err != nil {
		return conn, err
	}
	// One byte at a time would be kinder to no one: whatever is wrong is wrong
	// within these few.
	buf := make([]byte, len(preface))
	if _, err := io.ReadFull(conn, buf); err != nil {
		return conn, fmt.Errorf("no preface: %w", err)
	}
	if err := s.checkPreface(conn, string(buf)); err != nil {
		return conn, err
	}
	return conn, conn.SetDeadline(time.Time{})
}

// secure returns the connection to use from here on, also on error. Only nodes are taken.
func (s *StreamLayer) secure(conn net.Conn) (net.Conn, error) {
	link := s.cfg.Link
	served, secure, err := link.acceptedNode(conn)
	switch {
	case err != nil:
		return served, fmt.Errorf("no preface: %w", err)
	case secure:
		s.set.secured(conn)
	case link.RefusesPlain():
		return served, errors.New("the caller does not use TLS, and this cluster is secured: copy the key file there and reload its agent")
	}
	return served, nil
}

func (s *StreamLayer) checkPreface(conn net.Conn, sent string) error {
	switch sent {
	case preface:
		return answerGreeting(conn, s.cfg.Admit)
	case ungreetedPreface:
		return errors.New("the caller runs version 0.1.0, which does not identify itself; stop it, and start it with the version of this server")
	}
	return fmt.Errorf("this is the raft port, and it does not begin with %q but with %q", preface, sent)
}

// Accept implements net.Listener.
func (s *StreamLayer) Accept() (net.Conn, error) {
	select {
	case c := <-s.ready:
		return c, nil
	case <-s.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Addr returns the address to advertise.
func (s *StreamLayer) Addr() net.Addr { return s.cfg.Advertise }

// Dial implements raft.StreamLayer. The timeout covers connecting, TLS, preface and
// greeting. The error wraps ErrRefused if the node there is not the one that an
// IdentifiedAddr names, or does not take this one. The layer's own address, without an
// identity, is reached in memory.
func (s *StreamLayer) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(s.ctx, timeout)
	defer cancel()
	node, addr := splitAddr(string(address))
	if node == "" && s.isOwn(addr) {
		return s.dialSelf(ctx)
	}
	conn, err := s.open(ctx, node, addr)
	if err != nil {
		return nil, fmt.Errorf("raft connection to %s: %w", addr, err)
	}
	return conn, conn.SetDeadline(time.Time{})
}

// isOwn reports whether an address is the advertised one, however an IPv6 address is written.
func (s *StreamLayer) isOwn(addr string) bool {
	if parsed, err := netip.ParseAddrPort(addr); err == nil {
		addr = netip.AddrPortFrom(parsed.Addr().Unmap(), parsed.Port()).String()
	}
	return addr == s.Addr().String()
}

// dialSelf connects raft to itself. Over the network that is refused: a caller with this node's
// identity runs on a copy of its data dir.
func (s *StreamLayer) dialSelf(ctx context.Context) (net.Conn, error) {
	caller, served := net.Pipe()
	select {
	case s.ready <- served:
		return caller, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("raft connection to this node itself: %w", ctx.Err())
	}
}

// open connects to a node and greets it, within the deadline of ctx.
func (s *StreamLayer) open(ctx context.Context, node, addr string) (net.Conn, error) {
	conn, err := s.dial(ctx, addr)
	if err != nil {
		return nil, err
	}
	deadline, _ := ctx.Deadline()
	if err := errors.Join(conn.SetDeadline(deadline), greet(conn, s.cfg.Greet(node))); err != nil {
		conn.Close()
		if errors.Is(err, ErrRefused) && s.cfg.Refused != nil {
			s.cfg.Refused(err)
		}
		return nil, err
	}
	return conn, nil
}

// Close stops accepting, closes every accepted connection and waits for the
// goroutines of the layer.
func (s *StreamLayer) Close() error {
	s.once.Do(func() {
		s.cancel()
		s.err = s.cfg.Listener.Close()
		s.set.closeAll()
		s.workers.Wait()
	})
	return s.err
}

// dial connects, with TLS if the cluster is secured.
func (s *StreamLayer) dial(ctx context.Context, addr string) (net.Conn, error) {
	connect := s.cfg.Dial.or(0)
	if s.cfg.Link.Secured() {
		connect = s.cfg.Link.dialTLS(connect)
	}
	return connect(ctx, "tcp", addr)
}

// ClosePlain ends the connections that others have made without TLS. Raft makes new ones.
func (s *StreamLayer) ClosePlain() { s.set.closePlain() }
