package report

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/transport/api"
)

// archivingWorld is a world with an archive.
type archivingWorld struct {
	*world
	archive *archive.Archive
}

// newArchivingWorld has the hourly job "a" and the job "b" without a schedule.
func newArchivingWorld(t *testing.T, history model.History) *archivingWorld {
	a, b := hourly("a"), fsmtest.Spec("b")
	a.History, b.History = history, history
	b.Params = []model.Param{{Name: "customer", Type: model.ParamString, Default: new("")}}
	w := &archivingWorld{world: newWorld(t, a, b)}
	w.archive = archive.Open(archive.Config{
		Dir: t.TempDir(), Store: w.Store, Now: func() model.Time { return w.now + hour/60 }, Logger: slog.New(slog.DiscardHandler), NoSync: true,
	})
	t.Cleanup(func() { _ = w.archive.Close(context.Background()) })
	w.Do(model.OpNameCluster, fsm.NameCluster{Cluster: "c"})
	return w
}

func (w *archivingWorld) state() *State {
	s := w.world.state()
	s.Archive = w.archive
	return s
}

// request runs the job "b" for so many seconds.
func (w *archivingWorld) request(by, customer, outcome string, seconds model.Time) {
	id := fmt.Sprintf("B%06d", w.Store.Index())
	w.DoBy(by, model.OpStartRun, fsm.StartRun{At: w.now, ID: id, Job: fsmtest.Key("b"), Params: map[string]string{"customer": customer}})
	ref := fsm.First(w.Store.Read().Shards(id)).Ref()
	w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	ref = fsm.First(w.Store.Read().Shards(id)).Ref()
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: ref, Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now + seconds*1e9, ExitResult: model.ExitResult{Outcome: outcome},
	}}})
	if run := w.Store.Read().Run(id); !run.State.Ended() {
		w.t.Fatalf("the run is %+v", run)
	}
}

// live plays about five days, which are the same in every world.
func (w *archivingWorld) live() {
	rng := rand.New(rand.NewPCG(1, 1))
	outcome := func() string {
		return []string{model.AttemptSucceeded, model.AttemptSucceeded, model.AttemptFailed}[rng.IntN(3)]
	}
	for i := range 100 {
		if rng.IntN(6) == 0 {
			w.skip("a", model.ReasonMissed, 1+rng.IntN(2))
		} else {
			w.run("a", outcome(), model.Time(10+rng.IntN(5)))
		}
		if rng.IntN(3) == 0 {
			w.request(fmt.Sprint("user", rng.IntN(2)), fmt.Sprint("c", rng.IntN(2)), outcome(), model.Time(10+rng.IntN(5)))
		}
		if i%30 == 0 {
			w.archive.Sync()
		}
	}
}

func allRuns(s *State, q catalog.RunQuery, size int) (runs []*model.Run, missing *api.Incomplete) {
	for {
		page := s.RunPage(q, s.Catalog().NewestRuns(q, size+1), size)
		runs, q.After = append(runs, page.Items...), page.Next
		if page.Next == nil {
			return runs, page.Incomplete
		}
	}
}

func allFires(s *State, q catalog.FireQuery, size int) (fires []*model.Fire) {
	for {
		page := s.FirePage(q, s.Catalog().NewestFires(q, size+1), size)
		fires, q.After = append(fires, page.Items...), page.Next
		if page.Next == nil {
			return fires
		}
	}
}

// checkCountsOfSummary compares the counts of a summary with the lists that the web UI links them to.
func checkCountsOfSummary(t *testing.T, s *State, jobs model.Selector, sum *api.Summary) {
	t.Helper()
	failed, _ := allRuns(s, catalog.RunQuery{Jobs: jobs, Range: sum.Range, By: catalog.Ended, States: []model.RunState{model.RunFailed}}, 50)
	fires := allFires(s, catalog.FireQuery{Jobs: jobs, Range: sum.Range}, 50)
	skipped := slices.DeleteFunc(slices.Clone(fires), func(f *model.Fire) bool { return f.Outcome != model.OutcomeSkipped })
	same(t, "failed runs, due rows and skipped rows", []int{sum.FailedRuns, sum.Due.Rows, sum.Skipped.Rows}, []int{len(failed), len(fires), len(skipped)})
}

// The reports of a cluster that keeps everything in memory are the oracle for one that archives nearly everything.
func TestReportsAreTheSameFromMemoryAndFromTheArchive(t *testing.T) {
	memory, archived := newArchivingWorld(t, model.History{Runs: 10_000}), newArchivingWorld(t, model.History{Runs: 1})
	memory.live()
	archived.live()
	if n := archived.state().Stats(fsmtest.Key("a")).Fires; n > 10 {
		t.Fatalf("%d outcomes are still in memory", n)
	}
	compare := func(what string, report func(s *State) any) {
		t.Helper()
		ignored := cmp.Options{cmpopts.IgnoreFields(model.Run{}, "Archived"), cmpopts.IgnoreFields(model.Fire{}, "Archived"), cmpopts.EquateEmpty()}
		ignored = append(ignored, cmpopts.IgnoreFields(api.FailedJob{}, "Archived"))
		if diff := cmp.Diff(report(memory.state()), report(archived.state()), ignored); diff != "" {
			t.Fatalf("%s (-memory +archive):\n%s", what, diff)
		}
	}
	rng := rand.New(rand.NewPCG(2, 2))
	for range 40 {
		r := model.Range{From: midnight + model.Time(rng.Int64N(int64(4*day)))}
		r.To = r.From + 1 + model.Time(rng.Int64N(int64(2*day)))
		jobs := []model.Selector{{}, selectorOf(fsmtest.Key("a")), selectorOf(fsmtest.Key("b"))}[rng.IntN(3)]
		q := []catalog.RunQuery{{}, {Range: r}, {States: []model.RunState{model.RunFailed}}, {StartedBy: "user1", Params: map[string]string{"customer": "c0"}}}[rng.IntN(4)]
		q.Jobs = jobs
		compare("runs", func(s *State) any {
			runs, missing := allRuns(s, q, 7)
			return []any{runs, missing}
		})
		compare("outcomes", func(s *State) any { return allFires(s, catalog.FireQuery{Jobs: jobs, Range: r}, 7) })
		compare("account", func(s *State) any { return s.Account(jobs, r) })
		compare("accounts", func(s *State) any {
			accounts, _ := s.JobAccounts(jobs, r, model.JobKey{}, 10)
			return accounts
		})
		compare("summary", func(s *State) any {
			sum := s.Summary(jobs, model.Duration(s.Now-r.From))
			checkCountsOfSummary(t, s, jobs, &sum)
			return []any{sum.Bins, sum.Due, sum.Skipped, sum.FailedRuns}
		})
		compare("failures", func(s *State) any { return s.Failures(jobs, r) })
		for _, onlyBins := range []bool{false, true} {
			compare("timeline", func(s *State) any {
				timeline, _ := s.Timeline(TimelineQuery{Jobs: jobs, Range: r, Group: "job", Limit: 10, Bins: 20, OnlyBins: onlyBins})
				return timeline
			})
		}
	}
	for _, job := range []model.JobKey{fsmtest.Key("a"), fsmtest.Key("b")} {
		compare("recent runs", func(s *State) any { return s.RecentRuns(s.Catalog().Job(job), 10) })
		compare("grid", func(s *State) any { return s.Grid(s.Catalog().Job(job), 25) })
		compare("trend", func(s *State) any {
			trend, _ := s.Trend(t.Context(), TrendQuery{Job: job, Zone: time.UTC})
			return trend
		})
		for at := midnight + hour; at < memory.now; at += hour / 2 {
			compare("why at "+at.Seconds(), func(s *State) any {
				why, _ := s.WhyAt(s.Catalog().Job(job), at.Seconds(), time.UTC)
				// The advice differs, because an archived run cannot be retried.
				return slices.DeleteFunc(append(why.Lines, why.State, why.RunID), func(line string) bool { return strings.Contains(line, ": rota ") })
			})
		}
	}
}

func TestListsSayWhatTheArchiveLacks(t *testing.T) {
	a := selectorOf(fsmtest.Key("a"))
	for name, c := range map[string]struct {
		history model.History
		then    func(*archivingWorld)
		size    int
		reason  string
	}{
		"nothing":           {model.History{Runs: 1}, nil, 100, ""},
		"a deleted job":     {model.History{Runs: 1}, func(w *archivingWorld) { w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now, Job: fsmtest.Key("a")}) }, 100, ""},
		"all rows at once":  {model.History{Runs: 1}, nil, api.BulkPageSize, api.IncompleteArchived},
		"archive = false":   {model.History{Runs: 1, Archive: new(false)}, nil, 100, api.IncompleteRemoved},
		"an age of one day": {model.History{Runs: 1, Age: model.Day}, nil, 100, api.IncompleteRemoved},
		"an erasure": {model.History{Runs: 1}, func(w *archivingWorld) {
			w.Do(model.OpEraseHistory, fsm.EraseHistory{At: w.now + hour/100, Job: fsmtest.Key("a")})
		}, 100, api.IncompleteRemoved},
		"a gap": {model.History{Runs: 1}, func(w *archivingWorld) {
			w.Store.SetArchiver(nil)
			w.run("a", model.AttemptFailed, 1)
		}, 100, api.IncompleteGap},
	} {
		t.Run(name, func(t *testing.T) {
			w := newArchivingWorld(t, c.history)
			w.live()
			if c.then != nil {
				c.then(w)
			}
			runs, missing := allRuns(w.state(), catalog.RunQuery{Jobs: a}, c.size)
			ran := w.state().Account(a, model.Range{}).Ran
			if missing == nil {
				missing = &api.Incomplete{}
			}
			if missing.Reason != c.reason || (len(runs) == ran) != (c.reason == "") {
				t.Fatalf("%d of %d runs, incomplete: %+v", len(runs), ran, missing)
			}
			complete := model.Range{From: missing.CompleteFrom}
			if later, missing := allRuns(w.state(), catalog.RunQuery{Jobs: a, Range: complete}, 100); missing != nil && complete.From <= w.now {
				t.Errorf("%d runs from the time that was reported are still incomplete: %+v", len(later), missing)
			}
		})
	}
}

func TestARestoreThatDiscardsUnarchivedRunsIsReported(t *testing.T) {
	for _, job := range []string{"a", "later"} {
		for _, archived := range []bool{true, false} {
			w := newArchivingWorld(t, model.History{Runs: 1})
			w.run("a", model.AttemptSucceeded, 1)
			var backup bytes.Buffer
			if err := w.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: w.now}); err != nil {
				t.Fatal(err)
			}
			spec := hourly(job)
			spec.History.Archive = &archived
			w.Put(w.now+hour/10, spec)
			for range 3 {
				w.run(job, model.AttemptFailed, 1)
			}
			w.now += hour
			w.Do(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
			w.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now, ID: "n1", Status: model.NodeDraining})
			w.Do(model.OpRestoreBackup, fsm.RestoreBackup{At: w.now, ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
			runs, missing := allRuns(w.state(), catalog.RunQuery{States: []model.RunState{model.RunFailed}}, 100)
			if (len(runs) == 3) != archived || (missing == nil) != archived {
				t.Errorf("job %s, archived %t: %d of 3 runs, incomplete: %+v", job, archived, len(runs), missing)
			}
		}
	}
}

func TestTrend(t *testing.T) {
	w := newArchivingWorld(t, model.History{Runs: 2})
	for _, seconds := range []model.Time{10, 40, 20, 30} {
		w.request("ann", "", model.AttemptSucceeded, seconds)
	}
	w.request("ann", "", model.AttemptFailed, 50)
	w.now += 2 * day
	w.request("ann", "", model.AttemptFailed, 5)
	zone := time.FixedZone("west", -3600)
	trend, err := w.state().Trend(t.Context(), TrendQuery{Job: fsmtest.Key("b"), Zone: zone})
	days := []api.TrendDay{
		{Day: "2024-10-03", Range: model.Range{From: midnight - 23*hour, To: midnight + hour}, RunCounts: api.RunCounts{Runs: 5, Succeeded: 4, Failed: 1}, Median: 25e9, Longest: 50e9},
		{Day: "2024-10-05", Range: model.Range{From: midnight + 25*hour, To: midnight + 49*hour}, RunCounts: api.RunCounts{Runs: 1, Failed: 1}, Longest: 5e9},
	}
	same(t, "days", trend.Days, days)
	same(t, "tasks", trend.Tasks, []api.TaskTrend{{Name: "main", Days: days, Change: api.DurationChange{Usual: 25e9, Before: 25e9}}})
	if err != nil || trend.Incomplete != nil || trend.To-trend.From != 30*day {
		t.Errorf("%+v, %v", trend, err)
	}
	if _, err := w.state().Trend(t.Context(), TrendQuery{Job: fsmtest.Key("b"), Range: model.Range{From: 1}, Zone: zone}); err == nil {
		t.Error("a trend of 54 years is accepted")
	}
}

func TestTheDaysOfATrendFollowDaylightSavingTime(t *testing.T) {
	zone, err := time.LoadLocation("America/Santiago") // it skips the midnight of 2026-09-06
	if err != nil {
		t.Fatal(err)
	}
	from := model.At(time.Date(2026, 9, 5, 15, 0, 0, 0, zone))
	starts, _ := periodsOf(model.Range{From: from, To: from + day}, zone, "day", from+9*day)
	var got []string
	for _, start := range starts {
		got = append(got, start.Time().In(zone).Format("02 15:04"))
	}
	same(t, "starts", got, []string{"05 00:00", "06 01:00", "07 00:00"})
}

func TestRepeatCommand(t *testing.T) {
	s := newWorld(t, hourly("a")).state()
	manual := model.Run{Namespace: "web", Job: "a", Trigger: model.TriggerManual, CreatedAt: midnight, Params: map[string]string{"x": "it's $HOME", "y": "1"}, Defaulted: []string{"y"}}
	same(t, "a manual run", s.RepeatCommand(&manual), `rota run a --namespace web --time 2024-10-04T00:00:00Z --param 'x=it'\''s $HOME' --param y=1`)
	manual.Masked = &model.MaskedParams{Shown: map[string]string{"x": "it's $HOME"}}
	same(t, "a masked parameter", s.RepeatCommand(&manual), "rota run a --namespace web --time 2024-10-04T00:00:00Z --param x=<secret value> --param y=1")
	scheduled := model.Run{Namespace: "default", Job: "a", Trigger: model.TriggerSchedule, ScheduledAt: midnight, Params: map[string]string{"removed": "1"}}
	same(t, "a scheduled run", s.RepeatCommand(&scheduled), "rota backfill a --again --from 2024-10-04T00:00:00Z --to 2024-10-04T00:00:01Z")
	failed := scheduled
	failed.State = model.RunFailed
	same(t, "a failed time", s.RepeatCommand(&failed), "rota heal a --undone --from 2024-10-04T00:00:00Z --to 2024-10-04T00:00:01Z")
	scheduled.ScheduledAt += hour / 2
	same(t, "a time of an earlier schedule", s.RepeatCommand(&scheduled), "rota run a --time 2024-10-04T00:30:00Z")
}
