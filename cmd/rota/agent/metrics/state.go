package metrics

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// state is how the jobs of one series stand.
type state struct {
	jobs, paused, failing, missed, overdue int
	activeRuns
	// lastSuccess and nextDue are the earliest of the jobs that have one. overdueFor is the longest.
	lastSuccess, nextDue model.Time
	overdueFor           time.Duration
}

// activeRuns counts runs that have not ended. One that is committed ahead of its time is not among them.
type activeRuns struct{ running, waiting, slow int }

// readStates returns the state of each series, or the error of ctx.
func readStates(ctx context.Context, v *fsm.View, now model.Time, ts *tallies) (map[series]*state, error) {
	states, active := map[series]*state{}, activeRunsByJob(v.Catalog(), now)
	due := dueTimes{view: v, now: now, spent: v.SpentTimesAt(now)}
	for j := range v.Catalog().Jobs(model.Selector{}, model.JobKey{}) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if j.Row == nil {
			continue
		}
		key := ts.seriesOf(j)
		s := states[key]
		if s == nil {
			s = new(state)
			states[key] = s
		}
		s.add(j, active[j.ID], &due)
	}
	return states, nil
}

func activeRunsByJob(c *catalog.Catalog, now model.Time) map[catalog.ID]activeRuns {
	all := map[catalog.ID]activeRuns{}
	for r := range c.Runs(catalog.RunQuery{States: []model.RunState{model.RunPending, model.RunRunning}, SkipDelayed: true}) {
		a := all[r.Job]
		switch {
		case r.State() == model.RunRunning:
			a.running++
		case r.Row.Overdue(now):
			a.waiting++
		default:
			continue
		}
		if r.Row.Slow {
			a.slow++
		}
		all[r.Job] = a
	}
	return all
}

// add takes a job in. One that is paused, in shadow mode or being deleted is in no trouble.
func (s *state) add(j *catalog.Job, active activeRuns, due *dueTimes) {
	s.jobs++
	s.running += active.running
	s.waiting += active.waiting
	s.slow += active.slow
	if j.Stats != nil {
		s.lastSuccess = model.Earliest(s.lastSuccess, j.Stats.LastSuccessAt)
	}
	if j.Row.Paused {
		s.paused++
	}
	if j.Row.Idle() || j.Row.Deleting {
		return
	}
	if j.Stats != nil && j.Stats.Failing() {
		s.failing++
	}
	if j.Stats != nil && j.Stats.MissedAt != 0 {
		s.missed++
	}
	next, overdue := due.of(j, active.running+active.waiting > 0)
	s.nextDue = model.Earliest(s.nextDue, next)
	if overdue > 0 {
		s.overdue++
		s.overdueFor = max(s.overdueFor, overdue)
	}
}

func exportStates(p Page, states map[series]*state) {
	gauge := func(name, help string, value func(*state) float64) {
		family := p.Gauges(name, help, jobLabels()...)
		for key, s := range states {
			family(value(s), key.labels()...)
		}
	}
	count := func(name, help string, value func(*state) int) {
		gauge(name, help, func(s *state) float64 { return float64(value(s)) })
	}
	count("rota_jobs", "Number of jobs that the series covers.", func(s *state) int { return s.jobs })
	count("rota_job_paused", "Jobs that are paused.", func(s *state) int { return s.paused })
	count("rota_job_failing", "Jobs that have failed since their last success.", func(s *state) int { return s.failing })
	count("rota_job_missed", "Jobs that have missed a fire time, and have not succeeded since.", func(s *state) int { return s.missed })
	count("rota_job_success_overdue", "Jobs that have had no success for two periods.", func(s *state) int { return s.overdue })
	gauge("rota_job_success_overdue_seconds", "For how long a job has been beyond two periods without success; of a group the longest.",
		func(s *state) float64 { return s.overdueFor.Seconds() })
	count("rota_job_runs_active", "Runs that have started and not ended.", func(s *state) int { return s.running })
	count("rota_job_runs_waiting", "Runs that have been due for a second, and have not started.", func(s *state) int { return s.waiting })
	count("rota_job_runs_slow", "Active runs that are beyond the expected_duration of their job.", func(s *state) int { return s.slow })

	lastSuccess := p.Gauges("rota_job_last_success_timestamp_seconds", "When a run last succeeded; of a group the earliest such time.", jobLabels()...)
	nextDue := p.Gauges("rota_job_next_due_timestamp_seconds", "The next fire time that no blackout or calendar skips; of a group the earliest.", jobLabels()...)
	for key, s := range states {
		if s.lastSuccess != 0 {
			lastSuccess(timestamp(s.lastSuccess), key.labels()...)
		}
		if s.nextDue != 0 {
			nextDue(timestamp(s.nextDue), key.labels()...)
		}
	}
}
