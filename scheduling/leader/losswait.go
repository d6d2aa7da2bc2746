package leader

import (
	"cmp"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements rule 19: how long the leader waits before it replaces an attempt that may run on a silent node.

// driftPerMille bounds the error of a long wait. Clocks drift by up to 1 ms a second while an attempt ages, and again
// while the leader waits, and cluster time is slewed by up to 0.5 ms a second during each of those periods.
const driftPerMille = 3

// stoppedAfter returns how long after the last contact a process of the task has certainly ended, if its node sends
// TERM after stopAfter. The margin covers the drift of clocks during the default stop_after.
func (t Timing) stoppedAfter(task *model.Task, stopAfter model.Duration) time.Duration {
	drift := max(time.Duration(stopAfter)-t.StopAfter, 0) * driftPerMille / 1000
	return time.Duration(stopAfter+task.KillGrace()) + drift + t.Margin
}

// fenceAfter is stoppedAfter for an attempt whose stop_after has not grown. It is 40.5 s by default.
func (t Timing) fenceAfter(task *model.Task) time.Duration {
	return t.stoppedAfter(task, cmp.Or(task.StopAfter, model.Duration(t.StopAfter)))
}

// earliestStart returns a cluster time before which the current attempt of a shard cannot have started. If
// cluster time may have gone back since the attempt was armed, it returns 0, which precedes every time.
func (t Timing) earliestStart(v *fsm.View, run *model.Run, s *model.Shard) model.Time {
	if s.Current.PredatesClock(v.Settings()) {
		return 0
	}
	return max(s.Current.ArmedAt, run.StartFrom(s)).Add(-model.Duration(t.Skew))
}

// LossWait returns how long after the last contact with its node the leader replaces the current attempt of a held
// shard. contact is the cluster time of that contact, or a later time. limited is false if no time ends the wait.
func (t Timing) LossWait(v *fsm.View, s *model.Shard, contact model.Time) (wait time.Duration, limited bool) {
	run := v.Run(s.RunID)
	if run == nil || v.Spec(run) == nil {
		return 0, false
	}
	task := v.Spec(run).Task(s.Task)
	switch {
	case task.MayRunTwice() && s.State == model.ShardRunning:
		return t.idempotentAfter(), true
	case task.MayRunTwice(): // it can still start for as long as its node has a lease
		return t.leaseExpiry(), true
	case task.WaitsForNode():
		return 0, false
	}
	bounds := s.Current.StopAfterRange(task, model.Duration(t.StopAfter))
	age := model.Duration(contact - t.earliestStart(v, run, s))
	return t.stoppedAfter(task, bounds.ForAge(age)), true
}

// longestLossWait returns the longest limited LossWait of the attempts that a node holds, or 0 if there is none.
func (t Timing) longestLossWait(v *fsm.View, node string, contact model.Time) (longest time.Duration) {
	for s := range v.HeldBy(node) {
		if wait, limited := t.LossWait(v, s, contact); limited {
			longest = max(longest, wait)
		}
	}
	return longest
}
