package executor

import (
	"errors"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// collectEnded completes the reports of attempts that have ended since. It waits
// for the log to show their runs: an agent that has just started may have less.
func (e *Executor) collectEnded() {
	v := e.cfg.Store.Read()
	caughtUp := e.cfg.Lease.CaughtUp(v.Index())
	type ended struct {
		report fsm.Report
		answer *httpcall.Result
	}
	e.mu.Lock()
	todo := map[*attempt]ended{}
	for ref, a := range e.attempts {
		if a.uncollected && (caughtUp || v.Run(ref.RunID) != nil) {
			todo[a] = ended{*a.report, a.answer}
		}
	}
	e.mu.Unlock()
	for a, one := range todo {
		e.collectOutput(&one.report, one.answer) // reads files: not under the lock
		e.mu.Lock()
		a.report, a.answer, a.uncollected = &one.report, nil, false
		e.mu.Unlock()
	}
}

// collectOutput puts into the report of an attempt what later tasks read of its output: of
// a process from its files, of a call from its answer. Of one that failed that is its last
// line, since a task may run because it did. An output that is not what it must be makes
// the attempt a failure: it may be retried, and nothing runs on half a list.
func (e *Executor) collectOutput(r *fsm.Report, answer *httpcall.Result) {
	if r.Kind != fsm.ReportEnded || r.Outcome == model.AttemptCancelled || r.Outcome == model.AttemptStartFailed {
		return
	}
	version := e.versionOf(r.RunID)
	if version == nil {
		return
	}
	_, line := slices.BinarySearch(version.Reads.Lines, r.Task)
	_, list := slices.BinarySearch(version.Reads.Lists, r.Task)
	succeeded := r.Outcome == model.AttemptSucceeded
	list = list && succeeded
	if !line && !list {
		return
	}
	out := output{read: proc.OpenLogs(e.outputDir(r.AttemptRef)).Tail, limit: e.cfg.Store.Read().MaxOutput()}
	if answer != nil {
		out.read = answerOf(answer)
	}
	var err error
	if r.OutputError != "" {
		err = errors.New("a later task reads its output, and not all of it could be stored: " + r.OutputError)
	}
	if err == nil && list {
		r.Items, err = out.items(version.Spec().ItemsFormatOf(r.Task))
	}
	if err == nil && line {
		r.Output, err = out.lastLine(r.Task)
	}
	if r.Listed = list && err == nil; err == nil {
		return
	}
	r.Items, r.Unread = nil, err.Error()
	if succeeded {
		r.Outcome, r.Error = model.AttemptFailed, err.Error()
	}
}

// versionOf returns the version of its job that a run was made of; nil if it is gone.
func (e *Executor) versionOf(runID string) *model.JobVersion {
	v := e.cfg.Store.Read()
	run := v.Run(runID)
	if run == nil {
		return nil
	}
	return v.Version(run.JobKey(), run.Version)
}
