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
	mayFail := strings.ContainsAny(text, "&<") || strings.Contains(text, "flock") || isDefault && (strings.ContainsAny(text, "|(`") || strings.Contains(text, "${0"))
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

// outlivesStatement reports whether a node is a statement such as "exec 3< <(list)", after which nothing can await the list.
func outlivesStatement(node syntax.Node) bool {
	stmt, ok := node.(*syntax.Stmt)
	return ok && len(stmt.Redirs) > 0 && commandLine(stmt) == "exec " && slices.ContainsFunc(processSubstitutions(stmt), func(process *syntax.ProcSubst) bool {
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
