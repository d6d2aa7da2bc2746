// Package apply serves the API routes that apply job files: apply, plan, rollback and import.
package apply

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Parser reads job files. Its methods must be safe for concurrent use.
type Parser interface {
	// Parse reads a job file of that name. Jobs that name no namespace belong to
	// the given one, pools that are not in the file to the cluster that v shows.
	// Diagnostics mean that the file is refused.
	Parse(v *fsm.View, name string, body []byte, namespace string) (api.PutJobs, []api.Diagnostic)
	// ParseFiles is Parse for several files, with values for their variables.
	ParseFiles(v *fsm.View, files *api.PlanRequest, namespace string) (api.PutJobs, []api.Diagnostic)
	// Import turns the files of another scheduler into a job file. The error says what is wrong with the request.
	Import(of *api.ImportRequest) (*model.Imported, error)
	// MaskSource returns a job's block without its secrets; "" if they cannot be taken out.
	MaskSource(text string, spec *model.JobSpec) string
}

// Validator checks declarations before they are proposed. Its methods must be safe for concurrent use.
type Validator interface {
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
}

// Times computes the scheduled times of a job that is being applied. Its methods must be safe for
// concurrent use.
type Times interface {
	// FirstInstants returns the first instant after the given one of each
	// schedule, unset where there is none. The error says which schedule is wrong
	// and what is accepted.
	FirstInstants(spec *model.JobSpec, after model.Time) ([]model.Time, error)
	// NextTimes returns the next n times at which a job will run, each in the zone of its schedule.
	NextTimes(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error)
}

// Pinner is an optional interface of [Times].
type Pinner interface {
	// PinMovedTimes completes a job that is applied at the given time, so that a change of its calendar neither
	// repeats nor loses a time. It returns warnings about the times that do not follow the new calendar.
	PinMovedTimes(v *fsm.View, job *model.PutJob, at model.Time) ([]string, error)
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Parser    Parser
	Validator Validator
	Times     Times
	// Review replaces Validator.Warnings unless it is nil.
	Review func(before *fsm.View, edit *model.Edit) ([]model.TimeChange, []string)
}

// review returns the consequences of a command that has been applied or tried.
func (a *API) review(command *prepared, results model.ApplyResult) (times []model.TimeChange, warnings []string) {
	if a.Review != nil {
		times, warnings = a.Review(command.before, &model.Edit{PutJobs: *command.PutJobs, Result: results, Deleted: command.deleted})
	} else {
		warnings = a.Validator.Warnings(a.Store.Read(), command.Jobs, results.Pools)
	}
	return times, slices.Concat(command.warnings, warnings)
}
