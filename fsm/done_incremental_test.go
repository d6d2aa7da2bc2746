package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

var skipCode = &model.ExitCodes{Skip: []int{2}}

func TestARunThatSkipsItsLoadMovesNoLastSuccess(t *testing.T) {
	for _, loadedBefore := range []bool{false, true} {
		check, main := process("check", "first"), incremental("main")
		check.ExitCodes, main.DependsOn = skipCode, []string{"check"}
		l := labWithNodes(t)
		l.put(spec("a", 1, process("first"), check, main))
		var want model.Time
		if loadedBefore {
			want = l.load("loaded", "", "")
		}
		run := l.fired("a", nil)
		l.now = max(l.now, run.ScheduledAt)
		l.open(run.ID)
		l.skipShard(run.ID, "check", 0)
		l.wantStates(run.ID, "succeeded: check=skipped first=succeeded main=skipped")
		l.startLoad("next", "")
		l.wantLastSuccess("next", want)
	}
}

func TestALoadThatAConditionHasNotChosenHoldsNothingBack(t *testing.T) {
	other := incremental("other")
	other.When, other.DependsOn = "${params.table}", []string{"main"}
	l := loaderLab(t, incremental("main"), other)
	first := l.startLoad("first", "")
	l.open("first")
	l.took(l.decideWait("first", "other", WaitSkip))
	l.startLoad("next", "")
	l.wantLastSuccess("next", first)
}

func TestASideRunMovesOnlyTheValuesOfItsOwnParams(t *testing.T) {
	l := loaderLab(t, incremental("first"), loader("main", "first"))
	regular := l.load("regular", "", "")
	side := l.load("side", "customers", "")
	l.load("next", "", "first/0")
	l.wantLastSuccess("next", regular)
	l.wantTaskSuccess("next", "main", regular)
	l.startLoad("side2", "customers")
	l.wantTaskSuccess("side2", "main", side)
}

func TestATaskSuccessWaitsForItsConsumers(t *testing.T) {
	job := loaderJob(loader("main"), process("convert", "main"), process("store", "convert"))
	job.Workspace, job.History.Runs = true, 10
	l := labWithNodes(t)
	l.put(job)
	l.load("unstored", "", "store/0")
	first := l.load("first", "", "")
	l.wantTaskSuccess("first", "main", 0)
	failed := l.load("failed", "", "store/0")
	l.wantNextLoad(first)
	l.took(l.retry("failed", 1))
	work(l, "failed", nil)
	l.wantNextLoad(failed)
}

func TestACallThatSkipsItsLoadIsNoTaskSuccess(t *testing.T) {
	check, store, call := process("check", "first"), process("store", "check"), calling("main", "called")
	check.ExitCodes, store.Args, call.Other.Params = skipCode, []string{"${params.since}"}, map[string]string{"since": "${run.task_last_success}"}
	called := spec("called", 0, process("first"), check, store)
	called.Params = []model.Param{{Name: "since", Default: new("")}}
	l := labWithNodes(t)
	l.put(called)
	l.put(loaderJob(call))
	var first model.Time
	for _, id := range []string{"loads", "skips"} {
		at := l.startLoad(id, "")
		l.open(id)
		l.took(l.decideWait(id, "main", WaitCall))
		child := l.view().Task(id, "main").Child
		if id == "loads" {
			first = at
			work(l, child, nil)
		} else {
			l.open(child)
			l.skipShard(child, "check", 0)
		}
		l.took(l.decideWait(id, "main", WaitCollect))
		l.wantStates(id, "succeeded: main=succeeded")
	}
	l.startLoad("next", "")
	l.wantTaskSuccess("next", "main", first)
}

// fireLoad runs the next scheduled time of the job "a", in which the given shard fails.
func (l *lab) fireLoad(failing string) model.Time {
	l.t.Helper()
	run := l.fired("a", nil)
	l.now = run.ScheduledAt
	work(l, run.ID, map[string]bool{failing: true})
	return run.ScheduledAt
}

func TestALaterLoadCoversAFailedTime(t *testing.T) {
	follower, waiter := spec("b", 0, process("main")), spec("b", 0, model.Task{Name: "main", Driver: model.DriverWait, Timeout: model.Day, Other: &model.OtherJob{Job: "a"}})
	follower.After = []string{"a"}
	consumer := process("report", "main")
	consumer.Args = []string{"${tasks.main.output}"}
	for name, c := range map[string]struct {
		tasks   []model.Task
		other   *model.JobSpec
		covered bool
	}{
		"the task's value":       {tasks: []model.Task{loader("main")}, covered: true},
		"the job's value":        {tasks: []model.Task{incremental("main")}, covered: true},
		"an earlier task":        {tasks: []model.Task{process("check"), loader("main", "check")}},
		"a reader of its output": {tasks: []model.Task{loader("main"), consumer}},
		"a later task never ran": {tasks: []model.Task{loader("main"), process("report", "main")}},
		"no load":                {tasks: []model.Task{process("main")}},
		"a follower":             {tasks: []model.Task{loader("main")}, other: &follower},
		"a waiter":               {tasks: []model.Task{loader("main")}, other: &waiter},
	} {
		t.Run(name, func(t *testing.T) {
			l := loaderLab(t, c.tasks...)
			if c.other != nil {
				l.put(*c.other)
			}
			l.fireLoad("")
			failed := l.fireLoad("main/0")
			row := *l.view().Fire(key("a"), failed)
			if way := UndoneAs(l.view(), &row, nil); way != model.UndoneFailed {
				t.Errorf("before a later success, the time is undone as %q", way)
			}
			l.fireLoad("")
			if way := UndoneAs(l.view(), &row, nil); (way == "") != c.covered {
				t.Errorf("after a later success, the time is undone as %q", way)
			}
			missed := model.Fire{Namespace: row.Namespace, Job: "a", Version: row.Version, ScheduledAt: row.ScheduledAt, Outcome: model.OutcomeSkipped, Reason: model.ReasonMissed}
			if way := UndoneAs(l.view(), &missed, nil); (way == "") != (c.covered && len(c.tasks) == 1) {
				t.Errorf("a missed time is undone as %q", way)
			}
		})
	}
}

func TestARunForAnOldTimeNeedsItsLastSuccessOrAgain(t *testing.T) {
	for _, main := range []model.Task{loader("main"), incremental("main")} {
		l := loaderLab(t, main)
		l.load("r1", "", "")
		old := l.load("r2", "", "")
		l.load("r3", "", "")
		l.load("r4", "", "")
		cmd := StartRun{At: l.now, ID: "old", Job: key("a"), Time: old}
		err := l.apply(model.OpStartRun, cmd).Err
		if !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "--again") || l.view().Run("old") != nil {
			t.Fatalf("the request returns %v", err)
		}
		cmd.Again = true
		l.must(model.OpStartRun, cmd)
		l.took(l.view().Run("old").UnknownSuccessError())
		work(l, "old", nil)

		l.load("r5", "", "")
		if !LoadsOfNewRun(l.view(), key("a"), BackfillTime{Time: old}, nil).SuccessUnknown || LoadsOfNewRun(l.view(), key("a"), BackfillTime{Time: l.now}, nil).SuccessUnknown {
			t.Error("only the old time must lack its value")
		}
		l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, old)
		if l.endOldest(model.AttemptFailed).UnknownSuccessError() == nil {
			t.Error("a queued time gets an empty value")
		}
		l.now += minute
		l.backfill(QueueBackfills{Trigger: model.TriggerBackfill, Again: true, Anew: true}, old)
		l.took(l.endOldest(model.AttemptFailed).UnknownSuccessError())
	}
}

func TestARetryDoesNotLoadAllDataAgain(t *testing.T) {
	for _, main := range []model.Task{loader("main"), incremental("main")} {
		l := labWithNodes(t)
		l.put(spec("a", 1, main, process("report", "main")))
		l.load("load", "", "main/0")
		l.load("report", "", "report/0")
		l.load("later", "", "")
		if err := l.retry("load", 1); !errors.Is(err, model.ErrConflict) {
			t.Errorf("the retry of the load returns %v", err)
		}
		l.took(l.retry("report", 1))
	}
}

func TestALaterLoadCoversAFailedMakeUpButNoReload(t *testing.T) {
	l := loaderLab(t, loader("main"))
	at := l.fireLoad("")
	l.fireLoad("")
	for trigger, want := range map[string]string{model.TriggerManual: "", model.TriggerHeal: "", model.TriggerBackfill: model.UndoneFailed} {
		request := &model.Backfill{Namespace: key("a").Namespace, Job: "a", Time: at - second, Trigger: trigger, Result: model.RunFailed, Again: true}
		if way := UndoneAs(l.view(), nil, request); way != want {
			t.Errorf("after a failed %s run, the time is undone as %q", trigger, way)
		}
	}
}

func TestAnIdleRunSetsOnlyTheFirstLastSuccess(t *testing.T) {
	main := process("main")
	main.When = "${run.last_success}"
	l := loaderLab(t, main)
	first := l.now + minute
	for _, id := range []string{"first", "second"} {
		l.startLoad(id, "")
		l.took(l.decideWait(id, "main", WaitSkip))
		l.open(id)
		l.took(l.decideWait(id, "main", WaitSkip))
		l.wantStates(id, "succeeded: main=skipped")
	}
	l.startLoad("next", "")
	l.wantLastSuccess("next", first)
}
