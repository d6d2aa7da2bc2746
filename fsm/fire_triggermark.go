package fsm

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file stores the marks of triggers. With model.FeatureMarkRows each mark is a row of its own, so a node's report
// costs the same in a cluster of any size. Before that feature, the marks of all nodes are in the job's Watch row.

func markIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(indexID, func(m *model.JobMark) []byte { return markKey(m.JobKey(), m.Mark.Node, m.Mark.Trigger) }),
		storage.IndexOf(byNode, func(m *model.JobMark) []byte {
			return rowkey.Held(m.Mark.Node, rowkey.AppendText(rowkey.Job(m.JobKey()), m.Mark.Trigger))
		}),
		storage.IndexOf(byPending, func(m *model.JobMark) []byte {
			if !m.Mark.Due {
				return nil
			}
			return append(rowkey.Version(m.JobKey(), m.DueIndex), rowkey.Texts(m.Mark.Node, m.Mark.Trigger, 0)...)
		}),
	}
}

func markKey(job model.JobKey, node, trigger string) []byte {
	return append(rowkey.Job(job), rowkey.Texts(node, trigger, 0)...)
}

func (v *View) markRow(job model.JobKey, m *model.Mark) *model.JobMark {
	return get[model.JobMark](v, tableMarks, markKey(job, m.Node, m.Trigger))
}

func (v *View) watchRow(job model.JobKey) *model.Watch {
	return get[model.Watch](v, tableWatches, rowkey.Job(job))
}

// WatchedJobs yields the rules and the epoch of each job with boot or path triggers. It does not read the marks, so
// the Marks of the results must not be used.
func (v *View) WatchedJobs() iter.Seq[*model.Watch] {
	return scan[model.Watch](v, tableWatches, indexID, nil)
}

// Watch returns the boot and path triggers of a job with the marks of all nodes, or nil if it has no such trigger.
func (v *View) Watch(job model.JobKey) *model.Watch {
	return v.withMarks(v.watchRow(job), rowkey.Job(job))
}

// WatchOn is like Watch, but reads and returns only the marks of one node.
func (v *View) WatchOn(job model.JobKey, node string) *model.Watch {
	row := v.watchRow(job)
	if row == nil || len(row.Marks) == 0 {
		return v.withMarks(row, rowkey.AppendText(rowkey.Job(job), node))
	}
	w := *row
	w.Marks = slices.DeleteFunc(slices.Clone(row.Marks), func(m model.Mark) bool { return m.Node != node })
	return &w
}

// withMarks returns a Watch row, which may be nil, with the marks whose keys begin with prefix.
func (v *View) withMarks(row *model.Watch, prefix []byte) *model.Watch {
	if row == nil || len(row.Marks) > 0 {
		return row
	}
	w := *row
	for m := range scan[model.JobMark](v, tableMarks, indexID, prefix) {
		w.Marks = append(w.Marks, m.Mark)
	}
	return &w
}

// dueMarks yields the marks of a job that are due. If marks are stored in their own rows, the longest-waiting mark comes first.
// Each mark is read again when its turn comes, because starting a run can change later marks.
func (v *View) dueMarks(row *model.Watch) iter.Seq[model.Mark] {
	return func(yield func(model.Mark) bool) {
		job := row.JobKey()
		for i := range row.Marks {
			if m := v.watchRow(job).Marks[i]; m.Due && !yield(m) {
				return
			}
		}
		for due := range scan[model.JobMark](v, tableMarks, byPending, rowkey.Job(job)) {
			if m := v.markRow(job, &due.Mark); m != nil && m.Mark.Due && !yield(m.Mark) {
				return
			}
		}
	}
}

func (v *View) marksOfNode(node string) iter.Seq[*model.JobMark] {
	return scan[model.JobMark](v, tableMarks, byNode, rowkey.Text(node))
}

// jobsDueOn returns the jobs that have a due mark on a node, in the order of their keys.
func (v *View) jobsDueOn(node string) (jobs []model.JobKey) {
	if v.supports(model.FeatureMarkRows) {
		for m := range v.marksOfNode(node) {
			if m.Mark.Due {
				jobs = append(jobs, m.JobKey())
			}
		}
		return slices.Compact(jobs)
	}
	for w := range v.WatchedJobs() {
		if slices.ContainsFunc(w.Marks, func(m model.Mark) bool { return m.Due && m.Node == node }) {
			jobs = append(jobs, w.JobKey())
		}
	}
	return jobs
}

// putMark replaces a mark of a job. Before model.FeatureMarkRows the mark must exist.
func putMark(c *change, job model.JobKey, m model.Mark) {
	if !c.supports(model.FeatureMarkRows) {
		w := *c.watchRow(job)
		w.Marks = slices.Clone(w.Marks)
		w.Marks[w.Find(m.Node, m.Trigger)] = m
		c.put(tableWatches, &w)
		return
	}
	row := &model.JobMark{Namespace: job.Namespace, Job: job.Name, Mark: m}
	if m.Due {
		row.DueIndex = c.index
		if old := c.markRow(job, &m); old != nil && old.Mark.Due {
			row.DueIndex = old.DueIndex
		}
	}
	c.put(tableMarks, row)
}

// putReportedMark adds or replaces the mark that a node has reported. In the older layout this is also when the marks
// of forgotten nodes are removed.
func putReportedMark(c *change, job model.JobKey, m model.Mark) {
	if c.supports(model.FeatureMarkRows) {
		putMark(c, job, m)
		return
	}
	w := *c.watchRow(job)
	w.Marks = slices.DeleteFunc(slices.Clone(w.Marks), func(other model.Mark) bool { return c.Node(other.Node) == nil })
	if i := w.Find(m.Node, m.Trigger); i >= 0 {
		w.Marks[i] = m
	} else {
		w.Marks = append(w.Marks, m)
	}
	c.put(tableWatches, &w)
}

// resetMarkRows does for the rows of a job's marks what marksFor does for a list. rules is nil if the job has none.
func resetMarkRows(c *change, job model.JobKey, rules *model.WatchRules) {
	for _, row := range slices.Collect(scan[model.JobMark](&c.View, tableMarks, indexID, rowkey.Job(job))) {
		if kept := marksFor(rules, []model.Mark{row.Mark}); len(kept) > 0 {
			putMark(c, job, kept[0])
		} else {
			c.remove(tableMarks, row)
		}
	}
}

// forgetMarks removes the rows of a node's marks.
func forgetMarks(c *change, node string) {
	for _, row := range slices.Collect(c.marksOfNode(node)) {
		c.remove(tableMarks, row)
	}
}
