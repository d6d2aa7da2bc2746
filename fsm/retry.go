package fsm

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"hash/fnv"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// retry puts a failed shard back for another try, if its task allows one, and
// reports whether it did. The instant is decided here, so that it survives the
// leader; the jitter is a hash, so that every replica comes to the same one.
func retry(c *change, old *model.Shard, task *model.Task, at model.Time) bool {
	if task == nil || old.Tries+1 >= task.Retry.Attempts {
		return false
	}
	s := *old // what is in the store must not change: its indexes are made of it
	s.Tries, s.FailedStarts = s.Tries+1, 0
	s.Reason = fmt.Sprintf("try %d of %d after %s", s.Tries+1, task.Retry.Attempts, s.Current.Failure())
	s.NotBefore = at.Add(retryDelay(task.Retry, s.Tries, jitterOf(&s)))
	s.Line = model.PlaceInLine(s.NotBefore, c.Priority(c.Spec(c.Run(s.RunID))))
	endAttempt(&s)
	s.State, s.Why = model.ShardPending, ""
	requeue(c, &s)
	notifyAttempt(c, model.EventRetry, &s, s.LastAttempt(), s.Reason, at)
	return true
}

// retryDelay is the pause before the n-th retry: backoff, doubled with each, at most
// max_backoff, less up to a quarter by jitter (0 to 255).
func retryDelay(r model.Retry, n int, jitter byte) model.Duration {
	d, limit := r.Backoff, r.MaxBackoff
	if d == 0 {
		d = model.DefaultBackoff
	}
	if limit == 0 {
		limit = max(model.DefaultMaxBackoff, d)
	}
	for range n - 1 {
		if d >= limit {
			break
		}
		d *= 2
	}
	d = min(d, limit)
	return d - d/4*model.Duration(jitter)/255
}

func jitterOf(s *model.Shard) byte {
	h := fnv.New32a()
	h.Write(rowkey.Shard(s.RunID, s.Task, s.Index))
	var n [8]byte
	binary.BigEndian.PutUint64(n[:], uint64(s.Tries))
	h.Write(n[:])
	return byte(h.Sum32())
}

// RetryRun takes an ended run up again: what did not succeed of it, and what
// hangs on that.
type RetryRun struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Number is how many retries of the run there are then. One that there has
	// been already changes nothing.
	Number int `codec:"n"`
}

func applyRetryRun(c *change, cmd *RetryRun) (any, error) {
	run := c.Run(cmd.ID)
	if run == nil {
		return nil, fmt.Errorf("run %s: %w", cmd.ID, model.ErrNotFound)
	}
	if cmd.Number <= run.Retries {
		return run, nil
	}
	if err := cmp.Or(mayRetry(c, run, cmd.At), c.checkUnbound(run.JobKey(), "retried"), c.checkWaitingQuota(run.Namespace)); err != nil {
		return nil, err
	}
	armed, behind, err := clearWay(c, run)
	if err != nil {
		return nil, err
	}
	voidBeforeRetry(c, run)
	r := *run
	r.Retries = cmd.Number
	reopen(c, &r, cmd.At)
	if r.TasksDone == r.TasksTotal { // it was cancelled when all was done already
		endRun(c, &r, cmd.At)
		return c.Run(r.ID), nil
	}
	readmit(c, &r, armed, behind, cmd.At)
	return c.Run(r.ID), nil
}

// readmit puts a run that is retried before those that clearWay has found, and releases its tasks once it may.
func readmit(c *change, r *model.Run, armed []*model.Shard, behind []*model.Run, at model.Time) {
	for _, gate := range armed {
		r.WaitsFor = append(r.WaitsFor, gate.RunID)
		retract(c, gate, model.WhyManual)
	}
	for _, other := range behind {
		putBehind(c, other, r.ID)
	}
	c.putRun(r)
	if len(r.WaitsFor) == 0 {
		admitRun(c, c.Run(r.ID), at)
	}
}

func mayRetry(c *change, run *model.Run, at model.Time) error {
	job := c.Job(run.JobKey())
	switch {
	case job.Deleting:
		return fmt.Errorf("job %s: %w", run.JobKey(), model.ErrDeleting)
	case !run.State.Ended():
		return fmt.Errorf("%w: run %s is %s: it can be retried once it has ended, and the failed shards of one task (--task) at any time", model.ErrConflict, run.ID, run.State)
	case run.State == model.RunSucceeded:
		return fmt.Errorf("%w: run %s has succeeded: there is nothing to retry", model.ErrConflict, run.ID)
	case !run.Opened && run.NotBefore > at: // it would start early, or hold up what is due before it
		return errNotDue(run)
	case c.Version(run.JobKey(), run.Version) == nil:
		return fmt.Errorf("%w: job %s no longer keeps version %d, which run %s was made of: start a new run", model.ErrConflict, run.JobKey(), run.Version, run.ID)
	}
	return c.checkNotRepeated(run)
}

// clearWay returns what must make way for a run that is retried: fires
// that are armed, to be asked back, and those that sit on no node and come after
// it. It is ErrOverlap if something else is active and the policy minds.
func clearWay(c *change, run *model.Run) (armed []*model.Shard, behind []*model.Run, err error) {
	if !run.OverlapPolicy().Exclusive {
		return nil, nil, nil
	}
	parked := c.parkedRuns(run.JobKey())
	for other := range c.ActiveRuns(run.JobKey()) {
		gate := c.Shard(other.ID, other.Gate, 0)
		unstarted := other.ScheduledAt != 0 && !other.Opened && gate != nil && !gate.Maybe
		switch {
		case unstarted && gate.State == model.ShardPending, other.Held && parked != nil:
			behind = append(behind, other)
		case unstarted && gate.State == model.ShardArmed && run.OverlapPolicy().Skips:
			armed = append(armed, gate)
		default:
			return nil, nil, fmt.Errorf("job %s, run %s: %w", run.JobKey(), other.ID, model.ErrOverlap)
		}
	}
	return armed, behind, nil
}

// reactivate makes an ended run active again, which the caller puts. Its tasks stay as they are.
func reactivate(c *change, r *model.Run, at model.Time) {
	r.FailedBefore = c.supports(model.FeatureConsecutiveFailures) && (r.FailedBefore || r.State == model.RunFailed)
	if c.supports(model.FeatureLateResults) {
		r.EndedBefore, r.StoppedAt = max(r.EndedBefore, r.EndedAt), 0
	}
	r.State = model.RunRunning
	if r.StartedAt == 0 {
		r.State = model.RunPending
	} else {
		setDeadline(r, c.Spec(r), at)
	}
	r.Opened, r.Cancelling, r.TimedOut, r.EndedAt, r.Reason, r.Condition = true, false, false, 0, "", nil
	stats := c.statsFor(r.JobKey())
	dropRunOf(stats, r)
	c.putStats(stats)
	r.Bytes, r.Failure, r.CancelledBy, r.Blocked, r.Cleanup = 0, nil, "", false, ""
	adoptTime(c, r)
	keepResult(c, r)
}

// reopen reactivates a run, and has its tasks wait that are to be done over. The shards that they have stay, so that
// attempts count on.
func reopen(c *change, r *model.Run, at model.Time) {
	reactivate(c, r, at)
	r.TasksDone, r.TasksFailed = r.TasksTotal, 0
	skipped := map[string]bool{}
	over := map[string]bool{}
	for _, t := range model.InOrder(c.Spec(r)) {
		rt := c.Task(r.ID, t.Name)
		hangs, skip := 0, false
		for _, d := range t.DependsOn {
			if over[d] {
				hangs++
			}
			skip = skip || skipped[d] && t.Condition() == model.RunIfAllSuccess
		}
		switch {
		case skip:
			skipped[t.Name] = true
			skipTask(c, rt, at)
		case hangs > 0 || rt.State.Failed():
			over[t.Name] = true
			r.TasksDone--
			redoTask(c, rt, hangs)
		default:
			skipped[t.Name] = rt.State == model.TaskSkipped
		}
	}
}

// skipTask skips a task because one that it depends on stays skipped.
func skipTask(c *change, old *model.RunTask, at model.Time) {
	if old.State == model.TaskSkipped {
		return
	}
	rt := model.RunTask{RunID: old.RunID, Name: old.Name, State: model.TaskSkipped, Shards: old.Shards, EndedAt: at}
	rt.Reason = "a task that it depends on was skipped"
	c.putTask(&rt)
}

// redoTask has a task wait for as many others as are done over before it. If
// there are none, only what did not succeed of it is.
func redoTask(c *change, old *model.RunTask, hangs int) {
	rt := model.RunTask{RunID: old.RunID, Name: old.Name, State: model.TaskWaiting, Unmet: hangs, Shards: old.Shards, Again: againAll, Base: old.Base, Bytes: old.Bytes}
	rt.MaxParallel = old.MaxParallel
	done := 0
	for s := range c.ShardsOfTask(old.RunID, old.Name) {
		rt.Base = max(rt.Base, s.HighestAttempt())
		if old.Again == againAll && s.Index >= old.Made && s.State == model.ShardSucceeded {
			// It was to be done over, and its turn never came.
			stale := *s
			stale.State = model.ShardCancelled
			c.putShard(&stale)
			continue
		}
		if s.State == model.ShardSucceeded {
			done++
		}
	}
	if hangs == 0 && (old.Made > 0 || old.Again == againRest) {
		rt.Again, rt.Done, rt.Nodes, rt.StartedAt = againRest, done, old.Nodes, old.StartedAt
		rt.Output, rt.Unread, rt.Items, rt.Listed = old.Output, old.Unread, old.Items, old.Listed
		rt.LeftOut, rt.Masked = old.LeftOut, old.Masked
	} else {
		voidTask(c, old, "the task is run again from the beginning")
	}
	c.putTask(&rt)
}
