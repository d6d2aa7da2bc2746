package fsm

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

var update = flag.Bool("update", false, "write the golden files anew")

// lab is a store with a log index and a clock that tests move.
type lab struct {
	// unled keeps play from deciding about queued times.
	unled  bool
	t      testing.TB
	store  *Store
	index  uint64
	now    model.Time
	faults []error
	// actor is who asks for what is applied; nil: nobody.
	actor *model.Actor
}

const (
	second = model.Time(1e9)
	// start is when every lab begins; instants of jobs lie after it.
	start = 1_000 * second
)

// newLab is a lab whose cluster writes the newest format.
func newLab(t testing.TB) *lab {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	return l
}

// emptyLab is one whose log has not begun.
func emptyLab(t testing.TB) *lab {
	l := &lab{t: t, now: start}
	l.store = NewStore(func(err error) { l.faults = append(l.faults, err) })
	return l
}

// apply applies one command in an entry of its own.
func (l *lab) apply(op model.Opcode, command any) Result {
	l.t.Helper()
	return l.entry(l.encode(op, command)).(Result)
}

// encode writes a command as a leader does that has just read the clock.
func (l *lab) encode(op model.Opcode, command any) []byte {
	entry := EncodeBy(l.actor, op, command)
	Stamp(entry, l.store.Clock())
	return entry
}

func (l *lab) entry(data []byte) any {
	l.index++
	return l.store.Apply(&raft.Log{Index: l.index, Type: raft.LogCommand, Data: data})
}

// must applies a command that has to be taken, and returns its answer.
func (l *lab) must(op model.Opcode, command any) any {
	l.t.Helper()
	r := l.apply(op, command)
	if r.Err != nil {
		l.t.Fatalf("opcode %d: %v", op, r.Err)
	}
	return r.Value
}

// one applies a command of one item, and returns that item's answer.
func (l *lab) one(op model.Opcode, command any) error {
	l.t.Helper()
	errs := l.must(op, command).([]error)
	if len(errs) != 1 {
		l.t.Fatalf("opcode %d: %d answers to one item", op, len(errs))
	}
	return errs[0]
}

// took fails the test if an item was refused.
func (l *lab) took(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatalf("refused: %v", err)
	}
}

func (l *lab) view() *View {
	l.t.Helper()
	v := l.store.Read()
	if stored := (&View{rows: v.rows}).Settings(); !cmp.Equal(v.known, stored) {
		l.t.Errorf("the store takes %+v for its settings, and holds %+v", v.known, stored)
	}
	return v
}

// work returns how many rows Apply has read and written since the state was last replaced.
func (l *lab) work() storage.Work { return l.store.state.Load().draft.Work() }

// setBudget gives each command a budget of so many writes, so that small states reach it.
func (l *lab) setBudget(writes int) { l.store.state.Load().draft.budget = writes }

// finishBacklog continues the backlog until it is empty, as a leader does.
func (l *lab) finishBacklog() {
	l.t.Helper()
	for n := 0; First(l.store.Read().Backlog()) != nil; n++ {
		if l.must(model.OpContinueBacklog, ContinueBacklog{At: l.now}); n == 10_000 {
			l.t.Fatalf("the backlog makes no progress at %+v", First(l.store.Read().Backlog()))
		}
	}
}

// putRow writes a row without a command.
func (l *lab) putRow(table table, row any) {
	st := l.store.state.Load()
	st.change(l.index).put(table, row)
	st.commit(l.index)
}

func (l *lab) hash() string {
	_, digest := l.store.Hash()
	return digest
}

func key(name string) model.JobKey {
	return model.JobKey{Namespace: model.DefaultNamespace, Name: name}
}

// spec makes a job whose tasks are given as "name" or "name<dep,dep".
func spec(name string, schedules int, tasks ...model.Task) model.JobSpec {
	s := model.JobSpec{Namespace: model.DefaultNamespace, Name: name, Tasks: tasks}
	for range schedules {
		s.Schedules = append(s.Schedules, model.Schedule{Every: model.Duration(10 * second)})
	}
	if len(tasks) == 0 {
		s.Tasks = []model.Task{task("main")}
	}
	return s
}

func task(name string, deps ...string) model.Task {
	return model.Task{Name: name, Driver: model.DriverNoop, DependsOn: deps}
}

func (l *lab) put(s model.JobSpec) model.PutResult {
	l.t.Helper()
	next := make([]model.Time, len(s.Schedules))
	for i := range next {
		next[i] = l.now + 10*second
	}
	return l.must(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s, Next: next}}}).([]model.PutResult)[0]
}

func (l *lab) node(id string, incarnation uint64) {
	l.t.Helper()
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: id, Name: id, Incarnation: incarnation, Capacity: 100}})
}

// decide decides a job's next instant.
func (l *lab) decide(job string, arm *Placement) (*model.Run, error) {
	l.t.Helper()
	k := key(job)
	cur := l.view().cursor(k, 0)
	err := l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{{
		Job: k, Version: cur.Version, Instant: cur.Next, Next: cur.Next + 10*second, Arm: arm,
	}}})
	if f := l.view().Fire(k, cur.Next); f != nil && f.RunID != "" {
		return l.view().Run(f.RunID), err
	}
	return nil, err
}

// fired decides a job's next instant, which has to make a run.
func (l *lab) fired(job string, arm *Placement) *model.Run {
	l.t.Helper()
	run, err := l.decide(job, arm)
	l.took(err)
	if run == nil {
		l.t.Fatal("the fire made no run")
	}
	return run
}

func on(node string) *Placement { return &Placement{Node: node, Incarnation: 1} }

func (l *lab) gate(run *model.Run) *model.Shard { return l.view().Shard(run.ID, run.Gate, 0) }

func (l *lab) arm(s *model.Shard, node string) error {
	l.t.Helper()
	return l.one(model.OpArmShards, ArmShards{At: l.now, Placements: []Placement{{AttemptRef: s.Ref(), Node: node, Incarnation: 1}}})
}

// report sends a report of the shard's current attempt by the node that holds it.
func (l *lab) report(s *model.Shard, kind ReportKind, outcome string) error {
	l.t.Helper()
	now := l.now.Add(-l.store.Clock().Correction)
	return l.one(model.OpReportAttempts, ReportAttempts{
		At: l.now, Node: s.Current.Node, Incarnation: s.Current.Incarnation,
		Reports: []AttemptReport{{AttemptRef: s.Ref(), Kind: kind, StartedAt: now, EndedAt: now, ExitResult: model.ExitResult{Outcome: outcome}}},
	})
}

// placements returns a command that arms up to n pending shards on a node.
func (l *lab) placements(node string, n int) ArmShards {
	cmd := ArmShards{At: l.now}
	for s := range l.store.Read().Pending() {
		if len(cmd.Placements) == n {
			break
		}
		cmd.Placements = append(cmd.Placements, Placement{AttemptRef: s.Ref(), Node: node, Incarnation: 1})
	}
	return cmd
}

// armAll arms every pending shard on a node.
func (l *lab) armAll(node string) {
	l.t.Helper()
	for cmd := l.placements(node, 1000); len(cmd.Placements) > 0; cmd = l.placements(node, 1000) {
		l.took(l.must(model.OpArmShards, cmd).([]error)[0])
	}
}

// reportsOf returns a command that ends up to n of the attempts that a node holds.
func (l *lab) reportsOf(node string, n int, outcome string) ReportAttempts {
	cmd := ReportAttempts{At: l.now, Node: node, Incarnation: 1}
	for s := range l.store.Read().HeldBy(node) {
		if len(cmd.Reports) == n {
			break
		}
		cmd.Reports = append(cmd.Reports, AttemptReport{AttemptRef: s.Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: outcome}})
	}
	return cmd
}

// cut says for which nodes the task of an uncut shard is cut.
func (l *lab) cut(s *model.Shard, nodes ...string) error {
	l.t.Helper()
	return l.one(model.OpCutTasks, CutTasks{At: l.now, Cuts: []Cut{{AttemptRef: s.Ref(), Nodes: nodes}}})
}

func (l *lab) displace(s *model.Shard, kind DisplaceKind) error {
	l.t.Helper()
	return l.one(model.OpDisplaceShards, DisplaceShards{At: l.now, Kind: kind, Items: []model.AttemptRef{s.Ref()}, Reason: "node silent"})
}

func (l *lab) pause(job string, paused bool) {
	l.t.Helper()
	l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key(job), Paused: paused})
}

// start makes a manual run.
func (l *lab) start(job, id string) error {
	l.t.Helper()
	return l.apply(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key(job)}).Err
}

// snapshotBytes persists a snapshot into memory.
func snapshotBytes(t testing.TB, snap raft.FSMSnapshot) []byte {
	t.Helper()
	sink := &memorySink{}
	if err := snap.Persist(sink); err != nil {
		t.Fatal(err)
	}
	snap.Release()
	if !sink.closed {
		t.Fatal("the snapshot was not closed")
	}
	return sink.Bytes()
}

// restored makes a lab of a snapshot.
func restored(t testing.TB, data []byte) *lab {
	t.Helper()
	l := emptyLab(t)
	if err := l.store.Restore(io.NopCloser(bytes.NewReader(data))); err != nil {
		t.Fatal(err)
	}
	l.index = l.store.Index()
	return l
}

// memorySink is a raft.SnapshotSink that keeps what is written.
type memorySink struct {
	bytes.Buffer
	closed, cancelled bool
	fail              error
}

func (s *memorySink) Write(p []byte) (int, error) {
	if s.fail != nil {
		return 0, s.fail
	}
	return s.Buffer.Write(p)
}
func (s *memorySink) ID() string    { return "memory" }
func (s *memorySink) Close() error  { s.closed = true; return nil }
func (s *memorySink) Cancel() error { s.cancelled = true; return nil }

// golden compares text with a file of testdata, or writes it with -update.
func golden(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name+".golden")
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v; run the test with -update and review the file", err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("%s (-file +now):\n%s", path, diff)
	}
}

// sentinel names the refusal that an error is.
func sentinel(err error) string {
	for _, s := range []struct {
		err  error
		name string
	}{
		{model.ErrNotFound, "not_found"}, {model.ErrInvalid, "invalid"}, {model.ErrConflict, "conflict"}, {model.ErrStale, "stale"},
		{model.ErrDeleting, "deleting"}, {model.ErrOverlap, "overlap"}, {model.ErrEnded, "ended"},
	} {
		if errors.Is(err, s.err) {
			return s.name
		}
	}
	return fmt.Sprint(err)
}
