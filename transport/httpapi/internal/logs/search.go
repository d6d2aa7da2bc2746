package logs

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sort"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/linematch"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Limits of the search of one stream in one request. The response says where to continue.
const (
	maxMatches    = 4000
	maxMatchBytes = 192 << 10
	searchFor     = 2 * time.Second
	// searchBlock is how much is read at once. A longer line is searched in pieces that overlap by searchOverlap.
	searchBlock   = 256 << 10
	searchOverlap = 4 << 10
	// maxMatchLine is the most that is returned of one line: the part around its first match.
	maxMatchLine = searchBlock/16 - 1
)

var searchBuffers = sync.Pool{New: func() any { return new([searchBlock]byte) }}

// pattern is what a client searches for.
type pattern struct {
	Text       string `json:"text"`
	IgnoreCase bool   `json:"ignore_case,omitempty"`
}

// matches are the matching lines of a part of a stream.
type matches struct {
	api.LogRange
	Lines []api.LogLine
	bytes int
}

func (m *matches) full() bool { return len(m.Lines) >= maxMatches || m.bytes >= maxMatchBytes }

// sendMatches responds with the lines that match the query's pattern.
func sendMatches(ctx context.Context, w http.ResponseWriter, s scanner, label string, ref model.AttemptRef, starts []StreamStart, p pattern) error {
	result := api.LogLines{Lines: []api.LogLine{}}
	for _, start := range starts {
		found, err := s.search(ctx, ref, start, p)
		if err != nil {
			return err
		}
		result.Lines, result.Streams = append(result.Lines, found.Lines...), append(result.Streams, found.LogRange)
	}
	slices.SortStableFunc(result.Lines, func(a, b api.LogLine) int { return cmp.Compare(a.Time, b.Time) })
	w.Header().Set(LogSourceHeader, label)
	return respond.JSON(w, http.StatusOK, result)
}

func (l localScanner) search(ctx context.Context, ref model.AttemptRef, start StreamStart, p pattern) (matches, error) {
	matcher, err := linematch.Compile(p.Text, p.IgnoreCase)
	if err != nil {
		return matches{}, fmt.Errorf("%w: %w", model.ErrInvalid, err)
	}
	stream, from, end, err := l.open(ref, start)
	if err != nil {
		return matches{}, err
	}
	defer stream.Close()
	buf := searchBuffers.Get().(*[searchBlock]byte)
	defer searchBuffers.Put(buf)
	s := &streamSearch{stream: stream, matcher: matcher, buf: buf[:searchBlock/matcher.Slowness()], matches: matches{LogRange: api.LogRange{Stream: start.Stream, Offset: from, Next: from, Size: end}}}
	ctx = limits.AsRoute(ctx, "search")
	for deadline := time.Now().Add(searchFor); err == nil && s.Next < end; {
		err = cmp.Or(ctx.Err(), limits.Do(ctx, s.step))
		if !s.skipping && (s.full() || time.Now().After(deadline)) {
			break
		}
	}
	if err == nil {
		s.First, _, err = stream.Size()
	}
	if err == nil && len(s.Lines) > 0 {
		err = s.addTimes()
	}
	return s.matches, err
}

// streamSearch is the search of one stream. Next is the offset up to which it has searched.
type streamSearch struct {
	matches
	stream  Stream
	matcher *linematch.Matcher
	buf     []byte
	// skipping is true within a long line that has already matched.
	skipping bool
	// withinLine is true if Next is within a long line.
	withinLine bool
}

// step searches the next block.
func (s *streamSearch) step() error {
	block, err := s.read()
	if err != nil {
		return err
	}
	if s.skipping {
		skipped := len(block)
		if i := bytes.IndexByte(block, '\n'); i >= 0 {
			skipped, s.skipping, s.withinLine = i+1, false, false
		}
		s.Next += int64(skipped)
		return nil
	}
	// A full block may end within a line, which the next block then begins with.
	whole, long := len(block), false
	if len(block) == len(s.buf) {
		whole = bytes.LastIndexByte(block, '\n') + 1
		if long = whole == 0; long {
			whole = len(block)
		}
	}
	for line := range s.matcher.Lines(block[:whole]) {
		s.add(block[line.Start:line.End], s.Next+int64(line.Start), long || s.withinLine && line.Start == 0)
		if s.skipping = long; s.full() {
			whole = line.End
			break
		}
	}
	if s.withinLine = long; long && !s.skipping {
		whole -= searchOverlap
	}
	s.Next += int64(whole)
	return nil
}

// read returns the bytes from Next on, up to the size of the buffer, a gap, or the end. It moves Next past a gap.
func (s *streamSearch) read() ([]byte, error) {
	filled := 0
	for filled < len(s.buf) && s.Next+int64(filled) < s.Size {
		offset := s.Next + int64(filled)
		at, n, err := s.stream.Read(s.buf[filled:], offset)
		gone := errors.Is(err, io.EOF)
		switch {
		case err != nil && !gone:
			return nil, err
		case filled > 0 && (gone || at != offset):
			return s.buf[:filled], nil
		case gone || at >= s.Size:
			s.Next = s.Size
			return nil, nil
		}
		s.Next += at - offset
		filled += int(min(int64(n), s.Size-at))
	}
	return s.buf[:filled], nil
}

func (s *streamSearch) add(line []byte, offset int64, excerpt bool) {
	if len(line) > maxMatchLine {
		excerpt = true
		from := nextRune(line, max(s.matcher.Find(line)-maxMatchLine/16, 0))
		line, offset = line[from:nextRune(line, min(from+maxMatchLine, len(line)))], offset+int64(from)
	}
	s.Lines, s.bytes = append(s.Lines, api.LogLine{Stream: s.Stream, Offset: offset, Text: string(line), Excerpt: excerpt}), s.bytes+len(line)
}

func (s *streamSearch) addTimes() error {
	marks, err := s.stream.Marks(s.Lines[0].Offset, s.Next)
	var at model.Time
	for i := range s.Lines {
		if j := sort.Search(len(marks), func(j int) bool { return marks[j].End > s.Lines[i].Offset }); j < len(marks) {
			at = max(at, marks[j].Time) // a clock that is set back reorders nothing
		}
		s.Lines[i].Time = at
	}
	return err
}
