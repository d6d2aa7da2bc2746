package proc

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

func TestSweep(t *testing.T) {
	now := time.Date(2026, 1, 10, 0, 0, 0, 0, time.UTC)
	live := func(dir string) bool { return filepath.Base(dir) == "live" }
	all := []string{"job/day1", "job/day5", "job/day9", "live"}
	sample := filepath.Join(t.TempDir(), "a")
	write(t, filepath.Join(sample, "file"), 1)
	dirSize := allocated(t, sample)
	one := dirSize + 2*allocated(t, filepath.Join(sample, "file")) // the space of one attempt
	tests := []struct {
		name string
		opts outputfs.Limits
		kept []string
		rep  outputfs.SweepResult
	}{
		{"nothing asked", outputfs.Limits{}, all, outputfs.SweepResult{KeptBytes: 4*one + 2*dirSize}},
		{"by age", outputfs.Limits{MaxAge: 5 * 24 * time.Hour}, all[2:], outputfs.SweepResult{Removed: 2, RemovedBytes: 2 * one, KeptBytes: 2*one + 2*dirSize}},
		{"by size", outputfs.Limits{MaxBytes: 2*one + 2*dirSize}, all[2:], outputfs.SweepResult{Removed: 2, RemovedBytes: 2 * one, KeptBytes: 2*one + 2*dirSize}},
		{"for want of room", outputfs.Limits{FreeBytes: one + 1}, all[2:], outputfs.SweepResult{Removed: 2, RemovedBytes: 2 * one, KeptBytes: 2*one + 2*dirSize}},
		{"for want of inodes", outputfs.Limits{FreeInodes: 3}, all[1:], outputfs.SweepResult{Removed: 1, RemovedBytes: one, KeptBytes: 3*one + 2*dirSize}},
		{"never the live one", outputfs.Limits{MaxBytes: 1}, all[3:], outputfs.SweepResult{Removed: 3, RemovedBytes: 3*one + dirSize, KeptBytes: one}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			root := t.TempDir()
			for dir, day := range map[string]int{"live": 1, "job/day1": 1, "job/day5": 5, "job/day9": 9} {
				write(t, filepath.Join(root, dir, segmentName(Stdout, 0)), day)
				write(t, filepath.Join(root, dir, segmentName(Stderr, 0)), day)
			}
			write(t, filepath.Join(root, "elsewhere", "notes"), 1)
			tt.opts.Now, tt.opts.Live = now, live
			rep, err := outputfs.NewSweeper(root).Sweep(t.Context(), tt.opts)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tt.rep, rep); diff != "" {
				t.Errorf("report (-want +got):\n%s", diff)
			}
			var kept []string
			for _, dir := range all {
				if _, err := os.Stat(filepath.Join(root, dir)); err == nil {
					kept = append(kept, dir)
				}
			}
			if diff := cmp.Diff(tt.kept, kept); diff != "" {
				t.Errorf("kept (-want +got):\n%s", diff)
			}
			if _, err := os.Stat(filepath.Join(root, "elsewhere", "notes")); err != nil {
				t.Errorf("a file that is no output was removed: %v", err)
			}
		})
	}
}

func allocated(t *testing.T, path string) int64 {
	t.Helper()
	info, err := os.Lstat(path)
	if err != nil {
		t.Fatal(err)
	}
	return outputfs.Allocated(info)
}

func write(t *testing.T, path string, day int) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, make([]byte, 50), 0o600); err != nil {
		t.Fatal(err)
	}
	at := time.Date(2026, 1, day, 0, 0, 0, 0, time.UTC)
	if err := os.Chtimes(path, at, at); err != nil {
		t.Fatal(err)
	}
}

func TestSweepStops(t *testing.T) {
	over, cancel := context.WithCancel(ctx)
	cancel()
	if _, err := outputfs.NewSweeper(t.TempDir()).Sweep(over, outputfs.Limits{}); !errors.Is(err, context.Canceled) {
		t.Errorf("Sweep: %v, want canceled", err)
	}
	if _, err := outputfs.NewSweeper("/does/not/exist").Sweep(ctx, outputfs.Limits{}); err != nil {
		t.Errorf("Sweep of nothing: %v", err)
	}
}
