package fsm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestBindingPause(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	labelled := spec("a", 0)
	labelled.Labels = map[string]string{"db": "main"}
	l.put(labelled)
	l.put(spec("free", 0))
	l.took(l.start("a", "failed"))
	l.took(l.report(l.armed("failed", "main", "n1"), ReportEnded, model.AttemptFailed))
	l.took(l.start("a", "active"))
	scope, wider := model.PauseScope{Labels: []string{"db"}}, model.PauseScope{Namespace: model.DefaultNamespace, Labels: []string{"db"}}
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: scope, Paused: true})
	l.pause("a", false) // allowed until the pause is binding
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: scope, Paused: true, Binding: true})
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: scope, Paused: true}) // does not unbind it

	// None of these ways around the pause may resume the job.
	l.pause("a", true)
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: wider, Paused: true})
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: wider})
	for _, labelled.Paused = range []bool{true, false} {
		l.put(labelled)
	}
	for name, c := range map[string]struct {
		op      model.Opcode
		command any
	}{
		"resume":         {model.OpSetPaused, SetPaused{At: l.now, Job: key("a")}},
		"run":            {model.OpStartRun, StartRun{At: l.now, ID: "new", Job: key("a")}},
		"retry":          {model.OpRetryRun, RetryRun{At: l.now, ID: "failed", Number: 1}},
		"retry --latest": {model.OpStartRun, StartRun{At: l.now, ID: "new", Job: key("a"), RetryOf: "failed"}},
		"retry shards":   {model.OpRetryShards, RetryShards{At: l.now, ID: "failed", Task: "main", Seen: l.index}},
		"update":         {model.OpUpdateRun, UpdateRun{l.now, "active", l.view().Job(key("a")).Version}},
		"other labels":   {model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0)}}}},
		"end the pause":  {model.OpPauseMany, PauseMany{At: l.now, Scope: scope}},
	} {
		l.wantRefused(name, l.apply(c.op, c.command).Err, model.ErrConflict, "binding")
	}
	l.wantRefused("updating a pending run", l.apply(model.OpUpdateRun, UpdateRun{l.now, "active", l.view().Job(key("a")).Version}).Err, model.ErrConflict, "its runs cannot be updated")
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("a")})
	l.wantRefused("applying it again without the label", l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0)}}}).Err, model.ErrConflict, "binding")
	l.put(labelled)
	if !l.view().Job(key("a")).Paused {
		t.Fatal("the job is not paused")
	}
	l.took(l.start("free", "other"))

	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: scope, Binding: true})
	if l.view().Job(key("a")).Paused {
		t.Error("the job is still paused after the end of the pause")
	}
	l.took(l.start("a", "new"))
}

func TestOperatorsCannotCrowdOutABindingPause(t *testing.T) {
	l := newLab(t)
	for i := range model.MaxPauses {
		l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: model.PauseScope{Namespace: "web", Labels: []string{fmt.Sprint(i)}}, Paused: true})
	}
	l.wantRefused("another pause", l.apply(model.OpPauseMany, PauseMany{At: l.now, Paused: true}).Err, model.ErrConflict, "at most 256 bulk pauses")
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
}

// Runs that people have asked for, and that have not started, wait for the end of a binding pause and are not lost.
func TestBindingPauseHoldsWaitingRuns(t *testing.T) {
	for _, resumeFirst := range []bool{false, true} {
		l := newLab(t)
		l.node("n1", 1)
		for _, name := range []string{"pending", "armed"} {
			l.put(spec(name, 0))
			l.took(l.start(name, name))
		}
		l.armed("armed", "main", "n1")
		l.pause("pending", true) // stays paused, which does not keep a manual run from starting
		shard := func(run string) *model.Shard { return l.view().Shard(run, "main", 0) }
		l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
		if !resumeFirst {
			l.took(l.report(shard("armed"), ReportNever, ""))
		}
		for _, run := range []string{"pending", "armed"} {
			if l.arm(shard(run), "n1") == nil || shard(run).State == model.ShardArmed {
				t.Errorf("run %s can start during the pause", run)
			}
		}
		l.must(model.OpPauseMany, PauseMany{At: l.now, Binding: true})
		if resumeFirst {
			l.took(l.report(shard("armed"), ReportNever, ""))
		}
		for _, run := range []string{"pending", "armed"} {
			if err := l.arm(shard(run), "n1"); err != nil {
				t.Errorf("run %s after the pause: %v", run, err)
			}
		}
	}
}

// An ordinary pause lets a late success resume a run that a person has started. A binding pause does not.
func TestBindingPauseKeepsALateSuccessFromResumingARun(t *testing.T) {
	bothStarts(t, onLoss(model.OnLossFail, task("a"), task("next", "a")), func(l *lossLab) {
		manual := *l.view().Run(l.run.ID)
		manual.Trigger = model.TriggerManual
		l.putRow(tableRuns, &manual)
		l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunFailed, model.ShardSucceeded, true, "counts")
	})
}

func TestARunThatWaitsForABindingPauseReplacesNothing(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("a", 0)
	s.RunOverlap = model.OverlapReplace
	l.put(s)
	l.took(l.start("a", "running"))
	l.took(l.report(l.armed("running", "main", "n1"), ReportStarted, ""))
	l.took(l.start("a", "waiting"))
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
	if l.apply(model.OpReplaceRuns, ReplaceRuns{l.now, "waiting"}); l.view().Run("running").Cancelling {
		t.Error("the run that had started was cancelled")
	}
	l.must(model.OpPauseMany, PauseMany{At: l.now, Binding: true})
	if l.must(model.OpReplaceRuns, ReplaceRuns{l.now, "waiting"}); !l.view().Run("running").Cancelling {
		t.Error("it was not replaced after the pause")
	}
}

func TestASecondBindingPauseDoesNotFreeTheLabels(t *testing.T) {
	l := newLab(t)
	labelled := spec("a", 0)
	labelled.Labels = map[string]string{"db": "main"}
	l.put(labelled)
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
	l.must(model.OpPauseMany, PauseMany{At: l.now, Scope: model.PauseScope{Labels: []string{"db"}}, Paused: true, Binding: true})
	err := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0)}}}).Err
	l.wantRefused("removing the label", err, model.ErrConflict, "--label db")
}

func TestAManualRunIsLateUnderABindingPause(t *testing.T) {
	l := alertLab(t, receiver("ops", model.ReceiverSlack))
	l.put(spec("a", 0))
	l.took(l.start("a", "manual"))
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true})
	l.now += second
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
	cause := BindingPauseCauseQuery(l.view(), l.view().Run("manual"))
	if cause.From != l.now {
		t.Errorf("the pause became binding at %s, not at %s", l.now, cause.From)
	}
	l.must(model.OpNoteWaits, NoteWaits{Waits: []Wait{{RunID: "manual", Cause: *cause}}})
	l.now = l.now.Add(model.DefaultLateAfter)
	l.must(model.OpNoteLateRuns, NoteLateRuns{l.now, []string{"manual"}})
	if alert := l.wantEvents("ops", "late a")[0]; !strings.Contains(alert.Cause, "binding pause") {
		t.Errorf("the cause is %q", alert.Cause)
	}
}
