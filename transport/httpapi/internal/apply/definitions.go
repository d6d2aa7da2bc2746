package apply

import (
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobprint"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// GetCalendar serves GET /v1/calendars/{name}.
func (a *API) GetCalendar(r *http.Request) (pipeline.Reader, error) {
	key, err := decode.JobKeyOf(r)
	return func(v pipeline.Views) (pipeline.Reply, error) {
		c := v.Watch.Calendar(key)
		if c == nil {
			return pipeline.Reply{}, fmt.Errorf("calendar %s: %w in the namespace %s: \"rota calendars\" lists them", key.Name, model.ErrNotFound, key.Namespace)
		}
		return pipeline.Reply{Body: api.CalendarDetails{
			Calendar: api.ListedCalendar{WorkCalendar: *c, Warning: cronspec.CalendarWarning(c, a.Clock().Time())},
			File:     exactFile(c.Name, jobprint.File{Calendars: []model.WorkCalendar{*c}}),
		}}, nil
	}, err
}

// GetPool serves GET /v1/pools/{name}.
func (a *API) GetPool(r *http.Request) (pipeline.Reader, error) {
	name := r.PathValue("name")
	return func(v pipeline.Views) (pipeline.Reply, error) {
		p := v.Watch.Pool(name)
		if p == nil {
			return pipeline.Reply{}, fmt.Errorf("pool %s: %w: \"rota pools\" lists them", name, model.ErrNotFound)
		}
		file := exactFile(p.Name, jobprint.File{Pools: []model.PutPool{{Name: p.Name, Limit: p.Limit}}})
		return pipeline.Reply{Body: api.PoolDetails{Pool: *p, File: file}, Newest: p.ModifyIndex}, nil
	}, nil
}

// exactFile returns a job file that changes nothing when it is applied. It is in JSON if HCL cannot express its content,
// such as the yearly rules of an imported calendar.
func exactFile(name string, f jobprint.File) api.JobFile {
	text := f.HCL()
	if !jobprint.Reproduces(text, f) {
		return api.JobFile{Name: name + ".json", Text: f.JSON()}
	}
	return api.JobFile{Name: name + ".hcl", Text: text}
}
