package proc

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

func TestShortAttemptTakesOneFile(t *testing.T) {
	h, root := newHarness(t, Options{}), t.TempDir()
	req := shell("a", "echo one; echo two >&2; echo correct-horse")
	req.OutputDir, req.PackOutput, req.Secrets, req.KeepExact = filepath.Join(root, "a"), true, []string{"correct-horse"}, 100
	h.run(req)
	logs := OpenLogs(req.OutputDir)
	if exact, err := logs.Exact(nil); err != nil || exact == nil || string(exact.Data) != "one\ncorrect-horse\n" {
		t.Errorf("the exact output is %+v, %v", exact, err)
	}
	if err := h.Forget(ctx, "a"); err != nil {
		t.Fatal(err)
	}
	if out, errs := readAll(t, req.OutputDir, Stdout), readAll(t, req.OutputDir, Stderr); out != "one\n"+mask.Marker+"\n" || errs != "two\n" {
		t.Errorf("the streams are %q and %q", out, errs)
	}
	if entries, _ := os.ReadDir(root); len(entries) != 1 || entries[0].Name() != "a"+outputfs.PackSuffix || !logs.storedMasked() {
		t.Errorf("the files are %v, and masked is %v", entries, logs.storedMasked())
	}
}

func filesOf(t *testing.T, dir string) (files []OutputFile, data map[string][]byte) {
	t.Helper()
	logs, data := OpenLogs(dir), map[string][]byte{}
	files, err := logs.Files()
	for _, f := range files {
		data[f.Name] = make([]byte, f.Size)
		_, readErr := logs.ReadFile(f, 0, data[f.Name])
		err = errors.Join(err, readErr)
	}
	if err != nil {
		t.Fatal(err)
	}
	return files, data
}

// Copies on other servers continue files by their size, so a pack must have exactly the files that a directory would.
func TestPackHasTheFilesOfADirectory(t *testing.T) {
	for seed := range uint64(12) {
		synctest.Test(t, func(t *testing.T) {
			random, limit := rand.New(rand.NewPCG(seed, 0)), int64(MinOutputLimit<<(seed%3*4))
			plain, packed := newOutput(filepath.Join(t.TempDir(), "a"), limit, &room{}), newOutput(filepath.Join(t.TempDir(), "a"), limit, &room{})
			packed.beginPack()
			for i := range 60 {
				piece, toStderr := bytes.Repeat([]byte{byte(i)}, 1+random.IntN(50<<(i/8))), random.IntN(3) == 0
				for _, o := range []*output{plain, packed} {
					o.write(map[bool]*streamFiles{false: &o.out, true: &o.errs}[toStderr], piece)
				}
				_, want := filesOf(t, plain.dir)
				if _, got := filesOf(t, packed.dir); !cmp.Equal(want, got, cmp.Comparer(bytes.Equal)) || i == 0 && packed.pack == nil {
					t.Fatalf("seed %d: the files differ after write %d", seed, i)
				}
				<-time.After(time.Duration(random.IntN(200)) * time.Millisecond)
			}
			var want, got Result
			plain.finish(&want)
			packed.finish(&got)
			if _, err := os.Stat(packed.dir + outputfs.PackSuffix); err == nil || !cmp.Equal(want, got) {
				t.Errorf("seed %d: the pack remains, or the results differ: %s", seed, cmp.Diff(want, got))
			}
		})
	}
}

func TestPackKeepsTheTimesOfLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, began := newOutput(filepath.Join(t.TempDir(), "a"), DefaultOutputLimit, &room{}), time.Now()
		o.beginPack()
		o.write(&o.out, []byte("one\n"))
		<-time.After(time.Minute)
		o.write(&o.out, []byte("two\n"))
		<-time.After(time.Minute)
		o.write(&o.errs, []byte("later\n"))
		o.finish(&Result{})
		got, err := OpenLogs(o.dir).Marks(Stdout, 0, 8)
		if diff := cmp.Diff([]Mark{{4, began}, {8, began.Add(time.Minute + fileClockLag)}}, got); diff != "" || err != nil {
			t.Errorf("%v; marks (-want +got):\n%s", err, diff)
		}
	})
}

// readWhile reads the standard output repeatedly during a change. It must never shrink, and must be a prefix of want.
func readWhile(t *testing.T, dir, want string, atLeast int, change func()) {
	t.Helper()
	var done atomic.Bool
	var reader sync.WaitGroup
	reader.Go(func() {
		for last := false; !last; {
			last = done.Load()
			var got strings.Builder
			err := OpenLogs(dir).Follow(context.Background(), Stdout, 0, func() bool { return true }, Unthrottled, func(c Chunk) error {
				got.Write(c.Data)
				return nil
			})
			if err != nil || got.Len() < atLeast || !strings.HasPrefix(want, got.String()) || last && got.Len() != len(want) {
				t.Errorf("read %d of %d bytes after %d: %v", got.Len(), len(want), atLeast, err)
				return
			}
			atLeast = got.Len()
		}
	})
	change()
	done.Store(true)
	reader.Wait()
}

func TestReadersSurviveAChangeOfForm(t *testing.T) {
	var numbers strings.Builder
	for i := range 10_000 {
		fmt.Fprintln(&numbers, i)
	}
	root, text := t.TempDir(), numbers.String()
	rounds := 200
	if testing.Short() {
		rounds = 20
	}
	for i := 0; i < rounds && !t.Failed(); i++ {
		growing := newOutput(filepath.Join(root, fmt.Sprint("growing", i)), 64<<10, &room{})
		growing.beginPack()
		growing.write(&growing.out, []byte(text[:30_000]))
		readWhile(t, growing.dir, text, 30_000, func() { growing.write(&growing.out, []byte(text[30_000:])) })
		growing.finish(&Result{})

		ended := newOutput(filepath.Join(root, fmt.Sprint("ended", i)), MinOutputLimit, &room{})
		ended.write(&ended.out, []byte(text[:4000]))
		ended.finish(&Result{})
		files, data := filesOf(t, ended.dir)
		readWhile(t, ended.dir, text[:4000], 4000, func() {
			if err := WritePack(ended.dir, files, data); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestPackContinuesOnceThereIsRoom(t *testing.T) {
	disk := smallDisk(t, "size=64k")
	o := newOutput(filepath.Join(disk, "a"), DefaultOutputLimit, &room{})
	o.beginPack()
	o.write(&o.out, []byte("first\n"))
	ballast := filepath.Join(disk, "ballast")
	if err := os.WriteFile(ballast, make([]byte, 64<<10), 0o600); !IsFull(err) {
		t.Fatalf("the disk is not full: %v", err)
	}
	for _, size := range []int{10_000, 40_000} { // the second would need a directory
		o.write(&o.out, make([]byte, size))
		o.room = &room{}
	}
	if err := os.Remove(ballast); err != nil {
		t.Fatal(err)
	}
	o.write(&o.out, []byte("last\n"))
	var r Result
	o.finish(&r)
	_, got := filesOf(t, o.dir)
	want := map[string][]byte{segmentName(Stdout, 0): []byte("first\n"), segmentName(Stdout, 50_006): []byte("last\n")}
	delete(got, segmentName(Stdout, 0)+".times") // it exists if the test was slow
	if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(r.OutputError, "50000 bytes are missing") {
		t.Errorf("%s; files (-want +got):\n%s", r.OutputError, diff)
	}
}

func TestOutputSurvivesTheDeletionOfItsOpenPack(t *testing.T) {
	o := newOutput(filepath.Join(t.TempDir(), "a"), DefaultOutputLimit, &room{})
	o.beginPack()
	first, rest := "first\n", strings.Repeat("more\n", 10_000)
	o.write(&o.out, []byte(first))
	if err := os.Remove(o.dir + outputfs.PackSuffix); err != nil {
		t.Fatal(err)
	}
	o.write(&o.out, []byte(rest))
	o.finish(&Result{})
	chunk, err := OpenLogs(o.dir).Range(Stdout, 0, 1<<20)
	if err != nil || string(chunk.Data) != first+rest {
		t.Errorf("%d of %d bytes are stored: %v", len(chunk.Data), len(first+rest), err)
	}
}
