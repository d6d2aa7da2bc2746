package placement

import (
	"cmp"
	"reflect"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file translates the changes of the store into changes of a Planner's queue and Cluster.

// follow moves the Planner to the state v. The parameters are the results of [fsm.Tracker.Next].
func (pl *Planner) follow(v *fsm.View, deltas []fsm.Delta, complete bool) {
	pl.view = v
	for i := 0; complete && i < len(deltas); i++ {
		complete = pl.apply(deltas[i])
	}
	if !complete {
		pl.readAll()
	}
}

// readAll forgets everything that was derived from earlier states.
func (pl *Planner) readAll() {
	pl.cluster, pl.queue = emptyCluster(pl.view, 0), newQueue()
	pl.cluster.outdated = true
	for s := range pl.view.Held() {
		pl.cluster.held.add(s)
	}
	for s := range pl.view.Pending() {
		pl.queue.add(s)
	}
}

// apply handles the change of one row. It returns false if the change can affect every shard. Pools need no handling,
// because each round reads those that it needs.
func (pl *Planner) apply(d fsm.Delta) (handled bool) {
	switch row := cmp.Or(d.After, d.Before).(type) {
	case *model.Shard:
		pl.shardChanged(rowsOf[model.Shard](d))
	case *model.Run:
		pl.runChanged(rowsOf[model.Run](d))
	case *model.Job:
		pl.ring(jobSubject(row.Key()))
	case *model.Quarantine:
		pl.ring(jobSubject(row.JobKey()))
	case *model.Executor:
		pl.ring(appSubject(row.Key()))
	case *model.Node:
		pl.cluster.outdated = true
		pl.ring(nodeSubject(row.ID))
	case *model.Quota:
		return false
	case *model.Settings:
		before, after := rowsOf[model.Settings](d)
		return equalExcept(before, after, func(s *model.Settings) { s.Losses = nil }) // pruning changes that field often
	}
	return true
}

func rowsOf[T any](d fsm.Delta) (before, after *T) {
	before, _ = d.Before.(*T)
	after, _ = d.After.(*T)
	return before, after
}

// equalExcept reports whether two rows exist and differ only in the fields that ignore resets. A field that is added to the
// row therefore counts as relevant.
func equalExcept[T any](a, b *T, ignore func(*T)) bool {
	if a == nil || b == nil {
		return false
	}
	x, y := *a, *b
	ignore(&x)
	ignore(&y)
	return reflect.DeepEqual(&x, &y)
}

// shardChanged handles the change of a shard. One of the rows may be nil.
func (pl *Planner) shardChanged(before, after *model.Shard) {
	if before != nil {
		pl.queue.remove(before)
		pl.cluster.held.remove(before)
	}
	switch {
	case after == nil:
	case after.AwaitsPlacement():
		pl.queue.add(after)
	case after.State.Held():
		pl.cluster.held.add(after)
	}
	holdsWorkspace := func(s *model.Shard) bool { return s != nil && s.InWorkspace && s.State.Held() }
	if holdsWorkspace(before) != holdsWorkspace(after) {
		pl.ring(workspaceSubject(cmp.Or(after, before).RunID))
	}
}

// runChanged handles the change of a run. One of the rows may be nil.
func (pl *Planner) runChanged(before, after *model.Run) {
	if before != nil && after != nil && before.State.Ended() && !after.State.Ended() {
		pl.ring(jobSubject(after.JobKey())) // it blocks the runs that have it in their condition again
	}
	about := runSubject(cmp.Or(after, before).ID)
	if pl.queue.alarms.first(about) == nil && pl.cluster.held.alarms.first(about) == nil {
		return
	}
	// Every task that starts or ends changes its run. That must not wake thousands of other shards.
	onlyProgress := equalExcept(before, after, func(r *model.Run) {
		r.ModifyIndex, r.TasksDone, r.TasksFailed, r.Bytes, r.RemovedAttempts, r.RetryWait = 0, 0, 0, 0, 0, 0
		r.Nodes, r.Cause = nil, nil
		r.ClearFailure()
	})
	if !onlyProgress {
		pl.ring(about)
	}
}

// ring has the next round look at the shards and the attempts that depend on a subject.
func (pl *Planner) ring(about subject) {
	pl.queue.alarms.ring(about, pl.queue.wake)
	pl.cluster.held.alarms.ring(about, pl.cluster.held.invalidate)
}
