package placement

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// workspaceNeeds holds the combined requirements that the tasks of a workspace have of its node.
type workspaceNeeds struct {
	constraints []model.Constraint
	podman      bool
	// weight is that of the heaviest task.
	weight int
}

// workspaceNeedsOf reads every task of the job, so call it once for each job and not for each task.
func workspaceNeedsOf(spec *model.JobSpec) *workspaceNeeds {
	needs, seen := &workspaceNeeds{}, map[string]bool{}
	for i := 0; spec.Workspace && i < len(spec.Tasks); i++ {
		t := &spec.Tasks[i]
		if !spec.UsesWorkspace(t) || t.Shards.Empty() {
			continue
		}
		needs.podman, needs.weight = needs.podman || t.DriverKind().Image, max(needs.weight, t.Load())
		for _, c := range t.Constraints {
			if key := string(model.Marshal(c)); !seen[key] {
				seen[key], needs.constraints = true, append(needs.constraints, c)
			}
		}
	}
	return needs
}

// compileWorkspaceRules returns the rules of a task that uses the workspace: its own preferences, and the requirements
// of all tasks that share the workspace.
func compileWorkspaceRules(kind jobKind, spec *model.JobSpec, task *model.Task, needs *workspaceNeeds) *Rules {
	t := *task
	t.Constraints, t.Shards = needs.constraints, nil // even a task without shards may choose the node
	if needs.podman {
		t.Driver = model.DriverPodman
	}
	r := compileRulesAs(kind, spec, &t)
	if needs.weight > t.Load() {
		r.minCapacity = needs.weight
	}
	if r.plain && r.minCapacity == 0 {
		return r
	}
	r.plain, r.workspace = false, true
	return r
}

// bindToWorkspace restricts the request of a shard that uses its run's workspace to the node that has the workspace, or
// that gets it by an earlier placement in this snapshot.
func (c *Cluster) bindToWorkspace(v *fsm.View, run *model.Run, r *Request) {
	r.inWorkspace = true
	if node := cmp.Or(v.WorkspaceNode(run), c.newWorkspaces[run.ID]); node != "" {
		r.Only, r.atWorkspace, r.finishes = node, true, run.Workspace.InUse()
	}
}

// noteWorkspace records the node that a placement chooses for a run's workspace.
func (c *Cluster) noteWorkspace(r *Request, node string) {
	if !r.inWorkspace || r.atWorkspace {
		return
	}
	if c.newWorkspaces == nil {
		c.newWorkspaces = map[string]string{}
	}
	c.newWorkspaces[r.Ref.RunID] = node
}

// serving returns the snapshot in which a request is placed. That is c, unless the request continues in a workspace on
// a node that is being drained. Such a node takes no other work, so it has a snapshot of its own, with the pools of c.
func (c *Cluster) serving(r *Request) *Cluster {
	if !r.finishes || c.has(r.Only) {
		return c
	}
	if own := c.draining[r.Only]; own != nil {
		return own
	}
	n := c.view.Node(r.Only)
	if n == nil || !n.FinishesWorkspaces(c.now) {
		return c
	}
	if !c.facts.isReady(n) {
		return c
	}
	own := emptyCluster(c.view, c.now)
	own.facts, own.held, own.pools, own.reservations = c.facts, c.held, c.pools, c.reservations
	cand := own.add(n)
	own.load(cand)
	own.setCondition(cand, c.facts.conditionOf(n))
	if c.draining == nil {
		c.draining = map[string]*Cluster{}
	}
	c.draining[n.ID] = own
	return own
}

// workspaceLost returns why a shard must stop waiting for the node that has the files of its run; "" if it may wait.
func (c *Cluster) workspaceLost(run *model.Run, s *model.Shard, rules *Rules) string {
	if !s.InWorkspace || !run.Workspace.InUse() {
		return ""
	}
	n := c.view.Node(run.Workspace.Node)
	var why string
	switch {
	case run.Workspace.Node == "":
		return "its workspace is from before the cluster was restored"
	case n == nil:
		return "the node of its workspace has left the cluster"
	case n.Status == model.NodeLeft:
		why = "has left the cluster"
	case !s.MayGoTo(n.ID):
		why = "is not the node for which the run was called"
	case !mayEverTake(n, rules, s.Weight):
		why = "does not meet the requirements of the run's tasks: " + whyNever(n, rules, s.Weight)
	case c.has(n.ID), bindingRule(c.view, run).WaitsForAbsent():
		return ""
	case n.Status.Drains() && !n.FinishesWorkspaces(c.now):
		why = "was drained, and the deadline of the drain has passed"
	case c.lastContact(n) >= time.Duration(model.AbsentAfter):
		why = fmt.Sprintf("has been unreachable for %s", model.AbsentAfter)
	case n.Status != model.NodeReady && !n.Status.Drains() && n.StatusSetAt.Add(model.AbsentAfter) <= c.now:
		why = fmt.Sprintf("has been %s for %s", n.Status, model.AbsentAfter)
	default:
		return ""
	}
	return "its workspace is on node " + n.Name + ", which " + why
}

// whyNever explains why mayEverTake is false.
func whyNever(n *model.Node, rules *Rules, weight int) string {
	if weight > n.Capacity {
		return fmt.Sprintf("its capacity is less than the weight %d", weight)
	}
	cand, r := &candidate{node: n}, &Request{Rules: rules}
	return firstRefusal(nodeFilters, nil, cand, r).why(nil, cand, r)
}

// mayLeaveWorkspace reports whether a run can move to another node after the given report on one of its shards.
func mayLeaveWorkspace(v *fsm.View, run *model.Run, node string, report *fsm.AttemptReport) bool {
	if run.Workspace.InUse() || report.Outcome != model.AttemptStartFailed {
		return false
	}
	return !slices.ContainsFunc(slices.Collect(v.HeldBy(node)), func(s *model.Shard) bool {
		return s.RunID == run.ID && s.InWorkspace && s.State == model.ShardRunning && s.Ref() != report.AttemptRef
	})
}

// causeAtWorkspace returns why the node of a run's workspace does not take a request now, or nil.
func (e *Explainer) causeAtWorkspace(r *Request) *model.Cause {
	n := e.view.Node(r.Only)
	if n == nil {
		return &model.Cause{Kind: model.CauseNodeLost, Text: "the node of its workspace has left the cluster"}
	}
	c, where := e.cluster.serving(r), "its workspace is on node "+n.Name
	cand := c.byID[n.ID]
	if cand == nil {
		cause := e.absence(n, r.Job.Namespace)
		if r.finishes && n.FinishesWorkspaces(e.now) { // the drain is not the obstacle
			cause = model.Cause{Kind: model.CauseNodeLost, Node: n.Name, Text: "unreachable"}
		}
		cause.Text = where + ", which is " + cause.Text
		return &cause
	}
	f := firstRefusal(workFilters, c, cand, r)
	if r.Rules != nil {
		f = cmp.Or(firstRefusal(nodeFilters, c, cand, r), f)
	}
	if f == nil {
		return nil
	}
	cause := &model.Cause{Kind: f.kind, Node: n.Name, Text: where + ": " + f.why(c, cand, r)}
	if f.kind == model.CauseCapacity {
		e.usageOfNode(n.ID).addTo(cause)
	}
	return cause
}

// bindingRule returns the shards block of the per_node task that has bound a run to its node, or nil.
func bindingRule(v *fsm.View, r *model.Run) *model.Shards {
	for depth := r.CallDepth(); depth > 0 && r.BoundByCall() && v.CallBehind(r) != nil; depth-- {
		caller := v.Run(r.UpstreamRunID)
		if v.Spec(caller) == nil {
			break
		}
		if t := v.TaskSpec(caller, r.Caller.Task); t != nil && t.CallsPerNode() {
			return t.Shards
		}
		r = caller
	}
	return nil
}
