package logs

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sort"
	"strings"
	"time"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

const (
	// workerTimeout limits the wait for a worker's response, unless the client follows a log.
	workerTimeout = 30 * time.Second
	// maxWorkerText limits the explanations that a worker gives, in bytes.
	maxWorkerText = 512
)

// workerSource reads the logs of one worker for one API request. It is not safe for concurrent use. The worker is not
// trusted: every response is bounded and checked against the request.
//
// If the connection fails or the worker violates the protocol, the error wraps pipeline.ErrNodeGone.
type workerSource struct {
	ctx      context.Context // the request's context
	conn     net.Conn
	runIndex uint64
	// failed is set when the connection can no longer be used.
	failed error
}

var errInvalidResponse = errors.New("the worker's response does not match the request")

func (s *workerSource) fail(err error) error {
	if s.failed == nil {
		s.failed = fmt.Errorf("%w: %s", pipeline.ErrNodeGone, err.Error()) // not wrapped: io.EOF must not look like the end of a log
	}
	return s.failed
}

// call sends a request and returns its first response.
func (s *workerSource) call(request workerRequest) (workerResponse, error) {
	if s.failed != nil {
		return workerResponse{}, s.failed
	}
	defer limits.Pause(s.ctx)()
	request.RunIndex = s.runIndex
	if err := errors.Join(s.conn.SetWriteDeadline(time.Now().Add(workerTimeout)), writeMessage(s.conn, request)); err != nil {
		return workerResponse{}, s.fail(err)
	}
	return s.receive(false)
}

// receive returns the next response. With follow it waits until the connection ends.
func (s *workerSource) receive(follow bool) (r workerResponse, err error) {
	var deadline time.Time
	if !follow {
		deadline = time.Now().Add(workerTimeout)
	}
	if err := errors.Join(s.conn.SetReadDeadline(deadline), readMessage(s.conn, &r)); err != nil {
		return workerResponse{}, s.fail(err)
	}
	switch {
	case r.NotFound:
		return r, fmt.Errorf("%w: the worker has no output of the attempt", model.ErrNotFound)
	case r.Error != "":
		return r, fmt.Errorf("the worker cannot read the log: %s", printable(r.Error))
	case min(r.Range.Offset, r.Range.First, r.Range.Size) < 0:
		return r, s.fail(errInvalidResponse)
	}
	return r, nil
}

// printable makes a worker's explanation safe for a header or a terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, model.Clip(text, maxWorkerText))
}

// Part implements reader.
func (s *workerSource) Part(ref model.AttemptRef, from StreamStart, limit int64) (LogPart, error) {
	r, err := s.call(workerRequest{Operation: opPart, Attempt: ref, Starts: []StreamStart{from}, Limit: limit})
	if err != nil {
		return LogPart{}, err
	}
	if int64(len(r.Data)) > limit || len(r.Offsets) != len(r.Times) || len(r.Times) > MaxLogLines {
		return LogPart{}, s.fail(errInvalidResponse)
	}
	r.Range.Stream, r.Range.Next = from.Stream, 0
	return LogPart{LogRange: r.Range, Data: r.Data, TimeOf: func(offset int64) model.Time {
		if i := sort.Search(len(r.Offsets), func(i int) bool { return r.Offsets[i] > offset }); i > 0 {
			return model.Time(r.Times[i-1])
		}
		return 0
	}}, nil
}

func (s *workerSource) findStart(_ context.Context, ref model.AttemptRef, start StreamStart) (int64, error) {
	r, err := s.call(workerRequest{Operation: opStart, Attempt: ref, Starts: []StreamStart{start}})
	return r.Range.Offset, err
}

// MissingOutputReason implements reader.
func (s *workerSource) MissingOutputReason(_ context.Context, ref model.AttemptRef) string {
	r, _ := s.call(workerRequest{Operation: opMissingOutput, Attempt: ref}) // the next read reports a failure
	return printable(r.Missing)
}

// Chunks implements reader. The copier must be called before any other method.
func (s *workerSource) Chunks(ref model.AttemptRef, from []StreamStart, follow bool) (ChunkCopier, error) {
	if _, err := s.call(workerRequest{Operation: opChunks, Attempt: ref, Starts: from, Follow: follow}); err != nil {
		return nil, err
	}
	return func(_ context.Context, send func(api.LogChunk) error) error { // the request's end closes the connection
		for {
			r, err := s.receive(follow)
			if err != nil || r.End {
				return err
			}
			if !slices.ContainsFunc(from, func(start StreamStart) bool { return start.Stream == r.Range.Stream }) {
				return s.fail(errInvalidResponse)
			}
			if err := send(api.LogChunk{Stream: r.Range.Stream, Offset: r.Range.Offset, Data: r.Data}); err != nil {
				_ = s.fail(err) // the remaining chunks would be taken for the response to the next request
				return err
			}
		}
	}, nil
}

func (s *workerSource) locate(_ context.Context, ref model.AttemptRef, start StreamStart, selected selection) (int64, error) {
	r, err := s.call(workerRequest{Operation: opLocate, Attempt: ref, Starts: []StreamStart{start}, Selection: selected})
	return r.Range.Offset, err
}

func (s *workerSource) search(_ context.Context, ref model.AttemptRef, start StreamStart, p pattern) (matches, error) {
	r, err := s.call(workerRequest{Operation: opSearch, Attempt: ref, Starts: []StreamStart{start}, Pattern: p})
	if err != nil {
		return matches{}, err
	}
	// A search that does not advance would keep its client asking forever.
	if len(r.Lines) > maxMatches || r.Range.Next < r.Range.Size && r.Range.Next <= max(start.Offset, 0) {
		return matches{}, s.fail(errInvalidResponse)
	}
	r.Range.Stream = start.Stream
	for i := range r.Lines {
		r.Lines[i].Stream = start.Stream
	}
	return matches{LogRange: r.Range, Lines: r.Lines}, nil
}
