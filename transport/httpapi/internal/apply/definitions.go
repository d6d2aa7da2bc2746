package apply

import (
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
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

// GetDefinition serves the GET of an object's definition, such as GET /v1/jobs/{name}/definition.
func (a *API) GetDefinition(kind string) func(*http.Request) (pipeline.Reader, error) {
	return func(r *http.Request) (pipeline.Reader, error) {
		named, err := decode.JobKeyOf(r)
		if kind == model.KindPool {
			named.Namespace = ""
		}
		return func(v pipeline.Views) (pipeline.Reply, error) {
			definition, err := a.definitionOf(r, v.Watch, model.NewObjectKey(kind, named))
			return pipeline.Reply{Body: definition}, err
		}, err
	}
}

func (a *API) definitionOf(r *http.Request, v *fsm.View, key model.ObjectKey) (api.Definition, error) {
	definition := api.Definition{Revision: model.Revision{ObjectKey: key, Revision: revisionOf(v, key)}}
	if definition.Revision.Revision == "" {
		return definition, model.Reason("no_object").Wrap(fmt.Errorf("%s: %w", key, model.ErrNotFound), key.Name)
	}
	switch key.Kind {
	case model.KindJob:
		if d := defaultsForEdit(v, currentVersion(v, key.Key())); d != nil {
			definition.DefaultTimezone = d.Timezone
		}
	case model.KindReceiver:
		definition.Accepts = model.ReceiverKindOf(v.Receiver(key.Key()).Spec.Kind).Events
	}
	err := a.Parsing(r, func() { definition.File, definition.Content = storedFile(v, key) })
	return definition, err
}

// storedFile returns a job file for an object that exists, and its content.
func storedFile(v *fsm.View, key model.ObjectKey) (api.JobFile, api.PutJobs) {
	var stored jobprint.File
	switch key.Kind {
	case model.KindJob:
		version := currentVersion(v, key.Key())
		if content, ok := parseSource(v, version); ok {
			return api.JobFile{Name: key.Name + ".hcl", Text: version.Source.Text}, contentOf(content)
		}
		stored.Jobs = []model.JobSpec{*withoutInherited(v, version.ExplicitSpec())}
	case model.KindReceiver:
		stored.Receivers = []model.ReceiverSpec{v.Receiver(key.Key()).Spec}
	case model.KindPool:
		stored.Pools = []model.PutPool{{Name: key.Name, Limit: v.Pool(key.Name).Limit}}
	case model.KindCalendar:
		stored.Calendars = []model.WorkCalendar{*v.Calendar(key.Key())}
	}
	file := exactFile(key.Name, stored)
	content, _ := parseFile(v, file.Name, []byte(file.Text), key.Namespace) // an editor reports the problems when it plans the file
	return file, contentOf(content)
}

// parseSource parses the block from which a job was applied. It fails if the block needs other parts of its files, declares
// other objects, or would now have another result.
func parseSource(v *fsm.View, version *model.JobVersion) (api.PutJobs, bool) {
	if version.Source == nil {
		return api.PutJobs{}, false
	}
	content, _ := parseFile(v, defaultFilename, []byte(version.Source.Text), version.Namespace)
	others := content
	others.Jobs = nil
	if len(content.Jobs) != 1 || !others.Empty() {
		return content, false
	}
	return content, version.ExplicitSpec().ResultsFrom(&content.Jobs[0], defaultsForEdit(v, version))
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
