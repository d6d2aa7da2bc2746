// Package machine reads the input of an import from the file system: either the files that a user names, or all
// crontabs and timers of a machine together with its name and time zone. It changes nothing and starts no programs.
package machine

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/rota-scheduler/rota/scheduling/importer/crontab"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// Bounds of what one Machine reads.
const (
	maxBytes = 64 << 20
	maxLinks = 40 // on the way to one file
)

// Machine is the file system of a machine. It is for one goroutine at a time.
type Machine struct {
	// Root is where the tree of another machine is. Empty means this machine.
	Root string
	read int // bytes so far
}

// local returns where a path of the machine is here. Symbolic links stay within the root.
func (m *Machine) local(name string) string {
	if m.Root == "" {
		return name
	}
	done, todo := "/", strings.Split(name, "/")
	for links := 0; len(todo) > 0; {
		next := path.Join(done, todo[0])
		todo = todo[1:]
		target, err := os.Readlink(filepath.Join(m.Root, next))
		if err != nil {
			done = next
			continue
		}
		if links++; links > maxLinks {
			return "" // which no file has
		}
		if todo = append(strings.Split(target, "/"), todo...); path.IsAbs(target) {
			done = "/"
		}
	}
	return filepath.Join(m.Root, done)
}

// readFrom reads a file from a stream.
func (m *Machine) readFrom(name string, r io.Reader) (draft.File, error) {
	text, err := io.ReadAll(io.LimitReader(r, int64(maxBytes-m.read)+1))
	if m.read += len(text); err == nil && m.read > maxBytes {
		err = fmt.Errorf("%s: the files are larger than %d MiB in total: import fewer files at a time, or dump only the tables of jobs and executors from a database", name, maxBytes>>20)
	}
	return draft.File{Name: name, Text: string(text)}, err
}

func (m *Machine) file(name string) (draft.File, error) {
	f, err := os.Open(m.local(name))
	if err != nil {
		return draft.File{}, err
	}
	defer f.Close() //nolint:errcheck // only read from
	return m.readFrom(name, f)
}

// names returns the paths of the files in a folder, sorted, without hidden ones. A missing folder has none.
func (m *Machine) names(dir string) (names []string, err error) {
	entries, err := os.ReadDir(m.local(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".") && (e.Type().IsRegular() || e.Type() == fs.ModeSymlink) {
			names = append(names, path.Join(dir, e.Name()))
		}
	}
	return names, err
}

func (m *Machine) exists(name string) bool {
	_, err := os.Stat(m.local(name))
	return err == nil
}

// Name returns the host name, which is an agent's name unless that is set, or "" if it is not known.
func (m *Machine) Name() string {
	if m.Root == "" {
		name, _ := os.Hostname() // empty with an error
		return name
	}
	file, _ := m.file("/etc/hostname") // the same
	return strings.TrimSpace(file.Text)
}

// Timezone returns the zone of the machine's services, or "" if it is not known. $TZ of a login is not theirs.
func (m *Machine) Timezone() string {
	target, _ := os.Readlink(filepath.Join(m.local("/etc"), "localtime")) // empty with an error
	_, linked, _ := strings.Cut(target, "zoneinfo/")
	file, _ := m.file("/etc/timezone")
	for _, zone := range []string{strings.TrimPrefix(linked, "posix/"), strings.TrimSpace(file.Text)} {
		if _, err := cron.LoadZone(zone); zone != "" && err == nil {
			return zone
		}
	}
	if m.Root == "" && runtime.GOOS == "linux" && !m.exists("/etc/localtime") {
		return "UTC"
	}
	return ""
}

// Cron returns which program reads the machine's crontabs, or "" if it is not known.
func (m *Machine) Cron() string {
	switch {
	case m.exists("/usr/sbin/crond"), m.exists("/etc/redhat-release"):
		return crontab.Cronie
	case m.exists("/usr/sbin/cron"), m.exists("/etc/debian_version"):
		return crontab.Debian
	}
	return ""
}
