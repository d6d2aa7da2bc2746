package proc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

const (
	followEvery = 100 * time.Millisecond
	followBytes = 32 << 10
	// maxLogRaces limits how often a read is tried when log rotation keeps deleting the file before it can be opened.
	maxLogRaces = 16
)

// Chunk is a part of an output stream. Offset counts from the first byte that the program wrote to the stream, so a
// gap between chunks shows that output was dropped.
type Chunk struct {
	Offset int64  `json:"offset"`
	Data   []byte `json:"data"`
}

// Logs reads the stored output of one attempt. Any process on the host may use it, during or after the attempt. It is
// safe for concurrent use.
type Logs struct {
	Dir string `json:"dir"`

	overlay *overlay // masks secrets while reading; nil unless set by Masked
}

// OpenLogs returns a reader for the output in an attempt's OutputDir. The directory need not exist: short output may be
// in a single file beside it (see [PackSuffix]), and an attempt that has printed nothing has no files at all.
func OpenLogs(dir string) Logs { return Logs{Dir: dir} }

// segments lists a stream's files in the order of the stream. It omits empty files: a file is created before its first
// write, which a full disk can refuse.
func (l Logs) segments(s Stream) ([]OutputFile, error) {
	files, err := l.list(func(f OutputFile) bool { return f.Stream == s && !f.Times })
	files = slices.DeleteFunc(files, func(f OutputFile) bool { return f.Size == 0 })
	slices.SortFunc(files, func(a, b OutputFile) int { return cmp.Compare(a.Start, b.Start) })
	return files, err
}

// Size returns the offsets of the first stored byte and of the end of a stream. Both are 0 if nothing is stored.
func (l Logs) Size(s Stream) (first, end int64, err error) {
	segs, err := l.segments(s)
	if err != nil || len(segs) == 0 {
		return 0, 0, err
	}
	return segs[0].Start, segs[len(segs)-1].end(), nil
}

// Read returns at most limit bytes from one segment, starting at offset or, if that byte was dropped, at the next
// stored byte. It returns io.EOF if nothing is stored at or after offset yet.
func (l Logs) Read(s Stream, offset int64, limit int) (Chunk, error) {
	if offset < 0 || limit <= 0 {
		return Chunk{}, fmt.Errorf("%w: read of %d bytes at %d", ErrInvalid, limit, offset)
	}
	r := l.Reader(s)
	defer r.Close()
	return r.chunk(offset, limit)
}

// Range is like Read, but continues across segments until it reaches a gap. At the end of the stream, the chunk is empty.
func (l Logs) Range(s Stream, offset int64, limit int) (Chunk, error) {
	out := Chunk{Offset: offset}
	for len(out.Data) < limit {
		next := out.Offset + int64(len(out.Data))
		switch c, err := l.Read(s, next, limit-len(out.Data)); {
		case errors.Is(err, io.EOF):
			return out, nil
		case err != nil:
			return Chunk{}, err
		case len(out.Data) == 0:
			out = c
		case c.Offset != next:
			return out, nil
		default:
			out.Data = append(out.Data, c.Data...)
		}
	}
	return out, nil
}

// Tail returns the last n stored bytes of a stream, or all stored bytes if there are fewer.
func (l Logs) Tail(s Stream, n int) (Chunk, error) {
	first, end, err := l.Size(s)
	if err != nil {
		return Chunk{}, err
	}
	out := Chunk{Offset: max(first, end-int64(n))}
	for len(out.Data) < n {
		c, err := l.Read(s, out.Offset+int64(len(out.Data)), n-len(out.Data))
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		if err != nil {
			return Chunk{}, err
		}
		if c.Offset != out.Offset+int64(len(out.Data)) { // the expected bytes were deleted by rotation during the read
			out = Chunk{Offset: c.Offset}
		}
		out.Data = append(out.Data, c.Data...)
	}
	return out, nil
}

// Follow passes a stream to emit from offset on, and polls for new output every 100 ms. It returns nil once ended has
// returned true and all output has been emitted. It returns an error if a read or emit fails, or ctx ends. Each read
// is passed to throttle, which runs it or returns an error.
func (l Logs) Follow(ctx context.Context, s Stream, offset int64, ended func() bool, throttle Throttle, emit func(Chunk) error) error {
	tick := time.NewTicker(followEvery)
	defer tick.Stop()
	for {
		last := ended() // check before reading, so that the last read includes all output
		next, err := l.emitAll(ctx, s, offset, throttle, emit)
		if err != nil || last {
			return err
		}
		offset = next
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-tick.C:
		}
	}
}

// Throttle runs a read when the process has capacity for it.
type Throttle func(ctx context.Context, read func() error) error

// Unthrottled is the Throttle that runs each read at once.
func Unthrottled(_ context.Context, read func() error) error { return read() }

func (l Logs) emitAll(ctx context.Context, s Stream, offset int64, throttle Throttle, emit func(Chunk) error) (int64, error) {
	r := l.Reader(s)
	defer r.Close()
	for {
		if err := ctx.Err(); err != nil {
			return offset, err
		}
		var c Chunk
		err := throttle(ctx, func() (err error) {
			c, err = r.chunk(offset, followBytes)
			return err
		})
		if errors.Is(err, io.EOF) {
			return offset, nil
		}
		if err != nil {
			return offset, err
		}
		if err := emit(c); err != nil {
			return offset, err
		}
		offset = c.Offset + int64(len(c.Data))
	}
}
