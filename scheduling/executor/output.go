package executor

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// runOutputDir returns the output directory of an attempt of a particular run, whichever version has started it.
func (e *Engine) runOutputDir(a outputfs.Attempt) string {
	dir := e.knownOutputDir(a.AttemptRef)
	if known, ok := outputfs.ParseDir(e.cfg.OutputDir, dir); ok && known == a {
		return dir
	}
	return a.Locate(e.cfg.OutputDir)
}

// knownOutputDir returns the output directory of an attempt that the executor holds, or "".
func (e *Engine) knownOutputDir(ref model.AttemptRef) string {
	e.mu.Lock()
	defer e.mu.Unlock()
	if a := e.attempts[ref]; a != nil {
		return a.dir
	}
	return ""
}

// earliestOutputDir returns the directory that the earliest versions used. Its name lacks the index of the run.
func (e *Engine) earliestOutputDir(ref model.AttemptRef) string {
	return filepath.Join(e.cfg.OutputDir, ref.RunID, ref.Task, strconv.Itoa(ref.Shard), strconv.Itoa(ref.Attempt))
}

// outputDir returns the directory that holds, or would hold, the output of an attempt.
func (e *Engine) outputDir(ref model.AttemptRef) string {
	if dir := e.knownOutputDir(ref); dir != "" {
		return dir
	}
	run := e.cfg.State.Read().Run(ref.RunID)
	if run == nil {
		return e.earliestOutputDir(ref)
	}
	return e.outputDirIn(run, ref)
}

// outputDirIn is like outputDir for a run that need not be in the node's state.
func (e *Engine) outputDirIn(run *model.Run, ref model.AttemptRef) string {
	earliest, dir := e.earliestOutputDir(ref), e.runOutputDir(outputfs.Attempt{AttemptRef: ref, RunIndex: run.CreateIndex})
	info, err := os.Stat(earliest)
	if err == nil && info.ModTime().After(run.CreatedAt.Time().Add(-clockTolerance)) && isEmpty(proc.OpenLogs(dir)) {
		return earliest
	}
	return dir
}

// clockTolerance is how far this machine's clock may be behind cluster time for an old
// folder to be known as that of a run.
const clockTolerance = time.Minute

// Stored returns an attempt's output on this node. It returns ErrNoLog if the attempt is unknown to this node.
func (e *Engine) Stored(ref model.AttemptRef) (proc.Logs, error) {
	return e.storedIn(e.outputDir(ref), ref)
}

// StoredOfRun is like Stored for a run that the node's state may no longer contain. createIndex is the CreateIndex of
// that run.
func (e *Engine) StoredOfRun(ref model.AttemptRef, createIndex uint64) (proc.Logs, error) {
	return e.storedIn(e.runOutputDir(outputfs.Attempt{AttemptRef: ref, RunIndex: createIndex}), ref)
}

// StoredOfArchived is like Stored for a run that has left the state.
func (e *Engine) StoredOfArchived(ref model.AttemptRef, run *model.Run) (proc.Logs, error) {
	return e.storedIn(e.outputDirIn(run, ref), ref)
}

// Adopted returns a channel that is closed once Run has taken over the attempts of an earlier agent. Until then,
// Running does not know them.
func (e *Engine) Adopted() <-chan struct{} { return e.adoptionDone }

func (e *Engine) storedIn(dir string, ref model.AttemptRef) (proc.Logs, error) {
	logs := proc.OpenLogs(dir)
	if !e.Running(ref) && isEmpty(logs) {
		return proc.Logs{}, fmt.Errorf("%w: %s", ErrNoLog, ref)
	}
	return e.masked(logs, ref), nil
}

// isEmpty reports whether nothing is stored.
func isEmpty(logs proc.Logs) bool {
	for _, s := range []proc.Stream{proc.Stdout, proc.Stderr} {
		if _, end, err := logs.Size(s); err != nil || end > 0 {
			return false // an error is the reader's to meet
		}
	}
	return true
}

// warnEvery is how far apart warnings of output that was not stored are: with a full disk
// it is that of every attempt.
const warnEvery = time.Minute

// warnMissingOutput logs why the output of an attempt could not be stored, if so.
func (e *Engine) warnMissingOutput(ref model.AttemptRef, why string) {
	if why == "" {
		return
	}
	now := e.cfg.Clock.Mono()
	e.mu.Lock()
	due := e.warnedAt == 0 || now-e.warnedAt >= int64(warnEvery)
	if due {
		e.warnedAt = now
	}
	e.mu.Unlock()
	if due {
		e.cfg.Logger.Warn("output of an attempt could not be stored; the cluster keeps its last 4 KiB. Free some space, or fix the directory. This message is logged at most once a minute",
			"attempt", ref, "error", why)
	}
}

// missingOutputTimeout bounds the question why output is missing.
const missingOutputTimeout = time.Second

// MissingOutputReason returns why output of an attempt that runs here is missing so far; "" if all is
// there, or the process manager does not say.
func (e *Engine) MissingOutputReason(ctx context.Context, ref model.AttemptRef) string {
	if !e.Running(ref) {
		return ""
	}
	e.mu.Lock()
	if a := e.attempts[ref]; a != nil && a.call != nil {
		defer e.mu.Unlock()
		return a.call.missing
	}
	e.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, missingOutputTimeout)
	defer cancel()
	list, err := e.cfg.Processes.List(ctx)
	if err != nil {
		return ""
	}
	id := ref.String()
	for i := range list {
		if list[i].ID == id {
			return list[i].OutputError
		}
	}
	return ""
}

// Running reports whether a process of the attempt may still write output here.
func (e *Engine) Running(ref model.AttemptRef) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	a := e.attempts[ref]
	return a != nil && (a.state == starting || a.state == live)
}

// copyStdout copies the standard output that is stored so far.
func copyStdout(logs proc.Logs, w io.Writer) error {
	return logs.Follow(context.Background(), proc.Stdout, 0, func() bool { return true }, proc.Unthrottled, func(c proc.Chunk) error {
		_, err := w.Write(c.Data)
		return err
	})
}
