// Package formathold reads and writes the file with which an operator keeps a node from announcing a newer log format.
//
// The file is in the data directory and contains the number of the held format. From log format 12 on, the agent also
// records in it which format its data has, so that an older program refuses a reload or a start. The two facts share a
// file because version 0.6.0 checks no other one: it refuses any text but a number, and quotes that text. The functions
// of this package may be called concurrently.
package formathold

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// FileName is the name of the file in the data directory.
const FileName = "format-hold"

// maxBytes bounds how much of the file is read.
const maxBytes = 64

// ErrUnusable means that the file exists, but cannot be read or contains no format. Callers must not treat this as the
// absence of a hold, because raising the format cannot be undone.
var ErrUnusable = errors.New("the format hold cannot be used")

// Path returns the path of the file in a data directory.
func Path(dataDir string) string { return filepath.Join(dataDir, FileName) }

// firstRecorded is the first format that [Record] writes. The programs of older formats cannot read the record.
const firstRecorded = 12

// recordText follows the held format, if there is one. Together they must fit into maxBytes.
const recordText = "keep this file: log format %d needs a newer version of rota"

// content is the parsed file. A format is 0 if the file does not name it.
type content struct{ held, data int }

func read(dataDir string) (c content, err error) {
	path := Path(dataDir)
	raw, err := input.ReadFile(path, maxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	if err != nil {
		return c, fmt.Errorf("%w: %w", ErrUnusable, err)
	}
	text := strings.TrimSpace(string(input.Decode(raw)))
	record := strings.TrimLeft(text, "0123456789")
	c.held, _ = strconv.Atoi(strings.TrimSuffix(text, record)) // 0 without a number
	if record != "" {
		_, err = fmt.Sscanf(strings.TrimSpace(record), recordText, &c.data)
	}
	if err != nil || c == (content{}) {
		return content{}, fmt.Errorf("%w: %s contains %q: write the log format that \"rota settings\" shows into it, "+
			"or remove it with \"rota upgrade release\"", ErrUnusable, path, text)
	}
	return c, nil
}

// write replaces the file. It is readable by all, because the agent may run as another user.
func (c content) write(dataDir string) error {
	var lines []string
	if c.held != 0 {
		lines = append(lines, strconv.Itoa(c.held))
	}
	if c.data != 0 {
		lines = append(lines, fmt.Sprintf(recordText, c.data))
	}
	err := atomicfile.WriteFunc(Path(dataDir), atomicfile.Options{Perm: 0o600}, func(f *os.File) error {
		_, err := fmt.Fprintln(f, strings.Join(lines, "\n"))
		return errors.Join(err, f.Chmod(0o644))
	})
	if err != nil {
		return fmt.Errorf("writing %s: %w", Path(dataDir), err)
	}
	return nil
}

// Read returns the held format, or 0 if there is no hold. An error wraps [ErrUnusable].
func Read(dataDir string) (int, error) {
	c, err := read(dataDir)
	return c.held, err
}

// Check returns an error if a program whose newest log format is known cannot use the data directory. The error wraps
// [ErrUnusable] or [model.ErrNewerFormat].
func Check(dataDir string, known int) error {
	c, err := read(dataDir)
	return cmp.Or(err, model.CheckKnownFormat(c.data, known))
}

// Record notes that the data has reached a format. It leaves an unusable file unchanged, which stops every program anyway.
func Record(dataDir string, format int) error {
	if c, err := read(dataDir); err == nil && format >= firstRecorded && format > c.data {
		return content{c.held, format}.write(dataDir)
	}
	return nil
}

// Write holds the node at a format.
func Write(dataDir string, format int) error {
	c, _ := read(dataDir) // an unusable file is replaced
	return content{format, c.data}.write(dataDir)
}

// Remove releases the hold, and reports whether there was one.
func Remove(dataDir string) (bool, error) {
	if c, _ := read(dataDir); c.data != 0 { // an unusable file is removed
		return c.held != 0, content{data: c.data}.write(dataDir)
	}
	err := os.Remove(Path(dataDir))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}
