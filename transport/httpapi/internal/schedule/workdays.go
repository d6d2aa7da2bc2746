package schedule

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListCalendars serves GET /v1/calendars, by namespace and name.
func (a *API) ListCalendars(r *http.Request) (pipeline.Reader, error) {
	return pipeline.Listing[model.WorkCalendar, api.ListedCalendar]{
		Rows:       (*fsm.View).Calendars,
		Key:        func(c *model.WorkCalendar) []string { return []string{c.Namespace, c.Name} },
		Namespaced: true,
		Item: func(_ *fsm.View, c *model.WorkCalendar) (api.ListedCalendar, uint64) {
			return api.ListedCalendar{WorkCalendar: *c, Warning: cronspec.CalendarWarning(c, a.Clock().Time())}, 0
		},
	}.Read(r)
}

// DeleteCalendar serves DELETE /v1/calendars/{name}: one that no job names.
func (a *API) DeleteCalendar(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	return a.ProposeDeletion(w, r, model.OpDeleteCalendar, &fsm.DeleteCalendar{At: a.Clock(), Calendar: key})
}
