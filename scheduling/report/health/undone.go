package health

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
	"github.com/rota-scheduler/rota/transport/api"
)

// checkUndone stops reading the rows of a namespace after maxUndoneRows. After maxAllUndoneRows, it reads only the first rows
// of each further namespace, so that a large incident hides none.
const (
	maxUndoneRows    = 100
	maxAllUndoneRows = 500
)

// maxReplacedRuns bounds the archived runs that checkUndone reads after a restore.
const maxReplacedRuns = 5000

// undoneInNamespace holds the undone times of a namespace, and the number of rows that were read for them.
type undoneInNamespace struct {
	model.Undone
	rows int
}

// checkUndone counts, for each namespace, the scheduled times of the last day whose work is not done. It is information:
// the alerts for these times have been sent, and end with the next success of their jobs.
func (h *Health) checkUndone() api.Finding {
	byNamespace, rows := map[string]*undoneInNamespace{}, 0
	wanted := func(key model.JobKey) bool {
		if u := byNamespace[key.Namespace]; u != nil && (u.rows >= maxUndoneRows || rows >= maxAllUndoneRows) {
			u.Partial = true
			return false
		}
		job := h.View.Job(key)
		return job != nil && !job.Deleting
	}
	from := h.Now.Add(-model.Day)
	viewOf := h.viewsSince(from)
	for f := range h.View.Catalog().Mishaps(h.Jobs, from, wanted) {
		u := cmp.Or(byNamespace[f.Namespace], &undoneInNamespace{})
		byNamespace[f.Namespace] = u
		if v := viewOf(f.JobKey()); v != nil {
			undone.AddRow(&u.Undone, v, v.Fire(f.JobKey(), f.ScheduledAt))
		} else {
			u.Partial = true
		}
		u.rows++
		rows++
	}
	var found []api.Problem
	for _, namespace := range slices.Sorted(maps.Keys(byNamespace)) {
		if u := byNamespace[namespace]; u.Count() > 0 || u.Partial {
			found = append(found, h.describeUndone(namespace, &u.Undone))
		}
	}
	ok := h.text("no scheduled time of the last 24 hours is left undone")
	f := wording{ok: ok, kind: model.ProblemWorkUndone, severity: model.SeverityInfo}.finding(found, 0)
	if len(found) > 1 {
		f.Text += h.text(" (further namespaces: %d)", len(found)-1)
	}
	return f
}

// viewsSince returns a function that gives the view in which a heal would judge a job's times, so that work which was done between
// a backup and its restore counts. That function returns nil if there are too many such runs to read.
func (h *Health) viewsSince(from model.Time) func(model.JobKey) *fsm.View {
	views, room := map[model.JobKey]*fsm.View{}, maxReplacedRuns
	return func(job model.JobKey) *fsm.View {
		if h.WithReplacedRuns == nil {
			return h.View
		}
		if _, known := views[job]; !known && room >= 0 {
			v, read := h.WithReplacedRuns(job, from, room)
			if room -= read; room >= 0 {
				views[job] = v
			}
		}
		return views[job]
	}
}

func (h *Health) describeUndone(namespace string, u *model.Undone) api.Problem {
	p := api.Problem{Namespace: namespace, Subject: namespace, Since: u.From}
	count := strings.Join(u.Describe(h.text), h.text(", "))
	if u.Partial {
		count = h.text("at least %s", count)
	}
	if u.Count() == 0 {
		count = h.text("none of the latest failures, but there are too many to examine all")
	}
	p.Text = h.text("scheduled times of the last 24 hours whose work is not done in namespace %s: %s", namespace, count)
	selection := strings.Fields(translation.ArgumentOf(model.JobKey{Namespace: namespace, Name: h.Jobs.Name}))
	command := slices.Concat([]string{"rota", "heal"}, selection, []string{"--undone", "--since", "24h"})
	p.Fix = h.text(`to list them and make up the work, run "%s"`, strings.Join(command, " "))
	return p
}
