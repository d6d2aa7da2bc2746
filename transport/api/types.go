package api

import (
	"encoding/json"

	"github.com/rota-scheduler/rota/fsm/model"
)

// List is the answer of every listing.
type List[T any] struct {
	Items         []T    `json:"items"`
	NextPageToken string `json:"next_page_token,omitempty"`
	// Index is the log index that the answer is as new as.
	Index uint64 `json:"index"`
}

// Job is a job with what a person wants to see of it at a glance.
type Job struct {
	model.Job
	Description string            `json:"description,omitempty"`
	Labels      map[string]string `json:"labels,omitempty"`
	// Schedules describes each schedule block: its expression and its zone.
	Schedules []string `json:"schedules"`
	// After names the jobs whose successes start a run.
	After []string `json:"after,omitempty"`
	// AfterWhen is any or same_day if it is not all of them.
	AfterWhen string `json:"after_when,omitempty"`
	// Triggers describes each trigger block: its kind, and its path.
	Triggers []string `json:"triggers,omitempty"`
	// FollowedBy names the jobs that run after this one. It is only in the answer for a
	// single job.
	FollowedBy []string `json:"followed_by,omitempty"`
	// UsedBy names the other jobs with a task that calls this job or waits for it. It is only set if used_by is requested.
	UsedBy []string `json:"used_by,omitempty"`
	// Delayed counts the runs that were requested for a later time, and NextDelayed is the earliest of them.
	Delayed     int        `json:"delayed,omitempty"`
	NextDelayed *model.Run `json:"next_delayed,omitempty"`
	// Next is when a schedule starts the job next; unset if none does.
	Next model.Time `json:"next"`
	// LastRun is the newest run that is not delayed. It may be a scheduled run whose time has not come yet.
	LastRun *model.Run `json:"last_run,omitempty"`
	// Running counts the runs that have started and not ended.
	Running int `json:"running"`
	// Waiting counts the runs that are late and have not started.
	Waiting int `json:"waiting,omitempty"`
	// LastEnded is the run that ended last. While the job is failing, successes for older times are ignored.
	LastEnded *model.Run `json:"last_ended,omitempty"`
	// Stats counts the outcomes of the job's fires.
	Stats *model.JobStats `json:"stats,omitempty"`
	// Silence is the active silence that holds back the job's alerts. Of several, it is the last to end.
	Silence *model.Silence `json:"silence,omitempty"`
	// Spec is only in the answer for a single job.
	Spec *model.JobSpec `json:"spec,omitempty"`
	// CurrentVersion is set where the answer shows an older version: that one is
	// never due.
	CurrentVersion uint64 `json:"current_version,omitempty"`
}

// Run is a run with its tasks.
type Run struct {
	model.Run
	Tasks []Task `json:"tasks,omitempty"`
	// BindingPause is the binding pause that keeps a pending run from starting.
	BindingPause *model.Pause `json:"binding_pause,omitempty"`
	// ConditionEnded lists the runs in the condition of a pending run that have already ended.
	ConditionEnded []string `json:"condition_ended,omitempty"`
	// Time is the value of run.time, and Timezone the zone in which the run's tasks see it; empty means UTC.
	Time     model.Time `json:"run_time,omitzero"`
	Timezone string     `json:"timezone,omitempty"`
	// WorkspaceNode is the name of the node that has the run's workspace.
	WorkspaceNode string `json:"workspace_node,omitempty"`
	// CurrentVersion is the job's current version, if the run has another one.
	CurrentVersion uint64 `json:"current_version,omitempty"`
}

// Task is a task of a run with its shards.
type Task struct {
	model.RunTask
	DependsOn []string `json:"depends_on,omitempty"`
	// WaitDriver is job, wait or approval if the task has one of these drivers. Such a task needs no node and has no log.
	WaitDriver string `json:"wait_driver,omitempty"`
	// Running counts the shards that run right now.
	Running int     `json:"running"`
	Items   []Shard `json:"items,omitempty"`
}

// Shard is a shard with the name of the node that holds or held it.
type Shard struct {
	model.Shard
	NodeName string `json:"node_name,omitempty"`
	// Waiting says, as far as the answering node can tell, what a shard that does
	// not get on waits for.
	Waiting string `json:"waiting,omitempty"`
	// Progress is the latest progress that the running attempt has reported. A change does not end a blocking query.
	Progress *model.Progress `json:"progress,omitempty"`
}

// Node is a node with what the answering node and the leader know of its health.
type Node struct {
	model.Node
	// Leader, Voter: its part in the Raft group.
	Leader bool `json:"leader"`
	Voter  bool `json:"voter"`
	// SetStatus is the status that was set last. The field status is what the node
	// is right now: suspect or down where a node in use is out of reach.
	SetStatus model.NodeStatus `json:"set_status"`
	// Health is ok, suspect or down, by the leader's own contact with the node.
	Health string `json:"health"`
	// Gossip is what the answering node's gossip says: alive, suspect, failed
	// or left; empty if it does not know the node.
	Gossip string `json:"gossip,omitempty"`
	// Namesakes are the HTTP addresses of other live nodes with the same name: they
	// are refused until they get another, as far as the answering node knows.
	Namesakes []string `json:"namesakes,omitempty"`
	// Running and Armed count the attempts that the node holds.
	Running int `json:"running"`
	Armed   int `json:"armed"`
	// WorkspaceRuns counts, while the node is being drained, the active runs whose workspace it has. The drain waits for them.
	WorkspaceRuns int `json:"workspace_runs,omitempty"`
	// CopyingOutput is true while the drain of the node waits for copies of job output.
	CopyingOutput bool `json:"copying_output,omitempty"`
	// Load is the weight of what runs, by the log.
	Load int `json:"load"`
	// Jobs are the first few of which something runs there, as NAME or NAMESPACE/NAME.
	Jobs []string `json:"jobs,omitempty"`
	// Quarantined counts the tasks that could not start there, and go to other nodes for now.
	Quarantined int `json:"quarantined,omitempty"`
	// Silence is the active silence that holds back the alerts about the node.
	Silence *model.Silence `json:"silence,omitempty"`
	// Measured is what the node last reported of its machine to the leader; nil if that
	// is long ago, or the leader is out of reach.
	Measured *NodeLoad `json:"measured,omitempty"`
	// ClockOffset is how far its wall clock is ahead of cluster time. It is missing where measured is.
	ClockOffset *model.Duration `json:"clock_offset,omitempty"`
	NodeContact
}

// NodeContact is the leader's record of a node's heartbeats. It is empty if this leader has had none,
// or is out of reach.
type NodeContact struct {
	// LastContact is when the leader had the node's latest heartbeat.
	LastContact model.Time `json:"last_contact,omitzero"`
	// LeaseUntil is when the node's right to start work ends at the latest, unless it is renewed.
	LeaseUntil model.Time `json:"lease_until,omitzero"`
	// AppliedIndex is how far the node had applied the log at its latest heartbeat.
	AppliedIndex uint64 `json:"applied_index,omitempty"`
}

// NodeLoad is what a node says of its machine.
type NodeLoad = model.NodeLoad

// Leader is the answer of GET /v1/leader.
type Leader struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	HTTP string `json:"http"`
}

// PutAnswer is the answer of PUT /v1/jobs: the outcome for each job, pool and receiver.
type PutAnswer struct {
	List[model.PutResult]
	Pools     []model.PoolResult     `json:"pools,omitempty"`
	Receivers []model.ReceiverResult `json:"receivers,omitempty"`
	// Declared has the calendars, and the defaults of namespaces.
	Declared []model.DeclaredResult `json:"declared,omitempty"`
	// Completed is set by a dry run. It has the jobs that the cluster adds to, with defaults or a calendar, and those
	// that change with their calendar; without their secrets.
	Completed []model.JobSpec `json:"completed,omitempty"`
	// Upcoming is set by a dry run. It has the next times of the jobs whose times do not follow from their schedules
	// alone, because a calendar changed too late for some of them.
	Upcoming []JobTimes `json:"upcoming,omitempty"`
	// Warnings are for people: what was applied and cannot run as things are.
	Warnings []string `json:"warnings,omitempty"`
}

// Called is the answer of POST /v1/jobs/{name}/call.
type Called struct {
	Job   model.JobKey `json:"job"`
	RunID string       `json:"run_id"`
	// Params are the values that were taken from the call. A repeated one has none.
	Params map[string]string `json:"params,omitempty"`
}

// StartRun is the body of POST /v1/jobs/{name}/run. A value is a JSON string,
// number or boolean.
type StartRun struct {
	Params map[string]json.RawMessage `json:"params,omitempty"`
	// Time is the run's run.time: RFC 3339, a date or a time in the job's time zone, or a duration before now. By
	// default it is the time at which the run is to start.
	Time string `json:"time,omitempty"`
	// At delays the run until a future time: RFC 3339, a date or a time in the job's time zone, or a duration from now.
	At string `json:"at,omitempty"`
}

// Health is the answer of GET /healthz and GET /readyz, if all is well.
type Health struct {
	// Status is "ok" or "ready".
	Status string `json:"status"`
}

// Empty is an answer that says nothing beyond its status.
type Empty struct{}

// Version is the answer of GET /v1/version.
type Version struct {
	Version string `json:"version"`
	Commit  string `json:"commit,omitempty"`
	Go      string `json:"go"`
	// LogFormat is the newest format of the log that the program knows; it reads all from 1 on.
	LogFormat int `json:"log_format,omitempty"`
	// SupervisorProtocol is how the program's agent and supervisor talk to each other; of an agent, how
	// the supervisor does that it runs under, which an upgrade without a restart leaves as it is.
	SupervisorProtocol int `json:"supervisor_protocol,omitempty"`
}

// NodeStatus is the body of PUT /v1/nodes/{name}/status.
type NodeStatus struct {
	Status model.NodeStatus `json:"status"`
	// By says who asks, for people; "operator" if it is empty.
	By string `json:"by,omitempty"`
	// Deadline is how long what runs on the node may go on; then it is ended
	// there and started elsewhere. 0 means to its end.
	Deadline model.Duration `json:"deadline,omitempty"`
	// Force ends what runs at once.
	Force bool `json:"force,omitempty"`
}

// RemoveNode is the body of POST /v1/nodes/{name}/remove. It may be left out.
type RemoveNode struct {
	// By says who asks, for people; "operator" if it is empty.
	By string `json:"by,omitempty"`
}

// ConfirmDead is the body of POST /v1/nodes/{name}/confirm-dead. It may be left out.
type ConfirmDead struct {
	// By says who has looked, for people; "operator" if it is empty.
	By string `json:"by,omitempty"`
}

// PutSettings is the body of PUT /v1/settings. It replaces everything: read the
// settings, change them, and send them with the ModifyIndex that they had.
type PutSettings struct {
	model.ClusterSettings
	// By says who asks, for people.
	By string `json:"by,omitempty"`
	// IfIndex, if not 0, is the modify_index of the settings as they were read.
	IfIndex uint64 `json:"if_index,omitempty"`
}

// Autoscale is the answer of GET /v1/autoscale.
type Autoscale struct {
	// Settings have their defaults filled in; without a provider it is off.
	Settings model.Autoscale `json:"settings"`
	// Events are the kept decisions, the newest first.
	Events []model.ScaleEvent `json:"events"`
	Index  uint64             `json:"index"`
}

// ScalePlan is the answer of POST /v1/autoscale/plan: what the autoscaler would do
// if the load of now were that of a whole window.
type ScalePlan struct {
	Nodes    int     `json:"nodes"`
	Delta    int     `json:"delta"`
	Load     float64 `json:"load"`
	Running  int     `json:"running"`
	Waiting  int     `json:"waiting"`
	Capacity int     `json:"capacity"`
	Reason   string  `json:"reason"`
	// Names are the nodes that would be used or given up.
	Names []string `json:"names,omitempty"`
	// Steps explain the way from the load to the change, a sentence for each.
	Steps []string `json:"steps,omitempty"`
}

// RTT is the answer of GET /v1/nodes/rtt: round trips as the answering node
// estimates them.
type RTT struct {
	// Nodes are names; Milliseconds has a row and a column for each, null where
	// nothing is known yet.
	Nodes        []string     `json:"nodes"`
	Milliseconds [][]*float64 `json:"rtt_ms"`
	Regions      []RegionRTT  `json:"regions"`
}

// RegionRTT is the round trip between two regions.
type RegionRTT struct {
	Regions      [2]string `json:"regions"`
	Milliseconds float64   `json:"rtt_ms"`
	// Source is "measured" or "declared".
	Source string `json:"source"`
}

// Event is one server-sent event of GET /v1/events.
type Event struct {
	Index uint64 `json:"index"`
	// Kind is run, fire, job or node; if asked for, leader, pool, notification or audit. A stream with a filter
	// may have reset: events were lost, and what the client shows must be read again.
	Kind string `json:"kind"`
	// Deleted: it is gone, and this is what it was. A run goes if its fire is skipped, a notification once it is
	// delivered. A stream without a filter has this of jobs alone.
	Deleted bool `json:"deleted,omitempty"`

	Run  *model.Run  `json:"run,omitempty"`
	Fire *model.Fire `json:"fire,omitempty"`
	Job  *model.Job  `json:"job,omitempty"`
	Node *model.Node `json:"node,omitempty"`
	// Leader is missing from an event of its kind while the answering node knows none.
	Leader       *Leader             `json:"leader,omitempty"`
	Pool         *model.Pool         `json:"pool,omitempty"`
	Notification *model.Notification `json:"notification,omitempty"`
	Audit        *model.AuditRow     `json:"audit,omitempty"`
}

// Error is the body of every answer that is not 2xx.
type Error struct {
	Error ErrorBody `json:"error"`
}

// ErrorBody says what went wrong: Code for programs, Message for people.
type ErrorBody struct {
	Code        string       `json:"code"`
	Message     string       `json:"message"`
	Diagnostics []Diagnostic `json:"diagnostics,omitempty"`
}

// Diagnostic points at a place in a job file.
type Diagnostic struct {
	Summary string `json:"summary"`
	Detail  string `json:"detail,omitempty"`
	File    string `json:"file"`
	Line    int    `json:"line"`
	Column  int    `json:"column"`
}

// Codes of errors. The HTTP status of each stands in transport/httpapi.
const (
	CodeBadRequest = "bad_request"
	CodeInvalid    = "invalid"
	CodeNotFound   = "not_found"
	// CodeUnauthorized: no credential, or none that is good here. CodeForbidden: it is good,
	// but not for this.
	CodeUnauthorized = "unauthorized"
	CodeForbidden    = "forbidden"
	CodeRateLimited  = "rate_limited"
	CodeQuota        = "quota_exceeded"
	CodeConflict     = "conflict"
	CodeDeleting     = "deleting"
	CodeOverlap      = "overlap"
	CodeEnded        = "ended"
	// CodeUpgrading: a node of the cluster runs a version that could not take
	// part in the change.
	CodeUpgrading   = "upgrading"
	CodeNoLeader    = "no_leader"
	CodeUnreachable = "unreachable"
	// CodeUnknownFate: the leader died while it had the write; it may or may
	// not have happened. Repeat with the same Idempotency-Key to be sure.
	CodeUnknownFate = "unknown_fate"
	CodeTimeout     = "timeout"
	CodeTooLarge    = "too_large"
	CodeInternal    = "internal"
	// CodeTLSRequired: the cluster is secured, and the request came in plain.
	CodeTLSRequired = "tls_required"
)
