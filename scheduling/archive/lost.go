package archive

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

const lostFile = "lost.json"

// lostRanges describes the gaps that no server was able to fill. It is saved, so that a restart does not make a loss recent
// again.
type lostRanges struct {
	Ranges []model.LogRange `json:"ranges"`
	// FoundAt is the time at which the latest of them was found.
	FoundAt model.Time `json:"found_at"`
}

// noteLost records the gaps that remain after all servers have said what they hold. The caller holds a.writing.
func (a *Archive) noteLost(held []model.LogRange) {
	gaps := subtract(rangesOfGaps(a.required()), held)
	a.mu.Lock()
	isNew := len(subtract(gaps, a.lost.Ranges)) > 0
	if isNew {
		a.lost = lostRanges{gaps, a.cfg.Now()}
	}
	lost := a.lost
	a.mu.Unlock()
	if !isNew {
		return
	}
	if err := a.saveJSON(lostFile, lost); err != nil {
		a.cfg.Logger.Warn("cannot save which part of the archive is lost; it will be reported again after a restart", "dir", a.cfg.Dir, "error", err)
	}
}

// RecentlyLostUntil returns the time up to which records are missing that no server has, if that was found within
// model.LossReportedFor. Otherwise it returns 0.
func (a *Archive) RecentlyLostUntil() model.Time {
	a.mu.Lock()
	lost := a.lost
	a.mu.Unlock()
	if now := a.cfg.Now(); now < lost.FoundAt || now >= lost.FoundAt.Add(model.Duration(model.LossReportedFor)) {
		return 0
	}
	return a.missingUntil(lost.Ranges)
}
