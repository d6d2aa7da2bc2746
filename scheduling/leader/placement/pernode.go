package placement

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// leftOutAfter is how long a node has not been heard of when it gets no shard. A busy machine, or the reload of an agent,
// is silent for less.
const leftOutAfter = 5 * time.Second

// restartTime is how long a shard that has not started waits for an absent node before that node is left out. It lets an
// agent stop and start again without losing its shard.
const restartTime = 10 * time.Second

// cutFor returns the nodes that the per_node task of a shard is cut for; none while no node that may take it can work.
// Nodes that have left never count, nor do unnamed ones that are out of service. A node that is only suspect holds up the
// cut until it is back or left out, for at most leftOutAfter past the shard's time.
func (c *Cluster) cutFor(s *model.Shard, rules *Rules) fsm.Cut {
	cut, working := fsm.Cut{AttemptRef: s.Ref()}, 0
	rule, rank := c.shardsOf(s)
	skips := rule == nil || rule.SkipsAbsent()
	mayWait := skips && s.Line > model.PlaceInLine(c.now.Add(-model.Duration(leftOutAfter)), rank)
	anyVersion, calls := rules.inAnyFormat(), c.callsJob(s)
	if why := cmp.Or(c.whyNamedIsLost(s, anyVersion), c.whyNoneIsApproved(s, anyVersion)); why != "" {
		return fsm.Cut{AttemptRef: s.Ref(), Failure: why}
	}
	for n := range c.view.Nodes() {
		if !getsShard(n, anyVersion, s.Weight) {
			continue
		}
		if len(cut.Nodes) == model.MaxShards {
			cut.LeftOut = append(cut.LeftOut, n.Name)
			continue
		}
		upToDate := calls || !isOutdated(n, rules) // the node of a call runs only the called job
		switch works := upToDate && c.isAvailable(n); {
		case works && mayWait && c.facts.Suspect != nil && c.facts.Suspect(n.ID):
			return fsm.Cut{}
		case works:
			working++
		case skips:
			cut.LeftOut = append(cut.LeftOut, n.Name)
			continue
		}
		cut.Nodes = append(cut.Nodes, n.ID)
	}
	if working == 0 {
		return fsm.Cut{AttemptRef: s.Ref(), Failure: c.whyCommandGivesUp(s)}
	}
	c.orderForRolling(cut.Nodes, rule)
	if rule != nil && !rule.Divides() { // the other nodes do all the work of a range or a list
		cut.OmitsDrained = c.hasDrainedNode(anyVersion, s.Weight)
	}
	return cut
}

// whyCommandGivesUp returns why an ad hoc command no longer waits for one of its nodes to become available, or "". It would
// otherwise run when nobody expects it any more. The tasks of jobs keep waiting.
func (c *Cluster) whyCommandGivesUp(s *model.Shard) string {
	job, run := c.view.Job(s.JobKey()), c.view.Run(s.RunID)
	if job == nil || !job.AdHoc || run == nil || c.now < run.CreatedAt.Add(model.AbsentAfter) {
		return ""
	}
	return fmt.Sprintf("no selected node has become available within %s, so the command has not run", model.AbsentAfter)
}

// hasDrainedNode reports whether a node that meets the rules is out of service and expected to return. A node on standby
// is not: it may never run the task, and would keep run.task_last_success from ever advancing.
func (c *Cluster) hasDrainedNode(rules *Rules, weight int) bool {
	for n := range c.view.Nodes() {
		if OutOfService(n) && n.Status != model.NodeLeft && n.Status != model.NodeStandby && mayEverTake(n, rules, weight) {
			return true
		}
	}
	return false
}

// getsShard reports whether a node belongs to a per_node task, whether or not it is available. A node that a person has
// named for the run belongs to it even if it has been taken out of service since, so that the run cannot succeed without it.
func getsShard(n *model.Node, rules *Rules, weight int) bool {
	isNamed := rules != nil && rules.selection != nil && len(rules.selection.Names) > 0 && n.Status != model.NodeLeft
	return (isNamed || !OutOfService(n)) && mayEverTake(n, rules, weight)
}

// mustCutAgain reports whether a shard is an unstarted gate that none of the nodes of its cut can take. Its task then waits
// for any node, as it did before the cut.
func (c *Cluster) mustCutAgain(s *model.Shard, rules *Rules) bool {
	return fsm.MayCutAgain(c.view, s) && c.firstAvailable(s, rules) == ""
}

// whyLeftOut returns why the node of a shard is to be left out of its per_node task, or "" if it is not.
func (c *Cluster) whyLeftOut(s *model.Shard) string {
	if s.NodeID == "" || c.has(s.NodeID) || !fsm.MayLeaveOut(c.view, s) {
		return ""
	}
	n := c.view.Node(s.NodeID)
	if n == nil || n.Status == model.NodeLeft {
		return "its node has left the cluster"
	}
	why := c.awayFor(n, restartTime)
	if OutOfService(n) {
		why = "set to " + string(n.Status)
	}
	if why == "" {
		return ""
	}
	return fmt.Sprintf("its node %s is %s", n.Name, why)
}

// whyExcluded is like whyLeftOut for a node that no longer meets the rules, for example because it has lost a label. A node
// that was named for the run, or for which the run was called, is never left out for that reason.
func (c *Cluster) whyExcluded(run *model.Run, s *model.Shard, rules *Rules) string {
	if s.NodeID == "" || run == nil || run.BoundByCall() {
		return ""
	}
	n, anyVersion := c.view.Node(s.NodeID), rules.inAnyFormat()
	if n == nil || mayEverTake(n, anyVersion, s.Weight) || run.Selection.Requires(s.Job, s.Task, n.Name) || !fsm.MayLeaveOut(c.view, s) {
		return ""
	}
	return "its node " + n.Name + " no longer meets the task's requirements (" + whyNever(n, anyVersion, s.Weight) + ")"
}

func isOutdated(n *model.Node, rules *Rules) bool {
	return rules != nil && !n.Understands(rules.kind.format)
}

// OutOfService reports whether a node gets no shards of per_node tasks because of its status. A node whose agent is only
// restarting is not out of service.
func OutOfService(n *model.Node) bool {
	return n.Status == model.NodeLeft || n.Status.Drains() && n.StatusLife == 0
}

func (c *Cluster) isAvailable(n *model.Node) bool {
	return n.Status == model.NodeReady && c.lastContact(n) < leftOutAfter && !c.clockIsOff(n)
}

// inAnyFormat returns rules that also admit the workers that are too old for the job. A per_node task treats those as
// absent, so that they are not omitted silently. r may be nil.
func (r *Rules) inAnyFormat() *Rules {
	if r == nil {
		return nil
	}
	relaxed := *r
	relaxed.kind.format = model.BaseFormat
	return &relaxed
}

func (c *Cluster) callsJob(s *model.Shard) bool {
	version := c.view.Version(s.JobKey(), s.Version)
	return version != nil && version.Task(s.Task) != nil && version.Task(s.Task).CallsJob()
}

// orderForRolling sorts the nodes of a task with max_failures by name, so that users can tell which one is next.
func (c *Cluster) orderForRolling(ids []string, rule *model.Shards) {
	if rule.LimitsFailures() {
		slices.SortFunc(ids, func(a, b string) int { return strings.Compare(c.view.NodeName(a), c.view.NodeName(b)) })
	}
}

// gateNodes returns the nodes on which the gate of a per_node task may start, and nil for any other shard. A rolling task
// starts on the first of its nodes that is available, because a node must open the run even if an earlier node is absent.
// The run waits while that node has no room, as it does for each later node.
func (c *Cluster) gateNodes(s *model.Shard, rules *Rules) []string {
	if len(s.Among) == 0 {
		return nil
	}
	if rule, _ := c.shardsOf(s); !rule.LimitsFailures() {
		return s.Among
	}
	if id := c.firstAvailable(s, rules); id != "" {
		return []string{id}
	}
	return s.Among
}

// firstAvailable returns the ID of the first node of its cut that can take a gate, or "".
func (c *Cluster) firstAvailable(s *model.Shard, rules *Rules) string {
	for _, id := range s.Among {
		if n := c.view.Node(id); n != nil && c.isAvailable(n) && mayEverTake(n, rules, s.Weight) {
			return id
		}
	}
	return ""
}

func (c *Cluster) lastContact(n *model.Node) time.Duration {
	if c.facts.LastContact == nil {
		return 0
	}
	return c.facts.LastContact(n.ID)
}

func (c *Cluster) clockIsOff(n *model.Node) bool {
	return !c.has(n.ID) && c.facts.Fault != nil && c.facts.Fault(n.ID).Is(model.CauseClockOff)
}

// shardsOf returns how the task of a shard is cut, nil if it is not, and the priority of its job.
func (c *Cluster) shardsOf(s *model.Shard) (*model.Shards, int) {
	if version := c.view.Version(s.JobKey(), s.Version); version != nil {
		if t := version.Task(s.Task); t != nil {
			return t.Shards, c.view.Priority(version.Spec())
		}
	}
	return nil, 0
}

// orphaned returns why a shard that is bound to a node is not to wait for it any longer; "" if it is.
func (c *Cluster) orphaned(run *model.Run, s *model.Shard, rules *Rules) string {
	if s.NodeID == "" || s.InWorkspace && run != nil && run.Workspace.InUse() { // workspaceLost decides about the latter
		return ""
	}
	n := c.view.Node(s.NodeID)
	absent := n != nil && (!c.has(n.ID) || isOutdated(n, rules))
	if absent && n.Status != model.NodeLeft {
		rule, _ := c.shardsOf(s)
		if run != nil && run.BoundByCall() && !rule.ForEachNode() {
			rule = bindingRule(c.view, run)
		}
		if rule.WaitsForAbsent() {
			return ""
		}
		if why := c.awayFor(n, time.Duration(model.AbsentAfter)); rule != nil && why != "" {
			return fmt.Sprintf("its node %s is %s", n.Name, why)
		}
	}
	return whyUnfit(n, run, s, rules)
}

// whyUnfit returns why the node to which a shard is bound will never run it, or "". n, run and rules may be nil.
func whyUnfit(n *model.Node, run *model.Run, s *model.Shard, rules *Rules) string {
	switch {
	case n == nil || n.Gone():
		return "its node has left the cluster"
	case isOutdated(n, rules):
		return "its node " + n.Name + " must be upgraded to run this job"
	case run != nil && run.BoundByCall() && !mayEverTake(n, rules, s.Weight):
		return "the run was called for node " + n.Name + ", which cannot run this task: " + whyNever(n, rules, s.Weight)
	case !mayEverTake(n, rules, s.Weight):
		return "its node no longer meets the task's requirements"
	}
	return ""
}

// WhyNotCalled returns why a shard of a per_node task may not call its job for its node any more, or "". The node was
// chosen when the task began, and the job or the node may have changed since. excluded is set if the node is still a member.
func (b *RuleBook) WhyNotCalled(v *fsm.View, s *model.Shard) (why string, excluded bool) {
	if s.NodeID == "" {
		return "", false
	}
	switch n, rules := v.Node(s.NodeID), b.OfShard(v, v.Run(s.RunID), s).inAnyFormat(); {
	case n == nil || n.Status == model.NodeLeft:
		return "its node has left the cluster", false
	case !mayEverTake(n, rules, s.Weight):
		return "node " + n.Name + " no longer meets the task's requirements (" + whyNever(n, rules, s.Weight) + ")", true
	}
	return "", false
}

// awayFor returns why a node has been unable to work for the given time, in words that follow "the node is", or "".
func (c *Cluster) awayFor(n *model.Node, d time.Duration) string {
	switch {
	case n.Gone(), c.lastContact(n) >= d:
		return "unreachable"
	case n.Status != model.NodeReady && n.StatusSetAt.Add(model.Duration(d)) <= c.now:
		return "set to " + string(n.Status)
	case c.clockIsOff(n):
		return "unavailable because its clock is out of sync"
	}
	return ""
}
