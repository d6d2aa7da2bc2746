package history

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// slowdownsTimeLimit is how long a request may examine jobs before it responds with a partial result.
const slowdownsTimeLimit = 5 * time.Second

// GetTrend serves GET /v1/jobs/{name}/trend.
func GetTrend(r *http.Request, s *report.State) (any, error) {
	q := r.URL.Query()
	key, badKey := decode.JobKeyOf(r)
	trend, badPeriods := periodsOf(q, s.Now, cmp.Or(s.ZoneOf(s.Catalog().Job(key)), time.UTC))
	if err := cmp.Or(badKey, badPeriods, s.CheckHistory(key)); err != nil {
		return nil, err
	}
	trend.Job, trend.Task = key, input.Name(q.Get("task"))
	return s.Trend(r.Context(), trend)
}

// GetSlowdowns serves GET /v1/slowdowns.
func GetSlowdowns(r *http.Request, s *report.State) (any, error) {
	q := r.URL.Query()
	jobs, badJobs := decode.SelectorOf(q)
	periods, badPeriods := periodsOf(q, s.Now, time.UTC)
	if err := cmp.Or(badJobs, badPeriods); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(r.Context(), slowdownsTimeLimit)
	defer cancel()
	return s.Slowdowns(ctx, report.SlowdownQuery{Jobs: jobs, Range: periods.Range, Zone: periods.Zone, Step: periods.Step})
}

// periodsOf reads the range, the time zone and the step of a trend.
func periodsOf(q url.Values, now model.Time, defaultZone *time.Location) (report.TrendQuery, error) {
	times, badRange := decode.RangeOf(q, now, input.Past)
	_, badStep := decode.ChoiceOf(q, "step", "day", "hour", "week")
	periods := report.TrendQuery{Range: times, Zone: defaultZone, Step: q.Get("step")}
	err := cmp.Or(badRange, badStep)
	switch {
	case err != nil:
	case times.From > now:
		err = model.Reason("future_period").Wrap(respond.BadRequest("from %s is in the future: cluster time is %s", times.From.Seconds(), now.Seconds()))
	case q.Get("tz") != "":
		periods.Zone, err = decode.AskerZone(q.Get("tz"))
	}
	return periods, err
}
