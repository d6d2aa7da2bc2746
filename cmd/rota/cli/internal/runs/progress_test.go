package runs

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCancelledRepeatCountsAsDropped(t *testing.T) {
	before := queueState{times: map[model.Time]*model.Backfill{1: {Queued: true, RunID: "old"}, 2: {Queued: true, RunID: "old", Result: model.RunSucceeded}}}
	now := queueState{times: map[model.Time]*model.Backfill{1: {RunID: "new"}, 2: {RunID: "old", Result: model.RunSucceeded}}}
	if dropped := now.droppedSince(&before); dropped != 1 {
		t.Errorf("%d times were dropped, want 1", dropped)
	}
}
