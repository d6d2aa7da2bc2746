package schedule

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/forecast"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// How many jobs a forecast lists unless it is asked for more, and passes over at most.
const defaultUpcoming, maxUpcomingOffset = 100, 100_000

// GetUpcoming serves GET /v1/upcoming.
func (a *API) GetUpcoming(r *http.Request) (pipeline.Reader, error) {
	q, err := forecastQueryOf(r.URL.Query(), a.Clock())
	return func(v pipeline.Views) (pipeline.Reply, error) {
		lookup.Watch(v.Watch.Jobs(model.JobKey{}))
		key := model.JobKey{Namespace: q.Jobs.Namespace, Name: q.Jobs.Name}
		if key.Namespace != "" && key.Name != "" && v.Now.Job(key) == nil {
			deleted := v.Now.DeletedJob(key)
			if deleted == nil {
				return pipeline.Reply{}, model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
			}
			if q.From >= q.Now {
				return pipeline.Reply{}, respond.NotKept("job %s was deleted%s at %s; see \"rota history\"", key, model.By(deleted.DeletedBy), deleted.DeletedAt.Seconds())
			}
		}
		if err := a.forecastNodes(&q, v.Now, r.URL.Query()["without"]); err != nil {
			return pipeline.Reply{}, err
		}
		release, err := a.Limits.AwaitLarge(r.Context()) // each forecast takes memory for every job
		if err != nil {
			return pipeline.Reply{}, err
		}
		defer release()
		answer, err := forecast.Make(v.Now, q)
		return pipeline.Reply{Body: answer}, err
	}, err
}

func forecastQueryOf(q url.Values, now model.Time) (model.ForecastQuery, error) {
	jobs, badJobs := decode.SelectorOf(q)
	first, last, badBounds := decode.BoundsOf(q)
	jobs.First, jobs.Last = first, last
	r, badRange := decode.RangeOf(q, now, input.Future)
	within, badWithin := lengthOf(q, "within")
	step, badStep := lengthOf(q, "step")
	offset, badOffset := decode.NumberOf(q, "offset", 0, maxUpcomingOffset)
	limit, badLimit := decode.NumberOf(q, "limit", defaultUpcoming, api.MaxUpcoming)
	err, group := cmp.Or(badJobs, badBounds, badRange, badWithin, badStep, badOffset, badLimit), q.Get("group")
	switch label, byLabel := strings.CutPrefix(group, "label:"); {
	case err != nil:
	case q.Has("per_page"): // it would take the turn of a large page, and then wait for one
		err = respond.BadRequest("per_page: use limit and offset here")
	case within != 0 && r.To != 0:
		err = respond.BadRequest("within and to both end the range: give one of them")
	case group != "" && group != "job" && group != "ns" && (!byLabel || label == ""):
		err = respond.BadRequest("group=%.64s: use job, ns or label:KEY; nodes are chosen only seconds ahead", group)
	case group != "" && step == 0:
		err = respond.BadRequest("group splits the bins: give their width too, such as step=60s")
	}
	if r.From = cmp.Or(r.From, now); within != 0 {
		r.To = r.From.Add(within)
	}
	return model.ForecastQuery{Jobs: jobs, Range: r, Now: now, Offset: int(offset), Limit: int(limit), Step: step, Group: group}, err
}

// lengthOf reads a parameter that is a positive duration; 0 if it is missing.
func lengthOf(q url.Values, name string) (model.Duration, error) {
	if q.Get(name) == "" {
		return 0, nil
	}
	d, err := input.Duration(q.Get(name))
	if err != nil || d <= 0 {
		return 0, respond.BadRequest("%s=%.64s: use a duration above 0, such as 90s or 2h", name, q.Get(name))
	}
	return model.Duration(d), nil
}

// forecastNodes tells a query which nodes vote, are down, and are taken to be.
func (a *API) forecastNodes(q *model.ForecastQuery, v *fsm.View, without []string) error {
	q.Voters, q.Without, q.Down = a.Lookup.Cluster.Voters(), map[string]bool{}, map[string]bool{}
	gossip, health := a.Lookup.Cluster.Gossip(), a.Lookup.Cluster.Health()
	known := map[string]bool{}
	for n := range v.Nodes() {
		silent := gossip[n.ID] != model.GossipAlive
		if n.Worker { // it does not gossip
			silent = n.Revoked != nil
		}
		q.Down[n.ID] = silent || health[n.ID] == model.HealthDown
		if !n.Gone() && (slices.Contains(without, n.Name) || slices.Contains(without, n.ID)) {
			q.Without[n.ID] = true
		}
		known[n.Name], known[n.ID] = true, true
	}
	for _, name := range without {
		if !known[name] {
			return model.Reason("no_node").Errorf("node %.64q: %w", name, respond.ErrNoNode)
		}
	}
	return nil
}
