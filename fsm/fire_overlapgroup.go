package fsm

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The overlap policy of a run concerns only its rivals. These are all other active runs of its job, unless overlap_by
// divides them into groups. A job can then have thousands of active runs, so an index lists those of each group.

func overlapGroupIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(byGroup, func(r *model.Run) []byte {
			if r.OverlapGroup == "" || !r.IsActive() {
				return nil
			}
			return rowkey.AppendText(rowkey.AppendNumber(groupKey(r.JobKey(), string(r.OverlapGroup)), r.CreateIndex), r.ID)
		}),
		storage.CountOf(groupedCount, func(r *model.Run) []byte {
			if r.OverlapGroup == "" || !r.IsActive() {
				return nil
			}
			return groupKey(r.JobKey(), r.OverlapGroup.Names())
		}),
	}
}

func groupKey(job model.JobKey, text string) []byte { return rowkey.AppendText(rowkey.Job(job), text) }

// Rivals yields the active runs of a job that conflict with a group, in the order in which they entered the log.
func (v *View) Rivals(job model.JobKey, group model.OverlapGroup) iter.Seq[*model.Run] {
	switch {
	case group == "":
		return v.ActiveRuns(job)
	case v.counted(tableRuns, groupedCount, groupKey(job, group.Names())) == v.activeRunCount(job):
		return scan[model.Run](v, tableRuns, byGroup, groupKey(job, string(group)))
	}
	return func(yield func(*model.Run) bool) { // some runs are from before a change of overlap_by
		for r := range v.ActiveRuns(job) {
			if r.OverlapGroup.Conflicts(group) && !yield(r) {
				return
			}
		}
	}
}

// rivalsOf yields the rivals of a run, and the run itself if it is active.
func (v *View) rivalsOf(r *model.Run) iter.Seq[*model.Run] {
	return v.Rivals(r.JobKey(), r.OverlapGroup)
}

func (v *View) rivalCount(job model.JobKey, group model.OverlapGroup) int {
	if group == "" {
		return v.activeRunCount(job)
	}
	return count(v.Rivals(job, group))
}
