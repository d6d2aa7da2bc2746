package lint

import (
	"errors"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A script is a parsed shell script of a task.
type script struct {
	// shell is the program that reads the script, and attribute the attribute that holds it.
	shell, attribute string
	code             string
	file             *syntax.File
	// options holds the arguments of the shell, and settings those of the script's set commands.
	options, settings []string
	// hasShebang is true if the script was written with a #! line, and isFile if it runs as a file.
	hasShebang, isFile bool
}

// checkInlineScript checks a script that is an argument of its shell.
func (c *taskCheck) checkInlineScript(text string) {
	argv := c.task.Argv()
	s := &script{shell: argv[0], attribute: "args", code: withoutReferences(text), options: argv[1 : 1+slices.Index(argv[1:], text)]}
	if c.task.DriverKind().Shell {
		first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
		s.attribute, s.hasShebang = "command", strings.Contains(first, "#!")
	}
	if model.IsShell(s.shell) && !c.checkShebang(s) {
		c.checkScript(s)
	}
}

func (c *taskCheck) checkScript(s *script) {
	if !model.IsShell(s.shell) || len(s.code) > maxScriptBytes {
		return
	}
	var err error
	if s.file, err = parse(s.code, syntax.LangBash); err != nil {
		if wrong, ok := errors.AsType[syntax.ParseError](err); ok && oneOf(path.Base(s.shell), "sh dash bash") && !strings.Contains(s.code, placeholder) {
			c.reportf(s.attribute, "line %d of the script is not valid, so the shell stops there: %s", wrong.Pos.Line(), quote(wrong.Text))
		}
		return
	}
	syntax.Walk(s.file, func(node syntax.Node) bool {
		if oneOf(commandOf(node), "set setopt") {
			s.settings = append(s.settings, wordsOf(node)[1:]...)
		}
		return true
	})
	c.checkBashFeatures(s)
	c.checkPipes(s)
	c.checkIgnoredFailures(s)
	c.checkBackground(s)
	c.checkVariables(s)
	c.checkOwnPath(s)
}

// checkShebang reports a #! line that has no effect but would change how the script runs. It returns true if it did.
func (c *taskCheck) checkShebang(s *script) bool {
	words := input.Shebang(s.code)
	if len(words) == 0 {
		return false
	}
	if named := path.Base(words[0]); len(words) == 1 && (named == path.Base(s.shell) || named == "sh") {
		return false
	}
	var fix string
	switch {
	case c.task.Shell != "":
		fix = "remove shell from the task and the job, or remove the line"
	case strings.Contains(s.code, placeholder):
		fix = "remove the references ${…} from the script, pass their values in env, and read those environment variables in the script"
	default:
		fix = `use driver = "shell" in an HCL file, and do not set shell`
	}
	line, _, _ := strings.Cut(strings.TrimSpace(s.code), "\n")
	c.reportf(s.attribute, "the line %s has no effect, and %s runs the script: %s", quote(line), s.shell, fix)
	return true
}

// useBash says how to make bash run the script.
func (s *script) useBash() string {
	switch {
	case s.hasShebang:
		return "name /bin/bash in the #! line"
	case s.attribute == "command" && strings.Contains(s.code, "BASH_SOURCE"):
		return "begin the script with #!/bin/bash"
	case s.attribute == "command":
		return `set shell = "/bin/bash"`
	}
	return `set command = "bash"`
}

// isPOSIX reports whether the shell may lack the extensions of bash. /bin/sh is dash on Debian and Ubuntu.
func (s *script) isPOSIX() bool { return oneOf(path.Base(s.shell), "sh dash") }

// checkBashFeatures reports the first extension of bash in a script for /bin/sh.
func (c *taskCheck) checkBashFeatures(s *script) {
	if !s.isPOSIX() || c.task.DriverKind().Image { // The sh of BusyBox, which many images have, knows most of them.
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
		_, err := parse(s.code, syntax.LangPOSIX)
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
	words := wordsOf(call)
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
