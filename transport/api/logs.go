package api

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// ChunkType is the content type of a log that is sent as one LogChunk per line, each with its position.
const ChunkType = "application/x-ndjson"

// HeaderLogAttempt identifies the attempt whose output the response contains. A client that requested the newest
// attempt must use this value when it continues to read.
const HeaderLogAttempt = "X-Rota-Log-Attempt"

// HeaderLogMissing explains why the response lacks part of the output, if that is known before the response is sent.
const HeaderLogMissing = "X-Rota-Log-Missing"

// headerLogSource is "node", "copy", or "tail" where the node that holds a log cannot be asked.
const headerLogSource = "X-Rota-Log-Source"

const (
	// resumeFor is for how long a log that broke off is asked for again.
	resumeFor = time.Minute
	// resumeBriefly replaces resumeFor if the log is not followed. It covers the restart of an agent.
	resumeBriefly = 2 * time.Second
	resumePause   = 250 * time.Millisecond
	// steadyFor is how long a connection without output must last to count as whole.
	steadyFor = 10 * time.Second
)

// ErrLogCut means that the output that was read is incomplete: the stream broke and could not be resumed, only the tail
// is left, or a part was removed before it was read.
var ErrLogCut = errors.New("some of the output is missing")

// LogChunk is a piece of an output stream. The first chunk of each stream is empty, and shows where the stream begins.
type LogChunk struct {
	// Stream is the name of the stream: stdout or stderr. The value is both if only the replicated end of the output
	// remains.
	Stream string `json:"stream"`
	// Offset is the position of the data in its stream, in bytes from the first byte that the program wrote. A gap
	// between chunks is output that is no longer stored.
	Offset int64 `json:"offset"`
	// Data is the output itself.
	Data []byte `json:"data"`
	// Missing explains why some of the output is unavailable. It is set only in a final chunk without data.
	Missing string `json:"missing,omitempty"`
}

// logReader reads a log as text. Where its connection breaks, or the server gives it up
// because nobody has read for long, it goes on at the same byte over another one. Only
// its first response may be plain text, which cannot be resumed: the end of the output
// that the cluster keeps of a lost node.
type logReader struct {
	ctx    context.Context
	client *Client
	req    request
	want   int64 // LogQuery.Tail

	body   io.ReadCloser
	chunks *json.Decoder // nil: the body is plain text
	left   []byte        // of the last chunk
	// next is where to go on in each stream whose beginning is known.
	next map[string]int64
	some bool // something was read
	gaps map[string]logGap
	// missing is why the output is not whole, as the server says. It is empty if nothing is missing.
	missing string
	// tail is how many bytes came of an output of which the cluster has only the end;
	// -1: it has all.
	tail int
	// lateStart is true if a stream began after its first byte.
	lateStart bool
	// mixed is true if the response has the replicated end of the output.
	mixed bool

	opened time.Time
	broke  time.Time // the first break since something came
}

// open sends the request, from where the reader is.
func (l *logReader) open() error {
	for stream, offset := range l.next {
		l.req.query.Set(stream+"_offset", strconv.FormatInt(offset, 10))
	}
	resp, err := l.client.send(l.ctx, l.req) //nolint:bodyclose // Close and resume do it
	if err != nil {
		return err
	}
	l.body, l.chunks, l.tail, l.opened = resp.Body, nil, -1, time.Now()
	l.missing, l.mixed = resp.Header.Get(HeaderLogMissing), resp.Header.Get(headerLogSource) == "tail"
	if attempt := resp.Header.Get(HeaderLogAttempt); attempt != "" {
		l.req.query.Set("attempt", attempt)
	}
	if resp.Header.Get(headerLogSource) == "tail" && (l.want <= 0 || l.want > model.MaxTail) {
		l.tail = 0
	}
	if inChunks(resp) {
		l.chunks = json.NewDecoder(bufio.NewReader(resp.Body))
	}
	return nil
}

func inChunks(resp *http.Response) bool {
	kind, _, _ := mime.ParseMediaType(resp.Header.Get("Content-Type"))
	return kind == ChunkType
}

// Read implements io.Reader. An error other than io.EOF wraps ErrLogCut, or is that of
// the context.
func (l *logReader) Read(p []byte) (int, error) {
	for len(l.left) == 0 {
		if l.chunks == nil {
			return l.readText(p)
		}
		var c LogChunk
		err := l.chunks.Decode(&c)
		if err == io.EOF {
			return 0, l.end()
		}
		if err == nil {
			l.take(c)
		} else if err := l.resume(err); err != nil {
			return 0, err
		}
	}
	n := copy(p, l.left)
	l.left = l.left[n:]
	return n, nil
}

// readText reads an answer that is plain text.
func (l *logReader) readText(p []byte) (int, error) {
	n, err := l.body.Read(p)
	if l.tail >= 0 {
		l.tail += n
	}
	switch {
	// The replicated end begins with a whole character. It mixes both streams, so a selection of lines may miss some.
	case errors.Is(err, io.EOF) && (l.tail > model.MaxTail-utf8.UTFMax || l.tail >= 0 && l.missing != "" && selectsLines(l.req.query)):
		why := cmp.Or(l.missing, "its node is unreachable")
		err = l.broken(fmt.Errorf("only the last 4 KiB remain: %s", why))
	case errors.Is(err, io.EOF): // the replicated end has all that was stored, which may not be everything
		err = l.end()
	case err != nil:
		err = l.broken(err)
	}
	return n, err
}

// take keeps the part of a chunk that has not been read yet.
func (l *logReader) take(c LogChunk) {
	l.missing = cmp.Or(c.Missing, l.missing)
	next, begun := l.next[c.Stream]
	if begun && c.Offset > next {
		l.gaps[c.Stream] = l.gaps[c.Stream].with(next, c.Offset)
	}
	l.lateStart = l.lateStart || !begun && c.Offset > 0
	known := max(0, min(next-c.Offset, int64(len(c.Data))))
	if l.left = c.Data[known:]; len(l.left) > 0 {
		l.some, l.broke = true, time.Time{}
	}
	l.next[c.Stream] = max(next, c.Offset+int64(len(c.Data)))
}

// logGap is what is missing of a stream, as the node had removed it to make room before
// the reader came to it: so many bytes between two offsets.
type logGap struct{ bytes, from, to int64 }

func (g logGap) with(from, to int64) logGap {
	if g.bytes == 0 {
		g.from = from
	}
	return logGap{bytes: g.bytes + to - from, from: g.from, to: to}
}

// end is the error at the end of the output. Gaps are told only here: what is behind them
// is worth reading.
func (l *logReader) end() error {
	if l.missing != "" {
		return fmt.Errorf("%w: %s", ErrLogCut, l.missing)
	}
	if len(l.gaps) == 0 {
		return io.EOF
	}
	var all []string
	for _, stream := range slices.Sorted(maps.Keys(l.gaps)) {
		g := l.gaps[stream]
		all = append(all, fmt.Sprintf("%d bytes of %s between byte %d and byte %d", g.bytes, stream, g.from, g.to))
	}
	return fmt.Errorf("%w: %s were deleted to make room for newer output before they were read", ErrLogCut, strings.Join(all, " and "))
}

// resume opens the log again. It gives up when nothing has come for Client.resumeFor
// since the first break: an agent may be starting, or that of the node with the log, in
// whose place the end of the output is offered meanwhile.
func (l *logReader) resume(cause error) error {
	l.body.Close()
	if l.broke.IsZero() || time.Since(l.opened) > steadyFor {
		l.broke = time.Now()
	}
	limit := l.client.resumeFor
	if !l.req.query.Has("follow") {
		limit = min(limit, resumeBriefly)
	}
	for {
		if !tick.Sleep(l.ctx, resumePause) {
			return l.ctx.Err()
		}
		err := l.open()
		if err == nil && l.chunks == nil && l.some {
			l.body.Close()
			err = errors.New("the node that has the rest is unreachable")
		}
		over := time.Since(l.broke) > limit
		switch {
		case err == nil && !over:
			return nil
		case err == nil:
			l.body.Close()
			return l.broken(cause)
		case over || !Temporary(err):
			return l.broken(fmt.Errorf("%w; then: %w", cause, err))
		}
	}
}

func (l *logReader) broken(cause error) error {
	if l.ctx.Err() != nil {
		return l.ctx.Err()
	}
	return fmt.Errorf("%w: %w", ErrLogCut, cause)
}

// StreamsMixed reports whether a reader from [Client.Logs] reads the replicated end of the output, which has both streams
// whichever one was requested.
func StreamsMixed(log io.Reader) bool {
	l, ok := log.(*logReader)
	return ok && l.mixed
}

// BeginningOmitted reports whether a reader from [Client.Logs] began after the first byte of the output. Unless the query
// selects a part, the output had then already exceeded the task's output_limit.
func BeginningOmitted(log io.Reader) bool {
	l, ok := log.(*logReader)
	return ok && l.lateStart
}

// Close implements io.Closer.
func (l *logReader) Close() error { return l.body.Close() }

// Temporary reports whether a failed read may succeed if it is repeated, because the connection broke or a node was
// temporarily unavailable.
func Temporary(err error) bool {
	var status *StatusError
	return !errors.As(err, &status) || status.Status >= http.StatusInternalServerError
}
