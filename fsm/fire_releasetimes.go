package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ReleaseTimes discards the outcomes of spent times, so that jobs run for these times when they arrive. Its result is
// the number of jobs that it has finished; the others belong in the next command.
type ReleaseTimes struct {
	At   model.Time `codec:"at"`
	Jobs []SpentJob `codec:"j,omitempty"`
	// Seen is the log index at which the jobs were chosen. Runs that have changed since then are left alone.
	Seen uint64 `codec:"s,omitempty"`
	// First is set in the first command of a request, which represents the request in the audit log.
	First bool `codec:"f,omitempty"`
	// Last is set if no further jobs follow. The eras are shortened only then, so that the times still appear as spent
	// if the request is interrupted.
	Last bool `codec:"l,omitempty"`
}

// SpentJob names a job in [ReleaseTimes].
type SpentJob struct {
	Job model.JobKey `codec:"j"`
	// End is the end of the job's spent times. The job is left alone if they end elsewhere, because a command that is
	// delivered late must not discard the outcomes that were recorded in the meantime.
	End model.Time `codec:"e"`
}

func applyReleaseTimes(c *change, cmd *ReleaseTimes) (any, error) {
	if err := CheckClock(cmd.At); err != nil {
		return nil, err
	}
	for i, item := range cmd.Jobs {
		if c.mustYield() || !releaseJob(c, item, cmd.At) || !markPrematureRuns(c, item.Job, cmd) || !dropPrematureSuccesses(c, item.Job, cmd.At) {
			return i, nil
		}
		if stats := c.Stats(item.Job); stats != nil {
			c.chargeReads(stats.Runs + stats.Fires)
		}
	}
	if settings := *c.Settings(); cmd.Last && settings.Clock != nil {
		settings.Clock = new(*settings.Clock)
		forgetEras(settings.Clock, cmd.At-1, endOfTime)
		c.putSettings(&settings)
	}
	return len(cmd.Jobs), nil
}

// releaseJob discards the outcomes of a job's spent times. Like the steps after it, it reports false if the command's
// budget ran out first.
func releaseJob(c *change, item SpentJob, now model.Time) bool {
	job := c.Job(item.Job)
	if job == nil {
		return true
	}
	spent := c.SpentTimes(job, now)
	if len(spent) == 0 || spent.End() != item.End {
		return true
	}
	for _, period := range spent {
		if !forgetFires(c, item.Job, period.From-1, period.To-1, c.mustYield) {
			return false
		}
	}
	shortenRanges(c, item.Job, now)
	rewindJob(c, job, now)
	if stats := c.Stats(item.Job); stats != nil {
		rewindSums(c, stats, now)
		rewindLastSuccess(c, item.Job, now)
		rewindProblems(c, item.Job, now)
	}
	for cursor := range c.Cursors(item.Job) {
		rewindCursor(c, cursor, spent[0].From)
	}
	return true
}

// shortenRanges makes the ranges of skipped times that began in the past end now. The leader counts them again.
func shortenRanges(c *change, job model.JobKey, now model.Time) {
	for old := range c.firesBetween(job, 0, now-1) {
		if old.Covers(now) {
			f := *old
			f.Until, f.Count, f.Own = now-1, 0, nil
			c.putFire(&f)
		}
	}
}

// rewindProblems lets the next run recover from a miss or a failure that was recorded for a released time.
func rewindProblems(c *change, job model.JobKey, now model.Time) {
	stats := c.statsFor(job)
	stats.FailedFor = min(stats.FailedFor, now)
	if stats.MissedAt >= now {
		stats.MissedAt = 0
	}
	changeTroubles(c, stats, func(t *model.Trouble) {
		t.FailedFor, t.MissedFor = min(t.FailedFor, now), min(t.MissedFor, now)
		if t.MissedAt >= now && t.Group.ID == "" { // the alerts of a group need its trouble, which the next success ends
			t.MissedAt, t.MissedFor, t.MissedReason = 0, 0, ""
		}
	})
	c.putStats(stats)
}

// HasPrematureRuns reports whether a release would mark runs of a job that has no spent times of its own, such as a
// follower of a scheduled job.
func (v *View) HasPrematureRuns(job model.JobKey, now model.Time) bool {
	for run := range v.endedRuns(job) {
		if v.isPremature(run, now) {
			return true
		}
	}
	return false
}

// isPremature reports whether an ended run has done the work of a time that will get another run.
func (v *View) isPremature(run *model.Run, now model.Time) bool {
	if run.Recency() < now {
		return false
	}
	if run.ScheduledAt != 0 {
		return v.Fire(run.JobKey(), run.ScheduledAt) == nil
	}
	origin := v.firstUpstream(run)
	if origin.ScheduledAt != 0 {
		return origin.ScheduledAt >= now
	}
	// A run that a user or an event has started will not be repeated.
	forScheduledTime := origin.For != 0 || origin.UpstreamRunID != ""
	return forScheduledTime && run.EndedAt > now.Add(committedAhead)
}

// firstUpstream follows the runs that led to a run for a bounded number of steps, and returns the earliest that is kept.
func (v *View) firstUpstream(run *model.Run) *model.Run {
	const maxSteps = 32
	for range maxSteps {
		upstream := v.Run(run.UpstreamRunID)
		if upstream == nil {
			break
		}
		run = upstream
	}
	return run
}

func markPrematureRuns(c *change, job model.JobKey, cmd *ReleaseTimes) bool {
	for old := range c.endedRuns(job) {
		if old.Premature || old.ModifyIndex > cmd.Seen || !c.isPremature(old, cmd.At) {
			continue
		}
		if c.mustYield() {
			return false
		}
		run := *old
		run.Premature = true
		c.putRun(&run)
	}
	return true
}

// dropPrematureSuccesses makes the followers of a job wait for the runs that replace its premature ones.
func dropPrematureSuccesses(c *change, job model.JobKey, now model.Time) bool {
	premature := func(s Success) bool {
		if run := c.Run(s.RunID); run != nil {
			return run.Premature
		}
		return s.For >= now
	}
	for old := range c.Followers(job) {
		f := *old
		f.Days = slices.DeleteFunc(slices.Clone(old.Days), premature)
		if premature(Success{RunID: f.RunID, For: f.For}) {
			f.RunID, f.At, f.For = "", 0, 0
		}
		if f.RunID == old.RunID && len(f.Days) == len(old.Days) {
			continue
		}
		if c.mustYield() {
			return false
		}
		c.putFollow(&f)
	}
	return true
}
