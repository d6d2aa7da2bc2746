package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// advanced returns a copy of a cursor with the next time of a decision.
func (v *View) advanced(cur *model.Cursor, d *FireDecision) model.Cursor {
	moved := *cur
	moved.Next = d.Next
	if v.supports(model.FeatureLocalTimes) {
		moved.Local = d.Local
	}
	return moved
}

// moveCursor replaces the next time of a cursor without deciding it.
func moveCursor(c *change, cur *model.Cursor, d *FireDecision) error {
	if cur.Rewound {
		return model.ErrStale
	}
	if d.Next != 0 && d.Next <= cur.Decided {
		return fmt.Errorf("%w: job %s cannot move to %s, which has been decided", model.ErrInvalid, d.Job, d.Next)
	}
	moved := c.advanced(cur, d)
	c.putCursor(&moved)
	return nil
}

// firstCursors returns the cursors of a job's new version. replaced is the previous spec, or nil.
//
// A schedule whose times are unchanged keeps its next local time. That differs from its first time after the update if
// a change of the zone's rules has moved a time across the present.
func (v *View) firstCursors(job *model.Job, p *model.PutJob, replaced *model.JobSpec, at model.Time) []*model.Cursor {
	kept := map[string]*model.Cursor{}
	for old := range v.Cursors(job.Key()) {
		current := !old.Rewound && old.Decided <= at && at < old.Next
		if current && old.Local != 0 && replaced != nil {
			kept[encodeTimes(&replaced.Schedules[old.Schedule])] = old
		}
	}
	cursors := make([]*model.Cursor, len(p.Next))
	for i, next := range p.Next {
		cur := &model.Cursor{Namespace: job.Namespace, Job: job.Name, Schedule: i, Version: job.Version, Next: next, Decided: at}
		if i < len(p.Local) && v.supports(model.FeatureLocalTimes) {
			cur.Local = p.Local[i]
		}
		if len(kept) > 0 {
			if old := kept[encodeTimes(&p.Spec.Schedules[i])]; old != nil {
				cur.Next, cur.Local = old.Next, old.Local
			}
		}
		cursors[i] = cur
	}
	return cursors
}

// encodeTimes encodes a schedule without the attributes that only determine the outcomes of its times.
func encodeTimes(s *model.Schedule) string {
	times := *s
	times.Blackout, times.Overlap, times.Misfire, times.MisfireLimit, times.StartDeadline = nil, "", "", 0, 0
	if !times.Moves() {
		times.OnlyOn, times.Otherwise, times.Calendar = "", "", nil
	}
	return string(model.Marshal(&times))
}
