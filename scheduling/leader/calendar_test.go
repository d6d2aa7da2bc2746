package leader

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// The epoch is a Saturday, and the Monday after it a holiday.
func onWorkdays(t *testing.T, expr string) *decider {
	s := &model.Schedule{Cron: expr, OnlyOn: "c.workdays", Calendar: &model.WorkCalendar{
		Namespace: "default", Name: "c", Holidays: []model.DaySpan{{From: "2000-01-03", Name: "New Year"}},
	}}
	return &decider{Block: &cronspec.Block{Spec: s, Schedule: compiled(t, s)}}
}

func TestExcludedDaysAreNotMissed(t *testing.T) {
	s, friday, now := onWorkdays(t, "0 0 * * *"), epoch.Add(-model.Day), epoch.Add(2*model.Day+1)
	decided, err := s.decideMissed(friday, now, maxMissedRows)
	if err != nil {
		t.Fatal(err)
	}
	var got []verdict
	for _, d := range decided {
		got = append(got, verdict{d.skip, d.notBefore})
	}
	// Friday's run is made up for on the holiday.
	if diff := cmp.Diff([]verdict{{"", now}, {"calendar", 0}, {"calendar", 0}, {"calendar", 0}}, got); diff != "" {
		t.Fatal(diff)
	}
	if cause := s.Cause(decided[3].instant, decided[3].skip); cause.Text != "2000-01-03 is a holiday (New Year) in calendar c" {
		t.Errorf("the cause is %v", cause)
	}
}

func TestSummaryOfExcludedDays(t *testing.T) {
	for first, want := range map[model.Time]string{epoch: model.ReasonCalendar, epoch.Add(-model.Day): model.ReasonMissed} {
		decided, err := onWorkdays(t, "* * * * *").decideMissed(first, epoch.Add(2*model.Day), 10)
		if err != nil || decided[0].skip != want || decided[0].count < 1000 {
			t.Errorf("from %s: %+v, %v", first, decided[0], err)
		}
	}
}

func TestReasonCalendarWaitsForItsFormat(t *testing.T) {
	for format, want := range map[int]error{model.FeatureReceivers.Format(): model.ErrInvalid, model.FeatureTriggers.Format(): nil} {
		s := fsmtest.NewOf(t, format)
		s.Put(epoch, fsmtest.Spec("a", model.Schedule{Every: model.Day}))
		due := epoch.Add(model.Day)
		results := s.Do(model.OpDecideFires, fsm.DecideFires{At: due, Decisions: []fsm.FireDecision{{Job: fsmtest.Key("a"), Version: 1, Instant: due, Skip: model.ReasonCalendar}}})
		if err := results.([]error)[0]; !errors.Is(err, want) {
			t.Errorf("format %d: %v, want %v", format, err, want)
		}
	}
}
