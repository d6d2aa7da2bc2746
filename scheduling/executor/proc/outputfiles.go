package proc

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

// OutputFile is an output file that may be copied to other machines: a segment of a stream, or the timestamps (marks)
// of a segment. The file with the unmasked end of the output is never an OutputFile.
type OutputFile struct {
	Name   string
	Stream Stream
	// Start is the offset in the stream at which the segment begins.
	Start int64
	// Times is true if this file holds the segment's timestamps instead of its output.
	Times    bool
	Size     int64
	Modified time.Time
}

// end returns the offset in the stream at which a segment ends.
func (f OutputFile) end() int64 { return f.Start + f.Size }

func (f OutputFile) segment() outputfs.Segment {
	return outputfs.Segment{Stream: string(f.Stream), Start: f.Start, Times: f.Times}
}

// ParseOutputFile derives an OutputFile's fields from its file name. ok is false if name is not that of an output file.
func ParseOutputFile(name string) (f OutputFile, ok bool) {
	s, ok := outputfs.ParseSegment(name)
	return OutputFile{Name: name, Stream: Stream(s.Stream), Start: s.Start, Times: s.Times}, ok
}

// Files lists the output files by name, whether they are in a directory or combined in a single pack file. The list is
// empty if there is no output.
func (l Logs) Files() ([]OutputFile, error) {
	return l.list(func(OutputFile) bool { return true })
}

// list returns the output files that wanted accepts, from the combined pack file or else from the directory. A pack may
// replace the directory during the listing, so list checks for a pack again afterwards.
func (l Logs) list(wanted func(OutputFile) bool) (files []OutputFile, err error) {
	pack, err := outputfs.ReadPack(l.Dir)
	if pack == nil && err == nil {
		files, err = listDir(l.Dir, wanted)
		pack, _ = outputfs.ReadPack(l.Dir)
	}
	if pack != nil {
		return listPack(pack, wanted), nil
	}
	if err != nil {
		return nil, fmt.Errorf("read output: %w", err)
	}
	return files, nil
}

func listPack(pack *outputfs.Pack, wanted func(OutputFile) bool) (files []OutputFile) {
	for _, packed := range pack.Files {
		f, _ := ParseOutputFile(packed.Name())
		f.Size, f.Modified = int64(len(packed.Data)), packed.Modified
		if wanted(f) {
			files = append(files, f)
		}
	}
	slices.SortFunc(files, func(a, b OutputFile) int { return strings.Compare(a.Name, b.Name) })
	return files
}

func listDir(dir string, wanted func(OutputFile) bool) (files []OutputFile, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		f, ok := ParseOutputFile(e.Name())
		if !ok || !wanted(f) {
			continue
		}
		if info, err := e.Info(); err == nil { // an error means that rotation has just deleted the file
			f.Size, f.Modified = info.Size(), info.ModTime()
			files = append(files, f)
		}
	}
	return files, err
}

// openFile is an open output file. It stays readable if the output moves between a directory and a combined pack file.
type openFile interface {
	io.ReaderAt
	io.Closer
}

// packedFile is an openFile whose content has been read into memory from a combined pack file.
type packedFile struct{ *bytes.Reader }

func (packedFile) Close() error { return nil }

// open opens a file of the output. The error wraps fs.ErrNotExist if there is no such file.
func (l Logs) open(s outputfs.Segment) (openFile, error) {
	path := filepath.Join(l.Dir, s.Name())
	pack, err := outputfs.ReadPack(l.Dir)
	if pack == nil && err == nil {
		var file *os.File
		file, err = os.Open(path)
		if err == nil {
			return file, nil
		}
		pack, _ = outputfs.ReadPack(l.Dir) // a combined pack file may just have replaced the directory
	}
	if pack == nil {
		return nil, err
	}
	packed := pack.File(s)
	if packed == nil {
		return nil, &fs.PathError{Op: "open", Path: path, Err: fs.ErrNotExist}
	}
	return packedFile{bytes.NewReader(packed.Data)}, nil
}

// ReadFile reads from a file that Files has listed, at an offset within that file. It masks secrets as Read does. It
// reads less than len(buf) only at the end of the file. The error wraps fs.ErrNotExist if the file was removed.
func (l Logs) ReadFile(f OutputFile, offset int64, buf []byte) (int, error) {
	segment, ok := outputfs.ParseSegment(f.Name)
	if !ok {
		return 0, fmt.Errorf("read output: %q: %w", f.Name, fs.ErrNotExist)
	}
	file, err := l.open(segment)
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
