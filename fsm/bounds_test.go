package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestNamesThatWouldBreakKeys(t *testing.T) {
	l := newLab(t)
	l.put(spec("j", 0))
	for _, name := range []string{"", "a\x00b", "../../etc", "a b", strings.Repeat("x", model.MaxNameLength+1)} {
		if err := l.start("j", name); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("run ID %.20q: %v", name, err)
		}
		if r := l.apply(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: name, Name: "n"}}); !errors.Is(r.Err, model.ErrInvalid) {
			t.Errorf("node ID %.20q: %v", name, r.Err)
		}
		if r := l.apply(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n", Name: name}}); !errors.Is(r.Err, model.ErrInvalid) {
			t.Errorf("node name %.20q: %v", name, r.Err)
		}
		s := spec(name, 0)
		if r := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s}}}); !errors.Is(r.Err, model.ErrInvalid) {
			t.Errorf("job %.20q: %v", name, r.Err)
		}
	}
}

// TestFencesGrow: also when one entry arms a shard twice.
func TestFencesGrow(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1))
	run := l.fired("j", nil)
	ref := model.AttemptRef{RunID: run.ID, Task: run.Gate, Shard: 0, Attempt: 0}
	var commands [][]byte
	for range 3 {
		commands = append(commands, Encode(model.OpArmShards, ArmShards{l.now, []Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}}))
		ref.Attempt++
		commands = append(commands, Encode(model.OpDisplaceShards, DisplaceShards{l.now, DisplaceMove, []model.AttemptRef{ref}, ""}))
	}
	for i, r := range l.entry(Encode(model.OpBatch, Batch{commands})).(BatchResult) {
		if errs := r.Value.([]error); r.Err != nil || errs[0] != nil {
			t.Fatalf("command %d: %v %v", i, r.Err, errs)
		}
	}
	last := uint64(0)
	for _, a := range l.gate(run).Past {
		if a.Fence <= last {
			t.Errorf("attempt %d has fence %d after %d", a.Number, a.Fence, last)
		}
		last = a.Fence
	}
}

// TestRefusalLeavesNothing: a command that writes before it refuses is undone.
func TestRefusalLeavesNothing(t *testing.T) {
	const op = 9998
	dispatch[op] = def(op, "test", func(c *change, cmd *StartRun) (any, error) {
		c.putSettings(&model.Settings{Format: 77})
		return nil, model.ErrConflict
	})
	defer delete(dispatch, op)
	l := newLab(t)
	before := l.hash()
	if r := l.apply(op, StartRun{}); !errors.Is(r.Err, model.ErrConflict) {
		t.Fatalf("answer %v", r.Err)
	}
	if l.hash() != before {
		t.Error("the state changed")
	}
}

// TestNodes: registration, retirement of a name's earlier holder, and statuses.
func TestNodes(t *testing.T) {
	l := newLab(t)
	l.node("n1", 3)
	if r := l.apply(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n1", Name: "n1", Incarnation: 2}}); !errors.Is(r.Err, model.ErrStale) {
		t.Errorf("an earlier life of the node: %v", r.Err)
	}
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDraining, By: "ann"})
	l.node("n1", 4)
	if n := l.view().Node("n1"); n.Status != model.NodeDraining || n.StatusSetBy != "ann" {
		t.Errorf("an operator's word is lost with a restart: %+v", n)
	}
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDown, By: "leader"})
	l.node("n1", 5)
	if n := l.view().Node("n1"); n.Status != model.NodeReady || n.StatusSetBy != "" {
		t.Errorf("a node that is back is %s, said %q", n.Status, n.StatusSetBy)
	}
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n2", Name: "n1", Incarnation: 1}})
	if old := l.view().Node("n1"); old.Status != model.NodeLeft || old.Name == "n1" {
		t.Errorf("the earlier holder of the name is %+v", old)
	}
	if r := l.apply(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: "tired", By: ""}); !errors.Is(r.Err, model.ErrInvalid) {
		t.Errorf("unknown status: %v", r.Err)
	}
	if r := l.apply(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n9", Status: model.NodeReady, By: ""}); !errors.Is(r.Err, model.ErrNotFound) {
		t.Errorf("unknown node: %v", r.Err)
	}
}

// TestHistory: what is kept is bounded, and what is still needed is kept.
func TestHistory(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("j", 1)
	s.Schedules[0].Overlap = model.OverlapAllow
	s.History.Runs = 3
	l.put(s)
	long := l.fired("j", on("n1"))
	l.took(l.report(l.gate(long), ReportStarted, ""))
	for i := range 100 {
		run := l.fired("j", on("n1"))
		l.now = run.ScheduledAt
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		if i%5 == 0 {
			s.Description = fmt.Sprint(i)
			l.put(s)
		}
		checkInvariants(t, l.view())
	}
	v := l.view()
	if n := len(slices.Collect(v.Runs(key("j")))); n != 3+1 {
		t.Errorf("%d runs are kept, want 3 and the active one", n)
	}
	if n := len(slices.Collect(v.Fires(key("j")))); n != 30 && n != 31 {
		t.Errorf("%d fires are kept", n)
	}
	if v.Fire(key("j"), long.ScheduledAt) == nil {
		t.Error("the fire of the active run is gone")
	}
	if v.Spec(long) == nil {
		t.Error("the version of the active run is gone")
	}
	if n := len(slices.Collect(v.Versions(key("j")))); n != model.KeptVersions+1 {
		t.Errorf("%d versions are kept, want %d and the active run's", n, model.KeptVersions)
	}
	l.took(l.report(l.gate(long), ReportEnded, model.AttemptSucceeded))
	l.put(withAgeLimit(spec("j", 1)))
	l.must(model.OpPruneHistory, PruneHistory{At: l.now + 1000*second + model.Time(model.DefaultHistoryAge), Jobs: []model.JobKey{key("j"), key("nobody")}})
	if n := len(slices.Collect(l.view().Runs(key("j")))); n != 0 {
		t.Errorf("%d runs outlive their age", n)
	}
	checkInvariants(t, l.view())
}

// TestSpecOfAPrunedVersion: a kept run may outlive its version's content.
func TestSpecOfAPrunedVersion(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("j", 1)
	s.History.Age = model.Day // otherwise the newest runs keep their versions
	l.put(s)
	run := l.fired("j", on("n1"))
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	for i := range 2 * model.KeptVersions {
		s.Description = fmt.Sprint(i)
		l.put(s)
	}
	v := l.view()
	if v.Run(run.ID) == nil {
		t.Fatal("the run is gone")
	}
	if got := v.Spec(v.Run(run.ID)); got != nil {
		t.Errorf("the pruned version's content is %+v", got)
	}
}

// TestDeleteAndMakeAgain: nothing of the old job is left to mix with the new.
func TestDeleteAndMakeAgain(t *testing.T) {
	s := newScene(t, true)
	old := s.shard()
	s.then(deletes)
	if r := s.apply(model.OpPutJobs, model.PutJobs{At: s.now, Jobs: []model.PutJob{{Spec: spec("j", 0)}}}); !errors.Is(r.Err, model.ErrDeleting) {
		t.Errorf("made again while the old one may start: %v", r.Err)
	}
	s.then(reports(ReportNever, ""))
	if s.view().Job(key("j")) != nil {
		t.Fatal("the job is still there")
	}
	checkInvariants(t, s.view())
	s.put(spec("j", 1))
	run := s.fired("j", on("n1"))
	if run.ScheduledAt != s.run.ScheduledAt {
		t.Fatal("the test needs the same instant")
	}
	if err := s.report(old, ReportNever, ""); !errors.Is(err, model.ErrStale) {
		t.Errorf("a report on the old job's attempt: %v", err)
	}
}

// TestLossesEnd: a shard that loses its process again and again fails at last.
func TestLossesEnd(t *testing.T) {
	s := newScene(t, true)
	n := 0
	for s.shard().State.Held() {
		s.then(displaces(DisplaceLose))
		if s.shard().State == model.ShardPending {
			s.then(arms)
		}
		n++
	}
	if n != maxLosses+1 || s.shard().State != model.ShardFailed || len(s.shard().Past) > maxPastAttempts {
		t.Errorf("%d losses, then %s with %d past attempts", n, s.shard().State, len(s.shard().Past))
	}
	checkInvariants(t, s.view())
}

// TestReportsAreBounded: what a node says is cut to its bounds.
func TestReportsAreBounded(t *testing.T) {
	s := newScene(t, true)
	big := strings.Repeat("x", 1<<20)
	s.took(s.one(model.OpReportAttempts, ReportAttempts{s.now, "n1", 1, []AttemptReport{{
		AttemptRef: s.shard().Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed, Signal: big}, Error: big,
		Tail: []byte(big[:model.MaxTail] + "end"),
	}}}))
	a := s.shard().Current
	if len(a.Error) != model.MaxErrorText || len(a.Signal) != model.MaxErrorText || len(a.Tail) != model.MaxTail || cap(a.Tail) > 2*model.MaxTail {
		t.Errorf("kept %d bytes of error, %d of signal, %d (%d) of tail", len(a.Error), len(a.Signal), len(a.Tail), cap(a.Tail))
	}
	if !strings.HasSuffix(string(a.Tail), "end") {
		t.Error("the tail is not the end")
	}
}

// TestClipCutsNoCharacter from format 3 on; replicas of before cut bytes.
func TestClipCutsNoCharacter(t *testing.T) {
	for _, c := range []struct {
		format, n  int
		text, want string
	}{
		{3, 4, "Köln", "Köl"}, {3, 2, "Köln", "K"}, {3, 3, "科隆", "科"}, {3, 5, "科隆", "科"}, {3, 5, "Köln", "Köln"}, {3, 4, "\x80\x80\x80\x80\x80\x80", "\x80"},
		{2, 2, "Köln", "K\xc3"},
	} {
		l := emptyLab(t)
		l.must(model.OpRaiseFormat, RaiseFormat{Format: c.format})
		if got := (&change{View: *l.view()}).clip(c.text, c.n); got != c.want {
			t.Errorf("format %d, %q to %d bytes: %q, want %q", c.format, c.text, c.n, got, c.want)
		}
	}
	if got := model.WholeRunes([]byte("科隆")[1:]); string(got) != "隆" {
		t.Errorf("the end is %q", got)
	}
}
