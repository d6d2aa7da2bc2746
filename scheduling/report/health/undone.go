package health

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxUndoneRows bounds the rows of the ledger that checkUndone examines.
const maxUndoneRows = 200

// checkUndone counts, for each namespace, the scheduled times of the last day whose work is not done. It is information:
// the alerts for these times have been sent, and end with the next success of their jobs.
func (h *Health) checkUndone() api.Finding {
	day := model.Range{From: h.Now.Add(-model.Day), To: h.Now + 1}
	rows := h.View.Catalog().NewestFires(catalog.FireQuery{Jobs: h.Jobs, Range: day, Class: undone.Candidate}, maxUndoneRows+1)
	partial := len(rows) > maxUndoneRows
	byNamespace := map[string]*model.Undone{}
	for _, f := range rows[:min(len(rows), maxUndoneRows)] {
		if job := h.View.Job(f.JobKey()); job == nil || job.Deleting {
			continue
		}
		if byNamespace[f.Namespace] == nil {
			byNamespace[f.Namespace] = &model.Undone{}
		}
		undone.AddRow(byNamespace[f.Namespace], h.View, f)
	}
	var found []api.Problem
	for _, namespace := range slices.Sorted(maps.Keys(byNamespace)) {
		if u := byNamespace[namespace]; u.Count() > 0 {
			found = append(found, h.describeUndone(namespace, u, partial))
		}
	}
	ok := h.text("no scheduled time of the last 24 hours is left undone")
	if partial && len(found) == 0 {
		return api.Finding{Status: api.HealthInfo, Text: h.text("the latest %d failed or missed times need no further run; earlier ones were not examined", maxUndoneRows)}
	}
	f := wording{ok: ok, kind: model.ProblemWorkUndone, severity: model.SeverityInfo}.finding(found, 0)
	if len(found) > 1 {
		f.Text += h.text(" (further namespaces: %d)", len(found)-1)
	}
	return f
}

func (h *Health) describeUndone(namespace string, u *model.Undone, partial bool) api.Problem {
	p := api.Problem{Namespace: namespace, Subject: namespace, Since: u.From}
	count := h.text("%d", u.Count())
	if partial {
		count, u.From = h.text("at least %d", u.Count()), min(u.From, h.Now.Add(-model.Day))
	}
	p.Text = h.text("scheduled times of the last 24 hours whose work is not done in namespace %s: %s", namespace, count)
	selection := strings.TrimSpace(translation.ArgumentOf(model.JobKey{Namespace: namespace, Name: h.Jobs.Name}))
	p.Fix = h.text(`to list them and make up the work, run "%s"`, u.Command(selection))
	return p
}
