package warn

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// maxNamedNodes is the number of nodes that a warning names.
const maxNamedNodes = 3

// ofCallNodes reports the steps of per_node calls, including nested calls, that could not run on their nodes. A step is
// reported only if the edit changes its job, the job with the per_node task, or a job between them.
func (w *warnings) ofCallNodes(s *state) {
	for _, key := range s.changedAndCallers() {
		spec := s.spec(key)
		for i := 0; spec != nil && i < len(spec.Tasks); i++ {
			t := &spec.Tasks[i]
			if !t.CallsPerNode() || w.outOfTime() {
				continue
			}
			link := spec.LinkOf(t)
			check := callCheck{w: w, s: s, place: placeOf(spec, link), nodes: placement.NodesOfCall(s.before, spec, t), seen: map[calledJob]bool{}}
			if len(check.nodes) > 0 { // another warning reports a task without nodes
				check.job(calledJob{key: link.To, changed: s.changes(key)})
				check.sameWorkEachTime(link, s.changes(key))
			}
		}
	}
}

// changedAndCallers returns the jobs that the edit changes, and the stored jobs that use them directly or indirectly.
func (s *state) changedAndCallers() []model.JobKey {
	found, added := map[model.JobKey]bool{}, map[string][]string{}
	for key := range s.specs {
		if !s.changes(key) {
			continue
		}
		found[key] = true
		if s.before.LatestVersion(key) != nil { // no stored job can refer to a new name
			added[key.Namespace] = append(added[key.Namespace], key.Name)
		}
	}
	for range model.MaxCallDepth {
		callers := map[string][]string{}
		for namespace, names := range added {
			for key := range s.before.Users(namespace, names...) {
				if !found[key] {
					found[key] = true
					callers[namespace] = append(callers[namespace], key.Name)
				}
			}
		}
		added = callers
	}
	return slices.SortedFunc(maps.Keys(found), catalog.CompareKeys)
}

// callCheck examines the jobs that one per_node task calls.
type callCheck struct {
	w     *warnings
	s     *state
	place string
	nodes []*model.Node
	seen  map[calledJob]bool
}

// calledJob is a job, and what is known about the calls that lead to it.
type calledJob struct {
	key model.JobKey
	// changed is set if the edit changes one of the calling jobs, and optional if one of the calls may be skipped.
	changed, optional bool
}

func (c *callCheck) job(called calledJob) {
	spec := c.s.spec(called.key)
	called.changed = called.changed || c.s.changes(called.key)
	if spec == nil || c.seen[called] {
		return
	}
	c.seen[called] = true
	optional := map[string]bool{}
	for t, whyNot := range placement.Requirements(spec) {
		if c.w.outOfTime() {
			return
		}
		optional[t.Name] = called.optional || mayBeSkipped(t, optional)
		problem := ""
		if t.CallsJob() && !t.CallsPerNode() { // a per_node task chooses nodes of its own
			next := calledJob{spec.LinkOf(t).To, called.changed, optional[t.Name]}
			c.job(next)
			if called.changed || c.s.changes(next.key) {
				problem = c.problemOfWorkspace(spec, t, c.s.spec(next.key))
			}
		} else if called.changed && t.FollowsCall() {
			problem = c.problemOfStep(spec, t, whyNot, optional[t.Name])
		}
		if problem != "" {
			c.w.addf("%s: step %q of job %s %s", c.place, t.Name, spec.Name, problem)
		}
	}
}

// mayBeSkipped reports whether a condition or an exit code can keep a task from running. optional has the answers for
// its dependencies.
func mayBeSkipped(t *model.Task, optional map[string]bool) bool {
	followsOptional := slices.ContainsFunc(t.DependsOn, func(name string) bool { return optional[name] })
	return t.When != "" || t.ExitCodes != nil && len(t.ExitCodes.Skip) > 0 || followsOptional && t.BlockedBy(model.TaskSkipped)
}

// problemOfStep returns why a step would fail or wait, or "". An optional step may be meant for only some of the nodes.
func (c *callCheck) problemOfStep(spec *model.JobSpec, t *model.Task, whyNot func(*model.Node) string, optional bool) string {
	if named := spec.NodeOfCalledStep(t); named != "" {
		return c.problemOfNamedNode(spec, named, whyNot)
	}
	var unfit []string
	why := ""
	for _, n := range c.nodes {
		if reason := whyNot(n); reason != "" {
			unfit, why = append(unfit, n.Name), cmp.Or(why, reason)
		}
	}
	if len(unfit) == 0 || optional && len(unfit) < len(c.nodes) {
		return ""
	}
	slices.Sort(unfit)
	fix := `exclude those nodes in the caller, or give the step a constraint with attribute = "name" and one value to run it on that node`
	if spec.PinnedNode(t) != "" {
		fix = "set workspace = false in the step to run it on node " + spec.PinnedNode(t)
	}
	return fmt.Sprintf("runs on each node of this task, and would fail on %s (%s): %s", model.Few(unfit, maxNamedNodes), why, fix)
}

func (c *callCheck) problemOfNamedNode(spec *model.JobSpec, name string, whyNot func(*model.Node) string) string {
	if _, applied := c.s.specs[spec.Key()]; applied { // ofCluster reports the tasks of that job which no node can run
		return ""
	}
	why := "there is no such node"
	if n := c.s.before.NodeByName(name); n != nil && n.Status != model.NodeLeft {
		why = whyNot(n)
	}
	if why == "" {
		return ""
	}
	return fmt.Sprintf("would wait for node %s, which cannot run it (%s): change the step's constraints", name, why)
}

// problemOfWorkspace reports a nested call whose job would share a workspace that is on another node than its steps.
func (c *callCheck) problemOfWorkspace(spec *model.JobSpec, call *model.Task, called *model.JobSpec) string {
	if called == nil || !spec.UsesWorkspace(call) || !spec.SharesWorkspaceWith(called) {
		return ""
	}
	own, other := spec.PinnedNode(&model.Task{}), called.PinnedNode(&model.Task{})
	differs := func(n *model.Node) bool { return cmp.Or(own, n.Name) != cmp.Or(other, n.Name) }
	if !slices.ContainsFunc(c.nodes, differs) {
		return ""
	}
	return fmt.Sprintf("would fail, because it shares its workspace with job %s, which runs on another node: set workspace = false in the step", called.Name)
}

// sameWorkEachTime reports a called job that runs entirely on named nodes, and is not told for which node it is called.
func (c *callCheck) sameWorkEachTime(link model.Link, changed bool) {
	named := placement.SameWorkNodes(link.Task, func(name string) *model.JobSpec {
		key := model.JobKey{Namespace: link.To.Namespace, Name: name}
		changed = changed || c.s.changes(key)
		return c.s.spec(key)
	})
	isOnlyNode := len(named) == 1 && len(c.nodes) == 1 && named[0] == c.nodes[0].Name
	if changed && len(named) > 0 && !isOnlyNode {
		c.w.addf("%s: all steps of job %s are constrained to %s, so each call would do the same work, and the calls for other nodes will fail: "+
			"remove those constraints, or pass node.name in params", c.place, link.To.Name, model.Few(named, maxNamedNodes))
	}
}
