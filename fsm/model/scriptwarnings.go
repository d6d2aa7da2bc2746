package model

import (
	"fmt"
	"path"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// shells are the programs whose argument after -c is a script.
var shells = []string{"sh", "bash", "dash", "ash", "zsh", "ksh"}

// IsShell reports whether a program is a POSIX shell.
func IsShell(program string) bool { return slices.Contains(shells, path.Base(program)) }

// Script returns the script of a shell task, or of a task that runs a shell with -c. Otherwise it returns "".
func (t *Task) Script() string {
	switch driver := t.DriverKind(); {
	case driver.Shell:
		return t.Command
	case !driver.Process || !IsShell(t.Command):
		return ""
	}
	for i := 0; i+1 < len(t.Args); i++ {
		switch arg := t.Args[i]; {
		case arg == "-o", arg == "+o":
			i++ // it takes a value
		case !strings.HasPrefix(arg, "-") && !strings.HasPrefix(arg, "+"), arg == "--":
			return "" // the file of a script, whose options follow
		case !strings.HasPrefix(arg, "--") && strings.HasSuffix(arg, "c"): // -c, -ec
			return t.Args[i+1]
		}
	}
	return ""
}

// scriptWarnings warns of what a shell does not take as it looks.
func (s *JobSpec) scriptWarnings(t *Task) []string {
	script := t.Script()
	var found []string
	// A text behind << is no code.
	if sign := foreignSign(unquoted(script)); sign != "" && !strings.Contains(script, "<<") {
		found = append(found, "the shell reads a character of the command as part of a word: "+sign)
	}
	names := t.copiedInto(script)
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if cure := s.pastedCode(t, name); cure != "" {
			found = append(found, fmt.Sprintf("the value of ${%s} becomes a part of the script, and commands in it are run: %s instead, outside any other quotes", name, cure))
		}
	}
	return found
}

// pastedCode returns how to hand a reference to a script whose value may be anything,
// commands included; "" for one that the job, the node or the cluster's operator chose.
func (s *JobSpec) pastedCode(t *Task, name string) string {
	if param, ok := ParamReference(name); ok {
		if p := s.Param(param); p == nil || p.isHarmless() {
			return ""
		}
		return fmt.Sprintf(`write "$%s"`, ParamVariable(param))
	}
	if _, ok := TaskReference(name); ok {
		return fmt.Sprintf(`give the task env = { OUTPUT = "${%s}" } and write "$OUTPUT"`, name)
	}
	if variable := t.listedVariable(name); variable != "" {
		return `write "$` + variable + `"`
	}
	return ""
}

// isHarmless reports whether no value that the parameter accepts means more to a shell than
// a word.
func (p *Param) isHarmless() bool {
	if p.Type == ParamNumber || p.Type == ParamBool || len(p.OneOf) > 0 {
		return true
	}
	if p.Pattern == "" {
		return false
	}
	pattern, err := syntax.Parse(p.Pattern, syntax.Perl)
	return err == nil && matchesWords(pattern)
}

// matchesWords reports whether all that a pattern matches is made of harmless characters.
func matchesWords(pattern *syntax.Regexp) bool {
	switch pattern.Op {
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return false
	case syntax.OpLiteral:
		return !slices.ContainsFunc(pattern.Rune, func(r rune) bool { return !isWordPart(r) })
	case syntax.OpCharClass:
		for i := 0; i < len(pattern.Rune); i += 2 {
			for r := pattern.Rune[i]; r <= min(pattern.Rune[i+1], utf8.RuneSelf); r++ {
				if !isWordPart(r) {
					return false
				}
			}
		}
	}
	return !slices.ContainsFunc(pattern.Sub, func(part *syntax.Regexp) bool { return !matchesWords(part) })
}

// isWordPart reports whether a shell takes a character for a part of a word wherever it
// stands, or for the end of one. Beyond ASCII it has no signs.
func isWordPart(r rune) bool {
	return r >= utf8.RuneSelf || r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z' || strings.ContainsRune("_-.,:/@%+= ", r)
}

// pasted finds characters that came with a text from a web page or a word processor: what
// only looks like a space, in the name of a command or before an option or a sign, and what
// became of quotes and of the - of an option. Other texts may well have them.
var pasted = lazyregexp.New(`(?:^|[\n;|&(])[ \t]*[^\s;|&()]*?([` + input.Blanks() + `])|([` + input.Blanks() + `])[-|&;<>]|([“”„])|(?:^|\s)([‐‑‒–—−])[‐‑‒–—−]?[A-Za-z]`)

// foreignSign names a character that a shell takes for a letter and people for a sign; ""
// if there is none.
func foreignSign(script string) string {
	for _, found := range pasted().FindStringSubmatch(script) {
		if sign, ok := input.FindLookAlike(found); ok && found == sign.Text {
			return sign.String()
		}
	}
	return ""
}

// unquoted returns what stands in a script outside of quotes and comments.
func unquoted(script string) string {
	var b strings.Builder
	quote := byte(0)
	for i := 0; i < len(script); i++ {
		c := script[i]
		switch {
		case c == '\\' && quote != '\'':
			i++
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '\'' || c == '"':
			quote = c
		case c == '#' && (i == 0 || strings.IndexByte(" \t\n;&|(", script[i-1]) >= 0):
			end := strings.IndexByte(script[i:], '\n')
			if end < 0 {
				return b.String()
			}
			i += end - 1
		default:
			b.WriteByte(c)
		}
	}
	return b.String()
}
