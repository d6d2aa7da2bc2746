package backupfile

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// empty writes a backup of a state without anything.
func empty(w io.Writer) error {
	return fsm.NewStore(func(error) {}).Read().WriteBackup(w, model.BackupHeader{Node: "n1"})
}

func names(t *testing.T, dir string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestWrite(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "a")
	info, err := Write(path, empty)
	if err != nil || info.Node != "n1" {
		t.Fatalf("%+v, %v", info, err)
	}
	before, err := os.Stat(path)
	if err != nil || before.Mode() != 0o600 || before.Size() != info.Size {
		t.Errorf("%v %v", before, err)
	}
	full := errors.New("full")
	for name, write := range map[string]func(io.Writer) error{
		"fails": func(w io.Writer) error { return errors.Join(empty(w), full) },
		"cut": func(w io.Writer) error {
			r, pipe := io.Pipe()
			go func() { pipe.CloseWithError(empty(pipe)) }()
			_, err := io.CopyN(w, r, info.Size-1)
			return errors.Join(err, r.Close())
		},
	} {
		if _, err := Write(path, write); err == nil {
			t.Errorf("%s: no error", name)
		}
		if after, err := os.Stat(path); err != nil || !os.SameFile(before, after) {
			t.Errorf("%s: the backup that was there is gone: %v", name, err)
		}
	}
	if _, err := Write(dir, empty); err == nil {
		t.Error("a folder was written over")
	}
	if got := names(t, dir); len(got) != 1 {
		t.Errorf("left %q", got)
	}
}

func TestSeries(t *testing.T) {
	s := Series{t.TempDir(), "n1", "5eed0001-0000-8000-8000-000000000000"}
	begin := time.Date(2026, 3, 1, 2, 0, 0, 0, time.UTC)
	foreign := []string{
		"rota-n1-b-5eed0001-20260301T020000Z.backup", "rota-n1-5eed0001-20260301T020000Z.backup.gz", "rota-n1-5eed0001-2026.backup", "rota-n1-5eed0001-20260301T020000.5Z.backup", "rota-n2-5eed0001-20260301T020000Z.backup",
		".rota-n2-5eed0001-20260301T020000Z.backup.1.tmp", "notes",
		"rota-n1-0ddba115-20260301T020000Z.backup", ".rota-n1-0ddba115-20260301T020000Z.backup.1.tmp", // of another cluster
	}
	for _, name := range append(foreign, ".rota-n1-5eed0001-20260301T020000Z.backup.1.tmp") {
		if err := os.WriteFile(filepath.Join(s.Dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	later := begin.Add(5 * time.Hour)
	for i := range 7 {
		if _, err := Write(s.Path(begin.Add(time.Duration(i)*time.Hour)), empty); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Prune(2, later); err != nil {
		t.Fatal(err)
	}
	times, err := s.Times(later)
	if diff := cmp.Diff([]time.Time{begin.Add(4 * time.Hour), begin.Add(5 * time.Hour)}, times); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
	want := append(foreign, "rota-n1-5eed0001-20260301T060000Z.backup", "rota-n1-5eed0001-20260301T070000Z.backup", "rota-n1-5eed0001-20260301T080000Z.backup")
	slices.Sort(want)
	if diff := cmp.Diff(want, names(t, s.Dir)); diff != "" {
		t.Errorf("files:\n%s", diff)
	}
	if times, err := (Series{filepath.Join(s.Dir, "none"), "n1", s.Cluster}).Times(later); len(times) > 0 || err != nil {
		t.Errorf("%v, %v", times, err)
	}
}
