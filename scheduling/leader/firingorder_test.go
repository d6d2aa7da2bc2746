package leader

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// outcomes returns what became of a job's instants, by their distance from base.
func (w *world) outcomes(job string, base model.Time) map[time.Duration]string {
	out := map[time.Duration]string{}
	for f := range w.store.Read().Fires(key(job)) {
		out[f.ScheduledAt.Sub(base)] = f.Outcome + f.Reason
	}
	return out
}

// leadFor has n1 lead, and do all the work, for that long.
func (w *world) leadFor(d time.Duration) {
	l := w.leader()
	w.open("n1")
	stop := w.lead(l.commitFires, l.placeShards, w.beating("n1"), w.node("n1"))
	w.after(d)
	stop()
}

// TestSharedInstant: an instant that several schedules of a job share runs if one of them
// wants it, in whatever order they stand in the file.
func TestSharedInstant(t *testing.T) {
	for name, order := range map[string][2]int{"blackout first": {0, 1}, "blackout second": {1, 0}} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				w.open("n1")
				base := w.now() - w.now()%model.Time(10*time.Second)
				frequent := every(10 * time.Second)
				frequent.Blackout = []model.Blackout{{From: base.Add(20e9), To: base.Add(60e9)}}
				special := model.Schedule{At: []model.Time{base.Add(30e9)}, Overlap: model.OverlapAllow}
				both := []model.Schedule{frequent, special}
				w.put(specOf("sync", both[order[0]], both[order[1]]))
				l := w.leader()
				stop := w.lead(l.commitFires, l.placeShards, w.beating("n1"), w.node("n1"))
				w.after(62 * time.Second)
				stop()
				got := w.outcomes("sync", base)
				for at, want := range map[time.Duration]string{20e9: "skippedblackout", 30e9: "ran", 40e9: "skippedblackout", 60e9: "ran"} {
					if got[at] != want {
						t.Errorf("after %s: %q, want %q", at, got[at], want)
					}
				}
			})
		})
	}
}

// After an update, one schedule waits until a node has given back a fire of the old version. Another schedule must not
// skip a later time meanwhile, because the first may request a run for it.
func TestSharedInstantWhileAScheduleWaits(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100) // it holds the fire and does not answer
		first, shared := w.now().Add(60e9), w.now().Add(61e9)
		w.put(specOf("j", model.Schedule{At: []model.Time{first}}))
		defer w.firing()()
		w.after(58 * time.Second)
		dark := model.Schedule{At: []model.Time{shared}, Blackout: []model.Blackout{{From: first, To: shared.Add(60e9)}}}
		w.put(specOf("j", model.Schedule{At: []model.Time{first, shared}}, dark))
		w.after(time.Second)
		for s := range w.store.Read().Held() {
			w.report("n1", fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportNever})
		}
		w.after(time.Second / 2)
		if f := w.store.Read().Fire(key("j"), shared); f == nil || f.RunID == "" {
			t.Errorf("the shared time has no run: %+v", f)
		}
	})
}

func TestAWaitingScheduleDoesNotDelayTheRunsOfAnother(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100) // it holds the fire and never answers
		first, skipped, later := w.now().Add(60e9), w.now().Add(61e9), w.now().Add(63e9)
		waiting := model.Schedule{At: []model.Time{first}}
		w.put(specOf("j", waiting))
		defer w.firing()()
		w.after(58 * time.Second)
		w.put(specOf("j", waiting, model.Schedule{At: []model.Time{skipped, later}, Blackout: []model.Blackout{{From: first, To: skipped.Add(1e9)}}}))
		w.after(4 * time.Second)
		if f := w.store.Read().Fire(key("j"), later); f == nil || f.RunID == "" {
			t.Errorf("the time after the blackout has no run: %+v", f)
		}
	})
}

// waitingSchedule applies a job with the given schedules, 58 seconds after the start. It adds a schedule that cannot be
// decided from second 60 on, because a silent node holds its fire of an earlier version.
func (w *world) waitingSchedule(others ...model.Schedule) *firer {
	w.register("n1", 1, 100)
	waiting := model.Schedule{At: []model.Time{w.now().Add(60e9)}}
	w.put(specOf("j", waiting))
	stop := w.firing()
	w.after(58 * time.Second)
	stop()
	w.put(specOf("j", append(others, waiting)...))
	return &firer{Leader: w.leader(), broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
}

// darkAt returns a schedule whose only time is in a blackout.
func darkAt(at model.Time) model.Schedule {
	return model.Schedule{At: []model.Time{at}, Blackout: []model.Blackout{{From: at, To: at.Add(1e9)}}}
}

func TestAWaitingSkipDoesNotHoldBackAThirdSchedule(t *testing.T) {
	bubble(t, func(w *world) {
		skipped, later := w.now().Add(61e9), w.now().Add(62e9)
		decisions, _ := w.waitingSchedule(darkAt(skipped), model.Schedule{At: []model.Time{later}}).collect(w.store.Read())
		if len(decisions) != 1 || decisions[0].Instant != later {
			t.Errorf("the decisions are %+v, want only the run at %s", decisions, later)
		}
	})
}

func TestAWaitingSkipIsDecidedAtItsTimeBesideABrokenSchedule(t *testing.T) {
	bubble(t, func(w *world) {
		broken, skipped := w.now().Add(59e9), w.now().Add(61e9)
		f := w.waitingSchedule(model.Schedule{At: []model.Time{broken}}, darkAt(skipped))
		w.after(broken.Sub(w.now()))
		w.store.Read().Version(key("j"), 2).Spec().Schedules[0].Timezone = "Nowhere/Unknown" // as if the zone had been removed
		decisions, wake := f.collect(w.store.Read())
		if len(f.broken) != 1 || len(decisions) != 0 || wake != skipped {
			t.Errorf("%d broken schedules, decisions %+v, next pass at %s, want it at %s", len(f.broken), decisions, wake, skipped)
		}
	})
}

// TestSharedInstantMissed: a schedule whose misfire policy makes up for an instant does
// so, although another one that is due then lets it go.
func TestSharedInstantMissed(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		base := w.now()
		minutely := every(time.Minute)
		minutely.Misfire = model.MisfireSkip
		w.put(specOf("j", minutely, every(time.Hour)))
		w.after(62 * time.Minute) // nobody leads
		w.leadFor(20 * time.Second)
		ran := map[time.Duration]string{}
		for at, outcome := range w.outcomes("j", base) {
			if outcome != "skippedmissed" {
				ran[at] = outcome
			}
		}
		if diff := cmp.Diff(map[time.Duration]string{time.Hour: "ran"}, ran); diff != "" {
			t.Errorf("what ran of 62 minutes (-want +got):\n%s", diff)
		}
	})
}

// TestRowOfManyBesideARun: where the first of the many instants that one row stands for
// belongs to another schedule's run, the row stands for the others.
func TestRowOfManyBesideARun(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		base := w.now()
		secondly := every(time.Second)
		secondly.Misfire = model.MisfireSkip
		w.put(specOf("j", secondly, model.Schedule{At: []model.Time{base.Add(1e9)}}))
		w.after(3000 * time.Second) // nobody leads
		w.leadFor(2 * time.Second)
		if got := w.outcomes("j", base)[time.Second]; got != "ran" {
			t.Errorf("the instant that both share: %q", got)
		}
		missed := w.store.Read().Stats(key("j")).Skipped[model.ReasonMissed]
		if missed != 2999 {
			t.Errorf("%d instants were missed, want 2999", missed)
		}
	})
}

// TestCatchUpWaitsForABlackout: a missed instant is not made up for within a blackout, and
// not after its deadline.
func TestCatchUpWaitsForABlackout(t *testing.T) {
	for name, c := range map[string]struct {
		deadline time.Duration
		want     string
	}{"in time": {0, "ran"}, "too late": {time.Hour, "skippedmissed"}} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				base := w.now()
				s := model.Schedule{At: []model.Time{base.Add(55 * 60e9)}, StartDeadline: model.Duration(c.deadline)}
				end := base.Add(180 * 60e9)
				s.Blackout = []model.Blackout{{From: base.Add(60 * 60e9), To: base.Add(120 * 60e9)}, {From: base.Add(110 * 60e9), To: end}}
				w.put(specOf("j", s))
				w.after(90 * time.Minute) // nobody leads
				w.leadFor(91 * time.Minute)
				if got := w.outcomes("j", base)[55*time.Minute]; got != c.want {
					t.Errorf("the instant is %q, want %q", got, c.want)
				}
				for r := range w.store.Read().Runs(key("j")) {
					if r.StartedAt < end {
						t.Errorf("it started at %s, the blackout ends at %s", r.StartedAt, end)
					}
				}
			})
		})
	}
}

// TestPauseThroughAnOutage: what a paused job would have done while nobody led was paused,
// not missed, and nobody is told.
func TestPauseThroughAnOutage(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		base := w.now()
		sch := every(time.Minute)
		sch.StartDeadline = model.Duration(20 * time.Second)
		s := specOf("p", sch)
		s.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: []string{model.EventMissed}, URL: "http://127.0.0.1:1/"}}
		w.put(s)
		w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: key("p"), Paused: true})
		w.after(2*time.Minute + 30*time.Second) // nobody leads
		w.leadFor(5 * time.Second)
		want := map[time.Duration]string{time.Minute: "skippedpaused", 2 * time.Minute: "skippedpaused"}
		if diff := cmp.Diff(want, w.outcomes("p", base)); diff != "" {
			t.Errorf("outcomes (-want +got):\n%s", diff)
		}
		for n := range w.store.Read().Notifications(0) {
			t.Errorf("somebody is told: %s at %s", n.Name, n.ScheduledAt)
		}
	})
}

// TestSharedInstantInABlackout: of two schedules that want to make up for an instant, the one
// that may do so at once does, in whatever order they stand in the file.
func TestSharedInstantInABlackout(t *testing.T) {
	for name, order := range map[string][2]int{"blackout first": {0, 1}, "blackout second": {1, 0}} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				base := w.now()
				free := model.Schedule{At: []model.Time{base.Add(60e9)}}
				dark := free
				dark.Blackout = []model.Blackout{{From: base.Add(120e9), To: base.Add(36_000e9)}}
				both := []model.Schedule{dark, free}
				w.put(specOf("j", both[order[0]], both[order[1]]))
				w.after(5 * time.Minute) // nobody leads
				w.leadFor(10 * time.Second)
				if got := w.outcomes("j", base)[time.Minute]; got != "ran" {
					t.Errorf("ten seconds after the outage the instant is %q", got)
				}
			})
		})
	}
}

// TestInOrder: what is due where another schedule has not been asked yet waits for the next
// pass, also behind many instants.
func TestInOrder(t *testing.T) {
	schedule := func(index int, instants ...due) decidedSchedule {
		return decidedSchedule{cur: &model.Cursor{Schedule: index}, instants: instants}
	}
	got := inOrder([]decidedSchedule{
		schedule(0, due{instant: 10, next: 20}),
		schedule(1, due{instant: 5, next: 10, skip: model.ReasonBlackout}, due{instant: 10, next: 15, skip: model.ReasonMissed}, due{instant: 15, next: 20}),
		schedule(2, due{instant: 12, next: 13}),
	})
	var list []string
	for _, d := range got {
		list = append(list, fmt.Sprintf("%d:%d%s", d.instant, d.cur.Schedule, d.skip))
	}
	if diff := cmp.Diff([]string{"5:1blackout", "10:0", "10:1missed", "12:2"}, list); diff != "" {
		t.Errorf("the order (-want +got):\n%s", diff)
	}
}

// TestPausesAreJudgedByApply: an instant that is due now may lie behind a resume that this
// view does not show. What an outage has missed is summed up as paused.
func TestPausesAreJudgedByApply(t *testing.T) {
	sched := model.Schedule{Every: model.Duration(time.Second)}
	s := decider{Block: &cronspec.Block{Spec: &sched, Schedule: compiled(t, &sched)}, job: &model.Job{Paused: true}}
	next := epoch.Add(1e9)
	now, err := s.decideInstant(&model.Cursor{Next: next}, next, DefaultTiming())
	if err != nil || now[0].skip != "" {
		t.Errorf("due now: %+v, %v", now, err)
	}
	missed, err := s.decideInstant(&model.Cursor{Next: next}, next.Add(3600e9), DefaultTiming())
	if err != nil || missed[0].count == 0 || missed[0].skip != model.ReasonPaused || missed[1].skip != model.ReasonPaused {
		t.Errorf("after an hour: %+v, %v", missed[:2], err)
	}
}
