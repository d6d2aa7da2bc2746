package uplink

import (
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// Limits on the size of a server's messages. The largest is a whole slice.
const (
	maxWelcome = 1 << 20
	maxMessage = 1 << 30
)

// session is a connection to one server.
type session struct {
	conn   *wire.Conn
	addr   string
	server wire.Welcome
	// refused is true once the server has ended the session with a final refusal.
	refused atomic.Bool
	tunnels wire.Tunnels
	// ended is closed once the session has ended and is neither the primary nor the standby.
	ended chan struct{}

	// The mutex of the Uplink guards the following fields.

	// asked is the number of the latest heartbeat that was sent to the server, and answered the number of the latest one
	// that the server has answered while it was up to date.
	asked, answered uint64
	// progress is the connection's progress at the latest heartbeat.
	progress uint64
	// calls has a channel for each request that waits for its response.
	calls map[uint64]chan wire.Response
}

// readWelcome reads the server's first message. A refusal is returned as an error of the type *wire.Refusal.
func (s *session) readWelcome() error {
	m, err := s.conn.Receive(maxWelcome)
	switch {
	case err != nil:
		return fmt.Errorf("the server has not responded: %w", err)
	case m.Kind == wire.KindRefusal:
		return refusalIn(m)
	case m.Kind != wire.KindWelcome:
		return wire.ErrProtocol
	}
	return m.Decode(&s.server)
}

func refusalIn(m wire.Message) error {
	refusal := new(wire.Refusal)
	if err := m.Decode(refusal); err != nil {
		return err
	}
	return refusal
}

// serve handles the messages of a session until it ends.
func (u *Uplink) serve(s *session) {
	var err error
	for err == nil {
		var m wire.Message
		if m, err = s.conn.Receive(maxMessage); err == nil {
			err = u.handle(s, m)
		}
	}
	if refusal, ok := errors.AsType[*wire.Refusal](err); ok && refusal.Final {
		if s.refused.Store(true); !u.isClosed() {
			u.saveRefusal(refusal)
			u.fail(refusal)
		}
	}
	u.drop(s, err)
	close(s.ended)
}

func (u *Uplink) handle(s *session, m wire.Message) error {
	switch m.Kind {
	case wire.KindGrant:
		received := u.cfg.Mono()
		var grant wire.Grant
		if err := m.Decode(&grant); err != nil {
			return err
		}
		u.takeGrant(s, &grant, received)
	case wire.KindUpdate:
		var update nodestate.Update
		if err := m.Decode(&update); err != nil {
			return err
		}
		return u.install(s, &update)
	case wire.KindResponse:
		var response wire.Response
		if err := m.Decode(&response); err != nil {
			return err
		}
		u.takeResponse(s, response)
	case wire.KindOpenStream:
		return u.startStream(s, m)
	case wire.KindChunk:
		var chunk wire.Chunk
		if err := m.Decode(&chunk); err != nil {
			return err
		}
		return s.tunnels.Deliver(chunk)
	case wire.KindActivityQuery:
		return u.startQuery(s, m)
	case wire.KindServers:
		return u.takeServers(s, m)
	case wire.KindRefusal:
		return refusalIn(m)
	}
	return nil
}

// takeServers stores a changed list of the servers.
func (u *Uplink) takeServers(s *session, m wire.Message) error {
	var servers wire.Servers
	if err := m.Decode(&servers); err != nil {
		return err
	}
	known := u.cfg.Identity.Membership()
	known.Servers = servers.Addresses
	if err := u.cfg.Identity.setMembership(known, servers.Index); err != nil {
		u.warn("cannot save the list of servers; the next start uses the previous list", s.addr, err)
	}
	return nil
}

// install applies an update of the primary. The updates of a former primary belong to another sequence of changes.
func (u *Uplink) install(s *session, update *nodestate.Update) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	if s != u.primary {
		return nil
	}
	if err := u.cfg.Slice.Install(update); err != nil {
		u.cfg.Logger.Error("a server has sent this worker invalid data about its work; switching to another server", "server", s.server.ServerName, "error", err)
		return err
	}
	return u.checkFloor(s)
}

// checkFloor stops the worker if it has joined a cluster whose log format is below the floor. Only a leader of an older
// release registers a worker there. A slice from before this agent's registration proves nothing, because its server may
// still be replaying the log.
func (u *Uplink) checkFloor(s *session) error {
	v, worker := u.cfg.Slice.Read(), &u.cfg.Worker
	if self := v.Self(); self == nil || self.Incarnation != worker.Incarnation || !v.Settings().BelowFloor() {
		return nil
	}
	return &wire.Refusal{Final: true, Reason: fmt.Sprintf("server %s writes log format %d, which is older than version %s, but this worker runs version %s: "+
		`upgrade the servers first, run "rota upgrade release" on any that holds the format, and start this worker again; or put its previous program back`,
		s.server.ServerName, v.Settings().Format, model.MinVersion, worker.Version)}
}
