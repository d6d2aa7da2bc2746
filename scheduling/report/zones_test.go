package report

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron/zonetest"
)

func TestAMovedTimeIsMadeUpForOnce(t *testing.T) {
	setOffset := zonetest.Install(t)
	w, job, nine := newWorld(t, hourly("other")), fsmtest.Key("a"), midnight+9*hour
	spec := fsmtest.Spec("a", model.Schedule{Cron: "0 9 * * *", Timezone: zonetest.Name})
	w.PutJobs(model.PutJobs{At: w.now, Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{nine}}}})
	w.now += 12 * hour
	w.Do(model.OpDecideFires, fsm.DecideFires{At: w.now, Decisions: []fsm.FireDecision{{Job: job, Version: 1, Instant: nine, Next: nine + day, Skip: model.ReasonMissed}}})
	setOffset(-time.Hour)
	r := model.Range{From: midnight, To: w.now}
	healed, err := w.toHeal(r, nil)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "healed hours", w.queue(model.TriggerHeal, healed[0]), []int{9})
	filled, err := w.toBackfill(job, r, 1, false)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "backfilled and omitted times", []int{len(filled.Times), filled.LeftOut}, []int{0, 1})
}
