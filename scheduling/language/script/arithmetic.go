package script

import (
	"fmt"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Unlike dash, bash evaluates the text of a variable in arithmetic, and runs the command in a value such as a[$(command)].

const useNumber = `give the param type = "number" or one_of, or convert the value with tonumber`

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

// mayCompute reports whether a text has any of the syntax of arithmetic. It spares most scripts the parser.
func mayCompute(text string) bool {
	return slices.ContainsFunc([]string{"((", "[[", "$[", "]=", "]+=", "let ", " -i"}, func(sign string) bool { return strings.Contains(text, sign) }) ||
		strings.Contains(text, "$${") && strings.ContainsAny(text, ":[")
}

// checkArithmetic refuses a variable in arithmetic if someone other than rota and the job's author can choose its text.
func checkArithmetic(spec *model.JobSpec, task *model.Task) error {
	text, interpreter := task.Script()
	if text == "" || !model.IsShell(interpreter[0]) || mayBeDash(interpreter[0]) || !mayCompute(text) {
		return nil
	}
	if checkReferences(spec, task) != nil {
		return nil // that error comes first
	}
	bound, err := Bind(task)
	if err != nil {
		return err
	}
	text, _ = bound.Script()
	stmts, foreign := statementsOf(text), foreignVariables(spec, bound)
	addCopies(foreign, stmts)
	// The keys of an associative array are not evaluated.
	hasKeys := strings.Contains(text, " -A ")
	for _, stmt := range stmts {
		walk(stmt, func(ancestors []syntax.Node) {
			u := &use{ancestors: ancestors}
			name, ok := u.ancestor(0).(*syntax.Lit)
			if ok && err == nil && foreign[name.Value] && u.readsText(hasKeys) && u.evaluator() == arithmetic {
				err = fmt.Errorf("$%.64s on line %d of the script is in arithmetic, where bash would run commands in its value: %s", name.Value, name.Pos().Line(), useNumber)
			}
		})
	}
	return err
}

// readsText reports whether the name at a use stands for the text of its variable, as an operand or as an index.
func (u *use) readsText(hasKeys bool) bool {
	if expansion, ok := u.ancestor(1).(*syntax.ParamExp); ok && expansion.Length {
		return false
	}
	if _, isTested := u.ancestor(2).(*syntax.UnaryTest); isTested {
		return false
	}
	return !hasKeys || !slices.ContainsFunc(u.enclosing(), func(node syntax.Node) bool {
		expansion, _ := node.(*syntax.ParamExp)
		assignment, _ := node.(*syntax.Assign)
		return expansion != nil && u.isIn(expansion.Index) || assignment != nil && u.isIn(assignment.Index)
	})
}

// foreignVariables returns the variables of a task's environment for which [mayBeCode] is true.
func foreignVariables(spec *model.JobSpec, task *model.Task) map[string]bool {
	isForeign := func(reference string) bool { return mayBeCode(spec, task, reference) }
	foreign := map[string]bool{"ROTA_SHARD_ITEM": isForeign("shard.item"), "ROTA_SHARD_NAME": isForeign("shard.name")}
	for i := range spec.Params {
		foreign[model.ParamVariable(spec.Params[i].Name)] = isForeign("params." + spec.Params[i].Name)
	}
	for name, value := range task.Env {
		references, _ := model.References(value) // Validate reports an error
		foreign[name] = slices.ContainsFunc(references, isForeign)
	}
	return foreign
}

// addCopies adds the variables to which a script assigns the text of one in the set. The output of a command is not followed.
func addCopies(set map[string]bool, stmts []*syntax.Stmt) {
	copies := map[string][]string{}
	for _, stmt := range stmts {
		walk(stmt, func(ancestors []syntax.Node) {
			u := &use{ancestors: ancestors}
			source, ok := u.ancestor(0).(*syntax.ParamExp)
			if !ok || source.Param == nil || source.Length || u.isArithmetic() {
				return
			}
			copies[source.Param.Value] = append(copies[source.Param.Value], assignedBy(u.enclosing())...)
		})
	}
	var pending []string
	for name, isInSet := range set {
		if isInSet {
			pending = append(pending, name)
		}
	}
	for ; len(pending) > 0; pending = pending[1:] {
		for _, name := range copies[pending[0]] {
			if !set[name] {
				set[name], pending = true, append(pending, name)
			}
		}
	}
}

// assignedBy returns the variables that get the text of the innermost of some nodes. The first node is a statement.
func assignedBy(nodes []syntax.Node) (names []string) {
	for _, node := range nodes {
		switch node := node.(type) {
		case *syntax.Assign:
			if node.Name != nil {
				names = append(names, node.Name.Value)
			}
		case *syntax.WordIter:
			names = append(names, node.Name.Value)
		case *syntax.Redirect:
			if words := Words(nodes[0].(*syntax.Stmt).Cmd); len(words) > 0 && words[0] == "read" {
				names = append(names, words[1:min(len(words), 32)]...)
			}
		}
	}
	return names
}
