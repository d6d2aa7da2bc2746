package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxProblems is the default of Health.Limit.
	maxProblems = 5
	// MaxListedProblems is the value of Health.Limit for readers that need all problems.
	MaxListedProblems = 10_000
)

// Health is what the health of a cluster is judged by.
type Health struct {
	View *fsm.View
	Now  model.Time
	// Self and Leader are names of nodes. Leader is empty if none is known.
	Self, Leader string
	// Leaderless is for how long none has been known. Outside is why this node is in no cluster, if so.
	Leaderless time.Duration
	Outside    string
	// Blocked is the reason why an incomplete upgrade keeps jobs from running, if it does.
	Blocked string
	// Behind: the view may be of long ago, since this node has just started.
	Behind bool
	Nodes  []api.Node
	Peers  []Peer
	// Waiting returns what a shard waits for.
	Waiting func(*model.Shard) string
	// WithReplacedRuns is the method of report.State with that name, for View. It may be nil.
	WithReplacedRuns func(job model.JobKey, from model.Time, limit int) (*fsm.View, int)
	// SignInGroups are the groups of the server's oidc block.
	SignInGroups []string
	// CalendarWarning returns what a calendar lacks; "" if nothing.
	CalendarWarning func(*model.WorkCalendar, time.Time) string

	// Jobs, Skip and Overdue are those of api.HealthQuery.
	Jobs    model.Selector
	Skip    []string
	Overdue time.Duration
	// Language is "zh" for results in Simplified Chinese. Any other value means English.
	Language string
	// Limit is the number of problems that each finding lists. The default is five.
	Limit int
	// Cache keeps results for later checks. It may be nil.
	Cache *Cache

	// forAlerts is true while conditions are computed. Alerts need no information, group workers themselves, and must not
	// quote output.
	forAlerts bool
}

// Peer is a member of Raft's configuration, which a node knows before it has any state.
type Peer struct {
	// Name is its address if no name is known.
	ID, Name string
	Voter    bool
	// Reachable: it has answered this node just now.
	Reachable bool
	// Backups is nil if it has not reported them.
	Backups *PeerBackups
}

// PeerBackups is what a node reports of the backups that it writes by itself.
type PeerBackups struct {
	Configured bool `json:"configured"`
	// Last is the time of its newest good one.
	Last model.Time `json:"last,omitzero"`
}

// Check makes the checks for which there are facts.
func (h *Health) Check() api.ClusterHealth {
	result := api.ClusterHealth{Status: api.HealthOK, Node: h.Self, Leader: h.Leader, Quorum: h.quorum()}
	for _, c := range h.checks() {
		f := h.run(c)
		if h.Leader == "" && c.name != api.CheckLeader {
			h.markOutdated(&f)
		}
		result.Findings = append(result.Findings, f)
	}
	h.summarise(&result)
	return result
}

// markOutdated qualifies a finding of a node that has no leader. Its state ends at its last contact with one, so it cannot
// tell that nothing is wrong: scheduled times are being missed, or other servers have continued without it.
func (h *Health) markOutdated(f *api.Finding) {
	if f.Status == api.HealthOK {
		f.Status, f.Text = api.HealthInfo, h.text("unknown while this node has no leader")
		return
	}
	f.Text += h.text(" (according to the last state that this node received from a leader)")
}

// ProblemsOf returns the problems that affect a job, the most severe first.
func (h *Health) ProblemsOf(job model.JobKey) (found []api.Problem) {
	one := *h
	one.Jobs = model.Selector{Namespace: job.Namespace, Name: job.Name}
	for _, c := range one.checks() {
		if !c.ofJobs {
			continue
		}
		for _, p := range one.run(c).Problems {
			if p.Job == job.Name {
				found = append(found, p)
			}
		}
	}
	sortBySeverity(found)
	return found
}

// summarise sorts the worst finding first, and derives the status and the summary from that finding.
func (h *Health) summarise(result *api.ClusterHealth) {
	order := append(model.Severities(), api.HealthOK)
	slices.SortStableFunc(result.Findings, func(a, b api.Finding) int {
		return cmp.Compare(slices.Index(order, a.Severity()), slices.Index(order, b.Severity()))
	})
	worst := result.Findings[0]
	if worst.Count == 0 {
		result.Summary = h.text("%s is the leader", result.Leader) + h.text("; ") + h.describeQuorum(result.Quorum)
		return
	}
	result.Summary = worst.Text
	if worst.Severity() == model.SeverityWarning {
		result.Summary = h.text("warning: %s", worst.Text)
	}
	if worst.Status != api.HealthInfo { // information does not make the cluster unhealthy
		result.Status = worst.Status
	}
	joint := h.text("; also: ")
	for _, f := range result.Findings[1:] {
		if f.Count > 0 && (f.Status != api.HealthInfo || worst.Status == api.HealthInfo) {
			result.Summary, joint = result.Summary+joint+f.Check, h.text(", ")
		}
	}
}

// age returns how long ago a time was, in whole seconds.
func (h *Health) age(t model.Time) time.Duration { return max(h.Now.Sub(t), 0).Round(time.Second) }
