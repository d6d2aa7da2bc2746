package script

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// evaluator names the construct that evaluates the value of a use as code, or returns "".
func (u *use) evaluator() string {
	if u.isArithmetic() {
		return "arithmetic"
	}
	nodes := u.enclosing()
	if len(nodes) < 2 {
		return ""
	}
	switch node := nodes[1].(type) {
	case *syntax.CallExpr:
		if i := slices.IndexFunc(node.Args, func(word *syntax.Word) bool { return u.isIn(word) }); i > 0 {
			return evaluatorOfArgument(Words(node), i)
		}
	case *syntax.DeclClause:
		if slices.ContainsFunc(node.Args, func(a *syntax.Assign) bool { return a.Naked && a.Value != nil && a.Value.Lit() == "-i" }) {
			return "arithmetic"
		}
	case *syntax.Redirect:
		operands := slices.DeleteFunc(Words(nodes[0].(*syntax.Stmt).Cmd), func(word string) bool { return strings.HasPrefix(word, "-") })
		isInput := node.Hdoc != nil || node.Op == syntax.WordHdoc
		if isInput && len(operands) > 0 && model.IsShell(operands[len(operands)-1]) {
			return "the input of " + operands[len(operands)-1]
		}
	}
	return ""
}

// shellStarters are the programs that pass the argument of their option -c to a shell.
var shellStarters = []string{"su", "runuser", "flock", "sg"}

// evaluatorOfArgument names the command that has a shell evaluate the word at an index of a command line, or returns "".
// A wrapper such as sudo or xargs has the real program among its arguments, so every earlier word may be one.
func evaluatorOfArgument(words []string, index int) string {
	if words[0] == "eval" || words[0] == "trap" {
		return words[0]
	}
	for i, word := range words[:index] {
		isScript := model.IsShell(word) && model.ScriptArgument(words[i+1:]) == index-i-1
		if isScript || words[index-1] == "-c" && slices.Contains(shellStarters, path.Base(word)) {
			return word + " -c"
		}
	}
	return ""
}

// isArithmetic reports whether the shell evaluates a use as an arithmetic expression.
func (u *use) isArithmetic() bool {
	return slices.ContainsFunc(u.enclosing(), func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.ArithmExp, *syntax.ArithmCmd, *syntax.LetClause, *syntax.CStyleLoop:
			return true
		case *syntax.BinaryTest:
			return slices.Contains(numericTests, node.Op)
		case *syntax.UnaryTest:
			return node.Op == syntax.TsVarSet // it evaluates an index in the name
		case *syntax.ParamExp:
			return u.isIn(node.Index) || node.Slice != nil && (u.isIn(node.Slice.Offset) || u.isIn(node.Slice.Length))
		case *syntax.Assign:
			return u.isIn(node.Index)
		case *syntax.ArrayElem:
			return u.isIn(node.Index)
		}
		return false
	})
}

var numericTests = []syntax.BinTestOperator{syntax.TsEql, syntax.TsNeq, syntax.TsLeq, syntax.TsGeq, syntax.TsLss, syntax.TsGtr}

// mayBeCode reports whether someone other than rota and the job's author can choose the text of a use.
func mayBeCode(spec *model.JobSpec, task *model.Task, reference string) bool {
	return slices.ContainsFunc(task.CopiedInto("${"+reference+"}"), func(name string) bool {
		if param, ok := model.ParamReference(name); ok {
			p := spec.Param(param)
			return p != nil && p.Type != model.ParamNumber && p.Type != model.ParamBool && len(p.OneOf) == 0
		}
		return !strings.HasPrefix(name, "run.") && !slices.Contains(plainReferences, name)
	})
}

// plainReferences are the references outside run whose values are numbers or validated names.
var plainReferences = []string{"shard.index", "shard.count", "shard.start", "shard.end", "node.name", "node.id"}

var (
	// openRange and closingRange match the text of a word before and after a bound of a brace expansion such as {1..5}.
	openRange    = lazyregexp.New(`\{[^{}]*\.\.$`)
	closingRange = lazyregexp.New(`^\.\..*\}`)
	// makesWords matches an expression that yields no word or several: a choice with an empty text or one with a space, a
	// template directive, or a list that is joined with spaces.
	makesWords = lazyregexp.New(`[?:]\s*"(?:[^"]* [^"]*)?"|%\{|^join\(" "`)
)

// expectsSplitting returns the problem of an unquoted use that was evidently meant to become several words, or "".
func (t *template) expectsSplitting(spec *model.JobSpec, u *use) string {
	word, _ := u.ancestor(1).(*syntax.Word)
	if _, isExpansion := u.ancestor(0).(*syntax.ParamExp); !isExpansion || word == nil || u.needsNoQuotes() {
		return ""
	}
	if openRange().MatchString(t.code[start(word):u.start]) || closingRange().MatchString(t.code[u.end:end(word)]) {
		return "is a variable to the shell, which does not expand braces around it: use seq"
	}
	const split = "pass it in env, as in env = { WORDS = … }, and write $WORDS without quotes"
	switch parent := u.ancestor(2).(type) {
	case *syntax.WordIter:
		if len(word.Parts) == 1 {
			return "is one value, so the loop would run only once: to split it at spaces, " + split
		}
	case *syntax.CallExpr:
		if len(parent.Args) == 1 && len(word.Parts) == 1 && strings.TrimSpace(t.code) == t.source(word) {
			return `is one value, and not a command line: pass it in env, as in env = { CODE = … }, and write eval "$CODE"`
		}
		if e := t.task.Expr(u.reference); e != nil && makesWords().MatchString(e.Source) && (len(word.Parts) == 1 || strings.Contains(e.Source, "%{")) {
			return "is one argument, even if it is empty or has spaces: put it in double quotes if that is intended, or else " + split
		}
	case *syntax.ArrayElem:
	default:
		return t.expectsExpansion(spec, u, homeDirectory())
	}
	if u.reference == "shard.items" {
		return "is one argument, a list in JSON: put it in double quotes if that is intended, or use shard.item"
	}
	return t.expectsExpansion(spec, u, expandable())
}

var (
	homeDirectory = lazyregexp.New(`^~(?:/|$)`)
	// expandable matches a value that looks like a pattern for files, a home directory or a list of options.
	expandable = lazyregexp.New(`\*|^~(?:/|$)|^-\S+ \S`)
)

// expectsExpansion returns the problem of an unquoted use for which the job itself has a value that matches a pattern, or "".
func (t *template) expectsExpansion(spec *model.JobSpec, u *use, pattern *regexp.Regexp) string {
	var values []string
	if name, ok := model.ParamReference(u.reference); ok && spec.Param(name) != nil {
		p := spec.Param(name)
		if values = p.OneOf; len(values) == 0 && p.Default != nil {
			values = []string{*p.Default}
		}
	} else if u.reference == "shard.item" && t.task.Shards != nil {
		values = t.task.Shards.Items
	}
	if i := slices.IndexFunc(values, pattern.MatchString); i >= 0 {
		return fmt.Sprintf("is one value, so the shell does not expand %.64q: put it in double quotes if that is intended, or else pass it in env, "+
			"as in env = { WORDS = … }, and write $WORDS without quotes; write a full path instead of ~", values[i])
	}
	return ""
}
