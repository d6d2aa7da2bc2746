package fsm

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// drainJob lets the active runs of a job succeed in their order, and passes each to visit with the shards that it ran.
func (l *lab) drainJob(job string, visit func(r *model.Run, ran string)) {
	l.t.Helper()
	for range 100 {
		l.leadQueues()
		runs := slices.Collect(l.view().ActiveRuns(key(job)))
		i := slices.IndexFunc(runs, l.view().ConditionMet)
		if i < 0 {
			return
		}
		l.now = max(l.now, runs[i].NotBefore)
		ran := l.play(runs[i].ID, nil)
		if visit != nil {
			visit(l.view().Run(runs[i].ID), ran)
		}
	}
	l.t.Fatalf("job %s does not come to an end", job)
}

func (l *lab) failedNights(n int, failing string) (times []model.Time) {
	for range n {
		times = append(times, l.night(map[string]int{failing: 1}).ScheduledAt)
	}
	return times
}

func TestAQueuedTimeIsResumedAfterItsRowHasLeftMemory(t *testing.T) {
	l := labWithNodes(t)
	s := doneSpec(billing()...)
	s.History.Runs = 1
	l.put(s)
	times := l.failedNights(3, "bill/1")
	for range s.History.KeepFires() - 3 {
		l.night(nil)
	}
	l.healUndone("a", times...)
	for range 3 {
		l.now = l.fired("a", nil).ScheduledAt
	}
	var ran []string
	l.drainJob("a", func(r *model.Run, shards string) {
		if r.FireTime() <= times[2] {
			ran = append(ran, shards)
		}
	})
	if want := slices.Repeat([]string{"bill/1 mail"}, 3); !slices.Equal(ran, want) {
		t.Errorf("the heal runs %q, want %q", ran, want)
	}
}

func TestARunThatAHealWouldResumeKeepsItsVersion(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"mail": 1})
	for range model.NewestRuns {
		l.night(nil)
	}
	for i := range model.KeptVersions + 1 {
		s := doneSpec(billing()...)
		s.Timeout = model.Duration(i+1) * model.Day
		l.put(s)
	}
	if !l.resumes(failed) {
		t.Error("a heal would not resume the run")
	}
}

func TestATimeThatIsCoveredWhileItWaitsLoadsNothing(t *testing.T) {
	for _, dueBeforeHeal := range []bool{false, true} {
		l := labWithNodes(t)
		l.put(spec("a", 1, incremental("main")))
		times := l.failedNights(2, "main")
		if dueBeforeHeal {
			l.now = l.fired("a", nil).ScheduledAt
		}
		l.healUndone("a", times...)
		if !dueBeforeHeal {
			l.fired("a", nil)
		}
		var loaded model.Time
		l.drainJob("a", func(r *model.Run, _ string) {
			if r.LastSuccess != loaded {
				t.Errorf("the run for %s loads since %q, want %q", r.RunTime(), r.LastSuccess, loaded)
			}
			loaded = r.RunTime()
		})
		if b := l.view().Backfill(key("a"), times[1]); b.Queued || UndoneAs(l.view(), l.view().Fire(key("a"), times[1]), b) != "" {
			t.Errorf("the request is %+v", b)
		}
		checkInvariants(t, l.view())
	}
}

func TestAWaitingMakeUpNeverGetsAnEmptyValueSilently(t *testing.T) {
	l := doneLab(t, incremental("main")) // it has a follower, so no later time covers the failed one
	times := l.failedNights(1, "main")
	l.now = l.fired("a", nil).ScheduledAt
	l.healUndone("a", times...)
	l.drainJob("a", func(r *model.Run, _ string) {
		if r.For != 0 && !r.SuccessUnknown {
			t.Error("the make-up loads all data again")
		}
	})
}

func TestARenamedTaskIsUnsafeToResume(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"bill/1": 1})
	renamed := billing()
	renamed[1].Name, renamed[2].DependsOn = "charge", []string{"charge"}
	l.put(doneSpec(renamed...))
	if l.resumes(failed) {
		t.Error("a heal would resume the run")
	}
}

func TestACancelledRepeatOfAFollowerKeepsTheEarlierResult(t *testing.T) {
	for failing, want := range map[string]string{"": "", "bill/1": "bill/1 mail"} {
		for _, order := range []string{"end repeat cancel", "repeat end cancel", "repeat cancel end"} {
			l := doneLab(t, process("main"))
			b := spec("b", 0, billing()...)
			b.After, b.RunOverlap = []string{"a"}, model.OverlapQueue
			l.put(b)
			upstream := l.night(nil)
			first := First(l.view().ActiveRuns(key("b")))
			for step := range strings.FieldsSeq(order) {
				switch active := slices.Collect(l.view().ActiveRuns(key("b"))); step {
				case "end":
					l.play(first.ID, map[string]int{failing: 1})
				case "repeat":
					l.byHand(forTimeOf(upstream, StartRun{}), nil)
				default:
					l.must(model.OpCancelRun, CancelRun{At: l.now, ID: active[len(active)-1].ID})
				}
			}
			l.healUndone("b", upstream.ScheduledAt)
			got := ""
			l.drainJob("b", func(_ *model.Run, ran string) { got = ran })
			if got != want {
				t.Errorf("%s: the heal runs %q, want %q", order, got, want)
			}
		}
	}
}

func TestBusyFollowersSkipNoTimeOfAHeal(t *testing.T) {
	l := doneLab(t, billing()...)
	for job, upstream := range map[string]string{"b": "a", "c": "b"} {
		s := spec(job, 0)
		s.After, s.RunOverlap = []string{upstream}, model.OverlapForbid
		l.put(s)
	}
	l.healUndone("a", l.failedNights(3, "mail")...)
	for _, job := range []string{"a", "b", "c"} {
		runs := 0
		l.drainJob(job, func(*model.Run, string) { runs++ })
		if runs != 3 {
			t.Errorf("job %s runs %d times, want 3", job, runs)
		}
	}
}

func TestASideRunDoesNotReplaceTheRegularRun(t *testing.T) {
	l := doneLab(t)
	s := doneSpec(process("main"))
	s.RunOverlap = model.OverlapReplace
	l.put(s)
	run := l.fireNow()
	l.took(l.report(l.gate(run), ReportStarted, ""))
	cmd := dry("yes")
	cmd.At, cmd.ID, cmd.Job = l.now+second, "side", key("a")
	l.must(model.OpStartRun, cmd)
	l.must(model.OpReplaceRuns, ReplaceRuns{At: l.now + second, By: "side"})
	if l.view().Run(run.ID).Cancelling {
		t.Error("the scheduled run is cancelled")
	}
}

func TestAResumedRunWaitsForAFireThatHasStartedAfterAll(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"mail": 1})
	next := l.fired("a", on("n1"))
	l.healUndone("a", failed.ScheduledAt)
	l.now = next.ScheduledAt
	l.took(l.report(l.gate(next), ReportStarted, ""))
	if ran := l.play(failed.ID, nil); ran != "" {
		t.Fatalf("%q runs beside the scheduled run", ran)
	}
	l.took(l.report(l.gate(next), ReportEnded, model.AttemptSucceeded))
	l.play(next.ID, nil)
	if ran := l.play(failed.ID, nil); ran != "mail" {
		t.Errorf("afterwards, the heal runs %q", ran)
	}
}

func TestALateSuccessDoesNotAdvancePastASkippedLoad(t *testing.T) {
	load := incremental("load")
	load.ExitCodes = &model.ExitCodes{Skip: []int{skips}}
	l := labWithNodes(t)
	l.put(onLoss(model.OnLossFail, process("first"), load))
	run := l.fired("j", on("n2"))
	l.now = run.ScheduledAt
	lost := l.gate(run)
	l.took(l.report(lost, ReportStarted, ""))
	l.play(run.ID, map[string]int{"load": skips})
	l.now += minute
	l.took(l.displace(l.gate(run), DisplaceLose))
	report := AttemptReport{AttemptRef: lost.Ref(), Kind: ReportEnded, StartedAt: run.ScheduledAt, EndedAt: run.ScheduledAt + second}
	report.Outcome = model.AttemptSucceeded
	_ = l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n2", Incarnation: 2, Reports: []AttemptReport{report}})
	if state, last := l.view().Run(run.ID).State, l.view().Stats(key("j")).SucceededFor; state != model.RunSucceeded || last != 0 {
		t.Errorf("the run is %s, and the last success is %q", state, last)
	}
}

func TestARunWithOtherParamsDoesNotCountForANotifiedTime(t *testing.T) {
	l := labWithNodes(t)
	s := doneSpec(process("main"))
	s.Schedules = nil
	l.put(s)
	at := l.now
	l.must(model.OpStartRun, StartRun{At: at, ID: "n", Job: key("a"), Notified: true, Upstream: "gone", UpstreamAt: at})
	l.play("n", map[string]int{"main": 1})
	notified := &model.Run{Namespace: model.DefaultNamespace, Job: "a", ScheduledAt: at}
	l.byHand(forTimeOf(notified, dry("yes")), nil)
	l.wantUndone(notified, model.UndoneFailed)
}

func TestResumedLoadsContinueFromEachOther(t *testing.T) {
	for _, reference := range []string{model.LastSuccessReference, model.TaskLastSuccessReference} {
		for _, failing := range []string{"extract", "store"} {
			extract, store := process("extract", "prepare"), process("store", "extract")
			extract.Args, store.Args = []string{"${" + reference + "}"}, []string{"${tasks.extract.output}"}
			l := doneLab(t, process("prepare"), extract, store)
			loaded := l.night(nil).RunTime()
			times := l.failedNights(3, failing)
			l.healUndone("a", times...)
			l.drainJob("a", func(r *model.Run, ran string) {
				want := "extract store"
				if failing == "store" && r.RunTime() == times[0] {
					want = "store"
				}
				if since := max(r.LastSuccess, r.TaskLastSuccess["extract"]); since != loaded || ran != want {
					t.Errorf("%s, %s failed: %q loads since %s, want %q since %s", reference, failing, ran, since, want, loaded)
				}
				loaded = r.RunTime()
			})
			if loaded != times[2] {
				t.Errorf("%s, %s failed: the data is loaded up to %s", reference, failing, loaded)
			}
		}
	}
}

func TestAResumedLoadNeverStartsAtItsOwnTime(t *testing.T) {
	extract, store := process("extract"), process("store", "extract")
	extract.Args = []string{"${run.task_last_success}"}
	l := doneLab(t, extract, store)
	loaded := l.night(nil).RunTime()
	failed := l.night(map[string]int{"store": 1})
	store.Args = []string{"${tasks.extract.output}"}
	l.put(doneSpec(extract, store))
	if n := l.view().renewLoads(failed, l.view().LatestVersion(key("a"))); n.taskLastSuccess["extract"] != loaded || len(n.from) > 0 {
		t.Errorf("the run would be resumed with %+v", n)
	}
}

func TestAResumedRunDecidesAgainBetweenItsLoads(t *testing.T) {
	full, changes := process("full", "prepare"), process("changes", "prepare")
	reads := []string{model.LastSuccessReference}
	full.When, full.Exprs = "${expr.0}", []model.Expr{{Source: `run.last_success == ""`, Reads: reads}}
	changes.When, changes.Exprs = "${expr.0}", []model.Expr{{Source: `run.last_success != ""`, Reads: reads}}
	l := doneLab(t, process("prepare"), full, changes)
	var runs []*model.Run
	for range 2 {
		run := l.night(nil)
		l.took(l.decideWait(run.ID, "changes", WaitSkip))
		l.took(l.decideWait(run.ID, "full", WaitRelease))
		l.play(run.ID, map[string]int{"full": 1})
		runs = append(runs, run)
	}
	l.healUndone("a", runs[0].ScheduledAt, runs[1].ScheduledAt)
	if l.view().Shard(runs[0].ID, "full", 0).Wait != nil {
		l.took(l.decideWait(runs[0].ID, "full", WaitRelease))
	}
	l.play(runs[0].ID, nil)
	l.wantStates(runs[1].ID, "running: changes=pending full=pending prepare=succeeded")
}
