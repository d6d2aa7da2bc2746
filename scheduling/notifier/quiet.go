package notifier

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
)

// zones keeps the time zones that were loaded, by their names. They were checked when they were applied.
type zones map[string]*time.Location

// InQuietHours reports whether the messages of a receiver wait at a time.
func InQuietHours(spec *model.ReceiverSpec, now model.Time) bool {
	return zones{}.quietUntil(spec, now) != 0
}

// quietUntil returns when to look again if a receiver is in its quiet hours; unset if it is not. That is at the
// next full minute: the clock of a zone may jump, and one quiet time may go over into another.
func (z zones) quietUntil(spec *model.ReceiverSpec, now model.Time) model.Time {
	for i := range spec.Quiet {
		if zone := z.of(spec.Quiet[i].Timezone); zone != nil && spec.Quiet[i].Covers(now.Time().In(zone)) {
			return model.At(now.Time().Truncate(time.Minute).Add(time.Minute))
		}
	}
	return 0
}

// of returns a zone, or nil if this machine does not know it: then nothing is held back.
func (z zones) of(name string) *time.Location {
	zone, known := z[name]
	if !known {
		zone, _ = cron.LoadZone(name)
		z[name] = zone
	}
	return zone
}
