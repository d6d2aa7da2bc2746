package model

import "fmt"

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
	// Unstarted lists, for each task that would be marked as done, the steps of called runs that the mark would pass
	// although they never ran.
	Unstarted map[string][]UnstartedStep `json:"unstarted,omitempty"`
	// Question is set if the retry would be refused until a person has answered it.
	Question *Question `json:"question,omitempty"`
	// Notes lists the doubts that do not keep the retry from starting.
	Notes []Doubt `json:"notes,omitempty"`
	// NewRun is true if a new run would start: one for a part of the graph, or the one with which the job's make_up answers its
	// doubts. The latter repeats every task, and lists none.
	NewRun bool `json:"new_run,omitempty"`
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

// UnstartedStep is a task of a called run that never ran, or of which some shards never ran.
type UnstartedStep struct {
	// RunID is the ID of the called run.
	RunID string `json:"run_id"`
	// Job is the name of the called job. It is omitted if the run is no longer kept.
	Job string `json:"job,omitempty"`
	// For is the name of the shard that has made the call, such as a node or an item.
	For string `json:"for,omitempty"`
	// Task is the name of the task. It is omitted if the tasks of the run are unknown, because the run is no longer
	// kept or there are too many to check.
	Task string `json:"task,omitempty"`
	// Shards is the number of shards that never ran. It is omitted if the task did not begin at all.
	Shards int `json:"shards,omitempty"`
}

// String describes the step, such as "start in run 01MATG4P (job host, for web2)".
func (s UnstartedStep) String() string {
	text := s.Task
	switch {
	case s.Task == "":
		text = "any steps that could not be checked"
	case s.Shards == 1:
		text = "1 shard of " + s.Task
	case s.Shards > 1:
		text = fmt.Sprintf("%d shards of %s", s.Shards, s.Task)
	}
	text += " in run " + s.RunID
	switch {
	case s.Job == "":
		return text + " (no longer kept)"
	case s.For == "":
		return fmt.Sprintf("%s (job %s)", text, s.Job)
	}
	return fmt.Sprintf("%s (job %s, for %s)", text, s.Job, s.For)
}
