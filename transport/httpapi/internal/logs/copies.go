package logs

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// LogSourceCopy marks output that was read from a copy, on a server or in the output store.
const LogSourceCopy = "copy"

// copyParameter asks a server for its copy of an attempt's output instead of its own output.
const copyParameter = "copy"

// ErrStoreUnavailable means that the output store may have a copy, but cannot be read.
var ErrStoreUnavailable = errors.New("the output store cannot be read")

// Copies finds the copies of output. runIndex is the CreateIndex of the attempt's run. Its methods may be called concurrently.
type Copies interface {
	// Locate returns the ID of the server that is most likely to have a copy, or "" if none has one.
	Locate(ctx context.Context, ref model.AttemptRef, runIndex uint64) string
	// Open returns this server's copy, which it may have to fetch from the output store. The error wraps model.ErrNotFound
	// or ErrStoreUnavailable if there is none.
	Open(ctx context.Context, ref model.AttemptRef, runIndex uint64) (Copy, error)
}

// Copy is a copy of an attempt's output that is open for reading.
type Copy struct {
	Output Output
	// Partial is true if the attempt may have printed more.
	Partial bool
	// Release must be called when the copy is no longer read.
	Release func()
}

// tailIsWhole reports whether the replicated end of an attempt's output is all of that output.
func tailIsWhole(attempt *model.Attempt) bool {
	return hasResult(attempt) && len(attempt.Tail) <= model.MaxTail-utf8.UTFMax // a longer tail may have lost a part of a character
}

func hasResult(attempt *model.Attempt) bool {
	return attempt.EndedAt != 0 && (attempt.Outcome != model.AttemptLost || len(attempt.Tail) > 0)
}

// serveWithoutNode responds from a copy, or else with the replicated end of the output. The attempt's node has failed
// with cause.
func (a *API) serveWithoutNode(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, attempt *model.Attempt, l logQuery, cause error) error {
	v := a.viewOf(ref.RunID)
	run := v.Run(ref.RunID)
	// A client that follows a running attempt keeps asking, because the node may return with the rest.
	waits := attempt.EndedAt == 0 && (l.follow || errors.Is(cause, model.ErrNotFound))
	if a.Copies == nil || run == nil || waits || hasResult(attempt) && len(attempt.Tail) == 0 {
		return a.serveTail(w, r, attempt, l, cause)
	}
	if task := v.TaskSpec(run, ref.Task); task != nil && task.NoOutputCopy {
		cause = errors.Join(cause, errOptedOut) // an earlier version of an updated run may still have made a copy
	}
	server := a.Store.Read().Node(a.Copies.Locate(r.Context(), ref, run.CreateIndex))
	var err error
	switch {
	case server == nil:
		err = model.ErrNotFound
	case server.ID == a.NodeID:
		err = a.serveCopy(w, r, ref, l, run.CreateIndex)
	default:
		query := l.values()
		query.Set(copyParameter, strconv.FormatUint(run.CreateIndex, 10))
		err = a.PassTo(w, r, a.Limits.Logs, server, &url.URL{Path: heldLogPath(ref), RawQuery: query.Encode()})
	}
	switch {
	case errors.Is(err, ErrStoreUnavailable), errors.Is(err, pipeline.ErrNodeGone):
		cause = errors.Join(cause, ErrStoreUnavailable)
	case !errors.Is(err, model.ErrNotFound):
		return err
	}
	return a.serveTail(w, r, attempt, l, cause)
}

// serveCopy responds from this server's copy.
func (a *API) serveCopy(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery, runIndex uint64) error {
	if a.Copies == nil {
		return model.ErrNotFound
	}
	release, err := a.Take(r, a.Limits.Logs)
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	found, err := a.Copies.Open(ctx, ref, runIndex)
	if err != nil {
		a.Logger.Debug("cannot read any copy of an attempt's output", "attempt", ref, "error", err)
		return pipeline.Ended(ctx, r, err)
	}
	defer found.Release()
	fromCopy := sender{API: a, source: newLocalSource(found.Output), copy: &found}
	if attempt, err := findAttempt(a.viewOf(ref.RunID), ref); err == nil && hasResult(attempt) {
		parts, err := fromCopy.readParts(ref, &logQuery{stream: StreamBoth}, 0)
		if err != nil || parts[0].Size+parts[1].Size < int64(len(attempt.Tail)) || found.Partial && (tailIsWhole(attempt) || l.wantsOnlyEnd(attempt)) {
			return model.ErrNotFound // the replicated end serves the client better
		}
	}
	return fromCopy.sendLog(w, r, ref, l)
}

// wantsOnlyEnd reports whether a query asks for about as much as the replicated end of an attempt's output has.
func (l *logQuery) wantsOnlyEnd(attempt *model.Attempt) bool {
	fewLines := l.selection.Lines > 0 && l.selection.Lines <= int64(bytes.Count(attempt.Tail, []byte("\n")))
	return l.offsets == [2]int64{-1, -1} && (fewLines || l.tail >= 0 && l.tail <= defaultLogLimit)
}

// label returns the value of LogSourceHeader.
func (s sender) label() string {
	if s.copy != nil {
		return LogSourceCopy
	}
	return LogSourceNode
}
