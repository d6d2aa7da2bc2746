package lint

import (
	"fmt"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// scriptOf returns the script of a shell task, or of a task that runs a shell with -c. Otherwise it returns "".
func scriptOf(t *model.Task) string {
	switch driver := t.DriverKind(); {
	case driver.Shell:
		return t.Command
	case !driver.Process || !model.IsShell(t.Command):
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

// scriptWarnings warns about look-alike characters in a task's script, and about values that become code there. code
// is the result of [unquoted].
func scriptWarnings(s *model.JobSpec, t *model.Task, code string) (found []string) {
	if sign := foreignSign(code); sign != "" {
		found = append(found, "the shell reads a character of the command as part of a word: "+sign)
	}
	names := t.CopiedInto(scriptOf(t))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if fix := pastedCode(s, t, name); fix != "" {
			found = append(found, fmt.Sprintf("the value of ${%s} becomes a part of the script, and commands in it are run: %s instead, outside any other quotes", name, fix))
		}
	}
	return found
}

// pastedCode returns how to pass a reference to a script safely. It returns "" if the value cannot contain commands,
// or if the job, the node or the cluster's operator chose it.
func pastedCode(s *model.JobSpec, t *model.Task, name string) string {
	if param, ok := model.ParamReference(name); ok {
		if p := s.Param(param); p == nil || isHarmless(p) {
			return ""
		}
		return fmt.Sprintf(`write "$%s"`, model.ParamVariable(param))
	}
	if _, ok := model.TaskReference(name); ok {
		return fmt.Sprintf(`give the task env = { OUTPUT = "${%s}" } and write "$OUTPUT"`, name)
	}
	if variable := t.ListedVariable(name); variable != "" {
		return `write "$` + variable + `"`
	}
	return ""
}

// isHarmless reports whether a shell reads every value that the parameter accepts as plain words.
func isHarmless(p *model.Param) bool {
	if p.Type == model.ParamNumber || p.Type == model.ParamBool || len(p.OneOf) > 0 {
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

// isWordPart reports whether a character is a space, or has no special meaning to a shell.
func isWordPart(r rune) bool {
	return r >= utf8.RuneSelf || r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z' || strings.ContainsRune("_-.,:/@%+= ", r)
}

// pasted matches characters from web pages and word processors, where they change a command: an unusual space in its
// name or before an option or operator, typographic quotes, and a dash in place of the - of an option.
var pasted = lazyregexp.New(`(?:^|[\n;|&(])[ \t]*[^\s;|&()]*?([` + input.Blanks() + `])|([` + input.Blanks() + `])[-|&;<>]|([“”„])|(?:^|\s)([‐‑‒–—−])[‐‑‒–—−]?[A-Za-z]`)

// foreignSign describes the first character that looks like shell syntax but is not, or returns "".
func foreignSign(script string) string {
	for _, found := range pasted().FindStringSubmatch(script) {
		if sign, ok := input.FindLookAlike(found); ok && found == sign.Text {
			return sign.String()
		}
	}
	return ""
}
