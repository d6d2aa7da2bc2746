package jobspec

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Limits of the input to one call.
const (
	// MaxFileBytes is the maximum size of a named file that ReadFiles reads.
	MaxFileBytes = 1 << 20
	// MaxSourceBytes is the maximum size of standard input, of a *.json file, and of any one Source that is passed to
	// Decode. It is larger because such a source may combine several files.
	MaxSourceBytes = 4 << 20
	// MaxTotalBytes is the maximum total size of the sources of one call.
	MaxTotalBytes = 32 << 20
	// MaxFiles is the largest number of files in one call.
	MaxFiles = 1000
)

// StdinName is the Name of the Source that was read from standard input.
const StdinName = "<stdin>"

// fileSuffix marks the files of a folder that are job files.
const fileSuffix = ".hcl"

// Source is the text of one file. Name identifies it in diagnostics.
type Source struct {
	Name  string
	Bytes []byte
}

// partSuffix follows the name of a file in the Name of one of its parts, and precedes the number of a line.
const partSuffix = " (after line "

// File returns the name of the file that the source is, or is a part of.
func (s Source) File() string {
	if file, line, found := strings.CutLast(s.Name, partSuffix); found && strings.HasSuffix(line, ")") {
		return file
	}
	return s.Name
}

// NewSource returns the source for the content of a file, which may be UTF-16 or begin with a byte order mark.
func NewSource(name string, content []byte) Source {
	return Source{Name: name, Bytes: input.Decode(content)}
}

// ReadFiles reads job files in the order of paths. A path is a file, a directory, or "-" for standard input, which may
// appear once. A directory stands for the *.hcl files directly in it, sorted by name, except hidden files. Errors wrap
// model.ErrTooLarge, ErrTooManyFiles, ErrNoFiles or an error of the file system.
func ReadFiles(paths []string, stdin io.Reader) ([]Source, error) {
	return readFiles(paths, stdin, false)
}

// PartMark is a line that begins each part of a large export. A file that begins with it may have MaxTotalBytes.
const PartMark = "# rota export: the following part is read like a file of its own\n"

// ReadParts is like ReadFiles, but returns a Source for each part of a file that begins with PartMark.
func ReadParts(paths []string, stdin io.Reader) ([]Source, error) {
	files, err := readFiles(paths, stdin, true)
	var sources []Source
	for _, file := range files {
		sources = append(sources, partsOf(file)...)
		if len(sources) > MaxFiles {
			return nil, fmt.Errorf("%w, including the parts of %s: use at most %d in one call", ErrTooManyFiles, file.Name, MaxFiles)
		}
	}
	return sources, err
}

// beginsPart reports whether a text begins with PartMark, which may end with CRLF.
func beginsPart(text []byte) bool { return bytes.HasPrefix(text, []byte(strings.TrimSpace(PartMark))) }

// partsOf splits a file at each PartMark. It stops after MaxFiles parts. The lines of a part count from its mark.
func partsOf(file Source) (parts []Source) {
	if !beginsPart(file.Bytes) {
		return []Source{file}
	}
	number, start, end := 0, 0, 0
	for line := range bytes.Lines(file.Bytes) {
		number++
		end += len(line)
		switch {
		case !beginsPart(line):
			parts[len(parts)-1].Bytes = file.Bytes[start:end]
		case len(parts) > MaxFiles:
			return parts
		default:
			parts, start = append(parts, Source{Name: fmt.Sprintf("%s%s%d)", file.Name, partSuffix, number)}), end
		}
	}
	return parts
}

func readFiles(paths []string, stdin io.Reader, inParts bool) ([]Source, error) {
	files, err := expand(paths)
	if err != nil {
		return nil, err
	}
	sources := make([]Source, 0, len(files))
	total, stdinRead := 0, false
	for _, file := range files {
		if file == "-" && stdinRead {
			return nil, errors.New("- is given twice, but standard input can be read only once")
		}
		stdinRead = stdinRead || file == "-"
		src, err := readFile(file, stdin, inParts)
		if err != nil {
			return nil, err
		}
		if total += len(src.Bytes); total > MaxTotalBytes {
			return nil, fmt.Errorf("the job files together are %w: use at most %d bytes in one call", model.ErrTooLarge, MaxTotalBytes)
		}
		sources = append(sources, src)
	}
	return sources, nil
}

// expand puts the files of folders in place of the folders.
func expand(paths []string) ([]string, error) {
	var files []string
	for _, path := range paths {
		inside, err := expandOne(path)
		if err != nil {
			return nil, err
		}
		files = append(files, inside...)
		if len(files) > MaxFiles {
			return nil, fmt.Errorf("%w: use at most %d in one call", ErrTooManyFiles, MaxFiles)
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%w are given: name files, a directory, or - for standard input", ErrNoFiles)
	}
	return files, nil
}

func expandOne(path string) ([]string, error) {
	if path == "-" {
		return []string{path}, nil
	}
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("job file: %w", err)
	}
	if !info.IsDir() {
		return []string{path}, nil
	}
	entries, err := os.ReadDir(path) // sorted by name
	if err != nil {
		return nil, fmt.Errorf("directory of job files: %w", err)
	}
	var files []string
	for _, e := range entries {
		name := e.Name()
		if e.IsDir() || strings.HasPrefix(name, ".") || !strings.HasSuffix(name, fileSuffix) {
			continue
		}
		files = append(files, filepath.Join(path, name))
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%w in the directory %s: it has no file named *%s, and only --recursive reads subdirectories", ErrNoFiles, path, fileSuffix)
	}
	return files, nil
}

func readFile(path string, stdin io.Reader, inParts bool) (Source, error) {
	if path == "-" {
		return readBounded(StdinName, stdin, MaxSourceBytes, inParts)
	}
	f, err := os.Open(path)
	if err != nil {
		return Source{}, fmt.Errorf("job file: %w", err)
	}
	defer f.Close() //nolint:errcheck // only read from
	if strings.HasSuffix(path, ".json") {
		return readBounded(path, f, MaxSourceBytes, inParts)
	}
	return readBounded(path, f, MaxFileBytes, inParts)
}

func readBounded(name string, r io.Reader, limit int, inParts bool) (Source, error) {
	text, err := io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if err == nil && inParts && len(text) > limit && beginsPart(input.Decode(text[:2*len(PartMark)+2])) {
		return readBounded(name, io.MultiReader(bytes.NewReader(text), r), MaxTotalBytes, false)
	}
	if err != nil {
		return Source{}, fmt.Errorf("job file %s: %w", name, err)
	}
	if len(text) > limit {
		return Source{}, fmt.Errorf("job file %s is %w: use at most %d bytes, or several files", name, model.ErrTooLarge, limit)
	}
	return NewSource(name, text), nil
}
