package script

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// A wrapper is the text that a rewriter inserts before and after a statement.
type wrapper struct{ before, after string }

// setsTrap matches the commandLine of a command that may set -E, or a trap for ERR or EXIT. An empty word is not a literal.
var setsTrap = lazyregexp.New(`^(?:source |\. |set (?:.* )?(?:[-+]\w*E|errtrace)|trap (?:[^- ]\S*|-|--)? (?:.* )?(?i:err|exit|0)? )`)

// wrappersOf returns the wrappers of a statement, beginning with the outermost. Most of them are empty.
func (r *rewriter) wrappersOf(stmt *syntax.Stmt, p place) []wrapper {
	var relaxing, numbering wrapper
	if p.relaxes && stmt.Cmd != nil {
		relaxing = wrapper{"{ " + call("relax") + ";", "; }"}
	}
	if p.numbered && (isSimple(stmt) || commandLine(stmt) != "" || isPipe(stmt)) {
		numbering = wrapper{"{ " + call("at", stmt.Pos().Line()) + ";", "; }"}
	} else if p.isGrouped && !stmt.Background {
		numbering = wrapper{"{", "; }"}
	}
	return []wrapper{relaxing, numbering, r.answering(stmt, p), r.settling(stmt, p), r.innermost(stmt, p)}
}

// answering returns the wrapper that lets a substitution or a piped loop continue after a condition has answered "no".
func (r *rewriter) answering(stmt *syntax.Stmt, p place) wrapper {
	switch line := stmt.Pos().Line(); {
	case p.scrutiny != untested || p.returns:
	case p.answers && r.isRead(p, "?"):
		return wrapper{"{", "&& " + call("keep") + "; }"}
	case r.isAnswer(stmt, p):
		return wrapper{"{", "|| " + call("answer", line, answersOf(stmt), r.fileOf(stmt, syntax.RdrIn)) + " || _rota_raise; }"}
	case p.lists && len(p.next) == 0 && len(operands(stmt, syntax.AndStmt)) > 1:
		return wrapper{"{", "; " + call("answer", line, anyAnswer, os.DevNull) + "; }"}
	}
	return wrapper{}
}

// fileOf returns the file that a statement opens with one of some operators, or /dev/null if there is none that can be named a
// second time.
func (r *rewriter) fileOf(stmt *syntax.Stmt, operators ...syntax.RedirOperator) string {
	for _, redirect := range stmt.Redirs {
		file := r.code[start(redirect.Word):end(redirect.Word)]
		if redirect.N == nil && slices.Contains(operators, redirect.Op) && !strings.ContainsAny(file, "(`\n") {
			return file
		}
	}
	return os.DevNull
}

// raiseHidden fails with the status that the previous call has found, and otherwise passes $? on without stopping the script.
var raiseHidden = "{ " + call("is_hidden") + " && _rota_raise; }"

// settling returns the wrapper that makes a statement fail with its redirections, its loop head and its process substitutions.
func (r *rewriter) settling(stmt *syntax.Stmt, p place) wrapper {
	count := len(r.awaited(stmt, p))
	if count == 0 && !r.opensFiles(stmt, p) && r.countingLoop(stmt, p) == nil {
		return wrapper{}
	}
	after := "; " + reporting(call("settle", stmt.Pos().Line(), count)) + " || " + raiseHidden + "; }"
	if count > 0 {
		after += " 217<> <(:)" // a pipe on which the substitutions send their statuses
	}
	return wrapper{"{", after}
}

// innermost returns the wrapper of a pipe, a subshell, or a command that prints functions or may set a trap.
func (r *rewriter) innermost(stmt *syntax.Stmt, p place) wrapper {
	switch cmd := stmt.Cmd.(type) {
	case *syntax.BinaryCmd:
		reader := "any"
		if r.endsQuietly(stmt, p) {
			reader = "quiet"
		}
		if isPipe(stmt) && r.forgives(stmt, p) {
			return wrapper{"{ " + call("before", reader, cmd.Y.Pos().Line()) + ";", "; " + call("piped") + "; }"}
		}
	case *syntax.Subshell:
		if p.scrutiny == untested && !stmt.Background && !p.isTimed { // bash before 5.1 does not know its line
			return wrapper{"{ {", fmt.Sprintf("; } 2>&$((LINENO=%d,2)); }", stmt.Pos().Line())}
		}
	case *syntax.DeclClause:
		if r.prints(stmt, cmd) {
			return wrapper{`( { eval "${_rota_plain-}"; } 2>/dev/null;`, ")"}
		}
	case *syntax.CallExpr:
		if setsTrap().MatchString(commandLine(stmt)) {
			return wrapper{"{ " + call("yield") + ";", "; " + call("adopt", `"$?" "$(trap -p ERR EXIT)"`, stmt.Pos().Line()) + "; }"}
		}
	}
	return wrapper{}
}

func isSimple(stmt *syntax.Stmt) bool {
	_, isCall := stmt.Cmd.(*syntax.CallExpr)
	_, isDeclaration := stmt.Cmd.(*syntax.DeclClause)
	return isCall || isDeclaration
}

// isAnswer reports whether a statement is a condition in a substitution that continues after the answer "no".
func (r *rewriter) isAnswer(stmt *syntax.Stmt, p place) bool {
	return p.answers && p.scrutiny == untested && !p.returns && !isPipe(stmt) && answersOf(stmt) != ""
}

// canFollow reports whether a command may be inserted after a statement. It would overwrite PIPESTATUS, and in the
// background, $! would no longer be the process that the script wants to signal.
func (r *rewriter) canFollow(stmt *syntax.Stmt, p place) bool {
	return !r.isRead(p, "PIPESTATUS") && (!stmt.Background || !r.kills)
}

// forgives reports whether a pipe may forgive writers whose reader stops early. A script that sets pipefail itself
// gets the behavior of bash.
func (r *rewriter) forgives(stmt *syntax.Stmt, p place) bool {
	hasOwnPipefail := r.ownPipefail < start(stmt) || p.inFunction && r.ownPipefail < len(r.code)
	return !hasOwnPipefail && !p.isFilter && r.canFollow(stmt, p)
}

// endsQuietly reports whether the success of a pipe's last command means that grep -q has matched.
func (r *rewriter) endsQuietly(stmt *syntax.Stmt, p place) bool {
	return quietSearch().MatchString(commandLine(stmt)) && !r.isAnswer(stmt.Cmd.(*syntax.BinaryCmd).Y, p)
}

// opensFiles reports whether a statement is a compound command with a redirection. If that fails, bash before 5.1 ignores -e.
func (r *rewriter) opensFiles(stmt *syntax.Stmt, p place) bool {
	switch stmt.Cmd.(type) {
	case *syntax.Block, *syntax.WhileClause, *syntax.ForClause, *syntax.IfClause, *syntax.CaseClause:
		return len(stmt.Redirs) > 0 && p.scrutiny == untested && r.canFollow(stmt, p)
	}
	return false
}

// countingLoop returns the head of a statement such as "for ((i = 0; i < n; i++))", or nil. bash ignores -e after an error in it.
func (r *rewriter) countingLoop(stmt *syntax.Stmt, p place) *syntax.CStyleLoop {
	if head := headOf(stmt); head != nil && head.Init != nil && head.Cond != nil && head.Post != nil && p.scrutiny == untested && r.canFollow(stmt, p) {
		return head
	}
	return nil
}

func headOf(stmt *syntax.Stmt) (head *syntax.CStyleLoop) {
	if loop, ok := stmt.Cmd.(*syntax.ForClause); ok {
		head, _ = loop.Loop.(*syntax.CStyleLoop)
	}
	return head
}

// awaited returns the process substitutions whose status a statement waits for.
func (r *rewriter) awaited(stmt *syntax.Stmt, p place) []*syntax.ProcSubst {
	found := processSubstitutions(stmt)
	if len(found) == 0 || p.scrutiny == ignored || strings.HasPrefix(commandLine(stmt), "exec ") || quietSearch().MatchString(commandLine(stmt)) || !r.canFollow(stmt, p) {
		return nil
	}
	return found
}

// processSubstitutions returns the process substitutions in the arguments and redirections of a statement.
func processSubstitutions(stmt *syntax.Stmt) (found []*syntax.ProcSubst) {
	var words []*syntax.Word
	if cmd, ok := stmt.Cmd.(*syntax.CallExpr); ok {
		words = slices.Clone(cmd.Args)
	}
	for _, redirect := range stmt.Redirs {
		words = append(words, redirect.Word)
	}
	for _, word := range words {
		for _, part := range word.Parts {
			if process, ok := part.(*syntax.ProcSubst); ok && len(process.Stmts) > 0 {
				found = append(found, process)
			}
		}
	}
	return found
}
