package proc

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

// A segment may have a file of marks beside it, a line each: an offset, and when the bytes before it had been
// printed. Those behind the last mark go by the segment's modification time. So a program that prints
// all at once costs no second file.
const (
	// markEvery is the longest time of printing that shares a mark.
	markEvery = 100 * time.Millisecond
	// A segment has freeMarks and one more for each bytesPerMark of it, but no more than maxMarks. Where they run
	// out, times get coarser.
	freeMarks    = 1024
	bytesPerMark = 256
	maxMarks     = 1 << 15
	// fileClockLag is how far a file's modification time can be behind the write. The kernel takes that time from a
	// clock that advances once in each timer tick, which is at most 10 ms.
	fileClockLag = 10 * time.Millisecond
)

// marker is the state of the marks of a stream's open segment.
type marker struct {
	// first and last are the times of the writes since the last mark.
	first, last time.Time
	count       int64
}

// mark is called before each write to a segment.
func (o *output) mark(s *streamFiles, now time.Time) {
	m, start := &s.marker, s.starts[len(s.starts)-1]
	if s.end == start {
		*m = marker{first: now}
	}
	if now.Sub(m.first) >= markEvery && m.count < min(freeMarks+(s.end-start)/bytesPerMark, maxMarks) {
		o.storeMark(s.current(), Mark{s.end, m.last})
		m.first, m.count = now, m.count+1
	}
	m.last = now
}

// storeMark leaves out a mark that cannot be stored: its bytes then go by the next.
func (o *output) storeMark(segment outputfs.Segment, m Mark) {
	const block = 4096
	if o.room.take(block, 1) != nil {
		return
	}
	defer o.room.done(block, 1)
	segment.Times = true
	line := fmt.Appendf(nil, "%d %d\n", m.End, m.Time.UnixMilli())
	if o.pack != nil {
		_ = o.pack.Append(segment, line, m.Time)
		return
	}
	f, err := os.OpenFile(filepath.Join(o.dir, segment.Name()), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o640)
	if err == nil {
		_, _ = f.Write(line)
		f.Close()
	}
}

// Mark dates the bytes of a stream before End: they were printed by Time, on this machine's wall clock.
type Mark struct {
	End  int64
	Time time.Time
}

// Marks returns, in their order, the marks of the segments that have bytes from from on and before to.
func (l Logs) Marks(s Stream, from, to int64) ([]Mark, error) {
	segs, err := l.segments(s)
	var marks []Mark
	for _, seg := range segs {
		last := Mark{seg.end(), seg.Modified.Add(fileClockLag)}
		if last.End <= from || seg.Start >= to {
			continue
		}
		text := l.timesOf(seg)
		for line := range bytes.Lines(text[:bytes.LastIndexByte(text, '\n')+1]) {
			var end, milli int64
			if _, err := fmt.Sscan(string(line), &end, &milli); err == nil && end <= last.End {
				marks = append(marks, Mark{end, time.UnixMilli(milli)})
			}
		}
		marks = append(marks, last)
	}
	return marks, err
}

// timesOf returns the file of marks of a segment, or as much of it as can be read. Most segments have none.
func (l Logs) timesOf(segment OutputFile) []byte {
	times := segment.segment()
	times.Times = true
	file, err := l.open(times)
	if err != nil {
		return nil
	}
	defer file.Close()
	text, _ := io.ReadAll(io.NewSectionReader(file, 0, maxMarks*maxMarkLine))
	return text
}
