package report

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/transport/api"
)

// BenchmarkQuestions asks states with ten outcomes for each job. The floor is one pass over the rows of the ledger,
// which each question would take without the catalog. A million jobs take several GiB: ROTA_BENCH=million.
func BenchmarkQuestions(b *testing.B) {
	for _, jobs := range []int{10_000, 100_000, 1_000_000} {
		b.Run(fmt.Sprint("jobs=", jobs), func(b *testing.B) {
			if jobs > 100_000 && os.Getenv("ROTA_BENCH") != "million" {
				b.Skip("asked for with ROTA_BENCH=million")
			}
			s := &State{View: fsmtest.Large(b, fsmtest.Size{Jobs: jobs, Days: 10, Runs: 1}, midnight).Read(), Now: midnight}
			all := questions(s)
			for _, name := range slices.Sorted(maps.Keys(all)) {
				b.Run(name, func(b *testing.B) {
					for b.Loop() {
						all[name]()
					}
				})
			}
		})
	}
}

func questions(s *State) map[string]func() {
	all, team, day := model.Selector{Namespace: model.DefaultNamespace}, model.Selector{Labels: []string{"team=t7"}}, model.Range{From: s.Now.Add(-model.Day), To: s.Now}
	missed := func(c model.Class) bool { return c.Reason() == model.ReasonMissed }
	return map[string]func(){
		"floor": func() {
			for j := range s.Jobs(model.JobKey{}) {
				_ = slices.Collect(s.Fires(j.Key()))
			}
		},
		"why":   func() { s.WhyJob(s.Catalog().Job(fsmtest.Key("job-0000049")), time.UTC) },
		"fires": func() { s.Catalog().NewestFires(catalog.FireQuery{Jobs: all, Range: day, Class: missed}, 100) },
		"fires-none": func() {
			s.Catalog().NewestFires(catalog.FireQuery{Class: func(model.Class) bool { return false }}, 100)
		},
		"fires-label": func() { s.Catalog().NewestFires(catalog.FireQuery{Jobs: team}, 100) },
		"runs": func() {
			s.Catalog().NewestRuns(catalog.RunQuery{Range: day, Node: "n2", States: []model.RunState{model.RunFailed}}, 100)
		},
		"jobs":    func() { _ = slices.Collect(s.JobsIn(all, []string{"failing"}, model.JobKey{})) },
		"account": func() { s.Account(all, model.Range{}) },
		"summary": func() { s.Summary(all, model.Duration(time.Hour)) },
		"timeline": func() {
			_, _ = s.Timeline(TimelineQuery{Jobs: all, Range: day, Group: "label:team", Limit: 100, Bins: 500})
		},
		"timeline-jobs": func() {
			_, _ = s.Timeline(TimelineQuery{Jobs: all, Range: day, Group: "job", Offset: s.Catalog().Len() / 2, Limit: 100, Bins: 500})
		},
		"timeline-all": func() {
			_, _ = s.Timeline(TimelineQuery{Jobs: all, Range: day, Group: "all", Limit: 1, Bins: 500, OnlyBins: true})
		},
	}
}

// BenchmarkOutcomes reports what a row of the ledger takes, of memory and of a backup.
func BenchmarkOutcomes(b *testing.B) {
	const jobs, days = 1000, 400
	for b.Loop() {
		var before, after runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&before)
		v := fsmtest.Large(b, fsmtest.Size{Jobs: jobs, Days: days, Runs: 1}, midnight).Read()
		runtime.GC()
		runtime.ReadMemStats(&after)
		var backup bytes.Buffer
		if err := v.WriteBackup(&backup, model.BackupHeader{}); err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(after.HeapAlloc-before.HeapAlloc)/(jobs*days), "B/outcome")
		b.ReportMetric(float64(backup.Len())/(jobs*days), "backup-B/outcome")
	}
}

// BenchmarkHealPreview plans the make-up of 30 days of 1,000 daily jobs with the default history, so most of their times are
// in the archive.
func BenchmarkHealPreview(b *testing.B) {
	for _, failsEvery := range []int{50, 1} {
		b.Run(fmt.Sprint("fails=1in", failsEvery), func(b *testing.B) {
			const jobs, days = 1000, 30
			state, now := fsmtest.New(b), midnight
			state.Register(now, "n1", 1, 100)
			history := archive.Open(archive.Config{Dir: b.TempDir(), Store: state.Store, Now: func() model.Time { return now }, Logger: slog.New(slog.DiscardHandler), NoSync: true})
			defer history.Close(context.Background())
			state.Do(model.OpNameCluster, fsm.NameCluster{Cluster: "c"})
			for i := range jobs {
				state.Put(now, fsmtest.Spec(fmt.Sprint("job", i), model.Schedule{Every: model.Day}))
			}
			for n := range jobs * days {
				key, outcome := fsmtest.Key(fmt.Sprint("job", n%jobs)), model.AttemptSucceeded
				if (n+n/jobs)%failsEvery == 0 {
					outcome = model.AttemptFailed
				}
				now = fsm.First(state.Store.Read().Cursors(key)).Next
				fire := fsm.FireDecision{Job: key, Version: 1, Instant: now, Next: now.Add(model.Day), Arm: &fsm.Placement{Node: "n1", Incarnation: 1}}
				state.Do(model.OpDecideFires, fsm.DecideFires{At: now, Decisions: []fsm.FireDecision{fire}})
				state.Do(model.OpReportAttempts, fsm.ReportAttempts{At: now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
					AttemptRef: fsm.First(state.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: now, EndedAt: now, ExitResult: model.ExitResult{Outcome: outcome},
				}}})
				state.Do(model.OpPruneHistory, fsm.PruneHistory{At: now, Jobs: []model.JobKey{key}})
				if n%jobs == 0 {
					history.Sync()
				}
			}
			history.Sync()
			for b.Loop() {
				s, request := &State{View: state.Store.Read(), Now: now, Archive: history}, MakeUpRequest{Range: model.Range{From: midnight, To: now + 1}}
				s.UnscheduledFailures(request)
				plan, err := s.ToMakeUp(request)
				if err != nil || len(plan.Listed) != min(jobs*days/failsEvery, api.MaxUndoneTimes) {
					b.Fatalf("the plan lists %d times: %v", len(plan.Listed), err)
				}
			}
		})
	}
}
