package health

import (
	"fmt"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/needs"
	"github.com/rota-scheduler/rota/transport/api"
)

// Cache keeps the results that are too expensive to compute for each check. The zero value is ready to use, and it
// is safe for concurrent use.
type Cache struct {
	needs needs.Cache

	mu sync.Mutex
	// recent holds the latest findings for alerts, by name.
	recent map[string]recentFinding
}

type recentFinding struct {
	api.Finding
	at model.Time
}

func (h *Health) cache() *Cache {
	if h.Cache == nil {
		h.Cache = new(Cache)
	}
	return h.Cache
}

func (h *Health) survey() *needs.Survey { return h.cache().needs.Survey(h.View, h.Now) }

// manyProblems is the number of problems from which a check is too expensive to repeat more than once a minute.
const manyProblems = 1000

// atMostEvery returns the result of find. For alerts, it reuses a result that is younger than the interval.
func (h *Health) atMostEvery(interval time.Duration, name string, find func() api.Finding) api.Finding {
	if !h.forAlerts {
		return find()
	}
	recent, known := h.Cache.recent[name]
	if interval != always && len(recent.Problems) > manyProblems {
		interval = max(interval, time.Minute)
	}
	if !known || h.Now.Sub(recent.at).Abs() >= interval {
		recent = recentFinding{find(), h.Now}
		h.Cache.recent[name] = recent
	}
	return recent.Finding
}

// Conditions returns the problems that are due for an alert once they have lasted, and the names of the nodes that report
// to the leader. It needs only View, Nodes and Now. With a Cache, the problems of jobs may be up to a minute old.
func (h *Health) Conditions() (found []model.Condition, reporting map[string]bool) {
	all := &Health{
		View: h.View, Now: h.Now, Nodes: h.Nodes, Waiting: h.Waiting, CalendarWarning: h.CalendarWarning, Cache: h.Cache,
		Overdue: api.DefaultOverdue, Limit: MaxListedProblems, forAlerts: true,
	}
	cache := all.cache()
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if cache.recent == nil {
		cache.recent = map[string]recentFinding{}
	}
	reporting = map[string]bool{}
	for i := range h.Nodes {
		n := &h.Nodes[i]
		if n.Measured != nil {
			reporting[n.Name] = true
		}
		if n.Voter {
			all.Peers = append(all.Peers, Peer{ID: n.ID, Name: n.Name, Voter: true, Reachable: n.Health == string(model.HealthOK)})
		}
	}
	for _, c := range all.checks() {
		if c.every == never {
			continue
		}
		problems := all.atMostEvery(c.every, c.name, func() api.Finding { return all.run(c) }).Problems
		for i := range problems {
			if p := &problems[i]; p.NeedsAlert(h.Now) {
				found = append(found, conditionOf(p))
			}
		}
	}
	return found, reporting
}

func conditionOf(p *api.Problem) model.Condition {
	cond := model.Condition{Event: model.EventOfProblem(p.Kind), Subject: p.Subject, Namespace: p.Namespace, Text: p.Text, Since: p.Since}
	if cond.Event != p.Kind {
		cond.Job, cond.Text = p.Job, model.Scope{p.Namespace}.HideHolders(p.Text)
		cond.Problem = &model.ProblemDetails{Kind: p.Kind, Severity: p.Severity, Namespace: p.Namespace, Node: p.Node, Affected: p.Affected, Fix: p.Fix}
	}
	return cond
}

// alertOfContact uses no relative time, because reminders repeat the text.
func alertOfContact(n *api.Node) string { return ", last heartbeat at " + n.LastContact.Seconds() }

// alertOfAwaitedNode names no job, because the receivers of all namespaces get the text.
func alertOfAwaitedNode(n *model.Node) string {
	return "node " + n.Name + " is unreachable, and a job is waiting for it with no time limit"
}

// alertOfReceiver omits the destination, because the receivers of the default namespace also get the text.
func alertOfReceiver(r *model.Receiver) string {
	return fmt.Sprintf("receiver %s (%s) has taken no message since %s: %s", r.Spec.Key(), r.Spec.Kind, r.FailingSince.Seconds(), r.LastError)
}
