package leader

import (
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// endPauses resumes jobs when their timed pauses end. It sleeps until the earliest end, or until a pause changes.
func (l *Leader) endPauses(ctx context.Context) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		end, resume := l.nextPauseEnd(v)
		if end == 0 || end > l.Clock.NowIn(v) {
			l.wait(ctx, v, end)
			continue
		}
		resume(ctx)
	}
	return nil
}

// nextPauseEnd returns the earliest end of a pause, or 0, and a function that ends that pause.
func (l *Leader) nextPauseEnd(v *fsm.View) (end model.Time, resume func(context.Context)) {
	for job := range v.TimedPauses() {
		end, resume = job.PausedUntil, func(ctx context.Context) { l.endOwnPause(ctx, job) }
		break
	}
	for _, p := range v.Settings().Pauses {
		if p.Until != 0 && (end == 0 || p.Until < end) {
			end, resume = p.Until, func(ctx context.Context) { l.endBulkPause(ctx, &p) }
		}
	}
	return end, resume
}

func (l *Leader) endOwnPause(ctx context.Context, job *model.Job) {
	l.Logger.Info("ending a timed pause", "job", job.Key(), "until", job.PausedUntil)
	cmd := fsm.SetPaused{At: l.Clock.Now(), Job: job.Key(), Until: job.PausedUntil}
	l.commit(ctx, model.OpSetPaused, cmd, "cannot end a pause whose time has passed; trying again", "job", job.Key())
}

// endBulkPause resumes the jobs of a pause. The pause stays in the settings until the last command, so the work is
// repeated after a failure or a change of leader.
func (l *Leader) endBulkPause(ctx context.Context, p *model.Pause) {
	l.Logger.Info("ending a timed pause", "jobs", p.String(), "until", p.Until)
	cmd := fsm.PauseMany{Scope: p.PauseScope, Binding: p.Binding, Until: p.Until}
	for {
		cmd.At = l.Clock.Now()
		value, _ := l.commit(ctx, model.OpPauseMany, cmd, "cannot end a pause whose time has passed; trying again", "jobs", p.String())
		progress, _ := value.(fsm.PauseProgress)
		if progress.Next == (model.JobKey{}) {
			return
		}
		cmd.After = progress.Next
	}
}
