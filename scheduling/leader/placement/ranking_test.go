package placement

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// variedCluster returns a snapshot whose nodes differ in everything that a filter or a comparison reads.
func variedCluster(random *rand.Rand) *Cluster {
	c := emptyCluster(nil, noon)
	for i := range 2*minRanked + random.IntN(100) {
		n := &model.Node{
			ID: fmt.Sprintf("n%03d", i), Capacity: 1 + random.IntN(12), Region: fmt.Sprint("r", random.IntN(2)), Zone: fmt.Sprint("z", random.IntN(4)),
		}
		n.Name = n.ID
		if random.IntN(100) == 0 {
			n.Fault, c.faults = &model.NodeFault{}, true
		}
		c.add(n)
		c.nodes[i].suspect, c.nodes[i].utilisation = random.IntN(10) == 0, random.IntN(3)
	}
	return c
}

func TestARankingChoosesLikeAFullScan(t *testing.T) {
	zone := model.Constraint{Attribute: "zone", Operator: model.OpNotEqual, Value: "z0"}
	rules := []*Rules{
		nil,
		compileRules(&model.JobSpec{Region: "r0"}, &model.Task{MaxPerNode: 1}),
		compileRules(&model.JobSpec{}, &model.Task{Placing: model.Placing{Constraints: []model.Constraint{zone}}}),
		compileRules(&model.JobSpec{}, &model.Task{Placing: model.Placing{Affinities: []model.Affinity{{Constraint: zone}}}}),
		compileRules(&model.JobSpec{}, &model.Task{Placing: model.Placing{Spreads: []model.Spread{{Attribute: "zone"}}}}),
		compileRules(&model.JobSpec{}, &model.Task{Placing: model.Placing{Spreads: []model.Spread{{Attribute: "zone"}, {Attribute: "region"}}}}),
		compileRules(&model.JobSpec{}, &model.Task{Placing: model.Placing{Spreads: []model.Spread{{Attribute: "name"}}}}),
	}
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := variedCluster(random)
		sometimes := func(oneIn int) string {
			if random.IntN(oneIn) > 0 {
				return ""
			}
			return c.nodes[random.IntN(len(c.nodes))].node.ID
		}
		for i := range 600 {
			r := &Request{
				Ref: model.AttemptRef{Task: fmt.Sprint("t", random.IntN(2))}, Rules: rules[(int(seed)+random.IntN(2))%len(rules)],
				Weight: 1 + 3*random.IntN(2), Start: noon + model.Time(random.IntN(8)/7), With: sometimes(5), Avoid: sometimes(5), Only: sometimes(20),
				Line: model.Aged(noon).Add(model.Duration(time.Duration(random.IntN(2)*10-5) * time.Minute)),
			}
			want, wantFits := c.bestOf(c.eligibleFor(r.Rules), r)
			if got, fits := c.choose(r); got != want || fits != wantFits {
				t.Fatalf("seed %d, request %d: chose %+v of %d nodes, want %+v of %d", seed, i, got, fits, want, wantFits)
			}
			if want.node != nil {
				c.take(want.node, r)
			} else {
				c.reserve(r)
			}
		}
	}
}

func TestPlacingRatesEachNodeAFewTimes(t *testing.T) {
	const nodes = 500
	rated, filters := 0, usualFilters
	defer func() { usualFilters = filters }()
	usualFilters = append([]filter{{pass: func(*Cluster, *candidate, *Request) bool { rated++; return true }}}, filters...)
	byZone := compileRules(&model.JobSpec{}, &model.Task{Placing: model.Placing{Spreads: []model.Spread{{Attribute: "zone"}}}})
	for _, kind := range []string{"plain", "bound", "spread"} {
		c := farm(slices.Repeat([]int{10}, nodes)...)
		for i, n := range c.nodes {
			n.node.Zone = fmt.Sprint("z", i%3)
		}
		rated = 0
		for _, n := range c.nodes {
			r := &Request{Weight: 1, Start: noon}
			switch kind {
			case "bound":
				r.Only = n.node.ID
			case "spread":
				r.Rules = byZone
			}
			if c.Place(r) == nil {
				t.Fatal("no place")
			}
		}
		if rated > 4*nodes {
			t.Errorf("%s: %d ratings for %d shards on as many nodes", kind, rated, nodes)
		}
	}
}
