package placement

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// drawNode makes a node of few values, so that rules meet and miss it.
func drawNode(t *rapid.T, i int) *model.Node {
	value := func(name string, of ...string) string { return rapid.SampledFrom(of).Draw(t, name) }
	return &model.Node{
		ID: fmt.Sprintf("n%02d", i), Name: fmt.Sprintf("n%02d", i), Incarnation: uint64(i + 1), Status: model.NodeReady,
		Zone: value("zone", "a", "b", ""), Arch: value("arch", "amd64", "arm64"), Labels: map[string]string{"v": value("v", "1.0", "2.0", "x")},
		Capacity: rapid.IntRange(1, 20).Draw(t, "capacity"),
	}
}

func drawPlacing(t *rapid.T) model.Placing {
	constraint := rapid.Custom(func(t *rapid.T) model.Constraint {
		return rapid.SampledFrom([]model.Constraint{
			{Attribute: "zone", Value: "a"},
			{Attribute: "zone", Operator: model.OpNotEqual, Value: "b"},
			{Attribute: "zone", Operator: model.OpIn, Values: []string{"a", "b"}},
			{Attribute: "name", Operator: model.OpRegexp, Value: "n0[0-3]"},
			{Attribute: "label.v", Operator: model.OpVersion, Value: ">= 1.5"},
		}).Draw(t, "constraint")
	})
	p := model.Placing{Constraints: rapid.SliceOfN(constraint, 0, 2).Draw(t, "constraints")}
	for _, c := range rapid.SliceOfN(constraint, 0, 2).Draw(t, "affinities") {
		p.Affinities = append(p.Affinities, model.Affinity{Constraint: c, Weight: rapid.IntRange(-100, 100).Draw(t, "weight")})
	}
	for _, a := range rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"zone", "name", "label.v"}), 0, 2, rapid.ID).Draw(t, "spreads") {
		p.Spreads = append(p.Spreads, model.Spread{Attribute: a})
	}
	return p
}

// scene is a cluster and what is to be placed in it.
type scene struct {
	nodes    []*model.Node
	tasks    []*model.Task
	rules    []*Rules
	requests []int // the task of each
	limit    int   // of the pool
}

func drawScene(t *rapid.T) *scene {
	s := &scene{limit: rapid.IntRange(1, 6).Draw(t, "limit")}
	for i := range rapid.IntRange(0, 6).Draw(t, "nodes") {
		s.nodes = append(s.nodes, drawNode(t, i))
	}
	job := &model.JobSpec{Placing: model.Placing{}}
	for i := range rapid.IntRange(1, 3).Draw(t, "tasks") {
		task := &model.Task{
			Name: fmt.Sprint("t", i), Weight: rapid.IntRange(1, 8).Draw(t, "weight"),
			Placing: drawPlacing(t), MaxPerNode: rapid.IntRange(0, 3).Draw(t, "max_per_node"),
		}
		if rapid.Bool().Draw(t, "pooled") {
			task.Pools = []model.PoolUse{{Name: "p", Weight: rapid.IntRange(1, 2).Draw(t, "use")}}
		}
		s.tasks = append(s.tasks, task)
		s.rules = append(s.rules, compileRules(job, task))
	}
	s.requests = rapid.SliceOfN(rapid.IntRange(0, len(s.tasks)-1), 1, 40).Draw(t, "requests")
	return s
}

func (s *scene) cluster(nodes ...*model.Node) *Cluster {
	c := emptyCluster(nil, noon)
	for _, n := range nodes {
		c.add(n)
	}
	c.pools["p"] = &poolRoom{limit: s.limit, free: s.limit}
	return c
}

func (s *scene) request(i int) *Request {
	t := s.tasks[s.requests[i]]
	return &Request{
		Ref: model.AttemptRef{RunID: "r", Task: t.Name, Shard: i}, Rules: s.rules[s.requests[i]],
		Weight: t.Load(), Pools: t.Pools, Start: noon,
	}
}

// place places everything in order.
func (s *scene) place(c *Cluster) []*fsm.Placement {
	var plan []*fsm.Placement
	for i := range s.requests {
		plan = append(plan, c.Place(s.request(i)))
	}
	return plan
}

// mayTake reports in the plainest words whether a node may take a task.
func mayTake(n *model.Node, t *model.Task) bool {
	for _, c := range t.Constraints {
		got := n.Attribute(c.Attribute)
		ok := false
		switch c.Test() {
		case model.OpEqual:
			ok = got == c.Value
		case model.OpNotEqual:
			ok = got != c.Value
		case model.OpIn:
			ok = strings.Contains(strings.Join(c.Values, ",")+",", got+",") && got != ""
		case model.OpRegexp:
			ok = got < "n04"
		case model.OpVersion:
			ok = got == "2.0"
		}
		if !ok {
			return false
		}
	}
	return true
}

// TestPlansKeepTheRules: never past capacity, max_per_node or the pool, never on a
// node that may not, never nowhere while a node could, and always the same.
func TestPlansKeepTheRules(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawScene(t)
		plan := s.place(s.cluster(s.nodes...))
		if diff := cmp.Diff(plan, s.place(s.cluster(s.nodes...))); diff != "" {
			t.Fatalf("the same snapshot gave two plans: %s", diff)
		}
		used, pool := map[string]int{}, 0
		on := map[string]int{} // by node and task
		for i, p := range plan {
			task := s.tasks[s.requests[i]]
			takes := 0
			for _, use := range task.Pools {
				takes += use.Weight
			}
			fits := func(n *model.Node) bool {
				return mayTake(n, task) && used[n.ID]+task.Load() <= n.Capacity && pool+takes <= s.limit &&
					(task.MaxPerNode == 0 || on[n.ID+task.Name] < task.MaxPerNode)
			}
			if p == nil {
				for _, n := range s.nodes {
					if fits(n) {
						t.Fatalf("request %d (%+v) has no place, and fits on %+v", i, task, n)
					}
				}
				continue
			}
			var node *model.Node
			for _, n := range s.nodes {
				if n.ID == p.Node {
					node = n
				}
			}
			if node == nil || p.Incarnation != node.Incarnation || !fits(node) {
				t.Fatalf("request %d (%+v) was placed on %+v", i, task, node)
			}
			if p.Reason == "" || len(p.Reason) > 300 {
				t.Fatalf("reason %q", p.Reason)
			}
			used[p.Node] += task.Load()
			on[p.Node+task.Name]++
			pool += takes
		}
	})
}

// TestANodeMoreHarmsNothing: what has a place has one with a node more, whatever
// was placed before.
func TestANodeMoreHarmsNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawScene(t)
		c, grown := s.cluster(s.nodes...), s.cluster(append(s.nodes, drawNode(t, 50))...)
		for i := range s.requests {
			r := s.request(i)
			before := *r
			probe := grown.fits(r)
			p := c.Place(r)
			if p != nil && !probe {
				t.Fatalf("%+v has a place, and none with one node more", before)
			}
			if p != nil { // the same way on, so that the next is asked of the same load
				grown.take(grown.byID[p.Node], r)
			}
		}
	})
}

// fits reports whether a request would be placed, and places nothing.
func (c *Cluster) fits(r *Request) bool {
	if !c.poolsFit(r) {
		return false
	}
	for _, n := range c.eligibleFor(r.Rules).nodes {
		if firstRefusal(workFilters, c, n, r) == nil {
			return true
		}
	}
	return false
}

// TestWhyNotSaysWhy: for whatever finds no place there are words, and for what
// does there are none.
func TestWhyNotSaysWhy(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawScene(t)
		c := s.cluster(s.nodes...)
		for i := range s.requests {
			r := s.request(i)
			why := c.WhyNot(r)
			if placed := c.Place(r) != nil; placed != (why == "") {
				t.Fatalf("%+v placed: %v, because %q", r, placed, why)
			}
		}
	})
}

// TestPreferences: what the scores are for.
func TestPreferences(t *testing.T) {
	ssd := model.Constraint{Attribute: "label.disk", Value: "ssd"}
	zones := []string{"a", "a", "b", ""}
	place := func(p model.Placing, n int, busy ...int) map[string]int {
		c := emptyCluster(nil, noon)
		for i, zone := range zones {
			node := &model.Node{ID: fmt.Sprint("n", i), Zone: zone, Capacity: 100, Labels: map[string]string{}}
			if i == 2 {
				node.Labels["disk"] = "ssd"
			}
			c.add(node)
		}
		for i, b := range busy {
			c.book(c.nodes[i], noon, b)
		}
		rules := compileRules(&model.JobSpec{Placing: p}, &model.Task{Name: "t"})
		got := map[string]int{}
		for range n {
			if p := c.Place(&Request{Ref: model.AttemptRef{Task: "t"}, Rules: rules, Weight: 1, Start: noon}); p != nil {
				got[p.Node]++
			}
		}
		return got
	}
	for name, tt := range map[string]struct {
		placing model.Placing
		n       int
		busy    []int
		want    map[string]int
	}{
		"affinity":          {model.Placing{Affinities: []model.Affinity{{Constraint: ssd}}}, 3, []int{0, 0, 60}, map[string]int{"n2": 3}},
		"affinity too weak": {model.Placing{Affinities: []model.Affinity{{Constraint: ssd, Weight: 5}}}, 1, []int{50, 50, 90}, map[string]int{"n3": 1}},
		"aversion":          {model.Placing{Affinities: []model.Affinity{{Constraint: ssd, Weight: -50}}}, 3, []int{30, 30, 0, 30}, map[string]int{"n0": 1, "n1": 1, "n3": 1}},
		"spread over zones": {model.Placing{Spreads: []model.Spread{{Attribute: "zone"}}}, 4, nil, map[string]int{"n0": 1, "n1": 1, "n2": 2}},
		"spread over none":  {model.Placing{Spreads: []model.Spread{{Attribute: "label.none"}}}, 4, []int{20}, map[string]int{"n1": 2, "n2": 1, "n3": 1}},
		"a must":            {model.Placing{Constraints: []model.Constraint{ssd}}, 101, nil, map[string]int{"n2": 100}},
	} {
		if diff := cmp.Diff(tt.want, place(tt.placing, tt.n, tt.busy...)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
