package fsm

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Successes do not reach a follower while it is deleted or their job is not shared with it, or if they only mark a time as done.
// A restore drops those that were waiting or came after the backup. Apply only notes such a gap. The leader finds the times in
// it, because their runs may be in the archive.

// extendGap adds a time, which may be 0, to the gap of a copy of an entry.
func (f *Follow) extendGap(t model.Time) {
	f.GapFrom, f.GapUntil = model.Earliest(f.GapFrom, t), max(f.GapUntil, t)
}

func (f *Follow) gapKey() []byte {
	if f.GapFrom == 0 {
		return nil
	}
	return f.key()
}

// FollowerGaps yields the entries that have a gap.
func (v *View) FollowerGaps() iter.Seq[*Follow] { return scan[Follow](v, tableFollows, byDue, nil) }

// noteGap adds a period to the gap of an entry, which may be nil.
func noteGap(c *change, old *Follow, from, until model.Time) {
	if old != nil && c.supports(model.FeatureFollowerGaps) {
		f := *old
		f.extendGap(from)
		f.extendGap(max(until, old.GapUntil+1)) // a command for the old gap must become stale
		c.putFollow(&f)
	}
}

// noteGapsSinceDeletion gives a gap to the entries that a job has again after its deletion. deleted may be nil.
func noteGapsSinceDeletion(c *change, deleted *model.DeletedJob, at model.Time) {
	if deleted == nil || c.Version(deleted.Key(), deleted.Version) == nil {
		return
	}
	for _, name := range c.Version(deleted.Key(), deleted.Version).Spec().After {
		noteGap(c, c.Follow(deleted.Key(), name), deleted.DeletedAt, at)
	}
}

// RecordMissedTimes records the times in the gap of a follower's entry as skipped, unless they have an outcome.
type RecordMissedTimes struct {
	At model.Time `codec:"at"`
	// Job, Version, Upstream and GapUntil identify the gap. The command is stale if it has changed.
	Job      model.JobKey `codec:"j"`
	Version  uint64       `codec:"v"`
	Upstream string       `codec:"u"`
	GapUntil model.Time   `codec:"g"`
	Times    []MissedTime `codec:"t,omitempty"`
	Cause    *model.Cause `codec:"c,omitempty"`
	// Closes is set in the last command for a gap. Only that has Spent, the runs whose noted successes belong to the missed
	// times, and Unpaired, the successes that still wait for other upstream jobs.
	Closes   bool      `codec:"cl,omitempty"`
	Spent    []string  `codec:"s,omitempty"`
	Unpaired []Success `codec:"up,omitempty"`
}

// MissedTime is the success that would have started a follower. TimeOffset and Moved are those of its run.
type MissedTime struct {
	Success    Success        `codec:"s"`
	TimeOffset model.Duration `codec:"o,omitempty"`
	Moved      model.Duration `codec:"m,omitempty"`
}

func applyRecordMissedTimes(c *change, cmd *RecordMissedTimes) (any, error) {
	job, f := c.Job(cmd.Job), c.Follow(cmd.Job, cmd.Upstream)
	if f == nil || f.GapFrom == 0 || f.GapUntil != cmd.GapUntil || job.Deleting || job.Version != cmd.Version {
		return nil, model.ErrStale
	}
	var last *model.Fire
	for _, t := range cmd.Times {
		s := t.Success
		if c.hasFollowed(cmd.Job, s) {
			continue
		}
		row := &model.Fire{
			Namespace: job.Namespace, Job: job.Name, ScheduledAt: s.For, Version: job.Version,
			Outcome: model.OutcomeSkipped, Reason: model.ReasonMissed, Cause: cmd.Cause,
			Upstream: &model.FireUpstream{RunID: s.RunID, DueAt: s.At, Day: s.Day, TimeOffset: t.TimeOffset, Moved: t.Moved},
		}
		if job.SkippedByRestore(s.At) {
			row.Reason = model.ReasonRestored
			row.Cause = causeOfSkip(c, row, nil, cmd.At)
		}
		c.putFire(row)
		countOutcome(c, row, cmd.At)
		if row.MayHaveRun() { // only the archive can tell whether it was missed
			continue
		}
		if last == nil {
			noteMissed(c, cmd.Job, c.currentSpec(cmd.Job).GroupOfSchedules(0), s.For, s.For, row.Reason)
		}
		last = row
	}
	if last != nil { // one event stands for all times
		reportMissed(c, last, nil, 0, cmd.At)
	}
	if cmd.Closes {
		closeGap(c, cmd)
	}
	return nil, nil
}

// hasFollowed reports whether a follower has, or may have had, an outcome for the time or the day of a success.
func (v *View) hasFollowed(job model.JobKey, s Success) bool {
	stats := v.Stats(job)
	return v.Fire(job, s.For) != nil || s.Day != "" && v.timeOfDay(job, &s) != 0 || stats != nil && stats.Sums.Covers(s.For)
}

// closeGap leaves the entries of a follower as they would be if it had run for the missed times.
func closeGap(c *change, cmd *RecordMissedTimes) {
	spent := setOfNames(cmd.Spent)
	for _, name := range c.currentSpec(cmd.Job).After {
		f := *c.Follow(cmd.Job, name)
		f.Days = slices.DeleteFunc(slices.Clone(f.Days), func(s Success) bool { return spent[s.RunID] })
		if spent[f.RunID] {
			f.RunID, f.At, f.For = "", 0, 0
		}
		if name == cmd.Upstream {
			f.GapFrom, f.GapUntil = 0, 0
		}
		c.putFollow(&f)
	}
	for _, s := range cmd.Unpaired {
		s.At = cmd.At
		if !c.hasFollowed(cmd.Job, s) {
			noteSuccess(c, c.Follow(cmd.Job, cmd.Upstream), s, true)
		}
	}
}
