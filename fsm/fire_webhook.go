package fsm

import (
	"fmt"
	"iter"
	"time"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file handles the calls of a call trigger that start no run at once: a pause holds them, or they are refused.

// refusedCallWindow is the time for which the event of a refused call absorbs equal refusals.
const refusedCallWindow = model.Duration(time.Hour)

// holdsCall reports whether a command is a call whose run must wait for the end of a pause.
func (v *View) holdsCall(cmd *StartRun) bool {
	if !cmd.Call || !cmd.Hold || !v.supports(model.FeatureHeldCalls) {
		return false
	}
	job := v.Job(cmd.Job)
	return job != nil && job.Paused && !job.Shadow
}

func (v *View) checkRoomToHold(job model.JobKey) error {
	if v.activeRunCount(job) >= MaxQueuedRuns {
		return fmt.Errorf("%w: job %s is paused, and cannot hold more than %d runs: resume it, or cancel some of them", model.ErrConflict, job, MaxQueuedRuns)
	}
	return nil
}

// NoteRefusedCall adds a refused call to the history of the cluster. It ignores a job that does not exist. If the command
// is applied twice, the call is counted twice.
type NoteRefusedCall struct {
	At  model.Time   `codec:"at"`
	Job model.JobKey `codec:"j"`
	// Ref is the branch or tag of a push, if the call is one.
	Ref    string `codec:"r,omitempty"`
	Reason string `codec:"t"`
}

func applyNoteRefusedCall(c *change, cmd *NoteRefusedCall) (any, error) {
	if c.Job(cmd.Job) == nil {
		return nil, nil
	}
	e := model.ClusterEvent{At: cmd.At, Kind: model.ClusterEventCallRefused, Namespace: cmd.Job.Namespace, Job: cmd.Job.Name}
	e.Subject, e.Text = model.ClipWhole(cmd.Ref, maxEventText), model.ClipWhole(cmd.Reason, maxEventText)
	latest := First(c.RefusedCalls(cmd.Job))
	if latest == nil || latest.Subject != e.Subject || latest.Text != e.Text || e.At < latest.At || e.At > latest.At.Add(refusedCallWindow) {
		recordClusterEvent(c, e)
		return nil, nil
	}
	merged := *latest
	merged.More++
	merged.ModifyIndex = c.index
	c.put(tableClusterEvents, &merged)
	return nil, nil
}

// RefusedCalls yields the events about the refused calls of a job, the newest first.
func (v *View) RefusedCalls(job model.JobKey) iter.Seq[*model.ClusterEvent] {
	return scan[model.ClusterEvent](v, tableClusterEvents, byRefusedJob, rowkey.Job(job))
}

func refusedJobKey(e *model.ClusterEvent) []byte {
	if e.Kind != model.ClusterEventCallRefused {
		return nil
	}
	return rowkey.Job(model.JobKey{Namespace: e.Namespace, Name: e.Job})
}
