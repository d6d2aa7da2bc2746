package schedule

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListCalendars serves GET /v1/calendars, by namespace and name.
func (a *API) ListCalendars(r *http.Request) (pipeline.Reader, error) {
	ns, badNamespace := decode.NamespaceFilter(r.URL.Query())
	p, badPage := decode.PageOf(r.URL.Query(), 2)
	place := func(c *model.WorkCalendar) []string { return []string{c.Namespace, c.Name} }
	return func(v pipeline.Views) (pipeline.Reply, error) {
		rows := []api.ListedCalendar{}
		for c := range v.Watch.Calendars() {
			if ns != decode.EveryNamespace && c.Namespace != ns || slices.Compare(place(c), p.After) <= 0 {
				continue
			}
			if rows = append(rows, api.ListedCalendar{WorkCalendar: *c, Warning: a.Compiler.CalendarWarning(c, a.Clock().Time())}); len(rows) > p.Size {
				break
			}
		}
		return pipeline.Reply{Body: decode.ListOf(rows, p, v.Index(), func(c *api.ListedCalendar) []string { return place(&c.WorkCalendar) })}, nil
	}, cmp.Or(badNamespace, badPage)
}

// DeleteCalendar serves DELETE /v1/calendars/{name}: one that no job names.
func (a *API) DeleteCalendar(w http.ResponseWriter, r *http.Request) error {
	key, err := decode.JobKeyOf(r)
	if err != nil {
		return err
	}
	return a.ProposeDeletion(w, r, model.OpDeleteCalendar, &fsm.DeleteCalendar{At: a.Clock(), Calendar: key})
}
