package health

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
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
	scope := auth.CallerOf(r).Scope()
	a.gatherHealth(r.Context(), scope, &h)
	respond.SetIndex(w, h.View.Index())
	body, err := respond.EncodeJSON(h.Check())
	if err != nil {
		return err
	}
	respond.SendJSON(w, http.StatusOK, []byte(scope.HideHolders(string(body))))
	return nil
}

// Health returns what GET /v1/health goes by. It asks the other nodes, takes less than a second on a LAN, and
// may be called concurrently.
func (a *API) Health(ctx context.Context) *query.Health {
	h := &query.Health{Overdue: api.DefaultOverdue}
	a.gatherHealth(ctx, nil, h)
	return h
}

// Conditions returns the problems of nodes that receivers can get, and the names of the nodes that report to the
// leader. On the leader it asks no other node.
func (a *API) Conditions(ctx context.Context) ([]model.Condition, map[string]bool) {
	c := a.Lookup.NodeStates(ctx)
	v := a.Store.Read()
	h := query.Health{View: v, Now: a.Clock(), Nodes: c.Members(v)}
	return h.Conditions()
}

// gatherHealth adds the facts to a question.
func (a *API) gatherHealth(ctx context.Context, scope model.Scope, h *query.Health) {
	short, cancel := context.WithTimeout(ctx, healthReplayWait)
	defer cancel()
	h.CalendarWarning = a.Compiler.CalendarWarning
	h.Behind = a.Cluster.Replayed(short) != nil
	var asking sync.WaitGroup
	asking.Go(func() { h.Peers = a.Cluster.Survey(ctx) })
	c := a.Lookup.NodeStates(ctx)
	asking.Wait()
	h.View, h.Now, h.Self = a.Store.Read().Within(scope), a.Clock(), a.NodeName
	h.Nodes, h.Waiting = c.Members(h.View), a.Lookup.WaitingIn(h.View)
	if leader, known := a.Cluster.Leader(); known {
		h.Leader = leader.Name
	} else if lost := a.Cluster.NoLeader(); !lost.Since.IsZero() {
		h.Leaderless, h.Outside = time.Since(lost.Since), lost.Outside
	}
}

func healthQueryOf(q url.Values) (h query.Health, err error) {
	h.Overdue = api.DefaultOverdue
	if text := q.Get("overdue"); text != "" {
		if h.Overdue, err = input.Duration(text); err != nil || h.Overdue <= 0 {
			return h, respond.BadRequest("overdue=%.64s: use a positive duration such as 5m", text)
		}
	}
	skip, badSkip := decode.ChoicesOf(q, "skip", api.OptionalChecks()...)
	_, badLanguage := decode.ChoiceOf(q, "lang", "en", "zh")
	jobs, badJobs := decode.ClusterSelectorOf(q)
	h.Skip, h.Language, h.Jobs = skip, q.Get("lang"), jobs
	return h, cmp.Or(badSkip, badLanguage, badJobs)
}
