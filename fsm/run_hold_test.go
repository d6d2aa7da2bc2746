package fsm

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// startable returns the runs of job j that a node could start now.
func (l *originLab) startable() (ids []string) {
	for r := range l.view().ActiveRuns(key("j")) {
		if !r.Held && r.State == model.RunPending && l.view().ConditionMet(r) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// wantOrder finishes the runs of job j, which must become ready one at a time in this order.
func (l *originLab) wantOrder(runs ...*model.Run) {
	l.t.Helper()
	for _, r := range runs {
		if got := l.startable(); !slices.Equal(got, []string{r.ID}) {
			l.t.Fatalf("runs %v can start, want %s (%s)", got, r.ID, r.Trigger)
		}
		work(l.lab, r.ID, nil)
	}
	if got := l.startable(); got != nil {
		l.t.Fatalf("runs %v can start, want none", got)
	}
}

func (l *originLab) started(cmd StartRun) *model.Run {
	l.request(cmd)
	return l.newest()
}

func TestHeldRunsKeepTheirOrder(t *testing.T) {
	l := newOriginLab(t, model.OverlapQueue, "")
	first, second := l.started(StartRun{Call: true}), l.started(StartRun{Call: true})
	l.took(l.arm(l.gate(second), "n2"))
	l.pause("j", true)
	third := l.started(StartRun{Notified: true})
	l.wantOrder()
	l.pause("j", false)
	l.took(l.report(l.gate(second), ReportNever, "")) // the node responds only after the resume
	l.wantOrder(first, second, third)
}

func TestAManualRunOvertakesHeldRuns(t *testing.T) {
	for _, overlap := range []string{model.OverlapForbid, model.OverlapQueue, model.OverlapReplace} {
		l := newOriginLab(t, overlap, "")
		call := l.started(StartRun{Call: true})
		l.pause("j", true)
		l.wantOrder(l.started(StartRun{}))
		manual := l.started(StartRun{})
		l.pause("j", false)
		if r := l.view().Run(call.ID); r.Overlap != model.OverlapQueue {
			t.Errorf("%s: the held run would be skipped, or would replace the manual run: its policy is %s", overlap, r.Overlap)
		}
		l.wantOrder(manual, call)
	}
}

func TestAWaitingManualRunOvertakesOnceTheNodeHasResponded(t *testing.T) {
	l := newOriginLab(t, model.OverlapQueue, "")
	call, manual := l.started(StartRun{Call: true}), l.started(StartRun{})
	l.took(l.arm(l.gate(call), "n1"))
	l.pause("j", true)
	l.wantOrder()
	l.took(l.report(l.gate(call), ReportNever, ""))
	l.wantOrder(manual)
	l.pause("j", false)
	l.wantOrder(call)
}

func TestAHeldRunThatHadStartedContinues(t *testing.T) {
	l := labWithNodes(t)
	l.put(watching("j", model.OverlapAllow, task("a"), task("b")))
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "r", Job: key("j"), Call: true})
	a, b := l.armed("r", "a", "n1"), l.armed("r", "b", "n2")
	l.pause("j", true)
	l.took(l.report(b, ReportNever, ""))
	if l.arm(l.view().Shard("r", "b", 0), "n2") == nil {
		t.Error("a task of a held run was placed")
	}
	l.took(l.report(a, ReportStarted, ""))
	l.armed("r", "b", "n2")
	checkInvariants(t, l.view())
}

func TestAHeldRunSurvivesTheLossOfItsNode(t *testing.T) {
	l := newOriginLab(t, model.OverlapQueue, "")
	call := l.started(StartRun{Call: true})
	l.took(l.arm(l.gate(call), "n1"))
	l.pause("j", true)
	l.took(l.displace(l.gate(call), DisplaceLose))
	l.wantOrder()
	l.pause("j", false)
	l.wantOrder(call)
}

func TestAHeldRunIsNotLate(t *testing.T) {
	l := newOriginLab(t, model.OverlapAllow, "")
	l.putReceivers(receiver("chat", model.ReceiverSlack))
	call := l.started(StartRun{Call: true})
	l.pause("j", true)
	l.now += 10 * minute
	l.must(model.OpNoteLateRuns, NoteLateRuns{l.now, []string{call.ID}})
	l.pause("j", false)
	l.wantOrder(call)
	l.wantEvents("chat")
}

func TestAHeldRunWaitsForAManualRunOfAStricterVersion(t *testing.T) {
	for _, armed := range []bool{false, true} {
		l := newOriginLab(t, model.OverlapAllow, "")
		call := l.started(StartRun{Call: true})
		if armed {
			l.took(l.arm(l.gate(call), "n1"))
		}
		l.pause("j", true)
		l.spec.RunOverlap = model.OverlapQueue
		l.put(l.spec)
		manual := l.started(StartRun{})
		l.spec.RunOverlap, l.spec.Schedules = model.OverlapAllow, nil
		l.put(l.spec)
		if armed {
			l.took(l.report(l.gate(call), ReportNever, ""))
		}
		l.pause("j", false)
		l.wantOrder(manual, call)
	}
}

func TestAnUpgradeLetsManualRunsOvertake(t *testing.T) {
	l := &originLab{lab: emptyLab(t), spec: spec("j", 1)}
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureOriginRules.Format() - 1})
	l.node("n1", 1)
	l.spec.RunOverlap, l.spec.Triggers = model.OverlapQueue, []model.Trigger{{Kind: model.TriggerCall}}
	l.put(l.spec)
	l.runPast(model.TriggerBackfill, 10*second)
	backfill, call := l.newest(), l.started(StartRun{Call: true})
	l.took(l.arm(l.gate(call), "n1"))
	l.pause("j", true)
	manual := l.started(StartRun{})
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	l.took(l.report(l.gate(call), ReportNever, ""))
	l.wantOrder(manual)
	l.pause("j", false)
	l.wantOrder(backfill, call)
}

func TestReportsOfAHeldRunTakeLinearWork(t *testing.T) {
	const n = 500
	l := labWithNodes(t)
	sharded := task("main")
	sharded.Shards = &model.Shards{Count: n, MaxParallel: n}
	s := watching("j", model.OverlapAllow, sharded)
	s.Schedules = spec("j", 1).Schedules
	l.put(s)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "r", Job: key("j"), Call: true})
	l.finishBacklog()
	l.armAll("n1")
	l.fired("j", on("n2"))
	l.pause("j", true)
	l.finishBacklog()
	cmd := l.reportsOf("n1", n, "")
	for i := range cmd.Reports {
		cmd.Reports[i].Kind = ReportNever
	}
	before := l.work().Reads
	applied := ItemsApplied(l.must(model.OpReportAttempts, cmd), len(cmd.Reports))
	if reads := l.work().Reads - before; applied != n || reads > 30*n {
		t.Errorf("%d of %d reports were applied, with %d reads", applied, n, reads)
	}
}

func TestAManualRunOvertakesWhateverTheBudget(t *testing.T) {
	for _, overlap := range []string{model.OverlapQueue, model.OverlapReplace} {
		l := newOriginLab(t, overlap, "")
		call := l.started(StartRun{Call: true})
		l.took(l.arm(l.gate(call), "n1"))
		l.pause("j", true)
		manual := l.started(StartRun{})
		l.setBudget(1)
		l.took(l.report(l.gate(call), ReportNever, ""))
		l.setBudget(maxWrites)
		l.apply(model.OpReplaceRuns, ReplaceRuns{At: l.now, By: manual.ID})
		l.pause("j", false)
		l.wantOrder(manual, call)
	}
}

func TestReorderingManyPausedQueuesTakesSeveralCommands(t *testing.T) {
	const jobs, manualRuns, budget = 40, 10, 200
	l := labWithNodes(t)
	for i := range jobs {
		s := watching(numberedName("j", i), model.OverlapQueue)
		l.put(s)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: s.Name, Job: s.Key(), Call: true})
		l.took(l.arm(l.gate(l.view().Run(s.Name)), "n1"))
		for j := range manualRuns {
			l.took(l.start(s.Name, numberedName(s.Name, j)))
		}
		l.pause(s.Name, true)
	}
	cmd := l.reportsOf("n1", jobs, "")
	for i := range cmd.Reports {
		cmd.Reports[i].Kind = ReportNever
	}
	l.setBudget(budget)
	for len(cmd.Reports) > 0 {
		before := l.work().Writes
		cmd.Reports = cmd.Reports[ItemsApplied(l.must(model.OpReportAttempts, cmd), len(cmd.Reports)):]
		if writes := l.work().Writes - before; writes > 2*budget {
			t.Errorf("one command wrote %d rows, want at most %d", writes, 2*budget)
		}
	}
	for i := range jobs {
		if first := l.view().Run(numberedName(numberedName("j", i), 0)); !l.view().ConditionMet(first) {
			t.Errorf("run %s still waits for %v", first.ID, first.Condition)
		}
	}
}

func TestReplaceSparesHeldRunsWhileANodeHasYetToRespond(t *testing.T) {
	l := newOriginLab(t, model.OverlapReplace, "")
	first := l.started(StartRun{Call: true})
	l.took(l.arm(l.gate(first), "n1"))
	second := l.started(StartRun{Call: true})
	l.pause("j", true)
	manual := l.started(StartRun{})
	l.apply(model.OpReplaceRuns, ReplaceRuns{At: l.now, By: manual.ID})
	l.took(l.report(l.gate(first), ReportNever, ""))
	l.pause("j", false)
	l.wantOrder(manual, first, second)
}

func TestALongPausedQueueLeavesBudgetForReports(t *testing.T) {
	const reports, budget = 50, 1000
	l := labWithNodes(t)
	sharded := task("main")
	sharded.Shards = &model.Shards{Count: reports, MaxParallel: reports}
	s := watching("j", model.OverlapAllow, sharded)
	s.Schedules = spec("j", 1).Schedules
	l.put(s)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "r", Job: key("j"), Call: true})
	l.armAll("n1")
	l.fired("j", on("n2"))
	for i := range 90 {
		l.must(model.OpStartRun, StartRun{At: l.now, ID: numberedName("call", i), Job: key("j"), Call: true})
	}
	l.pause("j", true)
	l.finishBacklog()
	cmd := l.reportsOf("n1", reports, "")
	for i := range cmd.Reports {
		cmd.Reports[i].Kind = ReportNever
	}
	l.setBudget(budget)
	if applied := ItemsApplied(l.must(model.OpReportAttempts, cmd), len(cmd.Reports)); applied != reports {
		t.Errorf("one command applied %d of %d reports", applied, reports)
	}
}
