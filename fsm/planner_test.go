package fsm_test

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
)

// The tests inside package fsm cannot import the planner, which imports fsm.
func init() {
	fsm.PlanQueuedTime = func(v *fsm.View, now model.Time, b *model.Backfill) *fsm.DecideQueuedTime {
		return (&redo.Planner{View: v, Now: now}).Queued(b)
	}
}
