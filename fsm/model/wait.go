package model

// Kinds of waits.
const (
	// WaitCondition means that the leader must evaluate the task's when.
	WaitCondition = "condition"
	// WaitPoll means that the last poll returned "not yet", and the next one is due at Until.
	WaitPoll = "poll"
	// WaitRetry means that the next try of a task of the job driver is due at Until.
	WaitRetry = "retry"
	// WaitChild means that the task has called another job, and waits for the end of that run.
	WaitChild = "job"
	// WaitRun means that the task waits for another job's run for a given time.
	WaitRun = "run"
	// WaitApproval means that the task waits for a user's decision.
	WaitApproval = "approval"
)

// Wait describes the event that a pending shard waits for instead of a node.
//
// It never changes, so copies of a shard share it.
type Wait struct {
	// Kind is the kind of wait: condition, poll, retry, job (a run that the task has called), run (a run that it waits
	// for) or approval.
	Kind string `codec:"k" json:"kind"`
	// Until is when the next poll or try is due. For the other kinds it is when the task times out, if it has a timeout.
	Until Time `codec:"u,omitempty" json:"until,omitzero"`
	// Evaluated is set once the leader has computed the task's params, time or message.
	Evaluated bool `codec:"e,omitempty" json:"-"`
	// Job is the name of the job that the task calls or waits for.
	Job string `codec:"j,omitempty" json:"job,omitempty"`
	// Task is the name of the task of that job that this task waits for.
	Task string `codec:"ta,omitempty" json:"task,omitempty"`
	// Time is the run.time of the run that the task waits for.
	Time Time `codec:"t,omitempty" json:"time,omitzero"`
	// RunID is the ID of the run that the task has called.
	RunID string `codec:"r,omitempty" json:"run_id,omitempty"`
	// Message is the question of an approval, with its secrets masked.
	Message string `codec:"m,omitempty" json:"message,omitempty"`
}

// Is reports whether there is a wait, and of that kind.
func (w *Wait) Is(kind string) bool { return w != nil && w.Kind == kind }

// FollowsJob reports whether the wait depends on the state of a job.
func (w *Wait) FollowsJob() bool { return w.Is(WaitChild) || w.Is(WaitRun) && w.Evaluated }

// NeedsEvaluation reports whether the leader must evaluate a text of the task, and needs nothing else to do so.
func (w *Wait) NeedsEvaluation() bool {
	return (w.Is(WaitCondition) || w.Is(WaitRun) || w.Is(WaitApproval)) && !w.Evaluated
}

// HasChild reports whether the task has started a run of another job, whose end it has not yet seen.
func (w *Wait) HasChild() bool { return w != nil && w.RunID != "" }

// Approval is a person's decision on a task of the approval driver.
type Approval struct {
	// Approved is true if the task was approved, and false if it was rejected.
	Approved bool `codec:"a,omitempty" json:"approved"`
	// By identifies who made the decision.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// At is the time of the decision.
	At Time `codec:"t" json:"at"`
	// Comment is the comment that was given with the decision.
	Comment string `codec:"c,omitempty" json:"comment,omitempty"`
}

// Caller identifies the task that has started a run with the job driver.
type Caller struct {
	// Task is the name of the calling task.
	Task string `codec:"t" json:"task"`
	// Depth is the nesting depth of the call. It is 1 if the calling run was not itself called.
	Depth int `codec:"d" json:"depth"`
	// Shard is the number of the calling shard, counted from 0.
	Shard int `codec:"s,omitempty" json:"shard,omitempty"`
	// Root is the ID of the run at the top of the chain of callers. Reserved is the number of shards that the run takes
	// from the shard budget while it is active. Neither is set in a run from before FeatureShardBudget.
	Root     string `codec:"ro,omitempty" json:"-"`
	Reserved int    `codec:"re,omitempty" json:"-"`
}

// MaxCallDepth is how many levels of jobs may call each other below the first job.
const MaxCallDepth = 8

// CallDepth returns how many callers are above the run.
func (r *Run) CallDepth() int {
	if r.Caller == nil {
		return 0
	}
	return r.Caller.Depth
}

// BoundByCall reports whether the run was called for one node, which is its Origin.
func (r *Run) BoundByCall() bool { return r.Origin != "" && r.Trigger == TriggerJob }

// Limits of delayed runs.
const (
	// MaxDelayedRuns is for one namespace.
	MaxDelayedRuns = 20_000
	MaxDelay       = 366 * Day
)
