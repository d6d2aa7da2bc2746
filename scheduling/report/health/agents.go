package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// An agent is in a crash loop after loopCrashes crashes within loopWindow.
	loopCrashes = 3
	loopWindow  = model.Duration(time.Hour)
	// minStable is the shortest time for which an agent must then stay up.
	minStable = model.Duration(5 * time.Minute)
	// namedNodes is the number of nodes that a problem names.
	namedNodes = 3
)

// checkAgents reports crash loops, and the lasting errors of agents that concern no job.
func (h *Health) checkAgents() api.Finding {
	c := h.collector()
	for i := range h.Nodes {
		n := &h.Nodes[i]
		crashes := h.crashLoop(n.Crashes)
		if crashes == nil {
			continue
		}
		c.add(model.SeverityDegraded, func() api.Problem {
			return api.Problem{
				Kind: model.ProblemCrashLoop, Node: n.Name, Since: crashes[0],
				Text: h.text("the agent of node %s has crashed or been killed %d times since %s", n.Name, len(crashes), crashes[0].Seconds()),
				Fix:  h.text(`read the agent's log and the kernel's log on that machine; "rota events" lists the restarts`),
			}
		})
	}
	h.addNodeErrors(c, func(e *model.NodeError) bool { return e.Job == "" })
	return c.finding(h.text("no agent reports an error or keeps crashing"))
}

// crashLoop returns the recent crashes of an agent that keeps crashing, or nil. The loop ends when the agent has stayed
// up for as long as its last crashes took together.
func (h *Health) crashLoop(crashes []model.Time) []model.Time {
	if len(crashes) < loopCrashes {
		return nil
	}
	last := crashes[len(crashes)-1]
	took := model.Duration(last.Sub(crashes[len(crashes)-loopCrashes]))
	if took > loopWindow || h.Now >= last.Add(max(took, minStable)) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(crashes), func(t model.Time) bool { return t < last.Add(-loopWindow) })
}

// checkTriggers reports the lasting errors that keep schedules, triggers and callers from starting runs.
func (h *Health) checkTriggers() api.Finding {
	c, chosen := h.collector(), scan.JobChooser(h.View, h.Jobs)
	h.addNodeErrors(c, func(e *model.NodeError) bool {
		job := h.View.Job(model.JobKey{Namespace: e.Namespace, Name: e.Job})
		return job != nil && !job.Idle() && !job.Deleting && chosen(job.Key())
	})
	return c.finding(h.text("no schedule or trigger reports an error"))
}

// sharedError is an error that some nodes report for the same subject.
type sharedError struct {
	model.NodeError
	nodes []string
}

// addNodeErrors adds the wanted errors of all nodes. An error that several nodes have is one problem.
func (h *Health) addNodeErrors(c *collector, wanted func(*model.NodeError) bool) {
	var all []*sharedError
	byKey := map[[4]string]*sharedError{}
	for i := range h.Nodes {
		for _, e := range h.Nodes[i].Measured.Errors() {
			if !wanted(&e) {
				continue
			}
			key := [4]string{e.Kind, e.Namespace, e.Job, e.Subject}
			if byKey[key] == nil {
				byKey[key] = &sharedError{NodeError: e}
				all = append(all, byKey[key])
			}
			shared := byKey[key]
			shared.nodes, shared.Since = append(shared.nodes, h.Nodes[i].Name), min(shared.Since, e.Since)
		}
	}
	for _, e := range all {
		severity := model.SeverityDegraded
		if e.Kind == model.NodeErrorArchiveGap {
			severity = model.SeverityWarning
		}
		c.add(severity, func() api.Problem { return h.describeNodeError(e) })
	}
}

func (h *Health) describeNodeError(e *sharedError) api.Problem {
	p := api.Problem{
		Kind: e.Kind, Namespace: e.Namespace, Job: e.Job, Subject: cmp.Or(e.Subject, e.Kind), Node: onlyOne(e.nodes), Since: e.Since,
		Text: h.text("node %s: %s", e.nodes[0], e.Message()), Fix: e.Fix,
	}
	if e.Job != "" {
		p.Subject = strings.TrimSpace(e.Job + " " + e.Subject)
		p.Text = h.text("job %s on %s", model.JobKey{Namespace: e.Namespace, Name: e.Job}, p.Text)
	}
	if len(e.nodes) > 1 {
		p.Text += h.text("; this also fails on %s", model.Few(e.nodes[1:], namedNodes))
	}
	if e.More > 0 && !h.forAlerts { // it counts the errors of all namespaces
		p.Text += h.text("; the node has %d more errors of this kind", e.More)
	}
	if e.Kind == model.NodeErrorWorkerRefused { // it names a join token
		p.Namespace = model.AllNamespaces
	}
	return p
}

// onlyOne returns the element of a list that has exactly one, and otherwise "".
func onlyOne(names []string) string {
	if len(names) != 1 {
		return ""
	}
	return names[0]
}
