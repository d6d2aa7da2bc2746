package logs

import (
	"cmp"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/linematch"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// logQuery is what a client wants of a log.
type logQuery struct {
	task    string
	shard   int
	attempt int // 0: the latest
	stream  string
	follow  bool
	tail    int64 // -1: all
	// offsets say where to go on in stdout and stderr; -1: by tail.
	offsets [2]int64
	// chunks: the client takes pieces that say where they belong.
	chunks bool
	// part: it wants limit bytes of each stream at most; with lines, as api.LogLines.
	part, lines bool
	limit       int64
	// selection narrows the start of each stream that has no offset.
	selection selection
	// pattern, if it has a text, asks for the matching lines only.
	pattern pattern
}

// logStreams are the streams of an attempt, in the order in which they are shown.
var logStreams = [2]string{StreamStdout, StreamStderr}

func logQueryOf(r *http.Request, now model.Time) (l logQuery, err error) {
	q := r.URL.Query()
	l.task, l.stream = q.Get("task"), q.Get("stream")
	l.chunks = strings.Contains(r.Header.Get("Accept"), api.ChunkType)
	switch l.stream {
	case "":
		l.stream = StreamBoth
	case StreamStdout, StreamStderr, StreamBoth:
	default:
		return l, respond.BadRequest("stream=%s: use stdout, stderr or both", l.stream)
	}
	follow, badFollow := decode.FlagOf(q, "follow")
	tail, badTail := decode.NumberOf(q, "tail", -1, math.MaxInt64)
	stdout, badStdout := decode.NumberOf(q, "stdout_offset", -1, math.MaxInt64)
	stderr, badStderr := decode.NumberOf(q, "stderr_offset", -1, math.MaxInt64)
	shard, badShard := decode.NumberOf(q, "shard", 0, math.MaxInt32)
	attempt, badAttempt := decode.NumberOf(q, "attempt", 0, math.MaxInt32)
	l.follow, l.tail, l.offsets = follow, tail, [2]int64{stdout, stderr}
	l.shard, l.attempt = int(shard), int(attempt)
	err = cmp.Or(badFollow, badTail, badStdout, badStderr, badShard, badAttempt, l.readPart(q), l.readScan(q, now))
	return l, err
}

// values are the parameters that the node which holds the log is sent.
func (l *logQuery) values() url.Values {
	q := url.Values{"stream": {l.stream}, "follow": {strconv.FormatBool(l.follow)}}
	if l.tail >= 0 {
		q.Set("tail", strconv.FormatInt(l.tail, 10))
	}
	for i, offset := range l.offsets {
		if offset >= 0 {
			q.Set(logStreams[i]+"_offset", strconv.FormatInt(offset, 10))
		}
	}
	if l.part {
		q.Set("limit", strconv.FormatInt(l.limit, 10))
	}
	if l.lines {
		q.Set("format", "lines")
	}
	if l.selection.Lines > 0 {
		q.Set("lines", strconv.FormatInt(l.selection.Lines, 10))
	}
	if l.selection.Since != 0 {
		q.Set("since", l.selection.Since.Time().Format(time.RFC3339Nano))
	}
	if l.pattern.Text != "" {
		q.Set("grep", l.pattern.Text)
		q.Set("ignore_case", strconv.FormatBool(l.pattern.IgnoreCase))
	}
	return q
}

// starts returns where to begin in each stream that is wanted.
func (l *logQuery) starts() []StreamStart {
	var all []StreamStart
	for i, stream := range logStreams {
		if l.stream == StreamBoth || l.stream == stream {
			all = append(all, StreamStart{Stream: stream, Offset: l.offsets[i], Tail: l.tail})
		}
	}
	return all
}

// readPart reads ?offset=, ?limit= and ?format=.
func (l *logQuery) readPart(q url.Values) error {
	format, err := decode.ChoiceOf(q, "format", "text", "lines")
	l.lines = format == 1
	if l.part = l.lines || q.Has("offset") || q.Has("limit"); err != nil || !l.part {
		return err
	}
	offset, err := decode.NumberOf(q, "offset", -1, math.MaxInt64)
	switch {
	case err != nil:
		return err
	case l.follow:
		return respond.BadRequest("follow cannot be combined with offset, limit or format=lines: request the next part instead")
	case offset > 0 && l.stream == StreamBoth:
		return respond.BadRequest("offset counts within one stream: add stream=stdout or stream=stderr, or use stdout_offset and stderr_offset")
	case offset >= 0:
		l.offsets = [2]int64{offset, offset}
	}
	l.limit, err = decode.NumberOf(q, "limit", defaultLogLimit, maxLogLimit)
	return err
}

// readScan reads ?lines=, ?since=, ?grep= and ?ignore_case=.
func (l *logQuery) readScan(q url.Values, now model.Time) (err error) {
	if l.selection.Lines, err = decode.NumberOf(q, "lines", 0, math.MaxInt64); err != nil {
		return err
	}
	if l.selection.Since, err = decode.TimeOf(q, "since", now, input.Past); err != nil {
		return err
	}
	if l.pattern.IgnoreCase, err = decode.FlagOf(q, "ignore_case"); err != nil {
		return err
	}
	l.pattern.Text = q.Get("grep")
	switch {
	case q.Has("lines") && l.selection.Lines == 0:
		return respond.BadRequest("lines=%.20s: use 1 or more", q.Get("lines"))
	case !q.Has("grep"):
		return nil
	case l.pattern.Text == "":
		return respond.BadRequest("grep is empty: give a regular expression, or leave the parameter out")
	case l.follow:
		return respond.BadRequest("grep cannot be combined with follow: ask again from the next offsets instead")
	}
	if _, err := linematch.Compile(l.pattern.Text, l.pattern.IgnoreCase); err != nil {
		return respond.BadRequest("grep: %s", err)
	}
	return nil
}
