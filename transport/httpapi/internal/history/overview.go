package history

import (
	"cmp"
	"math"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Bounds of the answers that are drawn.
const (
	maxTimelineRows = 1000
	maxTimelineBins = 4000
	maxGridColumns  = 1000
)

// GetSummary serves GET /v1/summary.
func (a *API) GetSummary(r *http.Request, s *report.State) (any, error) {
	q := r.URL.Query()
	jobs, err := decode.SelectorOf(q)
	if err != nil {
		return nil, err
	}
	window, err := input.Duration(cmp.Or(q.Get("window"), "1h"))
	if err != nil || window <= 0 || model.Duration(window) > model.MaxDuration {
		return nil, respond.BadRequest("window=%.64s: use a duration of up to ten years, such as 1h", q.Get("window"))
	}
	sum, unhealthy := s.Summary(jobs, model.Duration(window)), a.Lookup.Cluster.Health()
	for n := range s.Nodes() {
		if n.Status != model.NodeLeft {
			sum.Nodes++
		}
		if n.Status == model.NodeReady && unhealthy[n.ID] == "" {
			sum.NodesReady++
		}
	}
	return sum, nil
}

// GetTimeline serves GET /v1/timeline.
func GetTimeline(r *http.Request, s *report.State) (any, error) {
	q := r.URL.Query()
	jobs, badJobs := decode.SelectorOf(q)
	times, badRange := decode.RangeOf(q, s.Now, input.Past)
	offset, badOffset := decode.NumberOf(q, "offset", 0, math.MaxInt32)
	limit, badLimit := decode.NumberOf(q, "limit", decode.DefaultPerPage, maxTimelineRows)
	bins, badBins := decode.NumberOf(q, "px", 500, maxTimelineBins)
	onlyBins, badFlag := decode.FlagOf(q, "bins")
	if err := cmp.Or(badJobs, badRange, badOffset, badLimit, badBins, badFlag); err != nil {
		return nil, err
	}
	return s.Timeline(report.TimelineQuery{
		Jobs: jobs, Range: orLastDay(times, s.Now), Group: cmp.Or(q.Get("group"), "job"), Offset: int(offset), Limit: int(limit),
		Bins: int(max(bins, 1)), OnlyBins: onlyBins,
	})
}

// GetGrid serves GET /v1/jobs/{name}/grid.
func GetGrid(r *http.Request, s *report.State) (any, error) {
	job, notFound := lookup.KnownJob(r, s)
	columns, err := decode.NumberOf(r.URL.Query(), "runs", 50, maxGridColumns)
	if err := cmp.Or(notFound, err); err != nil {
		return nil, err
	}
	return s.Grid(job, int(columns)), nil
}

// GetInventory serves GET /v1/inventory.
func GetInventory(_ *http.Request, s *report.State) (any, error) { return s.Inventory(), nil }
