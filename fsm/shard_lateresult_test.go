package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// lossLab has a scheduled run of job "j" whose first attempt was lost with node n1, and a receiver "chat".
type lossLab struct {
	*lab
	run  *model.Run
	lost *model.Shard // as it was before the loss
	// ended is when the attempt ended on its node, 40 seconds before the loss.
	ended model.Time
}

// newLossLab loses the gate of a job. started says whether the log had heard of its start.
func newLossLab(t *testing.T, s model.JobSpec, started bool) *lossLab {
	l := &lossLab{lab: alertLab(t, receiver("chat", "webhook"))}
	l.node("n2", 1)
	l.put(spec("other", 0))
	l.put(s)
	l.run = l.fired("j", on("n1"))
	l.now += 10 * second
	l.lost = l.gate(l.run)
	if started {
		l.took(l.report(l.lost, ReportStarted, ""))
	}
	l.ended, l.now = l.now+second, l.now+41*second
	l.took(l.displace(l.lost, DisplaceLose))
	return l
}

func onLoss(policy string, tasks ...model.Task) model.JobSpec {
	s := spec("j", 1, tasks...)
	s.Tasks[0].OnNodeLoss = policy
	return s
}

func runIf(condition string, t model.Task) model.Task { t.RunIf = condition; return t }

// returns has the lost node report its result.
func (l *lossLab) returns(outcome string) error {
	l.t.Helper()
	return l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 2, Reports: []AttemptReport{{
		AttemptRef: l.lost.Ref(), Kind: ReportEnded, StartedAt: l.ended - second, EndedAt: l.ended,
		ExitResult: model.ExitResult{Outcome: outcome}, Tail: []byte("done\n"), Output: "done",
	}}})
}

func (l *lossLab) want(run model.RunState, gate model.ShardState, counted bool, note string) {
	l.t.Helper()
	r, s := l.view().Run(l.run.ID), l.gate(l.run)
	if r.State != run || s.State != gate {
		l.t.Errorf("the run is %s and its gate %s, want %s and %s", r.State, s.State, run, gate)
	}
	if r.LateResult == nil || r.LateResult.Counted != counted || !strings.Contains(r.LateResult.Text, note) {
		l.t.Errorf("the run says %+v, want counted = %t and %q", r.LateResult, counted, note)
	}
	if late := s.Attempt(1).Late; late == nil || late.Counted != counted || string(s.Attempt(1).Tail) != "done\n" {
		l.t.Errorf("attempt 1 is %+v with %+v", s.Attempt(1), late)
	}
	alerted := slices.ContainsFunc(l.waitingFor("chat"), func(n *model.Notification) bool { return strings.Contains(n.Reason, "does not count") })
	if alerted == counted {
		l.t.Errorf("an alert about the late result was sent: %t", alerted)
	}
	if err := l.returns(model.AttemptSucceeded); !errors.Is(err, model.ErrStale) {
		l.t.Errorf("the repeated report got %v", err)
	}
}

func (l *lossLab) wantTasks(want map[string]model.TaskState) {
	l.t.Helper()
	for name, state := range want {
		if got := l.view().Task(l.run.ID, name).State; got != state {
			l.t.Errorf("task %s is %s, want %s", name, got, state)
		}
	}
}

func (l *lossLab) finish(task, outcome string) {
	l.t.Helper()
	l.took(l.arm(l.view().Shard(l.run.ID, task, 0), "n2"))
	l.took(l.report(l.view().Shard(l.run.ID, task, 0), ReportEnded, outcome))
}

// bothStarts runs a test for an attempt that was known to have started, and for one that only may have.
func bothStarts(t *testing.T, s model.JobSpec, test func(l *lossLab)) {
	t.Run("started", func(t *testing.T) { test(newLossLab(t, s, true)) })
	t.Run("may have started", func(t *testing.T) { test(newLossLab(t, s, false)) })
}

func TestALateSuccessCountsWithoutAReplacement(t *testing.T) {
	for _, policy := range []string{model.OnLossRestart, model.OnLossFail} {
		t.Run(policy, func(t *testing.T) {
			bothStarts(t, onLoss(policy, task("a")), func(l *lossLab) {
				follower := spec("follower", 0)
				follower.After = []string{"j"}
				l.put(follower)
				l.took(l.returns(model.AttemptSucceeded))
				l.want(model.RunSucceeded, model.ShardSucceeded, true, "had succeeded, and that result counts")
				v := l.view()
				if f := v.Fire(key("j"), l.run.ScheduledAt); f.Outcome != model.OutcomeRan || f.Result != model.RunSucceeded || f.Failure != nil {
					l.t.Errorf("the ledger has %+v", f)
				}
				if r := v.Run(l.run.ID); r.EndedAt != l.now-40*second || v.Stats(key("j")).FailedInRow != 0 {
					l.t.Errorf("the run ended at %s, and the job has %+v", r.EndedAt, v.Stats(key("j")))
				}
				if !v.hasActiveRuns(key("follower")) || len(slices.Collect(v.AlertsOf(key("chat")))) > 0 {
					l.t.Error("the follower has not started, or an alert is still open")
				}
			})
		})
	}
}

func TestALateResultAndItsReplacement(t *testing.T) {
	for name, tc := range map[string]struct {
		answer  func(l *lossLab, replacement *model.Shard) error
		run     model.RunState
		gate    model.ShardState
		counted bool
		note    string
	}{
		"never started": {func(l *lossLab, s *model.Shard) error { return l.report(s, ReportNever, "") }, model.RunSucceeded, model.ShardSucceeded, true, "counts"},
		"is moved":      {func(l *lossLab, s *model.Shard) error { return l.displace(s, DisplaceMove) }, model.RunSucceeded, model.ShardSucceeded, true, "counts"},
		"cannot start": {
			func(l *lossLab, s *model.Shard) error { return l.report(s, ReportEnded, model.AttemptStartFailed) },
			model.RunSucceeded, model.ShardSucceeded, true, "counts",
		},
		"has started": {
			func(l *lossLab, s *model.Shard) error { return l.report(s, ReportStarted, "") },
			model.RunRunning, model.ShardRunning, false, "attempt 2 had already started on node n2",
		},
		"has failed": {
			func(l *lossLab, s *model.Shard) error { return l.report(s, ReportEnded, model.AttemptFailed) },
			model.RunFailed, model.ShardFailed, false, "attempt 2 had already started",
		},
		"is lost too": {
			func(l *lossLab, s *model.Shard) error { return l.displace(s, DisplaceLose) },
			model.RunRunning, model.ShardPending, false, "attempt 2 may have started",
		},
	} {
		for _, first := range []string{"result", "answer"} {
			t.Run(name+"/"+first+" first", func(t *testing.T) {
				l := newLossLab(t, onLoss("", task("a")), true)
				l.took(l.arm(l.gate(l.run), "n2"))
				replacement := l.gate(l.run)
				if first == "answer" {
					l.took(tc.answer(l, replacement))
				}
				l.took(l.returns(model.AttemptSucceeded))
				if first == "result" {
					if s := l.gate(l.run); s.State != model.ShardRetracting || s.Why != model.WhyResult {
						t.Fatalf("the replacement is %s (%s)", s.State, s.Why)
					}
					l.lab = restoredWithCleanup(l.lab) // the result waits in the state, not in memory
					l.took(tc.answer(l, replacement))
				}
				l.want(tc.run, tc.gate, tc.counted, tc.note)
				if got := l.view().Task(l.run.ID, "a").Output; tc.counted && got != "done" {
					t.Errorf("later tasks read %q", got)
				}
			})
		}
	}
}

func restoredWithCleanup(old *lab) *lab {
	snapshot, err := old.store.Snapshot()
	old.took(err)
	l := restored(old.t, snapshotBytes(old.t, snapshot))
	l.now = old.now
	l.t.Cleanup(func() { checkInvariants(l.t, l.view()) })
	return l
}

func TestALateFailureUsesUpATry(t *testing.T) {
	s := onLoss("", task("a"))
	s.Tasks[0].Retry.Attempts = 2
	l := newLossLab(t, s, true)
	l.took(l.arm(l.gate(l.run), "n2"))
	l.took(l.returns(model.AttemptFailed))
	l.took(l.report(l.gate(l.run), ReportNever, ""))
	l.want(model.RunRunning, model.ShardPending, true, "had failed")
	l.took(l.arm(l.gate(l.run), "n2"))
	if got := l.gate(l.run); got.Tries != 1 || got.Current.Number != 3 {
		t.Errorf("try %d is attempt %d; the number of the retracted attempt 2 must not come again", got.Tries+1, got.Current.Number)
	}
}

func TestFailedStartsDoNotPushOutALostAttempt(t *testing.T) {
	l := newLossLab(t, onLoss("", task("a")), true)
	for range 2 * maxPastAttempts {
		l.took(l.arm(l.gate(l.run), "n2"))
		l.took(l.report(l.gate(l.run), ReportNever, ""))
	}
	l.took(l.returns(model.AttemptSucceeded))
	l.want(model.RunSucceeded, model.ShardSucceeded, true, "counts")
}

func TestALateSuccessResumesItsRun(t *testing.T) {
	graph := onLoss(model.OnLossFail, task("a"), task("next", "a"), runIf(model.RunIfAnyFailed, task("repair", "a")))
	bothStarts(t, graph, func(l *lossLab) {
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunRunning, model.ShardSucceeded, true, "counts")
		l.wantTasks(map[string]model.TaskState{"a": model.TaskSucceeded, "next": model.TaskPending, "repair": model.TaskSkipped})
		l.finish("next", model.AttemptSucceeded)
		if r := l.view().Run(l.run.ID); r.State != model.RunSucceeded || r.Retries != 0 {
			l.t.Errorf("the run is %s after %d retries", r.State, r.Retries)
		}
	})
}

func TestALateSuccessAfterTheLossStartedOtherWork(t *testing.T) {
	cleanup := onLoss(model.OnLossFail, task("a"), runIf(model.RunIfAllDone, task("cleanup", "a")))
	t.Run("a task", func(t *testing.T) {
		l := newLossLab(t, cleanup, true)
		l.finish("cleanup", model.AttemptSucceeded)
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunFailed, model.ShardFailed, false, "the loss had already started task cleanup")
	})
	t.Run("a task, before a retry", func(t *testing.T) {
		l := newLossLab(t, cleanup, true)
		l.finish("cleanup", model.AttemptSucceeded)
		l.must(model.OpRetryRun, RetryRun{At: l.now, ID: l.run.ID, Number: 1})
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunRunning, model.ShardPending, false, "the loss had already started task cleanup")
	})
	t.Run("a job", func(t *testing.T) {
		s := onLoss(model.OnLossFail, task("a"))
		s.Notify = []model.Notify{{Kind: model.NotifyJob, Job: "other", On: []string{model.EventFailure}}}
		l := newLossLab(t, s, true)
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunFailed, model.ShardFailed, false, "the loss had already started job other")
	})
}

// The success of the task always counts, so that no retry repeats it. The run resumes only if it may.
func TestALateSuccessOfARunThatMayNotResume(t *testing.T) {
	for why, happen := range map[string]func(l *lossLab){
		"the job is paused": func(l *lossLab) { l.pause("j", true) },
		"the job's timeout": func(l *lossLab) { l.now += 3600 * second },
		"another run":       func(l *lossLab) { l.took(l.report(l.gate(l.fired("j", on("n2"))), ReportStarted, "")) },
		"a later run has ended": func(l *lossLab) {
			l.now += second
			later := l.fired("j", on("n2"))
			l.took(l.report(l.gate(later), ReportEnded, model.AttemptFailed))
		},
	} {
		t.Run(why, func(t *testing.T) {
			s := onLoss(model.OnLossFail, task("a"), task("next", "a"))
			s.Timeout = model.Duration(600 * second)
			bothStarts(t, s, func(l *lossLab) {
				happen(l)
				l.took(l.returns(model.AttemptSucceeded))
				l.want(model.RunFailed, model.ShardSucceeded, true, "counts")
				if r := l.view().Run(l.run.ID); !strings.Contains(r.Reason, "not resumed because "+why) || r.Failure.String() != r.Reason {
					l.t.Errorf("the run failed because %q, with the cause %q", r.Reason, r.Failure)
				}
				if l.apply(model.OpRetryRun, RetryRun{At: l.now, ID: l.run.ID, Number: 1}).Err == nil {
					l.wantTasks(map[string]model.TaskState{"a": model.TaskSucceeded, "next": model.TaskPending})
				}
			})
		})
	}
}

func TestALateSuccessDoesNotHideANewerFailure(t *testing.T) {
	for _, policy := range []string{model.OnLossRestart, model.OnLossFail} {
		s := onLoss(policy, task("a"))
		s.Schedules[0].Overlap = model.OverlapAllow
		l := newLossLab(t, s, true)
		l.now += second
		l.took(l.report(l.gate(l.fired("j", on("n2"))), ReportEnded, model.AttemptFailed))
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunSucceeded, model.ShardSucceeded, true, "counts")
		stats := l.view().Stats(key("j"))
		if stats.FailedInRow == 0 || stats.LastEndedAt != l.now || stats.LastSuccessAt != 0 || len(slices.Collect(l.view().AlertsOf(key("chat")))) == 0 {
			t.Errorf("%s: the job counts as recovered: %+v", policy, stats)
		}
	}
}

func TestAPartlyCountedLateResultDoesNotHideANewerFailure(t *testing.T) {
	s := onLoss("", task("a"), task("b"))
	s.Schedules[0].Overlap = model.OverlapAllow
	l := newLossLab(t, s, true)
	l.took(l.arm(l.view().Shard(l.run.ID, "b", 0), "n1"))
	other := l.view().Shard(l.run.ID, "b", 0)
	l.took(l.displace(other, DisplaceLose))
	l.finish("a", model.AttemptSucceeded)
	l.now += second
	newer := l.fired("j", on("n2"))
	l.took(l.report(l.gate(newer), ReportEnded, model.AttemptFailed))
	l.took(l.arm(l.view().Shard(newer.ID, "b", 0), "n2"))
	l.took(l.report(l.view().Shard(newer.ID, "b", 0), ReportEnded, model.AttemptFailed))
	l.took(l.returns(model.AttemptSucceeded)) // task a has been replaced
	l.lost = other
	l.took(l.returns(model.AttemptSucceeded))
	if run, stats := l.view().Run(l.run.ID), l.view().Stats(key("j")); run.State != model.RunSucceeded || stats.FailedInRow != 1 {
		t.Errorf("the run is %s, and the job has %+v", run.State, stats)
	}
}

func TestALostAttemptWhoseVersionIsGone(t *testing.T) {
	s := onLoss(model.OnLossFail, task("a"))
	l := newLossLab(t, s, true)
	for i := range model.KeptVersions + 1 {
		s.Description = fmt.Sprint("change ", i)
		l.put(withAgeLimit(s))
	}
	for op, retry := range map[model.Opcode]any{
		model.OpRetryShards: RetryShards{At: l.now, ID: l.run.ID, Task: "a", Seen: l.index}, model.OpRetryRun: RetryRun{At: l.now, ID: l.run.ID, Number: 1},
	} {
		if err := l.apply(op, retry).Err; !errors.Is(err, model.ErrConflict) {
			t.Errorf("opcode %d: %v", op, err)
		}
	}
	l.took(l.returns(model.AttemptSucceeded))
	l.want(model.RunFailed, model.ShardFailed, false, "no longer exists")
}

// manyLosses loses the shards of some root tasks, which a chain of further tasks depends on. It returns the reports
// of their late successes.
func manyLosses(tb testing.TB, roots, shards, chain int) (*lab, ReportAttempts) {
	l := newLab(tb)
	l.node("n1", 1)
	s := spec("j", 0)
	s.Tasks, s.RunOverlap = nil, model.OverlapAllow
	var before []string
	for i := range roots {
		root := task(fmt.Sprint("root", i))
		root.OnNodeLoss, root.Shards = model.OnLossFail, &model.Shards{Count: shards}
		s.Tasks, before = append(s.Tasks, root), append(before, root.Name)
	}
	for i := range chain {
		s.Tasks, before = append(s.Tasks, task(fmt.Sprint("next", i), before...)), []string{fmt.Sprint("next", i)}
	}
	l.put(s)
	l.took(l.start("j", "run"))
	late := ReportAttempts{At: l.now, Node: "n1", Incarnation: 1}
	for pending := slices.Collect(l.store.Read().Pending()); len(pending) > 0; pending = slices.Collect(l.store.Read().Pending()) {
		arm, lose := ArmShards{At: l.now}, DisplaceShards{At: l.now, Kind: DisplaceLose}
		for _, shard := range pending {
			ref := shard.Ref()
			arm.Placements = append(arm.Placements, Placement{AttemptRef: ref, Node: "n1", Incarnation: 1})
			ref.Attempt++
			lose.Items = append(lose.Items, ref)
			late.Reports = append(late.Reports, AttemptReport{AttemptRef: ref, Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		}
		l.must(model.OpArmShards, arm)
		l.must(model.OpDisplaceShards, lose)
	}
	late.Reports = late.Reports[max(len(late.Reports)-500, 0):]
	return l, late
}

func TestLateResultsOfALargeGraphTakeSeveralCommands(t *testing.T) {
	l, late := manyLosses(t, 5, 1, maxLateVisits/3)
	commands := 0
	for ; commands < 5 && l.view().Task("run", "next0").State != model.TaskPending; commands++ {
		l.must(model.OpReportAttempts, late)
	}
	if checkInvariants(t, l.view()); commands != 3 {
		t.Errorf("the results took %d commands, want 3", commands)
	}
}

func BenchmarkLateResults(b *testing.B) {
	for _, size := range [][3]int{{1, 500, 300}, {1, 500, 3000}, {1, 5000, 0}, {100, 1, 3000}} {
		l, late := manyLosses(b, size[0], size[1], size[2])
		for name, entry := range map[string][]byte{
			"report": l.encode(model.OpReportAttempts, late), "retry": l.encode(model.OpRetryRun, RetryRun{At: l.now, ID: "run", Number: 1}),
		} {
			b.Run(fmt.Sprintf("%s/tasks=%d,shards=%d,chain=%d", name, size[0], size[1], size[2]), func(b *testing.B) {
				for b.Loop() {
					l.store.Try(entry)
				}
			})
		}
	}
}

func TestALateSuccessAndWhatPeopleDidMeanwhile(t *testing.T) {
	t.Run("retry", func(t *testing.T) {
		bothStarts(t, onLoss(model.OnLossFail, task("a")), func(l *lossLab) {
			l.must(model.OpRetryRun, RetryRun{At: l.now, ID: l.run.ID, Number: 1})
			l.took(l.returns(model.AttemptSucceeded))
			l.want(model.RunSucceeded, model.ShardSucceeded, true, "counts")
			if stats := l.view().Stats(key("j")); stats.FailedInRow != 0 || len(slices.Collect(l.view().AlertsOf(key("chat")))) > 0 {
				l.t.Errorf("the job still counts as failing: %+v", stats)
			}
		})
	})
	t.Run("cancel", func(t *testing.T) {
		bothStarts(t, onLoss("", task("a"), task("next", "a")), func(l *lossLab) {
			l.must(model.OpCancelRun, CancelRun{l.now, l.run.ID})
			l.took(l.returns(model.AttemptSucceeded))
			l.want(model.RunCancelled, model.ShardSucceeded, true, "counts")
			l.wantTasks(map[string]model.TaskState{"a": model.TaskSucceeded, "next": model.TaskCancelled})
		})
	})
	t.Run("update", func(t *testing.T) {
		s := onLoss("", task("a"))
		l := newLossLab(t, s, true)
		s.Tasks = []model.Task{{Name: "a", Driver: model.DriverExec, Command: "fixed"}}
		l.must(model.OpUpdateRun, UpdateRun{l.now, l.run.ID, l.put(s).Version})
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunRunning, model.ShardPending, false, "the task has been changed")
	})
	t.Run("delete", func(t *testing.T) {
		l := newLossLab(t, onLoss("", task("a")), true)
		l.must(model.OpDeleteJob, DeleteJob{l.now, key("j")})
		if err := l.returns(model.AttemptSucceeded); !errors.Is(err, model.ErrStale) {
			t.Errorf("the report got %v", err)
		}
	})
	t.Run("clock set", func(t *testing.T) {
		l := newLossLab(t, onLoss("", task("a")), true)
		l.took(l.arm(l.gate(l.run), "n2"))
		l.took(l.returns(model.AttemptSucceeded))
		l.setClock(model.Duration(3600*second), false)
		l.took(l.report(l.gate(l.run), ReportNever, ""))
		if got := l.view().Run(l.run.ID).EndedAt; got != l.now-40*second {
			t.Errorf("the run ended %s ago by the new time", l.now.Sub(got))
		}
	})
}

func TestALateSuccessWithinTheTimeoutCounts(t *testing.T) {
	s := onLoss("", task("a"))
	s.Timeout = model.Duration(30 * second)
	l := newLossLab(t, s, true)
	l.took(l.one(model.OpTimeoutRuns, TimeoutRuns{l.now, []string{l.run.ID}}))
	l.took(l.returns(model.AttemptSucceeded))
	l.want(model.RunSucceeded, model.ShardSucceeded, true, "counts")
}

func TestACancelledRunDoesNotEndBeforeItWasCancelled(t *testing.T) {
	l := alertLab(t)
	l.put(onLoss(model.OnLossWait, task("a")))
	run := l.fired("j", on("n1"))
	l.took(l.report(l.gate(run), ReportStarted, ""))
	cancelled := l.now + 60*second
	l.must(model.OpCancelRun, CancelRun{cancelled, run.ID})
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded)) // the node was cut off, and reports an earlier end
	if r := l.view().Run(run.ID); r.EndedAt != cancelled {
		t.Errorf("the run ended %s before it was cancelled", cancelled.Sub(r.EndedAt))
	}
}

func TestOnlyTheLostNodeReportsALateResult(t *testing.T) {
	l := newLossLab(t, onLoss("", task("a")), true)
	stranger := *l.lost
	stranger.Current.Node = "n2"
	for _, err := range []error{l.report(&stranger, ReportEnded, model.AttemptSucceeded), l.report(l.lost, ReportKilled, model.AttemptKilled), l.report(l.lost, ReportStarted, "")} {
		if !errors.Is(err, model.ErrStale) {
			t.Errorf("got %v", err)
		}
	}
}

// lateResult draws the result of an attempt that the log has marked as lost.
func (a *author) lateResult(v *View) (ReportAttempts, bool) {
	var awaited []model.Shard
	for s := range scan[model.Shard](v, tableShards, indexID, nil) {
		for _, attempt := range append(slices.Clone(s.Past), s.Current) {
			if attempt.Awaited {
				awaited = append(awaited, model.Shard{RunID: s.RunID, Task: s.Task, Index: s.Index, Current: attempt})
			}
		}
	}
	if len(awaited) == 0 {
		return ReportAttempts{}, false
	}
	return a.reportOf(&awaited[a.rng.IntN(len(awaited))], []string{"succeeded", "succeeded", "succeeded", "failed"}[a.rng.IntN(4)]), true
}

// TestLateResultsInChangingGraphs loses many attempts, reports their results at random moments between retries,
// updates, pauses and cancellations, and checks every state.
func TestLateResultsInChangingGraphs(t *testing.T) {
	seeds, counted, resumed := 300, 0, 0
	if testing.Short() || slow {
		seeds = 20
	}
	for seed := range seeds {
		a := newAuthor(newLab(t), uint64(seed))
		s, h := spec("j", seed%2), newHistory(t)
		s.RunOverlap, s.History.Runs = model.OverlapPolicies()[seed/2%4], 50
		s = changedGraph(a.rng, s)
		for i := range s.Tasks {
			if s.Tasks[i].OnNodeLoss == "" && a.rng.IntN(3) > 0 {
				s.Tasks[i].OnNodeLoss = model.OnLossFail
			}
		}
		a.put(s)
		for step := range 120 {
			op, command := a.lossStep(a.view(), &s)
			a.apply(op, command)
			h.see(a.view())
			checkInvariants(t, a.view())
			if checkOrder(t, a.view()); t.Failed() || len(a.faults) > 0 {
				t.Fatalf("seed %d, step %d: %d %+v; faults %v", seed, step, op, command, a.faults)
			}
		}
		for r := range a.view().AllRuns("") {
			if resumed += int(r.Resumed); r.LateResult != nil && r.LateResult.Counted {
				counted++
			}
		}
	}
	if counted < seeds/4 || resumed < seeds/20 {
		t.Errorf("only %d late results counted, and %d runs were resumed", counted, resumed)
	}
}

func (a *author) lossStep(v *View, s *model.JobSpec) (model.Opcode, any) {
	held := slices.Collect(v.Held())
	switch n := a.rng.IntN(40); {
	case n < 5 && len(held) > 0:
		return a.command(v, held[a.rng.IntN(len(held))], "lose")
	case n >= 5 && n < 9:
		if report, ok := a.lateResult(v); ok {
			return model.OpReportAttempts, report
		}
	case n == 9:
		return model.OpSetPaused, SetPaused{At: a.now, Job: key("j"), Paused: a.rng.IntN(3) == 0}
	case n == 10:
		*s = changedGraph(a.rng, *s)
		a.put(*s)
	}
	return a.graphStep(a.view())
}

// The files of a late success are on its node, so the tasks after it must not get an empty workspace elsewhere.
func TestALateSuccessKeepsTheRunAtItsWorkspace(t *testing.T) {
	for _, policy := range []string{model.OnLossRestart, model.OnLossFail} {
		t.Run(policy, func(t *testing.T) {
			s := onLoss(policy, process("a"), process("b", "a"))
			s.Workspace = true
			bothStarts(t, s, func(l *lossLab) {
				l.took(l.returns(model.AttemptSucceeded))
				l.want(model.RunRunning, model.ShardSucceeded, true, "that result counts")
				if err := l.arm(l.view().Shard(l.run.ID, "b", 0), "n2"); err == nil {
					l.t.Error("task b was armed on another node")
				}
				if v := l.view(); v.WorkspaceNode(v.Run(l.run.ID)) != "n1" {
					l.t.Errorf("the workspace is %+v", v.Run(l.run.ID).Workspace)
				}
			})
		})
	}
}
