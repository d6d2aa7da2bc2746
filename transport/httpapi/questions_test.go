package httpapi

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

func realSchedule(job fsm.JobKey, s *fsm.Schedule) (query.Schedule, error) {
	return cronspec.Compile(job, s)
}
