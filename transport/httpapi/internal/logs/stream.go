package logs

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// streamSource provides streams that can be scanned, so that clients can select and search lines.
type streamSource interface {
	// Stream returns a stream of an attempt's output. An error wraps model.ErrNotFound if there is none.
	Stream(ref model.AttemptRef, stream string) (Stream, error)
}

// Stream is one stream of an attempt's output. It is not safe for concurrent use.
type Stream interface {
	// Size returns the offsets of the first byte that is still stored and of the end.
	Size() (first, end int64, err error)
	// Read reads from offset on, or from the first stored byte after it, whose offset it returns. It may read less than
	// len(buf) anywhere. It returns io.EOF if there is no such byte.
	Read(buf []byte, offset int64) (at int64, n int, err error)
	// Marks returns, in order, at least the marks that date the bytes from one offset to another.
	Marks(from, to int64) ([]Mark, error)
	// Close releases the files that Read has opened.
	Close()
}

// Mark says that the bytes of a stream before End had been printed by Time.
type Mark struct {
	End  int64
	Time model.Time
}

// selection narrows where the output begins. Its zero value selects everything.
type selection struct {
	// Lines is the number of lines before the end.
	Lines int64 `json:"lines,omitempty"`
	// Since is the time of the first line, by the clock of the attempt's node.
	Since model.Time `json:"since,omitzero"`
}

// scanner selects and searches lines where the output is stored, so that only the result crosses the network.
type scanner interface {
	// locate returns the offset at which a start and a selection together begin.
	locate(ctx context.Context, ref model.AttemptRef, start StreamStart, s selection) (int64, error)
	// search returns the matching lines of a part of a stream.
	search(ctx context.Context, ref model.AttemptRef, start StreamStart, p pattern) (matches, error)
}

// localScanner scans the output that this process can read.
type localScanner struct{ streamSource }

// open returns a stream, the offset at which a start begins, and the end.
func (l localScanner) open(ref model.AttemptRef, start StreamStart) (stream Stream, from, end int64, err error) {
	if stream, err = l.Stream(ref, start.Stream); err != nil {
		return nil, 0, 0, err
	}
	from, end, err = stream.Size()
	if start.Offset >= 0 {
		from = max(from, start.Offset)
	} else if start.Tail >= 0 {
		from = max(from, end-start.Tail)
	}
	return stream, from, end, err
}

func (l localScanner) locate(ctx context.Context, ref model.AttemptRef, start StreamStart, s selection) (int64, error) {
	stream, from, end, err := l.open(ref, start)
	if err != nil {
		return 0, err
	}
	defer stream.Close()
	if s.Since != 0 {
		from, err = firstSince(ctx, stream, from, end, s.Since)
	}
	if err == nil && s.Lines > 0 {
		from, err = lineBefore(ctx, stream, from, end, s.Lines)
	}
	return from, err
}

// firstSince returns the start of the first line, not before from, that was printed at or after a time.
func firstSince(ctx context.Context, stream Stream, from, end int64, since model.Time) (int64, error) {
	var marks []Mark
	err := limits.Do(ctx, func() (err error) {
		marks, err = stream.Marks(from, end)
		return err
	})
	offset := from
	for _, m := range marks {
		if m.Time >= since {
			break
		}
		offset = max(offset, m.End)
	}
	if err != nil || offset >= end {
		return offset, err
	}
	return lineBefore(ctx, stream, from, offset+1, 1)
}

// lineBefore returns the start of the last n lines before end, or from if there are fewer. It does not go back beyond a gap.
// The last line need not be complete.
func lineBefore(ctx context.Context, stream Stream, from, end, n int64) (int64, error) {
	buf := make([]byte, 64<<10)
	for to := end - 1; to > from; { // the break at the very end begins no line
		if err := ctx.Err(); err != nil {
			return 0, err
		}
		start := max(from, to-int64(len(buf)))
		block := buf[:to-start]
		var stored int64
		err := limits.Do(ctx, func() (err error) {
			stored, err = readBlock(stream, block, start)
			return err
		})
		if err != nil {
			return 0, err
		}
		if stored > start { // the search stops at a gap
			block, start, from = block[min(stored, to)-start:], stored, stored
		}
		for i := bytes.LastIndexByte(block, '\n'); i >= 0; i = bytes.LastIndexByte(block[:i], '\n') {
			if n--; n == 0 {
				return start + int64(i) + 1, nil
			}
		}
		to = start
	}
	return from, nil
}

// readBlock fills a block with the bytes from start on. It returns the offset after the last gap, or start if there is
// no gap.
func readBlock(stream Stream, block []byte, start int64) (stored int64, err error) {
	stored, end := start, start+int64(len(block))
	for offset := start; offset < end; {
		at, n, err := stream.Read(block[offset-start:], offset)
		switch {
		case errors.Is(err, io.EOF):
			return end, nil
		case err != nil:
			return 0, err
		case at == offset:
			offset += int64(n)
		default:
			stored, offset = at, at
		}
	}
	return stored, nil
}

// applySelection replaces the selection of a query with the offsets that it stands for. A stream that already has an
// offset is being resumed.
func (l *logQuery) applySelection(ctx context.Context, s scanner, ref model.AttemptRef) (err error) {
	if l.selection == (selection{}) {
		return nil
	}
	for i := 0; i < len(logStreams) && err == nil; i++ {
		if stream := logStreams[i]; l.offsets[i] < 0 && (l.stream == StreamBoth || l.stream == stream) {
			l.offsets[i], err = s.locate(ctx, ref, StreamStart{Stream: stream, Offset: -1, Tail: l.tail}, l.selection)
		}
	}
	return err
}
