package lint

import (
	"errors"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// A shellScript is a parsed script of a task.
type shellScript struct {
	// shell is the program that reads the script, and attribute the attribute that holds it.
	shell, attribute string
	code             string
	file             *syntax.File
	// options holds the arguments of the shell, and settings those of the script's set commands.
	options, settings []string
}

// checkOwnScript checks the script of a task, and the scripts among its files that it starts.
func (c *taskCheck) checkOwnScript() {
	task := *c.task
	task.Shell = task.AppliedShell()
	if text, interpreter := task.Script(); text != "" && !task.RunsDefaultShell() {
		s := &shellScript{shell: interpreter[0], attribute: "args", code: withoutReferences(text), options: interpreter[1:]}
		if c.task.DriverKind().Shell {
			s.attribute = "command"
		}
		c.checkScript(s)
	}
	for _, file := range c.task.Files {
		if words := input.Shebang(file.Content); words != nil && strings.Contains(c.task.Command, file.Name) {
			c.checkScript(&shellScript{shell: words[0], attribute: "command", code: file.Content, options: words[1:]})
		}
	}
	if c.task.DriverKind().Shell && !task.RunsDefaultShell() && ownDirectory().MatchString(c.task.Command) {
		c.reportf("command", "each attempt has its own copy of the script, so no other files are beside it: set dir instead of using the script's directory")
	}
}

// ownDirectory matches a search for files beside the script.
var ownDirectory = lazyregexp.New(`dirname\b[^\n|]*\$\$?\{?(?:0|BASH_SOURCE)`)

// checkScript checks a script whose author has chosen its shell and its options.
func (c *taskCheck) checkScript(s *shellScript) {
	if !model.IsShell(s.shell) {
		return
	}
	var err error
	if s.file, err = script.Parse(s.code, syntax.LangBash); err != nil {
		return // the parser rejects some valid scripts
	}
	syntax.Walk(s.file, func(node syntax.Node) bool {
		if oneOf(commandOf(node), "set setopt") {
			s.settings = append(s.settings, script.Words(node)[1:]...)
		}
		return true
	})
	c.checkBashFeatures(s)
	c.checkPipes(s)
	c.checkIgnoredFailures(s)
	c.checkVariables(s)
}

// mentions reports whether the shell's arguments or a set command turn an option on or off.
func (s *shellScript) mentions(letter rune, name string) bool {
	return hasOption(slices.Concat(s.options, s.settings), letter, name)
}

func hasOption(options []string, letter rune, name string) bool {
	return slices.ContainsFunc(options, func(option string) bool {
		isLetters := len(option) > 1 && (option[0] == '-' || option[0] == '+') && option[1] != '-'
		return option == name || isLetters && strings.ContainsRune(option, letter)
	})
}

// useBash says how to make bash run the script.
func (s *shellScript) useBash() string {
	switch {
	case input.Shebang(s.code) != nil:
		return "name /bin/bash in the #! line"
	case s.attribute == "command":
		return "remove shell from the task and the job"
	}
	return `set command = "bash"`
}

// checkBashFeatures reports the first extension of bash in a script for /bin/sh.
func (c *taskCheck) checkBashFeatures(s *shellScript) {
	if !model.MayBeDash(s.shell) || c.task.DriverKind().Image { // The sh of BusyBox, which many images have, knows most of them.
		return
	}
	feature, line := "", uint(0)
	syntax.Walk(s.file, func(node syntax.Node) bool {
		if feature == "" && node != nil {
			feature = bashFeature(s.code, node)
			if feature != "" {
				line = node.Pos().Line()
			}
		}
		return feature == ""
	})
	if feature == "" {
		_, err := script.Parse(s.code, syntax.LangPOSIX)
		if unknown, ok := errors.AsType[syntax.LangError](err); ok {
			feature, line = strings.ReplaceAll(unknown.Feature, "`", ""), unknown.Pos.Line()
		}
	}
	if feature != "" {
		c.reportf(s.attribute, "line %d of the script uses %s, which %s lacks on Debian and Ubuntu: %s", line, feature, s.shell, s.useBash())
	}
}

// bashFeature names the extension of bash that a node is, or returns "". It covers what a POSIX shell would accept with
// another meaning, or as an unknown command. The parser finds the rest.
func bashFeature(code string, node syntax.Node) string {
	switch node := node.(type) {
	case *syntax.TestClause:
		return "[["
	case *syntax.ArithmCmd:
		return "(("
	case *syntax.LetClause:
		return "let"
	case *syntax.ProcSubst:
		return "process substitution"
	case *syntax.BinaryCmd:
		if node.Op == syntax.PipeAll {
			return "|&"
		}
	case *syntax.FuncDecl:
		if node.RsrvWord {
			return "the keyword function"
		}
	case *syntax.DeclClause:
		if oneOf(node.Variant.Value, "declare typeset") {
			return node.Variant.Value
		}
	case *syntax.SglQuoted:
		if node.Dollar {
			return "$'…'"
		}
	case *syntax.ParamExp:
		if name := variableOf(node); node.Exp == nil && oneOf(name, "RANDOM SECONDS EUID PIPESTATUS") && !strings.Contains(code, name+"=") {
			return "$" + name
		}
	case *syntax.WordIter:
		return braceExpansion(node.Items)
	case *syntax.CallExpr:
		return bashCommand(node)
	}
	return ""
}

func bashCommand(call *syntax.CallExpr) string {
	words := script.Words(call)
	switch {
	case len(words) == 0:
		return ""
	case oneOf(words[0], "source pushd popd shopt mapfile readarray"):
		return words[0]
	case oneOf(words[0], "[ test") && slices.Contains(words, "=="):
		return "== in a test"
	case words[0] == "set" && slices.Contains(words, "pipefail"):
		return "pipefail"
	case words[0] == "trap" && slices.Contains(words, "ERR"):
		return "a trap for ERR"
	}
	return braceExpansion(call.Args)
}

// braceExpansion describes the first word that bash expands to several, such as {1..5}, or returns "".
func braceExpansion(words []*syntax.Word) string {
	for _, word := range words {
		for _, part := range word.Parts {
			if text, ok := part.(*syntax.Lit); ok && braces().MatchString(text.Value) {
				return "the brace expansion " + quote(braces().FindString(text.Value))
			}
		}
	}
	return ""
}

var braces = lazyregexp.New(`\{(?:\w+\.\.\w+|[\w./-]*(?:,[\w./-]*)+)\}`)
