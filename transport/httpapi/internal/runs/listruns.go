package runs

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

func (a *API) runQueryOf(q url.Values, p decode.Page) (catalog.RunQuery, error) {
	jobs, badJobs := decode.SelectorOf(q)
	times, badRange := decode.RangeOf(q, a.Clock(), input.Past)
	by, badBy := decode.ChoiceOf(q, "by", "scheduled", "started", "ended")
	states, badState := decode.ChoicesOf(q, "state", model.RunStates()...)
	triggers, badTrigger := decode.ChoicesOf(q, "trigger", model.Triggers()...)
	chosen := catalog.RunQuery{Jobs: jobs, Range: times, By: catalog.RunTime(by), States: states, Triggers: triggers, Node: q.Get("node"), Reason: q.Get("reason")}
	chosen.FailureGroup, chosen.StartedBy, chosen.Params = q.Get("failure_group"), q.Get("started_by"), map[string]string{}
	if chosen.FailureGroup != "" && len(chosen.States) == 0 {
		chosen.States = catalog.FailureStates()
	}
	for _, pair := range q["param"] {
		name, value, ok := strings.Cut(pair, "=")
		name = input.Name(name)
		if _, twice := chosen.Params[name]; !ok || name == "" || twice {
			return chosen, respond.BadRequest("param=%.64q: use the form NAME=VALUE, and each name only once", pair)
		}
		chosen.Params[name] = value
	}
	if p.After != nil {
		index, err := strconv.ParseUint(p.After[0], 10, 64)
		if err != nil {
			return chosen, decode.BadToken(q.Get("page_token"))
		}
		chosen.After = &model.Run{CreateIndex: index, ID: p.After[1]}
	}
	return chosen, cmp.Or(badJobs, badRange, badBy, badState, badTrigger)
}

// ListRuns serves GET /v1/runs, the newest first.
func (a *API) ListRuns(r *http.Request) (pipeline.Reader, error) {
	p, badPage := decode.PageOf(r.URL.Query(), 2)
	chosen, badQuery := a.runQueryOf(r.URL.Query(), p)
	return func(v pipeline.Views) (pipeline.Reply, error) {
		key := lookup.OneJob(chosen.Jobs)
		lookup.WatchRuns(v.Watch, key)
		if key != (model.JobKey{}) {
			v.Watch.Job(key) // so that its deletion ends a wait
		}
		state := a.Lookup.State(v.Now)
		if err := lookup.CheckListed(state, chosen.Jobs); err != nil && !auth.CallerOf(r).IsRunner() { // it must not learn which jobs exist
			return pipeline.Reply{}, err
		}
		chosen.Node, chosen.Only = v.Now.NodeName(chosen.Node), auth.CallerOf(r).SeenRuns(v.Now)
		memory := lookup.NewestRuns(v.Now, chosen, p.Size+1)
		page := state.RunPage(chosen, memory, p.Size)
		isFirstAndEmpty := len(page.Items) == 0 && page.Next == nil && p.After == nil
		if isFirstAndEmpty && chosen.Node != "" && v.Now.NodeByName(chosen.Node) == nil {
			return pipeline.Reply{}, model.Reason("no_node").Errorf("node %.64s: %w", chosen.Node, model.ErrNotFound)
		}
		var newest uint64
		for _, run := range memory {
			newest = max(newest, run.ModifyIndex)
		}
		list := decode.ListOfPage(page, v.Index(), func(run *model.Run) []string {
			return []string{strconv.FormatUint(run.CreateIndex, 10), run.ID}
		})
		for i := range list.Items {
			run := &list.Items[i]
			run.Cause = cmp.Or(fsm.DelayCause(run), run.Cause)
		}
		return pipeline.Reply{Body: list, Newest: newest}, nil
	}, cmp.Or(badPage, badQuery)
}
