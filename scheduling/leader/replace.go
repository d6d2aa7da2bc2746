package leader

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// replacePoll bounds how long a run that is to replace others waits for another
// look: what it replaces may start between two looks.
const replacePoll = 200 * time.Millisecond

// replaceOverlappingRuns makes way for runs whose overlap policy is replace, once their instant
// has come. Their own node starts them when what they replace has ended: that is
// one decider still, and a leader that dies in between delays, never doubles.
func (l *Leader) replaceOverlappingRuns(ctx context.Context) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		due, wake := l.replacing(v)
		for _, id := range due {
			for again := true; again; {
				value, _ := l.commit(ctx, model.OpReplaceRuns, fsm.ReplaceRuns{At: l.Clock.Now(), By: id},
					"cannot cancel the older runs that this run replaces because of its overlap policy; trying again", "run", id)
				again, _ = value.(bool)
			}
		}
		l.wait(ctx, v, wake)
	}
	return nil
}

// replacing returns the runs that have something to replace now, and when to
// look again.
func (l *Leader) replacing(v *fsm.View) (due []string, wake model.Time) {
	now := l.Clock.NowIn(v)
	quiet := l.Store.Read()
	for run := range v.Replacing() {
		if run.NotBefore > now {
			wake = model.Earliest(wake, run.NotBefore)
			continue
		}
		if v.WaitsForResume(run) || quiet.ConditionMet(run) {
			continue
		}
		wake = model.Earliest(wake, now.Add(model.Duration(replacePoll)))
		if len(run.WaitsFor) == 0 && !retracting(quiet, run) && hasReplaceable(quiet, run) {
			due = append(due, run.ID)
		}
	}
	return due, wake
}

// retracting reports whether a run is being taken back: then it replaces nothing.
func retracting(v *fsm.View, run *model.Run) bool {
	gate := v.Shard(run.ID, run.Gate, 0)
	return gate == nil || gate.State == model.ShardRetracting
}

func hasReplaceable(v *fsm.View, run *model.Run) bool {
	for other := range v.Blockers(run) {
		if v.Replaces(run, other) {
			return true
		}
	}
	return false
}
