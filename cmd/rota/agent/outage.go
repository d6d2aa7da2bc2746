package agent

import (
	"context"
	"log/slog"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// outageSoFar returns the period without a leader, on a node that is about to lead. A lease proves a leader with a
// quorum, and so does an entry of the log.
func (c *cluster) outageSoFar() (o model.Outage) {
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
	return o
}

// noteOutage ends an outage now, and records it if leases have expired during it. It must be called before the term
// decides anything that the outage has caused.
func (c *cluster) noteOutage(ctx context.Context, o model.Outage, log *slog.Logger) {
	o.Until = c.clock.Now()
	if o.From <= 0 || o.Until.Sub(o.From) <= c.timing.Lease {
		return
	}
	entry := fsm.Encode(model.OpNoteOutage, fsm.NoteOutage{Outage: o})
	fsm.Stamp(entry, c.store.Clock())
	if _, err := c.apply(ctx, entry); err != nil && ctx.Err() == nil {
		log.Warn(`cannot record the period without a leader; "rota why" will not name it as the cause of late or missed runs`, "from", o.From, "error", err)
	}
}
