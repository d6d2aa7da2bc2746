package report

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestWhatCountsAsASlowdown(t *testing.T) {
	for name, c := range map[string]struct {
		seconds []float64 // oldest first
		want    api.DurationChange
	}{
		"no success":         {nil, api.DurationChange{}},
		"too few successes":  {[]float64{1, 9, 9}, api.DurationChange{Usual: 9e9}},
		"a weekly job":       {[]float64{10, 10, 30, 30}, api.DurationChange{Usual: 30e9, Before: 10e9, Slowdown: 20e9}},
		"the last four days": {append(slices.Repeat([]float64{10}, 26), 20, 20, 20, 20), api.DurationChange{Usual: 20e9, Before: 10e9, Slowdown: 10e9}},
		"one outlier":        {[]float64{10, 10, 10, 10, 10, 900}, api.DurationChange{Usual: 10e9, Before: 10e9}},
		"faster":             {[]float64{30, 30, 10, 10}, api.DurationChange{Usual: 10e9, Before: 30e9}},
		"under a quarter":    {[]float64{100, 100, 120, 120}, api.DurationChange{Usual: 120e9, Before: 100e9}},
		"under a second":     {[]float64{0.25, 0.25, 1, 1}, api.DurationChange{Usual: 1e9, Before: 0.25e9}},
		"usual variation":    {[]float64{10, 50, 20, 40, 15, 45}, api.DurationChange{Usual: 40e9, Before: 20e9}},
	} {
		var successes []success
		for i, seconds := range c.seconds {
			successes = append(successes, success{model.Time(i), model.Duration(seconds * 1e9)})
		}
		same(t, name, changeOf(successes), c.want)
	}
}

// slowingWorld has 20 days in which the hourly job "a" slows from 10 to 15 seconds, and the daily job "b" from 10 to 40.
func slowingWorld(t *testing.T, history model.History) *archivingWorld {
	w := newArchivingWorld(t, history)
	for i := range model.Time(20 * 24) {
		slow := i / (14 * 24)
		w.run("a", model.AttemptSucceeded, 10+5*slow)
		if i%24 == 0 {
			w.request("ann", "", model.AttemptSucceeded, 10+30*slow)
			w.archive.Sync()
		}
	}
	return w
}

func TestSlowdowns(t *testing.T) {
	want := []api.SlowerTask{
		{Job: fsmtest.Key("b"), Task: "main", Change: api.DurationChange{Usual: 40e9, Before: 10e9, Slowdown: 30e9}},
		{Job: fsmtest.Key("a"), Task: "main", Change: api.DurationChange{Usual: 15e9, Before: 10e9, Slowdown: 5e9}},
	}
	for _, inMemory := range []int{1, 100, 10_000} {
		w := slowingWorld(t, model.History{Runs: inMemory})
		slowdowns := func(ctx context.Context, q SlowdownQuery) api.Slowdowns {
			q.Zone = time.UTC
			result, err := w.state().Slowdowns(ctx, q)
			if err != nil {
				t.Fatal(err)
			}
			return result
		}
		all := slowdowns(t.Context(), SlowdownQuery{})
		same(t, "all jobs", all, api.Slowdowns{Range: all.Range, Tasks: want, Total: 2, Jobs: 2})
		for _, task := range want {
			trend, _ := w.state().Trend(t.Context(), TrendQuery{Job: task.Job, Zone: time.UTC})
			same(t, "the trend of "+task.Job.Name, []api.DurationChange{trend.Change, trend.Tasks[0].Change}, []api.DurationChange{task.Change, task.Change})
		}
		same(t, "after the change", slowdowns(t.Context(), SlowdownQuery{Range: model.Range{From: w.now - 4*day}}).Total, 0)
		same(t, "another namespace", slowdowns(t.Context(), SlowdownQuery{Jobs: model.Selector{Namespace: "web"}}).Jobs, 0)

		ended, cancel := context.WithCancel(t.Context())
		cancel()
		same(t, "without time", slowdowns(ended, SlowdownQuery{}), api.Slowdowns{Range: all.Range, Tasks: []api.SlowerTask{}, SkippedJobs: 2})
		w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now, Job: fsmtest.Key("b")})
		same(t, "a deleted job", slowdowns(t.Context(), SlowdownQuery{}).Tasks, want[1:])
	}
}

// The web UI links each period to the list of runs. Lord Howe Island moves its clocks by half an hour on 2024-10-06, and
// Sydney by a whole hour.
func TestEachPeriodOfATrendHasTheRunsOfItsList(t *testing.T) {
	w := newArchivingWorld(t, model.History{Runs: 20})
	w.live()
	w.skip("a", "", 1) // a run that has not ended
	s, ended := w.state(), []model.RunState{model.RunSucceeded, model.RunFailed, model.RunCancelled}
	jobs := selectorOf(fsmtest.Key("a"))
	all, _ := allRuns(s, catalog.RunQuery{Jobs: jobs, States: ended}, 100)
	for _, name := range []string{"Australia/Sydney", "Australia/Lord_Howe"} {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}
		for step, periods := range map[string]int{"hour": len(all), "day": 5, "week": 2} {
			trend, err := s.Trend(t.Context(), TrendQuery{Job: fsmtest.Key("a"), Zone: zone, Step: step})
			total := 0
			for _, period := range trend.Days {
				runs, _ := allRuns(s, catalog.RunQuery{Jobs: jobs, Range: period.Range, States: ended}, 100)
				same(t, fmt.Sprint(name, " ", step, " ", period.From), period.Runs, len(runs))
				total += period.Runs
			}
			if err != nil || total != len(all) || len(trend.Days) < periods || len(trend.Days) > periods+1 {
				t.Errorf("%s by %s: %d of %d runs in %d periods, %v", name, step, total, len(all), len(trend.Days), err)
			}
		}
	}
}

func TestPeriodsBeginOnTheLocalHourAndOnMonday(t *testing.T) {
	zone := time.FixedZone("India", 5*3600+1800)
	sunday := model.At(time.Date(2026, 9, 6, 15, 10, 0, 0, zone))
	for step, want := range map[string]string{"hour": "Sun 06 15:00", "day": "Sun 06 00:00", "week": "Mon 31 00:00"} {
		starts, _ := periodsOf(model.Range{From: sunday}, zone, step, sunday)
		same(t, step, starts[0].Time().In(zone).Format("Mon 02 15:04"), want)
	}
}

func TestTheGridHasTheDurationsOfARetriedRun(t *testing.T) {
	w := newArchivingWorld(t, model.History{Runs: 1})
	w.run("a", model.AttemptFailed, 3)
	id := fsm.First(w.Store.Read().Runs(fsmtest.Key("a"))).ID
	at := w.now + hour/4
	w.Do(model.OpRetryRun, fsm.RetryRun{At: at, ID: id, Number: 1})
	ref := fsm.First(w.Store.Read().Shards(id)).Ref()
	w.Do(model.OpArmShards, fsm.ArmShards{At: at, Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: at + 2e9, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Shards(id)).Ref(), Kind: fsm.ReportEnded, StartedAt: at, EndedAt: at + 2e9,
		ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
	}}})
	for _, place := range []string{"memory", "archive"} {
		s := w.state()
		columns := s.Grid(s.Catalog().Job(fsmtest.Key("a")), 10).Columns
		c := columns[len(columns)-1]
		same(t, "the run in "+place, model.Duration(c.EndedAt-c.StartedAt)-c.RetryWait, 5e9)
		same(t, "the task in "+place, c.Durations, []model.Duration{5e9})
		for range 3 {
			w.run("a", model.AttemptSucceeded, 1)
		}
	}
}
