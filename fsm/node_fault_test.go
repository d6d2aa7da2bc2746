package fsm

import (
	"errors"
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func failedStart(at model.Time, s *model.Shard, fault model.Fault, elsewhere bool) ReportAttempts {
	return ReportAttempts{At: at, Node: s.Current.Node, Incarnation: s.Current.Incarnation, Reports: []AttemptReport{{
		AttemptRef: s.Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed, ExitCode: -1},
		Error: "no space left on device", Fault: fault, Elsewhere: elsewhere,
	}}}
}

func (l *lab) failStart(s *model.Shard, fault model.Fault, elsewhere bool) {
	l.t.Helper()
	l.took(l.one(model.OpReportAttempts, failedStart(l.now, s, fault, elsewhere)))
	checkInvariants(l.t, l.view())
}

// failOn has a start of a job of its own fail on a node.
func (l *lab) failOn(node string, fault model.Fault) model.JobKey {
	l.t.Helper()
	name := fmt.Sprint("hit-", l.index)
	l.put(spec(name, 1))
	l.failStart(l.gate(l.fired(name, &Placement{Node: node, Incarnation: l.view().Node(node).Incarnation})), fault, true)
	return key(name)
}

func (l *lab) markFaulty(node string) error {
	l.t.Helper()
	l.failOn(node, model.FaultOfNode)
	return l.apply(model.OpMarkFaulty, MarkFaulty{l.now, node, l.view().Node(node).Fault.Index, "no room", []model.StartRecord{{Node: "other"}}}).Err
}

func (l *lab) clearFault(node string) {
	l.t.Helper()
	l.must(model.OpClearFault, ClearFault{l.now, node, l.view().Node(node).Fault.Index})
}

func threeNodes(t *testing.T) *lab {
	l := newLab(t)
	for _, n := range authorNodes {
		l.node(n, 1)
	}
	l.put(spec("j", 1))
	return l
}

func TestAStartThatFailsByItsNodeCostsNeitherFireNorTry(t *testing.T) {
	for _, fault := range []model.Fault{model.FaultOfNode, model.FaultOfTask} {
		l := threeNodes(t)
		run := l.fired("j", on("n1"))
		l.failStart(l.gate(run), fault, true)
		s := l.gate(run)
		if s.State != model.ShardPending || s.Tries != 0 || s.NotBefore != 0 || s.Maybe || l.view().Run(run.ID).Opened || s.Past[0].Outcome != model.AttemptStartFailed {
			t.Fatalf("%s: %+v", fault, s)
		}
		if got := l.view().Node("n1").Fault != nil; got != (fault == model.FaultOfNode) {
			t.Errorf("%s: the node has a fault: %t", fault, got)
		}
		if got := l.view().Quarantine(key("j"), 1, "main").On("n1", l.now) != nil; got != (fault == model.FaultOfTask) {
			t.Errorf("%s: the task is quarantined: %t", fault, got)
		}
		l.took(l.arm(s, "n2"))
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		if f := l.view().Fire(key("j"), run.ScheduledAt); f.Outcome != model.OutcomeRan || f.Result != model.RunSucceeded {
			t.Errorf("%s: %+v", fault, f)
		}
	}
}

func TestAFailedStartDoesNotEscapeAPause(t *testing.T) {
	l := threeNodes(t)
	run := l.fired("j", on("n1"))
	l.pause("j", true)
	l.failStart(l.gate(run), model.FaultOfNode, true)
	if f := l.view().Fire(key("j"), run.ScheduledAt); f.Reason != model.ReasonPaused {
		t.Errorf("%+v", f)
	}
}

func TestStartsThatFailEverywhereEnd(t *testing.T) {
	l := threeNodes(t)
	run := l.fired("j", on("n1"))
	for range maxFailedStarts {
		l.failStart(l.gate(run), model.FaultOfNode, false)
		if s := l.gate(run); s.NotBefore <= l.now {
			t.Fatalf("no pause: %+v", s)
		}
		l.took(l.arm(l.gate(run), "n1"))
	}
	l.failStart(l.gate(run), model.FaultOfNode, false)
	if r := l.view().Run(run.ID); r.State != model.RunFailed || !r.Failure.Is(model.CauseStartFailed) || len(l.view().Node("n1").Fault.Failed) != model.MaxProof {
		t.Errorf("%+v", r)
	}
}

func TestAProgramThatIsMissingEverywhereFailsItsTask(t *testing.T) {
	l := threeNodes(t)
	run := l.fired("j", on("n1"))
	l.failStart(l.gate(run), model.FaultOfTask, true)
	l.took(l.arm(l.gate(run), "n2"))
	l.failStart(l.gate(run), model.FaultOfTask, false)
	q := l.view().Quarantine(key("j"), 1, "main")
	if l.view().Run(run.ID).State != model.RunFailed || !q.FailsEverywhere(l.now) || q.On("n1", l.now) != nil || l.view().Node("n1").Fault != nil {
		t.Fatalf("%+v", q)
	}
	l.took(l.report(l.gate(l.fired("j", on("n3"))), ReportEnded, model.AttemptSucceeded))
	if q := l.view().Quarantine(key("j"), 1, "main"); q != nil {
		t.Errorf("after a success: %+v", q)
	}
}

func TestAQuarantineEnds(t *testing.T) {
	for name, end := range map[string]func(*lab, model.JobKey){
		"time":    func(l *lab, _ model.JobKey) { l.now = l.now.Add(model.QuarantineFor) },
		"version": func(l *lab, job model.JobKey) { l.put(spec(job.Name, 2)) },
		"operator": func(l *lab, _ model.JobKey) {
			l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeReady})
		},
	} {
		l := threeNodes(t)
		holding := func() (n int) {
			for range QuarantinesOnQuery(l.view(), "n1", l.now) {
				n++
			}
			return n
		}
		job := l.failOn("n1", model.FaultOfTask)
		before := holding()
		if end(l, job); before != 1 || holding() != 0 {
			t.Errorf("%s: %d before, %d after", name, before, holding())
		}
	}
}

func TestFaultsAreIgnoredBeforeTheirFormat(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureTriggers.Format()})
	l.node("n1", 1)
	l.put(spec("j", 1))
	run := l.fired("j", on("n1"))
	l.failStart(l.gate(run), model.FaultOfNode, true)
	if l.view().Run(run.ID).State != model.RunFailed || l.view().Node("n1").Fault != nil {
		t.Errorf("%+v", l.view().Run(run.ID))
	}
	if err := l.view().Settings().CheckReceiver(&model.ReceiverSpec{On: []string{model.EventNodeFaulty}}); !errors.Is(err, model.ErrFormat) {
		t.Errorf("a receiver of node_faulty: %v", err)
	}
}

func TestAFaultyNodeGivesBackWhatIsArmedAndKeepsWhatRuns(t *testing.T) {
	l := threeNodes(t)
	l.put(spec("long", 1))
	armed, running := l.fired("j", on("n1")), l.fired("long", on("n1"))
	l.took(l.report(l.gate(running), ReportStarted, ""))
	l.took(l.markFaulty("n1"))
	if a, r := l.gate(armed), l.gate(running); a.State != model.ShardRetracting || r.State != model.ShardRunning || r.Why != "" {
		t.Errorf("armed: %+v\nrunning: %+v", a, r)
	}
}

func TestNeverAMajorityIsFaulty(t *testing.T) {
	l := threeNodes(t)
	l.took(l.markFaulty("n1"))
	if err := l.markFaulty("n2"); !errors.Is(err, model.ErrConflict) || l.view().Node("n2").Status != model.NodeReady {
		t.Errorf("the second of three: %v", err)
	}
	if err := l.apply(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n2", Status: model.NodeFaulty}).Err; !errors.Is(err, model.ErrInvalid) {
		t.Errorf("set by hand: %v", err)
	}
}

func TestWhatFollowsFaulty(t *testing.T) {
	set := func(l *lab, s model.NodeStatus) {
		l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: s})
	}
	for _, c := range []struct {
		name   string
		do     func(*lab)
		status model.NodeStatus
		fault  bool
	}{
		{"a probe", func(l *lab) { l.clearFault("n1") }, model.NodeReady, false},
		{"a probe of an earlier fault", func(l *lab) { l.apply(model.OpClearFault, ClearFault{l.now, "n1", 1}) }, model.NodeFaulty, true},
		{"an operator", func(l *lab) { set(l, model.NodeReady) }, model.NodeReady, false},
		{"a restart", func(l *lab) { l.node("n1", 2) }, model.NodeFaulty, true},
		{"down and back", func(l *lab) { set(l, model.NodeDown); l.node("n1", 2) }, model.NodeReady, true},
		{"maintenance and a probe", func(l *lab) { set(l, model.NodeMaintenance); l.clearFault("n1") }, model.NodeMaintenance, false},
	} {
		l := threeNodes(t)
		l.took(l.markFaulty("n1"))
		c.do(l)
		if n := l.view().Node("n1"); n.Status != c.status || (n.Fault != nil) != c.fault {
			t.Errorf("%s: %s with the fault %+v", c.name, n.Status, n.Fault)
		}
	}
}

func TestATriggerWaitsForItsFaultyNode(t *testing.T) {
	l := threeNodes(t)
	l.put(watching("watcher", ""))
	l.took(l.markFaulty("n1"))
	l.happens("watcher", "n1", inbox)
	before := l.view().hasActiveRuns(key("watcher"))
	if l.clearFault("n1"); before || !l.view().hasActiveRuns(key("watcher")) {
		t.Errorf("it has started on the faulty node (%t), or not after that", before)
	}
}

func TestANodeThatFlapsStaysOutLonger(t *testing.T) {
	l := threeNodes(t)
	for i, want := range []model.Time{5, 10, 20, 5} {
		if i == 3 {
			l.now = l.now.Add(model.RelapseWithin) + 1
		}
		l.took(l.markFaulty("n1"))
		if got := l.view().Node("n1").Fault.NotBefore - l.now; got != want*second {
			t.Errorf("time %d: out for %d ns, want %d s", i+1, got, want)
		}
		l.clearFault("n1")
	}
}

func TestUseIsKeptOfTasksThatArePlacedByIt(t *testing.T) {
	l := threeNodes(t)
	s := spec("measured", 1)
	s.Strategy = model.PlaceLeastLoaded
	l.put(s)
	for _, job := range []string{"j", "measured"} {
		for _, used := range []model.Use{{MilliCores: 2000, Memory: 100}, {MilliCores: 400, Memory: 300}} {
			gate := l.gate(l.fired(job, on("n1")))
			l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
				AttemptRef: gate.Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Used: &used,
			}}}))
		}
	}
	if got, _ := l.view().Stats(key("measured")).UseOf("main"); got != (model.Use{MilliCores: 1600, Memory: 300}) || l.view().Stats(key("j")).Use != nil {
		t.Errorf("%+v, and of the other job %+v", got, l.view().Stats(key("j")).Use)
	}
}
