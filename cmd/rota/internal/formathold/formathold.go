// Package formathold reads and writes the file with which an operator keeps a node from announcing a newer log format.
//
// The file lies in the data directory and contains the number of a format. Older versions of rota ignore it, so it can
// be written before an upgrade, and it does not keep an older version from starting again. The functions of this
// package may be called concurrently.
package formathold

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/input"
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

// Read returns the held format, or 0 if there is no hold. An error wraps [ErrUnusable].
func Read(dataDir string) (int, error) {
	path := Path(dataDir)
	content, err := input.ReadFile(path, maxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("%w: %w", ErrUnusable, err)
	}
	text := strings.TrimSpace(string(input.Decode(content)))
	format, err := strconv.Atoi(text)
	if err != nil || format <= 0 {
		return 0, fmt.Errorf("%w: %s contains %q: write the log format that \"rota settings\" shows into it, "+
			"or remove it with \"rota upgrade release\"", ErrUnusable, path, text)
	}
	return format, nil
}

// Write holds the node at a format. The file is readable by all, because the agent may run as another user.
func Write(dataDir string, format int) error {
	err := atomicfile.WriteFunc(Path(dataDir), atomicfile.Options{Perm: 0o600}, func(f *os.File) error {
		_, err := fmt.Fprintln(f, format)
		return errors.Join(err, f.Chmod(0o644))
	})
	if err != nil {
		return fmt.Errorf("writing %s: %w", Path(dataDir), err)
	}
	return nil
}

// Remove releases the hold, and reports whether there was one.
func Remove(dataDir string) (bool, error) {
	err := os.Remove(Path(dataDir))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}
