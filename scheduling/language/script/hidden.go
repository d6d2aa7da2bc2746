package script

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file finds the common forms in which bash ignores a failure in spite of its option -e.

var (
	// reliable commands practically never fail, or their failure has no consequence.
	reliable = strings.Fields("true : yes date sleep pwd hostname whoami id env uname nproc logger umask ulimit set unset shift trap shopt wait " +
		"exit return jobs exec break continue read . source basename dirname seq expr mktemp")
	// conditions are the commands whose failure is an answer.
	conditions = strings.Fields("test [ grep egrep pgrep command which type hash mountpoint cmp diff ping")
	// jumps are the commands after && that show that the command before it is a condition.
	jumps = strings.Fields("break continue return exit")
	// mayHide spares most scripts the parser.
	mayHide = lazyregexp.New("&&|\\b(?:export|local|declare|readonly|for)\\b.*(?:\\$\\(|`)|\\bwait\\b")
)

// MayFail reports whether a statement does work that can fail.
func MayFail(stmt *syntax.Stmt) bool {
	return !isText(stmt) && !slices.Contains(reliable, programOf(stmt))
}

// isText reports whether a statement only prints a text of the script.
func isText(stmt *syntax.Stmt) bool {
	name := programOf(stmt)
	return name == "echo" || name == "printf" || name == "cat" && slices.ContainsFunc(stmt.Redirs, func(r *syntax.Redirect) bool { return r.Hdoc != nil })
}

// endsOf returns the first and the last command of a pipe. Any other statement is both.
func endsOf(stmt *syntax.Stmt) (first, last *syntax.Stmt) {
	pipe, ok := stmt.Cmd.(*syntax.BinaryCmd)
	if !ok || pipe.Op != syntax.Pipe {
		return stmt, stmt
	}
	first, _ = endsOf(pipe.X)
	return first, pipe.Y
}

// programOf returns the program of a simple command, or "".
func programOf(stmt *syntax.Stmt) string {
	if words := Words(stmt.Cmd); len(words) > 0 && words[0] != "" {
		return path.Base(words[0])
	}
	return ""
}

// maxHidden bounds the number of places that one error names.
const maxHidden = 10

// hiddenFailures describes the places in a script that hide a failure.
type hiddenFailures []string

// checkHiddenFailures refuses a script for the default shell that would continue after a failure, unless it asks for that.
func checkHiddenFailures(task *model.Task) error {
	if task.Shell != model.DefaultShell || !strings.ContainsAny(task.Command, "&(`") || !mayHide().MatchString(task.Command) || strings.Contains(task.Command, "set +e") {
		return nil
	}
	var found hiddenFailures
	stmts := statementsOf(task.Command)
	found.inAndLists(stmts, true)
	for _, stmt := range stmts {
		syntax.Walk(stmt, found.visit)
	}
	if len(found) == 0 {
		return nil
	}
	return errors.New(strings.Join(found[:min(len(found), maxHidden)], "; "))
}

// add records a statement if it can fail. In a pipe, only the first command counts, because filters rarely fail.
func (h *hiddenFailures) add(stmt *syntax.Stmt, fix string) {
	first, _ := endsOf(stmt)
	if name := programOf(first); name != "" && MayFail(first) {
		*h = append(*h, fmt.Sprintf("the script would continue if %.64s on line %d fails: %s", name, stmt.Pos().Line(), fix))
	}
}

// inAndLists finds the commands before && in a list of statements. lastCounts is true if a failure of the last statement
// stops the script.
func (h *hiddenFailures) inAndLists(stmts []*syntax.Stmt, lastCounts bool) {
	for i, stmt := range stmts {
		counts := lastCounts && i == len(stmts)-1
		switch cmd := stmt.Cmd.(type) {
		case *syntax.BinaryCmd:
			isHandled := stmt.Background || slices.Contains(jumps, programOf(cmd.Y)) || i+1 < len(stmts) && readsStatus(stmts[i+1])
			if cmd.Op == syntax.AndStmt && !counts && !isHandled {
				h.inOperands(cmd.X)
			} else if cmd.Op == syntax.Pipe { // each part is a subshell, whose result counts
				h.inAndLists([]*syntax.Stmt{cmd.X}, true)
				h.inAndLists([]*syntax.Stmt{cmd.Y}, true)
			}
		case *syntax.CaseClause:
			for _, item := range cmd.Items {
				h.inAndLists(item.Stmts, counts)
			}
		case *syntax.ForClause:
			h.inAndLists(cmd.Do, false)
		case *syntax.WhileClause:
			h.inAndLists(cmd.Do, false)
		case *syntax.IfClause:
			for branch := cmd; branch != nil; branch = branch.Else {
				h.inAndLists(branch.Then, counts)
			}
		case *syntax.Block:
			h.inAndLists(cmd.Stmts, counts)
		case *syntax.Subshell:
			h.inAndLists(cmd.Stmts, true)
		case *syntax.FuncDecl:
			h.inAndLists([]*syntax.Stmt{cmd.Body}, true)
		}
	}
}

// readsStatus reports whether a statement has $?.
func readsStatus(stmt *syntax.Stmt) (found bool) {
	syntax.Walk(stmt, func(node syntax.Node) bool {
		expansion, ok := node.(*syntax.ParamExp)
		found = found || ok && expansion.Param != nil && expansion.Param.Value == "?"
		return !found
	})
	return found
}

// inOperands adds the first command of a chain of && that can fail.
func (h *hiddenFailures) inOperands(stmt *syntax.Stmt) {
	if chain, ok := stmt.Cmd.(*syntax.BinaryCmd); ok && chain.Op == syntax.AndStmt {
		before := len(*h)
		if h.inOperands(chain.X); len(*h) > before {
			return
		}
		stmt = chain.Y
	}
	if _, last := endsOf(stmt); !stmt.Negated && !slices.Contains(conditions, programOf(last)) {
		h.add(stmt, `end the whole && chain with || exit to stop there, or write "if A; then B; fi" if it is a condition`)
	}
}

// visit finds declarations and loops that take the output of a command, and wait without arguments.
func (h *hiddenFailures) visit(node syntax.Node) bool {
	switch node := node.(type) {
	case *syntax.DeclClause:
		// In a function, declaring a variable after its assignment would create another, empty one.
		if keyword := node.Variant.Value; keyword == "export" || keyword == "readonly" {
			h.inSubstitutions(node, "write NAME=$(…); "+keyword+" NAME")
		} else {
			h.inSubstitutions(node, "write "+keyword+" NAME; NAME=$(…)")
		}
	case *syntax.WordIter:
		h.inSubstitutions(node, "assign its output to a variable before the loop")
	case *syntax.BinaryCmd:
		return node.Op != syntax.OrStmt || !slices.Contains([]string{"true", ":"}, programOf(node.Y))
	case *syntax.CallExpr:
		if slices.Equal(Words(node), []string{"wait"}) {
			*h = append(*h, fmt.Sprintf("wait on line %d succeeds even if a command in the background fails: "+
				"keep each $! in a variable, and write wait $pid for each, or write wait || true", node.Pos().Line()))
		}
	}
	return true
}

func (h *hiddenFailures) inSubstitutions(node syntax.Node, fix string) {
	syntax.Walk(node, func(node syntax.Node) bool {
		substitution, ok := node.(*syntax.CmdSubst)
		if ok && len(substitution.Stmts) == 1 {
			first := substitution.Stmts[0]
			for chain, _ := first.Cmd.(*syntax.BinaryCmd); chain != nil && chain.Op == syntax.AndStmt; chain, _ = first.Cmd.(*syntax.BinaryCmd) {
				first = chain.X
			}
			h.add(first, fix+", or add || true inside the parentheses to ignore that")
		}
		return !ok
	})
}
