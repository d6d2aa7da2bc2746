package archive

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/fsm/backup"
)

// recordedState stands for the state of a recorded backup, which fsm.TestOldLogs covers.
const recordedState = "the state"

// TestOldBackups restores a saved and a scheduled backup of each version that has an archive, as the program that released
// the version wrote them. The files in testdata never change.
func TestOldBackups(t *testing.T) {
	for version := backup.StateVersion + 1; version <= backup.ArchiveVersion; version++ {
		t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
			checkRecordedBackups(t, filepath.Join("testdata", fmt.Sprint("backup", version)))
		})
	}
}

// TestRecordBackup records backups of the current version for TestOldBackups. Run it with -record at the commit that
// releases a version. Without the flag, it writes to a temporary directory.
func TestRecordBackup(t *testing.T) {
	parent := t.TempDir()
	if *recordFile {
		parent = "testdata"
	}
	dir := filepath.Join(parent, fmt.Sprint("backup", backup.ArchiveVersion))
	must(t, os.Mkdir(dir, 0o755))
	s := newServer(t, nil)
	s.write(randomRecords(newRNG(1), since, recordedRows)...)
	snapshot := s.snapshot()
	scheduled, err := snapshot.WriteParts(t.Context(), dir, "parts", nil)
	must(t, err)
	addState := func(w *backup.Writer) error {
		_, err := io.WriteString(w, recordedState)
		return err
	}
	saved := encodeBackup(t, snapshot.Describe(), func(w *backup.Writer) error {
		must(t, addState(w))
		return snapshot.EachChunk(t.Context(), w.Add)
	})
	must(t, writeNew(filepath.Join(dir, "saved.backup"), saved))
	must(t, writeNew(filepath.Join(dir, "scheduled.backup"), encodeBackup(t, scheduled, addState)))
	must(t, writeNew(filepath.Join(dir, "listing.txt"), []byte(s.listing())))
	checkRecordedBackups(t, dir)
}

func checkRecordedBackups(t *testing.T, dir string) {
	t.Helper()
	listing, err := os.ReadFile(filepath.Join(dir, "listing.txt"))
	must(t, err)
	for _, name := range []string{"saved.backup", "scheduled.backup"} {
		data, err := os.ReadFile(filepath.Join(dir, name))
		must(t, err)
		r, err := backup.NewReader(bytes.NewReader(data), backup.Parts{Dir: os.DirFS(dir)})
		must(t, err)
		state, err := io.ReadAll(r)
		if string(state) != recordedState || err != nil {
			t.Errorf("%s has the state %q, error %v", name, state, err)
		}
		s := newServer(t, nil)
		s.skipTo(since + recordedRows)
		complete, err := s.restore(data, dir)
		if !complete || err != nil {
			t.Fatalf("restoring %s: complete %t, error %v", name, complete, err)
		}
		s.wantListing(name, string(listing))
	}
}
