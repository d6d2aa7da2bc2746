package api

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Health statuses of a cluster or of a single finding.
const (
	HealthOK = "ok"
	// HealthInfo marks a finding that is information or an advance warning. It is never the status of a cluster.
	HealthInfo     = "info"
	HealthDegraded = "degraded"
	// HealthDown means that no new work can start.
	HealthDown = "down"
)

// Names of the health checks.
const (
	CheckLeader    = "leader"
	CheckNodes     = "nodes"
	CheckStarts    = "starts"
	CheckQuorum    = "quorum"
	CheckRegions   = "regions"
	CheckState     = "state"
	CheckClocks    = "clocks"
	CheckDisks     = "disks"
	CheckCopies    = "copies"
	CheckLogWrite  = "log_write"
	CheckElections = "elections"
	CheckTimings   = "timings"
	CheckBackups   = "backups"
	CheckUpgrade   = "upgrade"
	CheckPauses    = "pauses"
	CheckQuotas    = "quotas"
	CheckFailing   = "failing"
	CheckMissed    = "missed"
	CheckUndone    = "undone"
	CheckWaiting   = "waiting"
	CheckReceivers = "receivers"
	CheckCalendars = "calendars"
	CheckExecutors = "executors"
	CheckScaling   = "scaling"
	CheckOutage    = "outage"
	CheckAgents    = "agents"
	CheckTriggers  = "triggers"
	CheckExpiry    = "expiry"
	CheckNeeds     = "needs"
	CheckRuns      = "runs"
	CheckSchedules = "schedules"
)

// OptionalChecks returns the checks that may be skipped: all but CheckLeader.
func OptionalChecks() []string {
	return []string{
		CheckNodes, CheckStarts, CheckQuorum, CheckRegions, CheckState, CheckClocks, CheckDisks, CheckBackups, CheckUpgrade,
		CheckPauses, CheckFailing, CheckMissed, CheckWaiting, CheckReceivers, CheckCalendars, CheckScaling, CheckOutage,
		CheckLogWrite, CheckElections, CheckTimings, CheckQuotas, CheckCopies, CheckExecutors,
		CheckAgents, CheckTriggers, CheckExpiry, CheckNeeds, CheckRuns, CheckSchedules, CheckUndone,
	}
}

// DefaultOverdue is how long a run may wait before the health check reports it.
const DefaultOverdue = 5 * time.Minute

// MaxHealthLimit is the maximum of HealthQuery.Limit.
const MaxHealthLimit = 1000

// ClusterHealth is the result of the health checks of the cluster. The HTTP status is 200 even if the cluster is
// unhealthy.
type ClusterHealth struct {
	// Status is the overall result, which follows the worst finding: ok, degraded or down.
	Status string `json:"status"`
	// Summary is a one-line summary that includes the first problem, if there is one.
	Summary string `json:"summary"`
	// Node is the name of the responding node.
	Node string `json:"node,omitempty"`
	// Leader is the name of the leader. It is omitted if no leader is known.
	Leader string `json:"leader,omitempty"`
	// Quorum counts the voting servers.
	Quorum Quorum `json:"quorum"`
	// Findings lists the result of each check that could be made. The worst come first, and causes precede their
	// effects.
	Findings []Finding `json:"findings"`
}

// Quorum counts the servers that vote in Raft.
type Quorum struct {
	// Voters is the number of voting servers.
	Voters int `json:"voters"`
	// Reachable is the number of voting servers that are reachable.
	Reachable int `json:"reachable"`
	// Needed is the number of voting servers that form a majority.
	Needed int `json:"needed"`
	// MayFail is the number of further voting servers that the cluster can lose without losing its majority.
	MayFail int `json:"may_fail"`
}

// Finding is the result of one health check.
type Finding struct {
	// Check is the name of the check, such as leader, nodes, quorum, regions, upgrade or failing.
	Check string `json:"check"`
	// Status is the result of the check: ok, info, degraded or down. A check with only warnings has the status info.
	Status string `json:"status"`
	// Text is a one-line description of the result that includes the first problem.
	Text string `json:"text"`
	// Advice suggests the next step for an operator.
	Advice string `json:"advice,omitempty"`
	// Count is the total number of problems that the check found. Intended waits and the pauses of single jobs do not
	// count until they are overdue.
	Count int `json:"count"`
	// Problems lists the first problems, the most severe first. By default there are at most five.
	Problems []Problem `json:"problems,omitempty"`
	// Omitted is the number of problems that are not listed.
	Omitted int `json:"omitted,omitempty"`
}

// Severity returns the severity of the finding's worst problem, or its status if it has no problems.
func (f *Finding) Severity() string {
	if len(f.Problems) == 0 {
		return f.Status
	}
	return f.Problems[0].Severity
}

// Problem describes something that stops work, or that will stop it. Health checks, explanations, metrics and alerts
// all report the same problems.
type Problem struct {
	// Text is a description of the problem.
	Text string `json:"text"`
	// Node is the name of the affected node, if any.
	Node string `json:"node,omitempty"`
	// Namespace is the namespace of the affected object, if any. It is "*" for a problem of the cluster that isolated
	// tokens do not see.
	Namespace string `json:"namespace,omitempty"`
	// Job is the name of the affected job, if any.
	Job string `json:"job,omitempty"`
	// RunID is the ID of the affected run, if any.
	RunID string `json:"run_id,omitempty"`
	// Since is the time at which the problem began, or at which the leader first saw it. It may be omitted for information,
	// and for a problem that has not yet lasted long enough for an alert.
	Since model.Time `json:"since,omitzero"`
	// Cause is the cause of the problem, if it is known.
	Cause *model.Cause `json:"cause,omitempty"`
	// Kind identifies the problem for programs, such as node_lost or no_secret. Later versions add kinds.
	Kind string `json:"kind,omitempty"`
	// Subject names the object that has the problem, such as a node, a job or a secret. It is omitted for the whole cluster.
	Subject string `json:"subject,omitempty"`
	// Severity is down, degraded, warning (an advance warning) or info (an intended state).
	Severity string `json:"severity,omitempty"`
	// Fix suggests what to do.
	Fix string `json:"fix,omitempty"`
	// Question is the message of a task that waits for approval.
	Question string `json:"question,omitempty"`
	// Affected lists the jobs that depend on the subject, if any. The field job is then the first of them.
	Affected *model.AffectedJobs `json:"affected,omitempty"`
	// OverdueAt is the time at which an intended or temporary state becomes overdue. Receivers get no alert before then.
	OverdueAt model.Time `json:"overdue_at,omitzero"`
	// SilencedUntil is the end of the silence that covers the only affected job, or the node.
	SilencedUntil model.Time `json:"silenced_until,omitzero"`
}

// NeedsAlert reports whether the problem is more than information, and is overdue if it is intended.
func (p *Problem) NeedsAlert(now model.Time) bool {
	return p.Severity != model.SeverityInfo && p.OverdueAt <= now
}

// HealthQuery selects what the health check covers.
type HealthQuery struct {
	// Jobs restricts the checks of jobs, runs and receivers. An empty namespace means all namespaces.
	Jobs Selection
	// Skip lists the checks to omit, which must be among OptionalChecks.
	Skip []string
	// Overdue is how long a run may wait; 0 means DefaultOverdue.
	Overdue time.Duration
	// Limit is the number of problems that each finding lists, up to MaxHealthLimit; 0 means five.
	Limit int
}

// ClusterHealth checks the cluster. An agent responds even without a leader: within a second on a LAN, and within
// three seconds across regions.
func (c *Client) ClusterHealth(ctx context.Context, query HealthQuery) (ClusterHealth, error) {
	q := query.Jobs.query("skip", strings.Join(query.Skip, ","))
	if query.Overdue != 0 {
		q.Set("overdue", query.Overdue.String())
	}
	if query.Limit != 0 {
		q.Set("limit", strconv.Itoa(query.Limit))
	}
	return readOne[ClusterHealth](ctx, c, "/v1/health", q, Read{})
}
