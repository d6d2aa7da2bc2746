package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// intendedFor is how long a drain, a bulk pause without an end, or a wait for a person may last before it is overdue.
	intendedFor = model.Day
	// maxSubject limits the subject of a problem, in bytes.
	maxSubject = 400
)

// wording holds the messages of a check, already translated, and the defaults for its problems.
type wording struct {
	// ok is the message if there are no problems. If there are several, many is the format for their number and the
	// message of the first problem.
	ok, many string
	// kind, severity and advice apply to the problems that have none. The default severity is degraded.
	kind, severity, advice string
}

// finding returns the result of a check that has found count problems, of which the first are given.
func (w wording) finding(problems []api.Problem, count int) api.Finding {
	if len(problems) == 0 {
		return api.Finding{Status: api.HealthOK, Text: w.ok}
	}
	for i := range problems {
		p := &problems[i]
		p.Kind, p.Severity, p.Fix = cmp.Or(p.Kind, w.kind), cmp.Or(p.Severity, w.severity, model.SeverityDegraded), cmp.Or(p.Fix, w.advice)
	}
	sortBySeverity(problems)
	worst := &problems[0]
	f := api.Finding{Status: worst.Severity, Text: worst.Text, Advice: worst.Fix, Count: count, Problems: problems}
	if worst.Severity == model.SeverityWarning {
		f.Status = api.HealthInfo
	}
	if count > 1 {
		f.Text = fmt.Sprintf(cmp.Or(w.many, "%d; %s"), count, f.Text)
	}
	return f
}

// ofFirst is like finding for a check that has described only the first of its problems.
func (w wording) ofFirst(problems []api.Problem, count int) api.Finding {
	f := w.finding(problems, count)
	f.Omitted = max(count-len(problems), 0)
	return f
}

func sortBySeverity(problems []api.Problem) {
	order := model.Severities()
	slices.SortStableFunc(problems, func(a, b api.Problem) int {
		return cmp.Compare(slices.Index(order, a.Severity), slices.Index(order, b.Severity))
	})
}

// collector counts the problems of a check, and describes only those that may be listed.
type collector struct {
	*Health
	found  []api.Problem
	counts map[string]int // by severity
}

func (h *Health) collector() *collector { return &collector{Health: h, counts: map[string]int{}} }

func (c *collector) add(severity string, describe func() api.Problem) {
	c.counts[severity]++
	if c.counts[severity] > c.limit() || c.forAlerts && severity == model.SeverityInfo {
		return
	}
	p := describe()
	p.Severity = severity
	c.found = append(c.found, p)
}

// finding returns the result of the check. ok is its message if there are no problems.
func (c *collector) finding(ok string) api.Finding {
	count := c.counts[model.SeverityDegraded] + c.counts[model.SeverityWarning]
	f := wording{ok: ok, many: c.format("%d problems; %s")}.finding(c.found, count)
	f.Omitted = count + c.counts[model.SeverityInfo] - len(c.found)
	return f
}

func (h *Health) limit() int { return cmp.Or(h.Limit, maxProblems) }

// onceOverdue returns the given severity from overdueAt on, and info before then. An unset time is never reached.
func (h *Health) onceOverdue(severity string, overdueAt model.Time) string {
	if overdueAt == 0 || h.Now < overdueAt {
		return model.SeverityInfo
	}
	return severity
}

// complete sets the fields of a problem that follow from its other fields and from the state.
func (h *Health) complete(p *api.Problem) {
	p.Subject = model.ClipWhole(strings.ReplaceAll(cmp.Or(p.Subject, p.Job, p.Node), "\x00", ""), maxSubject)
	if p.Affected != nil {
		p.Job = p.Affected.Names[0]
	}
	if h.forAlerts {
		return
	}
	p.Affected = p.Affected.Limited(model.MaxCauseItems)
	if p.Since == 0 {
		if recorded := h.View.Problem(new(conditionOf(p)).Key()); recorded != nil {
			p.Since = recorded.Since
		}
	}
	if s := h.silenceOf(p); s != nil {
		p.SilencedUntil = s.EndsAt
	}
}

func (h *Health) silenceOf(p *api.Problem) *model.Silence {
	switch {
	case p.Affected != nil && p.Affected.Count > 1:
	case p.Job != "":
		return h.View.SilenceOfJob(model.JobKey{Namespace: p.Namespace, Name: p.Job}, h.Now)
	case p.Node != "":
		return h.View.SilenceOfNode(p.Node, h.Now)
	}
	return nil
}

// shows reports whether the reader may see a namespace, and has asked about it.
func (h *Health) shows(namespace string) bool {
	return h.View.Scope().Has(namespace) && namespace == cmp.Or(h.Jobs.Namespace, namespace)
}

// affected returns those of some jobs that the reader has asked about, or nil if there are none. names must be sorted.
func (h *Health) affected(namespace string, names []string) *model.AffectedJobs {
	if !h.shows(namespace) {
		return nil
	}
	if h.Jobs.Name != "" {
		i, found := slices.BinarySearch(names, h.Jobs.Name)
		if !found {
			return nil
		}
		names = names[i : i+1]
	}
	if h.Jobs.Text != "" || len(h.Jobs.Labels) > 0 {
		chosen := scan.JobChooser(h.View, h.Jobs)
		names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !chosen(model.JobKey{Namespace: namespace, Name: name}) })
	}
	if len(names) == 0 {
		return nil
	}
	return &model.AffectedJobs{Count: len(names), Names: names}
}

// nameJobs names the first affected job, and counts the others.
func (h *Health) nameJobs(namespace string, jobs *model.AffectedJobs) string {
	key := model.JobKey{Namespace: namespace, Name: jobs.Names[0]}
	if jobs.Count == 1 {
		return h.text("job %s", key)
	}
	return h.text("job %s and %d more", key, jobs.Count-1)
}
