package logs

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const (
	// LogSourceNode marks output that was read from the node that ran the attempt.
	LogSourceNode = "node"
	// LogSourceTail marks the replicated end of the output.
	LogSourceTail = "tail"
	// logChunk is how much of a log is written at once, in bytes.
	logChunk = 32 << 10
)

// RunLogs serves GET /v1/runs/{id}/logs: from the node that ran the attempt, from a copy, or from the replicated end of
// the output.
func (a *API) RunLogs(w http.ResponseWriter, r *http.Request) error {
	l, err := logQueryOf(r, a.Clock())
	if err != nil {
		return err
	}
	id, err := a.readableRun(r)
	if err != nil {
		return err
	}
	if l.task == "" {
		if l.task, err = onlyTask(a.viewOf(id), id); err != nil {
			return err
		}
	}
	ref := model.AttemptRef{RunID: id, Task: l.task, Shard: l.shard, Attempt: l.attempt}
	attempt, err := a.startedAttempt(r, ref, l.follow)
	if err != nil {
		return err
	}
	ref.Attempt = attempt.Number
	if hasResult(attempt) && a.Clock() > attempt.EndedAt.Add(model.Duration(endLag)) {
		l.follow = false // nothing more can arrive, and following would require the node to have caught up
	}
	nameAttempt(w, ref)
	return a.serveAttempt(w, r, ref, attempt, l)
}

// readableRun returns the full ID of the run that a request names, if the caller may read it.
func (a *API) readableRun(r *http.Request) (string, error) {
	if err := a.Replayed(r.Context()); err != nil {
		return "", err
	}
	run, err := lookup.FindAnyRun(a.Lookup.State(a.View(r)), r.PathValue("id"))
	if err != nil {
		return "", err
	}
	return run.ID, auth.CallerOf(r).MaySeeRun(a.View(r), run)
}

// serveAttempt responds with the output of an attempt that has started, from wherever it is stored.
func (a *API) serveAttempt(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, attempt *model.Attempt, l logQuery) error {
	err := a.serveFromNode(w, r, ref, l, attempt.Node)
	if errors.Is(err, model.ErrNotFound) && attempt.EndedAt == 0 {
		// This replica may not show yet that the attempt has ended without output. If the node is still adopting a call,
		// its output appears later, so ask again after the attempt has ended.
		attempt = a.endOf(r, ref, attempt)
		if attempt.EndedAt != 0 {
			err = a.serveFromNode(w, r, ref, l, attempt.Node)
		}
	}
	if errors.Is(err, model.ErrNotFound) || errors.Is(err, pipeline.ErrNodeGone) {
		return a.serveWithoutNode(w, r, ref, attempt, l, err)
	}
	return err
}

// serveFromNode responds with the output that a node has stored, whether that is this node or another.
func (a *API) serveFromNode(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery, nodeID string) error {
	if nodeID == a.NodeID {
		return a.serveLog(w, r, ref, l)
	}
	return a.forwardLog(w, r, ref, l, nodeID)
}

func nameAttempt(w http.ResponseWriter, ref model.AttemptRef) {
	w.Header().Set(api.HeaderLogAttempt, strconv.Itoa(ref.Attempt))
}

// endLag is how long a replica may take to show an end that another one shows.
const endLag = 2 * time.Second

// endOf waits a moment for an attempt's end to show here, and returns the attempt
// as it is then.
func (a *API) endOf(r *http.Request, ref model.AttemptRef, attempt *model.Attempt) *model.Attempt {
	_, _ = a.Holds(r, endLag, func(v *fsm.View) bool {
		now, err := findAttempt(a.withRun(v, ref.RunID), ref)
		if err == nil {
			attempt = now
		}
		return err != nil || now.EndedAt != 0
	})
	return attempt
}

// onlyTask returns the one task of a run, or an error that names them all.
func onlyTask(v *fsm.View, run string) (string, error) {
	var names []string
	for t := range v.Tasks(run) {
		names = append(names, t.Name)
	}
	if len(names) == 1 {
		return names[0], nil
	}
	const shown = 20
	return "", respond.BadRequest("run %s has several tasks, name one with task=: %s", run, model.Few(names, shown))
}

// startedAttempt returns the attempt that is asked for. With follow it waits for
// the start.
func (a *API) startedAttempt(r *http.Request, ref model.AttemptRef, follow bool) (attempt *model.Attempt, err error) {
	_, waitErr := a.Holds(r, decode.MaxWait, func(v *fsm.View) bool {
		attempt, err = findAttempt(a.withRun(v, ref.RunID), ref)
		return !follow || !errors.Is(err, errNotStarted) || !v.RunActive(ref.RunID)
	})
	return attempt, cmp.Or(waitErr, err)
}

// errNotStarted means that an attempt does not exist yet.
var errNotStarted = fmt.Errorf("%w: it has not started yet", model.ErrNotFound)

// findAttempt returns an attempt that has started. If ref.Attempt is 0, it returns the latest one.
func findAttempt(v *fsm.View, ref model.AttemptRef) (*model.Attempt, error) {
	if v.Task(ref.RunID, ref.Task) == nil {
		return nil, fmt.Errorf("task %.128s of run %s: %w", ref.Task, ref.RunID, model.ErrNotFound)
	}
	s := v.Shard(ref.RunID, ref.Task, ref.Shard)
	if s != nil && (s.Opener || s.LastAttempt().Node == "") && ref.Attempt == 0 {
		if err := checkHasLog(v, s); err != nil {
			return nil, err
		}
	}
	if s == nil && ref.Shard == 0 {
		return nil, fmt.Errorf("task %s of run %s: %w", ref.Task, ref.RunID, errNotStarted)
	}
	if s == nil {
		return nil, fmt.Errorf("shard %d of task %s of run %s: %w", ref.Shard, ref.Task, ref.RunID, model.ErrNotFound)
	}
	where := fmt.Sprintf("task %s shard %d of run %s, which is %s", ref.Task, ref.Shard, ref.RunID, s.State)
	attempts := append(slices.Clone(s.Past), s.Current)
	for i := len(attempts) - 1; i >= 0; i-- {
		if at := &attempts[i]; at.Node != "" && at.Outcome != model.AttemptNever &&
			(ref.Attempt == 0 || at.Number == ref.Attempt) && (at.StartedAt != 0 || at.EndedAt != 0) {
			return at, nil
		}
	}
	if ref.Attempt == 0 || ref.Attempt >= s.Current.Number {
		return nil, fmt.Errorf("%s: %w", where, errNotStarted)
	}
	return nil, fmt.Errorf("attempt %d of %s: %w", ref.Attempt, where, model.ErrNotFound)
}

// checkHasLog refuses a shard whose task runs on no node, and says where to look instead.
func checkHasLog(v *fsm.View, s *model.Shard) error {
	spec := v.Spec(v.Run(s.RunID))
	if spec == nil || spec.Task(s.Task) == nil || !spec.Task(s.Task).OnlyWaits() {
		return nil
	}
	if child := v.CallOf(s).Child; child != "" {
		return fmt.Errorf("output of task %s of run %s: %w: the task calls another job; see the output of run %s", s.Task, s.RunID, model.ErrNotFound, child)
	}
	return fmt.Errorf("output of task %s of run %s: %w: the %s driver writes no output", s.Task, s.RunID, model.ErrNotFound, spec.Task(s.Task).Driver)
}

// serveLog streams a log of this node. What ends before the log does is cut off.
func (a *API) serveLog(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery) error {
	release, err := a.Take(r, a.Limits.Logs)
	if err != nil {
		return err
	}
	defer release()
	return sender{API: a, source: newLocalSource(a.Logs)}.sendLog(w, r, ref, l)
}

// sendLog responds with a log. The caller holds a slot.
func (s sender) sendLog(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery) (err error) {
	ctx, cancel := s.Guard.Lasting(r)
	defer cancel()
	if s.hasWrongSize(ref) {
		return fmt.Errorf("the files of attempt %s do not have the size of its output: %w", ref, model.ErrNotFound)
	}
	if err := l.applySelection(ctx, s.source, ref); err != nil {
		return err
	}
	if l.pattern.Text != "" {
		setMissing(w, s.missing(r, ref, false))
		return sendMatches(ctx, w, s.source, s.label(), ref, l.starts(), l.pattern)
	}
	if l.part {
		return limits.Hold(ctx, func() error { return s.servePart(w, r, ref, &l) })
	}
	if parts, err := s.readParts(ref, &l, 0); err == nil {
		setLogSize(w, parts...)
	}
	hadEnded := s.hasEnded(ref)
	sent := l.starts()
	if l.chunks {
		err = s.sendChunks(ctx, w, ref, sent, l.follow, func() string { return s.missing(r, ref, l.follow) })
	} else {
		sent = nil
		err = s.sendText(ctx, w, ref, l, s.missing(r, ref, false))
	}
	if hadEnded {
		sent = nil // asking again would give the same output
	}
	if err == nil && l.follow && s.callHasMore(r, ref, sent) {
		err = errHandedOver
	}
	return pipeline.Ended(ctx, r, err)
}

func (s sender) sendText(ctx context.Context, w http.ResponseWriter, ref model.AttemptRef, l logQuery, missing string) error {
	log, err := openChunks(ctx, s.source, ref, l.starts(), l.follow)
	if err != nil {
		return err
	}
	defer log.Close()
	setMissing(w, missing)
	startLog(w, "text/plain; charset=utf-8", s.label())
	return logFailure(ref, copyLog(ctx, w, log))
}

// openChunks returns the data of a source's chunks as one text. The copier runs until ctx ends, or the text has been
// read or closed.
func openChunks(ctx context.Context, source reader, ref model.AttemptRef, from []StreamStart, follow bool) (io.ReadCloser, error) {
	copyTo, err := source.Chunks(ref, from, follow)
	if err != nil {
		return nil, err
	}
	r, w := io.Pipe()
	go func() {
		w.CloseWithError(copyTo(ctx, func(c api.LogChunk) error {
			_, err := w.Write(c.Data)
			return err
		}))
	}()
	return r, nil
}

// sendChunks answers with a LogChunk a line. The first of each stream is empty: it says
// where the stream begins, so that a client whose connection breaks before there is any
// output does not begin by tail again, behind what was written meanwhile.
// The last one says why some of the output is missing, if so: of an attempt that runs it
// is not known before. It advances starts to the end of what it has sent.
func (s sender) sendChunks(ctx context.Context, w http.ResponseWriter, ref model.AttemptRef, starts []StreamStart, follow bool, missing func() string) error {
	for i, start := range starts {
		if start.Offset >= 0 {
			continue
		}
		offset, err := s.source.findStart(ctx, ref, start)
		if err != nil {
			return err
		}
		starts[i].Offset = offset
	}
	copyTo, err := s.source.Chunks(ref, slices.Clone(starts), follow)
	if err != nil {
		return err
	}
	startLog(w, api.ChunkType, s.label())
	ctl := http.NewResponseController(w)
	lines := json.NewEncoder(w)
	for _, start := range starts {
		if err := lines.Encode(api.LogChunk{Stream: start.Stream, Offset: start.Offset, Data: []byte{}}); err != nil {
			return logFailure(ref, err)
		}
	}
	if err := pipeline.Flush(ctl); err != nil {
		return logFailure(ref, err)
	}
	send := func(c api.LogChunk) error {
		if err := lines.Encode(c); err != nil {
			return err
		}
		for i := range starts {
			if starts[i].Stream == c.Stream && len(c.Data) > 0 {
				starts[i].Offset = c.Offset + int64(len(c.Data))
			}
		}
		return pipeline.Flush(ctl)
	}
	if err := copyTo(ctx, send); err != nil {
		return logFailure(ref, err)
	}
	if why := missing(); why != "" {
		err = send(api.LogChunk{Stream: starts[0].Stream, Data: []byte{}, Missing: why})
	}
	return logFailure(ref, err)
}

// errHandedOver cuts a response off, so that the client asks again from its offsets.
var errHandedOver = fmt.Errorf("%w: another agent follows the handler now", model.ErrConflict)

// callHasMore reports whether an attempt whose output has ended on this node is a call with more of a log (rule 38).
// Either another agent follows it, or an agent that was still adopting it has copied lines beyond the offsets in sent.
func (s sender) callHasMore(r *http.Request, ref model.AttemptRef, sent []StreamStart) bool {
	attempt, err := findAttempt(s.viewOf(ref.RunID), ref)
	if err != nil || s.copy != nil || attempt.Call == nil {
		return false
	}
	if attempt.Node == s.NodeID {
		attempt = s.endOf(r, ref, attempt) // the report of its end may be on the way
	}
	return attempt.EndedAt == 0 || attempt.Node != s.NodeID || slices.ContainsFunc(sent, func(end StreamStart) bool {
		parts, err := s.readParts(ref, &logQuery{stream: end.Stream}, 0)
		return err == nil && parts[0].Size > end.Offset
	})
}

func (a *API) hasEnded(ref model.AttemptRef) bool {
	attempt, err := findAttempt(a.viewOf(ref.RunID), ref)
	return err != nil || attempt.EndedAt != 0
}

// logFailure is the error of a log that has begun. It does not wrap err: it is too late
// for another answer.
func logFailure(ref model.AttemptRef, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("log of attempt %s: %s", ref, err.Error())
}

// setMissing reports why some output is missing, unless why is empty.
func setMissing(w http.ResponseWriter, why string) {
	if why != "" {
		w.Header().Set(api.HeaderLogMissing, why)
	}
}

func startLog(w http.ResponseWriter, kind, source string) {
	w.Header().Set("Content-Type", kind)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set(LogSourceHeader, source)
	w.WriteHeader(http.StatusOK)
}

// copyLog copies each piece to the client as it comes.
func copyLog(ctx context.Context, w http.ResponseWriter, log io.Reader) error {
	ctl := http.NewResponseController(w)
	buf := make([]byte, logChunk)
	if err := pipeline.Flush(ctl); err != nil {
		return err
	}
	for ctx.Err() == nil {
		n, err := log.Read(buf)
		if n > 0 {
			if _, err := w.Write(buf[:n]); err != nil {
				return err
			}
			if err := pipeline.Flush(ctl); err != nil {
				return err
			}
		}
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}
