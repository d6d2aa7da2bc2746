package model

// The actions that a retry can take for a task.
const (
	// RetryKeeps means that the task keeps its result.
	RetryKeeps = "keep"
	// RetrySkips means that the task is skipped, because the retained results do not meet its run_if.
	RetrySkips = "skip"
	// RetryContinues means that the shards that have not succeeded run again.
	RetryContinues = "continue"
	// RetryRepeats means that the whole task runs again, and its earlier results are discarded.
	RetryRepeats = "repeat"
	// RetryAdds means that the task is new in this version, and runs.
	RetryAdds = "add"
	// RetryRemoves means that this version no longer has the task.
	RetryRemoves = "remove"
	// RetryMarks means that the task succeeds without running, because a person has done its work.
	RetryMarks = "mark_done"
)

// RetryPlan describes the effect that a retry of a run would have.
type RetryPlan struct {
	// RunID is the ID of the run.
	RunID string `json:"run_id"`
	// FromVersion is the version of the job that the run uses now.
	FromVersion uint64 `json:"from_version"`
	// ToVersion is the version of the job with which the run would continue.
	ToVersion uint64 `json:"to_version"`
	// Tasks lists the tasks in an order in which they could run, followed by the tasks that would be removed.
	Tasks []TaskRetry `json:"tasks"`
	// NewWorkspace explains why the run would continue with an empty workspace. It is omitted if the run keeps its
	// files.
	NewWorkspace string `json:"new_workspace,omitempty"`
}

// TaskRetry describes the effect that a retry would have on one task.
type TaskRetry struct {
	// Name is the name of the task.
	Name string `json:"name"`
	// Action is the effect on the task: keep, skip, continue, repeat, add, remove or mark_done.
	Action string `json:"action"`
	// Reason explains the action.
	Reason string `json:"reason,omitempty"`
	// Changed is true if the two versions define the task differently.
	Changed bool `json:"changed,omitempty"`
}
