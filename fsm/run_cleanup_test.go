package fsm

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func ifStopped(t model.Task, runIf string) model.Task {
	t.RunIf, t.RunIfStopped, t.Timeout = runIf, true, model.Duration(minute)
	return t
}

// cleanupLab has run r, whose task work is running.
func cleanupLab(t *testing.T) *lab {
	l := labWithNodes(t)
	plain := task("plain", "next")
	plain.RunIf = model.RunIfAllDone
	s := spec("j", 0, task("work"), task("next", "work"), plain,
		ifStopped(task("clean", "next"), model.RunIfAllDone), ifStopped(task("more", "clean"), ""), ifStopped(task("alarm", "work"), model.RunIfAnyFailed))
	s.Timeout, s.RunOverlap = model.Duration(10*second), model.OverlapReplace
	l.put(s)
	l.took(l.start("j", "r"))
	l.took(l.report(l.armed("r", "work", "n1"), ReportStarted, ""))
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

func (l *lab) wantLive(want ...string) {
	l.t.Helper()
	var got []string
	for rt := range l.view().Tasks("r") {
		if rt.Live > 0 {
			got = append(got, rt.Name)
		}
	}
	if checkInvariants(l.t, l.view()); !slices.Equal(got, want) {
		l.t.Fatalf("live tasks: %q, want %q", got, want)
	}
}

func (l *lab) endTaskOfR(name, outcome string) {
	l.t.Helper()
	s := l.view().Shard("r", name, 0)
	if s.State == model.ShardPending {
		s = l.armed("r", name, "n1")
	}
	l.took(l.report(s, ReportEnded, outcome))
}

func (l *lab) timeOutR() {
	l.now += minute
	l.took(l.one(model.OpTimeoutRuns, TimeoutRuns{l.now, []string{"r"}}))
}

func TestCleanupRunsAfterAStop(t *testing.T) {
	for cause, stop := range map[string]func(l *lab){
		"timeout":              (*lab).timeOutR,
		"cancelled on request": func(l *lab) { l.must(model.OpCancelRun, CancelRun{l.now, "r"}) },
		"replaced by run new": func(l *lab) {
			l.took(l.start("j", "new"))
			l.must(model.OpReplaceRuns, ReplaceRuns{l.now, "new"})
		},
	} {
		t.Run(cause, func(t *testing.T) {
			l := cleanupLab(t)
			stop(l)
			l.pause("j", true)
			l.wantLive("work") // nothing is cleaned up while the work may still be running
			l.endTaskOfR("work", model.AttemptCancelled)
			l.must(model.OpCancelRun, CancelRun{l.now, "r"}) // a repeated command must not stop the cleanup
			l.wantLive("alarm", "clean")
			l.endTaskOfR("alarm", model.AttemptSucceeded)
			l.took(l.displace(l.armed("r", "clean", "n2"), DisplaceLose))
			l.endTaskOfR("clean", model.AttemptSucceeded)
			l.endTaskOfR("more", model.AttemptSucceeded)
			run := l.view().Run("r")
			if !run.State.Ended() || !strings.Contains(run.Failure.String(), cause) || l.view().Task("r", "plain").State != model.TaskCancelled {
				t.Errorf("the run is %s because %q", run.State, run.Failure)
			}
		})
	}
}

func TestAStopDoesNotKillACleanupThatIsAlreadyRunning(t *testing.T) {
	l := cleanupLab(t)
	for _, name := range []string{"work", "next", "plain"} {
		l.endTaskOfR(name, model.AttemptSucceeded)
	}
	l.took(l.report(l.armed("r", "clean", "n1"), ReportStarted, ""))
	l.timeOutR()
	if s := l.view().Shard("r", "clean", 0); s.Why != "" {
		t.Errorf("the cleanup is to be killed: %s", s.Why)
	}
	l.endTaskOfR("clean", model.AttemptSucceeded)
	l.wantLive("more")
}

// stopDuringTimeout times run r out, and stops it again either before or after its cleanup has begun.
func stopDuringTimeout(t *testing.T, early bool, stop func(l *lab)) *lab {
	l := cleanupLab(t)
	l.timeOutR()
	if early {
		stop(l)
	}
	l.endTaskOfR("work", model.AttemptCancelled)
	if !early {
		stop(l)
	}
	return l
}

func TestForceStopsTheCleanup(t *testing.T) {
	for _, early := range []bool{true, false} {
		l := stopDuringTimeout(t, early, func(l *lab) { l.must(model.OpAbortRun, CancelRun{l.now, "r"}) })
		if run := l.view().Run("r"); !run.State.Ended() || run.Reason != ReasonTimedOut {
			t.Errorf("before the cleanup %v: the run is %s because %q", early, run.State, run.Reason)
		}
	}
}

func TestDeleteRunsTheCleanup(t *testing.T) {
	deleteJob := func(l *lab) { l.must(model.OpDeleteJob, DeleteJob{l.now, key("j")}) }
	running, forced := cleanupLab(t), stopDuringTimeout(t, true, deleteJob)
	deleteJob(running)
	running.endTaskOfR("work", model.AttemptCancelled)
	for _, l := range []*lab{running, stopDuringTimeout(t, true, deleteJob), stopDuringTimeout(t, false, deleteJob)} {
		l.wantLive("alarm", "clean")
		for _, name := range []string{"alarm", "clean", "more"} {
			l.endTaskOfR(name, model.AttemptSucceeded)
		}
		if l.view().Job(key("j")) != nil {
			t.Error("the job is still there after its cleanup")
		}
	}
	forced.must(model.OpAbortRun, CancelRun{forced.now, "r"})
	if forced.view().Job(key("j")) != nil {
		t.Error("the job is still there after its cleanup was stopped by force")
	}
}

func TestARetryRepeatsTheCleanup(t *testing.T) {
	l := cleanupLab(t)
	l.timeOutR()
	l.endTaskOfR("work", model.AttemptCancelled)
	work(l, "r", nil)
	l.took(l.retry("r", 1))
	if order := work(l, "r", nil); len(order) != 5 || l.view().Run("r").State != model.RunSucceeded {
		t.Errorf("the retry ran %q, and is %s", order, l.view().Run("r").State)
	}
}

func TestRunIfStoppedIsValidated(t *testing.T) {
	unbounded := ifStopped(task("b", "a"), model.RunIfAllDone)
	unbounded.Timeout = 0
	for want, bad := range map[string]model.Task{
		"set depends_on": ifStopped(task("b"), model.RunIfAllDone),
		"set run_if":     ifStopped(task("b", "a"), ""),
		"set timeout":    unbounded,
	} {
		l := newLab(t)
		err := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("j", 0, task("a"), bad)}}}).Err
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want advice to %s", err, want)
		}
	}
}

// A retry waits for the next fire to be retracted, and ends before it is admitted.
func TestARetryThatNeverBeganHasNoCleanup(t *testing.T) {
	for _, failing := range []string{"work/0", "clean/0"} {
		for _, refused := range []bool{true, false} {
			l := labWithNodes(t)
			l.put(spec("j", 1, task("work"), ifStopped(task("clean", "work"), model.RunIfAllDone)))
			old := l.fired("j", nil)
			l.now = old.ScheduledAt
			work(l, old.ID, map[string]bool{failing: true})
			fire := l.fired("j", on("n2"))
			l.took(l.retry(old.ID, 1))
			if refused {
				l.took(l.report(l.gate(fire), ReportStarted, ""))
			} else {
				l.must(model.OpCancelRun, CancelRun{l.now, old.ID})
			}
			if checkInvariants(t, l.view()); l.view().RunActive(old.ID) {
				t.Errorf("%s failed, refused %v: the retry is still active", failing, refused)
			}
		}
	}
}

func TestACleanupThatFindsNoNodeIsGivenUp(t *testing.T) {
	l := cleanupLab(t)
	l.must(model.OpCancelRun, CancelRun{l.now, "r"})
	l.endTaskOfR("work", model.AttemptCancelled)
	check := func(after model.Time) *model.Run {
		l.now += after
		l.must(model.OpTimeoutRuns, TimeoutRuns{l.now, []string{"r"}})
		return l.view().Run("r")
	}
	l.armed("r", "alarm", "n1")
	check(6 * minute) // a node has one of the tasks
	l.endTaskOfR("alarm", model.AttemptSucceeded)
	if run := check(4 * minute); run.State.Ended() {
		t.Fatal("it was given up too early")
	}
	if run := check(minute); run.State != model.RunFailed || !strings.Contains(run.Failure.String(), "cleanup task clean could not be placed") {
		t.Errorf("the run is %s: %s", run.State, run.Failure)
	}
}

func TestACancelledRunFailsIfItsCleanupFails(t *testing.T) {
	l := cleanupLab(t)
	l.must(model.OpCancelRun, CancelRun{l.now, "r"})
	l.endTaskOfR("work", model.AttemptCancelled)
	work(l, "r", map[string]bool{"clean/0": true})
	if run := l.view().Run("r"); run.State != model.RunFailed || !strings.Contains(run.Failure.String(), "cancelled on request; cleanup task clean failed") {
		t.Errorf("the run is %s: %s", run.State, run.Failure)
	}
}

func TestACleanupGetsTimeAfterALateReport(t *testing.T) {
	l := cleanupLab(t)
	l.must(model.OpCancelRun, CancelRun{l.now, "r"})
	l.endTaskOfR("work", model.AttemptCancelled)
	l.now += 60 * minute // no leader
	l.must(model.OpTimeoutRuns, TimeoutRuns{l.now, []string{"r"}})
	l.wantLive("alarm", "clean")
	l.now += second
	l.endTaskOfR("clean", model.AttemptSucceeded)
	l.now += 60 * minute
	l.must(model.OpTimeoutRuns, TimeoutRuns{l.now, []string{"r"}})
	l.wantLive("alarm", "more")
}
