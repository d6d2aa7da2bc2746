package executor

import (
	"context"
	"iter"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// RunAttempt identifies the output of an attempt, also after the node's state has forgotten its run.
type RunAttempt struct {
	model.AttemptRef
	// RunIndex is the CreateIndex of the run.
	RunIndex uint64 `json:"run_index"`
}

// Dir returns the attempt's output directory below a root, as [proc.OpenLogs] takes it. It looks on the disk for output
// that an earlier version has stored.
func (a RunAttempt) Dir(root string) string { return outputfs.Attempt(a).Locate(root) }

// OutputSince yields the attempts whose output below a root was created or touched at or after a time. It reads the
// whole tree, ignores errors, and may yield an attempt twice.
func OutputSince(ctx context.Context, root string, since time.Time) iter.Seq[RunAttempt] {
	return func(yield func(RunAttempt) bool) {
		for a := range outputfs.ModifiedSince(ctx, root, since) {
			if !yield(RunAttempt(a)) {
				return
			}
		}
	}
}

// runAttemptOf returns the attempt whose output directory is dir. ok is false for a directory of an early version,
// whose name has no index.
func (e *Engine) runAttemptOf(dir string) (attempt RunAttempt, ok bool) {
	parsed, ok := outputfs.ParseDir(e.cfg.OutputDir, dir)
	return RunAttempt(parsed), ok
}

// announceOutput passes an attempt that has ended to Config.OutputEnded, if it has output that may be copied.
func (e *Engine) announceOutput(r *fsm.AttemptReport) {
	if e.cfg.OutputEnded == nil || len(r.Tail) == 0 {
		return
	}
	if d := e.definitionOf(r.AttemptRef); d != nil && (d.Task.NoOutputCopy || !d.Task.StoresOutput()) {
		return
	}
	if attempt, ok := e.runAttemptOf(e.outputDir(r.AttemptRef)); ok {
		e.cfg.OutputEnded(attempt, r.EndedAt.Sub(r.StartedAt))
	}
}

// LiveAttempts returns the attempts whose processes are running.
func (e *Engine) LiveAttempts() (running []RunAttempt) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, a := range e.attempts {
		if a.state != live || a.cancel != nil { // HTTP responses are not copied
			continue
		}
		if attempt, ok := e.runAttemptOf(a.dir); ok {
			running = append(running, attempt)
		}
	}
	return running
}

// MaskedOutput returns the output of an attempt with its secrets masked. The output may be empty.
func (e *Engine) MaskedOutput(a RunAttempt) proc.Logs {
	return e.masked(proc.OpenLogs(e.runOutputDir(a)), a.AttemptRef)
}

func (e *Engine) masked(logs proc.Logs, ref model.AttemptRef) proc.Logs {
	return logs.Masked(mask.New(e.secretsOf(ref)), func() bool { return e.Running(ref) })
}
