package model

import (
	"fmt"
	"slices"
)

// ShardState is the state of a shard. An armed shard is assigned to a node but has not started, and a retracting shard
// is being withdrawn from its node.
//
// See the package documentation.
type ShardState string

// States of a shard. The last four are final.
const (
	ShardPending    ShardState = "pending"
	ShardArmed      ShardState = "armed"
	ShardRetracting ShardState = "retracting"
	ShardRunning    ShardState = "running"
	ShardSucceeded  ShardState = "succeeded"
	ShardFailed     ShardState = "failed"
	ShardCancelled  ShardState = "cancelled"
	// ShardSkipped means that the task continues without this shard, because its node was lost or its exit code skips
	// it.
	ShardSkipped ShardState = "skipped"
)

// ShardStates returns all states of a shard.
func ShardStates() []ShardState {
	return []ShardState{ShardPending, ShardArmed, ShardRetracting, ShardRunning, ShardSucceeded, ShardFailed, ShardCancelled, ShardSkipped}
}

// Held reports whether the shard's attempt is bound to a node.
func (s ShardState) Held() bool {
	return s == ShardArmed || s == ShardRetracting || s == ShardRunning
}

// Ended reports whether the state is final.
func (s ShardState) Ended() bool {
	return s == ShardSucceeded || s == ShardFailed || s == ShardCancelled || s == ShardSkipped
}

// Reasons for retracting an armed attempt.
const (
	WhyPause   = "pause"
	WhyManual  = "manual"
	WhyVersion = "version"
	WhyCancel  = "cancel"
	WhyReplace = "replace"
	WhyDrain   = "drain"
	// WhyResult means that an earlier attempt, which was marked as lost, has reported its result.
	WhyResult = "result"
	// WhyTimeout means that the task has timed out, and waits for the end of the run that it has started.
	WhyTimeout = "timeout"
)

// Limits of a shard's history and of the contents of a report.
const (
	MaxTail = 4 << 10
	// MaxOutput is the maximum size of a last line that is passed to a later task. It is Linux's limit for one
	// argument, including the terminating zero byte. For an environment variable, the name and the "=" also count.
	MaxOutput = 128<<10 - 1
	// MaxErrorText is the maximum length of short messages, such as the error of an attempt.
	MaxErrorText = 1 << 10
)

// Attempt is one try of one shard on one node.
type Attempt struct {
	// Number is the number of the attempt, counted from 1. It is 0 if no attempt has been made.
	Number int `codec:"n" json:"number"`
	// Node is the ID of the attempt's node.
	Node string `codec:"no,omitempty" json:"node,omitempty"`
	// Incarnation is the incarnation of the node's agent to which the attempt was assigned.
	Incarnation uint64 `codec:"i,omitempty" json:"incarnation,omitempty"`
	// Fence is a fencing token that increases with every attempt of a shard. The process receives it as ROTA_FENCE.
	Fence uint64 `codec:"f,omitempty" json:"fence,omitempty"`
	// ArmedAt is the time at which the attempt was assigned to its node, or null.
	ArmedAt Time `codec:"a,omitempty" json:"armed_at"`
	// StartedAt is the time at which the attempt started, or null if it has not started.
	StartedAt Time `codec:"s,omitempty" json:"started_at"`
	// EndedAt is the time at which the attempt ended, or null if it has not ended.
	EndedAt Time `codec:"e,omitempty" json:"ended_at"`
	ExitResult
	// Error explains why the attempt failed.
	Error string `codec:"r,omitempty" json:"error,omitempty"`
	// Placed explains why this node was chosen, as of the time of that decision.
	Placed string `codec:"pl,omitempty" json:"placed,omitempty"`
	// Tail is the last 4 KiB of the attempt's output.
	Tail []byte `codec:"t,omitempty" json:"tail,omitempty"`
	// Truncated is true if the attempt printed more output than tail contains.
	Truncated bool `codec:"tr,omitempty" json:"truncated,omitempty"`
	// OutputBytes is the size of both streams after masking, including parts that were not kept. It is 0 if it is unknown.
	OutputBytes int64 `codec:"ob,omitempty" json:"output_bytes,omitempty"`
	// ErrorLine explains why the attempt did not succeed: the exception of a stack trace, the signal that ended a command,
	// or the last significant line of error output. It has at most 200 bytes.
	ErrorLine string `codec:"erl,omitempty" json:"error_line,omitempty"`
	// WasIdle is true once the attempt has reached the idle_timeout of a task whose on_idle is alert.
	WasIdle bool `codec:"wi,omitempty" json:"was_idle,omitempty"`
	// Awaited is set while the attempt counts as lost and its node may still report a result. Void, if set, says why
	// that result can no longer count.
	Awaited bool   `codec:"aw,omitempty" json:"-"`
	Void    string `codec:"vo,omitempty" json:"-"`
	// Late is the result that the node reported after the attempt had been marked as lost.
	Late *LateResult `codec:"lr,omitempty" json:"late_result,omitempty"`
	// ReplacedUpTo is the number of the last replacement that was dropped because the late result counted.
	ReplacedUpTo int `codec:"ru,omitempty" json:"-"`
	// Call describes the call of a handler. It is set only for the xxl-job driver.
	Call *HandlerCall `codec:"hc,omitempty" json:"call,omitempty"`
	// StopAfterLower and StopAfterUpper override the bounds of the attempt's stop_after. Read them with
	// [Attempt.StopAfterRange].
	StopAfterLower Duration `codec:"sl,omitempty" json:"-"`
	StopAfterUpper Duration `codec:"su,omitempty" json:"-"`
	// ClockRestarts is the value of Settings.ClockRestarts when the attempt was armed.
	ClockRestarts uint32 `codec:"cr,omitempty" json:"-"`
	// Unclaimed is true until the node has claimed the attempt. Such an attempt has not started, and its node has decided
	// nothing about it (rule 40).
	Unclaimed bool `codec:"uc,omitempty" json:"-"`
}

// Shard is one part of a task in a run, and the unit of placement.
type Shard struct {
	// RunID is the ID of the run.
	RunID string `codec:"id" json:"run_id"`
	// Task is the name of the task.
	Task string `codec:"t" json:"task"`
	// Index is the number of the shard, counted from 0.
	Index int `codec:"i" json:"shard"`
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// Version is the version of the job that the shard uses.
	Version uint64 `codec:"v" json:"version"`
	// State is the state of the shard.
	State ShardState `codec:"s" json:"state"`
	// Reason explains the state, such as why the shard failed.
	Reason string `codec:"r,omitempty" json:"reason,omitempty"`
	// Weight is the amount of a node's capacity that an attempt takes.
	Weight int `codec:"w" json:"weight"`
	// Current is the latest attempt.
	Current Attempt `codec:"c" json:"attempt"`
	// Past lists earlier attempts.
	Past []Attempt `codec:"p,omitempty" json:"past,omitempty"`
	// Why is the reason why the attempt is being withdrawn, such as pause or version. For a running attempt, it is set
	// if the process is to be stopped, for example to cancel or drain.
	Why string `codec:"y,omitempty" json:"why,omitempty"`
	// Known is true if an attempt is known to have started.
	Known bool `codec:"k,omitempty" json:"known,omitempty"`
	// Maybe is true if an attempt may have started, and there is no proof either way.
	Maybe bool `codec:"m,omitempty" json:"maybe,omitempty"`
	// Uncut is true if the task has one shard for each eligible node, and the leader has not yet determined those
	// nodes. Until then, this is the task's only shard, and it stays pending.
	Uncut bool `codec:"uc,omitempty" json:"-"`
	// Losses is the number of attempts that were lost with their node.
	Losses int `codec:"l,omitempty" json:"losses,omitempty"`
	// Among lists the nodes that are eligible for the gate of a per_node task. The gate becomes the shard of the node
	// on which it starts.
	Among []string `codec:"am,omitempty" json:"-"`
	// Tries is the number of attempts that have failed.
	Tries int `codec:"tr,omitempty" json:"tries,omitempty"`
	// NotBefore is the earliest time at which the next attempt may start, or null.
	NotBefore Time `codec:"nb,omitempty" json:"not_before"`
	// FailedStarts is the number of times that the current try failed to start because of its node.
	FailedStarts int `codec:"fs,omitempty" json:"failed_starts,omitempty"`
	// Count is the number of shards of the task. If it is omitted, the task has one shard.
	Count int `codec:"n,omitempty" json:"count,omitempty"`
	// NodeID is the ID of the only node that may run the shard, if it is bound to a node.
	NodeID string `codec:"ni,omitempty" json:"node_id,omitempty"`
	// Line is the shard's position in the queue: the time at which it began to wait, minus the head start for its job's
	// priority.
	Line Time `codec:"q,omitempty" json:"-"`
	// Pools lists the pools from which an attempt takes units.
	Pools []PoolUse `codec:"po,omitempty" json:"pools,omitempty"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// Label is the display name of the shard: its configured name, its item, its part of the range, or its node.
	Label string `codec:"la,omitempty" json:"name,omitempty"`
	// Deferred is true if the shard is pending and is held back by its task's max_parallel.
	Deferred bool `codec:"df,omitempty" json:"deferred,omitempty"`
	// Opener is true if the next attempt starts no process. It only lets a node decide whether the run starts, or
	// chooses the node of the workspace. Afterwards the shard begins to wait.
	//
	// See rule 25 of the protocol.
	Opener bool `codec:"op,omitempty" json:"opener,omitempty"`
	// InWorkspace is set if the shard must run on the node of its run's workspace.
	InWorkspace bool `codec:"ws,omitempty" json:"-"`
	// Offered is set while the current attempt is being retracted in favor of the late result of an earlier one.
	Offered *OfferedResult `codec:"of,omitempty" json:"-"`
	// Wait describes the event that a pending shard waits for, if that is not a node. The shard is not placed until the
	// event occurs.
	Wait *Wait `codec:"wt,omitempty" json:"wait,omitempty"`
	// PollUntil is the time at which a polling shard times out. It is set when the first poll starts.
	PollUntil Time `codec:"pu,omitempty" json:"poll_until,omitzero"`
	// App is the executor app that the shard's attempts call, and Executor the executor that a broadcast has given it.
	App      string `codec:"ap,omitempty" json:"-"`
	Executor string `codec:"ex,omitempty" json:"-"`
	// Child is the ID of the run that the shard has called. It is set only if a task of the job driver has shards.
	Child string `codec:"ch,omitempty" json:"child_run_id,omitempty"`
}

// Ref returns a reference to the shard's current attempt.
func (s *Shard) Ref() AttemptRef { return AttemptRef{s.RunID, s.Task, s.Index, s.Current.Number} }

// DueAt returns when the leader must act on a pending shard even if nothing else happens, or 0 if there is no such
// time. That is the end of its wait or, for a poll that waits for a node or a retry, its timeout.
func (s *Shard) DueAt() Time {
	switch {
	case s.Wait != nil:
		return s.Wait.Until
	case s.PollUntil != 0 && s.State == ShardPending:
		return s.PollUntil.Add(LastPollTime)
	}
	return 0
}

// AttemptRef identifies one attempt.
type AttemptRef struct {
	// RunID is the ID of the run.
	RunID string `codec:"r" json:"run_id"`
	// Task is the name of the task.
	Task string `codec:"t" json:"task"`
	// Shard is the number of the shard, counted from 0.
	Shard int `codec:"s,omitempty" json:"shard"`
	// Attempt is the number of the attempt, counted from 1.
	Attempt int `codec:"a" json:"attempt"`
}

// String returns "run/task/shard/attempt". This also identifies the attempt in the supervisor and in file names.
func (r AttemptRef) String() string {
	return fmt.Sprintf("%s/%s/%d/%d", r.RunID, r.Task, r.Shard, r.Attempt)
}

// StartFrom returns the earliest time at which an attempt of one of the run's shards may start. It takes into account
// the shard's retry delay and, for the gate, the run's start time.
func (r *Run) StartFrom(s *Shard) Time {
	if r.Opened {
		return s.NotBefore
	}
	return max(s.NotBefore, r.NotBefore)
}

// BoundsStart reports whether the run's start deadline applies to the next start of one of its shards. It does not apply
// to work that may have started (rule 20).
func (r *Run) BoundsStart(s *Shard) bool { return r.StartDeadline != 0 && !r.Opened && !s.Maybe }

// AwaitsClaim reports whether the shard's node has to claim the current attempt before it can start it (rule 40).
func (s *Shard) AwaitsClaim() bool { return s.State == ShardArmed && s.Current.Unclaimed }

// MayGoTo reports whether the shard can be placed on the node, because it is not bound to another node.
func (s *Shard) MayGoTo(node string) bool {
	return (s.NodeID == "" || s.NodeID == node) && (len(s.Among) == 0 || slices.Contains(s.Among, node))
}

// IsBound reports whether the shard is bound to one node, or will be once it starts.
func (s *Shard) IsBound() bool { return s.NodeID != "" || len(s.Among) > 0 }

// PredatesClock reports whether cluster time has been restarted since the attempt was armed. It may have gone back, so it
// no longer shows whether the attempt was due, or how long it has been running.
func (a *Attempt) PredatesClock(s *Settings) bool { return a.ClockRestarts != s.ClockRestarts }

// WasMade reports whether the attempt was placed on a node, or has begun to wait without one.
func (a *Attempt) WasMade() bool { return a.Node != "" || a.StartedAt != 0 }

// LastAttempt returns the last attempt that was made.
func (s *Shard) LastAttempt() *Attempt {
	if n := len(s.Past); !s.Current.WasMade() && n > 0 {
		return &s.Past[n-1]
	}
	return &s.Current
}

// Name returns "task NAME", followed by the number and the name of the shard if the task has several shards.
func (s *Shard) Name() string {
	switch {
	case s.Count <= 1:
		return "task " + s.Task
	case s.Label == "":
		return fmt.Sprintf("task %s, shard %d", s.Task, s.Index)
	}
	return fmt.Sprintf("task %s, shard %d (%s)", s.Task, s.Index, s.Label)
}

// AwaitsPlacement reports whether a shard is in the queue of the work that the leader places on nodes.
func (s *Shard) AwaitsPlacement() bool {
	return s.State == ShardPending && !s.Deferred && s.Wait == nil
}
