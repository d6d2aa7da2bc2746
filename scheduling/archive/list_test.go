package archive

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

func newestRuns(records []fsm.Record) (runs []*model.Run) {
	for _, r := range records {
		if r.Run != nil {
			runs = append(runs, r.Run)
		}
	}
	slices.SortFunc(runs, catalog.CompareRuns)
	return runs
}

// spreadServer returns a server whose records are in several files and in the queue.
func spreadServer(t *testing.T) (*server, []fsm.Record) {
	s := newServer(t, func(cfg *Config) { cfg.MaxSize = 2 << 20 })
	records := randomRecords(newRNG(1), since, 3000)
	for chunk := range slices.Chunk(records[:2700], 150) {
		s.write(chunk...)
	}
	s.add(records[2700:]...)
	if n := len(s.current()); n < 3 {
		t.Fatalf("only %d files", n)
	}
	return s, records
}

func TestListsAgreeWithAScanOfAllRecords(t *testing.T) {
	s, records := spreadServer(t)
	rng := newRNG(2)
	queries := 150
	if testing.Short() {
		queries = 30
	}
	for range queries {
		chosen, size := jobs[rng.IntN(len(jobs)):], 1+rng.IntN(300)
		var times model.Range
		if rng.IntN(3) > 0 {
			times.From = timeOf(rng.Uint64N(3000))
			times.To = []model.Time{0, times.From + model.Time(1+rng.IntN(500))*minute}[rng.IntN(2)]
		}
		q := catalog.RunQuery{Range: times, By: catalog.RunTime(rng.IntN(3))}
		[]func(){
			func() {},
			func() { q.States = []model.RunState{model.RunFailed} },
			func() { q.Triggers, q.Node = model.Triggers()[:2], "n1" },
			func() { q.StartedBy, q.Params = "user1", map[string]string{"customer": "3"} },
			func() { q.Reason = "code 3" },
		}[rng.IntN(5)]()
		checkRuns(t, s, records, chosen, q, size)
		checkFires(t, s, records, chosen, catalog.FireQuery{Range: times}, size)
	}
}

func checkRuns(t *testing.T, s *server, records []fsm.Record, chosen []model.JobKey, q catalog.RunQuery, size int) {
	t.Helper()
	want := idsOf(slices.DeleteFunc(newestRuns(records), func(r *model.Run) bool { return !slices.Contains(chosen, r.JobKey()) || !q.Matches(r) }))
	var got []string
	for range 4 {
		page, _ := s.reader().Runs(chosen, &q, 0, size)
		if len(page) > 0 {
			got, q.After = append(got, idsOf(page)...), page[len(page)-1]
		}
	}
	if diff := cmp.Diff(want[:min(len(want), 4*size)], got, cmpopts.EquateEmpty()); diff != "" {
		t.Fatalf("runs of %+v in pages of %d (-want +got):\n%s", q, size, diff)
	}
}

func checkFires(t *testing.T, s *server, records []fsm.Record, chosen []model.JobKey, q catalog.FireQuery, size int) {
	t.Helper()
	var want, got []*model.Fire
	for _, r := range records {
		if r.Fire != nil && slices.Contains(chosen, r.Fire.JobKey()) && q.Matches(r.Fire) {
			want = append(want, r.Fire)
		}
	}
	slices.SortFunc(want, catalog.CompareFires)
	for range 4 {
		if page := s.reader().Fires(chosen, &q, 0, size); len(page) > 0 {
			got, q.After = append(got, page...), page[len(page)-1]
		}
	}
	same := func(a, b *model.Fire) bool {
		return catalog.CompareFires(a, b) == 0 && a.Count == b.Count && b.Archived
	}
	if !slices.EqualFunc(want[:min(len(want), 4*size)], got, same) {
		t.Fatalf("%d of %d outcomes of %+v in pages of %d, or others", len(got), len(want), q, size)
	}
}

func TestARunIsFoundWithItsDetails(t *testing.T) {
	s, records := spreadServer(t)
	for _, want := range slices.Concat(records[:20], records[2980:]) {
		if want.Run == nil {
			continue
		}
		r := s.reader()
		found := r.Load(r.Find(want.Run.ID), true)
		if len(found) != 1 || !found[0].Run.Archived || found[0].Version.Spec().Tasks[0].Name != "main" {
			t.Fatalf("run %s: %+v", want.Run.ID, found)
		}
		if diff := cmp.Diff(want, found[0], cmpopts.IgnoreFields(fsm.Record{}, "Version", "Run.Archived")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
	if found := s.reader().Find("R00001"); len(found) != 2 {
		t.Errorf("a shared prefix finds %d runs, want 2", len(found))
	}
}

func TestAReaderShowsOnlyTheNamespacesOfItsView(t *testing.T) {
	s, records := spreadServer(t)
	r := s.Read(s.cfg.Store.Read().Within(model.Scope{"team"}), s.now)
	runs, _ := r.Runs(jobs, &catalog.RunQuery{}, 0, 10_000)
	rows, _ := r.Audit(0, 0, math.MaxUint64, 10_000, func(*model.AuditRow) bool { return true })
	seen := map[string]int{}
	for _, run := range runs {
		seen["run of "+run.Namespace] = 1
	}
	for _, f := range r.Fires(jobs, &catalog.FireQuery{}, 0, 10_000) {
		seen["outcome of "+f.Namespace] = 1
	}
	for _, row := range rows {
		seen["audit row of "+row.Namespaces] = 1
	}
	r.ScanRuns(jobs, model.Range{}, model.Range{}, nil, func(e *Entry) bool {
		seen["entry of "+e.Job.Namespace] = 1
		return true
	})
	for _, run := range newestRuns(records) {
		for _, e := range r.Find(run.ID) {
			seen["ID of "+e.Job.Namespace] = 1
		}
	}
	want := map[string]int{"run of team": 1, "outcome of team": 1, "audit row of team": 1, "entry of team": 1, "ID of team": 1}
	if diff := cmp.Diff(want, seen); diff != "" || !slices.Equal(r.Jobs(), jobs[2:]) {
		t.Errorf("jobs %v, rows (-want +got):\n%s", r.Jobs(), diff)
	}
}

func TestASearchEndsEarlyAndContinues(t *testing.T) {
	s := newServer(t, nil)
	var records []fsm.Record
	for i := range uint64(maxRejected + 500) {
		records = append(records, fsm.Record{Index: since + 1 + i, Audit: &model.AuditRow{Seq: i + 1, Actor: model.Actor{At: epoch}, Subject: fmt.Sprint(i + 1)}})
	}
	s.write(records...)
	wanted := func(row *model.AuditRow) bool { return row.Subject == "7" }
	rows, rest := s.reader().Audit(0, 0, math.MaxUint64, 10, wanted)
	if len(rows) != 0 || rest == 0 {
		t.Fatalf("the first page has %d rows, and continues at %d", len(rows), rest)
	}
	if rows, rest = s.reader().Audit(0, 0, rest, 10, wanted); len(rows) != 1 || rest != 0 {
		t.Errorf("the second page has %d rows, and continues at %d", len(rows), rest)
	}
}

func TestTheLatestVersionOfARecordWins(t *testing.T) {
	s := newServer(t, nil)
	failed := runAt(10, jobs[0], model.RunFailed)
	retried := runAt(10, jobs[0], model.RunSucceeded)
	retried.Index = 30
	s.write(failed)
	s.add(runAt(20, jobs[1], model.RunFailed), retried)
	s.Add(model.LogRange{Cluster: cluster, After: 30, Last: 31}, nil)
	s.apply(31, model.OpSetClock, fsm.SetClock{At: s.now, Correction: 1}) // rows repeat only after that, or after a restore
	for range 2 {
		all, _ := s.reader().Runs(jobs[:1], &catalog.RunQuery{}, 0, 10)
		failures, _ := s.reader().Runs(jobs[:1], &catalog.RunQuery{States: []model.RunState{model.RunFailed}}, 0, 10)
		found := s.reader().Find(failed.Run.ID)
		if len(all) != 1 || all[0].State != model.RunSucceeded || len(failures) != 0 || len(found) != 1 || found[0].index != 30 {
			t.Errorf("all runs %+v, failures %+v, by ID %+v", all, failures, found)
		}
		s.Sync()
	}
}
