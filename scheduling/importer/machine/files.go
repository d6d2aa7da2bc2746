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
	"slices"

	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/crontab"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// Files reads the files of a format that a user names. A folder stands for the files in it, and "-" for stdin.
// A timer or path unit brings its drop-ins and its service.
func (m *Machine) Files(format string, paths []string, stdin io.Reader) (files []draft.File, err error) {
	for _, name := range paths {
		name = filepath.ToSlash(name) // the importers split names at slashes
		var more []draft.File
		switch info, statErr := os.Stat(m.local(name)); {
		case name == "-":
			more = make([]draft.File, 1)
			more[0], err = m.readFrom(jobspec.StdinName, stdin)
		case statErr == nil && info.IsDir():
			more, err = m.folder(format, name)
		default:
			more, err = m.named(format, name)
		}
		if err != nil {
			return nil, err
		}
		files = append(files, more...)
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(files, func(f draft.File) bool {
		twice := seen[f.Name]
		seen[f.Name] = true
		return twice
	}), nil
}

func (m *Machine) folder(format, dir string) (files []draft.File, err error) {
	names, err := m.names(dir)
	for _, name := range names {
		if format == importer.Systemd && !isTrigger(name) {
			continue
		}
		more, err := m.named(format, name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // a link to nothing runs nothing
			return nil, err
		}
		files = append(files, more...)
	}
	return files, err
}

func (m *Machine) named(format, name string) ([]draft.File, error) {
	if format == importer.Systemd && isTrigger(name) {
		dirs := []string{path.Dir(name)}
		if abs, err := filepath.Abs(dirs[0]); err == nil && slices.Contains(unitFolders, abs) {
			dirs = unitFolders
		}
		return m.trigger(path.Base(name), dirs)
	}
	if abs, err := filepath.Abs(name); err == nil && format == importer.Crontab && m.Root == "" {
		name = filepath.ToSlash(abs) // its folder says what it is
	}
	if format != importer.Crontab || !crontab.IsScript(name) {
		file, err := m.file(name)
		if err != nil {
			return nil, err
		}
		return []draft.File{file}, nil
	}
	info, err := os.Stat(m.local(name))
	if err != nil {
		return nil, err
	}
	if info.Mode()&0o111 == 0 && runtime.GOOS != "windows" { // Windows has no executable bit
		return []draft.File{{Name: name, Inactive: "run-parts ignores this file because it is not executable: make it executable and remove paused if the job should run"}}, nil
	}
	return []draft.File{{Name: name}}, nil
}

// crontabPlaces are the files and folders that cron and anacron read.
var crontabPlaces = []string{
	"/etc/crontab", "/etc/cron.d", "/etc/anacrontab", "/var/spool/cron/crontabs", "/var/spool/cron/tabs", "/var/spool/cron",
	"/etc/cron.hourly", "/etc/cron.daily", "/etc/cron.weekly", "/etc/cron.monthly", "/etc/cron.yearly",
}

// Crontabs reads all crontabs of the machine. One that cannot be read is an error.
func (m *Machine) Crontabs() ([]draft.File, error) {
	places := slices.DeleteFunc(slices.Clone(crontabPlaces), func(name string) bool {
		_, err := os.Stat(m.local(name))
		return errors.Is(err, fs.ErrNotExist)
	})
	files, err := m.Files(importer.Crontab, places, nil)
	if errors.Is(err, fs.ErrPermission) {
		err = fmt.Errorf("%w: run the command as root to read all crontabs", err)
	}
	return files, err
}
