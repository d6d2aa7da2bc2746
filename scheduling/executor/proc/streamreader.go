package proc

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
)

// StreamReader reads large parts of one stream efficiently. Unlike Logs.Read, it keeps its segment open and fills the
// caller's buffer. It is not safe for concurrent use.
type StreamReader struct {
	logs   Logs
	stream Stream
	file   openFile
	// open describes the segment that is currently open in r.file, including its size when it was opened.
	open OutputFile
}

// Reader returns a reader of a stream. The caller must close it.
func (l Logs) Reader(s Stream) *StreamReader { return &StreamReader{logs: l, stream: s} }

// Read reads from one segment, starting at offset or, if that byte was dropped, at the next stored byte. It returns
// the offset at which the data begins, or io.EOF if nothing is stored at or after offset.
func (r *StreamReader) Read(buf []byte, offset int64) (at int64, n int, err error) {
	if err := r.seek(offset); err != nil {
		return 0, 0, err
	}
	return r.readOpen(buf, offset)
}

// chunk is like Read, but allocates a buffer of at most limit bytes.
func (r *StreamReader) chunk(offset int64, limit int) (Chunk, error) {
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

// readOpen is like Read, but reads only from the segment that is already open.
func (r *StreamReader) readOpen(buf []byte, offset int64) (at int64, n int, err error) {
	at = max(offset, r.open.Start)
	n, err = r.file.ReadAt(buf[:min(int64(len(buf)), r.open.end()-at)], at-r.open.Start)
	if n == 0 {
		return 0, 0, fmt.Errorf("read output: %w", err)
	}
	if err = nil; r.logs.overlay != nil {
		_, err = r.logs.overwrite(r.stream, Chunk{Offset: at, Data: buf[:n]})
	}
	return at, n, err
}

// seek opens the first segment that has a byte at or after offset, unless it is already open.
func (r *StreamReader) seek(offset int64) error {
	if r.file != nil && offset >= r.open.Start && offset < r.open.end() {
		return nil
	}
	r.Close()
	for range maxLogRaces {
		segments, err := r.logs.segments(r.stream)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(segments, func(s OutputFile) bool { return offset < s.end() })
		if i < 0 {
			return io.EOF
		}
		r.open = segments[i]
		r.file, err = r.logs.open(r.open.segment())
		if !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return fmt.Errorf("read output %s: rotated faster than it can be read", r.logs.Dir)
}

// Close closes the open segment.
func (r *StreamReader) Close() {
	if r.file != nil {
		r.file.Close()
		r.file = nil
	}
}
