package leader

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// The loops in this file decide about shards that wait for something other than a node. Each loop sleeps until a row
// that it has read changes or a wait is due, so a wait costs nothing in between.

const (
	// maxWaitDecisions and maxWaitBytes bound one entry of the log.
	maxWaitDecisions = 500
	maxWaitBytes     = 1 << 20
	// maxWaitPass is how long a pass may collect decisions before it commits those that it has.
	maxWaitPass = 200 * time.Millisecond
)

// expireWaits starts the polls and tries that are due, and times out the other waits.
func (l *Leader) expireWaits(ctx context.Context) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		now, wake := l.Clock.NowIn(v), model.Time(0)
		var due []fsm.WaitDecision
		for s := range v.DueShards() {
			wake = s.DueAt()
			if wake > now || len(due) == maxWaitDecisions {
				break
			}
			due = append(due, fsm.DecisionOn(s, fsm.WaitExpire, ""))
		}
		if len(due) > 0 {
			l.commitWaits(ctx, due)
		} else {
			l.wait(ctx, v, wake)
		}
	}
	return nil
}

// evaluateWaits evaluates conditions, the times of the wait driver, and the messages of approvals.
func (l *Leader) evaluateWaits(ctx context.Context) error {
	compiled := newSchedules()
	for ctx.Err() == nil {
		v := l.Store.Watch()
		l.decideWaits(ctx, v, v.UnevaluatedWaits(), func(s *model.Shard) *fsm.WaitDecision { return evaluate(v, compiled, s) })
	}
	return nil
}

// trackAwaitedRuns starts the runs that tasks call, and ends the tasks whose awaited run has ended. It looks at all such
// tasks whenever one of those jobs changes, and limits itself to a tenth of a processor for that.
func (l *Leader) trackAwaitedRuns(ctx context.Context) error {
	compiled := newSchedules()
	for ctx.Err() == nil {
		v := l.Store.Watch()
		follower := newJobFollower(v, compiled, l.rules)
		follower.withPastTime = l.WithPastTime
		finished, took := l.decideWaits(ctx, v, v.FollowingWaits(), follower.decideFairly)
		l.throttle(ctx, finished, min(9*took, time.Second))
	}
	return nil
}

// decideWaits commits the decisions about some shards, or waits for a change if there is none. decide returns nil for
// a shard that must go on waiting. The results say when the pass over the shards ended (mono), and how long it took.
func (l *Leader) decideWaits(ctx context.Context, v *fsm.View, shards iter.Seq[*model.Shard], decide func(*model.Shard) *fsm.WaitDecision) (int64, time.Duration) {
	var decisions []fsm.WaitDecision
	began, size := l.Clock.Mono(), 0
	for s := range shards {
		d := decide(s)
		if d == nil {
			continue
		}
		decisions, size = append(decisions, *d), size+model.EntryBytes(d)
		if len(decisions) == maxWaitDecisions || size >= maxWaitBytes || l.Clock.Mono()-began >= int64(maxWaitPass) {
			break
		}
	}
	finished := l.Clock.Mono()
	if len(decisions) == 0 {
		l.wait(ctx, v, 0)
		return finished, time.Duration(finished - began)
	}
	l.commitWaits(ctx, decisions)
	return finished, time.Duration(finished - began)
}

func (l *Leader) commitWaits(ctx context.Context, decisions []fsm.WaitDecision) {
	cmd := fsm.DecideWaits{At: l.Clock.Now(), Decisions: decisions}
	value, _ := l.commit(ctx, model.OpDecideWaits, cmd, "cannot record which waiting tasks can continue; trying again", "tasks", len(decisions))
	if slices.ContainsFunc(itemErrors(value), func(err error) bool { return err != nil && !errors.Is(err, fsm.ErrEntryFull) }) {
		tick.Sleep(ctx, retryPause) // the state has moved on: do not spin on it
	}
}
