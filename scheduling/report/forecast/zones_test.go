package forecast

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron/zonetest"
)

func TestALocalTimeThatHasPassedIsNotForecastAgain(t *testing.T) {
	setOffset := zonetest.Install(t)
	l := newLab(t)
	spec := fsmtest.Spec("a", model.Schedule{Cron: "30 11 * * *", Timezone: zonetest.Name})
	tomorrow := []model.Time{noon.Add(model.Day - 30*minute)}
	l.PutJobs(model.PutJobs{At: noon, Jobs: []model.PutJob{{Spec: spec, Next: tomorrow, Local: tomorrow}}})
	l.query.To = noon.Add(30 * hour)
	setOffset(-time.Hour)
	wantRows(t, l.forecast().Future, "a runs 1/1 12:30")
	l.query.To, l.query.Jobs = 0, model.Selector{Namespace: "default", Name: "a"}
	wantRows(t, l.forecast().Future, "a runs 1/1 12:30")
	l.query.To = noon.Add(30 * hour)
	setOffset(time.Hour)
	wantRows(t, l.forecast().Future, "a runs 1/1 10:30")
}
