package scheduling

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of a ClockPlan.
const (
	maxPlannedJobs  = 20
	maxPlannedTimes = 3
	// maxCheckedJobs bounds the time that a plan takes: some milliseconds for a thousand jobs.
	maxCheckedJobs = 20_000
)

// ClockPlan is what a change of cluster time does to the schedules. One to a later time passes
// due times over, one to an earlier time has them come again.
type ClockPlan struct {
	Jobs []ClockJob
	// MoreJobs are affected and not listed, Unchecked were not looked at. DueTimes and Runs
	// count those of every job that was.
	MoreJobs, Unchecked, DueTimes, Runs int
}

// ClockJob is one job that is affected: its first due times, how many there are in all, and
// how many runs they make.
type ClockJob struct {
	Key            model.JobKey
	First          []model.Time
	DueTimes, Runs int
}

// PlanClock says what it would do to set cluster time from now to another. It reads the log
// only, and may be called on any node.
func PlanClock(v *fsm.View, now, to model.Time, skip, repeat bool) ClockPlan {
	var plan ClockPlan
	checked := 0
	for job := range v.Jobs(model.JobKey{}) {
		if checked++; checked > maxCheckedJobs {
			plan.Unchecked++
			continue
		}
		j := planJob(v, job, model.Clock{From: now, To: to, Skip: skip}, repeat)
		if j.DueTimes == 0 {
			continue
		}
		plan.DueTimes += j.DueTimes
		plan.Runs += j.Runs
		if len(plan.Jobs) < maxPlannedJobs {
			plan.Jobs = append(plan.Jobs, j)
		} else {
			plan.MoreJobs++
		}
	}
	return plan
}

// planJob leaves out schedules that cannot be evaluated: they do not fire either way.
func planJob(v *fsm.View, job *model.Job, clock model.Clock, repeat bool) ClockJob {
	j := ClockJob{Key: job.Key()}
	version := v.Version(j.Key, job.Version)
	if job.Deleting || version == nil {
		return j
	}
	spec := version.Spec()
	for cur := range v.Cursors(j.Key) {
		s := timetable{Schedule: &spec.Schedules[cur.Schedule], job: job, clock: clock}
		var err error
		if s.compiled, err = CompileSchedule(j.Key, s.Schedule); err != nil {
			continue
		}
		after, until := clock.From, clock.To
		if clock.To < clock.From {
			after, until = max(clock.To-1, job.CreatedAt), clock.From
		}
		first, more, err := s.compiled.Between(after.Time(), until.Time(), maxPlannedTimes)
		if err != nil || len(first) == 0 {
			continue
		}
		for _, t := range first {
			j.First = append(j.First, model.At(t))
		}
		j.DueTimes += len(first) + more
		j.Runs += s.runs(cur, len(first)+more, repeat)
	}
	slices.Sort(j.First)
	j.First = slices.Compact(j.First)
	j.First = j.First[:min(len(j.First), maxPlannedTimes)]
	return j
}

// runs counts what of so many due times makes a run.
func (s *timetable) runs(cur *model.Cursor, dueTimes int, repeat bool) int {
	switch {
	case s.clock.To < s.clock.From && repeat:
		return dueTimes
	case s.clock.To < s.clock.From, cur.Next == 0, cur.Next > s.clock.To:
		return 0
	}
	decided, err := s.decideMissed(cur.Next, s.clock.To, max(maxPassedRows, s.MisfireLimit))
	if err != nil {
		return 0
	}
	n := 0
	for _, d := range decided {
		if d.skip == "" {
			n++
		}
	}
	return n
}
