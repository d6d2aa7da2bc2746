package model

import (
	"fmt"
	"slices"
	"time"
)

// To add a cause, declare its kind, and record it in scheduling/leader/placement/cause.go or scheduling/leader/waits.go. If it
// follows from the log, record it in fsm/run_cause.go, behind a Feature. Set its fields as well as its text, because the
// web UI builds the Chinese sentence from them (i18n/zh-causes.ts). Add an incident to test/e2e/incidents_test.go.

// Kinds of causes that explain why a scheduled time was skipped or a run waited.
const (
	CauseOverlap     = "overlap"    // another run of the job was active
	CauseQueueFull   = "queue_full" // too many runs of the job waited
	CauseReplaced    = "replaced"   // a later run took its place
	CausePaused      = "paused"
	CauseBlackout    = "blackout"
	CauseCalendar    = "calendar"
	CauseShadow      = "shadow"
	CauseChanged     = "changed" // a new version of the job was applied
	CauseRestored    = "restored"
	CauseNoLeader    = "no_leader"
	CauseBehind      = "behind"    // the leader decided too late
	CauseClockSet    = "clock_set" // cluster time was set past it
	CauseRepeated    = "repeated"  // it occurred again after cluster time was set back
	CauseConstraint  = "constraint"
	CauseCapacity    = "capacity"
	CausePool        = "pool"
	CauseQuota       = "quota" // the namespace has reached a limit of its quota
	CauseNoNode      = "no_node"
	CauseDrained     = "drained"
	CauseClockOff    = "clock_off" // a node's wall clock differs from cluster time
	CauseDiskFull    = "disk_full"
	CauseNodeLost    = "node_lost"
	CauseNodeFaulty  = "node_faulty" // starts fail on a node
	CauseQuarantined = "quarantined" // a node lacks something that the task needs
	CauseNodeLate    = "node_late"   // the assigned node did not start it in time
	CauseNoApp       = "no_app"      // the executor app that a task calls is not declared
	CauseNoExecutor  = "no_executor" // no executor of that app is registered
	CauseUnfollowed  = "unfollowed"  // the upstream job was not shared or was marked as done, or the follower was deleted
	CauseDelayed     = "delayed"     // the run was requested for a later time
)

// Kinds of causes that explain why a run did not succeed. CauseNodeLost and CauseRestored can do so too.
const (
	CauseExit        = "exit"
	CauseMemory      = "memory"
	CauseTimeout     = "timeout"
	CauseStartFailed = "start_failed"
	CauseCancelled   = "cancelled"
	CauseResultLost  = "result_lost" // an executor stopped running a handler without reporting its result
	CauseSkipped     = "skipped"     // the run has skipped a task whose failure it was to make up
)

// Kinds of causes for which a task waits without a node, or has failed at the end of such a wait.
const (
	CauseCondition = "condition" // the leader has not yet evaluated when, or could not
	CausePoll      = "poll"
	CauseOtherJob  = "other_job" // a run that the task has called or waits for
	CauseApproval  = "approval"
)

// Kinds of causes for which a job is stalled.
const (
	CauseStalled    = "stalled"     // the job is due repeatedly, but no run succeeds or fails
	CauseNoUpstream = "no_upstream" // a job that it follows has been deleted
)

// LateAfter is the delay after the scheduled time from which a start counts as late.
const LateAfter = Duration(1e9)

// MaxCauseItems is the maximum length of each list in a cause.
const MaxCauseItems = 5

// Cause explains why something happened, as far as that was known at the time. Its kind determines which other fields
// are set.
//
// A Cause never changes, so rows share it.
type Cause struct {
	// Kind identifies the cause for programs, such as pool, no_leader, delayed, condition, poll, other_job or approval.
	// Later versions add kinds.
	Kind string `codec:"k" json:"kind"`
	// Text describes the whole cause in words.
	Text string `codec:"t" json:"text"`
	// Runs lists the IDs of the first runs that were blocking the work, or the run that was called or awaited.
	Runs []string `codec:"r,omitempty" json:"runs,omitempty"`
	// Jobs lists the names of the deleted jobs that the job follows. It is omitted if there are more than five.
	Jobs []string `codec:"j,omitempty" json:"jobs,omitempty"`
	// Pool is the name of the pool that was full.
	Pool string `codec:"p,omitempty" json:"pool,omitempty"`
	// App is the name of the executor app concerned.
	App string `codec:"ap,omitempty" json:"app,omitempty"`
	// Nodes lists the nodes that could not take the work, grouped by reason.
	Nodes []NodeGroup `codec:"ns,omitempty" json:"nodes,omitempty"`
	// Node is the name of the node concerned, if the cause concerns a single node.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
	// Task is the name of the task concerned.
	Task string `codec:"ta,omitempty" json:"task,omitempty"`
	// ExitCode is the exit code of the failed attempt.
	ExitCode int `codec:"x,omitempty" json:"exit_code,omitempty"`
	// By identifies the user whose action was the cause.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// From is the time at which the condition began, if it is known.
	From Time `codec:"f,omitempty" json:"from,omitzero"`
	// Until is the time at which the condition ended or is due to end, if it is known.
	Until Time `codec:"u,omitempty" json:"until,omitzero"`
	// Offset is the amount by which a clock was ahead.
	Offset Duration `codec:"o,omitempty" json:"offset,omitempty"`
	// OnRequest is set if a person has cancelled the run. Use [Cause.IsCancelledOnRequest] to read it.
	OnRequest bool `codec:"rq,omitempty" json:"-"`
}

// NodeGroup is a group of nodes that could not take work for the same reason.
type NodeGroup struct {
	// Kind identifies the reason for programs, with the same values as the kind of a cause.
	Kind string `codec:"k" json:"kind"`
	// Reason describes the reason in words.
	Reason string `codec:"r" json:"reason"`
	// Count is the number of nodes in the group.
	Count int `codec:"c" json:"count"`
	// Names lists the names of the first few nodes.
	Names []string `codec:"n,omitempty" json:"names,omitempty"`
}

// String returns the cause's message, or "" if the cause is nil.
func (c *Cause) String() string {
	if c == nil {
		return ""
	}
	return c.Text
}

// Bounded returns the cause truncated to the size that the log stores, or nil if the cause is nil.
func (c *Cause) Bounded() *Cause {
	if c == nil {
		return nil
	}
	kept := *c
	kept.Text = ClipWhole(c.Text, MaxErrorText)
	kept.Runs = slices.Clone(c.Runs[:min(len(c.Runs), MaxCauseItems)])
	kept.Nodes = slices.Clone(c.Nodes[:min(len(c.Nodes), MaxCauseItems)])
	for i := range kept.Nodes {
		kept.Nodes[i].Reason = ClipWhole(kept.Nodes[i].Reason, MaxErrorText)
	}
	return &kept
}

// Is reports whether the cause is not nil and has the given kind.
func (c *Cause) Is(kind string) bool { return c != nil && c.Kind == kind }

// Outage is a period during which the cluster had no leader.
type Outage struct {
	// From is the time at which the outage began.
	From Time `codec:"f" json:"from"`
	// Until is the time at which the cluster had a leader again.
	Until Time `codec:"u" json:"until"`
	// Restarted is true if the new leader had itself been down. The start of the outage is then the last sign of a
	// leader that it found, and can be up to five minutes too early.
	Restarted bool `codec:"r,omitempty" json:"restarted,omitempty"`
}

// Cause returns the outage as the cause of the work that it delayed.
func (o Outage) Cause() *Cause {
	lasted := o.Until.Sub(o.From).Round(time.Second).String()
	if o.Restarted {
		lasted = "at most " + lasted + "; nodes were down"
	}
	return &Cause{
		Kind: CauseNoLeader, From: o.From, Until: o.Until,
		Text: fmt.Sprintf("the cluster had no leader from %s to %s (%s)", o.From.Seconds(), o.Until.Seconds(), lasted),
	}
}

// WaitsForLeader is the reason for a pending shard that nothing blocks, and that only waits to be placed by the leader.
const WaitsForLeader = "waits for the leader to place it"
