package fsm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// skips is the exit code that skips a task.
const skips = 3

// doneLab has the receiver hook, the scheduled job a with the param dry, and the job b that follows it.
func doneLab(t *testing.T, tasks ...model.Task) *lab {
	l := alertLab(t, receiver("hook", model.ReceiverWebhook))
	l.put(doneSpec(tasks...))
	follower := spec("b", 0)
	follower.After, follower.RunOverlap = []string{"a"}, model.OverlapAllow
	l.put(follower)
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

func doneSpec(tasks ...model.Task) model.JobSpec {
	s := spec("a", 1, tasks...)
	s.Params = []model.Param{{Name: "dry", Default: new("no")}}
	return s
}

func skippable(name string, deps ...string) model.Task {
	t := process(name, deps...)
	t.ExitCodes = &model.ExitCodes{Skip: []int{skips}}
	return t
}

// play ends the pending shards of a run until there are none, and returns their names. codes has exit codes by name.
func (l *lab) play(run string, codes map[string]int) (ran string) {
	l.t.Helper()
	for {
		shards := slices.Collect(l.view().Shards(run))
		i := slices.IndexFunc(shards, func(s *model.Shard) bool { return s.State == model.ShardPending && s.Wait == nil })
		if i < 0 {
			if ran != "" && !l.view().RunActive(run) && !l.unled {
				l.leadQueues()
			}
			return strings.TrimSpace(ran)
		}
		s := shards[i]
		name := s.Task
		if s.Count > 1 {
			name += fmt.Sprint("/", s.Index)
		}
		l.took(l.arm(s, "n1"))
		result := model.ExitResult{Outcome: model.AttemptSucceeded, ExitCode: codes[name]}
		if codes[name] != 0 {
			result.Outcome = model.AttemptFailed
		}
		l.now += second / 10
		report := AttemptReport{AttemptRef: l.view().Shard(run, s.Task, s.Index).Ref(), Kind: ReportEnded, StartedAt: l.now, EndedAt: l.now, ExitResult: result}
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
		ran += " " + name
	}
}

// night runs the next scheduled time of job a.
func (l *lab) night(codes map[string]int) *model.Run {
	l.t.Helper()
	run := l.fired("a", nil)
	l.now = max(l.now, run.ScheduledAt)
	l.play(run.ID, codes)
	return l.view().Run(run.ID)
}

// byHand runs job a a second later. cmd may have params and a time.
func (l *lab) byHand(cmd StartRun, codes map[string]int) *model.Run {
	l.t.Helper()
	l.now += second
	cmd.At, cmd.ID, cmd.Job = l.now, fmt.Sprint("m", l.index), key("a")
	l.must(model.OpStartRun, cmd)
	l.play(cmd.ID, codes)
	return l.view().Run(cmd.ID)
}

func dry(value string) StartRun { return StartRun{Params: map[string]string{"dry": value}} }

func forTimeOf(run *model.Run, cmd StartRun) StartRun {
	cmd.Time, cmd.For = run.ScheduledAt, &BackfillTime{Time: run.ScheduledAt}
	return cmd
}

// resumes reports whether a heal would resume a run.
func (l *lab) resumes(run *model.Run) bool {
	v := l.view()
	return v.RunWithWork(v.Fire(run.JobKey(), run.ScheduledAt), v.Backfill(run.JobKey(), run.ScheduledAt)) == run.ID && v.planSafeResume(v.Run(run.ID), l.now) != nil
}

func TestAnIdleRunIsNoRecovery(t *testing.T) {
	l := doneLab(t, skippable("deploy"))
	l.byHand(StartRun{}, map[string]int{"deploy": 1})
	l.wantGroups("hook", "failure")
	if run := l.byHand(StartRun{}, map[string]int{"deploy": skips}); !run.Idle || run.State != model.RunSucceeded {
		t.Fatalf("the run is %s, idle: %t", run.State, run.Idle)
	}
	l.night(map[string]int{"deploy": skips}) // the ledger could not name the failure
	l.wantGroups("hook")
	l.wantActiveRuns("b", 0)
	l.byHand(StartRun{}, nil)
	l.wantGroups("hook", "recovered")
	l.wantActiveRuns("b", 1)
}

func TestASuccessMustRunTheTaskThatFailed(t *testing.T) {
	l := doneLab(t, skippable("daily"), skippable("weekly"))
	failed := l.night(map[string]int{"weekly": 1})
	l.wantGroups("hook", "failure")
	l.byHand(StartRun{}, map[string]int{"weekly": skips})
	l.wantGroups("hook")
	l.night(map[string]int{"weekly": skips})
	if n := l.wantGroups("hook", "closed")[0]; !strings.Contains(n.Reason, "skipped task weekly") || n.UndoneFrom != failed.ScheduledAt {
		t.Errorf("the alert is closed with the reason %q, and names the time %s", n.Reason, n.UndoneFrom)
	}
	l.wantUndone(failed, model.UndoneFailed)
}

func TestTasksCanBeRepairedByDifferentRuns(t *testing.T) {
	l := doneLab(t, skippable("x"), skippable("y"))
	first := l.night(map[string]int{"x": 1})
	second := l.night(map[string]int{"x": skips, "y": 1})
	l.wantGroups("hook", "failure", "failure")
	for _, run := range []*model.Run{second, first} {
		l.wantGroups("hook")
		l.took(l.retry(run.ID, 1))
		l.play(run.ID, nil)
	}
	l.wantGroups("hook", "recovered")
}

func TestARemovedTaskNeedNotRun(t *testing.T) {
	l := doneLab(t, process("x"), process("y"))
	l.night(map[string]int{"y": 1})
	l.put(doneSpec(process("x")))
	l.byHand(StartRun{}, nil)
	l.wantGroups("hook", "failure", "recovered")
}

func TestASideRunChangesNothingForTheRegularWork(t *testing.T) {
	l := doneLab(t, process("main"))
	failed := l.night(map[string]int{"main": 1})
	for _, cmd := range []StartRun{dry("yes"), forTimeOf(failed, dry("yes"))} {
		if run := l.byHand(cmd, nil); !run.Side {
			t.Fatal("the run is not a side run")
		}
	}
	l.must(model.OpQueueBackfills, QueueBackfills{
		At: l.now, Trigger: model.TriggerBackfill, Again: true, Given: &model.BackfillParams{Params: dry("yes").Params, Version: 1},
		Jobs: []BackfillJob{{Job: key("a"), Times: []BackfillTime{{Time: failed.ScheduledAt}}}},
	})
	l.play(First(l.view().ActiveRuns(key("a"))).ID, nil)
	l.wantGroups("hook", "failure")
	l.wantActiveRuns("b", 0)
	l.wantUndone(failed, model.UndoneFailed)
	if got := l.view().RunFor(key("a"), failed.RunTime()); got.ID != failed.ID {
		t.Errorf("a wait would use run %s", got.ID)
	}
	if run := l.byHand(dry("no"), nil); run.Side {
		t.Error("the default makes a side run")
	}
	l.took(l.retry(failed.ID, 1))
}

func TestASideRunEndsOnlyItsOwnFailure(t *testing.T) {
	l := doneLab(t, process("main"))
	l.byHand(dry("yes"), map[string]int{"main": 1})
	l.byHand(dry("other"), nil)
	l.wantGroups("hook", "failure")
	l.byHand(dry("yes"), nil)
	l.wantGroups("hook", "recovered")
}

func TestARunByHandCountsForItsTime(t *testing.T) {
	l := doneLab(t, process("main"))
	failed := l.night(map[string]int{"main": 1})
	l.byHand(forTimeOf(failed, StartRun{}), nil)
	l.wantUndone(failed, "")
	l.wantRefusal(l.retry(failed.ID, 1), "has already succeeded")
	if n := l.healUndone("a", failed.ScheduledAt); n != 0 {
		t.Errorf("a heal queues %d times", n)
	}
}

func billing() []model.Task {
	bill := process("bill", "prepare")
	bill.Shards = &model.Shards{Count: 3}
	return []model.Task{process("prepare"), bill, process("mail", "bill")}
}

func TestAHealResumesTheFailedRun(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"bill/1": 1})
	fixed := billing()
	fixed[1].Args = []string{"--fixed"}
	l.put(doneSpec(fixed...))
	for _, round := range []struct {
		codes     map[string]int
		ran, left string
	}{{map[string]int{"mail": 1}, "bill/1 mail", model.UndoneFailed}, {nil, "mail", ""}} {
		l.healUndone("a", failed.ScheduledAt)
		if got := l.play(failed.ID, round.codes); got != round.ran {
			t.Errorf("the heal runs %q, want %q", got, round.ran)
		}
		l.wantUndone(failed, round.left)
	}
	if b, run := l.view().Backfill(key("a"), failed.ScheduledAt), l.view().Run(failed.ID); b.Result != model.RunSucceeded || run.Version != 2 {
		t.Errorf("the request has the result %q, and the run has version %d", b.Result, run.Version)
	}
	l.wantActiveRuns("b", 1)
}

func TestTheOlderFormatDropsWhatIsUnsafeToResume(t *testing.T) {
	after := func(runIf string) model.Task {
		last := process("last", "work")
		last.RunIf = runIf
		return last
	}
	sensitive, changed := process("first"), process("first")
	sensitive.Sensitive, changed.Args = true, []string{"x"}
	first, work := process("first"), process("work", "first")
	for name, c := range map[string]struct {
		before, now []model.Task
		starts      bool
	}{
		"changed":   {[]model.Task{first, work}, []model.Task{changed, work}, false},
		"sensitive": {[]model.Task{sensitive, work}, nil, false},
		"cleanup":   {[]model.Task{first, work, after(model.RunIfAllDone)}, nil, false},
		"rollback":  {[]model.Task{first, work, after(model.RunIfAnyFailed)}, nil, false},
		"repeated":  {[]model.Task{process("work"), after(model.RunIfAllDone)}, nil, false},
		"handler":   {[]model.Task{process("work"), after(model.RunIfAnyFailed)}, nil, true},
	} {
		t.Run(name, func(t *testing.T) {
			l := olderDoneLab(t, c.before...)
			failed := l.night(map[string]int{"work": 1})
			if c.now != nil {
				l.put(doneSpec(c.now...))
			}
			l.healUndone("a", failed.ScheduledAt)
			if started := l.view().hasActiveRuns(key("a")); started != c.starts {
				t.Errorf("a heal starts a run: %t", started)
			}
		})
	}
}

func TestAQueuedTimeIsDroppedIfResumingBecomesUnsafe(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"mail": 1})
	l.pause("a", true)
	l.healUndone("a", failed.ScheduledAt)
	changed := billing()
	changed[0].Args = []string{"x"}
	l.put(doneSpec(changed...))
	l.pause("a", false)
	l.leadQueues()
	l.wantActiveRuns("a", 0)
	l.wantUndone(failed, model.UndoneFailed)
}

func TestARunThatNeverStartedDoesNotHideTheFailedOne(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"mail": 1})
	cmd := forTimeOf(failed, StartRun{At: l.now, ID: "m", Job: key("a")})
	l.must(model.OpStartRun, cmd)
	l.must(model.OpCancelRun, CancelRun{At: l.now + second, ID: "m"})
	if !l.resumes(failed) {
		t.Error("a heal would not resume the run")
	}
}

func TestARunStaysInMemoryUntilItsTimeIsDone(t *testing.T) {
	l := doneLab(t)
	s := doneSpec(billing()...)
	s.History.Runs = 1
	l.put(s)
	nothingDone, failed := l.night(map[string]int{"prepare": 1}), l.night(map[string]int{"mail": 1})
	for range 3 {
		l.night(nil)
	}
	l.must(model.OpPruneHistory, PruneHistory{At: l.now.Add(8 * model.Day), Jobs: []model.JobKey{key("a")}})
	if l.view().Run(nothingDone.ID) != nil || l.view().Run(failed.ID) == nil || !l.resumes(failed) {
		t.Fatal("memory must keep only the run that a heal would resume")
	}
	for range s.History.KeepFires() + 1 {
		l.night(nil)
	}
	if l.view().Run(failed.ID) != nil {
		t.Error("the run has outlived its row")
	}
}

func TestATimeThatFallsDueWaitsForAMakeUp(t *testing.T) {
	for _, c := range []struct {
		failing string
		ahead   bool
	}{{"prepare", false}, {"mail", false}, {"mail", true}} {
		l := doneLab(t, billing()...)
		first, second := l.night(map[string]int{c.failing: 1}), l.night(map[string]int{c.failing: 1})
		var due *model.Run
		if c.ahead { // it was committed before the heal
			due = l.fired("a", nil)
		}
		l.healUndone("a", first.ScheduledAt, second.ScheduledAt)
		if !c.ahead {
			due = l.fired("a", nil)
		}
		l.now = due.ScheduledAt
		var order []model.Time
		for runs := slices.Collect(l.view().ActiveRuns(key("a"))); len(runs) > 0; runs = slices.Collect(l.view().ActiveRuns(key("a"))) {
			if slices.ContainsFunc(runs, func(r *model.Run) bool { return r.OverlapPolicy().Skips }) {
				t.Fatalf("%+v: a time would be skipped", c)
			}
			next := runs[slices.IndexFunc(runs, l.view().ConditionMet)]
			order = append(order, next.FireTime())
			l.play(next.ID, nil)
		}
		if want := []model.Time{first.ScheduledAt, due.ScheduledAt, second.ScheduledAt}; !slices.Equal(order, want) {
			t.Errorf("%+v: the times run in the order %v, want %v", c, order, want)
		}
	}
}

func TestASlowJobStopsQueueingAfterAMakeUp(t *testing.T) {
	for took, want := range map[model.Time]string{6 * second: model.OverlapQueue, 11 * second: model.OverlapForbid} {
		l := doneLab(t, process("main"))
		failed := l.night(map[string]int{"main": 1})
		l.healUndone("a", failed.ScheduledAt)
		heal := First(l.view().ActiveRuns(key("a")))
		l.fired("a", nil)
		s := l.armed(heal.ID, "main", "n1")
		report := AttemptReport{AttemptRef: s.Ref(), Kind: ReportEnded, StartedAt: l.now, EndedAt: l.now + took}
		report.Outcome, l.now = model.AttemptSucceeded, l.now+took
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
		if got := l.fired("a", nil).Overlap; got != want {
			t.Errorf("the job takes %s, and its next time has the policy %s, want %s", model.Duration(took), got, want)
		}
	}
}

func TestACallOfAnIdleRunDoesNoWork(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, calling("call", "child")), spec("child", 0, skippable("main")))
	l.open("r")
	l.took(l.decideWait("r", "call", WaitCall))
	l.play(l.view().Task("r", "call").Child, map[string]int{"main": skips})
	l.took(l.decideWait("r", "call", WaitCollect))
	l.wantStates("r", "succeeded: call=succeeded")
	if !l.view().Run("r").Idle {
		t.Error("the caller is not idle")
	}
}

func TestAHealResumesACalledRun(t *testing.T) {
	l := doneLab(t)
	l.put(spec("child", 0, process("first"), process("second", "first")))
	l.put(doneSpec(calling("call", "child")))
	run := l.night(nil)
	l.took(l.decideWait(run.ID, "call", WaitCall))
	l.play(l.view().Task(run.ID, "call").Child, map[string]int{"second": 1})
	l.took(l.decideWait(run.ID, "call", WaitCollect))
	if !l.resumes(run) {
		t.Error("a heal would not resume the run")
	}
	changed := process("first")
	changed.Args = []string{"x"}
	l.put(spec("child", 0, changed, process("second", "first")))
	if l.resumes(run) {
		t.Error("a heal would resume the run")
	}
}

func TestAWaitUsesTheRunThatHasEndedLast(t *testing.T) {
	l := doneLab(t, process("main"))
	first := l.night(map[string]int{"main": 1})
	l.byHand(forTimeOf(first, StartRun{}), map[string]int{"main": 1})
	l.took(l.retry(first.ID, 1))
	l.play(first.ID, nil)
	if got := l.view().RunFor(key("a"), first.RunTime()); got.ID != first.ID {
		t.Errorf("a wait would use run %s, which is %s", got.ID, got.State)
	}
}
