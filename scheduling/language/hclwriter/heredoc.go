package hclwriter

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// notInIndentedHeredoc matches text that loses or keeps the wrong white space when HCL removes the indentation: text
// whose first line is indented or empty, a line of only white space, and a line whose first character would combine
// with the indentation.
var notInIndentedHeredoc = lazyregexp.New(`\A[\s\pZ]|(?m)^[\t\pZ]+$|(?m)^[^\x00-\x7f\p{Han}\p{Latin}]`)

// Template writes a string attribute. Several whole lines become an indented heredoc if that preserves them.
func (w *Writer) Template(name string, t Template) {
	body, ok := t.heredocBody()
	if !ok {
		w.Set(name, t.Quoted())
		return
	}
	indent := strings.Repeat("  ", w.depth)
	var b strings.Builder
	for line := range strings.Lines(body) {
		if line != "\n" {
			b.WriteString(indent + "  ")
		}
		b.WriteString(line)
	}
	w.Set(name, "<<-EOT\n"+b.String()+indent+"EOT")
}

// heredocBody returns the lines of a heredoc that stands for the template, or false if there is none.
func (t Template) heredocBody() (string, bool) {
	var b strings.Builder
	for i, part := range t {
		switch {
		case i%2 == 1 && !strings.Contains(part, "\n"):
			b.WriteString("${" + part + "}")
		case i%2 == 1, notInHeredoc().MatchString(part), i+1 < len(t) && part != "" && isSign(part[len(part)-1]):
			return "", false
		default:
			b.WriteString(heredocReplacer.Replace(part))
		}
	}
	body := b.String()
	return body, strings.Count(body, "\n") >= 2 && strings.HasSuffix(body, "\n") && !notInIndentedHeredoc().MatchString(body)
}
