package executor

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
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
		root, err := os.OpenRoot(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer root.Close()
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		err = removeTrees(t.Context(), root, []string{"tree"})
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
