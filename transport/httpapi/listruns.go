package httpapi

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

func (a *API) runQueryOf(q url.Values, p page) (catalog.RunQuery, error) {
	jobs, badJobs := selectorOf(q)
	times, badRange := rangeOf(q, a.cfg.Clock(), input.Past)
	by, badBy := choiceOf(q, "by", "scheduled", "started", "ended")
	states, badState := choicesOf(q, "state", model.RunStates()...)
	triggers, badTrigger := choicesOf(q, "trigger", model.Triggers()...)
	chosen := catalog.RunQuery{Jobs: jobs, Range: times, By: catalog.RunTime(by), States: states, Triggers: triggers, Node: q.Get("node"), Reason: q.Get("reason")}
	if p.after != nil {
		index, err := strconv.ParseUint(p.after[0], 10, 64)
		if err != nil {
			return chosen, badToken(q.Get("page_token"))
		}
		chosen.After = &model.Run{CreateIndex: index, ID: p.after[1]}
	}
	return chosen, cmp.Or(badJobs, badRange, badBy, badState, badTrigger)
}

// listRuns serves GET /v1/runs, the newest first.
func (a *API) listRuns(r *http.Request) (reader, error) {
	p, err := pageOf(r.URL.Query(), 2)
	if err != nil {
		return nil, err
	}
	chosen, err := a.runQueryOf(r.URL.Query(), p)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		key := oneJob(chosen.Jobs)
		watchRuns(v.watch, key)
		if key != (model.JobKey{}) && v.watch.Job(key) == nil {
			return reply{}, fmt.Errorf("job %s: %w", key, model.ErrNotFound)
		}
		chosen.Node = v.now.NodeName(chosen.Node)
		runs := newestRuns(v.now, chosen, p.size+1)
		if len(runs) == 0 && chosen.Node != "" && v.now.NodeByName(chosen.Node) == nil {
			return reply{}, fmt.Errorf("node %.64s: %w", chosen.Node, model.ErrNotFound)
		}
		var newest uint64
		for _, run := range runs {
			newest = max(newest, run.ModifyIndex)
		}
		list := listOf(values(runs), p, v.index(), func(run *model.Run) []string {
			return []string{strconv.FormatUint(run.CreateIndex, 10), run.ID}
		})
		return reply{body: list, newest: newest}, nil
	}, nil
}

// newestRuns returns the first n of the chosen runs.
func newestRuns(v *fsm.View, q catalog.RunQuery, n int) (runs []*model.Run) {
	key := oneJob(q.Jobs)
	if key == (model.JobKey{}) {
		return v.Catalog().NewestRuns(q, n)
	}
	for run := range v.RunsBack(key) {
		if q.Matches(run) {
			if runs = append(runs, run); len(runs) == n {
				break
			}
		}
	}
	return runs
}
