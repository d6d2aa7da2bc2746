package httpapi

import (
	"cmp"
	"net/http"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// state returns what package query answers from.
func (a *API) state(v *fsm.View) *query.State {
	s := &query.State{View: v, Now: a.cfg.Clock(), Compile: a.cfg.Schedule}
	if since := a.cfg.Cluster.NoLeader().Since; !since.IsZero() {
		s.NoLeaderSince = s.Now.Add(-model.Duration(time.Since(since)))
	}
	if a.cfg.Waiting != nil {
		waiting := sync.OnceValue(func() func(*model.Shard) string { return a.cfg.Waiting(v) })
		s.Waiting = func(shard *model.Shard) string { return waiting()(shard) }
	}
	return s
}

// question makes the handler of a GET whose answer changes with time, so that there is nothing to watch.
func (a *API) question(answer func(r *http.Request, s *query.State) (any, error)) handler {
	return a.read(func(r *http.Request) (reader, error) {
		return func(v views) (reply, error) {
			body, err := answer(r, a.state(v.now))
			return reply{body: body}, err
		}, nil
	})
}

// knownJob returns the job of a path, which may be deleted.
func knownJob(r *http.Request, s *query.State) (*catalog.Job, error) {
	key, err := jobKeyOf(r)
	if err != nil {
		return nil, err
	}
	return s.Known(key)
}

// oneJob returns the job if a selector is nothing but its name, or the empty key.
func oneJob(s model.Selector) model.JobKey {
	if s.Namespace == "" || s.Name == "" || s.Text != "" || len(s.Labels) > 0 {
		return model.JobKey{}
	}
	return model.JobKey{Namespace: s.Namespace, Name: s.Name}
}

// checkNamed refuses a selector that names a job of which nothing is known.
func (a *API) checkNamed(v *fsm.View, s model.Selector) (err error) {
	if key := oneJob(s); key != (model.JobKey{}) {
		_, err = a.state(v).Known(key)
	}
	return err
}

// pastOf reads the jobs and the range of a question about the past.
func (a *API) pastOf(r *http.Request, s *query.State) (jobs model.Selector, past model.Range, err error) {
	if jobs, err = selectorOf(r.URL.Query()); err != nil {
		return jobs, past, err
	}
	if past, err = rangeOf(r.URL.Query(), s.Now, input.Past); err == nil && past.From > s.Now {
		err = badRequest("from %s has not come yet: cluster time is %s", past.From.Seconds(), s.Now.Seconds())
	}
	past.To = min(past.End(), s.Now)
	return jobs, past, cmp.Or(err, a.checkNamed(s.View, jobs))
}
