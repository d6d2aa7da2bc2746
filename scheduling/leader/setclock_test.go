package leader

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestSetClockTakesEveryLeaseFirst: nothing is proposed while a node may have a lease, none
// counts before its node knows the change, and nobody is taken for silent meanwhile.
func TestSetClockTakesEveryLeaseFirst(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.register("n2", 1, 100) // is not heard of before
		w.open("n1")
		l := w.leader()
		done := make(chan uint64, 1)
		go func() {
			_, index, err := l.SetClock(context.Background(), fsm.SetClock{Correction: model.Duration(time.Hour)}, 0)
			if err != nil {
				t.Error(err)
			}
			done <- index
		}()
		w.after(w.timing.leaseExpiry() - time.Millisecond)
		g := w.beat("n1")
		answered, _ := w.leases.Contact("n1")
		if _, ready := w.leases.Ready("n1"); g.OK || !g.Contact || ready || answered != w.mono() || w.proposed(model.OpSetClock) != 0 {
			t.Errorf("before the leases have lapsed: grant %+v, ready %v, contact %s ago", g, ready, time.Duration(w.mono()-answered))
		}
		if _, _, err := l.SetClock(context.Background(), fsm.SetClock{}, 0); !errors.Is(err, model.ErrConflict) {
			t.Errorf("a second change at the same time: %v", err)
		}
		index := <-done
		for _, id := range []string{"n1", "n2"} {
			if g := w.beat(id); !g.OK || g.Floor < index {
				t.Errorf("%s is granted %+v, the change is at %d", id, g, index)
			}
		}
		if off := time.Until(w.now().Time()); off.Round(time.Millisecond) != time.Hour {
			t.Errorf("cluster time is off by %s", off)
		}
	})
}

// TestSetClockEndsWithItsTerm: the next one, of the same leader, has granted leases by the time that
// the old ones have lapsed.
func TestSetClockEndsWithItsTerm(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		time.AfterFunc(w.timing.leaseExpiry()/2, func() { w.open("n1") })
		_, _, err := w.leader().SetClock(context.Background(), fsm.SetClock{Correction: 1}, 0)
		if !errors.Is(err, model.ErrConflict) || w.proposed(model.OpSetClock) != 0 {
			t.Errorf("cluster time is set while a node has a lease: %v", err)
		}
	})
}

// TestSetClockOfUnknownFate: nobody gets a lease from a leader that does not know which time
// holds, and another has to lead.
func TestSetClockOfUnknownFate(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		w.fault = func(model.Opcode) fault { return unknownDropped }
		l := w.leader()
		handed := 0
		l.StepDown = func(context.Context) error {
			if handed++; handed < 3 {
				return errors.New("nobody to take it")
			}
			return nil
		}
		if _, _, err := l.SetClock(context.Background(), fsm.SetClock{Correction: 1}, 0); !errors.Is(err, model.ErrUnknownFate) {
			t.Errorf("answered %v", err)
		}
		if g := w.beat("n1"); g.OK || handed != 3 {
			t.Errorf("granted %+v, handed on at try %d", g, handed)
		}
		w.open()
		if g := w.beat("n1"); !g.OK {
			t.Error("no lease in the next term")
		}
	})
}

// TestPassedDueTimes: each due time that a change passes over has its outcome, by the job's
// policy unless nothing is to run; what the plan said is what happens.
func TestPassedDueTimes(t *testing.T) {
	for _, skip := range []bool{false, true} {
		bubble(t, func(w *world) {
			w.register("n1", 1, 1000)
			w.open("n1")
			l := w.leader()
			defer w.lead(l.commitFires, l.placeShards, w.node("n1"), w.beating("n1"))()
			var specs []model.JobSpec
			for _, policy := range []string{model.MisfireSkip, model.MisfireAll, ""} {
				s := every(time.Minute)
				s.Misfire = policy
				specs = append(specs, specOf("policy-"+policy, s))
			}
			w.put(specs...)
			from := w.now()
			w.after(90 * time.Second)
			ran := func() (n int) {
				w.mu.Lock()
				defer w.mu.Unlock()
				for _, starts := range w.starts {
					n += starts
				}
				return n
			}
			before := ran()
			plan := PlanClock(w.store.Read(), w.now(), w.now().Add(model.Duration(time.Hour)), skip, false)
			if _, _, err := l.SetClock(context.Background(), fsm.SetClock{Correction: model.Duration(time.Hour), Skip: skip}, 0); err != nil {
				t.Fatal(err)
			}
			w.after(15 * time.Second)
			want := map[bool]int{false: 11, true: 0}[skip] // ten by "all", one by the default
			if n := ran() - before; n != want || plan.Runs != want || plan.DueTimes != 180 {
				t.Errorf("skip %v: %d runs were made, want %d; planned %+v", skip, n, want, plan)
			}
			for i := range specs {
				if n := w.checkFires(&specs[i], from, w.now()); n < 61 {
					t.Errorf("%d due times", n)
				}
			}
		})
	}
}

// TestPlanOfAStepBack counts what comes again since the job is there.
func TestPlanOfAStepBack(t *testing.T) {
	bubble(t, func(w *world) {
		w.after(time.Hour)
		w.put(specOf("old", every(time.Minute)))
		w.after(10 * time.Minute)
		w.put(specOf("young", every(time.Minute)), specOf("rare", every(24*time.Hour)))
		w.after(5 * time.Minute)
		for repeat, runs := range map[bool]int{false: 0, true: 20} {
			plan := PlanClock(w.store.Read(), w.now(), w.now().Add(-model.Duration(2*time.Hour)), false, repeat)
			if plan.DueTimes != 20 || plan.Runs != runs || len(plan.Jobs) != 2 || len(plan.Jobs[0].First) != maxPlannedTimes {
				t.Errorf("repeat %v: %+v", repeat, plan)
			}
		}
	})
}

// TestLoopsForgetTheClockBefore: what a loop has put off by a clock that was ahead is not put
// off for years.
func TestLoopsForgetTheClockBefore(t *testing.T) {
	bubble(t, func(w *world) {
		w.put(specOf("j", every(time.Second)))
		f := &firer{Leader: w.leader(), broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
		k := scheduleKey{key("j"), 1, 0}
		f.broken[k] = w.now().Add(model.Duration(brokenPause))
		w.apply(model.OpSetClock, fsm.SetClock{At: w.now(), Correction: -model.Duration(10 * 365 * 24 * time.Hour)})
		if decisions, _ := f.collect(w.store.Watch()); len(decisions) != 1 {
			t.Errorf("decided %+v", decisions)
		}
	})
}

// TestLeaderWarnsOfClusterTime once, and only if most nodes agree.
func TestLeaderWarnsOfClusterTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		for _, id := range []string{"n1", "n2", "n3"} {
			w.register(id, 1, 100)
		}
		w.open("n1", "n2", "n3")
		l := w.leader()
		w.leases.ObserveClock("n1", time.Hour)
		if l.warnOfTime(false) {
			t.Error("by one clock of three")
		}
		w.leases.ObserveClock("n2", time.Hour+100*time.Millisecond)
		if !l.warnOfTime(false) {
			t.Error("not by two")
		}
		w.apply(model.OpSetClock, fsm.SetClock{At: w.now(), Correction: model.Duration(time.Hour)})
		if l.warnOfTime(true) {
			t.Error("still, once it was put right")
		}
	})
}
