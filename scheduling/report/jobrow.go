package report

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file has the optional parts of a row in the list of jobs.

// RecentRuns returns the last n ended runs of a job, newest first. It continues in the archive if memory has fewer.
func (s *State) RecentRuns(j *catalog.Job, n int) (runs []api.RecentRun) {
	for r := range s.RunsBack(j.Key) {
		if len(runs) == n {
			break
		}
		if r.State.Ended() {
			runs = append(runs, api.RecentRun{ID: r.ID, State: r.State, EndedAt: r.EndedAt, Idle: r.Idle})
		}
	}
	mayBeArchived := runsLeftUntil(j) != 0 || s.losses().RestoredAt != 0
	if len(runs) < n && mayBeArchived && s.archived() != nil {
		s.archived().ScanRuns([]model.JobKey{j.Key}, model.Range{}, model.Range{}, nil, func(e *archive.Entry) bool {
			runs = append(runs, api.RecentRun{ID: e.RunID, State: e.Class().Result(), EndedAt: e.Times[catalog.Ended]})
			return len(runs) < n
		})
	}
	return runs
}

// ScheduleWords describes the times of each of a job's schedules in a language. See [api.Job.ScheduleWords].
func ScheduleWords(spec *model.JobSpec, language string) []string {
	words := make([]string, len(spec.Schedules))
	for i := range spec.Schedules {
		words[i] = cronWords(spec.Key(), &spec.Schedules[i], language)
	}
	return words
}

func cronWords(job model.JobKey, s *model.Schedule, language string) string {
	expr, err := cron.ParseFor(s.Cron, cronspec.Seed(job))
	if err != nil {
		return ""
	}
	locale := translation.LocaleOf(language)
	text := locale.Text("%s (%s)", expr.WithDayMatch(cron.DayMatch(s.DayMatch)).Words(language), cmp.Or(s.Timezone, "UTC"))
	switch {
	case s.OnlyOn == "":
		return text
	case cron.Otherwise(s.Otherwise) == cron.Next:
		return text + locale.Text(", or on the next day in %s", s.OnlyOn)
	case cron.Otherwise(s.Otherwise) == cron.Previous:
		return text + locale.Text(", or on the previous day in %s", s.OnlyOn)
	}
	return text + locale.Text(", only on %s", s.OnlyOn)
}
