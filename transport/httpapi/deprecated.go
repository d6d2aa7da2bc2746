package httpapi

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// JobCompiler is the type of Config.Jobs.
//
// Deprecated: The API calls the packages below scheduling directly.
type JobCompiler interface {
	Parse(v *fsm.View, name string, body []byte, namespace string) (api.PutJobs, []api.Diagnostic)
	ParseFiles(v *fsm.View, files *api.PlanRequest, namespace string) (api.PutJobs, []api.Diagnostic)
	Import(of *api.ImportRequest) (*model.Imported, error)
	MaskSource(text string, spec *model.JobSpec) string
	CheckSource(text string, spec *model.JobSpec) (plausible, verified bool)
	Check(spec *model.JobSpec) []*model.FieldError
	CheckReceiver(spec *model.ReceiverSpec) []*model.FieldError
	CheckCalendar(c *model.WorkCalendar) error
	CheckDefaults(d *model.Defaults) error
	CalendarWarning(c *model.WorkCalendar, now time.Time) string
	Warnings(v *fsm.View, jobs []model.PutJob, pools []model.PoolResult) []string
	FirstInstants(spec *model.JobSpec, after model.Time) ([]model.Time, error)
	NextTimes(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error)
	Forecast(v *fsm.View, q model.ForecastQuery) (*model.Forecast, error)
	Calendar(job model.JobKey, schedules []model.Schedule, year int, zone *time.Location) (*model.Calendar, error)
	Cron(q api.CronQuery) (api.CronTimes, error)
}

// Pinner is an optional interface of a [JobCompiler].
//
// Deprecated: The API calls scheduling.PinMovedTimes directly.
type Pinner interface {
	PinMovedTimes(v *fsm.View, job *model.PutJob, at model.Time) ([]string, error)
}
