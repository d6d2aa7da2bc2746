package logs

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// missing returns why this node could not store all the output of an attempt; "" if it
// could. With follow it waits a moment for the end to show here.
func (s sender) missing(r *http.Request, ref model.AttemptRef, follow bool) string {
	attempt, err := findAttempt(s.viewOf(ref.RunID), ref)
	if s.copy != nil && s.copy.Partial {
		return whyPartial(attempt)
	}
	if err != nil {
		return "" // it was forgotten meanwhile
	}
	if follow {
		attempt = s.endOf(r, ref, attempt)
	}
	if attempt.EndedAt == 0 {
		why := s.source.MissingOutputReason(r.Context(), ref)
		if attempt.Call != nil { // the reason says whether fetching or storing has failed
			return why
		}
		return notStored(why)
	}
	return cmp.Or(notStored(attempt.OutputError), unfollowed(attempt))
}

// hasWrongSize reports whether the files of an attempt that has ended differ from its recorded size. They may have lost
// their end in a power failure, or come from another cluster, whose runs can have the same IDs. It is false if a loss is
// known and will be reported, and for calls, whose log may be spread over several servers.
func (s sender) hasWrongSize(ref model.AttemptRef) bool {
	attempt, err := findAttempt(s.viewOf(ref.RunID), ref)
	if err != nil || attempt.OutputBytes == 0 || attempt.OutputError != "" || attempt.Call != nil || s.copy != nil && s.copy.Partial {
		return false
	}
	parts, err := s.readParts(ref, &logQuery{stream: StreamBoth}, 0)
	return err == nil && parts[0].Size+parts[1].Size != attempt.OutputBytes
}

// whyPartial describes an incomplete copy. The attempt is nil if this server's replica does not have it.
func whyPartial(attempt *model.Attempt) string {
	why := "the copy is incomplete, so the last lines may be missing"
	if attempt == nil {
		return why
	}
	if attempt.Call == nil { // the node of a call may be a reachable server that has taken it over
		why = "its node is unreachable and " + why
	}
	if hasResult(attempt) {
		why += `; "rota logs --tail 4096" prints the replicated end`
	}
	return why
}

// unfollowed explains why the log of a call that was marked as lost may be incomplete, even if its result has arrived
// since. It returns "" for other attempts.
func unfollowed(attempt *model.Attempt) string {
	if attempt.Call != nil && (attempt.Outcome == model.AttemptLost || attempt.Late != nil) {
		return "the attempt was marked as lost, and its handler may have logged more afterward"
	}
	return ""
}

func notStored(why string) string {
	if why == "" {
		return ""
	}
	return "its node could not store all of it: " + why
}

// serveTail responds with the end of the output that came with the result. The attempt's node has failed with cause, and
// there is no copy.
func (a *API) serveTail(w http.ResponseWriter, r *http.Request, attempt *model.Attempt, l logQuery, cause error) error {
	if !hasResult(attempt) {
		return noOutput(attempt, a.Store.Read().NodeName(attempt.Node), cause)
	}
	source := localScanner{tailSource{attempt}}
	if l.selection != (selection{}) {
		selected, _ := source.locate(r.Context(), model.AttemptRef{}, StreamStart{Offset: -1, Tail: l.tail}, l.selection) // memory cannot fail
		l.tail = int64(len(attempt.Tail)) - selected
	}
	if !tailIsWhole(attempt) {
		setMissing(w, cmp.Or(notStored(attempt.OutputError), whyOnlyTail(cause)))
	} else {
		setMissing(w, unfollowed(attempt))
	}
	if l.pattern.Text != "" {
		start := StreamStart{Stream: StreamBoth, Offset: l.starts()[0].Offset, Tail: l.tail}
		return sendMatches(r.Context(), w, source, LogSourceTail, model.AttemptRef{}, []StreamStart{start}, l.pattern)
	}
	part := tailPart(attempt, &l)
	if l.part {
		return sendParts(w, &l, LogSourceTail, part)
	}
	setLogSize(w, part)
	startLog(w, "text/plain; charset=utf-8", LogSourceTail)
	_, _ = w.Write(part.Data) // the client is gone if this fails
	return nil
}

// errOptedOut means that there is no copy because the task forbids it.
var errOptedOut = errors.New("the job sets copy_output = false")

func whyOnlyTail(cause error) string {
	node := "its node is unreachable"
	if errors.Is(cause, model.ErrNotFound) {
		node = "its node no longer has the rest"
	}
	switch {
	case errors.Is(cause, errOptedOut):
		return node + ", and " + errOptedOut.Error()
	case errors.Is(cause, ErrStoreUnavailable):
		return node + `, and the output store or the server with the copy cannot be read; see "rota health"`
	}
	return node + ", and a copy was not made or has expired"
}

// noOutput explains why a running or lost attempt has no output to show. The request to its node failed with cause.
func noOutput(attempt *model.Attempt, node string, cause error) error {
	switch {
	case attempt.EndedAt == 0:
		return fmt.Errorf("the output has not been copied, so only node %s has it: %w", node, respond.ErrNoLog)
	case errors.Is(cause, model.ErrNotFound):
		return unreachable("the attempt was lost before its output was copied, and node %s no longer has the output", node)
	}
	return fmt.Errorf("the attempt was lost before its output was copied, so only node %s has it: %w", node, respond.ErrNoLog)
}

// tailPart returns what is wanted of the end of the output. That is one stream, with offsets of its own.
func tailPart(attempt *model.Attempt, l *logQuery) LogPart {
	r := api.LogRange{Stream: StreamBoth, Size: int64(len(attempt.Tail))}
	if offset := l.starts()[0].Offset; l.part && offset >= 0 {
		r.Offset = min(offset, r.Size)
	} else if l.tail >= 0 {
		r.Offset = max(0, r.Size-l.tail)
	}
	return LogPart{LogRange: r, Data: attempt.Tail[r.Offset:], TimeOf: func(int64) model.Time { return attempt.EndedAt }}
}

// tailSource is the replicated end of an attempt's output as a streamSource with one Stream.
type tailSource struct{ attempt *model.Attempt }

func (s tailSource) Stream(model.AttemptRef, string) (Stream, error) { return s, nil }

func (s tailSource) Size() (first, end int64, err error) { return 0, int64(len(s.attempt.Tail)), nil }

func (s tailSource) Read(buf []byte, offset int64) (at int64, n int, err error) {
	if offset >= int64(len(s.attempt.Tail)) {
		return 0, 0, io.EOF
	}
	return offset, copy(buf, s.attempt.Tail[offset:]), nil
}

func (s tailSource) Close() {}

func (s tailSource) Marks(_, _ int64) ([]Mark, error) {
	return []Mark{{End: int64(len(s.attempt.Tail)), Time: s.attempt.EndedAt}}, nil
}
