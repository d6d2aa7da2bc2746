package systemd

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// setting is one assignment.
type setting struct {
	file       string
	line       int
	key, value string
}

// fragment is the text of a unit or a drop-in.
type fragment struct {
	draft.File
	// in and offset: the file that the text stands in, and the lines before it.
	in     string
	offset int
}

// library has the fragments: units by name, drop-ins by folder and name.
type library struct {
	units   map[string]fragment
	dropIns map[string]map[string]fragment
	order   []string // of the units
	// hidden are units whose name an earlier file with another text has.
	hidden []fragment
}

var catHeader = lazyregexp.New(`(?m)^# (/\S+\.(?:timer|path|service|conf))$`)

func newLibrary(files []draft.File) *library {
	l := &library{units: map[string]fragment{}, dropIns: map[string]map[string]fragment{}}
	for _, file := range files {
		switch kind := path.Ext(file.Name); {
		case slices.Contains([]string{".timer", ".path", ".service", ".conf"}, kind):
			l.add(fragment{File: file, in: file.Name})
		case slices.ContainsFunc(DependencyKeys(), func(key string) bool { return kind == "."+strings.ToLower(key) }):
			l.addDropIn(strings.TrimSuffix(path.Base(file.Name), kind), file.Name, fragment{File: file, in: file.Name})
		default:
			l.addJoined(file)
		}
	}
	return l
}

// DependencyKeys returns the settings with which a unit starts other units. The links in a directory such as a.service.wants
// have the same effect, and [Read] takes a file with the name of that directory as a drop-in.
func DependencyKeys() []string { return []string{"Wants", "Requires", "Upholds"} }

// addDropIn adds a drop-in, unless an earlier one has its name.
func (l *library) addDropIn(owner, name string, f fragment) {
	if l.dropIns[owner] == nil {
		l.dropIns[owner] = map[string]fragment{}
	}
	if _, known := l.dropIns[owner][name]; !known {
		l.dropIns[owner][name] = f
	}
}

// addJoined adds the units of a file that has several: with the headers of "systemctl cat", or a timer and its service without any.
func (l *library) addJoined(file draft.File) {
	headers, offset, counted := catHeader().FindAllStringSubmatchIndex(file.Text, -1), 0, 0
	for i, at := range headers {
		end := len(file.Text)
		if i+1 < len(headers) {
			end = headers[i+1][0]
		}
		offset, counted = offset+strings.Count(file.Text[counted:at[0]], "\n"), at[0]
		l.add(fragment{draft.File{Name: file.Text[at[2]:at[3]], Text: file.Text[at[0]:end]}, file.Name, offset})
	}
	name := cmp.Or(draft.Slug(strings.TrimSuffix(path.Base(file.Name), path.Ext(file.Name)), 64), "unit") + "-" + draft.Digest(file.Text)
	for _, section := range []string{"Timer", "Path", "Service"} {
		if len(headers) == 0 && strings.Contains(file.Text, "["+section+"]") {
			l.add(fragment{File: draft.File{Name: name + "." + strings.ToLower(section), Text: file.Text}, in: file.Name})
		}
	}
}

func (l *library) add(f fragment) {
	name := path.Base(f.Name)
	if owner, ok := strings.CutSuffix(path.Base(path.Dir(f.Name)), ".d"); ok && path.Ext(name) == ".conf" {
		l.addDropIn(owner, name, f)
	} else if first, known := l.units[name]; !known {
		l.units[name], l.order = f, append(l.order, name)
	} else if strings.TrimSpace(first.Text) != strings.TrimSpace(f.Text) {
		l.hidden = append(l.hidden, f)
	}
}

// Template returns the name of the template of an instance, a@.timer for a@b.timer, and any other name as it is.
func Template(name string) string {
	if prefix, _, ok := strings.Cut(name, "@"); ok {
		return prefix + "@" + path.Ext(name)
	}
	return name
}

// DropInOwners returns the names whose folders NAME.d have drop-ins for a unit, from the general to the particular.
func DropInOwners(name string) []string {
	kind := path.Ext(name)
	owners := []string{kind[min(1, len(kind)):]}
	for i, c := range name {
		if c == '@' {
			break
		} else if c == '-' {
			owners = append(owners, name[:i+1]+kind)
		}
	}
	return slices.Compact(append(owners, Template(name), name))
}

// unit is a unit with its drop-ins applied.
type unit struct {
	fragment
	name     string
	settings []setting
	source   string
	read     map[string]bool // by key
}

// load returns a unit, or nil if there is no file for it.
func (l *library) load(name string) *unit {
	main, ok := l.units[name]
	if !ok {
		if main, ok = l.units[Template(name)]; !ok {
			return nil
		}
	}
	dropIns := map[string]fragment{}
	for _, owner := range DropInOwners(name) {
		maps.Copy(dropIns, l.dropIns[owner])
	}
	u := &unit{fragment: main, name: name, read: map[string]bool{}}
	u.parse(main)
	for _, file := range slices.Sorted(maps.Keys(dropIns)) {
		u.parse(dropIns[file])
	}
	return u
}

// parse adds the settings of the section Unit and of the unit's own.
func (u *unit) parse(f fragment) {
	u.source += f.Text + "\n"
	var joined strings.Builder
	section, first := "", 0
	for i, line := range strings.Split(f.Text+"\n", "\n") {
		if trimmed := strings.TrimSpace(line); strings.HasPrefix(trimmed, "#") || strings.HasPrefix(trimmed, ";") {
			continue
		}
		if first = cmp.Or(first, i+1); (len(line)-len(strings.TrimRight(line, `\`)))%2 == 1 {
			joined.WriteString(line[:len(line)-1] + " ")
			continue
		}
		line = strings.TrimSpace(joined.String() + line)
		if strings.HasPrefix(line, "[") {
			section = strings.ToLower(strings.Trim(line, "[]"))
		} else if line != "" && (section == "unit" || "."+section == path.Ext(u.name)) {
			key, value, _ := strings.Cut(line, "=")
			u.settings = append(u.settings, setting{f.in, f.offset + first, strings.TrimSpace(key), strings.TrimSpace(value)})
		}
		joined.Reset()
		first = 0
	}
}

// list returns the settings of some keys since the last empty one of them, which clears the list.
func (u *unit) list(keys ...string) (list []setting) {
	for _, key := range keys {
		u.read[key] = true
	}
	for _, s := range u.settings {
		if slices.Contains(keys, s.key) {
			if list = append(list, s); s.value == "" {
				list = nil
			}
		}
	}
	return list
}

// last returns the setting that counts of some keys; its value is empty if there is none.
func (u *unit) last(keys ...string) setting {
	if list := u.list(keys...); len(list) > 0 {
		return list[len(list)-1]
	}
	return setting{}
}

func (u *unit) flag(key string) bool {
	return slices.Contains([]string{"1", "yes", "y", "true", "t", "on"}, strings.ToLower(u.last(key).value))
}

func (s setting) note(job *draft.Job, level, format string, args ...any) {
	job.NoteAt(s.file, s.line, level, format, args...)
}

var (
	// harmless settings say nothing about the work, or only what holds on a running machine anyway.
	harmless = lazyregexp.New(`^(Description|Documentation|After|Before|DefaultDependencies|AccuracySec|FixedRandomDelay|RemainAfterElapse|Syslog\w+|X-.*)$`)
	// decisive settings are conditions for the start of the service, or give it something that it needs.
	decisive = lazyregexp.New(`^(Condition|Assert|ExecCondition|EnvironmentFile|DynamicUser|Root(Directory|Image)|Bind(ReadOnly)?Paths|StandardInput|` +
		`(Runtime|State|Cache|Logs|Configuration)Directory$|(Load|Set|Import)Credential|Requisite|AmbientCapabilities|SupplementaryGroups)`)
)

// noteRest notes the settings that were not read.
func (u *unit) noteRest(job *draft.Job) {
	var rest []string
	var first setting
	final := map[string]string{}
	for _, s := range u.settings {
		final[s.key] = s.value
	}
	for _, s := range u.settings {
		switch {
		case u.read[s.key] || harmless().MatchString(s.key) || final[s.key] == "":
		case decisive().MatchString(s.key) && s.key != "ConditionACPower":
			if s.key == "SetCredential" {
				s.value = "…"
			}
			s.note(job, draft.Paused, "%s=%s was not imported, and the service may depend on it: add its effect to the command or the task", s.key, s.value)
		default:
			rest, first, u.read[s.key] = append(rest, s.key), cmp.Or(first, s), true
		}
	}
	if rest != nil {
		first.note(job, draft.Partial, "these settings have no equivalent and were not imported: %s", strings.Join(rest, ", "))
	}
}
