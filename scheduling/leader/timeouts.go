package leader

import (
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxTimedRuns bounds one entry of the log.
const maxTimedRuns = 500

// expireRuns ends the runs whose job bounds them and whose time is up.
func (l *Leader) expireRuns(ctx context.Context) error {
	return l.atTheirTime(ctx, l.overdueRuns, func(ids []string) {
		l.commit(ctx, model.OpTimeoutRuns, fsm.TimeoutRuns{At: l.Clock.Now(), IDs: ids}, "cannot stop runs that have exceeded their timeout; trying again", "runs", len(ids))
	})
}

// markSlowRuns notes runs that still run after the expected duration of their job, for
// those who want to be notified.
func (l *Leader) markSlowRuns(ctx context.Context) error {
	return l.atTheirTime(ctx, l.slowRuns, func(ids []string) {
		l.commit(ctx, model.OpNoteSlowRuns, fsm.NoteSlowRuns{At: l.Clock.Now(), IDs: ids}, "cannot record that runs have exceeded their expected_duration; trying again", "runs", len(ids))
	})
}

// atTheirTime handles runs when their time comes, until ctx ends. find returns those whose
// time has come and, if there are none, when the next one's does. The store orders them, so
// that a look costs what is due.
func (l *Leader) atTheirTime(ctx context.Context, find func(*fsm.View) ([]string, model.Time), handle func(ids []string)) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		if due, wake := find(v); len(due) > 0 {
			handle(due)
		} else {
			l.wait(ctx, v, wake)
		}
	}
	return nil
}

// overdueRuns returns the runs whose deadline has passed, and when the next one
// does.
func (l *Leader) overdueRuns(v *fsm.View) (due []string, wake model.Time) {
	now := l.Clock.NowIn(v)
	for run := range v.Deadlines() {
		if run.NextDeadline() > now {
			return due, run.NextDeadline()
		}
		if due = append(due, run.ID); len(due) == maxTimedRuns {
			break
		}
	}
	return due, 0
}

// slowRuns returns the runs that are slow by now, and when the next one is.
func (l *Leader) slowRuns(v *fsm.View) (due []string, wake model.Time) {
	now := l.Clock.NowIn(v)
	for run := range v.SlowRuns() {
		if run.SlowAt > now {
			return due, run.SlowAt
		}
		if due = append(due, run.ID); len(due) == maxTimedRuns {
			break
		}
	}
	return due, 0
}
