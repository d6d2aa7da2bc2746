package proc

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// OutputFile is a file of an output directory that may leave the node: a segment of a stream, or the times of a segment.
// The file with the unmasked end of the output is not one of them.
type OutputFile struct {
	Name   string
	Stream Stream
	// Start is the offset in the stream at which the segment begins.
	Start int64
	// Times is true for the file with the times of the segment.
	Times    bool
	Size     int64
	Modified time.Time
}

// end returns the offset in the stream at which a segment ends.
func (f OutputFile) end() int64 { return f.Start + f.Size }

// ParseOutputFile returns the fields that follow from a file's name. ok is false for any other file.
func ParseOutputFile(name string) (f OutputFile, ok bool) {
	segment, times := strings.CutSuffix(name, marksSuffix)
	f.Name, f.Times = name, times
	f.Stream, f.Start, ok = parseSegment(segment)
	return f, ok
}

// Files lists the files of the output, ordered by name. The list is empty if the directory does not exist.
func (l Logs) Files() ([]OutputFile, error) {
	return l.list(func(OutputFile) bool { return true })
}

func (l Logs) list(wanted func(OutputFile) bool) ([]OutputFile, error) {
	entries, err := os.ReadDir(l.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read output: %w", err)
	}
	var files []OutputFile
	for _, e := range entries {
		f, ok := ParseOutputFile(e.Name())
		if !ok || !wanted(f) {
			continue
		}
		if info, err := e.Info(); err == nil { // otherwise it has just been rotated away
			f.Size, f.Modified = info.Size(), info.ModTime()
			files = append(files, f)
		}
	}
	return files, nil
}

// ReadFile reads from a file that Files has listed, at an offset within that file. It masks secrets as Read does. It
// reads less than len(buf) only at the end of the file. The error wraps fs.ErrNotExist if the file was removed.
func (l Logs) ReadFile(f OutputFile, offset int64, buf []byte) (int, error) {
	file, err := os.Open(filepath.Join(l.Dir, f.Name))
	if err != nil {
		return 0, fmt.Errorf("read output: %w", err)
	}
	defer file.Close()
	n, err := file.ReadAt(buf, offset)
	if err != nil && !errors.Is(err, io.EOF) {
		return 0, fmt.Errorf("read output: %w", err)
	}
	if l.overlay == nil || f.Times || n == 0 {
		return n, nil
	}
	_, err = l.overwrite(f.Stream, Chunk{Offset: f.Start + offset, Data: buf[:n]})
	return n, err
}
