package report

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
)

// toMakeUp returns the plan for the undone times, and the times as "job hour state".
func (w *world) toMakeUp(t *testing.T, node string) (plan []*PastTimes, listed []string) {
	t.Helper()
	found, err := w.state().ToMakeUp(MakeUpRequest{Range: model.Range{From: midnight, To: w.now + 1}, Node: node})
	if err != nil {
		t.Fatal(err)
	}
	for _, u := range found.Listed {
		listed = append(listed, fmt.Sprint(u.Name, " ", int((u.Time-midnight)/hour), " ", u.State))
	}
	return found.Jobs, listed
}

func TestMakingUpTakesOnlyAccidents(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	w.skip("a", model.ReasonMissed, 3)
	w.skip("a", model.ReasonPaused, 1)
	w.skip("a", model.ReasonBlackout, 1)
	w.run("a", model.AttemptSucceeded, 1)
	plan, listed := w.toMakeUp(t, "")
	same(t, "all", listed, []string{"a 1 failed", "a 2 missed", "a 3 missed", "a 4 missed"})
	same(t, "the count of alerts and explanations", undone.OfJob(w.Store.Read(), fsmtest.Key("a"), midnight, w.now, 0),
		&model.Undone{Failed: 1, Missed: 3, From: midnight + hour, Until: midnight + 4*hour})
	why := strings.Join(w.state().WhyJob(w.state().Catalog().Job(fsmtest.Key("a")), time.UTC).Lines, "\n")
	if !strings.Contains(why, "Not done: 4 scheduled times") || !strings.Contains(why, "rota heal a --undone --from "+(midnight+hour).Seconds()) {
		t.Errorf("the explanation is:\n%s", why)
	}
	_, listed = w.toMakeUp(t, "n1")
	same(t, "the node of the failure", listed, []string{"a 1 failed"})
	_, listed = w.toMakeUp(t, "n2")
	same(t, "another node", listed, nil)

	queue := func(times []fsm.BackfillTime) any {
		w.now++
		cmd := fsm.QueueBackfills{At: w.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Jobs: []fsm.BackfillJob{{Job: plan[0].JobKey, Times: times}}}
		return w.Do(model.OpQueueBackfills, cmd)
	}
	same(t, "one time of a range", queue(plan[0].Times[2:3]), any([]int{1}))
	left := undone.OfJob(w.Store.Read(), fsmtest.Key("a"), midnight, w.now, 0)
	same(t, "the rest of the range, and the time that is being made up", []int{left.Missed, left.Queued}, []int{2, 1})
	others := []fsm.BackfillTime{{Time: midnight + 5*hour}, {Time: midnight + 6*hour}, {Time: midnight + 7*hour}}
	same(t, "a stale plan", queue(append(plan[0].Times, others...)), any([]int{3}))
	same(t, "a repeated request", queue(plan[0].Times), any([]int{0}))
	plan, listed = w.toMakeUp(t, "")
	same(t, "while they are queued", listed, nil)
	same(t, "the period to wait for", []model.Time{plan[0].First, plan[0].Last}, []model.Time{midnight + hour, midnight + 4*hour})
}

// The archive must not change what a heal offers, whether it has the failed times or the runs that have made them up.
func TestMakingUpReadsTheArchive(t *testing.T) {
	undoneHours := func(w *archivingWorld) (hours []int) {
		plan, err := w.state().ToMakeUp(MakeUpRequest{Range: model.Range{From: midnight, To: w.now + 1}})
		if err != nil || plan.Undecided > 0 {
			t.Fatalf("the plan is %+v, %v", plan, err)
		}
		for _, u := range plan.Listed {
			hours = append(hours, int((u.Time-midnight)/hour))
		}
		return hours
	}
	w := newArchivingWorld(t, model.History{Runs: 1})
	w.run("a", model.AttemptFailed, 1)
	w.skip("a", model.ReasonMissed, 2)
	for range 12 {
		w.run("a", model.AttemptSucceeded, 1)
	}
	if w.Store.Read().Fire(fsmtest.Key("a"), midnight+hour) != nil {
		t.Fatal("the failed time is still in memory")
	}
	same(t, "archived times", undoneHours(w), []int{1, 2, 3})
	why := strings.Join(w.state().WhyJob(w.state().Catalog().Job(fsmtest.Key("a")), time.UTC).Lines, "\n")
	if !strings.Contains(why, "Not done: 3 scheduled times") {
		t.Errorf("the explanation is:\n%s", why)
	}

	plan, _ := w.state().ToMakeUp(MakeUpRequest{Range: model.Range{From: midnight, To: midnight + 2*hour + 1}})
	jobs := []fsm.BackfillJob{{Job: fsmtest.Key("a"), Times: plan.Jobs[0].Times}}
	same(t, "queued", w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Jobs: jobs}), any([]int{2}))
	for range 2 {
		w.now += hour / 60
		run := fsm.First(w.Store.Read().ActiveRuns(fsmtest.Key("a")))
		w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: model.AttemptRef{RunID: run.ID, Task: run.Gate}, Node: "n1", Incarnation: 1}}})
		w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
			AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
		}}})
	}
	same(t, "after a heal", undoneHours(w), []int{3})

	w.run("a", model.AttemptSucceeded, 1)
	w.now += 8 * 24 * hour
	w.Do(model.OpPruneHistory, fsm.PruneHistory{At: w.now, Jobs: []model.JobKey{fsmtest.Key("a")}})
	if fsm.First(w.Store.Read().Backfills(fsmtest.Key("a"), 0)) != nil {
		t.Fatal("the requests are still in memory")
	}
	same(t, "after the requests have expired", undoneHours(w), []int{3})
	explained, _ := w.state().WhyAt(w.state().Catalog().Job(fsmtest.Key("a")), (midnight + 2*hour).Seconds(), time.UTC)
	if text := strings.Join(explained.Lines, "\n"); !strings.Contains(text, "A heal was requested") || strings.Contains(text, "To run") {
		t.Errorf("the explanation of a healed time is:\n%s", text)
	}
	past := w.state().withPastTimes(catalog.FireQuery{Range: model.Range{From: midnight}, Class: model.Class.IsMishap}, maxTimes)
	same(t, "the count of explanations", undone.OfJob(past.state.View, fsmtest.Key("a"), midnight, w.now, 0).Count(), 1)
	skipped, _ := w.state().ToHeal(MakeUpRequest{Range: model.Range{From: midnight, To: w.now}}, nil)
	same(t, "the skipped times", []int{len(skipped.Jobs[0].Times), skipped.Jobs[0].LeftOut}, []int{1, 1})
}

func TestWhyOmitsAProblemThatWasMadeUp(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	w.now++
	times := []fsm.BackfillJob{{Job: fsmtest.Key("a"), Times: []fsm.BackfillTime{{Time: midnight + hour}}}}
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Jobs: times})
	ref := fsm.First(w.Store.Read().Shards(w.Store.Read().Backfill(fsmtest.Key("a"), midnight+hour).RunID)).Ref()
	w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	w.now += hour / 60
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now,
		ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
	}}})
	if why := strings.Join(w.state().WhyJob(w.state().Catalog().Job(fsmtest.Key("a")), time.UTC).Lines, "\n"); strings.Contains(why, "exit code") {
		t.Errorf("the explanation is:\n%s", why)
	}
}

func TestMakingUpDoesNotLoadAPeriodAgain(t *testing.T) {
	load := hourly("a")
	load.Tasks[0].Args = []string{"${run.task_last_success}"}
	follower := model.JobSpec{Namespace: load.Namespace, Name: "b", After: []string{"a"}, Tasks: hourly("b").Tasks}
	w := newWorld(t, load, follower)
	plan := func(again bool) *MakeUps {
		found, err := w.state().ToMakeUp(MakeUpRequest{Jobs: model.Selector{Name: "a"}, Range: model.Range{From: midnight, To: w.now + 1}, Again: again})
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	w.run("a", model.AttemptSucceeded, 1)
	w.run("a", model.AttemptFailed, 1)
	w.skip("a", model.ReasonMissed, 1)
	same(t, "undecided times before a later success", plan(false).Undecided, 0)

	w.run("a", model.AttemptSucceeded, 1)
	found := plan(false)
	if found.Undecided != 2 || !strings.Contains(found.Listed[0].LeftOut, "would load it again") {
		t.Fatalf("the plan is %+v", found)
	}
	failed, missed := found.Listed[0], found.Listed[1]
	same(t, "the fixes", []string{failed.Fix, missed.Fix}, []string{"rota retry " + failed.RunID + " --mark-done " + load.Tasks[0].Name, ""})
	same(t, "times that --again takes", len(plan(true).Jobs[0].Times), 2)
}
