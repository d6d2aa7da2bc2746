package crontab

import (
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// The kinds of crontabs, as Options.Kind names them.
const (
	User    = "user"
	System  = "system"
	Anacron = "anacron"
)

var (
	userName     = lazyregexp.New(`^[A-Za-z_][A-Za-z0-9_.-]*\$?$`)
	anacronLine  = lazyregexp.New(`^(\d+|@[a-z]+)\s+\d+\s+[^\s\d*~/?][^\s/]*\s+[^\s\d*?]`)
	noCommand    = lazyregexp.New(`^(-[^n]|-n\S|[&|;]|\d?[<>])`)
	systemUsers  = strings.Fields("root www-data nobody daemon apache nginx postgres")
	alsoPrograms = strings.Fields("daemon nginx postgres")
	usualProgram = strings.Fields("curl wget echo find rm cp mv tar rsync cat touch date docker git make java npm run-parts systemctl logrotate")
)

func folder(file string) string { return path.Base(path.Dir(file)) }

// inSpool reports whether a file is where crontab -e keeps it, under its user's name.
func inSpool(file string) bool {
	return folder(file) == "crontabs" || strings.HasSuffix(path.Dir(file), "spool/cron") || strings.HasSuffix(path.Dir(file), "cron/tabs")
}

// kindOf finds the kind of a file by its place, the options or its lines. It is not sure where each line may begin with a user.
func kindOf(file draft.File, opt draft.Options) (kind string, sure bool) {
	switch {
	case opt.Kind != "":
		return opt.Kind, true
	case path.Base(file.Name) == "anacrontab":
		return Anacron, true
	case folder(file.Name) == "cron.d", strings.HasSuffix(file.Name, "/etc/crontab"):
		return System, true
	case inSpool(file.Name):
		return User, true
	}
	return kindOfLines(file.Text)
}

func kindOfLines(text string) (kind string, sure bool) {
	entries, possible := 0, 0
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if anacronLine().MatchString(line) {
			return Anacron, true
		}
		_, rest := cutSchedule(line)
		words := strings.Fields(rest)
		if _, _, isVariable := variable(line); len(words) == 0 || line[0] == '#' || isVariable {
			continue
		}
		if entries++; len(words) < 2 || slices.Contains(alsoPrograms, words[0]) && noCommand().MatchString(words[1]) {
			continue
		} else if slices.Contains(systemUsers, words[0]) {
			return System, true
		}
		if userName().MatchString(words[0]) && !isProgram(words[0]) && (words[1][0] == '/' || isProgram(words[1])) {
			possible++
		}
	}
	return User, entries == 0 || possible < entries
}

func isProgram(word string) bool {
	return slices.Contains(usualProgram, word) || slices.Contains(wrappers, word) || slices.Contains(preludes, word)
}

var (
	debianName    = lazyregexp.New(`^[A-Za-z0-9_-]+$`)
	cronieIgnores = lazyregexp.New(`^[.#]|(~|,|\.rpmsave|\.rpmorig|\.rpmnew|\.swp|\.cfsaved)$`)
)

// inactive says why the file did not run, if so.
func inactive(file draft.File, opt draft.Options) string {
	name := path.Base(file.Name)
	switch {
	case file.Inactive != "" || folder(file.Name) != "cron.d" && !IsScript(file.Name):
		return file.Inactive
	case opt.Cron == Cronie && cronieIgnores().MatchString(name):
		return "cronie ignores files with such a name, so this entry did not run: remove paused if the job should run"
	case opt.Cron != Cronie && !debianName().MatchString(name):
		return "Debian's cron ignores files whose names contain a dot or other special characters, so this entry did not run; for cronie, import with --cron cronie"
	}
	return ""
}
