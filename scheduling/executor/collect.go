package executor

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// collectEnded completes the reports of attempts that have ended since. It waits
// for the log to show their runs: an agent that has just started may have less.
func (e *Engine) collectEnded() {
	v := e.cfg.State.Read()
	caughtUp := e.cfg.Lease.CaughtUp(v.Index())
	type ended struct {
		report  fsm.AttemptReport
		answer  *httpcall.Result
		printed *errorline.Output
	}
	e.mu.Lock()
	todo := map[*attempt]ended{}
	for ref, a := range e.attempts {
		if a.uncollected && (caughtUp || v.Run(ref.RunID) != nil) {
			todo[a] = ended{*a.report, a.answer, a.printed}
		}
	}
	e.mu.Unlock()
	for a, one := range todo {
		if one.printed != nil {
			one.report.ErrorLine = e.errorLine(&one.report, *one.printed)
		}
		secrets := e.collectOutput(&one.report, one.answer) // reads files: not under the lock
		if hasText(&one.report) {
			secrets = append(e.secretsOf(one.report.AttemptRef), secrets...)
		}
		e.announceOutput(&one.report)
		set := mask.New(secrets)
		maskReport(&one.report, set)
		one.report.ErrorLine = model.ActivityText(one.report.ErrorLine) // shortening it earlier could cut a secret in two
		if one.report.Masked == nil {
			one.report.Masked = maskedOutput(&one.report, set)
		}
		e.mu.Lock()
		a.report, a.answer, a.printed, a.uncollected = &one.report, nil, nil, false
		e.mu.Unlock()
	}
}

func printedBy(r *proc.Result) *errorline.Output {
	return &errorline.Output{Tail: r.Tail, ErrorTail: r.ErrorTail}
}

// errorLine chooses the line that explains a failure. It reads the stored output if a trace is longer than the tail.
func (e *Engine) errorLine(r *fsm.AttemptReport, printed errorline.Output) string {
	if r.OutputError == "" { // otherwise the files may lack the end
		printed.Read = func(stderr bool, n int) []byte {
			stream := proc.Stdout
			if stderr {
				stream = proc.Stderr
			}
			end, _ := proc.OpenLogs(e.outputDir(r.AttemptRef)).Tail(stream, n) // without the files, the tail decides
			return end.Data
		}
	}
	return errorline.Choose(r.ExitResult, printed)
}

// collectOutput puts into the report of an attempt what later tasks read of its output: of
// a process from its files, of a call from its answer. Of one that failed that is its last
// line, since a task may run because it did. An output that is not what it must be makes
// the attempt a failure: it may be retried, and nothing runs on half a list.
// It returns the secrets that the supervisor found in that output.
func (e *Engine) collectOutput(r *fsm.AttemptReport, answer *httpcall.Result) (secrets []string) {
	if r.Kind != fsm.ReportEnded || r.Outcome == model.AttemptCancelled || r.Outcome == model.AttemptStartFailed {
		return nil
	}
	definition := e.definitionOf(r.AttemptRef)
	if definition == nil {
		return nil
	}
	applyExitCodes(r, definition.Task, answer)
	succeeded := r.Outcome == model.AttemptSucceeded
	line, list := definition.PassesLine, definition.PassesList && succeeded
	if !line && !list {
		return nil
	}
	out, secrets, err := e.exactOutput(r.AttemptRef, definition.OutputKey, answer)
	err = cmp.Or(checkComplete(r, definition.Task, answer), err)
	if err == nil && list {
		r.Items, err = out.items(definition.ItemsFormat)
	}
	if err == nil && definition.PassesBody {
		r.Output, err = out.body(r.Task)
	} else if err == nil && line {
		r.Output, err = out.lastLine(r.Task)
	}
	if definition.Task.Sensitive {
		r.Masked = hiddenOutput(r, secrets)
	}
	if r.Listed = list && err == nil; err == nil {
		return secrets
	}
	r.Items, r.Unread = nil, err.Error()
	if succeeded {
		r.Outcome, r.Error, r.ExitCode = model.AttemptFailed, err.Error(), min(r.ExitCode, 0) // the exit code is not the cause
	}
	return secrets
}

// checkComplete returns an error if a part of the output that later tasks read is missing.
func checkComplete(r *fsm.AttemptReport, task *model.Task, answer *httpcall.Result) error {
	switch {
	case answer != nil && task.Handler != nil && answer.Cut:
		return fmt.Errorf("the handler's message, which a later task reads, exceeds the limit of %d bytes", model.MaxHandlerMessage)
	case answer == nil && r.OutputError != "": // a response or a handler's message is read from memory
		return errors.New("a later task reads its output, and not all of it could be stored: " + r.OutputError)
	}
	return nil
}

// applyExitCodes completes the report of a task that gives some codes a meaning of their own. A success must be decided
// here, because the node collects the output of a success. Apply acts on the other meanings.
func applyExitCodes(r *fsm.AttemptReport, task *model.Task, answer *httpcall.Result) {
	if task.Poll == nil && task.ExitCodes == nil {
		return
	}
	if answer != nil && !answer.Incomplete {
		failed := model.ExitResult{Outcome: model.AttemptFailed, ExitCode: -1, HTTPStatus: answer.Status}
		if r.Outcome == model.AttemptFailed {
			r.HTTPStatus, r.BodyMismatch = answer.Status, answer.BodyMismatch
		} else if r.Outcome == model.AttemptSucceeded && task.MeaningOf(&failed) != model.CodeFails { // such as not_yet = [202]
			r.ExitResult, r.Error = failed, "status "+strconv.Itoa(answer.Status)
		}
	}
	switch task.MeaningOf(&r.ExitResult) {
	case model.CodeFails, model.CodeFailsForGood:
	case model.CodeSucceeds:
		r.Outcome, r.Fault = model.AttemptSucceeded, ""
	default:
		r.Fault = "" // a shell's 126 or 127 is then no sign that the node lacks a program
	}
}

// exactOutput opens the unmasked output of an attempt, and returns the secrets that the supervisor found in it.
func (e *Engine) exactOutput(ref model.AttemptRef, key []byte, answer *httpcall.Result) (out output, secrets []string, err error) {
	out.limit = e.cfg.State.Read().Settings().MaxOutput()
	if answer != nil {
		out.read = answerOf(answer)
		return out, nil, nil
	}
	logs := proc.OpenLogs(e.outputDir(ref))
	exact, err := logs.Exact(key)
	if exact == nil {
		out.read = logs.Tail
		return out, nil, err
	}
	out.read = func(_ proc.Stream, n int) (proc.Chunk, error) { return exact.Tail(n), nil }
	return out, exact.Secrets, nil
}

// definitionOf returns the task of an attempt, or nil if the state no longer has it or the attempt is an opener, which
// does not run the task.
func (e *Engine) definitionOf(ref model.AttemptRef) *nodestate.Definition {
	v := e.cfg.State.Read()
	s := v.Shard(ref.RunID, ref.Task, ref.Shard)
	if s == nil || s.Opener && s.Current.Number == ref.Attempt {
		return nil
	}
	return v.Definition(s)
}
