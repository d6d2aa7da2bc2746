// Package schedule serves the API routes about scheduled times: the forecast, cron expressions, time
// zones and calendars.
package schedule

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Compiler evaluates schedules. Its methods must be safe for concurrent use.
type Compiler interface {
	// Forecast returns what is due. An error wraps model.ErrInvalid.
	Forecast(v *fsm.View, q model.ForecastQuery) (*model.Forecast, error)
	// Calendar returns the times of a job's schedules in a year, by the days of a zone. An error wraps model.ErrInvalid.
	Calendar(job model.JobKey, schedules []model.Schedule, year int, zone *time.Location) (*model.Calendar, error)
	// Cron explains an expression. The error says what is wrong with the query.
	Cron(q api.CronQuery) (api.CronTimes, error)
	// CalendarWarning is described at apply.Validator.
	CalendarWarning(c *model.WorkCalendar, now time.Time) string
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Compiler Compiler
}
