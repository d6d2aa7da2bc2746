package executor

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	self        = "node-1"
	elsewhere   = "node-2"
	incarnation = 5
	leaseLength = 3 * time.Second
	step        = 10 * time.Millisecond // more than any poll under test
)

var (
	errRefused  = errors.New("refused on purpose")
	errNoSecret = errors.New("no secret, on purpose")
)

// clock counts the bubble's virtual time.
type clock struct{ began time.Time }

func (c clock) Now() model.Time    { return model.At(time.Now()) }
func (c clock) Latest() model.Time { return c.Now() }
func (c clock) Wall() model.Time   { return c.Now() }
func (c clock) Mono() int64        { return int64(time.Since(c.began)) + 1e12 }

// processes is a process manager without processes.
type processes struct {
	t     testing.TB
	clock clock
	ended func(proc.Result)

	mu       sync.Mutex
	known    map[string]*proc.Status
	requests map[string]proc.StartRequest
	startsAt map[string]time.Time
	killed   map[string]string
	// refuse holds what the next starts are answered with, before anything else.
	refuse    []error
	attempted int
	// slow holds starts that take until the channel closes.
	slow map[string]chan struct{}
	// slowList, if it is set, delays List until the channel closes.
	slowList chan struct{}
	// hide makes the next start or decision succeed and its answer get lost.
	hide bool
	// failing: decisions cannot be written, and nothing can be killed.
	failing   bool
	forgotten []string
}

func (p *processes) Start(_ context.Context, r proc.StartRequest) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.attempted++
	if len(p.refuse) > 0 {
		err := p.refuse[0]
		p.refuse = p.refuse[1:]
		return err
	}
	if p.known[r.ID] != nil {
		return proc.ErrRepeated
	}
	if p.clock.Mono() >= r.Expiry {
		return proc.ErrExpired
	}
	if slow := p.slow[r.ID]; slow != nil {
		p.mu.Unlock()
		<-slow
		p.mu.Lock()
	}
	p.known[r.ID] = &proc.Status{ID: r.ID, State: proc.Running, StartedMono: p.clock.Mono()}
	p.requests[r.ID], p.startsAt[r.ID] = r, time.Now()
	if p.hide {
		p.hide = false
		return errRefused
	}
	return nil
}

func (p *processes) Kill(_ context.Context, id, reason string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.known[id] == nil:
		return proc.ErrUnknown
	case p.failing:
		return errRefused
	}
	p.killed[id] = reason
	return nil
}

func (p *processes) Contact(context.Context, int64) error { return nil }

func (p *processes) Tombstone(_ context.Context, id string, note []byte) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.failing {
		return proc.ErrJournal
	}
	if p.known[id] != nil {
		return proc.ErrRepeated
	}
	p.known[id] = &proc.Status{ID: id, State: proc.Tombstoned, Note: note}
	if p.hide {
		p.hide = false
		return errRefused
	}
	return nil
}

func (p *processes) List(context.Context) ([]proc.Status, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if slow := p.slowList; slow != nil {
		p.mu.Unlock()
		<-slow
		p.mu.Lock()
	}
	var list []proc.Status
	for _, s := range p.known {
		list = append(list, *s)
	}
	return list, nil
}

func (p *processes) Forget(_ context.Context, ids ...string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range ids {
		if s := p.known[id]; s != nil && s.State == proc.Running {
			p.t.Errorf("%s was forgotten while it ran", id)
		}
		delete(p.known, id)
	}
	p.forgotten = append(p.forgotten, ids...)
	return nil
}

func (p *processes) delay(ref model.AttemptRef, until chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.slow == nil {
		p.slow = map[string]chan struct{}{}
	}
	p.slow[ref.String()] = until
}

func (p *processes) fail(failing bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failing = failing
}

// end ends a process.
func (p *processes) end(ref model.AttemptRef, outcome string) {
	p.endWith(ref, proc.Result{ExitResult: model.ExitResult{Outcome: outcome}})
}

// endWith ends a process with a result, by default at once.
func (p *processes) endWith(ref model.AttemptRef, r proc.Result) {
	r.ID = ref.String()
	if r.EndedMono == 0 {
		r.StartedMono, r.EndedMono = p.clock.Mono(), p.clock.Mono()
	}
	p.mu.Lock()
	if p.known[r.ID] == nil {
		p.t.Errorf("%s is to end and was never started", r.ID)
		p.known[r.ID] = &proc.Status{ID: r.ID}
	}
	p.known[r.ID].State, p.known[r.ID].Result = proc.Ended, &r
	p.mu.Unlock()
	p.ended(r)
}

// started returns when an attempt started.
func (p *processes) started(ref model.AttemptRef) (time.Time, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at, ok := p.startsAt[ref.String()]
	return at, ok
}

func (p *processes) state(ref model.AttemptRef) proc.State {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s := p.known[ref.String()]; s != nil {
		return s.State
	}
	return ""
}

func (p *processes) killReason(ref model.AttemptRef) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.killed[ref.String()]
}

func (p *processes) tries() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.attempted
}

// rig is a node with a log of its own and no leader: the test is the leader.
type rig struct {
	*Engine
	t     testing.TB
	state *fsmtest.State
	store *fsm.Store
	procs *processes
	lease *Lease
	clock clock

	mu   sync.Mutex
	sent []fsm.AttemptReport
	// deaf: reports are answered and go no further. failing: they are refused.
	deaf, failing bool
	stop          context.CancelFunc
	done          chan struct{}
}

// newRig makes a node that does not run yet. Call it inside a bubble.
func newRig(t testing.TB) *rig { return newRigOf(t, model.Format) }

// newRigOf is newRig in a cluster that writes that log format.
func newRigOf(t testing.TB, format int) *rig {
	r := &rig{t: t, clock: clock{time.Now()}, lease: NewLease(leaseLength)}
	r.state = fsmtest.NewOf(t, format)
	r.store = r.state.Store
	r.procs = &processes{
		t: t, clock: r.clock, known: map[string]*proc.Status{}, requests: map[string]proc.StartRequest{},
		startsAt: map[string]time.Time{}, killed: map[string]string{},
	}
	r.Engine = New(Config{
		Processes: r.procs, Clock: r.clock, Lease: r.lease, NodeID: self, NodeName: self,
		State: nodestate.Full{Store: r.store, NodeID: self, OpenSecret: func(_ *fsm.View, namespace, name string) (string, error) {
			if name == "none" {
				return "", errNoSecret
			}
			return "s3cret-" + namespace + "-" + name, nil
		}},
		Incarnation: incarnation, Capacity: 100, OutputDir: t.TempDir(), WorkspaceDir: filepath.Join(t.TempDir(), "work"),
		Report: r.report, Logger: slog.New(slog.DiscardHandler),
	})
	r.procs.ended = r.Ended
	r.register(self, incarnation)
	r.register(elsewhere, 1)
	return r
}

// bubble runs a test in virtual time with a node that runs and holds a lease.
func bubble(t *testing.T, test func(r *rig)) { bubbleOf(t, model.Format, test) }

func bubbleOf(t *testing.T, format int, test func(r *rig)) {
	synctest.Test(t, func(t *testing.T) {
		r := newRigOf(t, format)
		r.grant()
		r.run()
		defer r.end()
		test(r)
	})
}

func (r *rig) run() {
	ctx, cancel := context.WithCancel(context.Background())
	r.stop, r.done = cancel, make(chan struct{})
	go func() {
		defer close(r.done)
		if err := r.Run(ctx); err != nil {
			r.t.Error(err)
		}
	}()
	synctest.Wait()
}

func (r *rig) end() {
	r.stop()
	<-r.done
}

// after lets virtual time go by.
func (r *rig) after(d time.Duration) {
	timer := time.NewTimer(d)
	<-timer.C
	synctest.Wait()
}

// grant renews the lease at this moment, at the floor of the whole log.
func (r *rig) grant() {
	r.lease.Renew(r.clock.Mono(), model.Grant{OK: true, Floor: r.store.Index()})
}

func (r *rig) report(_ context.Context, reports []fsm.AttemptReport) error {
	r.mu.Lock()
	r.sent = append(r.sent, reports...)
	deaf, failing := r.deaf, r.failing
	r.mu.Unlock()
	if failing {
		return errRefused
	}
	if !deaf {
		r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: r.clock.Now(), Node: self, Incarnation: incarnation, Reports: reports})
	}
	return nil
}

func (r *rig) listen(deaf, failing bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.deaf, r.failing = deaf, failing
}

// kinds returns what was reported of an attempt, repeats included.
func (r *rig) kinds(ref model.AttemptRef) []fsm.ReportKind {
	r.mu.Lock()
	defer r.mu.Unlock()
	var kinds []fsm.ReportKind
	for _, rep := range r.sent {
		if rep.AttemptRef == ref {
			kinds = append(kinds, rep.Kind)
		}
	}
	return kinds
}

func (r *rig) reported(ref model.AttemptRef, kind fsm.ReportKind) bool {
	return slices.Contains(r.kinds(ref), kind)
}

func (r *rig) apply(op model.Opcode, command any) any {
	r.t.Helper()
	return r.state.Do(op, command)
}

func (r *rig) register(id string, inc uint64) {
	r.apply(model.OpRegisterNode, fsm.RegisterNode{At: r.clock.Now(), Node: model.Node{ID: id, Name: id, Incarnation: inc, Capacity: 100}})
}

// job describes a job of one task, or two.
type job struct {
	name     string
	driver   string
	weight   int
	overlap  string
	deadline time.Duration
	pair     bool       // a second task waits for the first
	task     model.Task // what else its task says
}

func (j job) key() model.JobKey { return model.JobKey{Namespace: model.DefaultNamespace, Name: j.name} }

// put applies a job whose first fire time is a second from now.
func (r *rig) put(j job) {
	if j.driver == "" {
		j.driver = model.DriverExec
	}
	task := j.task
	task.Name, task.Driver, task.Weight = "main", j.driver, j.weight
	if task.DriverKind().Process {
		task.Command = "/bin/true"
	}
	tasks := []model.Task{task}
	if j.pair {
		tasks = append(tasks, model.Task{Name: "then", Driver: model.DriverNoop, DependsOn: []string{task.Name}})
	}
	r.apply(model.OpPutJobs, model.PutJobs{At: r.clock.Now(), Jobs: []model.PutJob{{
		Spec: model.JobSpec{
			Namespace: model.DefaultNamespace, Name: j.name, Tasks: tasks,
			Schedules: []model.Schedule{{Every: model.Duration(time.Second), Overlap: j.overlap, StartDeadline: model.Duration(j.deadline)}},
		},
		Next: []model.Time{r.clock.Now().Add(model.Duration(time.Second))},
	}}})
}

// arm commits a job's next fire, armed on a node, and returns its attempt.
func (r *rig) arm(j job, node string, inc uint64) model.AttemptRef {
	r.t.Helper()
	var cur *model.Cursor
	for c := range r.store.Read().Cursors(j.key()) {
		cur = c
	}
	r.apply(model.OpDecideFires, fsm.DecideFires{At: r.clock.Now(), Decisions: []fsm.FireDecision{{
		Job: j.key(), Version: cur.Version, Instant: cur.Next, Next: cur.Next.Add(model.Duration(time.Second)),
		Arm: &fsm.Placement{Node: node, Incarnation: inc},
	}}})
	f := r.store.Read().Fire(j.key(), cur.Next)
	if f == nil || f.RunID == "" {
		r.t.Fatalf("job %s has no run at %s", j.name, cur.Next)
	}
	return r.shard(f.RunID).Ref()
}

// fire puts a job and arms its first fire here, a second from now.
func (r *rig) fire(j job) model.AttemptRef {
	r.t.Helper()
	r.put(j)
	return r.arm(j, self, incarnation)
}

func (r *rig) shard(run string) *model.Shard { return r.store.Read().Shard(run, "main", 0) }

// Activity is part of proc.Processes. No output is observed.
func (*processes) Activity(context.Context, string) (model.Activity, error) {
	return model.Activity{}, proc.ErrUnknown
}

// Updates is part of proc.Processes. No attempt reports progress.
func (*processes) Updates(context.Context) ([]proc.Update, error) { return nil, nil }
