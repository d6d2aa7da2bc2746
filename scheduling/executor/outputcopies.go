package executor

import (
	"path/filepath"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// RunAttempt identifies the output of an attempt, also after the node's state has forgotten its run.
type RunAttempt struct {
	model.AttemptRef
	// RunIndex is the CreateIndex of the run.
	RunIndex uint64 `json:"run_index"`
}

// runAttemptOf returns the attempt whose output directory is dir. ok is false for a directory of an early version,
// whose name has no index.
func runAttemptOf(ref model.AttemptRef, dir string) (attempt RunAttempt, ok bool) {
	run := filepath.Base(filepath.Dir(filepath.Dir(filepath.Dir(dir))))
	index, err := strconv.ParseUint(strings.TrimPrefix(run, ref.RunID+"."), 10, 64)
	return RunAttempt{ref, index}, err == nil
}

// announceOutput passes an attempt that has ended to Config.OutputEnded, if it has output that may be copied.
func (e *Executor) announceOutput(r *fsm.Report) {
	if e.cfg.OutputEnded == nil || len(r.Tail) == 0 {
		return
	}
	if d := e.definitionOf(r.AttemptRef); d != nil && (d.Task.NoOutputCopy || !d.Task.StoresOutput()) {
		return
	}
	if attempt, ok := runAttemptOf(r.AttemptRef, e.outputDir(r.AttemptRef)); ok {
		e.cfg.OutputEnded(attempt, r.EndedAt.Sub(r.StartedAt))
	}
}

// LiveAttempts returns the attempts whose processes are running.
func (e *Executor) LiveAttempts() (running []RunAttempt) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for ref, a := range e.attempts {
		if a.state != live || a.cancel != nil { // HTTP responses are not copied
			continue
		}
		if attempt, ok := runAttemptOf(ref, a.dir); ok {
			running = append(running, attempt)
		}
	}
	return running
}

// MaskedOutput returns the output of an attempt with its secrets masked. The output may be empty.
func (e *Executor) MaskedOutput(a RunAttempt) proc.Logs {
	return e.masked(proc.OpenLogs(e.runOutputDir(&model.Run{ID: a.RunID, CreateIndex: a.RunIndex}, a.AttemptRef)), a.AttemptRef)
}

func (e *Executor) masked(logs proc.Logs, ref model.AttemptRef) proc.Logs {
	return logs.Masked(mask.New(e.secretsOf(ref)), func() bool { return e.Running(ref) })
}
