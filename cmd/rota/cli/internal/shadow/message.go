package shadow

import (
	"fmt"
	"path"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

const systemd = "systemd"

// kind is the form of a message about a start.
type kind int

const (
	cronStart    kind = iota // of Debian's cron or cronie
	cronCut                  // the same, with only the beginning of the command
	busyboxStart             // it has no comment, and may be cut without a sign of that
	unitStarting
	unitStarted // all that is logged for a service of Type=simple
	xxlTrigger  // a row of xxl_job_log
)

// command is what was started. For a service, text is its description and unit its name; one of them may be missing.
type command struct {
	kind             kind
	user, text, unit string
}

func isCron(program string) bool {
	name := path.Base(program)
	return strings.EqualFold(name, "cron") || strings.EqualFold(name, "crond")
}

// started returns what a line reports as started, and the process, by which a line that is read twice is known.
func (ln *line) started() (c command, pid string, ok bool) {
	if ln.program == systemd {
		c, ok = startedUnit(ln.message, ln.unit)
		return c, "", ok
	}
	if !isCron(ln.program) {
		return c, "", false
	}
	if rest, found := strings.CutPrefix(ln.message, "USER "); found {
		head, text, found := strings.Cut(rest, " cmd ")
		c.user, pid, _ = strings.Cut(head, " pid ")
		c.kind, c.text = busyboxStart, logged(strings.ReplaceAll(text, `\%`, "%")) // its shell removes the backslash
		return c, pid, found
	}
	user, text, found := strings.Cut(ln.message, ") CMD (")
	if !found || !strings.HasPrefix(user, "(") || strings.Contains(user, ")") {
		return c, "", false
	}
	text, whole := strings.CutSuffix(text, ")")
	if !whole {
		c.kind = cronCut
	}
	if strings.HasPrefix(text, "[") {
		text = text[len(childPID().FindString(text)):]
	}
	c.user, c.text = user[1:], logged(text)
	return c, ln.pid, true
}

// childPID stands before the command with "cron -L 8".
var childPID = lazyregexp.New(`^\[\d+\] `)

// startedUnit reads "Starting NAME - DESCRIPTION...", of which systemd may leave out either part.
func startedUnit(message, unit string) (command, bool) {
	c := command{unit: unit}
	if text, ok := strings.CutPrefix(message, "Starting "); ok {
		c.kind, c.text = unitStarting, strings.TrimSuffix(text, "...")
	} else if text, ok := strings.CutPrefix(message, "Started "); ok {
		c.kind, c.text = unitStarted, strings.TrimSuffix(text, ".")
	} else {
		return c, false
	}
	name, description, _ := strings.Cut(c.text, " - ")
	switch path.Ext(name) {
	case ".service", ".timer", ".scope":
		c.unit, c.text = name, description
	}
	if strings.HasPrefix(c.text, "Session ") { // there is one for each login, and on some systems for each run of cron
		return c, false
	}
	return c, c.unit == "" || path.Ext(c.unit) == ".service"
}

// logged returns a command as cron writes it, in ASCII, and without the blanks around it. It leaves its own result alone.
func logged(command string) string {
	command = strings.Trim(command, " \t\n")
	if strings.ContainsFunc(command, func(r rune) bool { return r < ' ' || r > '~' }) {
		var b strings.Builder
		for _, c := range []byte(command) {
			switch {
			case c < ' ' || c == 0x7f:
				b.Write([]byte{'^', c ^ 0x40})
			case c > 0x7f:
				fmt.Fprintf(&b, `\%03o`, c)
			default:
				b.WriteByte(c)
			}
		}
		command = b.String()
	}
	for strings.HasSuffix(command, "^I") {
		command = strings.TrimRight(strings.TrimSuffix(command, "^I"), " ")
	}
	return command
}
