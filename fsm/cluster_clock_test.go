package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// setClock moves cluster time, and the author's with it, by some seconds.
func (a *author) setClock() (model.Opcode, any) {
	was := a.store.Clock().Correction
	cmd := SetClock{At: a.now, By: "author", Was: was, Correction: was + model.Duration(a.rng.IntN(60)-20)*model.Duration(second), Skip: a.rng.IntN(4) == 0}
	a.now = a.now.Add(cmd.Correction - was)
	return model.OpSetClock, cmd
}

const (
	hour     = model.Duration(3600 * second)
	tenYears = 87_660 * hour
)

// steps are changes of cluster time, the small and the great, either way.
var steps = []model.Duration{hour, -hour, tenYears, -tenYears}

// atStep runs a test for each step, in a cluster that is fifteen years old.
func atStep(t *testing.T, test func(t *testing.T, l *lab, by model.Duration)) {
	for _, by := range steps {
		t.Run(by.String(), func(t *testing.T) {
			l := newLab(t)
			l.now = start.Add(3 * tenYears / 2)
			l.node("n1", 1)
			test(t, l, by)
			checkInvariants(t, l.view())
		})
	}
}

// setClock moves cluster time, and the lab's with it.
func (l *lab) setClock(by model.Duration, repeat bool) {
	l.t.Helper()
	was := l.store.Clock().Correction
	l.must(model.OpSetClock, SetClock{At: l.now, By: "ann", Was: was, Correction: was + by, Repeat: repeat})
	l.now = l.now.Add(by)
}

// next moves a cursor that was rewound to the next multiple of ten seconds.
func (l *lab) next(job string) {
	l.t.Helper()
	k := key(job)
	if cur := l.view().cursor(k, 0); cur.Rewound {
		l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{{
			Job: k, Version: cur.Version, Instant: cur.Next, Next: (cur.Next/(10*second) + 1) * 10 * second, Skip: model.ReasonSuperseded,
		}}}))
	}
}

// TestSetClockLeavesWhatIsUnderWay: deadlines, retries and drains have as long to go as
// before, and so has a fire that is committed ahead.
func TestSetClockLeavesWhatIsUnderWay(t *testing.T) {
	atStep(t, func(t *testing.T, l *lab, by model.Duration) {
		s := spec("bounded", 1)
		s.Timeout, s.ExpectedDuration, s.Schedules[0].StartDeadline = model.Duration(60*second), model.Duration(30*second), model.Duration(5*second)
		l.put(s)
		run := l.fired("bounded", on("n1"))
		l.now += 10 * second
		l.took(l.report(l.gate(run), ReportStarted, ""))
		ahead := l.fired("bounded", on("n1"))
		l.must(model.OpDrainNode, DrainNode{At: l.now, ID: "n1", Status: model.NodeDraining, EvictAt: l.now + 20*second})
		before, waits := l.view().Run(run.ID), l.view().Run(ahead.ID)
		l.setClock(by, false)
		v := l.view()
		now, then := v.Run(run.ID), v.Run(ahead.ID)
		if now.Deadline != before.Deadline.Add(by) || now.SlowAt != before.SlowAt.Add(by) || now.StartedAt != before.StartedAt.Add(by) {
			t.Errorf("the run was %+v, is %+v", before, now)
		}
		if then.NotBefore != waits.NotBefore.Add(by) || then.StartDeadline != waits.StartDeadline.Add(by) || then.ScheduledAt != waits.ScheduledAt {
			t.Errorf("the fire ahead was %+v, is %+v", waits, then)
		}
		if n := v.Node("n1"); n.EvictAt != l.now+20*second {
			t.Errorf("the drain ends %s from now", n.EvictAt.Sub(l.now))
		}
		l.now += second
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		if r := l.view().Run(run.ID); r.State != model.RunSucceeded || r.EndedAt.Sub(r.StartedAt).Seconds() != 1 {
			t.Errorf("it ended as %+v", r)
		}
	})
}

// TestSetBackRunsNothingTwice, even once the ledger has forgotten what ran; unless somebody
// asks for that.
func TestSetBackRunsNothingTwice(t *testing.T) {
	for _, repeat := range []bool{false, true} {
		l := newLab(t)
		l.node("n1", 1)
		s := spec("j", 1)
		s.History.Runs = 1 // of the ledger ten are kept
		l.put(s)
		for range 20 {
			run := l.fired("j", on("n1"))
			l.now += 10 * second
			l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		}
		l.setClock(-model.Duration(150*second), repeat)
		checkInvariants(t, l.view())
		l.next("j")
		again := 0
		for range 17 {
			if run, err := l.decide("j", on("n1")); err == nil && run != nil && !run.State.Ended() {
				again++
				l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
			}
			l.now += 10 * second
		}
		want := map[bool]int{false: 1, true: 17}[repeat] // sixteen of them came before
		if again != want {
			t.Errorf("repeat %v: %d of 17 due times ran, want %d", repeat, again, want)
		}
	}
}

// passed is a lab in which cluster time was set an hour ahead and half an hour back: none of the due
// times in between ran, and one row of the ledger stands for all but the last, which is returned.
func passed(t *testing.T) (l *lab, last *model.Fire) {
	t.Helper()
	l = newLab(t)
	l.now = start.Add(tenYears)
	l.node("n1", 1)
	l.put(spec("j", 1))
	l.setClock(hour, false)
	cur := l.view().cursor(key("j"), 0)
	d := FireDecision{Job: key("j"), Version: cur.Version, Instant: cur.Next, Until: l.now - 10*second, Count: 359, Next: l.now, Skip: model.ReasonMissed}
	l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{d}}))
	d.Instant, d.Until, d.Count, d.Next = l.now, 0, 0, l.now+10*second
	l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{d}}))
	l.setClock(-hour/2, false)
	l.next("j")
	return l, l.view().Fire(key("j"), d.Instant)
}

// TestPassedOverAndSetBack: what has its outcome, though it never ran, has no other when its time
// comes after all.
func TestPassedOverAndSetBack(t *testing.T) {
	l, _ := passed(t)
	l.now += 10 * second
	if run, err := l.decide("j", on("n1")); err != nil || (run != nil && !run.State.Ended()) {
		t.Errorf("a due time that was skipped runs: %+v, %v", run, err)
	}
}

// TestRepeatOfOneStretch: only what that change brings a second time runs again, and only its outcomes
// are replaced.
func TestRepeatOfOneStretch(t *testing.T) {
	l, last := passed(t)
	l.now += second
	for _, by := range []model.Duration{1, -1} { // as that to the clocks of most nodes is
		l.setClock(by, true)
		l.next("j")
		if l.view().Fire(key("j"), last.ScheduledAt) == nil {
			t.Errorf("%s: an outcome is lost", by)
		}
		l.now += 10 * second
		if run, err := l.decide("j", on("n1")); err != nil || (run != nil && !run.State.Ended()) {
			t.Errorf("%s: a due time that it did not reach runs: %+v, %v", by, run, err)
		}
	}
	until := l.now
	l.setClock(-hour, true)
	l.next("j")
	if rest := l.view().Fire(key("j"), until+1); rest == nil || rest.Until != last.ScheduledAt-10*second {
		t.Errorf("the row that stood for later due times too is %+v", rest)
	}
	if run := l.fired("j", on("n1")); run.State.Ended() {
		t.Errorf("what comes again does not run: %+v", run)
	}
	checkInvariants(t, l.view())
}

// TestFirstClockAheadByYears: once it is right, what is due runs, and its outcomes are kept
// although those from before stand behind them.
func TestFirstClockAheadByYears(t *testing.T) {
	l := newLab(t)
	l.now = start.Add(3 * tenYears / 2)
	l.node("n1", 1)
	s := spec("j", 1)
	s.History.Runs = 1
	l.put(s)
	round := func() model.Time {
		run := l.fired("j", on("n1"))
		l.now += 10 * second
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		return run.ScheduledAt
	}
	for range 20 {
		round()
	}
	l.setClock(-tenYears, false)
	l.next("j")
	var since []model.Time
	for range 12 {
		since = append(since, round())
		for _, at := range since[max(0, len(since)-9):] { // of the ten that are kept
			if f := l.view().Fire(key("j"), at); f == nil || f.Outcome != model.OutcomeRan {
				t.Fatalf("after %d runs the outcome at %s is %+v", len(since), at, f)
			}
		}
	}
	checkInvariants(t, l.view())
}

// TestHistoryOutlivesTheClock: a change of cluster time makes no history old, and none young
// for ever.
func TestHistoryOutlivesTheClock(t *testing.T) {
	atStep(t, func(t *testing.T, l *lab, by model.Duration) {
		l.put(withAgeLimit(spec("j", 1)))
		run := l.fired("j", on("n1"))
		l.now += 10 * second
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		l.setClock(by, false)
		kept := func() bool {
			l.must(model.OpPruneHistory, PruneHistory{At: l.now, Jobs: []model.JobKey{key("j")}})
			return l.view().Run(run.ID) != nil && l.view().Fire(key("j"), run.ScheduledAt) != nil
		}
		if !kept() {
			t.Error("the run is forgotten at once")
		}
		l.now = l.now.Add(model.DefaultHistoryAge + 2*hour)
		if kept() {
			t.Error("the run is never forgotten")
		}
	})
}

// TestCommandsOfTheClockBefore are refused: their times would be wrong by as much as the
// clock was.
func TestCommandsOfTheClockBefore(t *testing.T) {
	l := newLab(t)
	l.put(spec("j", 0))
	late := l.encode(model.OpStartRun, StartRun{At: l.now, ID: "r", Job: key("j")})
	l.setClock(hour, false)
	l.index++
	if r := l.store.Apply(&raft.Log{Index: l.index, Type: raft.LogCommand, Data: late}).(Result); !errors.Is(r.Err, ErrClockSet) {
		t.Errorf("answered %+v", r)
	}
	snap, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	copied := restored(t, snapshotBytes(t, snap))
	if fmt.Sprint(copied.store.Clock()) != fmt.Sprint(l.store.Clock()) {
		t.Errorf("restored %+v", copied.store.Clock())
	}
}

func TestSetClockRefuses(t *testing.T) {
	l := newLab(t)
	l.setClock(hour, false)
	for want, cmd := range map[error]SetClock{
		model.ErrConflict: {At: l.now, Correction: 2 * hour},
		model.ErrInvalid:  {At: l.now, Was: hour, Correction: -hour},
	} {
		if r := l.apply(model.OpSetClock, cmd); !errors.Is(r.Err, want) {
			t.Errorf("%+v: %v, want %v", cmd, r.Err, want)
		}
	}
}

// TestRestoreAfterTheClockWasSet: what this cluster has decided by a wrong clock says nothing of
// the jobs that come from a backup.
func TestRestoreAfterTheClockWasSet(t *testing.T) {
	atStep(t, func(t *testing.T, l *lab, by model.Duration) {
		old := newLab(t)
		old.now = l.now.Add(by - hour)
		old.put(spec("j", 1))
		for range 20 { // the jobs of the backup are older, by its log, than the change of the clock
			l.must(model.OpPruneHistory, PruneHistory{At: l.now})
		}
		l.setClock(by, false)
		r := l.apply(model.OpStageBackup, StageBackup{"b", 0, old.backedUp()})
		l.took(r.Err)
		restore := l.encode(model.OpRestoreBackup, RestoreBackup{At: l.now, ID: "b", Pieces: 1, RestoreOptions: model.RestoreOptions{CatchUp: true}})
		l.setClock(hour, false)
		if r := l.entry(restore).(Result); !errors.Is(r.Err, ErrClockSet) {
			t.Errorf("a restore by the clock before: %+v", r)
		}
		l.must(model.OpRestoreBackup, RestoreBackup{At: l.now, ID: "b", Pieces: 1, RestoreOptions: model.RestoreOptions{CatchUp: true}})
		l.fired("j", on("n1"))
	})
}

// TestRestoreFromAClockAhead: the jobs go on by the time of the new cluster, and what had run by then
// does not run again.
func TestRestoreFromAClockAhead(t *testing.T) {
	for _, ahead := range []model.Duration{hour, tenYears} {
		old := newLab(t)
		old.now = start.Add(3*tenYears/2 + ahead - hour/2)
		old.node("n1", 1)
		old.put(spec("j", 1))
		ran := old.fired("j", on("n1")).ScheduledAt
		old.now = old.now.Add(hour / 2)
		l := newLab(t)
		l.now = old.now.Add(-ahead)
		l.node("n1", 1)
		l.mustRestore(old.backedUp(), model.RestoreOptions{})
		l.next("j")
		l.now += 10 * second
		run := l.fired("j", on("n1"))
		if soon := run.ScheduledAt <= l.now+10*second; !soon || run.ScheduledAt == ran {
			t.Errorf("%s ahead: at %s the next run is due at %s", ahead, l.now, run.ScheduledAt)
		}
	}
}

// TestRestoreOfAClusterThatWasSetBack: the outcomes of what is due now are kept, although those
// from before stand behind them.
func TestRestoreOfAClusterThatWasSetBack(t *testing.T) {
	old := newLab(t)
	old.now = start.Add(3 * tenYears / 2)
	old.node("n1", 1)
	s := spec("j", 1)
	s.History.Runs = 1
	old.put(s)
	round := func(l *lab) *model.Run {
		run := l.fired("j", on("n1"))
		l.now += 10 * second
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		return run
	}
	for range 20 {
		round(old)
	}
	old.setClock(-tenYears, false)
	old.next("j")
	l := newLab(t)
	l.now = old.now
	l.node("n1", 1)
	l.mustRestore(old.backedUp(), model.RestoreOptions{CatchUp: true})
	first := round(l)
	round(l)
	if l.view().Fire(key("j"), first.ScheduledAt) == nil {
		t.Errorf("the outcome at %s is forgotten", first.ScheduledAt)
	}
}

// TestSetBackAfterARestore: what was due before the restore was left out; what comes from then
// on is not.
func TestSetBackAfterARestore(t *testing.T) {
	l := newLab(t)
	l.now = start.Add(3 * tenYears / 2)
	l.put(spec("j", 1))
	var backup bytes.Buffer
	if err := l.view().WriteBackup(&backup, model.BackupHeader{CreatedAt: l.now}); err != nil {
		t.Fatal(err)
	}
	l.must(model.OpStageBackup, StageBackup{"b", 0, backup.Bytes()})
	l.must(model.OpRestoreBackup, RestoreBackup{At: l.now, ID: "b", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
	l.node("n1", 1)
	l.setClock(-tenYears, false)
	l.next("j")
	l.fired("j", on("n1"))
}

func TestRepeatingTooManyOutcomesIsRefused(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 1))
	l.put(spec("b", 1))
	var times []model.Time
	for range 3 {
		times = append(times, l.fired("a", nil).ScheduledAt)
		l.fired("b", nil)
	}
	for _, c := range []struct {
		to, now model.Time
		want    string
	}{{times[0], times[2], "invalid"}, {times[1], times[2], ""}, {times[0], times[1], ""}} {
		if err := l.view().CheckRepeat(c.to, c.now, 4); (err == nil) != (c.want == "") || err != nil && sentinel(err) != c.want {
			t.Errorf("repeating %s to %s with a limit of 4: got %v, want %q", c.to, c.now, err, c.want)
		}
	}
}
