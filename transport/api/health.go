package api

import (
	"context"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Statuses of a cluster, and of a finding.
const (
	HealthOK = "ok"
	// HealthInfo is of findings alone: worth knowing, and no problem.
	HealthInfo     = "info"
	HealthDegraded = "degraded"
	// HealthDown: nothing new starts.
	HealthDown = "down"
)

// Checks of the cluster's health.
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
	CheckScaling   = "scaling"
	CheckOutage    = "outage"
)

// OptionalChecks returns the checks that may be skipped: all but CheckLeader.
func OptionalChecks() []string {
	return []string{
		CheckNodes, CheckStarts, CheckQuorum, CheckRegions, CheckState, CheckClocks, CheckDisks, CheckBackups, CheckUpgrade,
		CheckPauses, CheckFailing, CheckMissed, CheckWaiting, CheckReceivers, CheckCalendars, CheckScaling, CheckOutage,
		CheckLogWrite, CheckElections, CheckTimings, CheckQuotas, CheckCopies,
	}
}

// DefaultOverdue is how long a run may wait before that is a problem.
const DefaultOverdue = 5 * time.Minute

// ClusterHealth is the answer of GET /v1/health. Its HTTP status is 200 however the cluster is.
type ClusterHealth struct {
	// Status is ok, degraded or down: the worst of the findings.
	Status string `json:"status"`
	// Summary is one line, with the first problem if there is one.
	Summary string `json:"summary"`
	// Node is the name of the node that answers, Leader that of the one that leads.
	Node   string `json:"node,omitempty"`
	Leader string `json:"leader,omitempty"`
	Quorum Quorum `json:"quorum"`
	// Findings has one for each check that could be made: the worst first, and causes before their effects.
	Findings []Finding `json:"findings"`
}

// Quorum counts the nodes that vote.
type Quorum struct {
	Voters    int `json:"voters"`
	Reachable int `json:"reachable"`
	Needed    int `json:"needed"`
	// MayFail is how many more of them the cluster can lose.
	MayFail int `json:"may_fail"`
}

// Finding is the result of a check.
type Finding struct {
	// Check is the name of the check, such as leader, nodes, quorum, regions, upgrade or failing.
	Check string `json:"check"`
	// Status is ok, info, degraded or down.
	Status string `json:"status"`
	// Text is one line, with the first of the problems.
	Text string `json:"text"`
	// Advice is what to do next.
	Advice string `json:"advice,omitempty"`
	// Count is how many problems there are. Problems has the first five.
	Count    int       `json:"count"`
	Problems []Problem `json:"problems,omitempty"`
}

// Problem is what is wrong with one node, job, run or receiver.
type Problem struct {
	Text      string       `json:"text"`
	Node      string       `json:"node,omitempty"`
	Namespace string       `json:"namespace,omitempty"`
	Job       string       `json:"job,omitempty"`
	RunID     string       `json:"run_id,omitempty"`
	Since     model.Time   `json:"since,omitzero"`
	Cause     *model.Cause `json:"cause,omitempty"`
}

// HealthQuery chooses what is checked.
type HealthQuery struct {
	// Jobs restricts the checks of jobs, runs and receivers. Without a namespace it means all.
	Jobs Selection
	// Skip has some of OptionalChecks.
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
