package dirtree

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree/mounttest"
)

func TestRemovingADeepTreeTakesLinearMemory(t *testing.T) {
	allocated := func(depth int) uint64 {
		dir := t.TempDir()
		name, tree, next := strings.Repeat("n", 250), filepath.Join(dir, "tree"), filepath.Join(dir, "next")
		if err := os.Mkdir(tree, 0o700); err != nil {
			t.Fatal(err)
		}
		for range depth { // the tree grows at its top, because its paths become too long to name
			if os.Mkdir(next, 0o700) != nil || os.Rename(tree, filepath.Join(next, name)) != nil || os.Rename(next, tree) != nil {
				t.Fatal("cannot build the tree")
			}
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		err := Remove(tree)
		runtime.ReadMemStats(&after)
		if left, _ := os.ReadDir(dir); err != nil || len(left) > 0 {
			t.Fatalf("%d entries are left: %v", len(left), err)
		}
		return after.TotalAlloc - before.TotalAlloc
	}
	if small, large := allocated(100), allocated(1000); large > 20*small {
		t.Errorf("ten times the depth takes %d bytes instead of %d", large, small)
	}
}

func TestOwnerRemovesDirectoriesWithoutPermissions(t *testing.T) {
	t.Chdir(t.TempDir())
	if os.Geteuid() == 0 {
		runtime.LockOSThread()
		must(t, os.Chmod(".", 0o777), syscall.Setfsuid(54321))
		defer syscall.Setfsuid(0)
	}
	mounttest.Write(t, "tree/closed/file")
	must(t, os.Chmod("tree/closed", 0), os.Chmod("tree", 0o500), Remove("tree"))
}

func TestRemovalStaysInItsTree(t *testing.T) {
	t.Chdir(t.TempDir())
	mounttest.Write(t, "other/file", "tree/file")
	must(t, os.Symlink("../other", "tree/link"))
	for _, path := range []string{"", ".", "../other", "link/file"} {
		if RemoveIn(t.Context(), "tree", path) == nil {
			t.Errorf("%q was accepted", path)
		}
	}
	must(t, Remove("tree"), Remove("missing"), Remove("missing/file"))
	if mounttest.Exists("tree") || !mounttest.Exists("other/file") {
		t.Error("the wrong files were removed")
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}
