package report

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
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
