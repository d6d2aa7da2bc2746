package lint

import (
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// sourceOf returns the text of a node.
func sourceOf(code string, node syntax.Node) string {
	end := min(int(node.End().Offset()), len(code))
	return code[min(int(node.Pos().Offset()), end):end]
}

func variableOf(p *syntax.ParamExp) string {
	if p.Param == nil {
		return ""
	}
	return p.Param.Value
}

// commandOf returns the name of the program that a simple command runs, or "".
func commandOf(node syntax.Node) string {
	if call, ok := node.(*syntax.CallExpr); ok && len(call.Args) > 0 && call.Args[0].Lit() != "" {
		return programName(call.Args[0].Lit())
	}
	return ""
}

// escaped matches a backslash and the character that it quotes.
var escaped = lazyregexp.New(`(?s)\\.`)

// unquoted returns a script without its quoted text, comments and here-documents. If the script cannot be parsed,
// perhaps because of the very characters that the caller looks for, it returns the whole script.
func unquoted(code string) string {
	file, err := script.Parse(code, syntax.LangBash)
	if err != nil {
		return code
	}
	text := []byte(code)
	erase := func(node syntax.Node) {
		start := min(int(node.Pos().Offset()), len(text))
		clear(text[start : start+len(sourceOf(code, node))])
	}
	syntax.Walk(file, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.SglQuoted, *syntax.DblQuoted, *syntax.Comment:
			erase(node)
			return false
		case *syntax.Redirect:
			if node.Hdoc != nil {
				erase(node.Hdoc)
			}
		}
		return true
	})
	return escaped().ReplaceAllString(strings.ReplaceAll(string(text), "\x00", ""), "")
}
