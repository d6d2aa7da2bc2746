package fsm

import (
	"fmt"
	"iter"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A run gets its workspace on the node on which the first shard that needs it is armed. The run can still move to
// another node for as long as no attempt has ended in the workspace and the node holds none.

func workspaceIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(byWorkspace, func(r *model.Run) []byte {
			if !holdsWorkspace(r) {
				return nil
			}
			return rowkey.Texts(r.Workspace.Node, r.ID, 0)
		}),
	}
}

// holdsWorkspace reports whether a node keeps a directory for a run.
func holdsWorkspace(r *model.Run) bool {
	return r.Workspace != nil && r.Workspace.Node != "" && r.State != model.RunSucceeded
}

// expireWorkspace lets the node remove the directory of an ended run.
func expireWorkspace(c *change, run *model.Run) {
	r := *run
	r.Workspace = new(*run.Workspace)
	r.Workspace.Node, r.Workspace.Expired = "", true
	c.put(tableRuns, &r) // ModifyIndex stays, because continueTrim finds the run that ended last by it
}

// WorkspaceRuns yields the runs whose workspace a node must keep: those that are active or can be retried.
func (v *View) WorkspaceRuns(node string) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byWorkspace, rowkey.Text(node))
}

// WorkspaceNode returns the ID of the only node that may take the shards that use a run's workspace. It returns "" if
// any node may take them.
func (v *View) WorkspaceNode(run *model.Run) string {
	w := run.Workspace
	if w == nil {
		return ""
	}
	if w.Used {
		return w.Node
	}
	for s := range scan[model.Shard](v, tableShards, byNode, rowkey.Held(w.Node, rowkey.Text(run.ID))) {
		if s.InWorkspace {
			return w.Node
		}
	}
	return ""
}

// fitsWorkspace reports whether a node may take a shard that uses a run's workspace.
func (v *View) fitsWorkspace(run *model.Run, n *model.Node, at model.Time) bool {
	if bound := v.WorkspaceNode(run); bound != "" && bound != n.ID {
		return false
	}
	if run.Workspace.InUse() && run.Workspace.Node == "" { // its files have expired, or are from before a restore
		return false
	}
	return n.Status == model.NodeReady || run.Workspace.InUse() && n.FinishesWorkspaces(at)
}

// bindWorkspace gives a run a new workspace on a node, unless the run is already bound to it.
func bindWorkspace(c *change, run *model.Run, node string) {
	if c.WorkspaceNode(run) != "" {
		return
	}
	r := *run
	r.Workspace = &model.Workspace{ID: r.ID + "." + strconv.FormatUint(c.index, 10), Node: node, Index: c.index}
	r.Workspace.User, _ = c.Spec(run).WorkspaceUser()
	c.putRun(&r)
}

// useWorkspace records that an attempt has ended in a run's workspace, and returns the run.
func useWorkspace(c *change, run *model.Run) *model.Run {
	if run.Workspace == nil || run.Workspace.Used {
		return run
	}
	r := *run
	r.Workspace = new(*run.Workspace)
	r.Workspace.Used = true
	c.putRun(&r)
	return &r
}

// fillWorkspace records that a shard has succeeded, if it has run in the workspace of its run.
func fillWorkspace(c *change, s *model.Shard) {
	if !s.InWorkspace || s.Opener || s.State != model.ShardSucceeded || !c.supports(model.FeatureFilledWorkspaces) {
		return
	}
	if run := c.Run(s.RunID); run.Workspace.InUse() && !run.Workspace.Filled {
		c.putRun(withFilledWorkspace(run, true))
	}
}

// inheritFilledWorkspace records that a called run has left results in the workspace that it shares with its caller.
func inheritFilledWorkspace(c *change, caller, child *model.Run) {
	if hasSharedWorkspace(child) && child.Workspace.Filled && caller.Workspace.InUse() && caller.Workspace.ID == child.Workspace.ID {
		c.putRun(withFilledWorkspace(caller, true))
	}
}

// withFilledWorkspace returns a copy of a run in which the workspace has the given value of Filled.
func withFilledWorkspace(run *model.Run, filled bool) *model.Run {
	r := *run
	r.Workspace = new(*run.Workspace)
	r.Workspace.Filled = filled
	return &r
}

// whyWorkspaceIsAway returns why a retry cannot use the files in a run's workspace now; "" if it can, or if there are none.
func (v *View) whyWorkspaceIsAway(run *model.Run) string {
	if !run.Workspace.InUse() {
		return ""
	}
	switch n := v.Node(run.Workspace.Node); {
	case run.Workspace.Expired:
		return "its workspace has expired"
	case run.Workspace.Node == "":
		return "its workspace is from before the cluster was restored"
	case n == nil:
		return "the node of its workspace has left the cluster"
	case n.Status != model.NodeReady && !(run.Workspace.Shared && n.Status.Drains() && v.RunActive(run.UpstreamRunID)):
		return fmt.Sprintf("its workspace is on node %s, whose status is %s", n.Name, n.Status)
	case n.Revoked != nil:
		return fmt.Sprintf("its workspace is on node %s, which is unreachable", n.Name)
	}
	return ""
}

// ownsWorkspace reports whether a workspace belongs to a user, who may be the default user of its node.
func (v *View) ownsWorkspace(user string, w *model.Workspace) bool {
	n := v.Node(w.Node)
	return user == w.User || w.User == "" && n != nil && user == n.JobUser
}

// whyNotSameWorkspace returns why a new version must not use the workspace of a run; "" if it may.
func (v *View) whyNotSameWorkspace(run *model.Run, old, now *model.JobSpec) string {
	user, used := now.WorkspaceUser()
	if run.Workspace == nil || old == now {
		return ""
	}
	if used && !v.ownsWorkspace(user, run.Workspace) { // the other checks apply anyway, because a later version may use it again
		return "its workspace belongs to another user than the tasks of that version"
	}
	if _, gained := now.GainedUser(old); gained {
		return "its workspace was written by a version that ran as fewer users"
	}
	if _, lost := old.GainedUser(now); lost && run.Workspace.Shared {
		return "its workspace belongs to its caller, which runs as more users than that version"
	}
	return ""
}

// planWorkspace decides whether a retry discards the run's workspace. It does so only if the command says where to
// start again; checkRetryWorkspace refuses the other cases.
func (v *View) planWorkspace(p *retryPlan) {
	if w := p.run.Workspace; w == nil || !w.Used {
		if p.now != p.old {
			p.run.Workspace = nil // it has no results, and may have the wrong owner
		}
		return
	}
	p.newWorkspace = v.whyNotSameWorkspace(p.run, p.old.Spec(), p.now.Spec())
	if p.newWorkspace == "" {
		p.newWorkspace = v.whyWorkspaceIsAway(p.run)
	}
}

// usesWorkspace reports whether the retry runs a task that uses the workspace.
func (p *retryPlan) usesWorkspace() bool {
	spec := p.now.Spec()
	return slices.ContainsFunc(p.steps, func(step retryStep) bool { return spec.UsesWorkspace(step.task) && step.runs() })
}

// refillsWorkspace reports whether the retry was asked to start again at a point from which it needs no earlier files.
func (v *View) refillsWorkspace(p *retryPlan) bool {
	spec := p.now.Spec()
	keepsFiles := func(step retryStep) bool {
		made := v.Task(p.run.ID, step.task.Name)
		return spec.UsesWorkspace(step.task) && step.action != model.RetryRepeats && made != nil && made.Done > 0
	}
	return len(p.from) > 0 && !slices.ContainsFunc(p.steps, keepsFiles)
}

// whyEmptyWorkspace returns why the run continues without the files of its earlier tasks; "" if it keeps them.
func (p *retryPlan) whyEmptyWorkspace() string {
	if _, had := p.old.Spec().WorkspaceUser(); !had && p.usesWorkspace() && !p.run.Workspace.InUse() && p.newWorkspace == "" {
		return "its earlier version had no workspace"
	}
	return p.newWorkspace
}

// checkRetryWorkspace refuses a retry that needs a workspace which it cannot use, unless the command says where to
// start again with an empty one.
func (v *View) checkRetryWorkspace(p *retryPlan) error {
	if p.newWorkspace == "" {
		if w := p.run.Workspace; w != nil && w.Filled && !w.Shared && v.refillsWorkspace(p) {
			p.run.Workspace = withFilledWorkspace(p.run, false).Workspace
		}
		return nil
	}
	spec, needed := p.now.Spec(), p.usesWorkspace()
	switch {
	case !needed && v.whyNotSameWorkspace(p.run, p.old.Spec(), spec) == "": // it is unavailable but valid, and a later retry may need it
		p.newWorkspace = ""
	case needed && len(p.from) == 0:
		return v.errWorkspace(p.run, p.newWorkspace, spec)
	default:
		p.run.Workspace = nil
	}
	return nil
}

// checkWorkspaceFor refuses to repeat the shards of one task of an ended run if its workspace is away.
func (v *View) checkWorkspaceFor(run *model.Run, task string) error {
	why, spec := v.whyWorkspaceIsAway(run), v.Spec(run)
	if why == "" || spec == nil || !run.State.Ended() || !spec.UsesWorkspace(spec.Task(task)) {
		return nil
	}
	return v.errWorkspace(run, why, spec)
}

func (v *View) errWorkspace(run *model.Run, why string, spec *model.JobSpec) error {
	var first []string
	reached := map[string]bool{} // the tasks that use the workspace, and those that follow them
	for _, t := range model.InOrder(spec) {
		reached[t.Name] = slices.ContainsFunc(t.DependsOn, func(d string) bool { return reached[d] })
		if !reached[t.Name] && spec.UsesWorkspace(t) {
			first, reached[t.Name] = append(first, t.Name), true
		}
	}
	keep := ""
	if n := v.Node(run.Workspace.Node); n != nil && why == v.whyWorkspaceIsAway(run) {
		keep = "; to keep them, retry when that node is ready again"
		if n.Status.Drains() {
			keep = fmt.Sprintf(`; to keep them, run "rota node ready %s" first`, n.Name)
		}
	}
	return errRepeat(first, "run %s cannot continue with its files, because %s%s; to write them again in an empty workspace, retry with", run.ID, why, keep)
}
