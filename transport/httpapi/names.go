package httpapi

import (
	"cmp"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// normalised gives the names in a request's path and query the form in which names are
// compared. Those of a body follow when it is read.
func normalised(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		for _, part := range []string{"name", "task"} {
			if name := r.PathValue(part); input.Name(name) != name {
				r.SetPathValue(part, input.Name(name))
			}
		}
		if query := normalQuery(r.URL.RawQuery); query != r.URL.RawQuery {
			u := *r.URL
			u.RawQuery = query
			r.URL = &u
		}
		return h(w, r)
	}
}

func normalQuery(raw string) string {
	q, err := url.ParseQuery(raw)
	if err != nil {
		return raw
	}
	changed := false
	for _, values := range q {
		for i, value := range values {
			values[i] = input.Name(value)
			changed = changed || values[i] != value
		}
	}
	if !changed {
		return raw
	}
	return q.Encode()
}

// normaliseBody does for the names of a body what normalised does for the others.
func normaliseBody(body any) {
	switch b := body.(type) {
	case *api.PutJobs:
		for i := range b.Jobs {
			b.Jobs[i].NormaliseNames()
		}
		for i := range b.Pools {
			b.Pools[i].Name = input.Name(b.Pools[i].Name)
		}
		for i := range b.Calendars {
			b.Calendars[i].Namespace, b.Calendars[i].Name = input.Name(b.Calendars[i].Namespace), input.Name(b.Calendars[i].Name)
		}
		for i := range b.Defaults {
			b.Defaults[i].Namespace = input.Name(b.Defaults[i].Namespace)
		}
	case *api.CreateToken:
		if b.Job != nil {
			b.Job.Namespace, b.Job.Name = cmp.Or(input.Name(b.Job.Namespace), model.DefaultNamespace), input.Name(b.Job.Name)
		}
		b.Name = input.Name(b.Name)
		for i := range b.Namespaces {
			b.Namespaces[i] = input.Name(b.Namespaces[i])
		}
	case *api.PutSettings:
		for i := range b.RegionLatency {
			for n, region := range b.RegionLatency[i].Regions {
				b.RegionLatency[i].Regions[n] = input.Name(region)
			}
		}
	}
}
