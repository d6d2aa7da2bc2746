package notifier

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// rescanPause limits how often changes make keepTime read all silences or receivers. Each notification changes one.
const rescanPause = 250 * time.Millisecond

// keepTime runs a loop that proposes commands when their time has come, until ctx ends. next returns the command that is
// due first and its time, or a nil command. All progress is in the log, so a new leader continues where the last stopped.
func (n *Notifier) keepTime(ctx context.Context, op model.Opcode, next func(v *fsm.View, now model.Time) (command any, due model.Time)) {
	for ctx.Err() == nil {
		v, now := n.cfg.Store.Watch(), n.cfg.Now()
		command, due := next(v, now)
		switch {
		case command == nil:
			_ = v.Wait(ctx) // its error is that of ctx
			tick.Sleep(ctx, rescanPause)
		case due > now:
			v.Settings() // they change when cluster time is set
			await[struct{}](ctx, v, nil, n.until(due))
			tick.Sleep(ctx, min(rescanPause, n.until(due)))
		default:
			if _, _, err := n.cfg.Propose(ctx, op, command); err != nil {
				n.cfg.Logger.Debug("cannot record that a silence has expired or that an alert is due again; trying again", "opcode", op, "error", err)
				tick.Sleep(ctx, recordPause)
			}
		}
	}
}

// nextSilence returns the command for the silence that needs attention first.
func nextSilence(v *fsm.View, now model.Time) (command any, due model.Time) {
	for s := range v.Silences() {
		if at := v.SilenceDueAt(s); command == nil || at < due {
			command, due = &fsm.AdvanceSilence{At: now, ID: s.ID}, at
		}
	}
	return command, due
}

// nextReminder returns the command for the receiver whose repeat interval passes first.
func nextReminder(v *fsm.View, now model.Time) (command any, due model.Time) {
	for r := range v.Receivers() {
		if at := v.NextReminder(&r.Spec); at != 0 && (command == nil || at < due) {
			command, due = &fsm.RepeatAlerts{At: now, Receiver: r.Spec.Key()}, at
		}
	}
	return command, due
}
