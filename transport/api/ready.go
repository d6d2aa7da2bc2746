package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Reasons for which a task waits.
const (
	WaitsNothing = "nothing"
	WaitsPlace   = "place"
	WaitsTurn    = "turn"
	WaitsTime    = "time"
	WaitsRun     = "run"
	WaitsTask    = "task"
	WaitsJob     = "job"
	// A task waits for these without a node. They have the names of the kinds of their causes.
	WaitsCondition = model.CauseCondition
	WaitsPoll      = model.CausePoll
	WaitsOtherJob  = model.CauseOtherJob
	WaitsApproval  = model.CauseApproval
)

// Ready lists the tasks of active runs that have not started, and the reasons why they wait.
type Ready struct {
	// Time is the current cluster time.
	Time model.Time `json:"time"`
	// Items lists the tasks that could start now, followed by the waiting tasks, grouped by waits_for.
	Items []ReadyTask `json:"items"`
	// Ready is the number of items that could start now, including those beyond the limit.
	Ready int `json:"ready"`
	// Waiting is the number of all other items, including those beyond the limit.
	Waiting int `json:"waiting"`
	// Truncated is true if there were too many tasks to examine. The counts are then too low.
	Truncated bool `json:"truncated,omitempty"`
}

// ReadyTask is a task with shards that have not started, or a job that waits for other jobs.
type ReadyTask struct {
	// Namespace is the namespace of the job.
	Namespace string `json:"namespace"`
	// Job is the name of the job.
	Job string `json:"job"`
	// RunID is the ID of the run. It is omitted for a job that waits for other jobs.
	RunID string `json:"run_id,omitempty"`
	// Task is the name of the task. It is omitted for a job that waits for other jobs, and for a delayed run.
	Task string `json:"task,omitempty"`
	// Shards is the number of the task's shards that have not started. It is omitted until the task has been divided
	// into shards.
	Shards int `json:"shards,omitempty"`
	// WaitsFor is the kind of wait: nothing (the task could start now), place (a node or a pool), turn (max_parallel),
	// time, run (another run of the same job), task, job (a job listed in after), condition (when), poll, other_job (the
	// job and wait drivers), or approval.
	WaitsFor string `json:"waits_for"`
	// Reason describes the wait in words, including the names involved.
	Reason string `json:"reason"`
}

// ReadyTasks returns the tasks that could start now, and what the other tasks wait for. An empty namespace in the
// selection means all namespaces. A limit of 0 means DefaultTopRows.
func (c *Client) ReadyTasks(ctx context.Context, jobs Selection, limit int) (Ready, error) {
	return readOne[Ready](ctx, c, "/v1/tasks/ready", jobs.query("limit", unless0(int64(limit))), Read{})
}
