package api

import (
	"encoding/json"

	"github.com/rota-scheduler/rota/fsm/model"
)

// List is one page of a list.
type List[T any] struct {
	// Items holds the items of this page.
	Items []T `json:"items"`
	// NextPageToken is the value to pass as page_token to get the next page. It is omitted on the last page.
	NextPageToken string `json:"next_page_token,omitempty"`
	// Index is a log index. The response includes all changes up to this index.
	Index uint64 `json:"index"`
	// Incomplete is set in a list of the past if records may be missing from this page or an earlier one.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// Job is a job with a summary of its definition and of its recent runs.
type Job struct {
	model.Job
	// Deleted is true if the job has been deleted. Such a job is listed only with the state deleted.
	Deleted bool `json:"deleted,omitempty"`
	// Description is the description from the job's definition.
	Description string `json:"description,omitempty"`
	// Labels holds the labels from the job's definition.
	Labels map[string]string `json:"labels,omitempty"`
	// Schedules describes each schedule by its expression and its time zone.
	Schedules []string `json:"schedules"`
	// ScheduleWords describes the times of each schedule in words, or holds an empty string for a schedule without a cron
	// expression. It is set only if the request has lang.
	ScheduleWords []string `json:"schedule_words,omitempty"`
	// After lists the jobs whose successes start a run of this job.
	After []string `json:"after,omitempty"`
	// AfterWhen is the condition on the jobs in after: all, any or same_day. If it is omitted, all of them must succeed.
	AfterWhen string `json:"after_when,omitempty"`
	// Timezone is the IANA time zone in which dates for the job are read: its own, that of its schedules, or that of the
	// jobs that it follows. It is set only in the response for a single job, and only if the job has such a zone.
	Timezone string `json:"timezone,omitempty"`
	// Triggers describes each trigger by its kind and its path.
	Triggers []string `json:"triggers,omitempty"`
	// FollowedBy lists the jobs that run after this job. It is set only in the response for a single job.
	FollowedBy []string `json:"followed_by,omitempty"`
	// UsedBy lists the other jobs that call this job, wait for it or notify it. It is set only if the request
	// has used_by.
	UsedBy []string `json:"used_by,omitempty"`
	// InheritsNotify is true if the job-level notify blocks in the spec equal those of the namespace's defaults, including
	// their secrets. A client that edits the spec should remove them, so that the job keeps following the defaults.
	InheritsNotify bool `json:"inherits_notify,omitempty"`
	// Pause is the individual pause or the bulk pause that applies to the job. It is omitted if the job is not paused.
	Pause *model.Pause `json:"pause,omitempty"`
	// ResumesAt is the time at which the job is resumed automatically. It is omitted unless every pause that includes the
	// job has a time limit.
	ResumesAt model.Time `json:"resumes_at,omitzero"`
	// ReleasedCalls lists the first 100 calls that the pause was holding. It is set only in the response to a resume.
	ReleasedCalls []HeldCall `json:"released_calls,omitempty"`
	// Delayed is the number of runs that were requested for a later time.
	Delayed int `json:"delayed,omitempty"`
	// NextDelayed is the earliest of the runs that were requested for a later time.
	NextDelayed *model.Run `json:"next_delayed,omitempty"`
	// Next is the next time at which a schedule starts the job, or null if there is none.
	Next model.Time `json:"next"`
	// LastRun is the newest run that is not delayed. It may be a scheduled run whose time has not come yet.
	LastRun *model.Run `json:"last_run,omitempty"`
	// Running counts the runs that have started and not ended.
	Running int `json:"running"`
	// Waiting counts the runs that are late and have not started.
	Waiting int `json:"waiting,omitempty"`
	// LastEnded is the run that ended last. While the job is failing, successes for older times or with other
	// params are ignored.
	LastEnded *model.Run `json:"last_ended,omitempty"`
	// FailureGroup identifies the cause of last_ended if that run has failed, as in GET /v1/failures.
	FailureGroup string `json:"failure_group,omitempty"`
	// Recent lists the job's latest ended runs, newest first. It is set only if the request has recent.
	Recent []RecentRun `json:"recent,omitempty"`
	// Stats counts the outcomes of the job's fires.
	Stats *model.JobStats `json:"stats,omitempty"`
	// Silence is the active silence that suppresses the job's alerts. If there are several, it is the silence that ends
	// last.
	Silence *model.Silence `json:"silence,omitempty"`
	// Spec is the complete definition of the job. It is set only in the response for a single job.
	Spec *model.JobSpec `json:"spec,omitempty"`
	// CurrentVersion is the job's current version. It is set only if the response shows an older version, which is never
	// scheduled.
	CurrentVersion uint64 `json:"current_version,omitempty"`
}

// RecentRun is the result of one of a job's latest runs.
type RecentRun struct {
	// ID is the ID of the run.
	ID string `json:"id"`
	// State is the state in which the run has ended.
	State model.RunState `json:"state"`
	// EndedAt is the time at which the run ended.
	EndedAt model.Time `json:"ended_at"`
	// Idle is true if the run has succeeded without doing any work. It is omitted for an archived run.
	Idle bool `json:"idle,omitempty"`
}

// Run is a run with its tasks.
type Run struct {
	model.Run
	// Tasks lists the tasks of the run.
	Tasks []Task `json:"tasks,omitempty"`
	// BindingPause is the binding pause that keeps a pending run from starting.
	BindingPause *model.Pause `json:"binding_pause,omitempty"`
	// ConditionEnded lists the runs in the condition of a pending run that have already ended.
	ConditionEnded []string `json:"condition_ended,omitempty"`
	// Time is the value of run.time, which is the time that the run does its work for.
	Time model.Time `json:"run_time,omitzero"`
	// OriginalTime is the value of run.original_time. It is set only if a calendar has moved run_time to another day.
	OriginalTime model.Time `json:"run_original_time,omitzero"`
	// Timezone is the time zone in which the run's tasks see run.time. It is omitted for UTC.
	Timezone string `json:"timezone,omitempty"`
	// WorkspaceNode is the name of the node that has the run's workspace.
	WorkspaceNode string `json:"workspace_node,omitempty"`
	// CurrentVersion is the job's current version. It is set only if the run uses a different version.
	CurrentVersion uint64 `json:"current_version,omitempty"`
	// ChangedJobs lists the jobs of which a retry without update would use an old version: the run's own job, and the
	// jobs of the called runs that have not succeeded. It is set only if the run has failed or was cancelled.
	ChangedJobs []ChangedJob `json:"changed_jobs,omitempty"`
	// Repeated is true in the response to a request that has started nothing, because an earlier request with the same
	// Idempotency-Key had started this run.
	Repeated bool `json:"repeated,omitempty"`
	// Warnings describes the probable mistakes of an ad hoc command, in the response to the request that has started it.
	Warnings []string `json:"warnings,omitempty"`
	// Partial is true if tasks or shards are omitted, because the request has selected a part of the run. The parameter
	// brief alone does not set it.
	Partial bool `json:"partial,omitempty"`
}

// Task is a task of a run, with its shards.
type Task struct {
	model.RunTask
	// DependsOn lists the tasks that must end before this task starts.
	DependsOn []string `json:"depends_on,omitempty"`
	// WaitDriver is the task's driver if that is job, wait or approval. Such a task needs no node and has no log.
	WaitDriver string `json:"wait_driver,omitempty"`
	// PerNode is true if the task has one shard for each node, and those nodes have been determined.
	PerNode bool `json:"per_node,omitempty"`
	// Waiting explains what a task in the state waiting is waiting for, or why some shards of a task wait for the
	// shard budget. It is omitted if the request has brief.
	Waiting string `json:"waiting,omitempty"`
	// AskedAgain is true for an approval that has to be given again, because an update of the run has changed its
	// question or a task after it.
	AskedAgain bool `json:"asked_again,omitempty"`
	// Request describes an approval that waits for a decision.
	Request *model.ApprovalRequest `json:"request,omitempty"`
	// MayNotApprove explains why the caller may not give that approval. It is omitted if the caller may.
	MayNotApprove string `json:"may_not_approve,omitempty"`
	// MayReject is true if the caller may reject that approval.
	MayReject bool `json:"may_reject,omitempty"`
	// Duration is how long an ended task took, without the time for which it stood failed before a retry.
	Duration model.Duration `json:"duration,omitempty"`
	// Running is the number of shards that are running now.
	Running int `json:"running"`
	// Omitted lists the nodes that have no shard of a per_node task although one would be expected, grouped by reason. The
	// kind is drained for nodes that are out of service, constraint for nodes that had a shard in an earlier run and no
	// longer match, and no_node if the reason has ended since. It is derived from the current state of the nodes, and is
	// omitted if the request has brief.
	Omitted []model.NodeGroup `json:"omitted,omitempty"`
	// NotReached lists the nodes of a per_node task that have no shard, because it is not their turn yet or the task has stopped
	// before it. It is omitted if the request has brief.
	NotReached []string `json:"not_reached,omitempty"`
	// Items lists the shards of the task. It is omitted if the request has brief.
	Items []Shard `json:"items,omitempty"`
	// Summary describes all shards of the task. It is set if the request has summary, and the task has more than 20 shards.
	Summary *ShardSummary `json:"summary,omitempty"`
}

// Shard is a shard of a task, with the name of its node.
type Shard struct {
	model.Shard
	// NodeName is the name of the node to which the shard is or was assigned.
	NodeName string `json:"node_name,omitempty"`
	// Waiting explains why the shard is blocked, as far as the responding node knows.
	Waiting string `json:"waiting,omitempty"`
	// WaitingCause gives the same explanation as waiting, as a cause. Its kind is "waiting" if only the text is known.
	WaitingCause *model.Cause `json:"waiting_cause,omitempty"`
	// Progress is the latest progress that the running attempt has reported. A change does not end a blocking query.
	Progress *model.Progress `json:"progress,omitempty"`
}

// Node is a node, with the information that the responding node and the leader have about its health.
type Node struct {
	model.Node
	// Leader is true if the node is the Raft leader.
	Leader bool `json:"leader"`
	// Voter is true if the node votes in Raft.
	Voter bool `json:"voter"`
	// NeededForQuorum is true if the node is running, and the cluster would lose its quorum without it.
	NeededForQuorum bool `json:"needed_for_quorum,omitempty"`
	// AwaitingVotes is true while a node that was taken out of service is needed for the quorum, and the leader is about to
	// change which servers vote. The drain waits for that.
	AwaitingVotes bool `json:"awaiting_votes,omitempty"`
	// SetStatus is the status that was last set for the node. It differs from status while a node that is in use is
	// suspect or down.
	SetStatus model.NodeStatus `json:"set_status"`
	// Health is the node's health according to the leader's own contact with it: ok, suspect or down.
	Health string `json:"health"`
	// Gossip is the node's state in the gossip of the responding node: alive, failed or left. It is omitted if
	// gossip does not know the node.
	Gossip string `json:"gossip,omitempty"`
	// Namesakes lists the HTTP addresses of other live nodes with the same name, as far as the responding node knows.
	// These nodes are refused until they are renamed.
	Namesakes []string `json:"namesakes,omitempty"`
	// Running is the number of attempts that are running on the node.
	Running int `json:"running"`
	// Armed is the number of attempts that are assigned to the node and have not started.
	Armed int `json:"armed"`
	// WorkspaceRuns counts, while the node is being drained, the active runs whose workspace it has. The drain waits for them.
	WorkspaceRuns int `json:"workspace_runs,omitempty"`
	// CopyingOutput is true while the drain of the node waits for copies of job output.
	CopyingOutput bool `json:"copying_output,omitempty"`
	// Load is the total weight of the attempts that are running on the node, according to the replicated state.
	Load int `json:"load"`
	// Jobs lists up to five of the jobs that are running on the node, as NAME or NAMESPACE/NAME.
	Jobs []string `json:"jobs,omitempty"`
	// Quarantined is the number of tasks that could not start on the node, and are placed on other nodes for now.
	Quarantined int `json:"quarantined,omitempty"`
	// Silence is the active silence that suppresses the alerts about the node.
	Silence *model.Silence `json:"silence,omitempty"`
	// Measured holds the latest measurements that the node reported to the leader. It is omitted if they are out of date
	// or the leader is unreachable.
	Measured *NodeLoad `json:"measured,omitempty"`
	// ClockOffset is the amount by which the node's wall clock is ahead of cluster time. It is omitted whenever measured
	// is omitted.
	ClockOffset *model.Duration `json:"clock_offset,omitempty"`
	NodeContact
}

// NodeContact is the leader's record of a node's heartbeats. It is empty if the current leader has received none, or is
// unreachable.
type NodeContact struct {
	// LastContact is the time at which the leader received the node's latest heartbeat. It is omitted if the current
	// leader has received none, or is unreachable.
	LastContact model.Time `json:"last_contact,omitzero"`
	// LeaseUntil is the latest time at which the node's permission to start work expires, unless it is renewed.
	LeaseUntil model.Time `json:"lease_until,omitzero"`
	// AppliedIndex is the log index that the node had applied at its latest heartbeat.
	AppliedIndex uint64 `json:"applied_index,omitempty"`
}

// NodeLoad is the load that a node reports for its machine.
type NodeLoad = model.NodeLoad

// Leader identifies the leader of the cluster.
type Leader struct {
	// ID is the ID of the leader.
	ID string `json:"id"`
	// Name is the name of the leader.
	Name string `json:"name"`
	// HTTP is the address of the leader's HTTP API, as HOST:PORT.
	HTTP string `json:"http"`
}

// PutAnswer is the result of applying jobs and related objects. Its items are the results for the jobs.
type PutAnswer struct {
	List[model.PutResult]
	// Pools lists the result for each pool.
	Pools []model.PoolResult `json:"pools,omitempty"`
	// Receivers lists the result for each receiver.
	Receivers []model.ReceiverResult `json:"receivers,omitempty"`
	// Declared lists the result for each calendar and executor app, and for the defaults of each namespace.
	Declared []model.DeclaredResult `json:"declared,omitempty"`
	// Completed lists, in a dry run, the jobs to which the cluster adds defaults or a calendar, and the jobs that change
	// with their calendar. Secrets are redacted.
	Completed []model.JobSpec `json:"completed,omitempty"`
	// Upcoming lists, in a dry run, the next times of the jobs whose times do not follow from their schedules alone,
	// because a calendar changed too late for some of them or cluster time was set back.
	Upcoming []JobTimes `json:"upcoming,omitempty"`
	// TimeChanges compares the old and the new times of each job whose schedules change.
	TimeChanges []model.TimeChange `json:"time_changes,omitempty"`
	// WaitingRuns lists the changed jobs that have held, queued or delayed runs. The change also applies to those runs.
	WaitingRuns []WaitingRuns `json:"waiting_runs,omitempty"`
	// Warnings lists messages about likely mistakes, such as a task that no node can run.
	Warnings []string `json:"warnings,omitempty"`
	// Notes lists what a dry run could not check. Unlike warnings, they do not indicate a mistake.
	Notes []string `json:"notes,omitempty"`
}

// WaitingRuns counts the runs of a job that have not started.
type WaitingRuns struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	// Count is the number of runs.
	Count int `json:"count"`
}

// Called is the result of starting a run through a job's call trigger.
type Called struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	// RunID is the ID of the run. It is empty if the request was ignored, unless it is a repeat.
	RunID string `json:"run_id"`
	// Params holds the parameter values that were taken from the request. It is omitted for a repeated request.
	Params map[string]string `json:"params,omitempty"`
	// Repeated is true if no run was started, because an earlier call with the same Idempotency-Key, or an earlier
	// delivery of the same Git event, had started this one.
	Repeated bool `json:"repeated,omitempty"`
	// Held is true if the job is paused, so that the run waits until the job is resumed.
	Held bool `json:"held,omitempty"`
	// Ignored explains why no run was started. It is set only for an event of a Git service.
	Ignored string `json:"ignored,omitempty"`
	// Warnings describes probable mistakes, such as an event of a Git service that sets none of the trigger's parameters.
	Warnings []string `json:"warnings,omitempty"`
}

// HeldCall is a call whose run was waiting for its paused job.
type HeldCall struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	// RunID is the ID of the run.
	RunID string `json:"run_id"`
	// At is the time of the call.
	At model.Time `json:"at"`
	// Params holds the parameter values that the call has given. Secrets are masked, and long values are shortened.
	Params map[string]string `json:"params,omitempty"`
}

// StartRun is the optional body of a request to start a run.
type StartRun struct {
	// Params holds the values of the job's parameters, by name. A value is a JSON string, number or boolean.
	Params map[string]json.RawMessage `json:"params,omitempty"`
	// Time is the run's run.time: RFC 3339, a date or a time in the job's time zone, or a duration before now. By
	// default it is the time at which the run is to start.
	Time string `json:"time,omitempty"`
	// Again allows a run for a past time that repeats work or a load. If the last success is no longer known, the run gets an
	// empty value.
	Again bool `json:"again,omitempty"`
	// At delays the run until a future time: RFC 3339, a date or a time in the job's time zone, or a duration from now.
	At string `json:"at,omitempty"`
	// Nodes limits the run to some of the nodes that the job may use. In a job that starts by itself, such a run is a side run.
	Nodes *model.NodeSelection `json:"nodes,omitempty"`
	// FromTasks starts a side run of at most 100 tasks and their dependents. The outputs of other tasks come from the job's last
	// success. It requires an operator.
	FromTasks []string `json:"from_tasks,omitempty"`
	// Tasks is like from_tasks, but without the dependents.
	Tasks []string `json:"tasks,omitempty"`
	// Keep starts a run of some tasks although the results of the tasks before them may be gone or replaced. Without it, such a
	// request is refused with the reason part_needs_keep.
	Keep bool `json:"keep,omitempty"`
}

// Health is the response of a successful liveness or readiness check.
type Health struct {
	// Status is the result of the check: "ok" for /healthz, or "ready" for /readyz.
	Status string `json:"status"`
}

// Empty is a response without any data.
type Empty struct{}

// Version describes the build of rota that a node runs.
type Version struct {
	// Version is the version of rota.
	Version string `json:"version"`
	// Commit is the Git commit from which the program was built, if it is known.
	Commit string `json:"commit,omitempty"`
	// Go is the version of Go with which the program was built.
	Go string `json:"go"`
	// LogFormat is the newest log format that the program supports. It also reads all older formats.
	LogFormat int `json:"log_format,omitempty"`
	// SupervisorProtocol is the version of the protocol between the agent and its supervisor. An agent reports the
	// version of its running supervisor, which an upgrade without a restart does not change.
	SupervisorProtocol int `json:"supervisor_protocol,omitempty"`
}

// NodeStatus is a request to change the status of a node.
type NodeStatus struct {
	// Status is the new status. Statuses that only the cluster assigns, such as suspect and down, are refused.
	Status model.NodeStatus `json:"status"`
	// By is the name to record as the author of the change. Defaults to the name of the caller.
	By string `json:"by,omitempty"`
	// Deadline is the time for which attempts may continue on the node before they are stopped and started elsewhere. By
	// default, they run until they end.
	Deadline model.Duration `json:"deadline,omitempty"`
	// Force stops the attempts on the node immediately.
	Force bool `json:"force,omitempty"`
}

// RemoveNode is the optional body of a request to remove a node.
type RemoveNode struct {
	// By is the name to record as the author of the change. Defaults to the name of the caller.
	By string `json:"by,omitempty"`
	// Force removes a server even if it may hold the only copy of some archived runs.
	Force bool `json:"force,omitempty"`
}

// ConfirmDead is the optional body of a request to confirm that a node's machine is off.
type ConfirmDead struct {
	// By is the name of the person who checked the machine. Defaults to the name of the caller.
	By string `json:"by,omitempty"`
}

// PutSettings is a request to replace all settings of the cluster. Read the settings, change them, and send them back
// with their modify_index as if_index.
type PutSettings struct {
	model.ClusterSettings
	// By is the name to record as the author of the change.
	By string `json:"by,omitempty"`
	// IfIndex makes the request fail with a conflict unless the settings still have this modify_index. 0 disables the
	// check.
	IfIndex uint64 `json:"if_index,omitempty"`
}

// Autoscale holds the settings and the recent decisions of the autoscaler.
type Autoscale struct {
	// Settings holds the settings, with defaults filled in. The autoscaler is off if they have no provider.
	Settings model.Autoscale `json:"settings"`
	// Events lists the recent decisions, newest first.
	Events []model.ScaleEvent `json:"events"`
	// Index is a log index. The response includes all changes up to this index.
	Index uint64 `json:"index"`
	// Incomplete is set if older decisions are no longer kept.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// ScalePlan describes the decision that the autoscaler would make if the current load lasted for a whole window.
type ScalePlan struct {
	// Nodes is the number of nodes in use.
	Nodes int `json:"nodes"`
	// Delta is the number of nodes that would be added. It is negative if nodes would be removed.
	Delta int `json:"delta"`
	// Load is the running and waiting weight as a fraction of the capacity.
	Load float64 `json:"load"`
	// Running is the total weight of the running attempts.
	Running int `json:"running"`
	// Waiting is the total weight of the waiting shards.
	Waiting int `json:"waiting"`
	// Capacity is the total capacity of the nodes in use.
	Capacity int `json:"capacity"`
	// Reason explains the decision.
	Reason string `json:"reason"`
	// Names lists the nodes that would be put into use or removed.
	Names []string `json:"names,omitempty"`
	// Steps explains how the decision follows from the load, in one sentence for each step.
	Steps []string `json:"steps,omitempty"`
}

// RTT holds the round-trip times between nodes, as the responding node estimates them.
type RTT struct {
	// Nodes lists the names of the nodes, in the order of the rows and columns of rtt_ms.
	Nodes []string `json:"nodes"`
	// Milliseconds is a matrix of round-trip times in milliseconds, with a row and a column for each node. An entry is
	// null if it is not known yet, or if one of the nodes does not respond.
	Milliseconds [][]*float64 `json:"rtt_ms"`
	// Regions lists the round-trip times between regions.
	Regions []RegionRTT `json:"regions"`
}

// RegionRTT is the round-trip time between two regions.
type RegionRTT struct {
	// Regions holds the names of the two regions.
	Regions [2]string `json:"regions"`
	// Milliseconds is the round-trip time in milliseconds.
	Milliseconds float64 `json:"rtt_ms"`
	// Source is the origin of the value: measured, or declared in the cluster's settings.
	Source string `json:"source"`
}

// Event is one server-sent event of GET /v1/events. The field with the same name as its kind holds the changed object.
type Event struct {
	// Index is the log index of the change.
	Index uint64 `json:"index"`
	// Kind is the kind of object that changed: run, fire, job or node, or on request leader, pool, notification or
	// audit. A filtered stream can also send reset, which means that events were lost and the client must read its data
	// again.
	Kind string `json:"kind"`
	// Deleted is true if the object was removed; the event then holds its last state. A run is removed if its fire is
	// skipped, and a notification once it is delivered. An unfiltered stream reports only the removal of jobs.
	Deleted bool `json:"deleted,omitempty"`

	// Run is the run that changed, for the kind run.
	Run *model.Run `json:"run,omitempty"`
	// Fire is the fire that changed, for the kind fire.
	Fire *model.Fire `json:"fire,omitempty"`
	// Job is the job that changed, for the kind job.
	Job *model.Job `json:"job,omitempty"`
	// Node is the node that changed, for the kind node.
	Node *model.Node `json:"node,omitempty"`
	// Leader is the current leader, for the kind leader. It is omitted while the responding node knows no leader.
	Leader *Leader `json:"leader,omitempty"`
	// Pool is the pool that changed, for the kind pool.
	Pool *model.Pool `json:"pool,omitempty"`
	// Notification is the notification that changed, for the kind notification.
	Notification *model.Notification `json:"notification,omitempty"`
	// Audit is the new entry of the audit log, for the kind audit.
	Audit *model.AuditRow `json:"audit,omitempty"`
}

// Error is the body of every error response.
type Error struct {
	// Error describes the error.
	Error ErrorBody `json:"error"`
}

// ErrorBody describes why a request failed.
type ErrorBody struct {
	// Code identifies the kind of error, for use by programs.
	Code string `json:"code"`
	// Reason distinguishes some errors that have the same code. Programs can rely on unknown_field, unknown_route,
	// missing_param, secured and archive_gap. Other reasons let the web UI translate the message, and can change.
	Reason string `json:"reason,omitempty"`
	// Subject is the name of the unknown field or the missing parameter, or the time at which the gap ends.
	Subject string `json:"subject,omitempty"`
	// Values holds the names and numbers that a translation of the message can mention. Their order depends on the reason.
	Values []string `json:"values,omitempty"`
	// Message describes the error for people. Its wording can change between versions.
	Message string `json:"message"`
	// Diagnostics lists the problems in a job file that was rejected.
	Diagnostics []Diagnostic `json:"diagnostics,omitempty"`
}

// Diagnostic describes a problem at a position in a job file.
type Diagnostic struct {
	// Summary is a short description of the problem.
	Summary string `json:"summary"`
	// Detail is a longer explanation of the problem.
	Detail string `json:"detail,omitempty"`
	// File is the name of the file.
	File string `json:"file"`
	// Line is the line number, counted from 1. It is 0 if the problem has no position.
	Line int `json:"line"`
	// Column is the column number, counted from 1. It is 0 if the problem has no position.
	Column int `json:"column"`
	// Warning is true for a probable mistake, which is reported together with the errors but is not one of them.
	Warning bool `json:"warning,omitempty"`
}

// Error codes. docs/reference/http-api.md gives the HTTP status of each.
const (
	CodeBadRequest = "bad_request"
	CodeInvalid    = "invalid"
	CodeNotFound   = "not_found"
	// CodeUnauthorized means that the credential is missing or invalid. CodeForbidden means that it is valid but does
	// not permit the request.
	CodeUnauthorized = "unauthorized"
	CodeForbidden    = "forbidden"
	CodeRateLimited  = "rate_limited"
	CodeQuota        = "quota_exceeded"
	CodeConflict     = "conflict"
	CodeDeleting     = "deleting"
	CodeOverlap      = "overlap"
	CodeEnded        = "ended"
	// CodeUpgrading means that a node of the cluster runs a version that does not support the change.
	CodeUpgrading   = "upgrading"
	CodeNoLeader    = "no_leader"
	CodeUnreachable = "unreachable"
	// CodeUnknownFate means that the write may or may not have been applied, for example because the leader failed. To
	// avoid starting a run twice, repeat its request with the same Idempotency-Key.
	CodeUnknownFate = "unknown_fate"
	CodeTimeout     = "timeout"
	CodeTooLarge    = "too_large"
	CodeInternal    = "internal"
	// CodeTLSRequired means that the cluster is secured and the request did not use TLS.
	CodeTLSRequired = "tls_required"
	// CodeBusy means that the node already serves as many requests of this kind as it allows.
	CodeBusy = "busy"
)
