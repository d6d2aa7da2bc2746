package agent

import (
	"context"
	"log/slog"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// outage returns for how long there has been no leader, to a node that is about to lead, and whether leases have
// lapsed by that. A lease proves a leader with a quorum, and so does an entry of the log.
func (c *cluster) outage() (o model.Outage, lapsed bool) {
	o.Until = c.clock.Now()
	granted, _, _ := c.lease.Check(0, 0)
	if o.Restarted = granted == 0; !o.Restarted {
		o.From = c.clock.TimeAt(granted)
	}
	if appended := c.store.Appended(); appended != 0 {
		o.From = max(o.From, o.Until.Add(-model.Duration(time.Since(appended.Time()))))
	}
	if o.From == 0 { // all is in a snapshot; a leader would have decided what is due first
		for cur := range c.store.Read().Due() {
			o.From = cur.Next.Add(-model.Duration(c.timing.Horizon))
			break
		}
	}
	return o, o.From > 0 && o.Until.Sub(o.From) > c.timing.Lease
}

// noteOutage puts an outage into the log, before the term decides anything that it is the cause of.
func (c *cluster) noteOutage(ctx context.Context, log *slog.Logger) {
	o, lapsed := c.outage()
	if !lapsed || c.store.Read().Settings().CheckFormat(model.OpNoteOutage) != nil {
		return
	}
	entry := fsm.Encode(model.OpNoteOutage, fsm.NoteOutage{Outage: o})
	fsm.Stamp(entry, c.store.Clock())
	if _, err := c.apply(ctx, entry); err != nil && ctx.Err() == nil {
		log.Warn(`cannot record the period without a leader; "rota why" will not name it as the cause of late or missed runs`, "from", o.From, "error", err)
	}
}
