package events

import (
	"net/url"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// eventFilter chooses the events of a stream.
type eventFilter struct {
	kinds []string
	// namespace, job and run restrict the events that are about a job; empty: they do not.
	namespace, job, run string
	// plain: the client has chosen nothing. It may be older than filters, so it gets no reset, and no
	// deletion but that of a job.
	plain bool
}

func eventFilterOf(q url.Values, v *fsm.View) (f eventFilter, err error) {
	jobs, err := decode.ClusterSelectorOf(q)
	if err != nil {
		return f, err
	}
	f.namespace, f.job, f.run = jobs.Namespace, jobs.Name, q.Get("run")
	if err := model.CheckName(f.job); f.job != "" && err != nil {
		return f, respond.BadRequest("job: %s", err)
	}
	if f.run != "" {
		if f.run, err = lookup.FindRun(v, f.run); err != nil {
			return f, err
		}
	}
	if f.kinds, err = decode.ChoicesOf(q, "kinds", api.EventKinds()...); len(f.kinds) == 0 {
		f.kinds = []string{api.EventRun, api.EventFire, api.EventJob}
		if f.plain = f.namespace+f.job+f.run == ""; f.plain {
			f.kinds = append(f.kinds, api.EventNode)
		}
	}
	return f, err
}

// subject names the row that an event is about.
type subject struct {
	kind string
	job  model.JobKey
	run  string
	// The rest of its key is one of these.
	name string
	at   model.Time
	seq  uint64
}

func eventOf(c fsm.RowChange) (e api.Event, s subject) {
	switch row := c.Row.(type) {
	case *model.Run:
		e.Run, s = row, subject{kind: api.EventRun, job: row.JobKey(), run: row.ID}
	case *model.Fire:
		e.Fire, s = row, subject{kind: api.EventFire, job: row.JobKey(), run: row.RunID, at: row.ScheduledAt}
	case *model.Job:
		e.Job, s = row, subject{kind: api.EventJob, job: row.Key()}
	case *model.Node:
		e.Node, s = row, subject{kind: api.EventNode, name: row.ID}
	case *model.Pool:
		e.Pool, s = row, subject{kind: api.EventPool, name: row.Name}
	case *model.Notification:
		e.Notification, s = row, subject{kind: api.EventNotification, job: row.JobKey(), run: row.RunID, seq: row.Seq}
	case *model.AuditRow:
		e.Audit, s = row, subject{kind: api.EventAudit, seq: row.Seq}
	}
	e.Index, e.Kind, e.Deleted = c.Index, s.kind, c.Removed
	return e, s
}

func (f *eventFilter) wants(s subject, deleted bool) bool {
	switch {
	case !slices.Contains(f.kinds, s.kind), f.plain && deleted && s.kind != api.EventJob:
		return false
	case s.job == model.JobKey{}:
		return true
	}
	return (f.namespace == "" || f.namespace == s.job.Namespace) && (f.job == "" || f.job == s.job.Name) && (f.run == "" || f.run == s.run)
}

// events returns the chosen events, of each row the last.
func (f *eventFilter) events(rows []fsm.RowChange) (events []api.Event) {
	seen := map[subject]bool{}
	for _, c := range slices.Backward(rows) {
		e, s := eventOf(c)
		if seen[s] || !f.wants(s, false) {
			continue
		}
		if seen[s] = true; f.wants(s, e.Deleted) {
			events = append(events, e)
		}
	}
	slices.Reverse(events)
	return events
}
