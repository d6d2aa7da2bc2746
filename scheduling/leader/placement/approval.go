package placement

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file limits the tasks after an approval to the hosts that its question has listed. That concerns the tasks whose work
// is about particular hosts: those with per_node, and those that a selection limits. Other tasks may run on any node.

// HostsToApprove returns the hosts that the tasks after an approval can work on, including the tasks of the jobs that they
// call. It returns nil if none of those tasks is about particular hosts. It fails if a task that needs one of the selected
// nodes has none, because that task would wait for ever.
func HostsToApprove(v *fsm.View, run *model.Run, question string) (*model.ApprovedHosts, error) {
	spec := v.Spec(run)
	order := model.NewEndings(spec, []string{question})
	steps := stepsOfTasks(v, spec, func(t *model.Task) bool { return order.Before(t, question) })
	steps = slices.DeleteFunc(steps, func(s step) bool { return !s.isPerNode() && !run.Selection.Limits(s.job, s.task.Name) })
	if len(steps) == 0 {
		return nil, nil
	}
	distinct := distinctSteps(slices.Clone(steps))
	nodes := slices.DeleteFunc(selectedMembers(v, run.Selection.Chosen()), func(n *model.Node) bool { return !suitsAny(distinct, n) })
	hosts, excluded := &model.ApprovedHosts{Task: question, Excluded: map[string][]byte{}}, map[fitKey][]byte{}
	for _, n := range nodes {
		hosts.Names = append(hosts.Names, n.Name)
	}
	for _, s := range distinct {
		excluded[s.fit()] = unsuitedBits(s, nodes)
	}
	for _, s := range steps {
		if !s.isPerNode() && !slices.ContainsFunc(nodes, s.suits) {
			return nil, fmt.Errorf("none of the %s can run %s now, so there is no host to approve: retry the run when one can", run.Selection.Chosen(), s)
		}
		if bits := excluded[s.fit()]; bits != nil {
			hosts.Excluded[model.StepName(s.job, s.task.Name)] = bits
		}
	}
	return hosts, nil
}

// unsuitedBits returns a bit for each node, which is set if the node does not suit a step. It returns nil if all do.
func unsuitedBits(s step, nodes []*model.Node) (bits []byte) {
	for i, n := range nodes {
		if s.suits(n) {
			continue
		}
		if bits == nil {
			bits = make([]byte, (len(nodes)+7)/8)
		}
		bits[i/8] |= 1 << (i % 8)
	}
	return bits
}

// approval holds the hosts that the latest approvals before a task have listed. The zero value allows all nodes.
type approval struct {
	job, task string
	lists     []*model.ApprovedHosts
}

func (a approval) allows(n *model.Node) bool {
	return !slices.ContainsFunc(a.lists, func(hosts *model.ApprovedHosts) bool { return !hosts.Allows(a.job, a.task, n.Name) })
}

// IsApproved returns a function that reports whether the approvals before a task allow a node.
func IsApproved(v *fsm.View, run *model.Run, task string) func(*model.Node) bool {
	return approvalOf(v, run, task).allows
}

// withCallers yields a run and one of its tasks, and then each run and task that has called it.
func withCallers(v *fsm.View, run *model.Run, task string) iter.Seq2[*model.Run, string] {
	return func(yield func(*model.Run, string) bool) {
		for run != nil && yield(run, task) && run.Caller != nil {
			run, task = v.Run(run.UpstreamRunID), run.Caller.Task
		}
	}
}

// approvalOf looks for approvals before a task, and then before each task that has called its run. A later question replaces an
// earlier one, so that a run can create hosts between the two.
func approvalOf(v *fsm.View, run *model.Run, task string) approval {
	found := approval{job: run.Job, task: task}
	for run, task := range withCallers(v, run, task) {
		found.lists = latestApprovals(v, run, task)
		if found.lists != nil {
			break
		}
	}
	return found
}

// latestApprovals returns the hosts of the approvals among a task's ancestors that no other of them follows.
func latestApprovals(v *fsm.View, run *model.Run, task string) (latest []*model.ApprovedHosts) {
	t := v.TaskSpec(run, task)
	if t == nil || run.Hosts == nil {
		return nil
	}
	lists := slices.DeleteFunc(slices.Clone(run.Hosts), func(h *model.ApprovedHosts) bool { return !v.TaskSpec(run, h.Task).IsApproval() })
	var names []string
	for _, h := range lists {
		names = append(names, h.Task)
	}
	order := model.NewEndings(v.Spec(run), names)
	lists = slices.DeleteFunc(lists, func(h *model.ApprovedHosts) bool { return !order.Before(t, h.Task) })
	for _, h := range lists {
		if !slices.ContainsFunc(lists, func(later *model.ApprovedHosts) bool { return order.Before(v.TaskSpec(run, later.Task), h.Task) }) {
			latest = append(latest, h)
		}
	}
	return latest
}

// whyNoneIsApproved returns why a per_node task fails instead of waiting, or "". Waiting for other hosts would not help.
func (c *Cluster) whyNoneIsApproved(s *model.Shard, rules *Rules) string {
	if rules == nil || rules.approved.lists == nil {
		return ""
	}
	for n := range c.view.Nodes() {
		if n.Status != model.NodeLeft && mayEverTake(n, rules, s.Weight) {
			return ""
		}
	}
	return "none of the hosts that approval " + rules.approved.lists[0].Task + " has listed can run the task: " +
		"start a new run, and put the approval after any task that creates or labels the hosts"
}

// approvedKey identifies the rules of a task under the approvals of its run and of that run's callers.
type approvedKey struct {
	rules *Rules
	ruleKey
	// hosts has the start of each run's list, which is replaced whenever a question is asked.
	hosts [model.MaxCallDepth + 1]**model.ApprovedHosts
}

// withinApprovals returns rules that also require a host that the approvals before a shard have listed. run may be nil.
func (b *RuleBook) withinApprovals(rules *Rules, v *fsm.View, run *model.Run, s *model.Shard) *Rules {
	key, lists := approvedKey{rules: rules, ruleKey: ruleKey{versionKey{s.JobKey(), s.Version}, s.Task}}, 0
	for r := range withCallers(v, run, s.Task) {
		if len(r.Hosts) > 0 && lists < len(key.hosts) {
			key.hosts[lists] = &r.Hosts[0]
			lists++
		}
	}
	if lists == 0 || !v.Version(s.JobKey(), s.Version).Task(s.Task).Shards.ForEachNode() && !isLimited(v, run, s) {
		return rules
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.approved[key] == nil {
		evictOne(b.approved, maxCompiled)
		b.approved[key] = rules.onlyOn(approvalOf(v, run, s.Task))
	}
	return b.approved[key]
}

func (r *Rules) onlyOn(a approval) *Rules {
	if a.lists == nil {
		return r
	}
	terms := sha256.New()
	for _, hosts := range a.lists {
		terms.Write(model.Marshal([]any{hosts.Names, hosts.Excluded[model.StepName(a.job, a.task)]}))
	}
	narrowed := *r
	narrowed.plain, narrowed.approved, narrowed.terms = false, a, r.terms+"approved "+string(terms.Sum(nil))
	return &narrowed
}
