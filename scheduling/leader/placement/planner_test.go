package placement

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// fullPass is the specification of a Planner. It reads the state anew, examines every pending shard in the order of the
// queue, and rates every node for it.
func fullPass(v *fsm.View, facts Facts, now model.Time) (*Plan, *Cluster) {
	p, c, book := newPlan(), NewCluster(v, facts, now), NewRuleBook()
	for s := range v.Pending() {
		clear(c.rankings)
		clear(c.roundRankings)
		if r, _ := p.examine(c, book, v.Run(s.RunID), s, testHorizon); r != nil && !p.place(c, r) {
			c.reserve(r)
		}
	}
	return p, c
}

func planDiff(want, got *Plan) string {
	return cmp.Diff(want, got, cmpopts.IgnoreUnexported(Plan{}), cmpopts.IgnoreFields(Plan{}, "Wake"))
}

// TestThePlannerDecidesLikeAFullPass also shows that no shard is forgotten: if a shard slept through a change that frees
// it, the full pass would decide about it and the Planner would not.
func TestThePlannerDecidesLikeAFullPass(t *testing.T) {
	seeds, seen := uint64(64), map[string]int{}
	if testing.Short() {
		seeds = 8
	}
	for seed := range seeds {
		s := newScenario(t, seed)
		for step := range 400 {
			what := s.change()
			want, got := s.plans()
			if diff := planDiff(want, got); diff != "" {
				t.Fatalf("seed %d, step %d, after %s (-full pass +planner):\n%s", seed, step, what, diff)
			}
			if s.oneIn(10) {
				s.checkRemainder()
			}
			if !s.oneIn(5) { // otherwise the plan is lost
				s.commit(got)
			}
			for name, n := range map[string]int{
				"placement": len(got.Placements), "skip": len(got.Skip), "miss": len(got.Miss), "cut": len(got.Cuts), "orphan": len(got.Orphaned),
				"left-out node": len(got.LeftOut), "lane": len(s.planner.queue.lanes), "reserved node": len(s.planner.cluster.reserved),
				"lasting ranking": len(s.planner.cluster.rankings),
			} {
				seen[name] += n
			}
		}
	}
	for name, n := range seen {
		if n == 0 {
			t.Errorf("no scenario had a %s", name)
		}
	}
}

// checkRemainder compares the nodes that a Planner and a full pass choose for a series of fires.
func (s *scenario) checkRemainder() {
	_, want := fullPass(s.Store.Read(), s.facts(), s.now)
	_, got, release := s.planner.Remainder()
	defer release()
	for range 6 {
		start := s.now.Add(seconds(s.random.IntN(4)))
		r := Request{Weight: 1 + s.random.IntN(2), Start: start, Line: start}
		clear(want.rankings)
		if diff := cmp.Diff(want.Place(new(r)), got.Place(new(r))); diff != "" {
			s.t.Fatalf("a fire %s ahead (-full pass +planner):\n%s", start.Sub(s.now), diff)
		}
	}
}

// TestAPlanWakesInTime checks that a Planner has nothing new to decide before the time at which its plan asks for another.
func TestAPlanWakesInTime(t *testing.T) {
	seeds := uint64(10)
	if testing.Short() {
		seeds = 2
	}
	for seed := range seeds {
		s := newScenario(t, seed)
		for step := range 200 {
			s.change()
			_, plan := s.plans()
			for range 5 {
				s.commit(plan)
				_, plan = s.plans()
			}
			if !plan.Empty() {
				continue
			}
			now := s.now
			s.now = now.Add(seconds(3600))
			if plan.Wake != 0 {
				s.now = plan.Wake - 1
			}
			// While the Planner polls, only the start deadlines and the overlaps of runs must be exact.
			polls := plan.Wake != 0 && plan.Wake <= now.Add(pollInterval)
			if early, _ := fullPass(s.Store.Read(), s.facts(), s.now); len(early.Skip)+len(early.Miss) > 0 || !polls && !early.Empty() {
				t.Fatalf("seed %d, step %d: the planner sleeps for %s, but misses %+v", seed, step, plan.Wake.Sub(now), early)
			}
			s.now = now
		}
	}
}

// backlogSite has a run of the job "other" that can be placed, behind runs that wait. change adapts the job with the given
// number, and the state.
func backlogSite(t *testing.T, waiting int, change func(s *site, spec *model.JobSpec, i int)) (*site, *Planner) {
	other := overlapping("other")
	other.Namespace, other.Priority = "other", new(model.MaxPriority)
	s := newSite(t, 2, other)
	for i := range waiting {
		spec := overlapping(fmt.Sprint("j", i))
		change(s, &spec, i)
		s.Put(s.now, spec)
		s.start(spec.Name)
		s.now++
	}
	planner := s.planner(s.facts)
	s.Do(model.OpArmShards, fsm.ArmShards{At: s.now, Placements: planner.Plan().Placements})
	s.Do(model.OpStartRun, fsm.StartRun{At: s.now, ID: "other", Job: other.Key()})
	return s, planner
}

func TestARoundDoesNotGrowWithTheBacklog(t *testing.T) {
	for name, change := range map[string]func(*site, *model.JobSpec, int){
		"a pool": func(s *site, spec *model.JobSpec, _ int) {
			s.Do(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 1}}})
			spec.Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: 1}}
		},
		"a quota": func(s *site, _ *model.JobSpec, _ int) {
			s.Do(model.OpPutQuota, fsm.PutQuota{Namespace: model.DefaultNamespace, Limits: model.QuotaLimits{MaxWeight: new(1)}})
		},
		"a node":       func(_ *site, spec *model.JobSpec, _ int) { spec.Constraints = nameIs("a") },
		"a large node": func(_ *site, spec *model.JobSpec, _ int) { spec.Tasks[0].Weight = 3 },
		"a node, with a spread": func(_ *site, spec *model.JobSpec, _ int) {
			spec.Constraints, spec.Spreads = nameIs("a"), []model.Spread{{Attribute: "zone"}}
		},
	} {
		for _, age := range []int{0, 3600} {
			allocations := func(waiting int) float64 {
				s, planner := backlogSite(t, waiting, change)
				s.now = s.now.Add(seconds(age))
				return testing.AllocsPerRun(3, func() {
					if got := planner.Plan().Placements; len(got) != 1 || got[0].RunID != "other" {
						t.Fatalf("waiting for %s: placed %+v", name, got)
					}
				})
			}
			if small, large := allocations(20), allocations(200); large > small+10 {
				t.Errorf("waiting for %s for %d s: %.0f allocations with 20 runs, and %.0f with 200", name, age, small, large)
			}
		}
	}
}

func TestProgressOfARunDoesNotWakeItsOtherShards(t *testing.T) {
	spec := overlapping("j")
	for i := range 200 {
		spec.Tasks = append(spec.Tasks, model.Task{Name: fmt.Sprint("t", i), Driver: model.DriverNoop})
	}
	s := newSite(t, 1, spec)
	s.start("j")
	planner := s.planner(s.facts)
	for round := range 20 {
		planner.follow(planner.tracker.Next())
		if woken := planner.queue.agenda.Len(); round > 2 && woken > 0 {
			t.Fatalf("round %d: %d shards are examined again", round, woken)
		}
		placed := planner.Plan().Placements
		s.Do(model.OpArmShards, fsm.ArmShards{At: s.now, Placements: placed})
		s.succeed(placed[0])
	}
}

func TestARoundAsksAboutFewNodes(t *testing.T) {
	const nodes = 500
	s := &site{State: fsmtest.New(t), now: noon}
	for i := range nodes {
		s.Register(noon, fmt.Sprintf("n%03d", i), 1, 10)
	}
	s.Put(noon, overlapping("j"))
	asked, rated, filters := 0, 0, usualFilters
	defer func() { usualFilters = filters }()
	usualFilters = append([]filter{{pass: func(*Cluster, *candidate, *Request) bool { rated++; return true }}}, filters...)
	var down []string
	planner := s.planner(func() Facts {
		return Facts{Ready: func(id string) (uint64, bool) { asked++; return 1, !slices.Contains(down, id) }}
	})
	place := func() string {
		s.now++
		s.start("j")
		asked, rated = 0, 0
		placed := planner.Plan().Placements
		s.Do(model.OpArmShards, fsm.ArmShards{At: s.now, Placements: placed})
		return placed[0].Node
	}
	for i := range 300 {
		if node := place(); i > 1 && (asked > pollsPerRound+1 || rated > 5) {
			t.Fatalf("run %d on %s: asked about %d of %d nodes, and rated %d", i, node, asked, nodes, rated)
		}
	}
	// The best nodes lose their leases, which no entry of the log shows.
	down = []string{"n300", "n301"}
	if node := place(); node != "n302" {
		t.Errorf("placed on %s, want the best node that has a lease, n302", node)
	}
	place()
	down = nil
	if node := place(); node != "n300" {
		t.Errorf("placed on %s, want the node that is back, n300", node)
	}
}

func TestAPlanEndsABoundedNumberOfShards(t *testing.T) {
	s := newSite(t, 1)
	for i := range MaxPlacements + 5 {
		spec := fsmtest.Spec(fmt.Sprint("j", i), model.Schedule{Every: seconds(3600), StartDeadline: seconds(10)})
		s.Put(noon, spec)
		fire(s.State, spec.Key(), noon, nil)
	}
	s.now = noon.Add(seconds(7200))
	planner := s.planner(s.facts)
	for _, want := range []int{MaxPlacements, 5} {
		missed := planner.Plan().Miss
		if len(missed) != want {
			t.Fatalf("%d runs are missed in one plan, want %d", len(missed), want)
		}
		for _, gate := range missed {
			s.Do(model.OpDisplaceShards, fsm.DisplaceShards{At: s.now, Kind: fsm.DisplaceMiss, Items: []model.AttemptRef{gate}})
		}
	}
}

func pick[T any](random *rand.Rand, list ...T) T { return list[random.IntN(len(list))] }
