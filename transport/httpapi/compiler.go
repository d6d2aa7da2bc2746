package httpapi

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// JobCompiler knows the job file and the time rules. It may be called
// concurrently.
type JobCompiler interface {
	// Parse reads a job file of that name. Jobs that name no namespace belong to
	// the given one, pools that are not in the file to the cluster that v shows.
	// Diagnostics mean that the file is refused.
	Parse(v *fsm.View, name string, body []byte, namespace string) (api.PutJobs, []api.Diagnostic)
	// Check finds in a valid job what validation leaves out: what takes a compiler.
	Check(spec *model.JobSpec) []*model.FieldError
	// CheckReceiver returns every rule that a completed receiver breaks.
	CheckReceiver(spec *model.ReceiverSpec) []*model.FieldError
	// CheckCalendar and CheckDefaults return a rule that is broken, of those that take the rules of time too.
	CheckCalendar(c *model.WorkCalendar) error
	CheckDefaults(d *model.Defaults) error
	// CalendarWarning returns a sentence if a calendar lacks a year that is about to be needed, else "".
	CalendarWarning(c *model.WorkCalendar, now time.Time) string
	// Warnings says what of the jobs is hardly meant or could not run in the cluster
	// that v shows, and what there could not because of what became of pools.
	Warnings(v *fsm.View, jobs []model.PutJob, pools []model.PoolResult) []string
	// FirstInstants returns the first instant after the given one of each
	// schedule, unset where there is none. The error says which schedule is wrong
	// and what is accepted.
	FirstInstants(spec *model.JobSpec, after model.Time) ([]model.Time, error)
	// ParseFiles is Parse for several files, with values for their variables.
	ParseFiles(v *fsm.View, files *api.PlanRequest, namespace string) (api.PutJobs, []api.Diagnostic)
	// NextTimes returns the next n times at which a job will run, each in the zone of its schedule.
	NextTimes(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error)
	// MaskSource returns a job's block without its secrets; "" if they cannot be taken out.
	MaskSource(text string, spec *model.JobSpec) string
	// CheckSource reports whether a masked block may be that of the spec, and whether it surely is.
	CheckSource(text string, spec *model.JobSpec) (plausible, verified bool)
	// Forecast returns what is due. An error wraps model.ErrInvalid.
	Forecast(v *fsm.View, q model.ForecastQuery) (*model.Forecast, error)
	// Calendar returns the times of a job's schedules in a year, by the days of a zone. An error wraps model.ErrInvalid.
	Calendar(job model.JobKey, schedules []model.Schedule, year int, zone *time.Location) (*model.Calendar, error)
	// Import turns the files of another scheduler into a job file. The error says what is wrong with the request.
	Import(of *api.ImportRequest) (*model.Imported, error)
	// Cron explains an expression. The error says what is wrong with the query.
	Cron(q api.CronQuery) (api.CronTimes, error)
}
