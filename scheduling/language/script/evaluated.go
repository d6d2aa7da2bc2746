package script

import (
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

const arithmetic = "arithmetic"

// evaluator names the construct that evaluates the value of a use as code, or returns "".
func (u *use) evaluator() string {
	if u.isArithmetic() {
		return arithmetic
	}
	nodes := u.enclosing()
	if len(nodes) < 2 {
		return ""
	}
	if pipe, ok := u.ancestor(len(nodes)).(*syntax.BinaryCmd); ok && pipe.Op == syntax.Pipe && u.isIn(pipe.X) && IsText(pipe.X) {
		if shell := shellThatReads(pipe.Y); shell != "" {
			return "the input of " + shell
		}
	}
	switch node := nodes[1].(type) {
	case *syntax.CallExpr:
		if i := slices.IndexFunc(node.Args, func(word *syntax.Word) bool { return u.isIn(word) }); i > 0 {
			return evaluatorOfArgument(Words(node), i)
		}
	case *syntax.DeclClause:
		if slices.ContainsFunc(node.Args, func(a *syntax.Assign) bool { return a.Naked && a.Value != nil && a.Value.Lit() == "-i" }) {
			return arithmetic
		}
	case *syntax.Redirect:
		if shell := shellThatReads(nodes[0].(*syntax.Stmt)); shell != "" && (node.Hdoc != nil || node.Op == syntax.WordHdoc) {
			return "the input of " + shell
		}
	}
	return ""
}

// shellThatReads returns the shell that runs the input of a statement as a script, or "".
func shellThatReads(stmt *syntax.Stmt) string {
	words := Words(stmt.Cmd)
	i := slices.IndexFunc(words, model.IsShell)
	if i < 0 {
		return ""
	}
	hasOperand := slices.ContainsFunc(words[i+1:], func(word string) bool { return !strings.HasPrefix(word, "-") && word != "pipefail" })
	if hasOperand && !slices.Contains(words[i+1:], "-s") {
		return ""
	}
	return words[i]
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
		if strings.HasPrefix(name, "shard.") && task.Shards != nil && task.Shards.ItemsFrom == "" {
			return false // the job itself lists the items
		}
		return !strings.HasPrefix(name, "run.") && !slices.Contains(plainReferences, name)
	})
}

// plainReferences are the references outside run whose values are numbers or validated names.
var plainReferences = []string{"shard.index", "shard.count", "shard.start", "shard.end", "node.name", "node.id"}
