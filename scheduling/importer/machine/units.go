package machine

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/systemd"
)

// unitFolders are those of the system's units, the first of which counts.
var unitFolders = []string{
	"/etc/systemd/system", "/run/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system",
}

func isTrigger(name string) bool { return path.Ext(name) == ".timer" || path.Ext(name) == ".path" }

// Timers reads the timer and path units of the system that are enabled, with their services.
func (m *Machine) Timers() (files []draft.File, err error) {
	var enabled []string
	for _, dir := range unitFolders {
		entries, err := os.ReadDir(m.local(dir))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		for _, e := range entries {
			if kind := path.Ext(e.Name()); kind != ".wants" && kind != ".requires" {
				continue
			}
			links, err := m.names(path.Join(dir, e.Name()))
			if err != nil {
				return nil, err
			}
			for _, link := range links {
				enabled = append(enabled, path.Base(link))
			}
		}
	}
	slices.Sort(enabled)
	for _, name := range slices.Compact(enabled) {
		if !isTrigger(name) || strings.HasPrefix(name, "systemd-ask-password-") { // these are systemd's own, for its terminals
			continue
		}
		more, err := m.trigger(name, unitFolders)
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // masked, or the link of a removed package
			return nil, err
		}
		files = append(files, more...)
	}
	return files, nil
}

// trigger reads a timer or path unit, and its service if there is one.
func (m *Machine) trigger(name string, dirs []string) ([]draft.File, error) {
	files, err := m.unit(name, dirs)
	if err != nil {
		return nil, err
	}
	service, err := m.unit(path.Base(systemd.ServiceOf(name, files)), dirs)
	if errors.Is(err, fs.ErrNotExist) {
		return files, nil
	}
	return append(files, service...), err
}

// unit reads a unit, or its template under its name, and all drop-ins that may be for it. One that is masked does not exist.
func (m *Machine) unit(name string, dirs []string) ([]draft.File, error) {
	for _, candidate := range []string{name, systemd.Template(name)} {
		for _, dir := range dirs {
			target, _ := os.Readlink(path.Join(m.local(dir), candidate)) // empty for what is no link
			file, err := m.file(path.Join(dir, candidate))
			if target == os.DevNull || err == nil && file.Text == "" {
				return nil, fmt.Errorf("%s is masked: %w", path.Join(dir, candidate), fs.ErrNotExist)
			} else if errors.Is(err, fs.ErrNotExist) {
				continue
			} else if err != nil {
				return nil, err
			}
			file.Name = path.Join(dir, name)
			dropIns, err := m.dropIns(name, dirs)
			if err != nil {
				return nil, err
			}
			links, err := m.dependencies(name, dirs)
			return slices.Concat([]draft.File{file}, dropIns, links), err
		}
	}
	return nil, fmt.Errorf("%s: %w", path.Join(dirs[0], name), fs.ErrNotExist)
}

// dependencies returns a drop-in for each directory in which "systemctl enable" has linked other units to a unit, because
// they name it in WantedBy, RequiredBy or UpheldBy.
func (m *Machine) dependencies(unit string, dirs []string) (files []draft.File, err error) {
	for _, dir := range dirs {
		for _, owner := range slices.Compact([]string{systemd.Template(unit), unit}) {
			for _, key := range systemd.DependencyKeys() {
				folder := path.Join(dir, owner+"."+strings.ToLower(key))
				links, err := m.names(folder)
				if err != nil {
					return nil, err
				}
				for i := range links {
					links[i] = path.Base(links[i])
				}
				if len(links) > 0 {
					files = append(files, draft.File{Name: folder, Text: "[Unit]\n" + key + "=" + strings.Join(links, " ")})
				}
			}
		}
	}
	return files, nil
}

func (m *Machine) dropIns(unit string, dirs []string) (files []draft.File, err error) {
	for _, dir := range dirs {
		for _, owner := range systemd.DropInOwners(unit) {
			names, err := m.names(path.Join(dir, owner+".d"))
			if err != nil {
				return nil, err
			}
			for _, name := range slices.DeleteFunc(names, func(name string) bool { return path.Ext(name) != ".conf" }) {
				file, err := m.file(name)
				if err != nil && !errors.Is(err, fs.ErrNotExist) {
					return nil, err
				}
				files = append(files, draft.File{Name: name, Text: file.Text})
			}
		}
	}
	return files, nil
}
