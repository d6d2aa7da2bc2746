package outputfs

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// The paths are stored on disk, so they must not change.
func TestLayouts(t *testing.T) {
	a := attempt(7)
	for path, dir := range map[string]string{"/o/_6/run7.7.2.1.a.b": a.Dir("/o"), "/o/run7.7/a.b/2/1": a.NestedDir("/o")} {
		if parsed, ok := ParseDir("/o", dir); dir != path || !ok || parsed != a {
			t.Errorf("%s is parsed as %+v, %v; want the path %s", dir, parsed, ok, path)
		}
	}
	for _, dir := range []string{"", "/o", "/o/run7/a/2/1", "/o/_x/run7.7.2.1.a.b", "/o/run7.07/a/2/1", "/p/run7.7/a/2/1"} {
		if parsed, ok := ParseDir("/o", dir); ok {
			t.Errorf("%q is parsed as %+v", dir, parsed)
		}
	}
}

func TestOutputCanBeFoundWithoutTheIndexOfItsRun(t *testing.T) {
	root, a := t.TempDir(), attempt(7)
	writePacked(t, a.Dir(root), epoch)
	a.RunIndex = 0
	if found, _ := filepath.Glob(filepath.Join(filepath.Dir(a.Dir(root)), "run7.*.2.1.a.b"+PackSuffix)); len(found) != 1 {
		t.Errorf("found %q", found)
	}
}

func TestModifiedSinceFindsEveryForm(t *testing.T) {
	root := t.TempDir()
	var want []Attempt
	for i := range 6 {
		since := time.Now().Add(time.Duration(i/3-1) * time.Hour)
		dir := writeAnyForm(t, root, i, since)
		setTime(dir, since)
		if i >= 3 {
			want = append(want, attempt(i))
		}
	}
	got := slices.SortedFunc(ModifiedSince(t.Context(), root, time.Now().Add(-time.Minute)), func(a, b Attempt) int { return int(a.RunIndex) - int(b.RunIndex) })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func FuzzParseDir(f *testing.F) {
	f.Add(attempt(7).Dir("/o"))
	f.Add(attempt(7).NestedDir("/o"))
	f.Fuzz(func(t *testing.T, dir string) {
		if a, ok := ParseDir("/o", dir); ok && a.Dir("/o") != dir && a.NestedDir("/o") != dir {
			t.Errorf("%q is parsed as %+v", dir, a)
		}
		if s, ok := ParseSegment(filepath.Base(dir)); ok && s.Name() != filepath.Base(dir) {
			t.Errorf("%q is parsed as %+v", dir, s)
		}
	})
}
