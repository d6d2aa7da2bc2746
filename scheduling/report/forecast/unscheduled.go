package forecast

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// UnscheduledWait explains why a task of the wait driver will fail in one of its job's next runs, because other is not
// scheduled for the awaited time. It returns "" if the schedules agree.
func UnscheduledWait(v *fsm.View, spec *model.JobSpec, task *model.Task, other *model.JobSpec, now model.Time) string {
	return warn.UnscheduledWait(v, spec, task, other, now)
}
