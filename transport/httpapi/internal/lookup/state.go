package lookup

import (
	"cmp"
	"net/http"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// State returns the input for the reports of package report.
func (a *Reader) State(v *fsm.View) *report.State {
	s := &report.State{View: v, Now: a.Clock(), Archive: a.Archive, SignInGroups: a.SignInGroups}
	if since := a.Cluster.NoLeader().Since; !since.IsZero() {
		s.NoLeaderSince = s.Now.Add(-model.Duration(time.Since(since)))
	}
	if a.Waiting != nil {
		waiting := sync.OnceValue(func() func(*model.Shard) string { return a.WaitingIn(v) })
		s.Waiting = func(shard *model.Shard) string { return waiting()(shard) }
	}
	return s
}

// KnownJob returns the job of a path, which may be deleted.
func KnownJob(r *http.Request, s *report.State) (*catalog.Job, error) {
	key, err := decode.JobKeyOf(r)
	if err != nil {
		return nil, err
	}
	return s.Known(key)
}

// OneJob returns the job if a selector is nothing but its name, or the empty key.
func OneJob(s model.Selector) model.JobKey {
	if s.Namespace == "" || s.Name == "" || s.Text != "" || len(s.Labels) > 0 {
		return model.JobKey{}
	}
	return model.JobKey{Namespace: s.Namespace, Name: s.Name}
}

// CheckNamed refuses a selector that names a job of which nothing is known.
func (a *Reader) CheckNamed(v *fsm.View, s model.Selector) (err error) {
	if key := OneJob(s); key != (model.JobKey{}) {
		_, err = a.State(v).Known(key)
	}
	return err
}

// CheckListed is like CheckNamed for a list that reads the archive, which may still know a job.
func CheckListed(state *report.State, s model.Selector) error {
	if key := OneJob(s); key != (model.JobKey{}) {
		return state.CheckHistory(key)
	}
	return nil
}

// PastOf reads the jobs and the range of a question about the past.
func (a *Reader) PastOf(r *http.Request, s *report.State) (jobs model.Selector, past model.Range, err error) {
	if jobs, err = decode.SelectorOf(r.URL.Query()); err != nil {
		return jobs, past, err
	}
	if past, err = decode.RangeOf(r.URL.Query(), s.Now, input.Past); err == nil && past.From > s.Now {
		err = model.Reason("future_period").Wrap(respond.BadRequest("from %s is in the future: cluster time is %s", past.From.Seconds(), s.Now.Seconds()))
	}
	past.To = min(past.End(), s.Now)
	return jobs, past, cmp.Or(err, a.CheckNamed(s.View, jobs))
}
