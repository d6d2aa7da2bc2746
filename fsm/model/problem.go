package model

import (
	"cmp"
	"maps"
	"slices"
)

// Severities of problems.
const (
	// SeverityInfo marks an intended state, such as a wait that is not overdue. It causes no alert.
	SeverityInfo = "info"
	// SeverityWarning marks an advance warning. It causes an alert, but the cluster counts as healthy.
	SeverityWarning  = "warning"
	SeverityDegraded = "degraded"
	// SeverityDown means that no new work can start.
	SeverityDown = "down"
)

// Severities returns all severities, the worst first.
func Severities() []string {
	return []string{SeverityDown, SeverityDegraded, SeverityWarning, SeverityInfo}
}

// Kinds of problems. Each of [ClusterEvents] and [NodeErrorKinds] is also a kind.
const (
	ProblemNodeBehind          = "node_behind"
	ProblemNameConflict        = "name_conflict"
	ProblemNodeAwaited         = "node_awaited"
	ProblemNodeOutOfService    = "node_out_of_service"
	ProblemNodeFailing         = "node_failing"
	ProblemNoReadyNode         = "no_ready_node"
	ProblemVoterLost           = "voter_lost"
	ProblemVoterOff            = "voter_off"
	ProblemStateDiffers        = "state_differs"
	ProblemSpentTimes          = "spent_times"
	ProblemOutputCopies        = "output_copies"
	ProblemSlowDisk            = "slow_disk"
	ProblemElections           = "elections"
	ProblemBackup              = "backup"
	ProblemUpgrade             = "upgrade"
	ProblemCrashLoop           = "crash_loop"
	ProblemCertificate         = "certificate"
	ProblemToken               = "token"
	ProblemBulkPause           = "bulk_pause"
	ProblemQuotaFull           = "quota_full"
	ProblemJobFailing          = "job_failing"
	ProblemJobMissed           = "job_missed"
	ProblemJobPaused           = "job_paused"
	ProblemScheduleEnds        = "schedule_ends"
	ProblemRunWaiting          = "run_waiting"
	ProblemRunBlocked          = "run_blocked"
	ProblemRunSlow             = "run_slow"
	ProblemShardFailed         = "shard_failed"
	ProblemWorkUndone          = "work_undone"
	ProblemLongTask            = "long_task"
	ProblemApproval            = "approval"
	ProblemPoll                = "poll"
	ProblemAwaitedRun          = "awaited_run"
	ProblemBackfillBlocked     = "backfill_blocked"
	ProblemNotifyFailing       = "notify_failing"
	ProblemHeartbeatWithheld   = "heartbeat_withheld"
	ProblemCalendarEnds        = "calendar_ends"
	ProblemNoExecutor          = "no_executor"
	ProblemNoApp               = "no_app"
	ProblemNoSecret            = "no_secret"
	ProblemNoNode              = "no_node"
	ProblemPoolTooSmall        = "pool_too_small"
	ProblemQuotaTooSmall       = "quota_too_small"
	ProblemBrokenLink          = "broken_link"
	ProblemUpstreamIdle        = "upstream_idle"
	ProblemUpstreamUnscheduled = "upstream_unscheduled"
	ProblemUnscheduledWait     = "unscheduled_wait"
	ProblemSuccessesDropped    = "successes_dropped"
	ProblemNeverDue            = "never_due"
	ProblemNoReceiver          = "no_receiver"
)

// problemKind describes how the leader reports a kind of problem. Apply does not read it.
type problemKind struct {
	// covered is true if receivers learn of the problem through another event, such as failure, late or node_lost.
	covered bool
	// delay replaces ConditionFor as the time for which the leader must see the problem before it reports it.
	delay Duration
}

// To add a kind of problem, add a row, and detect it in a check of scheduling/report/health/checks.go. Give it a
// subject that stays the same while it lasts, and set OverdueAt if it can be intended. If detecting it takes a pass
// over all jobs, extend scheduling/report/internal/needs. Describe it in docs/cluster/health.md.
var problemKinds = func() map[string]problemKind {
	// A problem that is defined by a duration or by repetition has already lasted, so two checks in a row suffice.
	covered, lasted, transient := problemKind{covered: true}, problemKind{delay: 10e9}, problemKind{delay: 300e9}
	return map[string]problemKind{
		ProblemNodeBehind: covered, ProblemVoterLost: covered, ProblemJobFailing: covered, ProblemJobMissed: covered,
		ProblemRunWaiting: covered, ProblemRunSlow: covered, ProblemShardFailed: covered, ProblemWorkUndone: covered,
		ProblemElections: lasted, ProblemCrashLoop: lasted, ProblemRunBlocked: lasted,
		ProblemOutputCopies: transient, ProblemSlowDisk: transient, ProblemNoExecutor: transient,
		ProblemNameConflict: {}, ProblemNodeAwaited: {}, ProblemNoReadyNode: {}, ProblemVoterOff: {}, ProblemStateDiffers: {},
		ProblemSpentTimes: {}, ProblemBackup: {}, ProblemUpgrade: {}, ProblemCertificate: {}, ProblemToken: {}, ProblemBulkPause: {},
		ProblemQuotaFull: {}, ProblemJobPaused: {}, ProblemScheduleEnds: {}, ProblemLongTask: {}, ProblemApproval: {}, ProblemPoll: {},
		ProblemAwaitedRun: {}, ProblemBackfillBlocked: {}, ProblemNotifyFailing: {}, ProblemHeartbeatWithheld: {},
		ProblemCalendarEnds: {}, ProblemNoApp: {}, ProblemNoSecret: {}, ProblemNoNode: {}, ProblemPoolTooSmall: {},
		ProblemQuotaTooSmall: {}, ProblemBrokenLink: {}, ProblemUpstreamIdle: {}, ProblemUpstreamUnscheduled: {},
		ProblemUnscheduledWait: {}, ProblemNeverDue: {}, ProblemNodeOutOfService: {}, ProblemNodeFailing: {},
		ProblemSuccessesDropped: {}, ProblemNoReceiver: {},
	}
}()

// ProblemKinds returns all kinds of problems.
func ProblemKinds() []string {
	return slices.Concat(ClusterEvents(), slices.Sorted(maps.Keys(problemKinds)), NodeErrorKinds())
}

// EventOfProblem returns the event that the leader sends for a kind of problem, or "" if another event covers it.
func EventOfProblem(kind string) string {
	properties, listed := problemKinds[kind]
	switch {
	case properties.covered:
		return ""
	case !listed && slices.Contains(ClusterEvents(), kind):
		return kind
	}
	return EventProblem
}

// DelayOfProblem returns for how long the leader must see a problem of this kind before it reports the problem.
func DelayOfProblem(kind string) Duration {
	if kind == EventReceiverFailing { // it becomes a condition only after ReceiverFailingFor
		return 0
	}
	return cmp.Or(problemKinds[kind].delay, ConditionFor)
}

// GroupSubject, followed by a number, is the subject of a condition that represents many problems of one kind and namespace.
const GroupSubject = "group/"

// ProblemKey identifies a problem for as long as it lasts.
type ProblemKey struct{ Kind, Namespace, Subject string }

// ProblemDetails describes a problem that has no event of its own.
//
// It never changes, so events share it.
type ProblemDetails struct {
	// Kind identifies the problem for programs, such as no_secret or backup. Later versions add kinds.
	Kind string `codec:"k" json:"kind"`
	// Severity is the severity at the time of the first report: warning or degraded.
	Severity string `codec:"s" json:"severity"`
	// Namespace is the namespace of the problem. It is omitted for a problem of the cluster, and is "*" for a problem of
	// the cluster that is reported only to the default namespace.
	Namespace string `codec:"ns,omitempty" json:"namespace,omitempty"`
	// Node is the name of the affected node, if any.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
	// Affected lists the jobs that the problem affects, if any.
	Affected *AffectedJobs `codec:"a,omitempty" json:"affected,omitempty"`
	// Fix suggests what to do.
	Fix string `codec:"f,omitempty" json:"fix,omitempty"`
}

// AffectedJobs lists the jobs of one namespace that have the same problem.
type AffectedJobs struct {
	// Count is the number of jobs.
	Count int `codec:"c" json:"count"`
	// Names lists the names of the first few jobs.
	Names []string `codec:"n" json:"names"`
}

// Limited returns the list with at most n names. a may be nil.
func (a *AffectedJobs) Limited(n int) *AffectedJobs {
	if a == nil || len(a.Names) <= n {
		return a
	}
	return &AffectedJobs{Count: a.Count, Names: a.Names[:n:n]}
}

// Key returns the identity of the condition's problem.
func (c *Condition) Key() ProblemKey {
	if c.Problem == nil {
		return ProblemKey{Kind: c.Event, Subject: c.Subject}
	}
	return ProblemKey{c.Problem.Kind, c.Problem.Namespace, c.Subject}
}

// Node returns the name of the node that the condition concerns, or "".
func (c *Condition) Node() string {
	switch {
	case c.Problem != nil:
		return c.Problem.Node
	case IsNodeEvent(c.Event):
		return c.Subject
	}
	return ""
}

// Incident returns the key of the condition's incident, which is unique within one receiver.
func (c *Condition) Incident() string {
	if p := c.Problem; p != nil {
		return IncidentOf(EventProblem, p.Kind+"/"+p.Namespace+"/"+c.Subject)
	}
	return IncidentOf(c.Event, c.Subject)
}

// IsCondition reports whether the event is the start or the end of a condition, rather than the result of a job's runs.
func (e *Event) IsCondition() bool { return e.Job == "" || e.Problem != nil }

// Condition returns the condition that an event reports.
func (e *Event) Condition() *Condition {
	return &Condition{Event: e.Name, Subject: e.Subject, Namespace: e.Namespace, Text: e.Reason, Job: e.Job, Problem: e.Problem}
}
