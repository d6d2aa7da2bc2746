package fsm

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

// A row of the ledger that stands for many times may not know how many, since Apply reads no schedule. And it may
// share some with the rows of other schedules. The leader counts its own, before it becomes a sum.

// RowCount is how many times a row stands for that no later row does.
type RowCount struct {
	Job   model.JobKey `codec:"j"`
	Row   model.Time   `codec:"r"`
	Times int          `codec:"t"`
}

func keepCounts(c *change, counts []RowCount) {
	for _, n := range counts {
		if old := c.Fire(n.Job, n.Row); old != nil && old.Until > old.ScheduledAt && n.Times >= 0 {
			f := *old
			f.Own = new(n.Times)
			c.putFire(&f)
		}
	}
}

// maxRowsBack limits the rows that FireCovering reads.
const maxRowsBack = 100

// FireCovering returns the newest row that covers a time, or nil. Rows of the job's other schedules can lie between the
// start of a range and that time. The rows are not watched.
func (v *View) FireCovering(key model.JobKey, t model.Time) *model.Fire {
	read := 0
	for f := range v.FiresBack(key, t) {
		if f.Covers(t) {
			return f
		}
		if read++; read == maxRowsBack {
			break
		}
	}
	return nil
}

// ScheduleOf returns the block that made a row due; nil if its version is no longer kept, or an upstream run did.
func (v *View) ScheduleOf(f *model.Fire) *model.Schedule {
	version := v.Version(f.JobKey(), f.Version)
	if version == nil || f.Upstream != nil || f.Schedule >= len(version.Spec().Schedules) {
		return nil
	}
	return &version.Spec().Schedules[f.Schedule]
}
