package doctor

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestRuns(t *testing.T) {
	dir := t.TempDir()
	runs := func(want bool) {
		t.Helper()
		if got, err := agentRuns(dir); got != want || err != nil {
			t.Errorf("an agent runs: %v, %v; want %v", got, err, want)
		}
	}
	runs(false)
	f, err := os.Create(filepath.Join(dir, datadir.LockName))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	runs(false)
	if err := unix.Flock(int(f.Fd()), unix.LOCK_EX); err != nil {
		t.Fatal(err)
	}
	runs(true)
}

// TestLinkOf: doctor connects as the agent would.
func TestLinkOf(t *testing.T) {
	keys, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	fresh, open, secured := t.TempDir(), t.TempDir(), t.TempDir()
	for _, dir := range []string{open, secured} {
		if err := errors.Join(os.Mkdir(filepath.Join(dir, "raft"), 0o700), os.WriteFile(filepath.Join(dir, "raft", "raft.db"), nil, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(secured, datadir.SecuredFile), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]bool{fresh: true, open: false, secured: true} {
		if link, err := linkOf(dir, keys); err != nil || link.Secured() != want {
			t.Errorf("secured: %v, %v; want %v", link.Secured(), err, want)
		}
	}
	if _, err := linkOf(secured, nil); !errors.Is(err, datadir.ErrNoKey) {
		t.Errorf("a secured node without its key: %v", err)
	}
}
