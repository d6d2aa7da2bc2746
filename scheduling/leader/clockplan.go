package leader

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// Bounds of a ClockPlan.
const (
	maxPlannedJobs  = 20
	maxPlannedTimes = 3
	// maxCheckedJobs and maxPlanTime bound the jobs that a plan examines.
	maxCheckedJobs, maxPlanTime = 20_000, 2 * time.Second
	// maxPlanSteps bounds the counting of times, and maxPlannedPasses the passes of the firing loop for one job.
	maxPlanSteps, maxPlannedPasses = 2_000_000, 2000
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
	checked, began, budget := 0, time.Now(), cronspec.Budget(maxPlanSteps)
	for job := range v.Jobs(model.JobKey{}) {
		checked++
		if checked > maxCheckedJobs || time.Since(began) > maxPlanTime {
			plan.Unchecked++
			continue
		}
		j := planJob(v, job, model.Clock{From: now, To: to, Skip: skip}, repeat, &budget)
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
func planJob(v *fsm.View, job *model.Job, clock model.Clock, repeat bool, budget *cronspec.Budget) ClockJob {
	j := ClockJob{Key: job.Key()}
	version := v.Version(j.Key, job.Version)
	if job.Deleting || version == nil {
		return j
	}
	table, r := cronspec.Of(version.Spec()), model.Range{From: clock.From + 1, To: clock.To + 1}
	if clock.To < clock.From {
		r = model.Range{From: max(clock.To, job.CreatedAt+1), To: clock.From + 1}
	}
	sum := table.Tally(r, budget)
	j.First, _ = table.Times(r, maxPlannedTimes)
	j.DueTimes = sum.Count
	if clock.To >= clock.From {
		j.Runs = runsAfterJump(v, job, table, clock)
	} else if repeat && !job.Idle() {
		j.Runs = sum.Count - sum.Skipped
	}
	return j
}

// runsAfterJump makes the decisions of the firing loop on copies of a job's cursors, and counts the runs.
func runsAfterJump(v *fsm.View, job *model.Job, table cronspec.Timetable, clock model.Clock) (runs int) {
	var cursors []*model.Cursor
	for cur := range v.Cursors(job.Key()) {
		cursors = append(cursors, new(*cur))
	}
	var last model.Time
	for range maxPlannedPasses {
		var schedules []decidedSchedule
		for _, cur := range cursors {
			s := decider{Block: table.Block(cur.Schedule), job: job, clock: clock}
			if s.Block == nil || cur.Next == 0 || cur.Next > clock.To {
				continue
			}
			if instants, err := s.decideInstant(cur, clock.To, DefaultTiming()); err == nil {
				schedules = append(schedules, decidedSchedule{cur: cur, instants: instants})
			}
		}
		if len(schedules) == 0 {
			break
		}
		for _, d := range inOrder(schedules) {
			if d.instant != last && v.ReasonToSkip(job, d.instant, d.skip) == "" {
				runs++
			}
			last, d.cur.Next, d.cur.Rewound = d.instant, d.next, false
		}
	}
	return runs
}
