package history

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListFires serves GET /v1/fires, the newest first.
func (a *API) ListFires(r *http.Request) (pipeline.Reader, error) {
	jobs, err := decode.SelectorOf(r.URL.Query())
	if err != nil {
		return nil, err
	}
	return a.firesOf(r.URL.Query(), jobs)
}

// ListJobFires serves GET /v1/jobs/{name}/fires.
func (a *API) ListJobFires(r *http.Request) (pipeline.Reader, error) {
	key, err := decode.JobKeyOf(r)
	if err != nil {
		return nil, err
	}
	return a.firesOf(r.URL.Query(), model.Selector{Namespace: key.Namespace, Name: key.Name})
}

func (a *API) firesOf(q url.Values, jobs model.Selector) (pipeline.Reader, error) {
	key, parts := lookup.OneJob(jobs), 3
	if key != (model.JobKey{}) {
		parts = 1 // the time is enough
	}
	p, badPage := decode.PageOf(q, parts)
	chosen, badQuery := a.fireQueryOf(q, jobs, p)
	return func(v pipeline.Views) (pipeline.Reply, error) {
		watchFires(v.Watch, key)
		state := a.Lookup.State(v.Now)
		if err := lookup.CheckListed(state, jobs); err != nil {
			return pipeline.Reply{}, err
		}
		list := decode.ListOfPage(state.FirePage(chosen, newestFires(v.Now, chosen, p.Size+1), p.Size), v.Index(), func(f *model.Fire) []string {
			return []string{strconv.FormatInt(int64(f.ScheduledAt), 10), f.Namespace, f.Job}[:parts]
		})
		return pipeline.Reply{Body: list}, nil
	}, cmp.Or(badPage, badQuery)
}

func (a *API) fireQueryOf(q url.Values, jobs model.Selector, p decode.Page) (chosen catalog.FireQuery, err error) {
	times, badRange := decode.RangeOf(q, a.Clock(), input.Past)
	chosen.Jobs, chosen.Range = jobs, times
	if p.After != nil {
		at, err := strconv.ParseInt(p.After[0], 10, 64)
		if err != nil {
			return chosen, decode.BadToken(q.Get("page_token"))
		}
		key := append(slices.Clone(p.After[1:]), jobs.Namespace, jobs.Name)
		chosen.After = &model.Fire{ScheduledAt: model.Time(at), Namespace: key[0], Job: key[1]}
	}
	outcomes, badOutcome := decode.ChoicesOf(q, "outcome", api.FireOutcomes()...)
	reasons, badReason := decode.ChoicesOf(q, "reason", model.Reasons()...)
	chosen.Class = func(c model.Class) bool {
		return (len(reasons) == 0 || slices.Contains(reasons, c.Reason())) && (len(outcomes) == 0 ||
			slices.Contains(outcomes, cmp.Or(c.Outcome(), api.OutcomeUndecided)) || slices.Contains(outcomes, string(c.Result())))
	}
	return chosen, cmp.Or(badRange, badOutcome, badReason)
}

// maxOwnRows is how many rows of one job are read before the catalog is the shorter way.
const maxOwnRows = 20_000

// newestFires returns the first n of the chosen rows.
func newestFires(v *fsm.View, q catalog.FireQuery, n int) (rows []*model.Fire) {
	key, start := lookup.OneJob(q.Jobs), q.End()
	if key == (model.JobKey{}) {
		return v.Catalog().NewestFires(q, n)
	}
	if q.After != nil {
		start = min(start, q.After.ScheduledAt)
	}
	read := 0
	for f := range v.FiresBack(key, start) {
		if read++; read > maxOwnRows {
			return v.Catalog().NewestFires(q, n)
		}
		if q.Matches(f) {
			if rows = append(rows, f); len(rows) == n {
				break
			}
		}
	}
	return rows
}

// watchFires watches the ledger of a job, or of all for the empty key: a row is made as a schedule moves on, and
// changes with a run.
func watchFires(v *fsm.View, key model.JobKey) {
	if key == (model.JobKey{}) {
		lookup.Watch(v.Due())
		lookup.WatchRuns(v, key)
		return
	}
	v.Job(key)
	lookup.Watch(v.Fires(key))
}
