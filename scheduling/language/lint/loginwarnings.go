package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// commandStart matches the text before a program's name: a separator, then any assignments and wrappers.
	commandStart = `(?:^|[\n;|&({])\s*(?:\w+=\S* +|(?:\S*/)?(?:if|then|else|do|exec|env|time|nice|ionice|nohup|timeout|flock|sudo) +(?:[-/\d]\S* +)*)*(?:[^\s=]*/)?`
	// userOptions matches the options of sudo and runuser that may come before the option for a login.
	userOptions = `(?: +(?:-[a-zA-Z]*[ugs] +\S+|--user +\S+|--?\w\S*))*`
)

// leavesCgroup finds the programs that have systemd run a command in another cgroup. One group captures the name.
var leavesCgroup = lazyregexp.New(commandStart + `(?:(su|pkexec|run0|systemd-run|machinectl shell)` +
	`|(runuser)` + userOptions + `(?: +\w\S*)? +(?:-|-lc?|--login)|(sudo)` + userOptions + ` +(?:-[EHn]*i\w*|--login))(?:\s|$)`)

// loginWarnings warns if the task's command leaves the cgroup of its attempt. code is the result of [unquoted].
func loginWarnings(t *model.Task, code string) []string {
	if driver := t.DriverKind(); !driver.Process || driver.Image {
		return nil
	}
	if code == "" {
		words := append([]string{t.Command}, t.Args...)
		code = strings.Join(slices.DeleteFunc(words, func(word string) bool { return strings.ContainsAny(word, " \n;|&({") }), " ")
	}
	if !slices.ContainsFunc([]string{"su", "pkexec", "run0", "-run", "machinectl", "runuser"}, func(name string) bool { return strings.Contains(code, name) }) {
		return nil // the expression is slow
	}
	found := leavesCgroup().FindStringSubmatch(code)
	if found == nil {
		return nil
	}
	return []string{fmt.Sprintf("%s runs its command outside the task's cgroup, where limits do not apply. "+
		"When the task ends, rota stops the processes that it can find, including daemons: "+
		`run the command directly, with user = "NAME"`, strings.Join(found[1:], ""))}
}
