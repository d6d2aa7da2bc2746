package fsm

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// recorder is an Archiver that checks that the parts of the log are consecutive.
type recorder struct {
	t       testing.TB
	last    model.LogRange
	records []Record
}

func (r *recorder) Add(part model.LogRange, records []Record) {
	r.t.Helper()
	if r.last.Last != 0 && part.After != r.last.Last || part.Last <= part.After {
		r.t.Errorf("the part %+v follows %+v", part, r.last)
	}
	for _, record := range records {
		if record.Index <= part.After || record.Index > part.Last {
			r.t.Errorf("a record of the part %+v has the index %d", part, record.Index)
		}
	}
	r.last, r.records = part, append(r.records, records...)
}

func (*recorder) Sync() {}

func (r *recorder) wantRuns(want ...string) {
	r.t.Helper()
	var got []string
	for _, record := range r.records {
		if record.Run != nil {
			got = append(got, fmt.Sprintf("%s %s %d/%d", record.Run.ID, record.Run.State, len(record.Tasks), len(record.Shards)))
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		r.t.Errorf("archived runs (-want +got):\n%s", diff)
	}
}

func archivingLab(t *testing.T, history model.History) (*lab, *recorder) {
	l, r := newLab(t), &recorder{t: t}
	l.store.SetArchiver(r)
	l.must(model.OpNameCluster, NameCluster{Cluster: t.Name()})
	l.node("n1", 1)
	job := spec("a", 0)
	job.History = history
	l.put(job)
	return l, r
}

func TestRunsAreArchivedWhenTheyLeaveMemory(t *testing.T) {
	l, r := archivingLab(t, model.History{Runs: 2})
	l.succeed("a", "r1", true)
	l.succeed("a", "r2", false)
	r.wantRuns()
	l.succeed("a", "r3", false)
	r.wantRuns("r1 failed 1/1")
	if result, _ := l.store.Try(l.encode(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})); result.Err != nil {
		t.Fatal(result.Err)
	}
	r.wantRuns("r1 failed 1/1")
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	r.wantRuns("r1 failed 1/1", "r2 succeeded 1/1", "r3 succeeded 1/1")
	if stats := l.view().Stats(key("a")); stats.DiscardedUntil != 0 || r.records[2].Version == nil {
		t.Errorf("stats %+v, version %v", stats, r.records[2].Version)
	}
}

func TestALargeRunIsArchivedWhole(t *testing.T) {
	l, r := archivingLab(t, model.History{})
	l.put(spec("a", 0, model.Task{Name: "main", Driver: model.DriverNoop, Shards: &model.Shards{Count: 40}}))
	l.succeed("a", "r1", false)
	l.setBudget(5)
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	l.finishBacklog()
	r.wantRuns("r1 succeeded 1/40")
}

func TestRunsThatTheJobExcludesAreDiscarded(t *testing.T) {
	for name, history := range map[string]model.History{
		"archive = false": {Archive: new(false)},
		"beyond its age":  {Age: model.Day},
	} {
		t.Run(name, func(t *testing.T) {
			l, r := archivingLab(t, history)
			for i := range model.NewestRuns + 1 {
				l.succeed("a", fmt.Sprint("r", i), false)
			}
			ended := l.view().Run("r0").EndedAt
			l.must(model.OpPruneHistory, PruneHistory{At: l.now.Add(30 * model.Day), Jobs: []model.JobKey{key("a")}})
			r.wantRuns()
			if stats := l.view().Stats(key("a")); l.view().Run("r0") != nil || stats.DiscardedUntil < ended || stats.OtherSums == nil {
				t.Errorf("stats: %+v", stats)
			}
		})
	}
}

func TestEveryAuditRowIsInMemoryOrArchived(t *testing.T) {
	l, r := archivingLab(t, model.History{})
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	const rows = MaxAuditRows + 70
	for i := 0; i < rows; i += 10 { // several rows share a page, which leaves memory later than its first row
		var batch Batch
		for j := range 10 {
			batch.Commands = append(batch.Commands, l.encode(model.OpSetPaused, SetPaused{At: l.now, Job: key("a"), Paused: j%2 == 0}))
		}
		l.entry(Encode(model.OpBatch, batch))
	}
	l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("a"), Paused: true})
	backup := l.backedUp()
	l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("a")})
	l.mustRestore(backup, model.RestoreOptions{Force: true})
	var seqs []uint64
	for _, record := range r.records {
		seqs = append(seqs, record.Audit.Seq)
	}
	for row := range l.view().Audit() {
		seqs = append(seqs, row.Seq)
	}
	slices.Sort(seqs)
	if n := len(seqs); n != rows+3 || len(slices.Compact(seqs)) != n || seqs[n-1] != rows+3 {
		t.Errorf("%d rows, the last with the number %d, want %d different ones", n, seqs[n-1], rows+3)
	}
}

func TestARestoreArchivesWhatItReplaces(t *testing.T) {
	l, r := archivingLab(t, model.History{})
	l.succeed("a", "r1", false)
	backup := l.backedUp()
	l.succeed("a", "r2", true)
	l.took(l.start("a", "never-started"))
	if _, err := l.restore(backup, model.RestoreOptions{}); err == nil {
		t.Fatal("a restore without force has replaced a job")
	}
	r.wantRuns()
	if result := l.mustRestore(backup, model.RestoreOptions{Force: true}); result.Cancelled != 1 {
		t.Errorf("the restore has cancelled %d runs, want 1", result.Cancelled)
	}
	r.wantRuns("never-started cancelled 1/1", "r1 succeeded 1/1", "r2 failed 1/1")
	l.succeed("a", "r3", false)
	if r.last.Last != l.store.Index() || len(l.view().Settings().Archive.Ancestors) != 0 {
		t.Errorf("the archive has the log up to %d of %d: %+v", r.last.Last, l.store.Index(), l.view().Settings().Archive)
	}
}

func TestTheArchiveOfAnEarlierClusterStaysAPartOfThePast(t *testing.T) {
	first, _ := archivingLab(t, model.History{})
	since, last := first.view().Settings().Archive.Since, first.store.Index()
	first.store.BeginCluster("recovered", "n1", first.now)
	recovered := model.LogRange{Cluster: t.Name(), After: since, Last: last}
	if diff := cmp.Diff(&model.Archive{Since: last, Ancestors: []model.LogRange{recovered}}, first.view().Settings().Archive); diff != "" {
		t.Errorf("after a recovery (-want +got):\n%s", diff)
	}

	next := newLab(t)
	next.must(model.OpNameCluster, NameCluster{Cluster: "new"})
	next.mustRestore(first.backedUp(), model.RestoreOptions{})
	recovered.FromBackup = true
	want := []model.LogRange{recovered, {Cluster: "recovered", After: last, Last: next.store.Index() - 1, FromBackup: true}}
	if diff := cmp.Diff(want, next.view().Settings().Archive.Ancestors); diff != "" {
		t.Errorf("after a restore (-want +got):\n%s", diff)
	}
}

func TestEraseRemovesEndedRunsWithoutArchivingThem(t *testing.T) {
	l, r := archivingLab(t, model.History{})
	l.put(spec("b", 0))
	for i := range 9 {
		l.succeed("a", fmt.Sprint("r", i), false)
	}
	l.succeed("b", "other", false)
	l.took(l.start("a", "active"))
	l.wantRefusal(l.apply(model.OpEraseHistory, EraseHistory{At: l.now, Job: key("a"), RunID: "active"}).Err, "still active")
	l.must(model.OpEraseHistory, EraseHistory{At: l.now, Job: key("a"), RunID: "r3"})
	if l.view().Run("r3") != nil || l.view().Run("r4") == nil {
		t.Error("the erasure of one run has not removed exactly that run")
	}
	l.setBudget(10)
	commands := 0
	for result := (Erased{More: true}); result.More; commands++ {
		result = l.must(model.OpEraseHistory, EraseHistory{At: l.now, Job: key("a"), Continue: result.Index}).(Erased)
	}
	l.finishBacklog()
	erasures := l.view().Settings().Archive.Erasures
	if n := count(l.view().AllRuns("")); n != 2 || commands < 2 || len(erasures) != 1 || erasures[0].RunID != "" {
		t.Errorf("%d runs are left after %d commands, with the erasures %+v", n, commands, erasures)
	}
	r.wantRuns()
	checkInvariants(t, l.view())
}

func TestErasuresAreBounded(t *testing.T) {
	l, _ := archivingLab(t, model.History{})
	erase := func(i int, at model.Time) error {
		return l.apply(model.OpEraseHistory, EraseHistory{At: at, Job: key("a"), RunID: fmt.Sprint("r", i)}).Err
	}
	for i := range maxErasures {
		l.took(erase(i, l.now))
	}
	l.wantRefusal(erase(maxErasures, l.now), "erase a whole job")
	l.took(erase(maxErasures, l.now.Add(keepErasureFor)))
	if n := len(l.view().Settings().Archive.Erasures); n != maxErasures {
		t.Errorf("%d erasures are kept", n)
	}
}

func TestWithRecordsChangesOnlyItsCopy(t *testing.T) {
	l, r := archivingLab(t, model.History{Runs: 1})
	l.succeed("a", "r1", true)
	l.succeed("a", "r2", false)
	before := l.hash()
	gone := *r.records[0].Run
	gone.ID, gone.Namespace = "r0", "secret"
	records := append(r.records, Record{Run: &gone})
	v := WithRecords(l.view().Within(model.Scope{model.DefaultNamespace}), records)
	if v.Shard("r1", "main", 0) == nil || count(v.RunsBack(key("a"))) != 2 || v.Run("r0") != nil || v.Catalog().Job(gone.JobKey()) != nil {
		t.Error("the copy lacks the archived run, or shows another namespace")
	}
	if j := WithRecords(l.view(), records).Catalog().Job(gone.JobKey()); j == nil || j.Deleted == nil {
		t.Errorf("a forgotten job appears as %+v", j)
	}
	if l.hash() != before || l.view().Catalog().Job(gone.JobKey()) != nil {
		t.Error("the state has changed")
	}
}

func TestAnErasureWaitsForRelatedRuns(t *testing.T) {
	l, _ := archivingLab(t, model.History{})
	next := spec("next", 0)
	next.Params = []model.Param{{Name: "p", Default: new("")}}
	l.put(next)
	job := spec("b", 0)
	job.Notify = []model.Notify{{Kind: model.NotifyJob, On: []string{model.EventSuccess}, Job: "next", Params: map[string]string{"p": "${run.id}"}}}
	l.put(job)
	l.succeed("b", "notifies", false)
	l.wantRefusal(l.apply(model.OpEraseHistory, EraseHistory{At: l.now, Job: key("b"), RunID: "notifies"}).Err, "about to pass values to job next")

	l.succeed("a", "r", false)
	l.succeed("next", "unrelated", false)
	l.succeed("next", "ended", false)
	l.took(l.start("next", "active"))
	erase := EraseHistory{At: l.now, Job: key("a"), RunID: "r", Related: map[string][]string{"next": {"ended", "", "active"}}}
	l.wantRefusal(l.apply(model.OpEraseHistory, erase).Err, "run active of job next must be erased too")
	work(l, "active", nil)
	l.must(model.OpEraseHistory, erase)
	if v := l.view(); v.Run("r") != nil || v.Run("ended") != nil || v.Run("active") != nil || v.Run("unrelated") == nil {
		t.Error("the erasure has not removed exactly the run and its related runs")
	}
	checkInvariants(t, l.view())
}

func TestRelatedRunsAreBounded(t *testing.T) {
	l, _ := archivingLab(t, model.History{})
	erase := EraseHistory{At: l.now, Job: key("a"), RunID: "r", Related: map[string][]string{}}
	for i := range model.MaxRelatedRuns {
		erase.Related["b"] = append(erase.Related["b"], fmt.Sprint("r", i))
	}
	l.must(model.OpEraseHistory, erase)
	l.wantRefusal(l.apply(model.OpEraseHistory, erase).Err, "related runs can be erased within 30 days")
	erase.At = l.now.Add(keepErasureFor)
	l.must(model.OpEraseHistory, erase)
}

func TestARestoredArchiveIsRequired(t *testing.T) {
	first, _ := archivingLab(t, model.History{})
	data, since, last := first.backedUp(), first.view().Settings().Archive.Since, first.store.Index()
	for _, hasArchive := range []bool{true, false} {
		next := newLab(t)
		next.must(model.OpNameCluster, NameCluster{Cluster: "new"})
		next.must(model.OpStageBackup, StageBackup{ID: "r", Data: data})
		next.must(model.OpRestoreBackup, RestoreBackup{At: next.now, ID: "r", Pieces: 1, HasArchive: hasArchive})
		settings := next.view().Settings()
		isRequired := settings.Archive.Ancestors[0] == model.LogRange{Cluster: t.Name(), After: since, Last: last}
		if isLost := settings.Losses.ArchiveLostUntil() != 0; isRequired != hasArchive || isLost == hasArchive {
			t.Errorf("with the archive: %v, ancestors %+v, losses %+v", hasArchive, settings.Archive.Ancestors, settings.Losses)
		}
	}
}

func TestARestoreDoesNotBringBackErasedRuns(t *testing.T) {
	l, _ := archivingLab(t, model.History{})
	l.succeed("a", "ended", false)
	l.succeed("a", "kept", false)
	l.took(l.start("a", "active"))
	data := l.backedUp()
	work(l, "active", nil)
	for _, id := range []string{"ended", "active"} {
		l.must(model.OpEraseHistory, EraseHistory{At: l.now, Job: key("a"), RunID: id})
	}
	result := l.mustRestore(data, model.RestoreOptions{Force: true})
	if v := l.view(); result.Runs != 1 || v.Run("kept") == nil || v.Run("ended") != nil || v.Run("active") != nil {
		t.Errorf("%d runs were restored", result.Runs)
	}
}
