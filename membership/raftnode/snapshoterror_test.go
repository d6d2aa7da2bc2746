package raftnode

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
)

func TestSnapshotErrorLastsUntilASnapshotIsWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startCluster(t, 1, nil)
		c.apply(t, "x")
		dir := filepath.Join(c[0].dir, snapshotDir)
		if err := errors.Join(os.Remove(dir), os.WriteFile(dir, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		if c[0].Snapshot(t.Context()) == nil || !errors.Is(c[0].SnapshotError(), syscall.ENOTDIR) {
			t.Errorf("with a file in place of the directory: %v", c[0].SnapshotError())
		}
		if err := errors.Join(os.Remove(dir), c[0].Snapshot(t.Context()), c[0].SnapshotError()); err != nil {
			t.Errorf("after the fix: %v", err)
		}
	})
}
