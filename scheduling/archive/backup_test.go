package archive

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

func (s *server) snapshot() *Snapshot { return s.Snapshot(s.cfg.Store.Read()) }

// encodeBackup returns a backup without a state. addChunks may be nil.
func encodeBackup(t *testing.T, description *backup.Archive, addChunks func(*backup.Writer) error) []byte {
	t.Helper()
	var data bytes.Buffer
	w, err := backup.NewWriter(&data, model.BackupHeader{}, description)
	must(t, err)
	if addChunks != nil {
		must(t, addChunks(w))
	}
	must(t, w.Close())
	return data.Bytes()
}

func (s *server) save() []byte {
	s.t.Helper()
	snapshot := s.snapshot()
	return encodeBackup(s.t, snapshot.Describe(), func(w *backup.Writer) error { return snapshot.EachChunk(s.t.Context(), w.Add) })
}

// restore adds the records of a backup, whose parts are in dir, and reports whether nothing is missing.
func (s *server) restore(data []byte, dir string) (complete bool, err error) {
	from, err := backup.NewReader(bytes.NewReader(data), backup.Parts{Dir: os.DirFS(dir)})
	if err != nil {
		return false, err
	}
	r, err := s.Restore(s.t.Context(), from, true)
	if err != nil {
		return false, err
	}
	defer r.Close()
	return r.IsComplete(), r.Publish()
}

// restored returns a server at the same index as s that has only the records of a backup.
func (s *server) restored(data []byte, dir string) *server {
	s.t.Helper()
	next := newServer(s.t, nil)
	next.skipTo(s.cfg.Store.Index())
	if complete, err := next.restore(data, dir); err != nil || !complete {
		s.t.Fatalf("complete: %v, error: %v", complete, err)
	}
	return next
}

// series writes scheduled backups of a server.
type series struct {
	*server
	dir    string
	latest *backup.Archive
}

func newSeries(s *server) *series {
	return &series{server: s, dir: s.t.TempDir(), latest: &backup.Archive{}}
}

func (s *series) next() []byte {
	s.t.Helper()
	var err error
	s.latest, err = s.snapshot().WriteParts(s.t.Context(), s.dir, "parts", s.latest.Parts)
	must(s.t, err)
	return encodeBackup(s.t, s.latest, nil)
}

// stored returns the number of runs in the files of the latest backup.
func (s *series) stored() (runs int) {
	for _, p := range s.latest.Parts {
		must(s.t, p.EachChunk(os.DirFS(s.dir), func(c *backup.Chunk) error {
			runs += c.Counts.Runs
			return nil
		}))
	}
	return runs
}

func TestABackupHasEveryRecord(t *testing.T) {
	s, _ := spreadServer(t) // it has many files, and records in its queue
	s.restored(s.save(), "").wantListing("the restored archive", s.listing())
}

func TestARestoreAddsOnlyWhatIsMissing(t *testing.T) {
	records := append(bigEntry(100), bigEntry(101)...)
	for i := range records {
		records[i].Run.ID += string(rune('A' + records[i].Index - 100))
	}
	s := newServer(t, nil)
	s.write(records...)
	data := s.save()
	for held := range 3 {
		next := newServer(t, nil)
		if held > 0 {
			next.skipTo(uint64(98 + held))
			next.write(records[(held-1)*20:][:20]...)
		}
		next.skipTo(102)
		next.Add(model.LogRange{Cluster: cluster, After: 101, Last: 102}, nil)
		for range 2 {
			_, err := next.restore(data, "")
			must(t, err)
		}
		if got, loss := next.runs(); len(got) != len(records) || loss.Gap != 0 {
			t.Errorf("case %d: %d runs, loss %+v", held, len(got), loss)
		}
	}
}

func TestABadBackupChangesNothing(t *testing.T) {
	s, _ := spreadServer(t)
	data := s.save()
	foreign := encodeBackup(t, &backup.Archive{Required: []model.LogRange{{Cluster: "other", Last: 9}}}, nil)
	large := encodeBackup(t, &backup.Archive{Required: []model.LogRange{{Cluster: cluster, Last: 9}}, FileBytes: 2 * DefaultMaxSize}, nil)
	old := encodeBackup(t, &backup.Archive{Required: []model.LogRange{{Cluster: cluster, Last: 9}}, MaxAge: 2 * model.Duration(DefaultMaxAge), OldestFile: 1}, nil)
	for name, c := range map[string]struct {
		data []byte
		want error
	}{
		"truncated": {data[:len(data)-1], backup.ErrTruncated}, "foreign": {foreign, model.ErrInvalid},
		"too large": {large, model.ErrConflict}, "too old": {old, model.ErrConflict},
	} {
		next := newServer(t, nil)
		next.skipTo(s.cfg.Store.Index())
		_, err := next.restore(c.data, "")
		if left, _ := os.ReadDir(next.cfg.Dir); !errors.Is(err, c.want) || len(left) != 0 || len(next.current()) != 0 {
			t.Errorf("%s: error %v, files %v", name, err, left)
		}
	}
}

func TestABackupCannotFillTheFutureOfTheLog(t *testing.T) {
	s, next := newServer(t, nil), newServer(t, nil)
	s.write(runAt(5, jobs[0], model.RunFailed), runAt(20, jobs[0], model.RunFailed))
	next.skipTo(10)
	from, err := backup.NewReader(bytes.NewReader(s.save()), backup.Parts{})
	must(t, err)
	r, err := next.Restore(t.Context(), from, false)
	must(t, err)
	defer r.Close()
	must(t, r.Publish())
	own := runAt(15, jobs[1], model.RunSucceeded)
	next.write(own, runAt(21, jobs[1], model.RunSucceeded))
	next.wantRuns([]fsm.Record{runAt(5, jobs[0], model.RunFailed), own, runAt(21, jobs[1], model.RunSucceeded)})
}

func TestABackupReportsAGap(t *testing.T) {
	s := newServer(t, nil)
	s.skipTo(10)
	s.write(runAt(20, jobs[0], model.RunFailed))
	next := newServer(t, nil)
	next.skipTo(20)
	if complete, err := next.restore(s.save(), ""); complete || err != nil || s.snapshot().Describe().GapUntil == 0 {
		t.Errorf("complete: %v, error: %v, description: %+v", complete, err, s.snapshot().Describe())
	}
}

func TestScheduledBackupsStoreEachRecordOnce(t *testing.T) {
	s := newSeries(newServer(t, func(cfg *Config) { cfg.MaxSize = 1 << 20 }))
	records := randomRecords(newRNG(1), since, 1200)
	var backups [][]byte
	var first os.FileInfo
	for piece := range slices.Chunk(records, 100) {
		s.write(piece...)
		backups = append(backups, s.next())
		info, err := os.Stat(filepath.Join(s.dir, s.latest.Parts[0].File))
		must(t, err)
		if first != nil && !os.SameFile(first, info) {
			t.Error("the first part was written again")
		}
		first = info
	}
	files, _ := os.ReadDir(filepath.Join(s.dir, "parts"))
	if n := len(s.current()); n < 2 || n >= len(backups) || len(files) != n || s.stored() != len(newestRuns(records)) {
		t.Errorf("%d files of the archive, %d parts with %d runs", n, len(files), s.stored())
	}
	s.restored(backups[len(backups)-1], s.dir).wantRuns(records)
	got, _ := s.restored(backups[0], s.dir).runs()
	if diff := cmp.Diff(newestIDs(records[:100]), got); diff != "" {
		t.Errorf("the first backup (-want +got):\n%s", diff)
	}
}

func TestErasedRunsDoNotReturnFromABackup(t *testing.T) {
	s := newSeries(newServer(t, nil))
	kept := runAt(10, jobs[0], model.RunFailed)
	s.write(kept, runAt(11, jobs[1], model.RunFailed))
	s.next()
	s.erase(jobs[1], "")
	s.restored(s.save(), "").wantRuns([]fsm.Record{kept})
	s.restored(s.next(), s.dir).wantRuns([]fsm.Record{kept}) // the part still has the run
	must(t, s.applyErasures(t.Context()))
	s.restored(s.next(), s.dir).wantRuns([]fsm.Record{kept})
	if s.stored() != 1 {
		t.Errorf("the parts have %d runs", s.stored())
	}
}

func TestAScheduledBackupKeepsWhatTheServerHasLost(t *testing.T) {
	s, records := newSeries(newServer(t, nil)), randomRecords(newRNG(1), since, 200)
	s.write(records[:100]...)
	s.next()
	must(t, os.Remove(s.current()[0].path))
	s.write(records[100:]...)
	s.restored(s.next(), s.dir).wantRuns(records)
	if s.latest.GapUntil != 0 {
		t.Errorf("the backup reports a gap: %+v", s.latest)
	}
}

func TestAnInterruptedScheduledBackupHarmsNoOther(t *testing.T) {
	s, records := newSeries(newServer(t, nil)), randomRecords(newRNG(1), since, 300)
	s.write(records[:100]...)
	s.next()
	first := s.latest
	s.write(records[100:200]...)
	second := s.next()
	s.latest = first // as if the second backup could not be read
	s.write(records[200:]...)
	s.restored(s.next(), s.dir).wantRuns(records)
	if got, _ := s.restored(second, s.dir).runs(); len(got) != len(newestRuns(records[:200])) {
		t.Errorf("the second backup has %d runs", len(got))
	}
}

func TestExpiredRecordsLeaveTheBackups(t *testing.T) {
	s := newSeries(newServer(t, nil))
	s.write(runAt(10, jobs[0], model.RunFailed))
	s.next()
	s.now = s.now.Add(2 * model.Duration(DefaultMaxAge))
	s.expire(true)
	s.restored(s.next(), s.dir)
	if len(s.latest.Parts) != 0 || s.latest.ExpiredUntil == 0 || s.latest.GapUntil != 0 {
		t.Errorf("%+v", s.latest)
	}
}

func TestAWithdrawnRestoreLeavesNothing(t *testing.T) {
	s, part := newServer(t, nil), model.LogRange{Cluster: "other", After: 5, Last: 9}
	data := encodeBackup(t, &backup.Archive{Expired: []model.LogRange{{Cluster: "other", Last: 5}}}, func(w *backup.Writer) error {
		return w.Add(&backup.Chunk{Range: part, Records: s.encodeRecords([]fsm.Record{runAt(9, jobs[0], model.RunFailed)})})
	})
	from, err := backup.NewReader(bytes.NewReader(data), backup.Parts{})
	must(t, err)
	r, err := s.Restore(t.Context(), from, false)
	must(t, err)
	defer r.Close()
	must(t, r.Publish())
	if len(s.current()) != 1 || len(s.expired.Ranges) != 1 {
		t.Fatalf("files %v, expired %v", s.current(), s.expired)
	}
	r.Withdraw()
	if len(s.pathsWith(fileSuffix)) != 0 || len(s.expired.Ranges) != 0 {
		t.Errorf("files %v, expired %v", s.current(), s.expired)
	}
}
