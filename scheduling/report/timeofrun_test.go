package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestARunByHandNamesATimeOfItsJob(t *testing.T) {
	nightly := fsmtest.Spec("nightly", model.Schedule{Cron: "0 2 * * *", Jitter: model.Duration(hour), Params: map[string]string{"mode": "full"}})
	nightly.Params = []model.Param{{Name: "mode", Type: model.ParamString, Default: new("quick")}}
	w := newWorld(t, hourly("hourly"), fsmtest.Spec("manual"))
	for _, spec := range []model.JobSpec{nightly, fsmtest.Spec("twice", model.Schedule{Cron: "0 2,14 * * *"})} {
		w.Do(model.OpPutJobs, model.PutJobs{At: w.now, Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{midnight + 2*hour}}}})
	}
	const yesterday = midnight - day
	type result struct {
		Time                    model.Time
		Counts, Params, Refusal bool
	}
	for name, c := range map[string]struct {
		job          string
		time, dayEnd model.Time
		want         result
	}{
		"a scheduled time":           {"nightly", yesterday + 2*hour, 0, result{Time: yesterday + 2*hour, Counts: true, Params: true}},
		"a date":                     {"nightly", yesterday, midnight, result{Time: yesterday + 2*hour, Counts: true, Params: true}},
		"another time":               {"nightly", yesterday, 0, result{Time: yesterday}},
		"a future time":              {"nightly", midnight, midnight + day, result{Time: midnight + 2*hour, Params: true}},
		"a date that begins with it": {"hourly", yesterday, midnight, result{Time: yesterday, Counts: true}},
		"a date with two times":      {"twice", yesterday, midnight, result{Time: yesterday, Refusal: true}},
		"no schedule":                {"manual", yesterday, midnight, result{Time: yesterday}},
	} {
		cmd := &fsm.StartRun{At: w.now, Job: fsmtest.Key(c.job), Version: 1, Time: c.time}
		err := w.state().SetTimeOfRun(cmd, c.dayEnd)
		same(t, name, result{cmd.Time, cmd.For != nil, cmd.Schedules != 0, err != nil}, c.want)
		if cmd.For != nil {
			same(t, name+": the time without jitter", cmd.For.Time.Add(-cmd.For.Jitter), cmd.Time)
		}
	}
}
