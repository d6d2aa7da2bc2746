package metrics

import (
	"cmp"
	"math"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxRunsBack bounds the search for a job's last success.
const maxRunsBack = 100

// dueTimes evaluates the schedules of jobs for one scrape. It decodes no spec.
type dueTimes struct {
	view       *fsm.View
	now        model.Time
	timetables cronspec.Cache
	spent      func(*catalog.Job) fsm.SpentTimes
}

// of returns a job's next fire time, and for how long its success has been overdue; either may be zero. A success
// is due at the second fire time after the last one. If a run is active then, it gets the time that it needs,
// unless one has failed since.
func (d *dueTimes) of(j *catalog.Job, active bool) (next model.Time, overdue time.Duration) {
	if j.Version == nil {
		return 0, 0
	}
	table, _ := d.timetables.Of(j.Version)
	spent, delay := d.spent(j), j.Version.Outline().Repeat
	runAfter := func(t model.Time) model.Time {
		if t == 0 {
			return 0
		}
		due := table.NextRun(t, spent...).Time
		if delay != 0 {
			return model.Earliest(due, t.Add(delay))
		}
		return due
	}
	next, overdue = d.by(runAfter, j, active)
	if delay == 0 {
		return next, overdue
	}
	if firstRun := j.Stats == nil || j.Stats.LastEndedAt == 0; firstRun && j.Version.Outline().Expected == 0 {
		overdue = 0 // the delay says nothing about the duration of a run
	}
	next = table.NextRun(d.now, spent...).Time
	if run := d.view.NextRepeat(j.Key); run != nil {
		next = model.Earliest(next, run.NotBefore)
	}
	return next, overdue
}

// by computes the results of [dueTimes.of] from a function that returns the first due time after a given time.
func (d *dueTimes) by(runAfter func(model.Time) model.Time, j *catalog.Job, active bool) (next model.Time, overdue time.Duration) {
	since := d.countsFrom(j)
	first := runAfter(since)
	if first == 0 || first > d.now { // the usual case
		return first, 0
	}
	next, deadline := runAfter(d.now), runAfter(first)
	if deadline != 0 && deadline < d.now && j.Version.CreatedAt > since && j.Version.CreatedAt <= d.now {
		deadline = runAfter(runAfter(max(since, d.rescheduledAt(j))))
	}
	if deadline == 0 || deadline >= d.now {
		return next, 0
	}
	failedSince := j.Stats != nil && j.Stats.FailedInRow > 0 && j.Stats.LastEndedAt > deadline
	if overdue = d.now.Sub(deadline); active && !failedSince {
		overdue -= max(time.Duration(j.Version.Outline().Expected), 2*d.lastDuration(j.Key))
	}
	return next, max(overdue, 0)
}

// countsFrom returns the time after which a job's fire times count. Times from before cluster time was set by
// much say nothing of how long ago they are.
func (d *dueTimes) countsFrom(j *catalog.Job) (since model.Time) {
	const much = time.Minute
	var success, set model.Time
	if j.Stats != nil {
		success = j.Stats.LastSuccessAt
	}
	if clock := d.view.Settings().Clock; clock != nil {
		if set = clock.To; clock.To.Sub(clock.From).Abs() > much {
			since = set
		}
	}
	for _, t := range [...]model.Time{j.Row.ActiveSince(d.now), j.Row.ActiveSince(math.MaxInt64), success} {
		if t.Sub(d.now) > much {
			t = cmp.Or(set, d.now)
		}
		since = max(since, t)
	}
	return min(since, d.now)
}

// rescheduledAt returns when the job got the schedules that it has; unset if all its known versions have them.
func (d *dueTimes) rescheduledAt(j *catalog.Job) model.Time {
	for newer := j.Version; ; {
		older := d.view.Version(j.Key, newer.Version-1)
		if older == nil {
			return 0
		}
		if older.Outline().Schedules != newer.Outline().Schedules || older.Outline().Repeat != newer.Outline().Repeat {
			return newer.CreatedAt
		}
		newer = older
	}
}

// lastDuration returns how long the job's last successful run took; 0 if that is not known.
func (d *dueTimes) lastDuration(key model.JobKey) time.Duration {
	seen := 0
	for r := range d.view.RunsBack(key) {
		if r.State == model.RunSucceeded && r.StartedAt != 0 && r.Retries == 0 {
			return r.EndedAt.Sub(r.StartedAt)
		}
		if seen++; seen == maxRunsBack {
			break
		}
	}
	return 0
}
