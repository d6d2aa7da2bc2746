package executor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// print writes what an attempt would have written.
func (r *rig) print(dir, text string) {
	r.t.Helper()
	if err := errors.Join(os.MkdirAll(dir, 0o750), os.WriteFile(filepath.Join(dir, "stdout.00000000000000000000"), []byte(text), 0o600)); err != nil {
		r.t.Fatal(err)
	}
}

func (r *rig) read(ref model.AttemptRef) string {
	r.t.Helper()
	out, err := r.readOutput(ref, proc.Stdout)
	if err != nil {
		return err.Error()
	}
	text, err := io.ReadAll(out)
	if err := errors.Join(err, out.Close()); err != nil {
		r.t.Fatal(err)
	}
	return string(text)
}

// TestARunDoesNotReadItsPredecessor: an idempotency key gives a run the ID of an
// earlier one that was forgotten, and the output of that may still be there.
func TestARunDoesNotReadItsPredecessor(t *testing.T) {
	bubble(t, func(r *rig) {
		spec := model.JobSpec{Name: "j", History: model.History{Age: model.Duration(time.Minute)}, Tasks: []model.Task{{Name: "t", Command: "x"}}}
		ref := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
		r.runHere(spec, nil)
		first := r.request("t", 0).OutputDir
		r.print(first, "old")
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(time.Second)
		if got := r.read(ref); got != "old" {
			t.Errorf("the first run printed %q", got)
		}
		r.after(time.Hour)
		r.apply(model.OpPruneHistory, fsm.PruneHistory{At: r.clock.Now(), Jobs: []model.JobKey{{Namespace: model.DefaultNamespace, Name: "j"}}})
		if r.store.Read().Run("run") != nil {
			t.Fatal("the first run is not forgotten")
		}
		r.grant()
		r.runHere(spec, nil)
		if second := r.request("t", 0).OutputDir; second == first {
			t.Errorf("both runs write to %s", first)
		}
		if got := r.read(ref); got != "" {
			t.Errorf("the second run has printed nothing and shows %q", got)
		}
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(time.Second)
	})
}

// TestOutputOfAnEarlierVersion is found where that version left it, unless it is of
// an earlier run.
func TestOutputOfAnEarlierVersion(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}}}, nil)
		ref := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
		r.after(time.Second)
		dir := r.earliestOutputDir(ref)
		r.print(dir, "kept")
		if got := r.read(ref); got != "kept" {
			t.Errorf("got %q", got)
		}
		archived, archivedRef := *r.store.Read().Run("run"), model.AttemptRef{RunID: "archived", Task: "t", Attempt: 1}
		archived.ID = archivedRef.RunID
		r.print(r.earliestOutputDir(archivedRef), "kept")
		if _, err := r.StoredOfArchived(archivedRef, &archived); err != nil {
			t.Errorf("after the run has left memory: %v", err)
		}
		before := r.clock.Now().Time().Add(-time.Hour)
		if err := os.Chtimes(dir, before, before); err != nil {
			t.Fatal(err)
		}
		if got := r.read(ref); got == "kept" {
			t.Error("the output of an earlier run counts as this one's")
		}
	})
}

func TestOutputInTheNestedLayoutIsRead(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}}}, nil)
		ref := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
		r.after(time.Second)
		index := r.store.Read().Run("run").CreateIndex
		r.print(filepath.Join(r.cfg.OutputDir, fmt.Sprint("run.", index), "t", "0", "1"), "kept")
		if _, err := r.StoredOfRun(ref, index); err != nil || r.read(ref) != "kept" {
			t.Errorf("got %q, %v", r.read(ref), err)
		}
	})
}

// TestMissingOutputIsExplained while the attempt runs: its result, which says so too, is yet
// to come.
func TestMissingOutputIsExplained(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Command: "x"}}}, nil)
		ref := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
		if why := r.MissingOutputReason(r.t.Context(), ref); why != "" {
			t.Errorf("nothing is missing because of %q", why)
		}
		r.procs.mu.Lock()
		r.procs.known[ref.String()].OutputError = "disk full"
		r.procs.mu.Unlock()
		if why := r.MissingOutputReason(r.t.Context(), ref); why != "disk full" {
			t.Errorf("it is missing because of %q", why)
		}
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(step)
		if why := r.MissingOutputReason(r.t.Context(), ref); why != "" {
			t.Errorf("once it has ended: %q", why)
		}
	})
}

// TestNothingStoredIsNoLog: on a full disk the first byte makes a file and does not fit.
// That is no log of an attempt that printed nothing: the end that the cluster keeps is shown.
func TestNothingStoredIsNoLog(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Command: "x"}}}, nil)
		ref := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
		r.print(r.request("t", 0).OutputDir, "")
		if _, err := r.Stored(ref); err != nil {
			t.Errorf("while it runs: %v", err)
		}
		r.procs.endWith(ref, proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded, OutputError: "disk full"}})
		r.after(step)
		if _, err := r.Stored(ref); !errors.Is(err, ErrNoLog) {
			t.Errorf("once it has ended: %v", err)
		}
		if why := r.store.Read().Shard("run", "t", 0).Current.OutputError; why != "disk full" {
			t.Errorf("the log says %q", why)
		}
	})
}

// readOutput returns the stored output of an attempt's streams, concatenated.
func (e *Engine) readOutput(ref model.AttemptRef, streams ...proc.Stream) (io.ReadCloser, error) {
	logs, err := e.Stored(ref)
	var text bytes.Buffer
	for i := 0; i < len(streams) && err == nil; i++ {
		err = logs.Follow(context.Background(), streams[i], 0, func() bool { return true }, proc.Unthrottled, func(c proc.Chunk) error {
			text.Write(c.Data)
			return nil
		})
	}
	return io.NopCloser(&text), err
}
