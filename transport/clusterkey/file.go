package clusterkey

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

const (
	// DefaultPath is where the key file is looked for if nothing names another.
	DefaultPath = "/etc/rota/cluster.key"
	// PathVariable names the environment variable that names the file.
	PathVariable = "ROTA_KEY_FILE"
	// None in place of a path means that there is no key file.
	None = "none"

	linePrefix  = "rotakey_"
	secretSize  = 32
	maxFileSize = 64 << 10
	// maxKeys bounds the lines: one is in use, one is coming, one is going.
	maxKeys = 16
)

var (
	// ErrBadFile: the key file is there, and cannot be used as it is.
	ErrBadFile = errors.New("the key file cannot be used")
	// ErrExists: there is a key file already.
	ErrExists = errors.New("there is a key file already")
)

// letters writes secrets so that they survive being typed, and a program that changes the
// case of letters.
var letters = base32.StdEncoding.WithPadding(base32.NoPadding)

func encode(b []byte) string { return strings.ToLower(letters.EncodeToString(b)) }

func decode(text string) ([]byte, error) { return letters.DecodeString(strings.ToUpper(text)) }

// Path returns the file to read: the one that is given, else that of the environment, else
// [DefaultPath]; "" if that is [None]. named reports whether anything names it: such a file has to
// be there. Windows has no default, because any user can create that path there.
func Path(given string) (path string, named bool) {
	given = cmp.Or(given, os.Getenv(PathVariable))
	switch given {
	case "":
		if runtime.GOOS == "windows" {
			return "", false
		}
		return DefaultPath, false
	case None:
		return "", true
	}
	return given, true
}

// Load reads the file that [Path] returns. The ring is nil if there is none and none is named.
// The error wraps [ErrBadFile], and fs.ErrPermission if this user may not read it.
func Load(given string) (*Ring, error) {
	path, named := Path(given)
	if path == "" {
		return nil, nil
	}
	ring, err := read(path)
	if errors.Is(err, fs.ErrNotExist) && !named {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrBadFile, path, err)
	}
	return ring, nil
}

func read(path string) (*Ring, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, input.WithoutPath(err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, input.WithoutPath(err)
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("it is not a regular file, which each reload must be able to read again")
	}
	if info.Mode().Perm()&0o007 != 0 && runtime.GOOS != "windows" { // Windows has no mode bits
		return nil, fmt.Errorf("every user of this machine may use it (mode %04o), and would be an admin of the cluster: run chmod o= %s", info.Mode().Perm(), path)
	}
	if info.Size() > maxFileSize {
		return nil, fmt.Errorf("it has %d bytes, at most %d are read", info.Size(), maxFileSize)
	}
	text, err := io.ReadAll(io.LimitReader(f, maxFileSize))
	if err != nil {
		return nil, input.WithoutPath(err)
	}
	return Parse(text)
}

// Parse reads the text of a key file: one key a line; blank lines and those that begin with #
// are left out.
func Parse(text []byte) (*Ring, error) {
	text, err := input.Text(text)
	if err != nil {
		return nil, err
	}
	r := &Ring{}
	text = bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	for i, line := range strings.Split(string(text), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		secret, err := parseLine(line)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if len(r.keys) == maxKeys {
			return nil, fmt.Errorf("it has more than %d keys: delete those that no node uses any more", maxKeys)
		}
		k, err := derive(secret)
		if err != nil {
			return nil, err
		}
		r.keys = append(r.keys, k)
	}
	if len(r.keys) == 0 {
		return nil, errors.New(`it contains no key: copy it from another node, or create one with "rota keygen"`)
	}
	return r, nil
}

// parseLine never repeats the line: it may hold most of a key.
func parseLine(line string) ([]byte, error) {
	if len(line) < len(linePrefix) || !strings.EqualFold(line[:len(linePrefix)], linePrefix) {
		return nil, fmt.Errorf(`a key must begin with %s: copy the complete file, or create one with "rota keygen"`, linePrefix)
	}
	secret, err := decode(line[len(linePrefix):])
	if err != nil || len(secret) != secretSize {
		return nil, errors.New("the key is incomplete: copy the file again")
	}
	return secret, nil
}

// NewLine returns a new key as a line of the file.
func NewLine() string {
	secret := make([]byte, secretSize)
	_, _ = rand.Read(secret) // never fails
	return linePrefix + encode(secret) + "\n"
}

// Create writes a new key to a file that only its owner can read. A file that is there is left
// alone: the error then wraps [ErrExists].
func Create(path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%w: %s", ErrExists, path)
	}
	if err != nil {
		return err
	}
	_, err = f.WriteString(NewLine())
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(path)) // half a key would be taken for one
	}
	return nil
}
