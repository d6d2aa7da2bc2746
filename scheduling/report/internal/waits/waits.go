// Package waits finds the shards that have not started, and the reasons why. It changes nothing.
package waits

import (
	"cmp"
	"iter"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// CauseWaiting is the kind of a cause that has only a text.
const CauseWaiting = "waiting"

// Shards yields each shard that waits without a node once.
func Shards(v *fsm.View) iter.Seq[*model.Shard] {
	return func(yield func(*model.Shard) bool) {
		for s := range v.TimedWaits() {
			if !yield(s) {
				return
			}
		}
		for _, shards := range []iter.Seq[*model.Shard]{v.UnevaluatedWaits(), v.FollowingWaits()} {
			for s := range shards {
				if s.Wait.Until == 0 && !yield(s) {
					return
				}
			}
		}
	}
}

// QueuedSince returns from when a shard could have started. It decodes the spec.
func QueuedSince(v *fsm.View, r *model.Run, s *model.Shard) model.Time {
	return max(s.Line.Add(model.HeadStart*model.Duration(v.Priority(v.Spec(r)))), s.LastAttempt().EndedAt) // a loss keeps its place in the queue
}

// CauseOfShard returns the cause that keeps a shard of a run from starting, or nil if none is known. The shard may be nil.
func CauseOfShard(v *fsm.View, r *model.Run, s *model.Shard, waiting func(*model.Shard) string) *model.Cause {
	var cause *model.Cause
	if s != nil {
		cause = CauseOfMessage(r, waiting(s))
	}
	if r.Opened {
		return cause
	}
	for _, id := range r.Condition {
		if v.RunActive(id) {
			return &model.Cause{Kind: model.CauseOverlap, Runs: []string{id}, Text: "waiting for run " + id + " of the same job to end"}
		}
	}
	return cmp.Or(cause, fsm.DelayCause(r), r.Cause)
}

// CauseOfMessage is described at report.CauseOfWaiting.
func CauseOfMessage(r *model.Run, message string) *model.Cause {
	if message == "" {
		return nil
	}
	if r.Cause == nil || model.WithoutHolders(r.Cause.Text) != model.WithoutHolders(message) {
		return &model.Cause{Kind: CauseWaiting, Text: message}
	}
	cause := *r.Cause
	if cause.Text != message { // other runs now hold the pool or the node
		cause.Text, cause.Runs = message, nil
	}
	return &cause
}
