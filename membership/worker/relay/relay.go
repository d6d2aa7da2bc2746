package relay

import (
	"context"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport"
)

// Leader sends a relay's requests to the current leader, which may be this server.
type Leader interface {
	// Register enrolls a worker or records its new incarnation. A refusal is a result, not an error.
	Register(ctx context.Context, r Registration) (Registered, error)
	// Heartbeats returns a grant for each heartbeat.
	Heartbeats(ctx context.Context, batch []Heartbeat) (Grants, error)
	Report(ctx context.Context, reports fsm.ReportAttempts) error
	Claim(ctx context.Context, claims []fsm.Claim) error
	NoteTrigger(ctx context.Context, note model.NoteTrigger) error
	// Drain keeps new work off an incarnation of a node. Leave removes the node.
	Drain(ctx context.Context, node string, incarnation uint64) error
	Leave(ctx context.Context, node string, incarnation uint64) error
}

// Config holds the dependencies of a relay. All fields are required unless their comment says otherwise.
type Config struct {
	Self   model.Node
	Store  *fsm.Store
	Leader Leader
	// CopyOutput handles a worker's copy of output, whose body it reads with decode, and returns the response. It may be nil.
	CopyOutput func(ctx context.Context, worker string, decode func(into any) error) ([]byte, error)
	// Refused is called for each worker that is refused for a reason that needs a person. Only the worker's ID has been
	// verified. It may be nil.
	Refused func(id string, remote net.Addr, hello *wire.Hello, refusal *wire.Refusal)
	// Others returns the other servers that are alive, and Call sends a request to one of them. Only RelayOf needs them.
	Others func() []membership.Member
	Call   func(ctx context.Context, m membership.Member, method, path string, in, out any) error
	// Source computes slices from Store.
	Source nodestate.Source
	// Ready returns nil once the replica is not older than it was when this agent started. It may wait for that.
	Ready func(ctx context.Context) error
	// Now is cluster time without its correction.
	Now func() model.Time
	// Mono is the monotonic clock in nanoseconds.
	Mono func() int64
	// Interval is the time between two heartbeats of a worker.
	Interval time.Duration
	Logger   *slog.Logger
}

// Relay serves the workers that are connected to this server. It implements transport.WorkerHandler.
type Relay struct {
	cfg Config
	// ctx ends when the relay is closed.
	ctx    context.Context
	cancel context.CancelFunc

	batcher  *batcher
	claims   *claimBatcher
	follower *follower
	// budgets limits what workers write to the log, and copyBudgets their copies of output.
	budgets, copyBudgets budgets
	repeats              transport.Repeats
	refusals             *rate.Limiter
	streams              streams
	serverList           serverList

	mu sync.Mutex
	// sessions has the admitted sessions of each worker, the oldest first.
	sessions map[string][]*session
}

// New returns a relay. It serves workers only while Run is running.
func New(cfg Config) *Relay {
	r := &Relay{cfg: cfg, batcher: newBatcher(&cfg), follower: newFollower(&cfg), sessions: map[string][]*session{}}
	r.claims = &claimBatcher{cfg: &cfg, wake: make(chan struct{}, 1)}
	r.refusals = rate.NewLimiter(1, 20)
	r.ctx, r.cancel = context.WithCancel(context.Background())
	return r
}

// Run relays until ctx ends.
func (r *Relay) Run(ctx context.Context) error {
	defer r.Close()
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { r.batcher.run(ctx); return nil })
	g.Go(func() error { r.claims.run(ctx); return nil })
	g.Go(func() error { r.follower.run(ctx); return nil })
	return g.Wait()
}

// Close ends all sessions and refuses new ones, so that the workers use other servers.
func (r *Relay) Close() { r.cancel() }

// Connected reports whether a worker has a session with this server.
func (r *Relay) Connected(node string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.sessions[node]) > 0
}

// maxSessions is how many sessions one worker may have with one server. It needs one, but behind a load balancer its
// second connection may reach the same server, and it then closes that connection itself.
const maxSessions = 3

// add records an admitted session. It closes the worker's oldest session if there are too many.
func (r *Relay) add(s *session) {
	r.mu.Lock()
	defer r.mu.Unlock()
	sessions := append(r.sessions[s.node], s)
	if len(sessions) > maxSessions {
		sessions[0].conn.Close()
		sessions = sessions[1:]
	}
	r.sessions[s.node] = sessions
}

func (r *Relay) remove(s *session) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sessions[s.node] = slices.DeleteFunc(slices.Clone(r.sessions[s.node]), func(other *session) bool { return other == s })
	if len(r.sessions[s.node]) == 0 {
		delete(r.sessions, s.node)
	}
}

// ForeignWorker implements transport.WorkerHandler.
func (r *Relay) ForeignWorker(remote net.Addr) {
	r.logRefusal("", remote, &wire.Refusal{Reason: "its join token was made for another cluster", Final: true})
}

// logRefusal logs why a worker was refused. name may be empty. Anyone can cause a refusal, so the rate of these lines is
// limited, and the same reason is logged only once in a while.
func (r *Relay) logRefusal(name string, remote net.Addr, refusal *wire.Refusal) {
	reason := model.ClipWhole(refusal.Reason, model.MaxErrorText)
	if held, ok := r.repeats.Pass(reason, time.Now()); ok && r.refusals.Allow() {
		r.cfg.Logger.Warn("refused a worker's connection; the worker tries again unless the refusal is final",
			"final", refusal.Final, "worker", model.Clip(name, model.MaxNameLength), "remote", remote, "reason", reason, "repeats", held)
	}
}
