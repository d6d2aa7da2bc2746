package leader

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// maxDates bounds one entry of the log.
const maxDates = 200

// assignSuccessDates finds the days of the successes that followers of the same day wait for. That takes zones, which
// Apply must not read.
func (l *Leader) assignSuccessDates(ctx context.Context) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		if dates := l.datesOf(v); len(dates) > 0 {
			l.commit(ctx, model.OpDateSuccesses, fsm.DateSuccesses{At: l.Clock.Now(), Dates: dates},
				"cannot record the dates of successful runs, which dependent jobs wait for; trying again")
		} else {
			l.wait(ctx, v, 0)
		}
	}
	return nil
}

func (l *Leader) datesOf(v *fsm.View) (dates []fsm.Date) {
	for f := range v.Undated() {
		name := v.Version(f.JobKey(), v.Job(f.JobKey()).Version).Spec().AfterTimezone
		zone, err := cron.LoadZone(name)
		l.reportAfterZone(v.Job(f.JobKey()), err)
		if err != nil { // it was known where the job was applied
			l.Logger.Error("cannot load the after_timezone of a job, so the job waits; install that time zone on this node, or change the job", "job", f.JobKey(), "error", err)
			continue
		}
		for _, s := range f.Days {
			if s.Day != "" {
				continue
			}
			day := s.For.Time().In(zone).Format(time.DateOnly)
			if dates = append(dates, fsm.Date{Job: f.JobKey(), Upstream: f.Upstream, Zone: name, For: s.For, Day: day}); len(dates) == maxDates {
				return dates
			}
		}
	}
	return dates
}
