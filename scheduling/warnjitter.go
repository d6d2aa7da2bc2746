package scheduling

import (
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

// maxJitterTimes bounds the times of one schedule that are examined after a change of its jitter.
const maxJitterTimes = 100

// maxJitterRows bounds the rows of the ledger that are searched for a skipped range that includes a moved time.
const maxJitterRows = 100

// jitterWarnings reports a run that a change of jitter repeats or loses by moving its time across the present. The
// amount of a jitter is a hash, so users cannot see this in their files (ADR 0112).
func jitterWarnings(v *fsm.View, key model.JobKey, before, after []model.Schedule, now time.Time) (warnings []string) {
	hasJitter := func(s model.Schedule) bool { return s.Jitter != 0 }
	if !slices.ContainsFunc(before, hasJitter) && !slices.ContainsFunc(after, hasJitter) {
		return nil
	}
	var offsets []versionsByOffset
	ranges := map[model.Time]*cron.Schedule{}
	for i, j := range predecessors(before, after) {
		if j < 0 || before[j].Jitter == after[i].Jitter {
			continue
		}
		old, oldErr := cronspec.Compile(key, &before[j])
		next, nextErr := cronspec.Compile(key, &after[i])
		if oldErr != nil || nextErr != nil {
			continue
		}
		if offsets == nil {
			offsets = jitterOffsets(v, key, before)
		}
		change := jitterChange{
			view: v, job: key, old: old, next: next, shift: next.Offset() - old.Offset(), now: now, offsets: offsets[j], ranges: ranges,
		}
		if t, ok := change.repeated(); ok {
			warnings = append(warnings, change.describe(t)+", so it is due again although it already has a run")
		} else if t, ok := change.lost(); ok {
			warnings = append(warnings, change.describe(t)+", which has passed, so it does not run: "+change.remedy(t))
		}
	}
	return warnings
}

// versionsByOffset maps the amounts by which jitter has delayed one schedule to the kept versions that used them.
type versionsByOffset map[time.Duration][]uint64

// jitterOffsets returns the offsets that each of a job's current schedules has had.
func jitterOffsets(v *fsm.View, key model.JobKey, current []model.Schedule) []versionsByOffset {
	offsets := make([]versionsByOffset, len(current))
	for i := range offsets {
		offsets[i] = versionsByOffset{}
	}
	for version := range v.Versions(key) {
		schedules := version.Spec().Schedules
		for i, j := range predecessors(schedules, current) {
			if j >= 0 {
				offset := cronspec.Offset(key, schedules[j].Jitter)
				offsets[i][offset] = append(offsets[i][offset], version.Version)
			}
		}
	}
	return offsets
}

// jitterChange is the replacement of a schedule by one whose times are later by shift, which may be negative.
type jitterChange struct {
	view      *fsm.View
	job       model.JobKey
	old, next *cron.Schedule
	shift     time.Duration
	now       time.Time
	offsets   versionsByOffset
	ranges    map[model.Time]*cron.Schedule // the results of scheduleOf, by the first time of the row
}

// hasRun reports whether a time of the old schedule has a past run or a backfill, with any of its offsets.
func (c jitterChange) hasRun(t time.Time) bool {
	if f := c.view.Fire(c.job, model.At(t)); f != nil && f.RunID != "" && !t.After(c.now) {
		return true // even if its version is no longer kept, or another schedule shares the fire
	}
	for offset, versions := range c.offsets {
		at := model.At(t.Add(offset - c.old.Offset()))
		if b := c.view.Backfill(c.job, at); b != nil && time.Duration(b.Jitter) == offset {
			return true
		}
		if f := c.view.Fire(c.job, at); f != nil && f.RunID != "" && at <= model.At(c.now) && slices.Contains(versions, f.Version) {
			return true
		}
	}
	return false
}

// repeated returns the latest time of the old schedule that has a run and moves into the future.
func (c jitterChange) repeated() (time.Time, bool) {
	until := c.now
	for range maxJitterTimes {
		t, ok, err := c.old.Latest(c.now.Add(-c.shift), until)
		if !ok || err != nil {
			break
		}
		if c.staysDue(t) && c.hasRun(t) {
			return t, true
		}
		until = t.Add(-1)
	}
	return time.Time{}, false
}

// lost returns the first time of the old schedule that is still expected to run and moves into the past.
func (c jitterChange) lost() (time.Time, bool) {
	if job := c.view.Job(c.job); job == nil || job.Shadow { // a paused job may be resumed before the time
		return time.Time{}, false
	}
	after := c.now
	for range maxJitterTimes {
		t, ok, err := c.old.NextRun(after)
		if !ok || err != nil || t.Add(c.shift).After(c.now) {
			break
		}
		if c.staysDue(t) && !c.hasRun(t) && !c.recorded(model.At(t.Add(c.shift))) {
			return t, true
		}
		after = t
	}
	return time.Time{}, false
}

// recorded reports whether a time of the new schedule already has an outcome or a backfill.
func (c jitterChange) recorded(t model.Time) bool {
	if c.view.Fire(c.job, t) != nil || c.view.Backfill(c.job, t) != nil {
		return true
	}
	read := 0
	for f := range c.view.FiresBack(c.job, t) {
		// Ranges can overlap, and each includes only the times of its own schedule.
		if f.Covers(t) && isTimeOf(c.scheduleOf(f), t.Time()) {
			return true
		}
		if read++; read == maxJitterRows {
			break
		}
	}
	return false
}

// scheduleOf returns the schedule of a row of the ledger, or nil if it is no longer known.
func (c jitterChange) scheduleOf(f *model.Fire) *cron.Schedule {
	schedule, known := c.ranges[f.ScheduledAt]
	if known {
		return schedule
	}
	if version := c.view.Version(c.job, f.Version); version != nil && f.Schedule >= 0 && f.Schedule < len(version.Spec().Schedules) {
		schedule, _ = cronspec.Compile(c.job, &version.Spec().Schedules[f.Schedule]) // nil if it cannot be evaluated
	}
	c.ranges[f.ScheduledAt] = schedule
	return schedule
}

func isTimeOf(s *cron.Schedule, t time.Time) bool {
	if s == nil {
		return false
	}
	due, ok, err := s.Next(t.Add(-1))
	return ok && err == nil && due.Equal(t)
}

// staysDue reports whether the new schedule asks for a run for a time of the old one.
func (c jitterChange) staysDue(t time.Time) bool {
	moved := t.Add(c.shift)
	return isTimeOf(c.next, moved) && !c.next.Skipped(moved)
}

func (c jitterChange) describe(t time.Time) string {
	return fmt.Sprintf("job %s: the change of jitter moves the time %s to %s",
		c.job, t.UTC().Format(time.RFC3339Nano), t.Add(c.shift).UTC().Format(time.RFC3339Nano))
}

// remedy explains how to run a lost time, and no other.
func (c jitterChange) remedy(t time.Time) string {
	from := t.Add(c.shift).UTC()
	return fmt.Sprintf(`after the change, start it with "rota backfill %s --again --from %s --to %s"`,
		c.job, from.Format(time.RFC3339Nano), from.Add(time.Millisecond).Format(time.RFC3339Nano))
}
