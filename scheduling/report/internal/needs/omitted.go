package needs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// The search of a job's earlier runs ends after maxEarlierRuns runs, or after maxEarlierShards shards in lists of nodes
// that differ from the one before. It is repeated for each task, so the tasks of a large job share maxEarlierTasks.
const (
	maxEarlierTasks  = 20_000
	maxEarlierRuns   = 2000
	maxEarlierShards = 50_000
)

// Omission is a group of nodes that have no shard of a per_node task for the same reason.
type Omission struct {
	OmissionReason
	// Nodes holds the sorted names of the nodes.
	Nodes []string
}

// OmissionReason says why a node has no shard. The zero value means that the reason no longer applies: the node has since
// returned to service, or meets the requirements again.
type OmissionReason struct {
	// Status is set for a node that has been out of service since before the task began.
	Status model.NodeStatus
	// Unmet is set for a node that had a shard in an earlier run. It names a requirement that the node does not meet, in
	// English.
	Unmet string
	// Unapproved is set for a node that meets the requirements, but that an approval before the task has not listed.
	Unapproved bool
}

// Omissions returns the nodes that a user would expect to have a shard of a per_node task, and that the task neither has a
// shard for nor lists as left out. The log does not record them, so they are derived from the current state of the nodes and
// from the runs that are still in memory. The result is empty for any other task.
func Omissions(v *fsm.View, run *model.Run, rt *model.RunTask) []Omission {
	if len(rt.Nodes) == 0 {
		return nil
	}
	version, others := v.Version(run.JobKey(), run.Version), nodesWithoutShard(v, rt, placement.IsSelected(run.Selection.Chosen()))
	if len(others) == 0 || version == nil || version.Task(rt.Name) == nil {
		return nil
	}
	spec, task := version.Spec(), version.Task(rt.Name)
	whyUnsuitable, earlier := placement.WhyUnsuitable(spec, task), earlierNodes(v, run, task.Name, requirementsKey(spec, task))
	isApproved := placement.IsApproved(v, run, task.Name)
	var found []Omission
	for _, n := range others {
		reason := OmissionReason{Unmet: whyUnsuitable(n)}
		omitted := earlier[n.Name]
		switch {
		case reason.Unmet != "":
		case !isApproved(n) && (rt.StartedAt == 0 || n.JoinedAt <= rt.StartedAt):
			reason.Unapproved, omitted = true, true
		case placement.OutOfService(n) && (rt.StartedAt == 0 || n.StatusSetAt <= rt.StartedAt):
			reason.Status, omitted = n.Status, true
		case n.JoinedAt > run.CreatedAt:
			omitted = false
		case n.StatusSetAt > run.CreatedAt:
			omitted = true
		}
		if !omitted {
			continue
		}
		i := slices.IndexFunc(found, func(o Omission) bool { return o.OmissionReason == reason })
		if i < 0 {
			i, found = len(found), append(found, Omission{OmissionReason: reason})
		}
		found[i].Nodes = append(found[i].Nodes, n.Name)
	}
	return found
}

// nodesWithoutShard returns the selected members of the cluster that a task does not mention, in the order of their names.
func nodesWithoutShard(v *fsm.View, rt *model.RunTask, isSelected func(*model.Node) bool) (nodes []*model.Node) {
	hasShard := make(map[string]bool, len(rt.Nodes))
	for _, id := range rt.Nodes {
		hasShard[id] = true
	}
	for n := range v.Nodes() {
		if n.Status != model.NodeLeft && !hasShard[n.ID] && isSelected(n) && !slices.Contains(rt.LeftOut, n.Name) {
			nodes = append(nodes, n)
		}
	}
	slices.SortFunc(nodes, func(a, b *model.Node) int { return cmp.Compare(a.Name, b.Name) })
	return nodes
}

// earlierNodes returns the names of the nodes that had a shard of a task in the earlier runs in which the task had the
// given requirements.
func earlierNodes(v *fsm.View, run *model.Run, task, requirements string) map[string]bool {
	ids, sameRequirements := map[string]bool{}, map[uint64]bool{run.Version: true}
	var previous []string
	runs, shards, maxRuns := 0, 0, min(maxEarlierRuns, maxEarlierTasks/max(run.TasksTotal, 1))
	for r := range v.RunsBack(run.JobKey()) {
		runs++
		if runs > maxRuns || shards > maxEarlierShards {
			break
		}
		if r.CreateIndex >= run.CreateIndex {
			continue
		}
		if _, known := sameRequirements[r.Version]; !known {
			version := v.Version(r.JobKey(), r.Version)
			sameRequirements[r.Version] = version != nil && version.Task(task) != nil && requirementsKey(version.Spec(), version.Task(task)) == requirements
		}
		rt := v.Task(r.ID, task)
		if !sameRequirements[r.Version] || rt == nil || slices.Equal(rt.Nodes, previous) {
			continue
		}
		previous, shards = rt.Nodes, shards+len(rt.Nodes)
		for _, id := range rt.Nodes {
			ids[id] = true
		}
	}
	names := make(map[string]bool, len(ids))
	for id := range ids {
		if n := v.Node(id); n != nil {
			names[hostName(n)] = true
		}
	}
	return names
}

// hostName returns the name that a node had while it was a member. A host that is reinstalled joins as a new node, and its
// old node is renamed to NAME.PREFIX, where PREFIX is the beginning of its ID.
func hostName(n *model.Node) string {
	name, suffix, found := strings.CutLast(n.Name, ".")
	if n.Status == model.NodeLeft && found && strings.HasPrefix(n.ID, suffix) {
		return name
	}
	return n.Name
}
