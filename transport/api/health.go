package api

import (
	"context"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Health statuses of a cluster or of a single finding.
const (
	HealthOK = "ok"
	// HealthInfo marks a finding that is informational and not a problem. It is never the status of a cluster.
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
	CheckWaiting   = "waiting"
	CheckReceivers = "receivers"
	CheckCalendars = "calendars"
	CheckExecutors = "executors"
	CheckScaling   = "scaling"
	CheckOutage    = "outage"
)

// OptionalChecks returns the checks that may be skipped: all but CheckLeader.
func OptionalChecks() []string {
	return []string{
		CheckNodes, CheckStarts, CheckQuorum, CheckRegions, CheckState, CheckClocks, CheckDisks, CheckBackups, CheckUpgrade,
		CheckPauses, CheckFailing, CheckMissed, CheckWaiting, CheckReceivers, CheckCalendars, CheckScaling, CheckOutage,
		CheckLogWrite, CheckElections, CheckTimings, CheckQuotas, CheckCopies, CheckExecutors,
	}
}

// DefaultOverdue is how long a run may wait before the health check reports it.
const DefaultOverdue = 5 * time.Minute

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
	// Status is the result of the check: ok, info, degraded or down.
	Status string `json:"status"`
	// Text is a one-line description of the result that includes the first problem.
	Text string `json:"text"`
	// Advice suggests the next step for an operator.
	Advice string `json:"advice,omitempty"`
	// Count is the total number of problems that the check found.
	Count int `json:"count"`
	// Problems lists the first five problems.
	Problems []Problem `json:"problems,omitempty"`
}

// Problem describes a problem with one node, job, run or receiver.
type Problem struct {
	// Text is a description of the problem.
	Text string `json:"text"`
	// Node is the name of the affected node, if any.
	Node string `json:"node,omitempty"`
	// Namespace is the namespace of the affected job or receiver, if any.
	Namespace string `json:"namespace,omitempty"`
	// Job is the name of the affected job, if any.
	Job string `json:"job,omitempty"`
	// RunID is the ID of the affected run, if any.
	RunID string `json:"run_id,omitempty"`
	// Since is the time at which the problem began, if it is known.
	Since model.Time `json:"since,omitzero"`
	// Cause is the cause of the problem, if it is known.
	Cause *model.Cause `json:"cause,omitempty"`
}

// HealthQuery selects what the health check covers.
type HealthQuery struct {
	// Jobs restricts the checks of jobs, runs and receivers. An empty namespace means all namespaces.
	Jobs Selection
	// Skip lists the checks to omit, which must be among OptionalChecks.
	Skip []string
	// Overdue is how long a run may wait; 0 means DefaultOverdue.
	Overdue time.Duration
}

// ClusterHealth checks the cluster. An agent responds even without a leader: within a second on a LAN, and within
// three seconds across regions.
func (c *Client) ClusterHealth(ctx context.Context, query HealthQuery) (ClusterHealth, error) {
	q := query.Jobs.query("skip", strings.Join(query.Skip, ","))
	if query.Overdue != 0 {
		q.Set("overdue", query.Overdue.String())
	}
	return readOne[ClusterHealth](ctx, c, "/v1/health", q, Read{})
}
