package uplink

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Config is what an uplink needs. All fields except Token and ServeStream are required.
type Config struct {
	Identity *Identity
	// Token is the join token. A worker needs it only to enroll.
	Token  model.TokenText
	Worker model.WorkerDescription
	// Resolve returns the addresses that --join names. It may return some addresses together with an error.
	Resolve func(ctx context.Context) ([]string, error)
	Dial    func(ctx context.Context, network, addr string) (net.Conn, error)
	// ServeStream serves a connection that a server has asked for, until that or ctx ends.
	ServeStream func(ctx context.Context, conn net.Conn)
	// Activity returns what an attempt of this worker is printing.
	Activity func(ctx context.Context, ref model.AttemptRef) wire.ActivityResult
	// Slice receives the updates.
	Slice *nodestate.Slice
	// Mono is the monotonic clock in nanoseconds.
	Mono func() int64
	// Interval is the time between two heartbeats.
	Interval time.Duration
	Logger   *slog.Logger
}

// Uplink is a worker's connection to its cluster. Any goroutine may call its methods.
type Uplink struct {
	cfg     Config
	started int64 // mono
	// lost is signaled when a session ends, and changed when another session becomes the primary.
	lost, changed chan struct{}
	responses     chan Response
	failed        chan error
	repeats       transport.Repeats
	readers       sync.WaitGroup
	// streams counts the streams that are being opened or served.
	streams atomic.Int32
	// queries counts the activity queries in progress.
	queries atomic.Int32

	mu               sync.Mutex
	primary, standby *session
	// welcomed is true once this agent has had a session. closed is true once it opens no more.
	welcomed, closed bool
	// heartbeats and requests are the numbers of heartbeats and requests sent.
	heartbeats, requests uint64
	// sent has the monotonic times of the latest heartbeats, by their number.
	sent [keptHeartbeats]int64
}

// New returns an uplink that has no session until Run is called.
func New(cfg Config) *Uplink {
	return &Uplink{
		cfg: cfg, started: cfg.Mono(), lost: make(chan struct{}, 1), changed: make(chan struct{}, 1),
		responses: make(chan Response, keptHeartbeats), failed: make(chan error, 1),
	}
}

// Run keeps the sessions until ctx ends. If the cluster refuses the worker for good, it returns an error that wraps
// ErrRefused.
func (u *Uplink) Run(ctx context.Context) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	var connecting sync.WaitGroup
	connecting.Go(func() { u.connect(ctx) })
	select {
	case <-ctx.Done():
	case err = <-u.failed:
	}
	cancel()
	connecting.Wait()
	u.mu.Lock()
	u.closed = true
	for _, s := range []*session{u.primary, u.standby} {
		if s != nil {
			s.conn.Close()
		}
	}
	u.mu.Unlock()
	u.readers.Wait()
	return err
}

func (u *Uplink) fail(refusal *wire.Refusal) { u.stop(fmt.Errorf("%w: %w", ErrRefused, refusal)) }

// stop makes Run return an error.
func (u *Uplink) stop(cause error) {
	select {
	case u.failed <- cause:
	default:
	}
}

// warn logs a problem, at most once in a while.
func (u *Uplink) warn(message, addr string, err error) {
	if _, ok := u.repeats.Pass(message+addr, time.Now()); ok {
		u.cfg.Logger.Warn(message, "server", addr, "error", err)
	}
}

// Changed returns a channel that receives a value when the worker has a new primary.
func (u *Uplink) Changed() <-chan struct{} { return u.changed }

// Servers returns the names of the primary and the standby. A name is empty if there is no such session.
func (u *Uplink) Servers() (primary, standby string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.primary != nil {
		primary = u.primary.server.ServerName
	}
	if u.standby != nil {
		standby = u.standby.server.ServerName
	}
	return primary, standby
}

func (u *Uplink) isClosed() bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.closed
}

func (u *Uplink) sessionCount() int {
	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
	case u.standby != nil:
		return 2
	case u.primary != nil:
		return 1
	}
	return 0
}

// uses reports whether a session was opened to an address.
func (u *Uplink) uses(addr string) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.primary != nil && u.primary.addr == addr || u.standby != nil && u.standby.addr == addr
}

// adopt makes a new session the primary or the standby. It closes a session that is not needed, and returns false.
func (u *Uplink) adopt(s *session) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.closed || u.standby != nil || u.primary != nil && u.primary.server.ServerID == s.server.ServerID {
		s.conn.Close()
		return false
	}
	u.welcomed, s.calls, s.ended = true, map[uint64]chan wire.Response{}, make(chan struct{})
	if u.standby = s; u.primary == nil {
		u.promote()
	}
	u.readers.Go(func() { u.serve(s) })
	return true
}

// promote makes the standby, if there is one, the primary. The caller holds the lock.
func (u *Uplink) promote() {
	if u.primary, u.standby = u.standby, nil; u.primary == nil || u.closed {
		return
	}
	u.primary.answered = u.heartbeats // it has not failed to answer anything yet
	u.primary.conn.Send(wire.KindSubscribe, wire.Subscribe{From: u.cfg.Slice.Read().Index()})
	u.cfg.Logger.Info("connected to the cluster", "server", u.primary.server.ServerName, "address", u.primary.addr)
	tick.Wake(u.changed)
}

// drop closes a session, and replaces it with the standby if it was the primary.
func (u *Uplink) drop(s *session, cause error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.dropLocked(s, cause)
}

func (u *Uplink) dropLocked(s *session, cause error) {
	s.conn.Close()
	switch s {
	case u.standby:
		u.standby = nil
	case u.primary:
		if !u.closed {
			u.cfg.Logger.Warn("this worker has lost its connection to a server; reconnecting", "server", s.server.ServerName, "error", cause)
		}
		u.promote()
	default:
		return
	}
	tick.Wake(u.lost)
}

// ErrNoSession means that the worker is not connected to any server.
var ErrNoSession = errors.New("no server is connected")
