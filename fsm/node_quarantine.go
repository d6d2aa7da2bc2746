package fsm

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxQuarantines bounds the tasks that have a quarantine. Beyond it the one that expires first goes: that costs its
// task one more start that fails.
const maxQuarantines = 1000

// Quarantine returns the row of a task in one version of its job, or nil. It may have expired.
func (v *View) Quarantine(job model.JobKey, version uint64, task string) *model.Quarantine {
	return get[model.Quarantine](v, tableQuarantines, quarantineKey(job, version, task))
}

// Quarantines yields them all, by job.
func (v *View) Quarantines() iter.Seq[*model.Quarantine] {
	return scan[model.Quarantine](v, tableQuarantines, indexID, nil)
}

func quarantineKey(job model.JobKey, version uint64, task string) []byte {
	return rowkey.AppendText(rowkey.Version(job, version), task)
}

// quarantine keeps a shard's task from the node of its current attempt. If no other node is left for it, the
// mistake is the job's, and no node is singled out.
func quarantine(c *change, s *model.Shard, reason string, elsewhere bool, at model.Time) {
	old := c.Quarantine(s.JobKey(), s.Version, s.Task)
	if old.FailsEverywhere(at) {
		return
	}
	q := &model.Quarantine{Namespace: s.Namespace, Job: s.Job, Version: s.Version, Task: s.Task, Everywhere: true, Until: at.Add(model.EverywhereFor)}
	if old == nil {
		pruneQuarantines(c, at)
	}
	if elsewhere {
		q.Everywhere, q.Until = false, at.Add(model.QuarantineFor)
		q.Nodes = append(otherNodes(old, s.Current.Node, at), model.QuarantinedNode{Node: s.Current.Node, Reason: reason, Until: q.Until})
	}
	c.put(tableQuarantines, q)
}

// otherNodes returns the entries that still hold, but that of one node. q may be nil.
func otherNodes(q *model.Quarantine, node string, now model.Time) []model.QuarantinedNode {
	if q == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(q.Nodes), func(n model.QuarantinedNode) bool { return n.Node == node || n.Until <= now })
}

// pruneQuarantines removes those that have expired, and makes room for one more.
func pruneQuarantines(c *change, now model.Time) {
	var first *model.Quarantine
	kept := 0
	for _, q := range slices.Collect(c.Quarantines()) {
		if q.Until <= now {
			c.remove(tableQuarantines, q)
		} else if kept++; first == nil || q.Until < first.Until {
			first = q
		}
	}
	if kept >= maxQuarantines {
		c.remove(tableQuarantines, first)
	}
}

// liftQuarantine takes a node out of a row, which may be nil. One that is left without nodes goes.
func liftQuarantine(c *change, old *model.Quarantine, node string, at model.Time) {
	if old == nil {
		return
	}
	q := *old
	switch q.Nodes = otherNodes(old, node, at); {
	case len(q.Nodes) == 0:
		c.remove(tableQuarantines, old)
	case len(q.Nodes) < len(old.Nodes):
		c.put(tableQuarantines, &q)
	}
}

// liftQuarantines lets every task try a node again.
func liftQuarantines(c *change, node string, at model.Time) {
	for _, q := range slices.Collect(c.Quarantines()) {
		liftQuarantine(c, q, node, at)
	}
}

// shiftQuarantines has each last as long as it would have.
func shiftQuarantines(c *change, by model.Duration) {
	for _, old := range slices.Collect(c.Quarantines()) {
		q := *old
		q.Nodes = slices.Clone(old.Nodes)
		shift(by, &q.Until)
		for i := range q.Nodes {
			shift(by, &q.Nodes[i].Until)
		}
		c.put(tableQuarantines, &q)
	}
}
