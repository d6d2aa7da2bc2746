package crontab

import (
	"path"
	"slices"
	"strconv"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// A line such as "test -x prog && prog" does nothing if its test is false. Cron ignores exit codes, but for rota that
// would be a failure. The import therefore makes a false test exit with a code that skips the task.

// skipCode is above the codes with which a shell reports signals, and no common program uses it.
const skipCode = 199

// guardExit follows the tests. It keeps the code 2, which means that a test itself is wrong. The && after it still
// continues only if the tests are true, so the rest of the line stays as it was.
var guardExit = " || exit $(($? == 2 ? 2 : " + strconv.Itoa(skipCode) + "))"

// startsWithTest spares most lines the parser.
var startsWithTest = lazyregexp.New(`^\s*(?:!\s+)?(?:\S*/)?(?:test|\[\[?|command)\s`)

// withGuardExit inserts guardExit after the tests with which a command begins. It reports false, and changes nothing,
// unless a false test ends the whole command.
func withGuardExit(shell, command string) (string, bool) {
	if !slices.Contains([]string{"sh", "dash", "bash"}, path.Base(shell)) || !startsWithTest().MatchString(command) {
		return command, false
	}
	file, err := script.Parse(command, syntax.LangBash)
	if err != nil || len(file.Stmts) != 1 || file.Stmts[0].Background {
		return command, false
	}
	chain := andChain(file.Stmts[0])
	tests := slices.IndexFunc(chain, func(s *syntax.Stmt) bool { return !isTest(s) })
	if tests < 1 {
		return command, false
	}
	end := chain[tests-1].End().Offset()
	return command[:end] + guardExit + command[end:], true
}

// andChain returns the statements that && joins.
func andChain(s *syntax.Stmt) []*syntax.Stmt {
	if both, ok := s.Cmd.(*syntax.BinaryCmd); ok && both.Op == syntax.AndStmt {
		return append(andChain(both.X), both.Y)
	}
	return []*syntax.Stmt{s}
}

func isTest(s *syntax.Stmt) bool {
	switch cmd := s.Cmd.(type) {
	case *syntax.TestClause:
		return true
	case *syntax.CallExpr:
		if len(cmd.Args) < 2 {
			return false
		}
		name := path.Base(cmd.Args[0].Lit())
		return name == "test" || name == "[" || name == "command" && cmd.Args[1].Lit() == "-v"
	}
	return false
}
