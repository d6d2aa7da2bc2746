package executor

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/transport/tick"
)

// This file copies the log of a handler from its executor into the attempt's output.

const (
	// lastLogDelay gives an executor that writes its log asynchronously time for the last lines.
	lastLogDelay = 100 * time.Millisecond
	// lastLogTimeout bounds the copying of the log after the handler has ended.
	lastLogTimeout = 10 * time.Second
)

// copyLog stores the new lines of the handler's log, and reports whether there were any.
func (f *follower) copyLog(ctx context.Context) bool {
	client := f.client()
	if client == nil {
		return false
	}
	text, err := client.ReadLog(ctx, &f.log)
	f.recordLines(text)
	if _, refused := errors.AsType[*xxljob.RefusedError](err); refused && f.log.Line() == 0 { // many executors keep no log
		err = nil
	}
	missing := ""
	if f.fetchErr = err; err != nil {
		missing = fmt.Sprintf("the log cannot be fetched from executor %s: %v", f.log.Executor, err)
	} else if f.output != nil && f.output.MissingOutputReason() != "" {
		missing = "the copy of the log could not be stored: " + f.output.MissingOutputReason()
	}
	f.e.mu.Lock()
	f.missing = missing
	f.e.mu.Unlock()
	return text != ""
}

// copyRest copies the log up to its end. Some executors send it in pages.
func (f *follower) copyRest(ctx context.Context) {
	for began := f.e.cfg.Clock.Mono(); f.copyLog(ctx); {
		if time.Duration(f.e.cfg.Clock.Mono()-began) >= lastLogTimeout {
			f.recordEnding("[rota stopped copying the log, which is still growing or very long]\n")
			f.log.Ended = true
			return
		}
	}
}

// recordLines stores lines of the executor's log.
func (f *follower) recordLines(text string) {
	if text != "" {
		f.recorder().Write(text)
		f.copied = f.output.End()
		f.savePosition()
	}
}

// recordEnding stores text that follows the executor's log. An agent that resumes the copy discards it.
func (f *follower) recordEnding(text string) {
	if text != "" {
		f.recorder().Write(text)
		f.savePosition()
	}
}

func (f *follower) recorder() *proc.Recorder {
	if f.output == nil {
		f.output = f.e.recorders.New(f.dir, f.task.OutputLimit, f.secrets)
	}
	return f.output
}

// savePosition stores the number of the last line that was copied, and the offset in the output at which that line ends.
func (f *follower) savePosition() {
	// If this fails, the next agent estimates the position.
	_ = os.WriteFile(filepath.Join(f.dir, outputfs.PositionFile), fmt.Appendln(nil, f.log.Line(), f.copied), 0o600)
}

// resumeLog continues the copy that an earlier agent has left on this node, if there is one.
func (f *follower) resumeLog() {
	var stored strings.Builder
	logs := proc.OpenLogs(f.dir)
	start, _, _ := logs.Size(proc.Stdout) // without the size, nothing is readable either
	_ = copyStdout(logs, &stored)         // the readable part is better than nothing
	text := stored.String()

	var line int
	var end int64
	position, _ := os.ReadFile(filepath.Join(f.dir, outputfs.PositionFile)) // a missing file fails to parse
	if _, err := fmt.Sscan(string(position), &line, &end); err == nil && end <= start+int64(len(text)) {
		text = text[:max(0, end-start)]
		f.log.Resume(line, false)
	} else {
		f.log.Resume(strings.Count(text, "\n"), true)
	}

	// The text is recorded again, so that the recorder has its tail and counts it against the limit.
	_ = outputfs.Remove(f.dir) // any remaining file makes the recorder report an error
	f.recorder().StartAt(start)
	f.recordLines(text)
}

// finishLog copies the rest of the log, says so if it cannot, and adds the message of the result, which may be nil.
func (f *follower) finishLog(ctx context.Context, result *model.HandlerResult) {
	if f.copyRest(ctx); !f.log.Ended && result != nil && tick.Sleep(ctx, lastLogDelay) {
		f.copyRest(ctx)
	}
	var note, message string
	if f.fetchErr != nil && !f.log.Ended {
		note = fmt.Sprintf("[rota could not fetch the rest of the log: %v]\n", f.fetchErr)
	}
	if result != nil && result.Message != "" {
		message = strings.TrimSuffix(result.Message, "\n") + "\n"
	}
	f.recordEnding(note + message)
}

// closeOutput returns a result with the times and the output of the attempt.
func (f *follower) closeOutput() proc.Result {
	r := proc.Result{ID: f.ref.String(), StartedMono: f.began, EndedMono: f.e.cfg.Clock.Mono()}
	if f.output != nil {
		f.output.Finish(&r)
	}
	return r
}
