package model

import (
	"fmt"
	"slices"
)

// ShardState is where a shard stands; see the package documentation.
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
	// ShardSkipped: its node was lost or its exit code skips it, and its task goes on without it.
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

// Why an armed attempt is being taken back.
const (
	WhyPause   = "pause"
	WhyManual  = "manual"
	WhyVersion = "version"
	WhyCancel  = "cancel"
	WhyReplace = "replace"
	WhyDrain   = "drain"
	// WhyResult: an earlier attempt, which was marked as lost, has reported its result.
	WhyResult = "result"
	// WhyTimeout: the task has timed out, and waits for the end of the run that it has started.
	WhyTimeout = "timeout"
)

// Bounds of a shard's past and of what a report may carry.
const (
	MaxTail = 4 << 10
	// MaxOutput is the most of a last line that is handed to a later task: what Linux takes
	// for one argument, with the 0 at its end. Of a variable its name and the = count as well.
	MaxOutput = 128<<10 - 1
	// MaxErrorText bounds short texts, such as the error of an attempt.
	MaxErrorText = 1 << 10
)

// Attempt is one try of one shard on one node.
type Attempt struct {
	// Number counts the shard's attempts from 1; 0 means that none was made.
	Number int `codec:"n" json:"number"`
	// Node is the ID of the node, Incarnation which of its starts.
	Node        string `codec:"no,omitempty" json:"node,omitempty"`
	Incarnation uint64 `codec:"i,omitempty" json:"incarnation,omitempty"`
	// Fence grows with every attempt of a shard. The process has it as ROTA_FENCE.
	Fence     uint64 `codec:"f,omitempty" json:"fence,omitempty"`
	ArmedAt   Time   `codec:"a,omitempty" json:"armed_at"`
	StartedAt Time   `codec:"s,omitempty" json:"started_at"`
	EndedAt   Time   `codec:"e,omitempty" json:"ended_at"`
	ExitResult
	Error string `codec:"r,omitempty" json:"error,omitempty"`
	// Placed says why it was given to this node, as of the decision.
	Placed string `codec:"pl,omitempty" json:"placed,omitempty"`
	// Tail is the end of the attempt's output. Truncated: there was more.
	Tail      []byte `codec:"t,omitempty" json:"tail,omitempty"`
	Truncated bool   `codec:"tr,omitempty" json:"truncated,omitempty"`
	// Awaited is set while the attempt counts as lost and its node may still report a result. Void, if set, says why
	// that result can no longer count.
	Awaited bool   `codec:"aw,omitempty" json:"-"`
	Void    string `codec:"vo,omitempty" json:"-"`
	// Late is the result that the node reported after the attempt had been marked as lost.
	Late *LateResult `codec:"lr,omitempty" json:"late_result,omitempty"`
	// ReplacedUpTo is the number of the last replacement that was dropped because the late result counted.
	ReplacedUpTo int `codec:"ru,omitempty" json:"-"`
	// WasIdle is set once the attempt has reached the idle_timeout of a task with on_idle = "alert".
	WasIdle bool `codec:"wi,omitempty" json:"was_idle,omitempty"`
}

// Shard is one slice of a task of a run.
type Shard struct {
	RunID     string     `codec:"id" json:"run_id"`
	Task      string     `codec:"t" json:"task"`
	Index     int        `codec:"i" json:"shard"`
	Namespace string     `codec:"ns" json:"namespace"`
	Job       string     `codec:"j" json:"job"`
	Version   uint64     `codec:"v" json:"version"`
	State     ShardState `codec:"s" json:"state"`
	Reason    string     `codec:"r,omitempty" json:"reason,omitempty"`
	Weight    int        `codec:"w" json:"weight"`
	// Current is the latest attempt, Past has those before it.
	Current Attempt   `codec:"c" json:"attempt"`
	Past    []Attempt `codec:"p,omitempty" json:"past,omitempty"`
	// Why is set while retracting, and while running, to WhyCancel or WhyDrain, if
	// the process is to be killed.
	Why string `codec:"y,omitempty" json:"why,omitempty"`
	// Known: an attempt is known to have started. Maybe: one may have, and
	// there is no proof either way.
	Known  bool `codec:"k,omitempty" json:"known,omitempty"`
	Maybe  bool `codec:"m,omitempty" json:"maybe,omitempty"`
	Losses int  `codec:"l,omitempty" json:"losses,omitempty"`
	// Uncut: the task has one shard for each node that may take it, and the leader has
	// yet to say which those are. Until then this is the only one, and stays pending.
	Uncut bool `codec:"uc,omitempty" json:"-"`
	// Among are the nodes that may take the gate of a task with a shard for each node. It
	// becomes that of the node on which it starts.
	Among []string `codec:"am,omitempty" json:"-"`
	// Tries counts the attempts that failed; NotBefore is when the next may start.
	Tries     int  `codec:"tr,omitempty" json:"tries,omitempty"`
	NotBefore Time `codec:"nb,omitempty" json:"not_before"`
	// FailedStarts counts the starts of this try that failed by their node.
	FailedStarts int `codec:"fs,omitempty" json:"failed_starts,omitempty"`
	// Count is how many shards the task has; 0 means 1.
	Count int `codec:"n,omitempty" json:"count,omitempty"`
	// NodeID is the only node that may take the shard, if it is set.
	NodeID string `codec:"ni,omitempty" json:"node_id,omitempty"`
	// Line is the shard's place in the line of those that wait: the instant from
	// which it waits, less what its job's priority puts it ahead.
	Line Time `codec:"q,omitempty" json:"-"`
	// Pools are what an attempt of the shard takes of the cluster's pools.
	Pools       []PoolUse `codec:"po,omitempty" json:"pools,omitempty"`
	ModifyIndex uint64    `codec:"mi" json:"modify_index"`
	// Label is the shard's name for people: a given one, its item, its part of the range, or its node.
	Label string `codec:"la,omitempty" json:"name,omitempty"`
	// Deferred: it is pending, and not placed before its task's max_parallel lets it.
	Deferred bool `codec:"df,omitempty" json:"deferred,omitempty"`
	// Offered is set while the current attempt is being retracted in favor of the late result of an earlier one.
	Offered *OfferedResult `codec:"of,omitempty" json:"-"`
	// Wait is set while the shard is pending and waits for something other than a node. It is not placed until then.
	Wait *Wait `codec:"wt,omitempty" json:"wait,omitempty"`
	// PollUntil is when a polling shard gives up. It is set by the first result "not yet".
	PollUntil Time `codec:"pu,omitempty" json:"poll_until,omitzero"`
	// Opener is set if the next attempt starts no process. It only lets a node decide whether the run happens (rule 25),
	// or chooses the node of the workspace. Afterwards the shard begins to wait.
	Opener bool `codec:"op,omitempty" json:"opener,omitempty"`
	// InWorkspace is set if the shard must run on the node of its run's workspace.
	InWorkspace bool `codec:"ws,omitempty" json:"-"`
}

// Ref names the shard's current attempt.
func (s *Shard) Ref() AttemptRef { return AttemptRef{s.RunID, s.Task, s.Index, s.Current.Number} }

// AttemptRef names one attempt.
type AttemptRef struct {
	RunID   string `codec:"r" json:"run_id"`
	Task    string `codec:"t" json:"task"`
	Shard   int    `codec:"s,omitempty" json:"shard"`
	Attempt int    `codec:"a" json:"attempt"`
}

// String returns "run/task/shard/attempt", which is also the attempt's identity
// outside the state: in the supervisor, in file names, in ROTA_ATTEMPT.
func (r AttemptRef) String() string {
	return fmt.Sprintf("%s/%s/%d/%d", r.RunID, r.Task, r.Shard, r.Attempt)
}

// StartFrom returns the time before which no attempt of one of the run's shards may
// start: that of its retry and, for the gate, that of the run.
func (r *Run) StartFrom(s *Shard) Time {
	if r.Opened {
		return s.NotBefore
	}
	return max(s.NotBefore, r.NotBefore)
}

// MayGoTo reports whether the shard is bound to no other node.
func (s *Shard) MayGoTo(node string) bool {
	return (s.NodeID == "" || s.NodeID == node) && (len(s.Among) == 0 || slices.Contains(s.Among, node))
}

// IsBound reports whether the shard is for one node, or becomes so by its start.
func (s *Shard) IsBound() bool { return s.NodeID != "" || len(s.Among) > 0 }

// WasMade reports whether the attempt was placed on a node, or has begun to wait without one.
func (a *Attempt) WasMade() bool { return a.Node != "" || a.StartedAt != 0 }

// LastAttempt returns the last attempt that was made.
func (s *Shard) LastAttempt() *Attempt {
	if n := len(s.Past); !s.Current.WasMade() && n > 0 {
		return &s.Past[n-1]
	}
	return &s.Current
}

// Name returns "task NAME", with the number and the name of the shard if there are several.
func (s *Shard) Name() string {
	switch {
	case s.Count <= 1:
		return "task " + s.Task
	case s.Label == "":
		return fmt.Sprintf("task %s, shard %d", s.Task, s.Index)
	}
	return fmt.Sprintf("task %s, shard %d (%s)", s.Task, s.Index, s.Label)
}
