package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// followerLab has a job a, and a job b that follows it.
type followerLab struct {
	*lab
	// times are those of the successes of a.
	times []model.Time
}

func newFollowerLab(t *testing.T, overlap string, schedules int) *followerLab {
	l := &followerLab{lab: newLab(t)}
	l.node("n1", 1)
	a, b := spec("a", 0), spec("b", schedules)
	a.Timezone, b.After, b.RunOverlap = "Asia/Tokyo", []string{"a"}, overlap
	l.put(a)
	put := model.PutJob{Spec: b, InheritsZone: b.LacksZone(), Next: make([]model.Time, schedules)}
	l.must(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{put}})
	return l
}

func (l *followerLab) upstreamSucceeds(n int) {
	for range n {
		l.now += second
		l.times = append(l.times, l.now)
		l.succeed("a", fmt.Sprint("m", len(l.times)), false)
	}
}

// drain runs b until it has no active run.
func (l *followerLab) drain(fails bool) {
	for {
		runs := slices.Collect(l.view().ActiveRuns(key("b")))
		i := slices.IndexFunc(runs, l.view().ConditionMet)
		if i < 0 {
			return
		}
		work(l.lab, runs[i].ID, map[string]bool{"main/0": fails})
	}
}

// wantLedger compares the rows of b, each as its way of being undone, or else as its result, outcome or "waiting".
func (l *followerLab) wantLedger(want ...string) {
	l.t.Helper()
	v := l.view()
	var got []string
	for f := range v.Fires(key("b")) {
		got = append(got, cmp.Or(UndoneAs(v, f, v.Backfill(key("b"), f.ScheduledAt)), string(f.Result), f.Outcome, "waiting"))
	}
	if !slices.Equal(got, want) {
		l.t.Fatalf("the ledger has %q, want %q", got, want)
	}
	checkInvariants(l.t, v)
}

func TestAPauseHoldsARunForEachTimeOfAFollower(t *testing.T) {
	for _, overlap := range []string{"", model.OverlapForbid, model.OverlapQueue} {
		l := newFollowerLab(t, overlap, 0)
		l.pause("b", true)
		l.upstreamSucceeds(MaxQueuedRuns + 2)
		l.wantLedger(append(slices.Repeat([]string{"waiting"}, MaxQueuedRuns), model.OutcomeSkipped, model.OutcomeSkipped)...)
		if got := l.view().Stats(key("b")).MissedAt; got != l.times[MaxQueuedRuns+1] {
			t.Errorf("overlap %q: the job has missed %s, want the last time beyond the limit", overlap, got)
		}
		l.pause("b", false)
		l.drain(false)
		l.wantLedger(append(slices.Repeat([]string{"succeeded"}, MaxQueuedRuns), model.OutcomeSkipped, model.OutcomeSkipped)...)
		if got := l.view().Stats(key("b")).MissedAt; got != 0 {
			t.Errorf("overlap %q: the job still misses %s after the make-ups", overlap, got)
		}
	}
}

func TestABusyFollowerSkipsTimesOnlyIfItsFileForbidsOverlaps(t *testing.T) {
	l := newFollowerLab(t, model.OverlapForbid, 0)
	l.upstreamSucceeds(3)
	l.drain(false)
	l.wantLedger("succeeded", "skipped", "succeeded")
	if l.view().Stats(key("b")).MissedAt != 0 {
		t.Error("the skipped time counts as missed")
	}

	l = newFollowerLab(t, "", 1)
	l.upstreamSucceeds(3)
	l.drain(false)
	l.wantLedger("succeeded", "succeeded", "succeeded")
}

func TestAFollowerRunsForEachTimeOfABackfill(t *testing.T) {
	l := newFollowerLab(t, model.OverlapForbid, 0)
	l.now += 10 * second
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, second, 2*second, 3*second)
	for range 3 {
		l.endOldest(model.AttemptSucceeded)
	}
	l.drain(false)
	l.wantLedger("succeeded", "succeeded", "succeeded")
}

func TestAFailedTimeOfAFollowerIsMadeUp(t *testing.T) {
	l := newFollowerLab(t, model.OverlapForbid, 0)
	l.upstreamSucceeds(1)
	l.drain(true)
	failed := l.runsOf("b")[0]
	l.upstreamSucceeds(1)
	l.drain(false)
	l.wantLedger(model.UndoneFailed, "succeeded")

	l.healUndone("b", l.times...)
	again := First(l.view().ActiveRuns(key("b")))
	if again.FireTime() != l.times[0] || again.RunTime() != failed.RunTime() || again.InheritedZone != "Asia/Tokyo" || again.UpstreamRunID != "m1" || again.ScheduledTime() != 0 {
		t.Errorf("the run %+v makes up for %+v", again, failed)
	}
	l.upstreamSucceeds(2) // these times wait for the made-up run
	l.drain(false)
	for _, at := range l.times {
		if v := l.view(); LatestRun(v.Fire(key("b"), at), v.Backfill(key("b"), at)).Result != model.RunSucceeded {
			t.Errorf("the time %s is not done", at)
		}
	}
}

func TestARetryCountsForTheTimeOfAFollower(t *testing.T) {
	l := newFollowerLab(t, "", 0)
	l.upstreamSucceeds(1)
	l.drain(true)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("b"), RetryOf: l.runsOf("b")[0].ID})
	l.drain(false)
	l.wantLedger("succeeded")
}

func TestAFollowerHasOneTimeForEachDay(t *testing.T) {
	l := newDayLab(t, model.AfterSameDay, "")
	for i, fails := range []bool{true, false} {
		for _, job := range []string{"a", "b"} {
			l.now = 100*second + model.Time(i)*second
			l.succeed(job, fmt.Sprint(job, i), false)
			l.date()
		}
		work(l.lab, First(l.view().ActiveRuns(key("c"))).ID, map[string]bool{"main/0": fails})
	}
	if rows := slices.Collect(l.view().Fires(key("c"))); len(rows) != 1 || rows[0].Result != model.RunSucceeded {
		t.Errorf("the day has %d rows, the first of which is %+v", len(rows), rows[0])
	}
	checkInvariants(t, l.view())
}

func TestANotifiedRunWithParamsIsNotMadeUpWithOthers(t *testing.T) {
	l := newFollowerLab(t, "", 0)
	b := spec("b", 0)
	b.Params = []model.Param{{Name: "customer", Default: new("all")}}
	l.put(b)
	for i, params := range []map[string]string{{"customer": "x"}, {"customer": "y"}, nil} {
		id := fmt.Sprint("n", i)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("b"), Notified: true, Upstream: "gone", UpstreamAt: second, Params: params})
		l.drain(true)
		if queued := l.healUndone("b", l.view().Run(id).FireTime()); (queued == 1) != (params == nil) {
			t.Errorf("with params %v, heal has queued %d times", params, queued)
		}
	}
	if n := count(l.view().Fires(key("b"))); n != 3 {
		t.Errorf("%d rows for three sets of params", n)
	}
}

func TestAnOldTimeOfAFollowerDoesNotReplaceANewerOne(t *testing.T) {
	older := &model.Run{Trigger: model.TriggerAfter, UpstreamAt: second, FollowedAt: second}
	newer := &model.Run{Trigger: model.TriggerAfter, UpstreamAt: 2 * second, FollowedAt: 2 * second}
	if older.DoesWorkOf(newer) || !newer.DoesWorkOf(older) {
		t.Error("only the newer run may replace the other one")
	}
}

func TestARestoreKeepsTheHeldTimesOfAFollower(t *testing.T) {
	old := newFollowerLab(t, "", 0)
	old.pause("b", true)
	old.upstreamSucceeds(2)
	for catchUp, want := range map[bool]string{false: model.UndoneMissed, true: "succeeded"} {
		l := &followerLab{lab: labWithNodes(t)}
		l.now = old.now + minute
		l.mustRestore(old.backedUp(), model.RestoreOptions{CatchUp: catchUp})
		l.pause("b", false)
		l.drain(false)
		l.wantLedger(want, want)
	}
}

func TestARestoreLeavesAGapForTheSuccessesSinceTheBackup(t *testing.T) {
	old := newFollowerLab(t, "", 0)
	l := labWithNodes(t)
	l.now = old.now + minute
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	if f := First(l.store.Read().FollowerGaps()); f == nil || f.GapFrom > old.now || f.GapUntil < old.now+minute {
		t.Errorf("the gap is %+v", f)
	}
}

func TestAnUpdateRecordsAndWithdrawsAPassedTime(t *testing.T) {
	l := &followerLab{lab: newLab(t)}
	l.put(spec("b", 1))
	for i, want := range [][]string{{model.UndoneMissed}, nil} {
		put := model.PutJob{Spec: spec("b", 2+i), Next: make([]model.Time, 2+i), Passed: []model.PassedTime{{Time: l.now - second, Undo: i == 1}}}
		l.must(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{put}})
		l.wantLedger(want...)
	}
}
