package leader

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

const day = 24 * time.Hour

// mixed are jobs with schedules of every kind.
func mixed(w *world) []model.JobSpec {
	allow := model.OverlapAllow
	start := w.now()
	return []model.JobSpec{
		specOf("every-minute", every(time.Minute)),
		specOf("cron", model.Schedule{Cron: "*/15 * * * *", Overlap: allow}),
		specOf("seconds", model.Schedule{Cron: "30 */10 * * * *", Overlap: allow}),
		specOf("zoned", model.Schedule{Cron: "30 2 * * *", Timezone: "Europe/Berlin", Overlap: allow}),
		specOf("jitter", model.Schedule{Cron: "0 * * * *", Jitter: model.Duration(5 * time.Minute), Overlap: allow}),
		specOf("once", model.Schedule{At: []model.Time{start.Add(model.Duration(time.Hour)), start.Add(model.Duration(30 * time.Hour))}, Overlap: allow}),
		specOf("bounded", model.Schedule{Every: model.Duration(time.Hour), NotBefore: start.Add(model.Duration(5 * time.Hour)), NotAfter: start.Add(model.Duration(9 * time.Hour)), Overlap: allow}),
		specOf("blackout", model.Schedule{Cron: "*/30 * * * *", Overlap: allow, Blackout: []model.Blackout{{Cron: "0 3 * * *", Duration: model.Duration(2 * time.Hour)}}}),
		specOf("two", model.Schedule{Cron: "0 */2 * * *", Overlap: allow}, model.Schedule{Cron: "0 */3 * * *", Overlap: allow}),
	}
}

// firing runs what a leader needs for firing, with two nodes that never fall
// silent.
func (w *world) firing() (stop func()) {
	w.timing.Lease = 1000 * day
	w.leases = NewLeases(w.mono, w.timing)
	w.open("n1", "n2")
	w.clock.Lead()
	l := w.leader()
	end := w.lead(l.commitFires, l.placeShards)
	return func() { end(); w.clock.Follow() }
}

func (w *world) nodes() (stop func()) {
	w.register("n1", 1, 100)
	w.register("n2", 1, 100)
	return w.lead(w.node("n1"), w.node("n2"))
}

func TestEveryInstantFiresOnceAHorizonAhead(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.nodes()()
		jobs := mixed(w)
		w.put(jobs...)
		began := w.now()
		stop := w.firing()
		w.after(2*day + time.Second)
		stop()
		total := 0
		for i := range jobs {
			total += w.checkFires(&jobs[i], began, began.Add(model.Duration(2*day)))
			w.checkAhead(&jobs[i], began)
		}
		if total < 3500 {
			t.Errorf("only %d instants", total)
		}
		blacked := w.store.Read().Stats(key("blackout")).Skipped[model.ReasonBlackout]
		if blacked != 8 {
			t.Errorf("%d instants fell into a blackout, want 8", blacked)
		}
	})
}

// checkAhead checks that runs were committed in order, and a horizon before.
func (w *world) checkAhead(spec *model.JobSpec, began model.Time) {
	w.t.Helper()
	last := model.Time(0)
	for r := range w.store.Read().Runs(spec.Key()) {
		if r.CreatedAt < last {
			w.t.Errorf("%s: %s was committed before an earlier one", spec.Name, r.ScheduledAt)
		}
		last = r.CreatedAt
		ahead := r.ScheduledAt.Sub(r.CreatedAt)
		if r.CreatedAt > began && (ahead < w.timing.Horizon-time.Millisecond || ahead > w.timing.Horizon+gather) {
			w.t.Errorf("%s: %s was committed %v ahead", spec.Name, r.ScheduledAt, ahead)
		}
	}
}

func TestFiringThroughFailuresAndNewLeaders(t *testing.T) {
	seeds := uint64(4)
	if testing.Short() {
		seeds = 1
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			bubble(t, func(w *world) {
				defer w.nodes()()
				rnd := rand.New(rand.NewPCG(seed, 1))
				w.fault = func(model.Opcode) fault {
					if rnd.IntN(3) > 0 {
						return works
					}
					return fault(rnd.IntN(4))
				}
				jobs := mixed(w)
				w.put(jobs...)
				began := w.now()
				end := began.Add(model.Duration(10 * time.Hour))
				// Leaders come and go, with the clocks of their machines set wrong.
				for w.now() < end {
					stop := w.firing()
					w.after(time.Duration(rand.N(int64(40 * time.Minute))))
					stop()
					w.step(time.Duration(rand.N(int64(2*time.Hour))) - time.Hour)
					w.after(time.Duration(rand.N(int64(4 * time.Second))))
				}
				stop := w.firing()
				w.after(time.Minute)
				stop()
				for i := range jobs {
					w.checkFires(&jobs[i], began, end)
				}
			})
		})
	}
}

func TestPauseVersionAndDeleteWhileArmed(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.nodes()()
		spec := specOf("a", every(2*time.Second))
		other := specOf("b", every(time.Second))
		w.put(spec, other)
		began := w.now()
		stop := w.firing()
		defer func() { stop() }()
		for i := range 200 {
			w.after(time.Duration(300+37*i) * time.Millisecond)
			switch i % 4 {
			case 0:
				w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: spec.Key(), Paused: true})
			case 1:
				w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: spec.Key()})
			case 2:
				spec.Description = fmt.Sprint("version ", i)
				w.put(spec)
			case 3:
				stop()
				stop = w.firing()
			}
		}
		w.after(20 * time.Second)
		until := w.now().Add(-model.Duration(10 * time.Second))
		if n := w.checkFires(&spec, began, until); n < 300 {
			t.Errorf("only %d instants", n)
		}
		w.checkFires(&other, began, until)
		stats := w.store.Read().Stats(spec.Key())
		if stats.Ran == 0 || stats.Skipped[model.ReasonPaused] == 0 {
			t.Errorf("nothing ran, or nothing was paused: %+v", stats)
		}
		w.apply(model.OpDeleteJob, fsm.DeleteJob{At: w.now(), Job: spec.Key()})
		w.after(10 * time.Second)
		if w.store.Read().Job(spec.Key()) != nil {
			t.Error("the deleted job is still there")
		}
	})
}

// A pause skips what comes due during it, and nothing after it.
func TestAResumedJobRunsWhatComesNext(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.nodes()()
		spec := specOf("a", every(10*time.Second))
		w.put(spec)
		began := w.now()
		defer w.firing()()
		pause := func(paused bool) {
			w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: spec.Key(), Paused: paused})
		}
		w.after(11 * time.Second)
		pause(true)
		w.after(16 * time.Second) // the instant at 20 s is due, that at 30 s within the horizon
		pause(false)
		w.after(10 * time.Second)
		for i, want := range []string{"ran ", "skipped paused", "ran "} {
			f := w.store.Read().Fire(spec.Key(), began.Add(model.Duration(10*(i+1))*1e9))
			if got := f.Outcome + " " + f.Reason; got != want {
				t.Errorf("fire %d: %q, want %q", i, got, want)
			}
		}
	})
}

// A new version cannot decide an instant while the old version's fire of it has
// not been taken back. To ask the log again and again would only fill it.
func TestWaitsForARetractedFireWithoutProposing(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100) // it holds fires and does not answer
		w.register("n2", 1, 100)
		spec := specOf("a", every(time.Hour))
		w.put(spec)
		defer w.firing()()
		w.after(time.Hour - time.Second)
		spec.Description = "another"
		w.put(spec)
		before := w.proposed(model.OpDecideFires)
		w.after(10 * time.Minute)
		if n := w.proposed(model.OpDecideFires) - before; n > 12 {
			t.Errorf("%d proposals in ten minutes of waiting", n)
		}
		var gate *model.Shard
		for s := range w.store.Read().Held() {
			gate = s
		}
		w.report(gate.Current.Node, fsm.AttemptReport{AttemptRef: gate.Ref(), Kind: fsm.ReportNever})
		w.after(2 * time.Minute)
		for c := range w.store.Read().Cursors(spec.Key()) {
			if c.Decided == 0 || c.Next < w.now() {
				t.Errorf("the cursor still stands at %s", c.Next)
			}
		}
	})
}

func TestFiresThatAreCloseShareAPass(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		for i := range 100 {
			schedule := every(time.Second)
			schedule.Jitter = model.Duration(time.Second)
			w.put(specOf(fmt.Sprint("j", i), schedule))
		}
		w.open("n1")
		f := &firer{Leader: w.leader(), broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
		passes := 0
		for step := range 300 { // as if some change woke the loop every 10 ms
			w.after(10 * time.Millisecond)
			if decisions, _ := f.collect(w.store.Read()); len(decisions) > 0 {
				f.propose(t.Context(), decisions)
				passes += step / 200 // only the third second counts, after the start
			}
		}
		if most := int(time.Second/gather) + 1; passes == 0 || passes > most {
			t.Errorf("%d passes in a second, want at most %d", passes, most)
		}
	})
}

// What a pass costs follows the fires that are due, not the jobs there are.
func TestFiringCostFollowsWhatIsDue(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		const far = 5_000
		for n := range far / 1000 {
			var specs []model.JobSpec
			for i := range 1000 {
				specs = append(specs, specOf(fmt.Sprintf("far-%d-%d", n, i), every(1000*time.Hour)))
			}
			w.put(specs...)
		}
		w.put(specOf("soon", every(10*time.Second)))
		w.timing.Lease = 1000 * day
		w.leases = NewLeases(w.mono, w.timing)
		w.open("n1")
		l := w.leader()
		f := &firer{Leader: l, broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
		w.after(6 * time.Second)
		v := w.store.Watch()
		decisions, _ := f.collect(v)
		if len(decisions) != 1 || decisions[0].Job.Name != "soon" {
			t.Errorf("%d decisions", len(decisions))
		}
		if n := v.Watched().Len(); n > 10 {
			t.Errorf("%d places of the store were read for one due fire", n)
		}
	})
}

func TestAScheduleThatCannotBeEvaluatedStopsAlone(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.nodes()()
		bad := specOf("bad", model.Schedule{Cron: "no schedule", Overlap: model.OverlapAllow})
		w.apply(model.OpPutJobs, model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: bad, Next: []model.Time{w.now() + 1e9}}}})
		good := specOf("good", every(time.Second))
		w.put(good)
		began := w.now()
		stop := w.firing()
		w.after(time.Minute)
		stop()
		w.checkFires(&good, began, began.Add(model.Duration(time.Minute-time.Second)))
	})
}

// stubborn refuses every fire for good.
type stubborn struct{ *world }

func (s stubborn) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	if _, _, err := s.world.Propose(ctx, op, command); err != nil && !errors.Is(err, errNoQuorum) {
		return nil, 0, err
	}
	return []error{model.ErrStale}, 0, nil
}

func TestFiringDoesNotSpinOnFailures(t *testing.T) {
	for name, proposer := range map[string]func(w *world) Proposer{
		"not committed": func(w *world) Proposer { return w },
		"refused":       func(w *world) Proposer { return stubborn{w} },
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				w.put(specOf("a", every(time.Second)))
				w.open("n1")
				w.fault = func(model.Opcode) fault { return refused }
				l := w.leader()
				l.Proposer = proposer(w)
				defer w.lead(l.commitFires)()
				w.after(10 * time.Second)
				if n := w.proposed(model.OpDecideFires); n < 10 || n > 10*int(time.Second/retryPause)+1 {
					t.Errorf("%d proposals in ten seconds", n)
				}
			})
		})
	}
}

func TestNewClusterCountsWhatIsHeld(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		s := fsmtest.Spec("a", every(1e10))
		s.Tasks[0].Weight = 40
		w.put(s)
		w.after(6e9)
		w.open("n1")
		f := &firer{Leader: w.leader(), broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
		decisions, _ := f.collect(w.store.Watch())
		if len(decisions) != 1 || decisions[0].Arm == nil {
			t.Fatalf("decided %+v", decisions)
		}
		f.propose(context.Background(), decisions)
		due := decisions[0].Instant
		cluster := func() *placement.Cluster {
			return placement.NewCluster(w.store.Read(), placement.Facts{Ready: w.leases.Ready}, w.now())
		}
		full := func(at model.Time) string { return cluster().WhyNot(&placement.Request{Weight: 100, Start: at}) }
		if now, then := full(w.now()), full(due); now != "" || then != "needs weight 100, but no eligible node has more than 60 free (1 node checked)" {
			t.Errorf("no room now because %q, at the fire time because %q", now, then)
		}
		for sh := range w.store.Read().Held() {
			w.report("n1", fsm.AttemptReport{AttemptRef: sh.Ref(), Kind: fsm.ReportStarted})
		}
		if now := full(w.now()); now != "needs weight 100, but no eligible node has more than 60 free (1 node checked)" {
			t.Errorf("no room while it runs because %q", now)
		}
	})
}
