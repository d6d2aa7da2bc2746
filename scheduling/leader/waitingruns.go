package leader

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/runupdate"
)

// maxRunUpdates and maxRunUpdateBytes bound one entry of the log.
const maxRunUpdates, maxRunUpdateBytes = 200, 1 << 20

// updateWaitingRuns moves the runs that have not started to the current versions of their jobs (rule 42). It derives them
// from the state, so it also finds those that waited under an earlier leader, in an earlier log format, or in a backup.
func (l *Leader) updateWaitingRuns(ctx context.Context) error {
	for ctx.Err() == nil {
		// The search is not watched, because every run would wake it. Only these two changes can add to its result.
		v := l.Store.Watch()
		fsm.First(v.Jobs(model.JobKey{}))
		fsm.First(v.RunsInheritingNodes())
		began := l.Clock.Mono()
		ids := runsAwaitingUpdate(l.Store.Read())
		searched := l.Clock.Mono()
		l.commitRunUpdates(ctx, v, ids)
		l.wait(ctx, v, 0)
		l.throttle(ctx, searched, 10*time.Duration(searched-began))
	}
	return nil
}

func runsAwaitingUpdate(v *fsm.View) (ids []string) {
	for _, runs := range []iter.Seq[*model.Run]{v.AllActiveRuns(), v.AllDelayedRuns()} {
		for run := range runs {
			if v.AwaitsUpdate(run) {
				ids = append(ids, run.ID)
			}
		}
	}
	return ids
}

// commitRunUpdates decides about the given runs, and repeats the decisions that did not reach the log. Any other result
// changes a row that has been read through v.
func (l *Leader) commitRunUpdates(ctx context.Context, v *fsm.View, ids []string) {
	var batch []fsm.RunUpdate
	size := 0
	for i, id := range ids {
		if run := v.Run(id); run != nil && v.AwaitsUpdate(run) && !waitsForRetraction(v, run) {
			if u := runupdate.Decide(v, run); u != nil {
				batch, size = append(batch, *u), size+model.EntryBytes(u)
			}
		}
		if len(batch) < maxRunUpdates && size < maxRunUpdateBytes && i < len(ids)-1 {
			continue
		}
		for size = 0; len(batch) > 0 && ctx.Err() == nil; {
			batch = l.commitRunUpdateBatch(ctx, batch)
		}
	}
}

// commitRunUpdateBatch returns the updates that must be proposed again.
func (l *Leader) commitRunUpdateBatch(ctx context.Context, batch []fsm.RunUpdate) (rest []fsm.RunUpdate) {
	value, ok := l.commit(ctx, model.OpUpdateWaitingRuns, fsm.UpdateWaitingRuns{At: l.Clock.Now(), Updates: batch},
		"cannot move waiting runs to the current version of their job; trying again", "runs", len(batch))
	if !ok {
		return batch
	}
	for i, err := range itemErrors(value) {
		if errors.Is(err, fsm.ErrEntryFull) {
			rest = append(rest, batch[i])
		}
	}
	return rest
}

// waitsForRetraction reports whether nothing can be decided about a run until a node has responded.
func waitsForRetraction(v *fsm.View, run *model.Run) bool {
	shards := slices.Collect(v.Shards(run.ID))
	isDecidable := func(s *model.Shard) bool { return s.State == model.ShardArmed || s.Maybe }
	isRetracting := func(s *model.Shard) bool { return s.State == model.ShardRetracting }
	return len(run.WaitsFor) > 0 || slices.ContainsFunc(shards, isRetracting) && !slices.ContainsFunc(shards, isDecidable)
}
