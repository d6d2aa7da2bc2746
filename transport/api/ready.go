package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// What a task waits for.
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

// Ready lists what has not started of all active runs.
type Ready struct {
	Time model.Time `json:"time"`
	// Items begins with what could start now, and goes on in the order of the kinds of waits_for.
	Items []ReadyTask `json:"items"`
	// Ready counts the items that could start now, Waiting all others, also those beyond the limit.
	Ready   int `json:"ready"`
	Waiting int `json:"waiting"`
	// Truncated: there are too many to look at, and the counts are too low.
	Truncated bool `json:"truncated,omitempty"`
}

// ReadyTask is a task of which something has not started, or a job that waits for others.
type ReadyTask struct {
	Namespace string `json:"namespace"`
	Job       string `json:"job"`
	// RunID and Task are empty for a job that waits for others, and Task is empty for a delayed run.
	RunID string `json:"run_id,omitempty"`
	Task  string `json:"task,omitempty"`
	// Shards is how many of it have not started; 0 before the task is cut.
	Shards int `json:"shards,omitempty"`
	// WaitsFor is nothing (it could start now), place (a node or a pool), turn (max_parallel), time, run (of its own job),
	// task, job (by after), condition (when), poll, other_job (the drivers job and wait), or approval.
	WaitsFor string `json:"waits_for"`
	// Reason is the same in words, with names.
	Reason string `json:"reason"`
}

// ReadyTasks returns what could start now, and what the other tasks wait for. Jobs without a namespace means all; a limit of
// 0 means DefaultTopRows.
func (c *Client) ReadyTasks(ctx context.Context, jobs Selection, limit int) (Ready, error) {
	return readOne[Ready](ctx, c, "/v1/tasks/ready", jobs.query("limit", unless0(int64(limit))), Read{})
}
