package report

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Bounds of the preview of a release.
const (
	maxReleasedJobs  = 20
	maxReleasedTimes = 3
)

// PlanRelease returns all jobs that have spent periods or premature runs, and a summary of the spent times.
func (s *State) PlanRelease() ([]fsm.SpentJob, api.ReleasedTimes) {
	var jobs []fsm.SpentJob
	summary := api.ReleasedTimes{Jobs: []api.ReleasedJob{}}
	for job := range s.Jobs(model.JobKey{}) {
		spent := s.SpentTimes(job, s.Now)
		if len(spent) == 0 && !s.HasPrematureRuns(job.Key(), s.Now) {
			continue
		}
		jobs = append(jobs, fsm.SpentJob{Job: job.Key(), End: spent.End()})
		row := s.describeSpent(job, spent)
		summary.DueTimes += row.DueTimes
		summary.Ran += row.Ran
		switch {
		case row.DueTimes == 0:
		case len(summary.Jobs) < maxReleasedJobs:
			summary.Jobs = append(summary.Jobs, row)
		default:
			summary.MoreJobs++
		}
	}
	return jobs, summary
}

func (s *State) describeSpent(job *model.Job, spent fsm.SpentTimes) api.ReleasedJob {
	row := api.ReleasedJob{Namespace: job.Namespace, Job: job.Name}
	table := timetable(s.Version(job.Key(), job.Version))
	for _, period := range spent {
		times, count := table.Times(period, maxReleasedTimes-len(row.First))
		row.First = append(row.First, times...)
		row.DueTimes += count
		for fire := range s.FiresFrom(job.Key(), period.From) {
			if !period.Has(fire.ScheduledAt) {
				break
			}
			if fire.StartedAt != 0 {
				row.Ran++
			}
		}
	}
	return row
}
