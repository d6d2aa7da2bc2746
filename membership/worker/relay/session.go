package relay

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const (
	// maxHello limits the first message, which comes from a client that is still unknown.
	maxHello = 4 << 10
	// maxMessage limits later messages. The largest is a batch of reports.
	maxMessage = model.MaxCommandBytes
)

// session is the connection of one process of a worker.
type session struct {
	relay  *Relay
	conn   *wire.Conn
	remote net.Addr
	// node is the ID that the handshake has proved, and worker the registered description.
	node   string
	worker model.WorkerDescription

	// servers is the list that the worker was last sent.
	servers *wire.Servers
	// heartbeats counts those that wait for the leader.
	heartbeats atomic.Int32
	// claims has a slot for each request of wire.OpClaim that is in progress, and requests one for each other request.
	requests, claims chan struct{}
	running          sync.WaitGroup
	ending           sync.Once

	subscription subscription
	queries      queries
	tunnels      wire.Tunnels
}

// ServeWorker implements transport.WorkerHandler.
func (r *Relay) ServeWorker(conn *tls.Conn, admitted func()) {
	s := &session{
		relay: r, conn: wire.NewConn(conn, wire.IdleIntervals*r.cfg.Interval), remote: conn.RemoteAddr(),
		requests: make(chan struct{}, maxRequests), claims: make(chan struct{}, wire.MaxClaimRequests),
	}
	defer s.conn.Close()
	defer context.AfterFunc(r.ctx, s.conn.Close)()
	hello, err := s.readHello(conn)
	if err != nil {
		r.cfg.Logger.Debug("a worker's connection ended before its first message", "remote", s.remote, "error", err)
		return
	}
	if hello.Stream != "" {
		r.serveStream(conn, hello.Stream, s.node, admitted)
		return
	}
	if refusal := r.admit(s.node, hello); refusal != nil {
		if r.cfg.Refused != nil && (refusal.Final || refusal.Lasting) {
			r.cfg.Refused(s.node, s.remote, hello, refusal)
		}
		s.refuse(refusal)
		return
	}
	admitted()
	r.add(s)
	defer r.remove(s)
	defer r.follower.drop(s)
	s.conn.Send(wire.KindWelcome, s.welcome(hello))
	if err := s.serve(); errors.Is(err, wire.ErrProtocol) {
		s.refuse(&wire.Refusal{Reason: err.Error()})
	}
	s.conn.Close()
	s.running.Wait()
}

func (s *session) readHello(conn *tls.Conn) (*wire.Hello, error) {
	// The idle timeout alone would let a client keep the connection by sending a frame now and then.
	timer := time.AfterFunc(wire.PingIntervals*s.relay.cfg.Interval, s.conn.Close)
	defer timer.Stop()
	var hello wire.Hello
	var err error
	if s.node, err = clusterkey.WorkerOf(new(conn.ConnectionState())); err != nil {
		return nil, err
	}
	m, err := s.conn.Receive(maxHello)
	if err != nil {
		return nil, err
	}
	if m.Kind != wire.KindHello {
		return nil, wire.ErrProtocol
	}
	err = m.Decode(&hello)
	s.worker = hello.Worker
	return &hello, err
}

func (s *session) welcome(hello *wire.Hello) wire.Welcome {
	cfg := &s.relay.cfg
	s.servers = s.relay.servers(0)
	return wire.Welcome{
		Version: min(hello.Version, wire.Version), ServerID: cfg.Self.ID, ServerName: cfg.Self.Name, Cluster: cfg.Store.Read().Settings().Cluster,
		Servers: s.servers.Addresses, ServersIndex: s.servers.Index,
	}
}

// refuse tells the worker why the session ends, and closes the connection. It waits briefly for the worker.
func (s *session) refuse(refusal *wire.Refusal) {
	s.ending.Do(func() {
		s.relay.logRefusal(s.worker.Name, s.remote, refusal)
		s.conn.Refuse(refusal)
	})
}

// serve handles messages until the connection ends.
func (s *session) serve() error {
	for {
		m, err := s.conn.Receive(maxMessage)
		if err == nil {
			err = s.handle(m)
		}
		if err != nil {
			return err
		}
		s.sendServers()
	}
}

func (s *session) handle(m wire.Message) error {
	switch m.Kind {
	case wire.KindHeartbeat:
		return decoded(m, func(hb wire.Heartbeat) { s.relay.batcher.add(s, hb) })
	case wire.KindSubscribe:
		return decoded(m, func(sub wire.Subscribe) { s.relay.follower.subscribe(s, sub.From) })
	case wire.KindRequest:
		return decoded(m, s.startRequest)
	case wire.KindActivityResult:
		return decoded(m, s.queries.deliver)
	case wire.KindChunk:
		return s.takeChunk(m)
	case wire.KindPing:
		// The follower checks subscribed sessions at once. This check ends the others.
		if refusal := s.checkAccess(s.relay.cfg.Store.Read().Node(s.node)); refusal != nil {
			s.refuse(refusal)
		}
		s.conn.Send(wire.KindPing, struct{}{})
	}
	return nil
}

// decoded calls handle with the content of a message.
func decoded[T any](m wire.Message, handle func(T)) error {
	var content T
	if err := m.Decode(&content); err != nil {
		return err
	}
	handle(content)
	return nil
}

// trimKind returns the message of an error without the name of its kind, which means nothing to the reader of a log.
func trimKind(err error) string {
	message := err.Error()
	for _, kind := range []error{model.ErrConflict, model.ErrInvalid} {
		message = strings.TrimPrefix(message, kind.Error()+": ")
	}
	return message
}
