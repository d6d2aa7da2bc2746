package executor

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Output goes by its age and by its size, soon after the start and from then on.
func TestOutputIsSwept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.cfg.OutputMaxAge, r.cfg.OutputMaxBytes = 24*time.Hour, 5*outputSize/2
		r.write(t, "old", 25*time.Hour)
		r.write(t, "oldest-of-many", 3*time.Hour)
		r.write(t, "many", 2*time.Hour)
		r.write(t, "last", time.Hour)
		r.run()
		defer r.end()
		r.expect(t, "last", "many", "old", "oldest-of-many")
		time.Sleep(firstSweep + step)
		r.expect(t, "last", "many")
		r.write(t, "new", 0)
		time.Sleep(sweepEvery)
		r.expect(t, "last", "new")
		time.Sleep(24 * time.Hour)
		r.expect(t)
	})
}

func TestTheOutputOfKeptRunsStaysWithinTheSizeLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.cfg.OutputMaxAge, r.cfg.OutputMaxBytes = 24*time.Hour, 5*outputSize/2
		var connected atomic.Bool
		r.cfg.KeptRuns = func(context.Context, []model.RunRef) ([]model.RunRef, error) {
			if !connected.Load() {
				return nil, os.ErrDeadlineExceeded
			}
			return []model.RunRef{{ID: "a", CreateIndex: 7}}, nil
		}
		r.write(t, "a.7/main/0/1", 90*time.Hour)
		r.write(t, "b.8/main/0/1", 80*time.Hour)
		r.run()
		defer r.end()
		time.Sleep(firstSweep + step)
		r.expect(t, "a.7", "b.8")
		connected.Store(true)
		r.write(t, "c.9/main/0/1", 0)
		time.Sleep(sweepEvery)
		r.expect(t, "a.7", "c.9")
		r.write(t, "d.10/main/0/1", 0)
		time.Sleep(sweepEvery)
		r.expect(t, "c.9", "d.10")
	})
}

// Output goes at once where the disk wants room, the oldest first, and no more than is wanted.
func TestOutputMakesRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.cfg.OutputMaxAge, r.cfg.OutputMaxBytes = 24*time.Hour, 10*outputSize
		for i, name := range []string{"d", "c", "b", "a"} {
			r.write(t, name, time.Duration(i+1)*time.Minute)
		}
		r.run()
		defer r.end()
		r.MakeRoom(3*outputSize/2, 0)
		r.expect(t, "c", "d")
		r.MakeRoom(0, 1)
		r.expect(t, "d")
	})
}

// The disk watcher repeats its request while a long sweep is freeing that same space.
func TestRoomIsNotFreedTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.cfg.OutputMaxAge = time.Hour
		r.cfg.KeptRuns = func(_ context.Context, runs []model.RunRef) ([]model.RunRef, error) {
			r.MakeRoom(1, 0)
			return runs, nil
		}
		r.write(t, "a.7/main/0/1", 2*time.Hour)
		r.write(t, "b.8/main/0/1", 0)
		r.run()
		defer r.end()
		r.MakeRoom(1, 0)
		r.expect(t, "b.8")
	})
}

// The fake supervisor writes a directory, as an XXL-JOB handler does.
func TestFinishedOutputIsPackedAndCounted(t *testing.T) {
	bubble(t, func(r *rig) {
		r.after(firstSweep + step) // later sweeps know only the output that the executor announces
		r.grant()
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Command: "x"}}}, nil)
		ref, request := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}, r.request("t", 0)
		r.print(request.OutputDir, "text")
		r.after(settleEvery + step)
		r.MakeRoom(1, 0)
		synctest.Wait()
		if _, err := os.Stat(request.OutputDir); err != nil || !request.PackOutput {
			t.Errorf("while it runs: %v, and PackOutput is %v", err, request.PackOutput)
		}
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(2 * settleEvery)
		if _, err := os.Stat(request.OutputDir); err == nil || r.read(ref) != "text" {
			t.Errorf("once it has ended, the directory remains, or the output is %q", r.read(ref))
		}
		r.MakeRoom(1, 0)
		synctest.Wait()
		if _, err := r.Stored(ref); !errors.Is(err, ErrNoLog) {
			t.Errorf("after a sweep: %v", err)
		}
	})
}

// outputSize is so large that the space of directories hardly matters.
const outputSize = 1 << 20

// write stores an output of outputSize that was last written to so long ago, and announces it to the sweeper.
func (r *rig) write(t *testing.T, name string, ago time.Duration) {
	t.Helper()
	dir := filepath.Join(r.cfg.OutputDir, name)
	path := filepath.Join(dir, "stdout.00000000000000000000")
	if err := os.MkdirAll(dir, 0o750); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, make([]byte, outputSize), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Chtimes(path, time.Time{}, time.Now().Add(-ago)); err != nil {
		t.Fatal(err)
	}
	r.watchOutput(dir)
}

// expect compares the outputs that are there.
func (r *rig) expect(t *testing.T, want ...string) {
	t.Helper()
	synctest.Wait()
	entries, err := os.ReadDir(r.cfg.OutputDir)
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	var got []string
	for _, e := range entries {
		got = append(got, e.Name())
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q are kept, want %q", got, want)
	}
}
