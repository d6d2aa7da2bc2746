package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestTimelineHasTheTimeThatABackfillIsFor(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptSucceeded, 0)
	query := TimelineQuery{Range: model.Range{From: midnight, To: midnight + 9*hour}, Group: "job", Limit: 1, Bins: 1}
	timesFor := func() []int64 {
		timeline, err := w.state().Timeline(query)
		if err != nil {
			t.Fatal(err)
		}
		return timeline.Items.For
	}
	same(t, "without a backfill", timesFor(), nil)
	w.now += oneSecond
	past := midnight - 5*hour
	plan, err := w.toBackfill(fsmtest.Key("a"), model.Range{From: past, To: past + 1}, 1, false)
	if err != nil {
		t.Fatal(err)
	}
	w.queue(model.TriggerBackfill, plan)
	same(t, "with a backfill", timesFor(), []int64{0, past.Time().UnixMilli()})
}
