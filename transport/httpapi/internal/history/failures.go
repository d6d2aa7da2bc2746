package history

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// GetFailures serves GET /v1/failures.
func GetFailures(r *http.Request, s *report.State) (any, error) {
	jobs, badJobs := decode.SelectorOf(r.URL.Query())
	times, badRange := decode.RangeOf(r.URL.Query(), s.Now, input.Past)
	if err := cmp.Or(badJobs, badRange); err != nil {
		return nil, err
	}
	return s.Failures(jobs, orLastDay(times, s.Now)), nil
}

// orLastDay fills in the missing ends of a range. By default it ends now, and is 24 hours long.
func orLastDay(r model.Range, now model.Time) model.Range {
	r.To = cmp.Or(r.To, max(now, r.From+1))
	r.From = cmp.Or(r.From, r.To.Add(-model.Day))
	return r
}
