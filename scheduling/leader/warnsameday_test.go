package leader

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWarningOfDaysThatArePairedWrongly(t *testing.T) {
	const shanghai = "Asia/Shanghai"
	at := func(hour, zone string) model.Schedule {
		return model.Schedule{Cron: "0 " + hour + " * * *", Timezone: zone}
	}
	for name, tt := range map[string]struct {
		a, b       model.Schedule
		zone, want string
	}{
		"midnight in UTC lies between": {at("1", shanghai), at("9", shanghai), "", `01:00 Asia/Shanghai of job a falls on the day before, so runs from different days of their schedules are paired: set after_timezone = "Asia/Shanghai"`},
		"the zone of the schedules":    {at("1", shanghai), at("9", shanghai), shanghai, ""},
		"both on the day before":       {at("1", shanghai), at("2", shanghai), "", ""},
		"only in summer":               {at("1", "Europe/Berlin"), at("9", "Europe/Berlin"), "", `set after_timezone = "Europe/Berlin"`},
		"no zone fits":                 {at("1", "Asia/Tokyo"), at("23", "America/New_York"), "", "give the upstream schedules one timezone"},
		"jitter does not count":        {model.Schedule{Cron: "59 59 7 * * *", Timezone: shanghai, Jitter: model.Duration(time.Hour)}, at("1", shanghai), "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				a, between, follower := specOf("a", tt.a), specOf("between"), specOf("follower")
				between.After = []string{"a"}
				follower.After, follower.AfterWhen, follower.AfterTimezone = []string{"between", "b"}, model.AfterSameDay, tt.zone
				w.put(a, specOf("b", tt.b), between, follower)
				for _, applied := range []model.JobSpec{follower, a} {
					next, _ := FirstInstants(&applied, w.now())
					found := warningsOf(w.store.Read(), []model.PutJob{{Spec: applied, Next: next}}, nil)
					if got := strings.Join(found, "\n"); !strings.Contains(got, tt.want) || tt.want == "" && got != "" {
						t.Errorf("applying %s warns %q, want %q", applied.Name, got, tt.want)
					}
				}
			})
		})
	}
}

func TestDayOfARunIsTakenBeforeJitter(t *testing.T) {
	bubble(t, func(w *world) {
		o, follower := newOffice(w), specOf("follower")
		follower.After, follower.AfterWhen = []string{"pay", "plain"}, model.AfterSameDay
		w.put(specOf("pay", model.Schedule{Cron: "59 59 23 1 1 *", Jitter: model.Duration(time.Hour)}), specOf("plain", model.Schedule{Cron: "0 23 1 1 *"}), follower)
		o.until(january("03 00:00:00"))
		w.lead(o.firer.assignSuccessDates)()
		for run := range w.store.Read().Runs(key("follower")) {
			if run.UpstreamDay == "2000-01-01" {
				return
			}
		}
		t.Error("the follower has no run for 1 January")
	})
}

func TestWarningOfDaysThatArePairedWronglyAcrossNamespaces(t *testing.T) {
	bubble(t, func(w *world) {
		source, rates, follower := specOf("source", model.Schedule{Cron: "30 23 * * *"}), specOf("rates"), specOf("report")
		source.Namespace, rates.Namespace, rates.After, rates.SharedWith = "shop", "shop", []string{"source"}, []string{model.DefaultNamespace}
		follower.After, follower.AfterWhen, follower.AfterTimezone = []string{"shop/rates", "orders"}, model.AfterSameDay, "Europe/London"
		w.put(source, rates, specOf("orders", model.Schedule{Cron: "30 0 * * *", Timezone: "Europe/London"}))
		got := strings.Join(warningsOf(w.store.Read(), []model.PutJob{{Spec: follower}}, nil), "\n")
		if !strings.Contains(got, "same_day takes days") || strings.Contains(got, "source") {
			t.Errorf("want a warning that does not name the unshared job, got %q", got)
		}
	})
}
