package agent

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// compileSchedule gives the API the schedule that fires.
func compileSchedule(job model.JobKey, s *model.Schedule) (query.Schedule, error) {
	return scheduling.CompileSchedule(job, s)
}
