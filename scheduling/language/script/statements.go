package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// checkStatements refuses the first statement of a shell script that could succeed without doing its work.
func checkStatements(task *model.Task) error {
	text, interpreter := task.Script()
	isDefault := task.RunsDefaultShell()
	mayFail := strings.ContainsAny(text, "&<") || strings.Contains(text, "flock") || isDefault && (strings.ContainsAny(text, "|(`") || strings.Contains(text, "${0") || strings.Contains(text, "$0"))
	if !mayFail || !model.IsShell(interpreter[0]) {
		return nil
	}
	code, _ := model.ExpandText(text, func(string) (string, error) { return "x", nil }, len(text)) // Validate reports an error
	file, err := Parse(code, syntax.LangBash)
	switch {
	case errors.Is(err, errUnclosed):
		return err
	case err != nil && isDefault:
		return fmt.Errorf(`rota cannot parse the script (%w), and so cannot make it stop at a failure: if the script is right, begin it with "#!/bin/bash"`, err)
	case err != nil:
		return nil // the parser rejects some valid scripts
	}
	locks := strings.Contains(code, "flock")
	for node := range syntax.Preorder(file) {
		problem := ""
		switch {
		case locks && locksScript(node):
			problem = `locks $0, but each attempt has its own copy of the script: set overlap = "forbid", or lock a file with a fixed path`
		case !isDefault:
		case usesScriptDirectory(node):
			problem = "looks for the directory of the script, but $0 is the path of bash: set dir, or write the full path"
		case comparesOwnPath(node):
			problem = "tests whether the script is sourced, but BASH_SOURCE is not set because it is no file: remove that test"
		case namesLock(code, node):
			problem = "names a lock after $0, which is bash in every job: write a fixed name, or set overlap instead"
		case nestsBackquotes(node):
			problem = "has backquotes inside backquotes, in which rota cannot see a failure: write $(…) instead"
		case outlivesStatement(node):
			problem = "would hide a failure in <(…), because the script reads it later: write the output to a file first, or end that command with || true"
		}
		if problem != "" {
			return fmt.Errorf("line %d of the script %s", node.Pos().Line(), problem)
		}
	}
	return checkBackground(code, file.Stmts)
}

// isOwnPath reports whether a word is the path of the script.
func isOwnPath(word *syntax.Word) bool {
	name := variableIn(word)
	return word.Lit() == "" && (name == "0" || name == "BASH_SOURCE")
}

// locksScript reports whether a node passes the script to flock, or opens it with a descriptor for that.
func locksScript(node syntax.Node) bool {
	if redirect, ok := node.(*syntax.Redirect); ok {
		return redirect.N != nil && isOwnPath(redirect.Word)
	}
	cmd, ok := node.(*syntax.CallExpr)
	i := slices.IndexFunc(Words(node), func(word string) bool { return word == "flock" || strings.HasSuffix(word, "/flock") })
	return ok && i >= 0 && slices.ContainsFunc(cmd.Args[i:], isOwnPath)
}

var resolvesPath = lazyregexp.New(`^(?:dirname|readlink|realpath) `)

// usesScriptDirectory reports whether a node computes the directory of the script.
func usesScriptDirectory(node syntax.Node) bool {
	switch node := node.(type) {
	case *syntax.ParamExp:
		isPath := node.Param != nil && (node.Param.Value == "0" || node.Param.Value == "BASH_SOURCE")
		return isPath && node.Exp != nil && node.Exp.Op == syntax.RemSmallSuffix && node.Exp.Word != nil && node.Exp.Word.Lit() == "/*"
	case *syntax.Stmt:
		cmd, ok := node.Cmd.(*syntax.CallExpr)
		return ok && slices.ContainsFunc(cmd.Args, isOwnPath) && resolvesPath().MatchString(commandLine(node))
	}
	return false
}

// comparesOwnPath reports whether a node is a test such as [[ ${BASH_SOURCE[0]} == "$0" ]].
func comparesOwnPath(node syntax.Node) bool {
	stmt, ok := node.(*syntax.Stmt)
	return ok && !isPipe(stmt) && outputTest().MatchString(commandLine(stmt)) && readsVariable(stmt, "BASH_SOURCE")
}

var lockName = lazyregexp.New(`\.(?:lock|lck|pid)\b`)

// namesLock reports whether a node is a word such as /run/$(basename $0).lock.
func namesLock(code string, node syntax.Node) bool {
	word, ok := node.(*syntax.Word)
	return ok && len(word.Parts) > 0 && word.Lit() == "" && end(word)-start(word) < 256 && lockName().MatchString(code[start(word):end(word)]) && readsVariable(word, "0")
}

// outlivesStatement reports whether a node is a statement such as "exec 3< <(list)", after which nothing can await the list.
func outlivesStatement(node syntax.Node) bool {
	stmt, ok := node.(*syntax.Stmt)
	return ok && strings.HasPrefix(commandLine(stmt), "exec ") && slices.ContainsFunc(processSubstitutions(stmt), func(process *syntax.ProcSubst) bool {
		return process.Op == syntax.CmdIn && !ignoring().MatchString(commandLine(lastCommand(process.Stmts[len(process.Stmts)-1])))
	})
}

// checkBackground refuses a script that ends without waiting for its last work, which rota would kill.
func checkBackground(code string, stmts []*syntax.Stmt) error {
	if strings.Contains(code, "wait") {
		return nil
	}
	for _, stmt := range slices.Backward(stmts) {
		if stmt.Background {
			return fmt.Errorf("the script ends as soon as it has started line %d with &, and rota then kills that command: "+
				"remove the &, or start a service with your init system", stmt.Pos().Line())
		}
		if words := Words(stmt.Cmd); len(words) == 0 || !slices.Contains([]string{"echo", "disown", "exit"}, words[0]) {
			break
		}
	}
	return nil
}
