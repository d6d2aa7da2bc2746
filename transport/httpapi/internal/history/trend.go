package history

import (
	"cmp"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// GetTrend serves GET /v1/jobs/{name}/trend.
func GetTrend(r *http.Request, s *report.State) (any, error) {
	q := r.URL.Query()
	key, badKey := decode.JobKeyOf(r)
	times, badRange := decode.RangeOf(q, s.Now, input.Past)
	if err := cmp.Or(badKey, badRange, s.CheckHistory(key)); err != nil {
		return nil, err
	}
	if times.From > s.Now {
		return nil, respond.BadRequest("from %s is in the future: cluster time is %s", times.From.Seconds(), s.Now.Seconds())
	}
	zone := cmp.Or(report.ZoneOf(s.Catalog().Job(key)), time.UTC)
	if q.Get("tz") != "" {
		var err error
		zone, err = decode.AskerZone(q.Get("tz"))
		if err != nil {
			return nil, err
		}
	}
	return s.Trend(r.Context(), report.TrendQuery{Job: key, Range: times, Zone: zone, Task: input.Name(q.Get("task"))})
}
