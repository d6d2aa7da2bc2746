package placement

import (
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// mayEverTake reports whether a node meets what a task asks of it, whatever it holds now:
// its region, the constraints, and a capacity that is not less than the task's weight.
func mayEverTake(n *model.Node, rules *Rules, weight int) bool {
	if weight > n.Capacity {
		return false
	}
	return rules == nil || firstRefusal(nodeFilters, nil, &candidate{node: n}, &Request{Rules: rules}) == nil
}

// eligible is what follows from the rules of a task for the nodes of a snapshot,
// whatever they hold.
type eligible struct {
	nodes    []*candidate // those that pass the node filters
	points   []int        // what each of them scores by the node scorers
	distance []time.Duration
	// expires is when the distances must be computed again, or 0 if the rules have no region.
	expires model.Time
}

const (
	// distanceLife is how long a Cluster keeps using the measured distances between regions.
	distanceLife = model.Duration(10 * time.Second)
	// maxEligible bounds the cached lists of eligible nodes, by the number of nodes that they could have together.
	maxEligible = 1 << 20
)

// indexOf returns the position of a node in nodes. n may be nil.
func (e *eligible) indexOf(n *candidate) (i int, found bool) {
	if n == nil {
		return 0, false
	}
	return slices.BinarySearchFunc(e.nodes, n.place, func(other *candidate, place int) int { return other.place - place })
}

// only narrows the list to one node. The result is empty if n is nil or not eligible.
func (e *eligible) only(n *candidate) *eligible {
	i, found := e.indexOf(n)
	if !found {
		return &eligible{}
	}
	return &eligible{nodes: e.nodes[i : i+1], points: e.points[i : i+1], distance: e.distance[i : i+1]}
}

// nodesFor returns the eligible nodes of a request: at most one if it is bound to a node.
func (c *Cluster) nodesFor(r *Request) []*candidate {
	may := c.eligibleFor(r.Rules)
	if r.Only != "" {
		return may.only(c.byID[r.Only]).nodes
	}
	return may.nodes
}

func (c *Cluster) eligibleFor(rules *Rules) *eligible {
	if !c.selective && rules.isPlain() {
		rules = nil // all nodes are eligible, in every namespace
	}
	class := rules.class()
	if may := c.eligible[class]; may != nil && (may.expires == 0 || c.now < may.expires) {
		return may
	}
	may := &eligible{}
	evictOne(c.eligible, maxEligible/max(len(c.nodes), minRanked))
	c.eligible[class] = may
	if rules == nil {
		may.nodes, may.points, may.distance = c.nodes, make([]int, len(c.nodes)), make([]time.Duration, len(c.nodes))
		return may
	}
	if rules.region.name != "" {
		may.expires = c.now.Add(distanceLife)
	}
	r := &Request{Rules: rules}
	for _, n := range c.nodes {
		if firstRefusal(nodeFilters, c, n, r) == nil {
			may.nodes = append(may.nodes, n)
			may.points = append(may.points, sum(nodeScorers, c, n, r))
			may.distance = append(may.distance, c.distance(n, rules.region))
		}
	}
	return may
}

// Warnings returns what keeps tasks of the jobs from any node that is in the cluster, a
// sentence for each.
func Warnings(v *fsm.View, jobs []model.PutJob) []string {
	c := emptyCluster(v, 0)
	for n := range v.Nodes() {
		if !n.Gone() {
			c.add(n)
		}
	}
	if len(c.nodes) == 0 {
		return nil
	}
	var found []string
	for i := range jobs {
		spec := &jobs[i].Spec
		inRegion := func(n *candidate) bool { return n.node.Region == spec.Region }
		if spec.Region != "" && spec.RegionPolicy != model.RegionRequire && !slices.ContainsFunc(c.nodes, inRegion) {
			found = append(found, fmt.Sprintf("job %s: no node is in region %q; it would run in another", spec.Key(), spec.Region))
		}
		found = append(found, c.taskWarnings(spec)...)
	}
	return found
}

// taskWarnings returns the warnings about the tasks of one job, and about its workspace.
func (c *Cluster) taskWarnings(spec *model.JobSpec) (found []string) {
	kind := kindOf(spec)
	var inWorkspace *model.Task
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		if task.OnlyWaits() && !task.CallsPerNode() {
			continue
		}
		if spec.UsesWorkspace(task) {
			inWorkspace = task
		}
		if text := c.warning(spec, task, compileRulesAs(kind, spec, task)); text != "" {
			found = append(found, text)
		}
	}
	if inWorkspace == nil || len(found) > 0 {
		return found
	}
	needs := workspaceNeedsOf(spec)
	rules := compileWorkspaceRules(kind, spec, inWorkspace, needs)
	if !slices.ContainsFunc(c.nodes, func(n *candidate) bool { return mayEverTake(n.node, rules, needs.weight) }) {
		found = append(found, fmt.Sprintf("job %s: its workspace is on one node, but no node meets the requirements of all tasks that use it; "+
			"it would wait until one does", spec.Key()))
	}
	return found
}

// warning returns what keeps a task from every node of the cluster; "" if nothing does.
func (c *Cluster) warning(spec *model.JobSpec, t *model.Task, rules *Rules) string {
	may := c.eligibleFor(rules).nodes
	largest := 0
	for _, n := range may {
		largest = max(largest, n.node.Capacity)
	}
	if len(may) == 0 {
		if why := c.whyNoneAdmits(rules); why != "" {
			return fmt.Sprintf("job %s, task %q: no node accepts the job (%s); it would wait until one does", spec.Key(), t.Name, why)
		}
	}
	switch {
	case len(may) > model.MaxShards && t.Shards.ForEachNode():
		return fmt.Sprintf("job %s, task %q: %d nodes may take it, but a task has at most %d shards; the other nodes would be left out", spec.Key(), t.Name, len(may), model.MaxShards)
	case len(may) == 0 && rules.podman:
		return fmt.Sprintf("job %s, task %q: no node has podman and meets its constraints; it would wait until one does", spec.Key(), t.Name)
	case len(may) == 0:
		return fmt.Sprintf("job %s, task %q: no node meets its constraints; it would wait until one does", spec.Key(), t.Name)
	case t.Load() > largest:
		return fmt.Sprintf("job %s, task %q: its weight is %d, and the largest node that may take it has a capacity of %d; it would wait until a larger one comes", spec.Key(), t.Name, t.Load(), largest)
	}
	return ""
}
