package leader

import (
	"context"
	"errors"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/transport/tick"
)

// maxQueueDecisions bounds the decisions about queued times that are in flight together.
const maxQueueDecisions = 32

// decideQueuedTimes plans the time at the head of each queue of heals, if Apply has left it to the leader.
func (l *Leader) decideQueuedTimes(ctx context.Context) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		commands := planQueuedTimes(v, l.Clock.Now())
		if len(commands) == 0 {
			l.wait(ctx, v, 0)
			continue
		}
		var g errgroup.Group
		g.SetLimit(maxQueueDecisions)
		for _, cmd := range commands {
			g.Go(func() error {
				_, _, err := l.Proposer.Propose(ctx, model.OpDecideQueuedTime, cmd)
				return err
			})
		}
		if err := g.Wait(); err != nil && ctx.Err() == nil {
			if !errors.Is(err, model.ErrStale) {
				l.Logger.Warn("cannot record how a queued time is made up; trying again", "error", err)
			}
			tick.Sleep(ctx, retryPause)
		}
	}
	return nil
}

func planQueuedTimes(v *fsm.View, now model.Time) (commands []*fsm.DecideQueuedTime) {
	planner := &redo.Planner{View: v, Now: now}
	for key := range v.JobsWithQueuedBackfills() {
		if b := fsm.TimeToPlan(v, key); b != nil && planner.WhyQueuedTimeWaits(b) == "" {
			if cmd := planner.Queued(b); !cmd.MustWait(v) {
				commands = append(commands, cmd)
			}
		}
	}
	return commands
}
