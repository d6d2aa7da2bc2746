package outputfs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	firstSegment = "stdout.00000000000000000000"
	line         = "copied 1234 rows\n"
)

var epoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

func minute(i int) time.Time { return epoch.Add(time.Duration(i) * time.Minute) }

func must(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func attempt(i int) Attempt {
	return Attempt{model.AttemptRef{RunID: fmt.Sprint("run", i), Task: "a.b", Shard: 2, Attempt: 1}, uint64(i)}
}

func setTime(dir string, at time.Time) {
	_ = os.Chtimes(dir, at, at)
	_ = os.Chtimes(dir+PackSuffix, at, at)
}

func writePacked(t testing.TB, dir string, at time.Time) {
	t.Helper()
	must(t, (&Pack{Files: []File{{Segment{Stream: "stdout"}, []byte(line), at}}}).Write(dir))
}

func writeUnpacked(t testing.TB, dir string, at time.Time) {
	t.Helper()
	must(t, writeFile(filepath.Join(dir, firstSegment), []byte(line), at, false))
}

// writeAnyForm writes the output of attempt i as a pack, as a directory, or in the nested layout, depending on i.
func writeAnyForm(t testing.TB, root string, i int, at time.Time) (dir string) {
	t.Helper()
	dir = attempt(i).Dir(root)
	switch i % 3 {
	case 0:
		writePacked(t, dir, at)
	case 1:
		writeUnpacked(t, dir, at)
	case 2:
		dir = attempt(i).NestedDir(root)
		writeUnpacked(t, dir, at)
	}
	return dir
}

// remaining returns which of the first n attempts have output.
func remaining(root string, n int) (kept []int) {
	for i := range n {
		if dir := attempt(i).Locate(root); exists(dir) || exists(dir+PackSuffix) {
			kept = append(kept, i)
		}
	}
	return kept
}

func span(from, to int) (numbers []int) {
	for i := from; i < to; i++ {
		numbers = append(numbers, i)
	}
	return numbers
}

// du returns the space and the inodes that are allocated to a directory tree.
func du(t testing.TB, root string) (bytes, inodes int64) {
	t.Helper()
	must(t, filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		var stat syscall.Stat_t
		if err == nil {
			err = syscall.Lstat(path, &stat)
			bytes, inodes = bytes+stat.Blocks*512, inodes+1
		}
		return err
	}))
	return bytes, inodes
}

func sweep(t testing.TB, s *Sweeper, limits Limits) SweepResult {
	t.Helper()
	report, err := s.Sweep(t.Context(), limits)
	must(t, err)
	return report
}

func settle(t testing.TB, s *Sweeper) {
	t.Helper()
	if !s.Settle(t.Context(), s.Opened(), func(Attempt) bool { return true }) {
		t.Fatal("some output is not settled")
	}
}
