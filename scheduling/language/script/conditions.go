package script

import (
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// This file recognizes the commands whose status is an answer rather than a failure. An unknown condition is safe: the
// script stops there, and the error shows how to test it.

// Each pattern matches the result of commandLine.
var (
	// conditions answer "no" with status 1.
	conditions = lazyregexp.New(`^(?:test|\[|z?[ef]?grep|rg|pgrep|pidof|command -[vV]|which|type|hash|cmp|diff|expr|ping|read|` +
		`kill -0|ps -p|declare -[fF]|nc -\w*z\w*|git diff\b.* --(?:quiet|exit-code)) `)
	// stateQueries have further statuses for "no".
	stateQueries = lazyregexp.New(`^(?:systemctl (?:-\S+ )*is-\w+|mountpoint) `)
	search       = lazyregexp.New(`^(?:z?[ef]?grep|rg) `)
	// quietSearch stops reading at the first match.
	quietSearch = lazyregexp.New(`^(?:z?[ef]?grep|rg) (?:.* )?(?:-[a-dg-zA-Z]*q[a-zA-Z]*|--quiet|--silent) `)
	// counting prints its answer, even if that is "no".
	counting = lazyregexp.New(`^(?:(?:z?[ef]?grep) (?:.* )?(?:-[a-dg-zA-Z]*c[a-zA-Z]*|--count)|wc|expr|diff|systemctl) `)
	// outputTest compares the values of its arguments, including empty ones.
	outputTest = lazyregexp.New(`^(?:test|\[|kill -0|ps -p) `)
	// ignoring after || discards every failure, and a jump after && shows that the commands before it are a condition.
	ignoring = lazyregexp.New(`^(?:true|:) `)
	jumps    = lazyregexp.New(`^(?:break|continue|return|exit) `)
)

// commandLine returns the literal words of a simple command, each followed by a space. For a pipe, it describes the
// last command. It returns "test " for [[…]] and ((…)), the keyword and first option of a declaration, and "" for other statements.
func commandLine(stmt *syntax.Stmt) string {
	last := stmt
	if isPipe(stmt) {
		last = stmt.Cmd.(*syntax.BinaryCmd).Y
	}
	switch cmd := last.Cmd.(type) {
	case *syntax.TestClause, *syntax.ArithmCmd, *syntax.LetClause:
		return "test "
	case *syntax.DeclClause:
		if len(cmd.Args) > 0 && cmd.Args[0].Value != nil && cmd.Args[0].Naked {
			return cmd.Variant.Value + " " + cmd.Args[0].Value.Lit() + " "
		}
	}
	words := Words(last.Cmd)
	if len(words) > 1 && words[0] == "sudo" {
		words = words[1:]
	}
	if len(words) == 0 {
		return ""
	}
	_, words[0] = path.Split(words[0])
	return strings.Join(words, " ") + " "
}

// anyAnswer lists the statuses with which any of the known conditions answers "no".
const anyAnswer = "1,3,4,32"

// answersOf returns the statuses with which a statement answers "no", separated by commas, or "" if it is no condition.
func answersOf(stmt *syntax.Stmt) string {
	switch line := commandLine(stmt); {
	case stmt.Negated, conditions().MatchString(line):
		return "1"
	case stateQueries().MatchString(line):
		return anyAnswer
	}
	return ""
}

// isFilter reports whether a statement ends with a search whose output goes to a file.
func isFilter(stmt *syntax.Stmt) bool {
	parts := pipeParts(stmt)
	return !stmt.Negated && search().MatchString(commandLine(stmt)) && !quietSearch().MatchString(commandLine(stmt)) &&
		slices.ContainsFunc(parts[len(parts)-1].Redirs, func(r *syntax.Redirect) bool {
			return (r.Op == syntax.RdrOut || r.Op == syntax.AppOut) && r.N == nil && r.Word.Lit() != "/dev/null"
		})
}

func isPipe(stmt *syntax.Stmt) bool {
	chain, ok := stmt.Cmd.(*syntax.BinaryCmd)
	return ok && (chain.Op == syntax.Pipe || chain.Op == syntax.PipeAll)
}

// pipeParts returns the commands of a pipe, or else the statement itself.
func pipeParts(stmt *syntax.Stmt) []*syntax.Stmt { return operands(stmt, syntax.Pipe, syntax.PipeAll) }

// operands returns the statements that a chain of some operators joins, or else the statement itself.
func operands(stmt *syntax.Stmt, operators ...syntax.BinCmdOperator) (parts []*syntax.Stmt) {
	for {
		chain, ok := stmt.Cmd.(*syntax.BinaryCmd)
		if !ok || !slices.Contains(operators, chain.Op) {
			parts = append(parts, stmt)
			slices.Reverse(parts)
			return parts
		}
		parts, stmt = append(parts, chain.Y), chain.X
	}
}

// lastCommand returns the command that runs last if a list or a group reaches its end.
func lastCommand(stmt *syntax.Stmt) *syntax.Stmt {
	switch cmd := stmt.Cmd.(type) {
	case *syntax.BinaryCmd:
		if cmd.Op == syntax.AndStmt || cmd.Op == syntax.OrStmt {
			return lastCommand(cmd.Y)
		}
	case *syntax.Block:
		return lastCommand(cmd.Stmts[len(cmd.Stmts)-1])
	}
	return stmt
}

// firstCommand returns the part of a statement that can still read the status of the previous one.
func firstCommand(stmt *syntax.Stmt) syntax.Node {
	switch cmd := stmt.Cmd.(type) {
	case *syntax.BinaryCmd:
		return firstCommand(cmd.X)
	case *syntax.Block:
		return firstCommand(cmd.Stmts[0])
	case *syntax.Subshell:
		return firstCommand(cmd.Stmts[0])
	case *syntax.IfClause:
		return firstCommand(cmd.Cond[0])
	case *syntax.WhileClause:
		return firstCommand(cmd.Cond[0])
	case *syntax.CaseClause:
		return cmd.Word
	case *syntax.ForClause:
		return cmd.Loop
	case *syntax.FuncDecl:
		return cmd.Name
	}
	return stmt
}

// IsText reports whether a statement only prints a text of the script.
func IsText(stmt *syntax.Stmt) bool {
	name, _, _ := strings.Cut(commandLine(stmt), " ")
	hasDocument := slices.ContainsFunc(stmt.Redirs, func(r *syntax.Redirect) bool { return r.Hdoc != nil })
	return !isPipe(stmt) && (name == "echo" || name == "printf" || name == "cat" && hasDocument)
}
