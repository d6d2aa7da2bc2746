package report

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
)

// withMakeUp returns a copy of a ledger row as clients see it. Undone is set, and the row of a single time names another
// run in HealedBy only while that run decides whether the time is done.
func (s *State) withMakeUp(row *model.Fire) *model.Fire {
	f := *row
	if f.Until != 0 {
		if f.Healed < f.Times() {
			f.Undone = shownWay(row, undone.WayOfRow(s.View, row))
		}
		return &f
	}
	b := s.Backfill(f.JobKey(), f.ScheduledAt).Counted()
	if b == nil && f.HealedBy != "" && f.Result != model.RunSucceeded { // the request has left memory
		b = &model.Backfill{RunID: f.HealedBy, Result: f.HealResult, EndedAt: max(f.EndedAt, 1)}
	}
	latest := fsm.LatestRun(row, b)
	if b != nil && s.RunActive(b.RunID) {
		latest = b.Run()
	}
	f.Undone, f.HealedBy, f.HealResult = shownWay(row, undone.WayOf(s.View, row, b)), "", ""
	if latest.RunID != f.RunID && (f.Result != model.RunSucceeded || f.Undone != "") {
		f.HealedBy, f.HealResult = latest.RunID, latest.Result
	}
	return &f
}

// shownWay does not call a row missed if a restore has skipped it, because only the archive can tell whether its times have run.
func shownWay(row *model.Fire, way string) string {
	if row.MayHaveRun() && way == model.UndoneMissed {
		return ""
	}
	return way
}

// isMadeUp reports whether other runs have done the work of all times of a row that was skipped or has not succeeded.
func (s *State) isMadeUp(f *model.Fire) bool {
	if f.Until != 0 {
		return f.Healed >= max(f.Times(), 1)
	}
	return f.Result != model.RunSucceeded && s.withMakeUp(f).HealResult == model.RunSucceeded
}
