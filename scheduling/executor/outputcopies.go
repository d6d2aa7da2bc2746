package executor

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// announceOutput passes an attempt that has ended to Config.OutputEnded, if it has output that may be copied.
func (e *Engine) announceOutput(r *fsm.AttemptReport) {
	if e.cfg.OutputEnded == nil || len(r.Tail) == 0 {
		return
	}
	if d := e.definitionOf(r.AttemptRef); d != nil && (d.Task.NoOutputCopy || !d.Task.StoresOutput()) {
		return
	}
	if attempt, ok := outputfs.ParseDir(e.cfg.OutputDir, e.outputDir(r.AttemptRef)); ok {
		e.cfg.OutputEnded(attempt, r.EndedAt.Sub(r.StartedAt))
	}
}

// LiveAttempts returns the attempts whose processes are running.
func (e *Engine) LiveAttempts() (running []outputfs.Attempt) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, a := range e.attempts {
		if a.state != live || a.cancel != nil { // HTTP responses are not copied
			continue
		}
		if attempt, ok := outputfs.ParseDir(e.cfg.OutputDir, a.dir); ok {
			running = append(running, attempt)
		}
	}
	return running
}

// MaskedOutput returns the output of an attempt with its secrets masked. The output may be empty.
func (e *Engine) MaskedOutput(a outputfs.Attempt) proc.Logs {
	return e.masked(proc.OpenLogs(e.runOutputDir(a)), a.AttemptRef)
}

func (e *Engine) masked(logs proc.Logs, ref model.AttemptRef) proc.Logs {
	return logs.Masked(mask.New(e.secretsOf(ref)), func() bool { return e.Running(ref) })
}
