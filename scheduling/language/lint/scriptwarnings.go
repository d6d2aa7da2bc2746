package lint

import (
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// scriptWarnings warns about look-alike characters in a task's script, and about commands that leave its cgroup.
func scriptWarnings(t *model.Task) []string {
	text, _ := t.Script()
	code := withoutReferences(text)
	// Parsing takes longer than the search, so only a script that may have a finding is parsed.
	if !isASCII(code) || leavesCgroup().MatchString(code) {
		code = unquoted(code)
	}
	found := loginWarnings(t, code)
	if sign := foreignSign(code); sign != "" {
		found = append(found, "the shell reads a character of the command as part of a word: "+sign)
	}
	return found
}

func isASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII })
}

// pasted matches characters from web pages and word processors, where they change a command: an unusual space in its
// name or before an option or operator, typographic quotes, and a dash in place of the - of an option.
var pasted = lazyregexp.New(`(?:^|[\n;|&(])[ \t]*[^\s;|&()]*?([` + input.Blanks() + `])|([` + input.Blanks() + `])[-|&;<>]|([“”„])|(?:^|\s)([‐‑‒–—−])[‐‑‒–—−]?[A-Za-z]`)

// foreignSign describes the first character that looks like shell syntax but is not, or returns "".
func foreignSign(script string) string {
	if isASCII(script) {
		return ""
	}
	for _, found := range pasted().FindStringSubmatch(script) {
		if sign, ok := input.FindLookAlike(found); ok && found == sign.Text {
			return sign.String()
		}
	}
	return ""
}
