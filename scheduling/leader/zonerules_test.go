package leader

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron/zonetest"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// ruleChange is a scenario in a zone that starts with the offset 0. Times are durations since midnight UTC, before
// jitter. steps holds times to wait for, and the actions of zoneWorld.act.
type ruleChange struct {
	name, crons, steps, want string
	block                    model.Schedule
	format                   int
}

const (
	atNine            = "0 9 * * *"
	withoutLocalTimes = int(model.FeatureLocalTimes) - 1
)

var ruleChanges = []ruleChange{
	{name: "west before the run", crons: atNine, steps: "7h west 35h", want: "10h 34h"},
	{name: "west after the run", crons: atNine, steps: "9h10m west 35h", want: "9h 34h"},
	{name: "west after the commit", crons: atNine, steps: "8h59m58s west 35h", want: "9h 34h"},
	{name: "east before the run", crons: atNine, steps: "7h east 8h1s", want: "8h"},
	{name: "east past the present", crons: atNine, steps: "8h30m east 33h", want: "8h 32h"},
	{name: "east with misfire skip", crons: atNine, block: model.Schedule{Misfire: model.MisfireSkip}, steps: "8h30m east 10h", want: "8h:missed"},
	{name: "new leader just in time", crons: atNine, steps: "8h stop west 8h59m59s lead 11h", want: "10h"},
	{name: "leaders disagree", crons: atNine, steps: "7h stop east lead 8h10m stop west lead 11h stop east lead 33h", want: "8h 32h"},
	{name: "outage", crons: atNine, block: model.Schedule{Misfire: model.MisfireAll}, steps: "8h stop west 35h lead 36h", want: "10h 34h"},
	{name: "west onto the next time", crons: "0 9,10 * * *", steps: "9h10m west 12h", want: "9h 11h"},
	{name: "east onto the last time", crons: "0 9,10 * * *", steps: "9h10m east 12h", want: "9h 9h0m1s"},
	{name: "east onto another schedule", crons: atNine + ";0 10 * * *", steps: "9h10m east 12h", want: "9h 9h0m1s"},
	{name: "applied with other rules", crons: "0 9,10 * * *", steps: "east 12h", want: "8h 9h"},
	{name: "shared time", crons: atNine + ";0 9 1 * *", steps: "8h30m east 12h", want: "8h"},
	{name: "jitter", crons: atNine, block: model.Schedule{Jitter: model.Duration(3 * time.Hour)}, steps: "9h10m west 35h", want: "9h 34h"},
	{name: "every minute", crons: "* * * * *", steps: "90s west 150s east 250s", want: "1m 2m 3m 4m"},
	{name: "every six hours", crons: "0 */6 * * *", steps: "6h10m west 14h", want: "6h 13h"},
	{name: "interval", block: every(time.Minute), steps: "90s west 150s east 250s", want: "1m 2m 3m 4m"},
	{name: "interval with from", block: model.Schedule{Every: model.Duration(6 * time.Hour), From: "2000-01-01T03:00"}, steps: "3h10m west 11h", want: "3h 10h"},
	{name: "days with from", block: model.Schedule{Every: model.Day, From: "2000-01-01T09:00"}, steps: "9h10m west 35h", want: "9h 34h"},
	{name: "blackout", crons: atNine, block: model.Schedule{Blackout: []model.Blackout{{Cron: atNine, Duration: model.Duration(time.Minute)}}}, steps: "9h10m west 35h", want: "9h:blackout 34h:blackout"},
	{name: "pause", crons: atNine, steps: "8h pause 9h10m west 9h20m resume 35h", want: "9h:paused 34h"},
	{name: "update after west", crons: atNine, steps: "9h10m west 9h20m update 35h", want: "9h 34h"},
	{name: "update with east", crons: atNine, steps: "8h30m east update 33h", want: "8h30m1s 32h"},
	{name: "edited schedule", crons: atNine, steps: "9h10m west edit 11h", want: "9h 10h5m"},
	{name: "clock set back", crons: atNine, steps: "9h10m west 9h20m back 35h", want: "9h 34h"},
	{name: "cursor of an old format", crons: atNine, format: withoutLocalTimes, steps: "9h10m west upgrade 35h", want: "9h 34h"},
}

func TestALocalTimeRunsOnceWhenZoneRulesChange(t *testing.T) {
	for _, c := range ruleChanges {
		t.Run(c.name, func(t *testing.T) {
			setOffset := zonetest.Install(t)
			bubble(t, func(w *world) {
				if got := c.play(&zoneWorld{world: w, setOffset: setOffset, spec: specOf("a")}); got != c.want {
					w.t.Errorf("got the fires %q, want %q", got, c.want)
				}
			})
		})
	}
}

func (c *ruleChange) play(w *zoneWorld) string {
	w.state = fsmtest.NewOf(w.t, cmp.Or(c.format, model.Format))
	w.store = w.state.Store
	defer w.nodes()()
	for expr := range strings.SplitSeq(c.crons, ";") {
		block := c.block
		block.Cron, block.Timezone = expr, zonetest.Name
		w.spec.Schedules = append(w.spec.Schedules, block)
	}
	midnight := w.now().Add(model.Duration(cronspec.Offset(w.spec.Key(), c.block.Jitter)))
	for step := range strings.FieldsSeq("update lead " + c.steps + " stop") {
		if d, err := time.ParseDuration(step); err == nil {
			w.after(d - w.now().Sub(midnight))
		} else {
			w.act(step)
		}
	}
	var fires []string
	for f := range w.store.Read().Fires(w.spec.Key()) {
		text := strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(f.ScheduledAt.Sub(midnight).String())
		if f.Outcome != model.OutcomeRan {
			text += ":" + f.Reason
		}
		fires = append(fires, text)
	}
	return strings.Join(fires, " ")
}

type zoneWorld struct {
	*world
	spec      model.JobSpec
	setOffset func(time.Duration)
	stop      func()
}

func (w *zoneWorld) act(action string) {
	switch action {
	case "west":
		w.setOffset(-time.Hour)
	case "east":
		w.setOffset(time.Hour)
	case "lead":
		stopFiring, stopZones := w.firing(), w.lead(w.leader().applyZoneChanges)
		w.stop = func() { stopZones(); stopFiring() }
	case "stop":
		w.stop()
	case "pause", "resume":
		w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: w.spec.Key(), Paused: action == "pause"})
	case "back":
		w.apply(model.OpSetClock, fsm.SetClock{At: w.now(), Correction: -model.Duration(time.Minute)})
	case "upgrade":
		w.apply(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	case "edit":
		w.spec.Schedules[0].Cron = "5 9 * * *"
		w.act("update")
	case "update":
		w.spec.Description += "x"
		next, err := FirstInstants(&w.spec, w.now())
		job := model.PutJob{Spec: w.spec, Next: next}
		if _, pinErr := PinMovedTimes(w.store.Read(), &job, w.now()); err != nil || pinErr != nil {
			w.t.Fatal(err, pinErr)
		}
		w.apply(model.OpPutJobs, model.PutJobs{At: w.now(), Jobs: []model.PutJob{job}})
	default:
		w.t.Fatalf("unknown action %q", action)
	}
}
