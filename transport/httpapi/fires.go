package httpapi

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
)

// listFires serves GET /v1/fires, the newest first.
func (a *API) listFires(r *http.Request) (reader, error) {
	jobs, err := selectorOf(r.URL.Query())
	if err != nil {
		return nil, err
	}
	return a.firesOf(r.URL.Query(), jobs)
}

// listJobFires serves GET /v1/jobs/{name}/fires.
func (a *API) listJobFires(r *http.Request) (reader, error) {
	key, err := jobKeyOf(r)
	if err != nil {
		return nil, err
	}
	return a.firesOf(r.URL.Query(), model.Selector{Namespace: key.Namespace, Name: key.Name})
}

func (a *API) firesOf(q url.Values, jobs model.Selector) (reader, error) {
	key, parts := oneJob(jobs), 3
	if key != (model.JobKey{}) {
		parts = 1 // the time is enough
	}
	p, err := pageOf(q, parts)
	if err != nil {
		return nil, err
	}
	chosen, err := a.fireQueryOf(q, jobs, p)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		watchFires(v.watch, key)
		if err := a.checkNamed(v.now, jobs); err != nil {
			return reply{}, err
		}
		return reply{body: listOf(values(newestFires(v.now, chosen, p.size+1)), p, v.index(), func(f *model.Fire) []string {
			return []string{strconv.FormatInt(int64(f.ScheduledAt), 10), f.Namespace, f.Job}[:parts]
		})}, nil
	}, nil
}

func (a *API) fireQueryOf(q url.Values, jobs model.Selector, p page) (chosen catalog.FireQuery, err error) {
	chosen.Jobs = jobs
	if chosen.Range, err = rangeOf(q, a.cfg.Clock(), input.Past); err != nil {
		return chosen, err
	}
	if p.after != nil {
		at, err := strconv.ParseInt(p.after[0], 10, 64)
		if err != nil {
			return chosen, badToken(q.Get("page_token"))
		}
		key := append(slices.Clone(p.after[1:]), jobs.Namespace, jobs.Name)
		chosen.After = &model.Fire{ScheduledAt: model.Time(at), Namespace: key[0], Job: key[1]}
	}
	outcomes, err := choicesOf(q, "outcome", api.FireOutcomes()...)
	if err != nil {
		return chosen, err
	}
	reasons, err := choicesOf(q, "reason", model.Reasons()...)
	chosen.Class = func(c model.Class) bool {
		return (len(reasons) == 0 || slices.Contains(reasons, c.Reason())) && (len(outcomes) == 0 ||
			slices.Contains(outcomes, cmp.Or(c.Outcome(), api.OutcomeUndecided)) || slices.Contains(outcomes, string(c.Result())))
	}
	return chosen, err
}

// maxOwnRows is how many rows of one job are read before the catalog is the shorter way.
const maxOwnRows = 20_000

// newestFires returns the first n of the chosen rows.
func newestFires(v *fsm.View, q catalog.FireQuery, n int) (rows []*model.Fire) {
	key, start := oneJob(q.Jobs), q.End()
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
		watchSchedules(v)
		watchRuns(v, key)
		return
	}
	v.Job(key)
	for range v.Fires(key) {
		return
	}
}
