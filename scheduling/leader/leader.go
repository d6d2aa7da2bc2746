package leader

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Proposer puts a command into the log and returns what applying it answered.
// An error that is neither a refusal of fsm nor model.ErrUnknownFate means that the
// command is surely not in the log.
type Proposer interface {
	Propose(ctx context.Context, op model.Opcode, command any) (value any, index uint64, err error)
}

// Config is what a term needs.
type Config struct {
	Store    *fsm.Store
	Proposer Proposer
	// ProposeBefore is Propose with a second command, which follows the first in the same log entry. It may be nil.
	ProposeBefore func(ctx context.Context, op model.Opcode, command any, nextOp model.Opcode, next any) (value any, index uint64, err error)
	Clock         *clustertime.Clock
	Leases        *Leases
	Timing        Timing
	// Self is this node's ID.
	Self string
	// StepDown hands the leadership on.
	StepDown func(ctx context.Context) error
	// Verify proves to a quorum that this node leads.
	Verify func(ctx context.Context) error
	// RefusedConnection returns the evidence that a peer's agent is dead, if this node has any.
	RefusedConnection func(node string) (peers.RefusedConnection, bool)
	// Voters returns the IDs of the nodes that vote. It may be nil.
	Voters func() map[string]bool
	// Provider makes the provider of nodes that settings name, other than standby.
	// It may be nil.
	Provider func(*model.Autoscale) (autoscale.NodeProvider, error)
	// Regions makes the table of round trips between regions. It may be nil.
	Regions func() *placement.Regions
	// Fence ends a node's machine, and returns nil only if that is surely off. nil: none is set.
	Fence func(ctx context.Context, n *model.Node) error
	// Heard returns the name of a node that is still in touch with another; "" if none is.
	// Required with Fence.
	Heard func(ctx context.Context, node string) string
	// Gossip returns what this node's gossip believes of another. It may be nil.
	Gossip func(node string) model.Gossip
	// WithPastTime returns a view that includes the archived records for one time of a job. It may be nil.
	WithPastTime func(v *fsm.View, job model.JobKey, t model.Time) *fsm.View
	// ArchivedRuns returns the newest archived runs of a job that have ended since a time. It may be nil.
	ArchivedRuns func(v *fsm.View, job model.JobKey, from model.Time, limit int) []*model.Run
	// Load returns what a node said of its machine lately, if anything.
	Load   func(node string) (model.NodeLoad, bool)
	Logger *slog.Logger
	// Errors receives the lasting errors of the term. It may be nil.
	Errors *nodeerrors.Board
}

// Leader runs the loops of one term.
type Leader struct {
	Config
	schedules *schedules
	rules     *placement.RuleBook
	planner   *placement.Planner
	// turn holds a value while a plan is being committed. Two plans in flight could give the same room to different shards.
	turn chan struct{}
	// previewed counts the plans that CommitReports has finished committing.
	previewed atomic.Uint64
	// term is done once Run has been asked to return. endTerm makes it so.
	term    context.Context
	endTerm context.CancelFunc
	// fullDisks has the IDs of the nodes whose disk was full when they last reported.
	fullDisks  sync.Map
	healthLook atomic.Pointer[healthLook]
}

// NewLeader returns the loops of a term that has not begun.
func NewLeader(cfg Config) *Leader {
	l := &Leader{Config: cfg, schedules: newSchedules(), rules: placement.NewRuleBook(), turn: make(chan struct{}, 1)}
	l.planner = l.newPlanner()
	l.term, l.endTerm = context.WithCancel(context.Background())
	return l
}

// Run leads until ctx ends, and returns when every loop has. barrier is the log
// index up to which the store had applied when the term's barrier passed. Only
// one Run may be active at a time.
func (l *Leader) Run(ctx context.Context, barrier uint64) error {
	l.Clock.Lead()
	defer l.Clock.Follow()
	nodes := slices.Collect(l.Store.Read().Nodes())
	ids := make([]string, len(nodes))
	for i, n := range nodes {
		ids[i] = n.ID
	}
	l.Leases.Open(barrier, ids)
	l.Leases.resumeWaits(nodes)
	for _, n := range nodes {
		if n.Worker {
			l.Leases.ObserveWorker(n.ID)
		}
	}
	defer l.Leases.Close()
	defer l.Errors.ClearKind(model.NodeErrorSchedule) // the next leader may not have them
	defer l.Errors.ClearKind(model.NodeErrorFence)
	defer l.planner.Close()
	g, ctx := errgroup.WithContext(ctx)
	context.AfterFunc(ctx, l.endTerm)
	for _, loop := range []func(context.Context) error{
		l.verifyQuorum,
		l.commitFires,
		l.placeShards,
		l.replaceOverlappingRuns,
		l.reassignWork,
		l.expireRuns,
		l.markSlowRuns,
		l.explainWaits,
		l.pruneHistory,
		l.watchWallClock,
		l.scaler().Run,
		l.fenceLostNodes,
		l.updateNodeFaults,
		l.assignSuccessDates,
		l.closeFollowerGaps,
		l.continueBacklog,
		l.decideQueuedTimes,
		l.expireWaits,
		l.endPauses,
		l.evaluateWaits,
		l.trackAwaitedRuns,
		l.applyZoneChanges,
		l.updateWaitingRuns,
	} {
		g.Go(func() error { return loop(ctx) })
	}
	return g.Wait()
}

// verifyQuorum renews the proof of a quorum that every lease is measured from.
func (l *Leader) verifyQuorum(ctx context.Context) error {
	for {
		next, before := tick.After(l.Timing.Heartbeat), l.Clock.Mono()
		if err := l.Verify(ctx); err == nil {
			l.Leases.Verified(before)
		} else if ctx.Err() == nil {
			l.Logger.Warn("quorum check failed: the leader cannot reach a majority of the servers; if this continues, nodes start no new work; check the other servers", "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-next:
		}
	}
}

// commit puts a command into the log, and returns its answer. If that fails it warns in the
// words of failure, pauses, so that no loop spins on it, and returns false: the caller's next
// look at the state tries again.
func (l *Leader) commit(ctx context.Context, op model.Opcode, command any, failure string, args ...any) (value any, ok bool) {
	value, _, err := l.Proposer.Propose(ctx, op, command)
	if err == nil {
		return value, true
	}
	if ctx.Err() == nil {
		l.Logger.Warn(failure, append(args, "error", err)...)
		tick.Sleep(ctx, retryPause)
	}
	return nil, false
}

// retryPause is how long a loop waits after a proposal that failed.
const retryPause = 50 * time.Millisecond

// wait returns when the view's data changes, at the given cluster time (unset:
// never), when one of the channels closes, or when ctx ends.
func (l *Leader) wait(ctx context.Context, v *fsm.View, until model.Time, also ...<-chan struct{}) {
	v.Settings() // they hold the clock that until is counted by
	if until != 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, max(until.Sub(l.Clock.Now()), 0))
		defer cancel()
	}
	_ = v.Wait(ctx, also...) // its error only says which of them it was
}

// itemErrors takes the answer of a command that decides many things at once.
func itemErrors(value any) []error {
	errs, _ := value.([]error)
	return errs
}
