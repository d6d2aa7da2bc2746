package lint

import (
	"errors"
	"io"
	"runtime"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

const (
	// maxScriptBytes is the size of the largest script that is checked. Linux accepts no longer argument.
	maxScriptBytes = 128 << 10
	// maxParserFrames bounds the depth of the stack while a script is parsed.
	maxParserFrames = 2000
	// readSize is how much text the parser gets between two checks of its depth.
	readSize = 256
)

var errTooDeep = errors.New("the script is nested too deeply")

// shallowReader gives a text to the shell parser, and fails once the parser has recursed too deeply. The parser has no
// such limit, and servers check the scripts of any client.
type shallowReader struct{ text *strings.Reader }

func newShallowReader(text string) io.Reader { return shallowReader{strings.NewReader(text)} }

func (r shallowReader) Read(p []byte) (int, error) {
	var frame [1]uintptr
	if r.text.Len() > readSize && runtime.Callers(maxParserFrames, frame[:]) > 0 {
		return 0, errTooDeep
	}
	return r.text.Read(p[:min(len(p), readSize)])
}

func parse(code string, language syntax.LangVariant) (*syntax.File, error) {
	return syntax.NewParser(syntax.Variant(language)).Parse(newShallowReader(code), "")
}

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

// wordsOf returns the words of a simple command, with "" for each word that is not a plain literal. It returns nil for
// any other node.
func wordsOf(node syntax.Node) (words []string) {
	if call, ok := node.(*syntax.CallExpr); ok {
		for _, arg := range call.Args {
			words = append(words, arg.Lit())
		}
	}
	return words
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
	if code == "" || len(code) > maxScriptBytes {
		return ""
	}
	file, err := syntax.NewParser(syntax.KeepComments(true)).Parse(newShallowReader(code), "")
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
