package leader

import (
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// continueBacklog finishes the work that was too large for one log entry, including work that began under an earlier
// leader. It proposes one command at a time, so that other commands get their turn in between.
func (l *Leader) continueBacklog(ctx context.Context) error {
	for ctx.Err() == nil {
		if v := l.Store.Watch(); hasBacklog(v) {
			l.commit(ctx, model.OpContinueBacklog, fsm.ContinueBacklog{At: l.Clock.Now()},
				"a large change, such as the cancellation of many shards, is only partly recorded; trying again to record the rest")
		} else {
			l.wait(ctx, v, 0)
		}
	}
	return nil
}

func hasBacklog(v *fsm.View) bool {
	for range v.Backlog() {
		return true
	}
	return false
}
