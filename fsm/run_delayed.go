package fsm

import (
	"fmt"
	"iter"
	"time"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A delayed run has its tasks but no shard, and is not among the active runs of its job, so it affects no other run.
// It is admitted when it is due, as if it had been requested at that moment.

// fullQueuePause is how long a delayed run that is due waits before it tries again to enter a full queue.
const fullQueuePause = model.Duration(30 * time.Second)

func delayedRunIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(byDelayed, func(r *model.Run) []byte {
			if !r.Delayed() {
				return nil
			}
			return rowkey.AppendText(rowkey.Fire(r.JobKey(), r.NotBefore), r.ID)
		}),
		storage.IndexOf(byRepeat, func(r *model.Run) []byte {
			if !isNextRepeat(r) {
				return nil
			}
			return rowkey.AppendText(rowkey.Job(r.JobKey()), r.ID)
		}),
		storage.CountOf(delayedCount, func(r *model.Run) []byte {
			if !r.Delayed() || isNextRepeat(r) {
				return nil
			}
			return rowkey.Text(r.Namespace)
		}),
	}
}

// DelayedRuns yields the delayed runs of a job, the earliest first.
func (v *View) DelayedRuns(k model.JobKey) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byDelayed, rowkey.Job(k))
}

// AllDelayedRuns yields the delayed runs of every job.
func (v *View) AllDelayedRuns() iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byDelayed, nil)
}

// DelayCause returns the reason why a delayed run waits, or nil for any other run.
func DelayCause(r *model.Run) *model.Cause {
	if !r.Delayed() {
		return nil
	}
	text := "it was requested for " + r.NotBefore.Seconds()
	if isNextRepeat(r) {
		text = "the delay of its job's repeat trigger ends at " + r.NotBefore.Seconds()
	}
	if r.WakeAt != r.NotBefore {
		text += fmt.Sprintf(", and waits for a place in its job's queue of %d runs", MaxQueuedRuns)
	}
	return &model.Cause{Kind: model.CauseDelayed, Until: r.WakeAt, Text: text}
}

// delay makes a new run wait until the given time.
func (v *View) delay(run *model.Run, until model.Time) error {
	if run.Trigger != model.TriggerDelayed || until > run.CreatedAt.Add(model.MaxDelay) {
		return model.Reason("start_too_late").Wrap(
			fmt.Errorf("%w: a run can be delayed by at most %d days: use a schedule with at for a later time", model.ErrInvalid, model.MaxDelay/model.Day), int64(model.MaxDelay/model.Day))
	}
	if n := v.counted(tableRuns, delayedCount, rowkey.Text(run.Namespace)); n >= model.MaxDelayedRuns {
		return fmt.Errorf("%w: namespace %s has %d delayed runs, which is the limit: wait until some are due, or cancel some", model.ErrConflict, run.Namespace, n)
	}
	run.NotBefore, run.WakeAt = until, until
	if run.OverlapPolicy().Skips { // nobody is there to be refused when it is due
		run.Overlap = model.OverlapQueue
	}
	return nil
}

// wakeDelayed admits a delayed run that is due.
func wakeDelayed(c *change, run *model.Run, at model.Time) {
	job := c.Job(run.JobKey())
	if job.Deleting {
		cancelRun(c, run, "job deleted", at)
		return
	}
	if isNextRepeat(run) && c.hasActiveRuns(job.Key()) { // the delay begins again when those runs have ended
		c.deleteRun(run.ID)
		return
	}
	r := *run
	r.WakeAt, r.CreateIndex = 0, 0 // the order of a job's runs is that of their admission
	full := r.OverlapPolicy().Exclusive && c.rivalCount(r.JobKey(), r.OverlapGroup) >= MaxQueuedRuns
	if full || admitRequestedRun(c, job, &r) != nil {
		r = *run
		r.WakeAt = at.Add(fullQueuePause)
	}
	c.putRun(&r)
	if len(r.WaitsFor) == 0 {
		admitRun(c, &r, at)
	}
}
