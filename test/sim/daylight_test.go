package sim

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// daylightZones are zones that change their clocks at different hours, by
// different amounts and, in the south, the other way round.
var daylightZones = []string{
	"America/New_York", "Europe/Berlin", "Australia/Lord_Howe", "America/Santiago", "America/Havana", "Africa/Cairo",
}

// transitions lists the changes of a zone's offset in the two years from start.
func transitions(t *testing.T, zone string, start time.Time) []time.Time {
	t.Helper()
	loc, err := time.LoadLocation(zone)
	if err != nil {
		t.Fatal(err)
	}
	var list []time.Time
	_, offset := start.In(loc).Zone()
	for at := start; at.Before(start.AddDate(2, 0, 0)); at = at.Add(time.Hour) {
		if _, now := at.In(loc).Zone(); now != offset {
			list = append(list, at)
			offset = now
		}
	}
	return list
}

// TestDaylightSaving checks that every scheduled time has one outcome when the clocks change, for fixed and wildcard
// schedules in six zones at once, with leaders killed at random. ROTA_SIM=long
// takes 36 hours around every change of two years. Otherwise it takes one change of each zone, with
// 36 hours for the first and six for the others. With -short, it takes 150 minutes around one change.
//
//rota:suite long
func TestDaylightSaving(t *testing.T) {
	long := os.Getenv("ROTA_SIM") == "long"
	start := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC) // where a bubble's time begins
	var windows []time.Time
	for z, zone := range daylightZones {
		for i, at := range transitions(t, zone, start) {
			if long || i == z%2 { // otherwise spring here, autumn there
				windows = append(windows, at)
			}
		}
	}
	if testing.Short() {
		windows = windows[:1]
	}
	if long && len(windows) < 20 {
		t.Fatalf("only %d changes of the clocks in two years", len(windows))
	}
	for i, at := range windows {
		before, after := sized(time.Hour, 2*time.Hour), sized(90*time.Minute, 4*time.Hour)
		if long || i == 0 && !testing.Short() {
			before, after = 14*time.Hour, 22*time.Hour
		}
		t.Run(at.Format("2006-01-02T15"), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { runDaylight(t, at.Add(-before), before+after, uint64(i)) })
		})
	}
}

func runDaylight(t *testing.T, start time.Time, length time.Duration, seed uint64) {
	time.Sleep(time.Until(start))
	rng := rand.New(rand.NewPCG(seed, 1))
	c := NewCluster(t, Options{Stretch: 120, Work: func(proc.StartRequest) Outcome {
		return Outcome{After: time.Second}
	}})
	var specs []model.JobSpec
	for _, zone := range daylightZones {
		for name, expr := range map[string]string{
			"fixed": "30 2 * * *", "midnight": "0 0 * * *", "list": "15,45 1,2,3 * * *", "wild": "*/20 * * * *", "hourly": "5 * * * *",
		} {
			specs = append(specs, model.JobSpec{
				Name:      name + "-" + zone[len(zone)-4:],
				Schedules: []model.Schedule{{Cron: expr, Timezone: zone}},
				Tasks:     []model.Task{{Name: "t", Driver: model.DriverExec, Command: "/bin/work"}},
				History:   model.History{Runs: 1000},
			})
		}
	}
	c.Apply(specs...)
	from := time.Now()
	end := from.Add(length)
	var crashes []time.Time
	for time.Now().Before(end) {
		c.Run(time.Duration(rng.Int64N(int64(length / 4))))
		if dead := c.Leader(); dead != nil {
			crashes = append(crashes, time.Now())
			dead.Crash()
			c.Run(time.Duration(rng.Int64N(int64(c.scale(2 * time.Second)))))
			dead.Start()
			c.Wait("the node is back", c.scale(60*time.Second), c.settled)
		}
	}
	to := time.Now()
	c.Run(c.scale(10 * time.Second))
	fixedDue := false
	for _, spec := range specs {
		v := c.Check(spec.Name, from, to, CheckOptions{})
		fixedDue = fixedDue || v.Due > 0 && strings.HasPrefix(spec.Name, "fixed")
		c.Report(v)
		if v.Ran != v.Due {
			t.Errorf("%s: %d of %d instants ran; skipped: %v (crashes at %v)", spec.Name, v.Ran, v.Due, v.Skipped, crashes)
		}
	}
	if !fixedDue {
		t.Error("no job with a fixed time of day was due")
	}
	c.CheckHashes()
}
