package script

import (
	"errors"
	"runtime"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// MaxArgument is the size of the longest argument or variable that Linux accepts. A longer script is not parsed.
	MaxArgument = 128<<10 - 1
	// maxParserFrames bounds the depth of the stack while a script is parsed.
	maxParserFrames = 2000
	// readSize is how much text the parser gets between two checks of its depth.
	readSize = 256
)

var (
	errTooDeep = errors.New("it is nested too deeply")
	errTooLong = errors.New("it is longer than 128 KiB")
)

// Parse parses a shell script, including its comments. An error does not mean that a shell would reject the script.
func Parse(code string, language syntax.LangVariant) (*syntax.File, error) {
	if len(code) > MaxArgument {
		return nil, errTooLong
	}
	return syntax.NewParser(syntax.Variant(language), syntax.KeepComments(true)).Parse(shallowReader{strings.NewReader(code)}, "")
}

// statementsOf returns the statements of a task's script, with a plain word for each reference. It returns nil if the script
// cannot be parsed.
func statementsOf(text string) []*syntax.Stmt {
	code, _ := model.ExpandText(text, func(string) (string, error) { return "x", nil }, len(text)) // Validate reports an error
	if file, err := Parse(code, syntax.LangBash); err == nil {
		return file.Stmts
	}
	return nil
}

// A shallowReader fails once the shell parser has recursed too deeply. The parser has no such limit, and servers parse the
// scripts of any client.
type shallowReader struct{ text *strings.Reader }

func (r shallowReader) Read(p []byte) (int, error) {
	var frame [1]uintptr
	if r.text.Len() > readSize && runtime.Callers(maxParserFrames, frame[:]) > 0 {
		return 0, errTooDeep
	}
	return r.text.Read(p[:min(len(p), readSize)])
}

// Words returns the words of a simple command, with "" for each word that is not a plain literal. It returns nil for any
// other node.
func Words(node syntax.Node) (words []string) {
	if call, ok := node.(*syntax.CallExpr); ok {
		for _, arg := range call.Args {
			words = append(words, arg.Lit())
		}
	}
	return words
}

// walk calls visit for each node of a tree, with the path from the root to that node. visit must not keep the path.
func walk(root syntax.Node, visit func(ancestors []syntax.Node)) {
	var stack []syntax.Node
	syntax.Walk(root, func(node syntax.Node) bool {
		if node == nil {
			stack = stack[:len(stack)-1]
		} else {
			stack = append(stack, node)
			visit(stack)
		}
		return true
	})
}

func start(node syntax.Node) int { return int(node.Pos().Offset()) }

func end(node syntax.Node) int { return int(node.End().Offset()) }
