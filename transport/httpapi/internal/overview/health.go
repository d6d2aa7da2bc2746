package overview

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// healthReplayWait is how long a check waits for a node that has just started.
const healthReplayWait = 200 * time.Millisecond

// ClusterHealth serves GET /v1/health. Unlike other reads it needs neither a leader nor a replica that has
// caught up: their absence is its answer.
func (a *API) ClusterHealth(w http.ResponseWriter, r *http.Request) error {
	h, err := healthQueryOf(r.URL.Query())
	if err != nil {
		return err
	}
	caller := auth.CallerOf(r)
	a.gatherHealth(r.Context(), caller.View, &h)
	respond.SetIndex(w, h.View.Index())
	body, err := respond.EncodeJSON(h.Check())
	if err != nil {
		return err
	}
	respond.SendJSON(w, http.StatusOK, []byte(caller.Scope().HideHolders(string(body))))
	return nil
}

// Health returns what GET /v1/health goes by. It asks the other nodes, takes less than a second on a LAN, and
// may be called concurrently.
func (a *API) Health(ctx context.Context) *health.Health {
	h := &health.Health{Overdue: api.DefaultOverdue}
	a.gatherHealth(ctx, (*fsm.View).Whole, h)
	return h
}

// Conditions is described at [health.Health.Conditions]. On the leader it asks no other node. The receivers of all
// namespaces get conditions, so they contain no admin text.
func (a *API) Conditions(ctx context.Context) ([]model.Condition, map[string]bool) {
	nodes, h := a.Lookup.NodeStates(ctx), new(health.Health)
	a.addState(h, a.Store.Read().WithoutAdminText(), &nodes)
	return h.Conditions()
}

// ProblemsOf returns the problems of a job in the given state.
func (a *API) ProblemsOf(ctx context.Context, s *report.State, job model.JobKey) []api.Problem {
	nodes, h := a.Lookup.NodeStates(ctx), &health.Health{Overdue: api.DefaultOverdue, Language: s.Language}
	a.addState(h, s.View, &nodes)
	return h.ProblemsOf(job)
}

// addState adds the facts that need no survey of the other servers.
func (a *API) addState(h *health.Health, v *fsm.View, nodes *lookup.NodeStates) {
	waiting := sync.OnceValue(func() func(*model.Shard) string { return a.Lookup.WaitingIn(v) })
	h.View, h.Now, h.Self, h.Nodes = v, a.Clock(), a.NodeName, nodes.Members(v)
	h.Waiting = func(s *model.Shard) string { return waiting()(s) }
	h.CalendarWarning, h.Cache = cronspec.CalendarWarning, &a.cache
}

// gatherHealth adds the facts to a question. limit returns a state as the reader may see it.
func (a *API) gatherHealth(ctx context.Context, limit func(*fsm.View) *fsm.View, h *health.Health) {
	short, cancel := context.WithTimeout(ctx, healthReplayWait)
	defer cancel()
	h.Behind = a.Cluster.Replayed(short) != nil
	var asking sync.WaitGroup
	asking.Go(func() { h.Peers = a.Cluster.Survey(ctx) })
	c := a.Lookup.NodeStates(ctx)
	asking.Wait()
	a.addState(h, limit(a.Store.Read()), &c)
	if leader, known := a.Cluster.Leader(); known {
		h.Leader = leader.Name
	} else if lost := a.Cluster.NoLeader(); !lost.Since.IsZero() {
		h.Leaderless, h.Outside = time.Since(lost.Since), lost.Outside
	}
}

func healthQueryOf(q url.Values) (h health.Health, err error) {
	h.Overdue = api.DefaultOverdue
	if text := q.Get("overdue"); text != "" {
		if h.Overdue, err = input.Duration(text); err != nil || h.Overdue <= 0 {
			return h, respond.BadRequest("overdue=%.64s: use a positive duration such as 5m", text)
		}
	}
	skip, badSkip := decode.ChoicesOf(q, "skip", api.OptionalChecks()...)
	_, badLanguage := decode.ChoiceOf(q, "lang", "en", "zh")
	jobs, badJobs := decode.ClusterSelectorOf(q)
	limit, badLimit := decode.NumberOf(q, "limit", 0, api.MaxHealthLimit)
	h.Skip, h.Language, h.Jobs, h.Limit = skip, q.Get("lang"), jobs, int(limit)
	return h, cmp.Or(badSkip, badLanguage, badJobs, badLimit)
}
