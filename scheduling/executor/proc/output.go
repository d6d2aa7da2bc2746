package proc

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

// Stream names a program's standard output or standard error.
type Stream string

const (
	Stdout Stream = "stdout"
	Stderr Stream = "stderr"
)

// segmentsPerAttempt is the number of files into which the output limit is divided. Rotation deletes one file at a time.
const segmentsPerAttempt = 8

// segmentName returns the name of the file that holds the bytes of a stream from start on.
func segmentName(s Stream, start int64) string {
	return outputfs.Segment{Stream: string(s), Start: start}.Name()
}

// output stores an attempt's output within its limit, and keeps the tail in memory. One lock guards both streams,
// because they share the tail and the limit.
type output struct {
	dir     string
	segment int64 // the size of a full segment in bytes
	limit   int64
	room    *room
	masking *masking // nil if the attempt has no secrets

	activity activity

	mu        sync.Mutex
	out, errs streamFiles
	// pack is the single file that holds all segments while the output is short. It is nil if they are separate files in dir.
	pack      *outputfs.Writer
	total     int64 // the number of bytes printed, after masking
	truncated bool
	err       error // once set, no more files are written, but the tail is still updated
	left      int64 // the number of bytes dropped for lack of disk space
	// unstored is the reason why output is missing, or nil. It is atomic because a write to a hung disk may hold mu.
	unstored atomic.Pointer[string]
}

// streamFiles tracks the files (segments) of one stream, oldest first. The last one is being written if s.room is not 0.
type streamFiles struct {
	name   Stream
	starts []int64
	f      *os.File // the open last segment; nil while all output is in the single pack file
	room   int64    // the number of bytes that still fit into the last segment
	end    int64    // the length of the stream so far
	marker marker
}

// current returns the last segment.
func (s *streamFiles) current() outputfs.Segment {
	return outputfs.Segment{Stream: string(s.name), Start: s.starts[len(s.starts)-1]}
}

func newOutput(dir string, limit int64, room *room) *output {
	o := &output{
		dir: dir, limit: limit, segment: limit / segmentsPerAttempt, room: room,
		out: streamFiles{name: Stdout}, errs: streamFiles{name: Stderr},
	}
	o.activity.begin(time.Now())
	return o
}

// write consumes all of p, even if it cannot be stored. It reports whether the attempt has printed more than its limit.
func (o *output) write(s *streamFiles, p []byte) (over bool) {
	o.activity.beginWrite()
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.masking == nil {
		o.keep(s, p)
	} else {
		o.masking.write(s.name, p, func(masked []byte) { o.keep(s, masked) })
	}
	return o.activity.endWrite(len(p), time.Now()) > o.limit
}

// keep adds output, whose secrets are already masked, to the in-memory tail and to the files.
func (o *output) keep(s *streamFiles, p []byte) {
	o.total += int64(len(p))
	o.activity.see(s.name, p)
	switch {
	case o.dir == "":
		o.truncated = true
	case o.err == nil:
		if n, err := o.store(s, p); err != nil {
			o.miss(s, int64(len(p)-n), err)
		}
	}
}

// miss skips n bytes of a stream that could not be stored. If the cause was a lack of disk space, later output is
// still stored at its correct offset. After any other error, no more files are written.
func (o *output) miss(s *streamFiles, n int64, err error) {
	o.truncated = true
	why := reasonFirst(err)
	o.unstored.CompareAndSwap(nil, &why)
	switch {
	case IsFull(err):
		o.room.refuse(err)
	case !errors.As(err, new(*noRoomError)):
		o.err = err
		o.closeFiles()
		return
	}
	o.endSegment(s)
	o.left += n
	s.end += n
}

// endSegment stops writing to a stream's last segment after a failure.
func (o *output) endSegment(s *streamFiles) {
	// An empty segment would count against the limit, and cause a segment with output to be removed.
	discard := s.room > 0 && s.current().Start == s.end
	if s.f != nil {
		s.f.Close() // the failure has been recorded already
		discard = discard && os.Remove(s.f.Name()) == nil
	}
	if discard {
		s.starts = s.starts[:len(s.starts)-1]
	}
	s.f, s.room = nil, 0
}

// store writes p to a stream's segments, starting new segments as needed, and returns the number of bytes stored.
func (o *output) store(s *streamFiles, p []byte) (stored int, err error) {
	for stored < len(p) {
		if s.room == 0 {
			if err := o.nextSegment(s); err != nil {
				return stored, err
			}
		}
		n, err := o.append(s, p[stored:][:min(int64(len(p)-stored), s.room)])
		s.room -= int64(n)
		s.end += int64(n)
		stored += n
		if err != nil {
			return stored, err
		}
	}
	return stored, nil
}

func (o *output) append(s *streamFiles, p []byte) (int, error) {
	if o.pack != nil && !o.pack.Fits(len(p)+maxMarkLine) {
		if err := o.unpack(); err != nil {
			return 0, err
		}
	}
	if err := o.room.take(int64(len(p)), 0); err != nil {
		return 0, err
	}
	defer o.room.done(int64(len(p)), 0)
	now := time.Now()
	o.mark(s, now)
	if o.pack == nil {
		return s.f.Write(p)
	}
	if err := o.pack.Append(s.current(), p, now); err != nil {
		return 0, err
	}
	return len(p), nil
}

// newInodes and newBytes are the space to reserve for a new output file: one inode and one block for the file, and for
// each of up to four new parent directories, which is the depth that older agents use.
const (
	newInodes = 5
	newBytes  = newInodes * 4096
)

// nextSegment starts a new segment. It deletes the oldest segment first if necessary, so that the limit is never exceeded.
func (o *output) nextSegment(s *streamFiles) error {
	if f := s.f; f != nil {
		s.f = nil
		if err := f.Close(); err != nil {
			return err
		}
	}
	if len(o.out.starts)+len(o.errs.starts) >= segmentsPerAttempt {
		if err := o.dropOldest(); err != nil {
			return err
		}
	}
	if err := o.room.take(newBytes, newInodes); err != nil {
		return err
	}
	defer o.room.done(newBytes, newInodes)
	if o.pack != nil {
		o.pack.Masked = o.masking != nil
	} else if err := o.createSegment(s); err != nil {
		return err
	}
	s.starts, s.room = append(s.starts, s.end), o.segment
	return nil
}

// createSegment creates the file of a stream's next segment, and the directory if it is missing.
func (o *output) createSegment(s *streamFiles) error {
	path := filepath.Join(o.dir, segmentName(s.name, s.end))
	f, err := createExclusive(path)
	if errors.Is(err, os.ErrNotExist) {
		err = os.MkdirAll(o.dir, 0o750)
		if err == nil {
			o.markMasked()
			f, err = createExclusive(path)
		}
	}
	s.f = f
	return err
}

func createExclusive(path string) (*os.File, error) {
	return os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o640)
}

// dropOldest deletes the oldest segment of the stream that has more segments. That stream has at least four, so the
// segment that is being written is never deleted.
func (o *output) dropOldest() error {
	if o.pack != nil { // a single segment cannot be deleted from the combined pack file
		if err := o.unpack(); err != nil {
			return err
		}
	}
	s := &o.out
	if len(o.errs.starts) > len(s.starts) {
		s = &o.errs
	}
	o.truncated = true
	o.activity.noteDropped()
	path := filepath.Join(o.dir, segmentName(s.name, s.starts[0]))
	_ = os.Remove(path + outputfs.TimesSuffix) // most segments have no timestamp file
	err := os.Remove(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	s.starts = s.starts[1:]
	return nil
}

func (o *output) closeFiles() {
	var err error
	if o.pack != nil {
		err = o.pack.Close()
	}
	for _, s := range []*streamFiles{&o.out, &o.errs} {
		if s.f != nil {
			err = cmp.Or(err, s.f.Close())
			s.f = nil
		}
	}
	if err != nil && o.err == nil { // some file systems report a full disk only on close
		o.err, o.truncated = err, true
	}
}

// finishMasking stores the bytes that masking has held back, and saves the unmasked end of stdout if later tasks need it.
func (o *output) finishMasking() {
	for _, s := range []*streamFiles{&o.out, &o.errs} {
		o.masking.flush(s.name, func(masked []byte) { o.keep(s, masked) })
	}
	if err := o.masking.storeExact(o.dir); err != nil && o.err == nil {
		o.err = err
	}
}

// finish closes the files, and sets the fields of r that describe the output.
func (o *output) finish(r *Result) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.masking != nil {
		o.finishMasking()
	}
	o.closeFiles()
	r.Tail, r.OutputBytes, r.Truncated = o.activity.tail, o.total, o.truncated
	if r.Outcome != model.AttemptSucceeded {
		r.ErrorTail = o.activity.errorTail
	}
	switch why := o.unstored.Load(); {
	case o.err != nil:
		r.OutputError = reasonFirst(o.err)
	case why != nil:
		r.OutputError = fmt.Sprintf("%s (%d bytes are missing)", *why, o.left)
	}
}

// reasonFirst formats a file error with the cause first, so that a long path does not hide it.
func reasonFirst(err error) string {
	var of *os.PathError
	if errors.As(err, &of) {
		return fmt.Sprintf("%v: %s %q", of.Err, of.Op, of.Path)
	}
	return err.Error()
}
