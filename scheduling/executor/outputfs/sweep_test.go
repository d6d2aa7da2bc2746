package outputfs

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

const attempts = 120

// filled returns a sweeper of output in all forms, in which attempt i is i minutes younger than the first. The sweeper's
// queue is so short that the tests must refill it.
func filled(t *testing.T) (s *Sweeper, root string) {
	t.Helper()
	root = t.TempDir()
	for i := range attempts {
		writeAnyForm(t, root, i, minute(i))
	}
	s = NewSweeper(root)
	s.minQueue = 8
	return s, root
}

func wantRemaining(t *testing.T, root string, want []int) {
	t.Helper()
	if diff := cmp.Diff(want, remaining(root, 2*attempts)); diff != "" {
		t.Errorf("remaining attempts (-want +got):\n%s", diff)
	}
}

// wantExactCount compares the sweeper's count with the disk.
func wantExactCount(t *testing.T, root string, report SweepResult) {
	t.Helper()
	if bytes, _ := du(t, root); bytes != report.KeptBytes {
		t.Errorf("the sweeper counts %d bytes, but %d are allocated", report.KeptBytes, bytes)
	}
}

func TestSizeLimitCountsAllocatedSpace(t *testing.T) {
	s, root := filled(t)
	before, _ := du(t, root)
	report := sweep(t, s, Limits{MaxBytes: before / 2})
	wantExactCount(t, root, report)
	wantRemaining(t, root, span(report.Removed, attempts))
	writeAnyForm(t, root, report.Removed-1, epoch)
	if withOneMore, _ := du(t, root); report.KeptBytes > before/2 || withOneMore <= before/2 {
		t.Errorf("%d bytes remain under a limit of %d, and one more attempt would make %d", report.KeptBytes, before/2, withOneMore)
	}
}

func TestOnlyTheWantedRoomIsFreed(t *testing.T) {
	for _, ofInodes := range []bool{false, true} {
		s, root := filled(t)
		bytes, inodes := du(t, root)
		limits := Limits{FreeBytes: bytes / 3}
		if ofInodes {
			limits = Limits{FreeInodes: inodes / 3}
		}
		enough := func() bool {
			bytesLeft, inodesLeft := du(t, root)
			return bytes-bytesLeft >= limits.FreeBytes && inodes-inodesLeft >= limits.FreeInodes
		}
		removed := sweep(t, s, limits).Removed
		wantRemaining(t, root, span(removed, attempts))
		if !enough() {
			t.Errorf("%+v: too little was freed", limits)
		}
		writeAnyForm(t, root, removed-1, epoch)
		if enough() {
			t.Errorf("%+v: more was removed than necessary", limits)
		}
	}
}

func TestExemptOutputOutlivesTheAgeLimit(t *testing.T) {
	s, root := filled(t)
	exempt, known := span(10, 50), false
	limits := Limits{MaxAge: time.Hour, Now: minute(160), Exempt: func(dirs []string) ([]string, bool) {
		return slices.DeleteFunc(dirs, func(dir string) bool {
			a, _ := ParseDir(root, dir)
			return !slices.Contains(exempt, int(a.RunIndex))
		}), known
	}}
	sweep(t, s, limits)
	wantRemaining(t, root, span(0, attempts))
	known = true
	wantExactCount(t, root, sweep(t, s, limits))
	wantRemaining(t, root, slices.Concat(exempt, span(101, attempts)))
	exempt = exempt[:20]
	sweep(t, s, limits)
	wantRemaining(t, root, slices.Concat(exempt, span(101, attempts)))
	limits.FreeInodes = 1
	wantExactCount(t, root, sweep(t, s, limits))
	wantRemaining(t, root, slices.Concat(exempt[1:], span(101, attempts)))
}

func TestLaterSweepsDoNotScan(t *testing.T) {
	s, root := filled(t)
	limits := Limits{MaxAge: 10 * time.Hour, Now: minute(600 - 1)}
	sweep(t, s, limits)
	s.Open(writeAnyForm(t, root, attempts, minute(attempts)))
	settle(t, s)
	limits.Now = minute(600 + 2)
	wantExactCount(t, root, sweep(t, s, limits))

	// Only a scan can find output that was not announced.
	writePacked(t, attempt(200).Dir(root), epoch)
	limits.Now = minute(600 + 4)
	sweep(t, s, limits)
	wantRemaining(t, root, append(span(5, attempts+1), 200))
	wantExactCount(t, root, sweep(t, s, Limits{Now: limits.Now.Add(rescanEvery)}))
}

func TestSettleCountsTheDirectoriesOfTheNestedLayout(t *testing.T) {
	root := t.TempDir()
	s := NewSweeper(root)
	sweep(t, s, Limits{})
	retry := attempt(1)
	retry.Attempt++
	for _, a := range []Attempt{attempt(0), attempt(1), retry} {
		writeUnpacked(t, a.NestedDir(root), epoch)
		s.Open(a.NestedDir(root))
		settle(t, s)
	}
	wantExactCount(t, root, sweep(t, s, Limits{}))
	wantExactCount(t, root, sweep(t, s, Limits{FreeInodes: 1}))
}

func TestOpenOutputIsCountedOnceAndStays(t *testing.T) {
	s, root := filled(t)
	s.Open(attempt(0).Dir(root))
	s.Open(attempt(1).Dir(root))
	wantExactCount(t, root, sweep(t, s, Limits{}))
	sweep(t, s, Limits{MaxBytes: 1})
	wantRemaining(t, root, []int{0, 1})
	settle(t, s)
	wantExactCount(t, root, sweep(t, s, Limits{}))
	sweep(t, s, Limits{MaxBytes: 1})
	if _, inodes := du(t, root); inodes > 1+buckets {
		t.Errorf("%d inodes remain", inodes)
	}
}

func TestOutputThatOthersHaveRemovedDisplacesNothing(t *testing.T) {
	s, root := filled(t)
	limit := sweep(t, s, Limits{}).KeptBytes / 2
	for _, i := range append(span(30, attempts), 0) {
		must(t, Remove(attempt(i).Locate(root)))
	}
	sweep(t, s, Limits{MaxBytes: limit})
	wantRemaining(t, root, span(1, 30))
}

func TestSweepRemovesLeftoversButNotTheFilesOfOthers(t *testing.T) {
	root, elsewhere := t.TempDir(), t.TempDir()
	foreign := []string{
		filepath.Join(attempt(0).Dir(root), "notes"), filepath.Join(root, "backup", "stdout.1"), filepath.Join(elsewhere, firstSegment),
	}
	for _, path := range foreign {
		must(t, writeFile(path, nil, epoch, false))
	}
	empty, link := filepath.Join(root, "lost+found"), attempt(1).Dir(root)
	must(t, os.Mkdir(empty, 0o700), os.MkdirAll(filepath.Dir(link), 0o700), os.Symlink(elsewhere, link), os.Symlink(foreign[2], link+PackSuffix))
	writeUnpacked(t, attempt(0).Dir(root), epoch)
	must(t, writeFile(filepath.Join(attempt(2).NestedDir(root), PositionFile), nil, epoch, false), os.MkdirAll(attempt(3).Dir(root), 0o700))
	writePacked(t, attempt(4).Dir(root), epoch)
	writeUnpacked(t, attempt(4).Dir(root), epoch)

	sweep(t, NewSweeper(root), Limits{MaxAge: time.Hour, Now: time.Now()})
	wantRemaining(t, root, []int{0, 1})
	for _, path := range append(foreign, empty, link, link+PackSuffix) {
		if !exists(path) {
			t.Errorf("%s was removed", path)
		}
	}
	if exists(filepath.Join(attempt(0).Dir(root), firstSegment)) || exists(filepath.Join(root, "run2.2")) {
		t.Error("some output remains")
	}
}

func TestSettlePacksShortOutputOfFinalAttempts(t *testing.T) {
	root := t.TempDir()
	s := NewSweeper(root)
	short, large, continuing, nested := attempt(0).Dir(root), attempt(1).Dir(root), attempt(2).Dir(root), attempt(3).NestedDir(root)
	for _, dir := range []string{short, large, continuing, nested} {
		writeUnpacked(t, dir, epoch)
		setTime(dir, minute(5))
		s.Open(dir)
	}
	must(t, os.Truncate(filepath.Join(large, firstSegment), MaxPack))
	s.Settle(t.Context(), s.Opened(), func(a Attempt) bool { return a != attempt(2) })
	for dir, packed := range map[string]bool{short: true, large: false, continuing: false, nested: false} {
		if exists(dir) == packed || exists(dir+PackSuffix) != packed {
			t.Errorf("%s: want packed = %v", dir, packed)
		}
	}
	if u, _ := measure(short); !u.modified.Equal(minute(5)) {
		t.Errorf("the pack has the time %v instead of that of its directory", u.modified)
	}
}

func TestExemptOutputOutlastsOutputThatIsNoLongerExempt(t *testing.T) {
	const n = recheckBatch + 2
	root, lastExempt := t.TempDir(), uint64(n)
	for i := range n {
		writePacked(t, attempt(i).Dir(root), minute(i))
	}
	limits := Limits{MaxAge: time.Hour, Now: minute(2 * n), Exempt: func(dirs []string) ([]string, bool) {
		return slices.DeleteFunc(dirs, func(dir string) bool {
			a, _ := ParseDir(root, dir)
			return a.RunIndex > lastExempt
		}), true
	}}
	s := NewSweeper(root)
	limits.MaxBytes = sweep(t, s, limits).KeptBytes - 1
	lastExempt = attempt(n - 2).RunIndex
	sweep(t, s, limits)
	if kept := remaining(root, n); !slices.Equal(kept, span(0, n-1)) {
		t.Errorf("%d attempts remain, from %d to %d; want all but the last", len(kept), kept[0], kept[len(kept)-1])
	}
}
