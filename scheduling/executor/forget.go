package executor

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// forgetAgain is how long after a failure the process manager is asked again to forget:
// its disk may be full for hours.
const forgetAgain = 10 * time.Second

// unforgotten are ended attempts that the process manager still knows. Only the reconciler uses it.
type unforgotten struct {
	ids map[string]struct{}
	// notBefore is the monotonic time of the next try after one that failed; 0 if none did.
	notBefore int64
}

// forget has the process manager drop these attempts, and those that it could not drop
// before.
func (e *Engine) forget(ctx context.Context, ended []string, rc *reconciliation) {
	u := &e.unforgotten
	for _, id := range ended {
		u.ids[id] = struct{}{}
		e.files.remove(id)
	}
	if len(u.ids) == 0 {
		return
	}
	now := e.cfg.Clock.Mono()
	if now >= u.notBefore {
		err := e.cfg.Processes.Forget(ctx, slices.Collect(maps.Keys(u.ids))...)
		if err == nil {
			clear(u.ids)
			if u.notBefore != 0 { // a successor may have waited for this
				u.notBefore = 0
				e.wakeReconciler()
			}
			return
		}
		u.notBefore = now + int64(forgetAgain)
		if ctx.Err() == nil {
			e.cfg.Logger.Warn("cannot remove ended attempts from the supervisor's records; trying again", "attempts", len(u.ids), "after", forgetAgain, "error", err)
		}
	}
	rc.wakeAt(rc.now.Add(model.Duration(u.notBefore - now)))
}

// toForget reports whether an earlier attempt of this name is still to be forgotten.
func (e *Engine) toForget(ref model.AttemptRef) bool {
	if len(e.unforgotten.ids) == 0 {
		return false
	}
	_, found := e.unforgotten.ids[ref.String()]
	return found
}
