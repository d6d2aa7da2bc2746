package agent

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/tick"
)

// zoneRefreshInterval is the time between two reads of the time zones that are in use.
const zoneRefreshInterval = 10 * time.Second

// refreshZones makes an upgrade of the machine's time zone database take effect.
func (r *runner) refreshZones(ctx context.Context) error {
	for ctx.Err() == nil {
		if changed := cron.RefreshZones(); len(changed) > 0 {
			r.log.Slog().Info("time zone rules have changed", "zones", changed, "release", cron.ZonesInUse())
		}
		tick.Sleep(ctx, zoneRefreshInterval)
	}
	return nil
}
