package placement

import (
	"crypto/sha256"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file limits the tasks after an approval to the hosts that its question has listed. That concerns the tasks whose work
// is about particular hosts: those with per_node, and those that a selection limits. Other tasks may run on any node.

// HostsToApprove returns the hosts that the tasks after an approval can work on, including the tasks of the jobs that they
// call. It returns nil if none of those tasks is about particular hosts.
func HostsToApprove(v *fsm.View, run *model.Run, approval string) *model.ApprovedHosts {
	spec := v.Spec(run)
	order := model.NewEndings(spec, []string{approval})
	steps := stepsOfTasks(v, spec, func(t *model.Task) bool { return order.Before(t, approval) })
	steps = slices.DeleteFunc(steps, func(s step) bool { return !s.isPerNode() && !run.Selection.Limits(s.job, s.task.Name) })
	if len(steps) == 0 {
		return nil
	}
	steps = distinctSteps(steps)
	hosts, earlier := &model.ApprovedHosts{Task: approval}, approvalsBefore(v, run, approval)
	for _, n := range selectedMembers(v, run.Selection.Chosen()) {
		if suitsAny(steps, n) && isListedByAll(earlier, n) {
			hosts.Names = append(hosts.Names, n.Name)
		}
	}
	return hosts
}

// IsApproved returns a function that reports whether the approvals before a task have listed a node.
func IsApproved(v *fsm.View, run *model.Run, task string) func(*model.Node) bool {
	lists := approvalsBefore(v, run, task)
	return func(n *model.Node) bool { return isListedByAll(lists, n) }
}

func isListedByAll(lists []*model.ApprovedHosts, n *model.Node) bool {
	return !slices.ContainsFunc(lists, func(hosts *model.ApprovedHosts) bool { return !hosts.Has(n.Name) })
}

// withCallers yields a run and one of its tasks, and then each run and task that has called it.
func withCallers(v *fsm.View, run *model.Run, task string) iter.Seq2[*model.Run, string] {
	return func(yield func(*model.Run, string) bool) {
		for run != nil && yield(run, task) && run.Caller != nil {
			run, task = v.Run(run.UpstreamRunID), run.Caller.Task
		}
	}
}

// approvalsBefore returns the hosts of the approvals among the ancestors of a task, and of the tasks that have called its run.
func approvalsBefore(v *fsm.View, run *model.Run, task string) (lists []*model.ApprovedHosts) {
	for run, task := range withCallers(v, run, task) {
		for _, hosts := range run.Hosts {
			t := v.TaskSpec(run, task)
			if t != nil && v.TaskSpec(run, hosts.Task).IsApproval() && model.NewEndings(v.Spec(run), []string{hosts.Task}).Before(t, hosts.Task) {
				lists = append(lists, hosts)
			}
		}
	}
	return lists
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
		b.approved[key] = rules.onlyOn(approvalsBefore(v, run, s.Task))
	}
	return b.approved[key]
}

func (r *Rules) onlyOn(lists []*model.ApprovedHosts) *Rules {
	if len(lists) == 0 {
		return r
	}
	narrowed, digest := *r, sha256.Sum256(model.Marshal(lists))
	narrowed.plain, narrowed.approved, narrowed.terms = false, lists, r.terms+"approved "+string(digest[:])
	return &narrowed
}
