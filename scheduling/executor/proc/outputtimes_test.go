package proc

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

func TestOutputMarks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		root := t.TempDir()
		o, began := newOutput(filepath.Join(root, "a"), 8*4096, &room{}), time.Now()
		write := func(after time.Duration, n int) {
			time.Sleep(after) //nolint:forbidigo // virtual time
			o.write(&o.out, make([]byte, n))
		}
		wantFiles := func(dir string, want int) {
			t.Helper()
			if all, _ := os.ReadDir(dir); len(all) != want {
				t.Errorf("files %v, want %d", all, want)
			}
		}
		write(0, 3)
		write(time.Millisecond, 3)
		wantFiles(o.dir, 1)
		for range 2000 {
			write(time.Second, 1)
		}
		marks, err := OpenLogs(o.dir).Marks(Stdout, 0, 10)
		if err != nil || len(marks) != freeMarks+2005/bytesPerMark+1 || marks[len(marks)-1].End != 2006 {
			t.Fatalf("%d marks, %v", len(marks), err)
		}
		if diff := cmp.Diff([]Mark{{6, began.Add(time.Millisecond)}, {7, began.Add(1001 * time.Millisecond)}}, marks[:2]); diff != "" {
			t.Error(diff)
		}
		for range 100 {
			write(time.Second, 1024)
		}
		o.finish(&Result{})
		wantFiles(o.dir, 2*segmentsPerAttempt)
		if c, err := OpenLogs(o.dir).Range(Stdout, 0, 10_000); err != nil || c.Offset != o.out.starts[0] || len(c.Data) != 10_000 {
			t.Errorf("%d bytes at %d, %v", len(c.Data), c.Offset, err)
		}
		if _, err := outputfs.NewSweeper(root).Sweep(t.Context(), outputfs.Limits{MaxBytes: 1}); err != nil {
			t.Fatal(err)
		}
		wantFiles(root, 0)
	})
}

// TestMarkIsNotBeforeTheWrite covers a program that prints at the start of a second. The modification time of its
// output may then be in the previous second, which made it look as if the program had started early.
func TestMarkIsNotBeforeTheWrite(t *testing.T) {
	o := newOutput(filepath.Join(t.TempDir(), "a"), 8*4096, &room{})
	o.write(&o.out, []byte("started\n"))
	o.finish(&Result{})
	written := time.Date(2026, 3, 1, 2, 30, 0, int(2*time.Millisecond), time.UTC)
	if err := os.Chtimes(filepath.Join(o.dir, segmentName(Stdout, 0)), time.Time{}, written.Add(-4*time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	if marks, err := OpenLogs(o.dir).Marks(Stdout, 0, 8); err != nil || len(marks) != 1 || marks[0].Time.Before(written) {
		t.Errorf("output written at %s has the marks %v: %v", written, marks, err)
	}
}
