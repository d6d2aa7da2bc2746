package httpapi

import (
	"cmp"
	"net/http"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// whyJob serves GET /v1/jobs/{name}/why.
func whyJob(r *http.Request, s *query.State) (any, error) {
	job, notFound := knownJob(r, s)
	zone, err := askerZone(r.URL.Query().Get("tz"))
	if err := cmp.Or(notFound, err); err != nil {
		return nil, err
	}
	if at := r.URL.Query().Get("at"); at != "" {
		return s.WhyAt(job, at, zone)
	}
	return s.WhyJob(job, zone), nil
}

// whyRun serves GET /v1/runs/{id}/why.
func whyRun(r *http.Request, s *query.State) (any, error) {
	id, notFound := findRun(s.View, r.PathValue("id"))
	zone, err := askerZone(r.URL.Query().Get("tz"))
	if err := cmp.Or(notFound, err); err != nil {
		return nil, err
	}
	return s.WhyRun(s.Run(id), zone), nil
}

// askerZone reads the name of a zone, or an offset; "" is UTC.
func askerZone(text string) (*time.Location, error) {
	if t, err := time.Parse("Z07:00", strings.Replace(text, " ", "+", 1)); err == nil {
		_, offset := t.Zone()
		return time.FixedZone(text, offset), nil
	}
	zone, err := time.LoadLocation(text)
	if err != nil || text == "Local" {
		return nil, badRequest("tz=%.64s: want a zone such as Europe/Berlin, or an offset such as -05:00", text)
	}
	return zone, nil
}
