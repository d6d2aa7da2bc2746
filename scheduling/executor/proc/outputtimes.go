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

// Marks are the timestamps of output. A segment may have a file of marks, in which each line holds an offset and the
// time by which the preceding bytes were printed. The bytes after the last mark use the segment's modification time,
// so a program that prints everything at once needs no second file.
const (
	// markEvery is the resolution of output timestamps: the longest period of output that shares one timestamp.
	markEvery = 100 * time.Millisecond
	// A segment may have freeMarks timestamps, plus one for every bytesPerMark bytes of output, up to maxMarks. Beyond
	// that, its timestamps become less precise.
	freeMarks    = 1024
	bytesPerMark = 256
	maxMarks     = 1 << 15
	// fileClockLag is how far a file's modification time can be behind the write. The kernel takes that time from a
	// clock that advances once in each timer tick, which is at most 10 ms.
	fileClockLag = 10 * time.Millisecond
)

// marker tracks the timestamps (marks) of the segment that is being written.
type marker struct {
	// first and last are the times of the earliest and the latest write since the last stored timestamp.
	first, last time.Time
	count       int64
}

// mark stores a timestamp for the preceding output if one is due. It must be called before each write to a segment.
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

// storeMark appends m to a segment's timestamp file. It ignores failures, because the next timestamp covers the same bytes.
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

// Mark states that the bytes of a stream before the offset End were printed by Time, on this machine's wall clock.
type Mark struct {
	End  int64
	Time time.Time
}

// Marks returns, in order, the timestamps of all segments that overlap the byte range [from, to).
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

// timesOf returns the content of a segment's timestamp file, or as much as can be read. Most segments have no such file.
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
