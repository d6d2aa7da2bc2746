package executor

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxWallWait bounds how long after its time a start waits for this machine's wall clock. It equals the offset at
// which a node warns about its clock.
const maxWallWait = 100 * time.Millisecond

// waitsForWallClock reports whether an attempt that is due by cluster time must wait until the wall clock has reached
// that time too. Cluster time is estimated from heartbeats and may be slightly ahead, and a job that starts at midnight
// must not read yesterday's date. A wall clock that is too far behind is ignored, and the wait never uses more than
// half of the time until the start deadline.
func (e *Engine) waitsForWallClock(run *model.Run, due model.Time, rc *reconciliation) bool {
	limit := maxWallWait
	if run.StartDeadline != 0 && !run.Opened {
		limit = min(limit, run.StartDeadline.Sub(due)/2)
	}
	if rc.now >= due.Add(model.Duration(limit)) {
		return false
	}
	remaining := due.Sub(e.cfg.Clock.Wall())
	until := e.now(rc).Add(model.Duration(remaining))
	if remaining <= 0 || until.Sub(due) > limit {
		return false
	}
	rc.wakeAt(until)
	return true
}
