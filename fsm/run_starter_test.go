package fsm

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestARunNamesItsStarter(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 1))
	l.put(follower("b", "a"))
	l.actor = &model.Actor{Kind: model.ActorKeyFile, Name: "ann", Claimed: true}
	l.took(l.start("a", "manual"))
	l.actor = nil
	work(l, "manual", nil)
	for _, c := range []struct {
		run             *model.Run
		startedBy, name string
	}{
		{l.view().Run("manual"), "ann (unverified)", "ann"},
		{l.runsOf("b")[0], "job a", "job a"},
		{l.fired("a", nil), "", "schedule"},
	} {
		if c.run.StartedBy != c.startedBy || c.run.StarterName() != c.name {
			t.Errorf("a run with the trigger %s was started by %q (%q), want %q (%q)", c.run.Trigger, c.run.StartedBy, c.run.StarterName(), c.startedBy, c.name)
		}
	}
}

func TestABackfillNamesWhoRequestedIt(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 1))
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann"}
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, start-100*second)
	if runs := l.runsOf("a"); len(runs) != 1 || runs[0].StartedBy != "ann" {
		t.Errorf("runs: %+v", runs)
	}
}

func TestARunNamesItsApprovers(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	approval := func(name string, after ...string) model.Task {
		return model.Task{Name: name, Driver: model.DriverApproval, Timeout: model.Day, DependsOn: after}
	}
	l.put(spec("a", 0, approval("first"), approval("second", "first"), approval("third", "second")))
	l.took(l.start("a", "r"))
	l.open("r")
	for _, step := range []struct {
		task, by string
		approve  bool
	}{{"first", "ann", true}, {"second", "bob", true}, {"third", "eve", false}} {
		l.actor = &model.Actor{Kind: model.ActorToken, Name: step.by}
		l.took(l.answer("r", step.task, step.approve))
	}
	if got := l.view().Run("r").ApprovedBy; !slices.Equal(got, []string{"ann", "bob"}) {
		t.Errorf("approved by %q", got)
	}
}

func TestADurationExcludesTheWaitForARetry(t *testing.T) {
	const wait = 3600 * second
	for name, retry := range map[string]func(*lab) error{
		"of the run":   func(l *lab) error { return l.resumeWith("m1", false) },
		"of one shard": func(l *lab) error { return l.retryShards("main", 1) },
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			l.put(spec("a", 0, model.Task{Name: "main", Driver: model.DriverNoop, Shards: &model.Shards{Count: 2}}))
			l.took(l.start("a", "m1"))
			l.end("main", 0, model.AttemptSucceeded)
			l.now += 7 * second
			work(l, "m1", map[string]bool{"main/1": true})
			l.now += wait
			l.took(retry(l))
			l.now += 2 * second
			work(l, "m1", nil)
			run, task := l.view().Run("m1"), l.view().Task("m1", "main")
			runTook, _ := run.Took()
			taskTook, _ := task.Took()
			if run.State != model.RunSucceeded || runTook != model.Duration(9*second) || taskTook != runTook {
				t.Errorf("the run is %s after %s, and its task has taken %s", run.State, runTook, taskTook)
			}
			if from := run.EndedAt.Add(-runTook); run.ActiveFrom() != from || task.ActiveFrom() != from {
				t.Errorf("the run is active from %s, and its task from %s; want %s", run.ActiveFrom(), task.ActiveFrom(), from)
			}
		})
	}
}
