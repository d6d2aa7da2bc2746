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

// preface is the first line on every Raft connection, and is followed by a Greeting. Version 0.1.0 instead sends
// ungreetedPreface, without a Greeting.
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

// StreamConfig configures a StreamLayer. Listener, Greet, Admit and Logger are required.
type StreamConfig struct {
	// Listener accepts the incoming connections. StreamLayer.Close closes it.
	Listener net.Listener
	// Advertise is the address at which peers reach this node. The default is the listener's address.
	Advertise net.Addr
	// Link secures connections with TLS. If it is nil, they are not encrypted.
	Link *Link
	// Dial, if not nil, is used instead of the default TCP dialer.
	Dial DialFunc
	// Greet returns the greeting that opens a connection to a node.
	Greet func(node string) Greeting
	// Admit returns an error if a caller must not be served.
	Admit func(Greeting) error
	// Refused, if not nil, is called for each outgoing connection that fails with ErrRefused.
	Refused func(error)
	// MaxConns limits accepted connections, including those that have not sent the preface yet. One host may use half of
	// the limit. The default is 512.
	MaxConns int
	// Member reports whether a host belongs to the cluster. Members have a separate limit, as in HTTPConfig. It may be nil.
	Member func(host string) bool
	// PrefaceTimeout limits the total time for the TLS handshake, the preface and the greeting. The default is 10 s.
	PrefaceTimeout time.Duration
	Logger         *slog.Logger
}

// StreamLayer implements raft.StreamLayer over TCP. Accept returns only connections that have sent the preface and an
// acceptable greeting. Unlike the Raft library's layer, it closes accepted connections in Close, so that a stopped
// node stops responding at once. It is safe for concurrent use.
type StreamLayer struct {
	cfg   StreamConfig
	set   *connSet
	ready chan net.Conn
	// refused throttles the log lines about refused connections, by host and kind of error.
	refused Repeats

	ctx     context.Context // cancelled by Close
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

// serve accepts connections until the listener is closed.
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

var errTooMany = errors.New("too many connections, from that host or in total")

// ownWords is the number of leading bytes of an error message that identify its kind when log lines are throttled. The
// rest of the message may contain the caller's port and data, which differ each time.
const ownWords = len("no preface: ")

// refuse closes a connection and logs the reason. The log is throttled for each host and kind of error.
func (s *StreamLayer) refuse(conn net.Conn, err error) {
	key := remoteHost(conn) + " " + err.Error()[:min(ownWords, len(err.Error()))]
	if _, fresh := s.refused.Pass(key, time.Now()); fresh && s.ctx.Err() == nil {
		level := slog.LevelWarn
		if errors.Is(err, io.EOF) { // the caller gave up, or only tested the port, as "rota doctor" does
			level = slog.LevelDebug
		}
		s.cfg.Logger.Log(s.ctx, level, "raft connection refused: closing an incoming connection to the Raft port", "remote", conn.RemoteAddr(), "error", err)
	}
	conn.Close()
}

// readPreface performs the TLS handshake, if any, and checks the preface and the greeting. The caller must use the
// returned connection instead of conn, even after an error.
func (s *StreamLayer) readPreface(conn net.Conn) (net.Conn, error) {
	if err := conn.SetDeadline(time.Now().Add(s.cfg.PrefaceTimeout)); err != nil {
		return conn, err
	}
	conn, err := s.secure(conn)
	if err != nil {
		return conn, err
	}
	// The preface is short, so read all of it before checking it.
	buf := make([]byte, len(preface))
	if _, err := io.ReadFull(conn, buf); err != nil {
		return conn, fmt.Errorf("no preface: %w", err)
	}
	if err := s.checkPreface(conn, string(buf)); err != nil {
		return conn, err
	}
	return conn, conn.SetDeadline(time.Time{})
}

// secure performs the TLS handshake if the caller uses TLS, which requires a node's certificate. The returned
// connection must be used instead of conn, even after an error.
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
	return fmt.Errorf("this is the raft port, which expects the preface %q, but the caller sent %q", preface, sent)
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

// Dial implements raft.StreamLayer. The timeout covers connecting, TLS, the preface and the greeting. The error wraps
// ErrRefused if the remote node is not the one named in the IdentifiedAddr, or rejects this node. Dialing the layer's
// own address without a node ID returns an in-memory connection.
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

// isOwn reports whether addr is the advertised address. Different spellings of an IPv6 address are treated as equal.
func (s *StreamLayer) isOwn(addr string) bool {
	if parsed, err := netip.ParseAddrPort(addr); err == nil {
		addr = netip.AddrPortFrom(parsed.Addr().Unmap(), parsed.Port()).String()
	}
	return addr == s.Addr().String()
}

// dialSelf returns an in-memory connection to this node. A network connection would be refused, because a caller with
// this node's ID is assumed to run on a copy of its data directory.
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

// ClosePlain closes the incoming connections that do not use TLS. The peers' Raft transports then reconnect.
func (s *StreamLayer) ClosePlain() { s.set.closePlain() }
