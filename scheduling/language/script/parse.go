package script

import (
	"errors"
	"fmt"
	"runtime"
	"strings"

	"mvdan.cc/sh/v3/syntax"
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
	errTooDeep  = errors.New("it is nested too deeply")
	errTooLong  = errors.New("it is longer than 128 KiB")
	errUnclosed = errors.New("never ends: write its closing word on a line of its own, indented no further than the other lines of the script")
)

// Parse parses a shell script, including its comments. An error does not mean that a shell would reject the script.
func Parse(code string, language syntax.LangVariant) (*syntax.File, error) {
	if len(code) > MaxArgument {
		return nil, errTooLong
	}
	file, err := syntax.NewParser(syntax.Variant(language), syntax.KeepComments(true)).Parse(shallowReader{strings.NewReader(code)}, "")
	if err != nil || !strings.Contains(code, "<<") {
		return file, err
	}
	for node := range syntax.Preorder(file) { // like bash, the parser would take the rest of the script for text
		if r, ok := node.(*syntax.Redirect); ok && (r.Op == syntax.Hdoc || r.Op == syntax.DashHdoc) && !r.ClosePos.IsValid() {
			return nil, fmt.Errorf("the here-document on line %d %w", r.Pos().Line(), errUnclosed)
		}
	}
	return file, nil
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
		words = make([]string, len(call.Args))
		for i, arg := range call.Args {
			words[i] = arg.Lit()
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
