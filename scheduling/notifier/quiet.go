package notifier

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// InQuietHours reports whether the messages of a receiver wait at a time.
func InQuietHours(spec *model.ReceiverSpec, now model.Time) bool {
	return quietUntil(spec, now) != 0
}

// quietUntil returns when to look again if a receiver is in its quiet hours; unset if it is not. That is at the
// next full minute: the clock of a zone may jump, and one quiet time may go over into another.
func quietUntil(spec *model.ReceiverSpec, now model.Time) model.Time {
	for i := range spec.Quiet {
		// If this machine does not know the zone, nothing is held back.
		if zone, err := cron.LoadZone(spec.Quiet[i].Timezone); err == nil && spec.Quiet[i].Covers(now.Time().In(zone)) {
			return model.At(now.Time().Truncate(time.Minute).Add(time.Minute))
		}
	}
	return 0
}
