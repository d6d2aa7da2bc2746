package metrics

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

const (
	// maxTimetables bounds those that a scrape holds compiled.
	maxTimetables = 10_000
	// maxRunsBack bounds the search for a job's last success.
	maxRunsBack = 100
)

// dueTimes evaluates the schedules of jobs for one scrape. It decodes no spec.
type dueTimes struct {
	view       *fsm.View
	now        model.Time
	timetables map[model.Timetable]*timetable
}

// of returns a job's next fire time, and for how long its success has been overdue; either may be zero. A success
// is due at the second fire time after the last one. If a run is active then, it gets the time that it needs,
// unless one has failed since.
func (d *dueTimes) of(j *catalog.Job, active bool) (next model.Time, overdue time.Duration) {
	if j.Version == nil {
		return 0, 0
	}
	times := d.timetableOf(j)
	since := d.countsFrom(j)
	first := times.next(since)
	if first == 0 || first > d.now { // the usual case
		return first, 0
	}
	next, deadline := times.next(d.now), times.next(first)
	if deadline != 0 && deadline < d.now && j.Version.CreatedAt > since && j.Version.CreatedAt <= d.now {
		deadline = times.next(times.next(max(since, d.rescheduledAt(j))))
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
	for _, t := range [...]model.Time{j.Row.CreatedAt, j.Row.ResumedAt, j.Row.RestoredAt, success} {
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
		if older.Outline().Schedules != newer.Outline().Schedules {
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

// timetable is the compiled schedules of all jobs that have the same ones, or with H or ~ of one job.
type timetable struct {
	schedules []*cron.Schedule
	jitters   []model.Duration
}

// timetableOf returns a job's schedules. They are valid until the next call.
func (d *dueTimes) timetableOf(j *catalog.Job) *timetable {
	key := j.Version.Outline().Schedules
	t := d.timetables[key]
	if t == nil {
		t = new(timetable)
		for _, s := range key.Decode() {
			if compiled, err := cronspec.Compile(j.Key, &s); err == nil { // the firing loop reports an error
				t.schedules, t.jitters = append(t.schedules, compiled), append(t.jitters, s.Jitter)
			}
		}
		if len(d.timetables) < maxTimetables && !slices.ContainsFunc(t.schedules, (*cron.Schedule).Hashed) {
			d.timetables[key] = t
		}
	}
	for i, jitter := range t.jitters {
		if jitter != 0 {
			t.schedules[i] = t.schedules[i].WithOffset(cronspec.Offset(j.Key, jitter))
		}
	}
	return t
}

// next returns the first fire time after a time that no blackout or calendar skips; unset if there is none, or after is unset.
func (t *timetable) next(after model.Time) (first model.Time) {
	if after == 0 {
		return 0
	}
	for _, s := range t.schedules {
		if at, ok, _ := s.NextRun(after.Time()); ok { // with an error there is none
			first = model.Earliest(first, model.At(at))
		}
	}
	return first
}
