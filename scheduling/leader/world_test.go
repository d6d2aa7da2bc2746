package leader

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var errNoQuorum = errors.New("no quorum, on purpose")

// fault is what becomes of a proposal.
type fault int

const (
	works fault = iota
	refused
	unknownApplied
	unknownDropped
)

// world is a log in memory, its store, the clocks, and nodes without processes.
// It lives inside a synctest bubble.
type world struct {
	t      *testing.T
	state  *fsmtest.State
	store  *fsm.Store
	clock  *clustertime.Clock
	leases *Leases
	timing Timing
	began  time.Time
	// fault decides the fate of each proposal; it is called under the lock.
	fault func(op model.Opcode) fault
	// refusals are this node's notes on its peers.
	refusals map[string]peers.RefusedConnection

	mu    sync.Mutex
	shift time.Duration
	calls map[model.Opcode]int
	// starts counts what the nodes started, by job and instant.
	starts map[string]int
}

func newWorld(t *testing.T) *world {
	w := &world{
		t: t, began: time.Now(), timing: DefaultTiming(), refusals: map[string]peers.RefusedConnection{},
		calls: map[model.Opcode]int{}, starts: map[string]int{},
	}
	w.state = fsmtest.New(t)
	w.store = w.state.Store
	w.clock = clustertime.NewClock(w.wall, w.mono)
	w.clock.CorrectBy(func() model.Duration { return w.store.Clock().Correction })
	w.leases = NewLeases(w.mono, w.timing)
	return w
}

// bubble runs a test in virtual time.
func bubble(t *testing.T, test func(w *world)) {
	synctest.Test(t, func(t *testing.T) { test(newWorld(t)) })
}

func (w *world) wall() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return time.Now().Add(w.shift)
}

// step moves this machine's wall clock.
func (w *world) step(d time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.shift += d
}

func (w *world) mono() int64 { return int64(time.Since(w.began)) + 1e12 }

func (w *world) now() model.Time { return w.clock.Now() }

func (w *world) after(d time.Duration) {
	timer := time.NewTimer(d)
	<-timer.C
	synctest.Wait()
}

func (w *world) leader() *Leader {
	return NewLeader(Config{
		Store: w.store, Proposer: w, Clock: w.clock, Leases: w.leases, Timing: w.timing, Self: "n1",
		StepDown: func(context.Context) error { return nil }, Verify: func(context.Context) error { return nil },
		RefusedConnection: func(id string) (peers.RefusedConnection, bool) { r, ok := w.refusals[id]; return r, ok },
		Logger:            slog.New(slog.DiscardHandler),
	})
}

// lead runs loops of a term until the returned function is called.
func (w *world) lead(loops ...func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	for _, loop := range loops {
		wg.Go(func() {
			if err := loop(ctx); err != nil {
				w.t.Error(err)
			}
		})
	}
	synctest.Wait()
	return func() { cancel(); wg.Wait() }
}

// Propose implements Proposer.
func (w *world) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	if err := ctx.Err(); err != nil {
		return nil, 0, err
	}
	w.mu.Lock()
	w.calls[op]++
	fate := works
	if w.fault != nil {
		fate = w.fault(op)
	}
	w.mu.Unlock()
	switch fate {
	case refused:
		return nil, 0, errNoQuorum
	case unknownDropped:
		return nil, 0, fmt.Errorf("%w: %w", model.ErrUnknownFate, errNoQuorum)
	}
	res, index := w.entry(op, command)
	if fate == unknownApplied {
		return nil, 0, fmt.Errorf("%w: %w", model.ErrUnknownFate, errNoQuorum)
	}
	return res.Value, index, res.Err
}

func (w *world) proposed(op model.Opcode) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.calls[op]
}

func (w *world) entry(op model.Opcode, command any) (fsm.Result, uint64) {
	return w.state.Entry(op, command)
}

func (w *world) apply(op model.Opcode, command any) any {
	w.t.Helper()
	return w.state.Do(op, command)
}

// open begins a term in which every node has just been answered.
func (w *world) open(nodes ...string) {
	w.leases.Open(w.store.Index(), nil)
	w.leases.Verified(w.mono())
	for _, id := range nodes {
		w.beat(id)
	}
}

// beat is a node's heartbeat.
func (w *world) beat(id string) model.Grant {
	n := w.store.Read().Node(id)
	if n == nil {
		return model.Grant{}
	}
	if n.Revoked != nil { // as the registrar does; the next heartbeat gets the lease
		w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: *n})
	}
	return w.leases.Heartbeat(id, n.Incarnation, n.RegisteredAt(n.Incarnation))
}

// beating sends heartbeats until ctx ends.
func (w *world) beating(id string) func(context.Context) error {
	return func(ctx context.Context) error {
		tick := time.NewTicker(w.timing.Heartbeat)
		defer tick.Stop()
		for {
			w.beat(id)
			select {
			case <-ctx.Done():
				return nil
			case <-tick.C:
			}
		}
	}
}

func (w *world) register(id string, incarnation uint64, capacity int) {
	w.state.Register(w.now(), id, incarnation, capacity)
}

func key(name string) model.JobKey { return fsmtest.Key(name) }

func specOf(name string, schedules ...model.Schedule) model.JobSpec {
	return fsmtest.Spec(name, schedules...)
}

func (w *world) put(specs ...model.JobSpec) {
	w.t.Helper()
	cmd := model.PutJobs{At: w.now()}
	for _, s := range specs {
		next, err := FirstInstants(&s, cmd.At)
		if err != nil {
			w.t.Fatal(err)
		}
		cmd.Jobs = append(cmd.Jobs, model.PutJob{Spec: s, Next: next})
	}
	w.apply(model.OpPutJobs, cmd)
}

func every(d time.Duration) model.Schedule {
	return model.Schedule{Every: model.Duration(d), Overlap: model.OverlapAllow}
}

func (w *world) report(node string, r fsm.AttemptReport) {
	n := w.store.Read().Node(node)
	r.EndedAt = w.now()
	w.apply(model.OpReportAttempts, fsm.ReportAttempts{At: w.now(), Node: node, Incarnation: n.Incarnation, Reports: []fsm.AttemptReport{r}})
}

// works runs a node: what it holds succeeds at its instant, in no time.
func (w *world) node(id string) func(context.Context) error {
	return func(ctx context.Context) error {
		for ctx.Err() == nil {
			v := w.store.Watch()
			next := w.nodePass(v, id)
			wait := ctx
			cancel := func() {}
			if next != 0 {
				wait, cancel = context.WithTimeout(ctx, max(next.Sub(w.now()), 0))
			}
			_ = v.Wait(wait)
			cancel()
		}
		return nil
	}
}

func (w *world) nodePass(v *fsm.View, id string) (next model.Time) {
	var held []*model.Shard
	for s := range v.HeldBy(id) {
		held = append(held, s)
	}
	for _, s := range held {
		run := w.store.Read().Run(s.RunID)
		r := fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, StartedAt: w.now()}
		switch {
		case run == nil:
			continue
		case s.State == model.ShardRetracting:
			r.Kind = fsm.ReportNever
		case s.Opener && !v.ConditionMet(run):
			continue
		case !run.Opened && w.now() < run.NotBefore:
			next = model.Earliest(next, run.NotBefore)
			continue
		case run.ScheduledAt != 0:
			w.mu.Lock()
			w.starts[run.Job+"@"+run.ScheduledAt.String()]++
			w.mu.Unlock()
		}
		w.report(id, r)
	}
	return next
}

// checkFires compares a job's ledger in (after, until] with its schedule, and
// returns how many instants there were.
func (w *world) checkFires(spec *model.JobSpec, after, until model.Time) int {
	w.t.Helper()
	want := map[model.Time]bool{}
	for i := range spec.Schedules {
		c, err := CompileSchedule(spec.Key(), &spec.Schedules[i])
		if err != nil {
			w.t.Fatal(err)
		}
		instants, _, err := c.Between(after.Time(), until.Time(), 1_000_000)
		if err != nil {
			w.t.Fatal(err)
		}
		for _, at := range instants {
			want[model.At(at)] = true
		}
	}
	n := len(want)
	for f := range w.store.Read().Fires(spec.Key()) {
		if f.ScheduledAt <= after || f.ScheduledAt > until {
			continue
		}
		if !want[f.ScheduledAt] {
			w.t.Errorf("%s: a fire at %s that is not due, or the second", spec.Name, f.ScheduledAt)
		}
		delete(want, f.ScheduledAt)
		if f.Outcome == "" {
			w.t.Errorf("%s: no outcome of %s", spec.Name, f.ScheduledAt)
		}
		if got := w.starts[spec.Name+"@"+f.ScheduledAt.String()]; got != map[bool]int{true: 1}[f.Outcome == model.OutcomeRan] {
			w.t.Errorf("%s: %s was started %d times, its outcome is %s %s", spec.Name, f.ScheduledAt, got, f.Outcome, f.Reason)
		}
	}
	for at := range want {
		w.t.Errorf("%s: nothing known of %s", spec.Name, at)
	}
	return n
}
