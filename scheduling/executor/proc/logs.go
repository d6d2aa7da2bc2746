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
	// maxLogRaces is how often a read starts over because the segment it chose
	// was rotated away under it.
	maxLogRaces = 16
)

// Chunk is a piece of a stream. Offset counts from the first byte that the
// program ever printed there, so that a jump shows what was dropped.
type Chunk struct {
	Offset int64  `json:"offset"`
	Data   []byte `json:"data"`
}

// Logs reads the stored output of one attempt, from any process of the host,
// while it is written or after. Safe for concurrent use.
type Logs struct {
	Dir string `json:"dir"`

	overlay *overlay // set by Masked
}

// OpenLogs returns the logs of an attempt's OutputDir. The directory need not exist: short output may be in a pack (see
// [PackSuffix]), and an attempt that has printed nothing has neither.
func OpenLogs(dir string) Logs { return Logs{Dir: dir} }

// segments lists a stream's files in the order of the stream. It omits empty files: a file is created before its first
// write, which a full disk can refuse.
func (l Logs) segments(s Stream) ([]OutputFile, error) {
	files, err := l.list(func(f OutputFile) bool { return f.Stream == s && !f.Times })
	files = slices.DeleteFunc(files, func(f OutputFile) bool { return f.Size == 0 })
	slices.SortFunc(files, func(a, b OutputFile) int { return cmp.Compare(a.Start, b.Start) })
	return files, err
}

// Size returns the offsets of the first byte that is still stored and of the
// end. Both are 0 where nothing was printed.
func (l Logs) Size(s Stream) (first, end int64, err error) {
	segs, err := l.segments(s)
	if err != nil || len(segs) == 0 {
		return 0, 0, err
	}
	return segs[0].Start, segs[len(segs)-1].end(), nil
}

// Read returns at most limit bytes from offset on, or from the first stored
// byte behind it where those are gone. io.EOF means that there is nothing at or
// behind offset, perhaps not yet. One call reads from one segment.
func (l Logs) Read(s Stream, offset int64, limit int) (Chunk, error) {
	if offset < 0 || limit <= 0 {
		return Chunk{}, fmt.Errorf("%w: read of %d bytes at %d", ErrInvalid, limit, offset)
	}
	r := l.Reader(s)
	defer r.Close()
	if err := r.seek(offset); err != nil {
		return Chunk{}, err
	}
	buf := make([]byte, min(int64(limit), r.open.end()-max(offset, r.open.Start)))
	at, n, err := r.readOpen(buf, offset)
	if err != nil {
		return Chunk{}, err
	}
	return Chunk{Offset: at, Data: buf[:n]}, nil
}

// Range is Read across segments, up to a gap. At the end of the stream the chunk is empty.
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

// Tail returns the last n bytes of a stream, fewer where fewer are stored, and
// an empty chunk where nothing is.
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
		if c.Offset != out.Offset+int64(len(out.Data)) { // rotated meanwhile
			out = Chunk{Offset: c.Offset}
		}
		out.Data = append(out.Data, c.Data...)
	}
	return out, nil
}

// Follow hands a stream from offset on to emit as it grows, looking every
// 100 ms. It returns nil once ended has said true and everything printed before
// that was emitted, the error of emit, or the error of the context.
func (l Logs) Follow(ctx context.Context, s Stream, offset int64, ended func() bool, emit func(Chunk) error) error {
	tick := time.NewTicker(followEvery)
	defer tick.Stop()
	for {
		last := ended() // asked first: nothing is printed after it
		next, err := l.emitAll(ctx, s, offset, emit)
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

func (l Logs) emitAll(ctx context.Context, s Stream, offset int64, emit func(Chunk) error) (int64, error) {
	for {
		if err := ctx.Err(); err != nil {
			return offset, err
		}
		c, err := l.Read(s, offset, followBytes)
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
