package script

import (
	"fmt"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
)

// guard follows a command substitution. It expands to nothing, or stops the shell before the command starts.
const guard = `${_rota_on[!(_rota_failed=$?)]+${_rota_on[0%s]+` +
	`${_rota?line %d of the script failed with status $_rota_failed: a command in a substitution$_rota_advice}}}`

// expansions rewrites the substitutions in the words of a statement.
func (r *rewriter) expansions(stmt *syntax.Stmt, p place) {
	var found []syntax.Node
	syntax.Walk(stmt, func(node syntax.Node) bool {
		switch node.(type) {
		case *syntax.CmdSubst, *syntax.ProcSubst:
			found = append(found, node)
			return false
		case *syntax.Stmt:
			return node == stmt
		}
		return true
	})
	if len(found) == 0 {
		return
	}
	if r.isAnswer(stmt, p) {
		p.scrutiny = tested
	}
	inner := place{depth: p.depth, answers: true, lists: true, inFunction: p.inFunction, numbered: p.numbered || stmt.Pos().Line() != stmt.End().Line()}
	inner.isWithinTest = p.isWithinTest || p.scrutiny == tested
	awaited := r.awaited(stmt, p)
	for i, node := range found {
		if process, ok := node.(*syntax.ProcSubst); ok {
			r.process(process, inner, slices.Contains(awaited, process))
			continue
		}
		r.substitution(node.(*syntax.CmdSubst), stmt, p, inner, i == len(found)-1)
	}
}

// substitution rewrites a command substitution of a statement. inner is the place of its commands.
func (r *rewriter) substitution(sub *syntax.CmdSubst, stmt *syntax.Stmt, p, inner place, isLast bool) {
	if len(sub.Stmts) == 0 {
		return
	}
	cmd, isCall := stmt.Cmd.(*syntax.CallExpr)
	isInputOfCondition := isCall && start(sub) >= end(cmd) && answersOf(stmt) != ""
	context := ""
	switch {
	case p.scrutiny == ignored, p.scrutiny == tested && (outputTest().MatchString(commandLine(stmt)) || isInputOfCondition):
		inner = inner.as(ignored)
		inner.relaxes = isInputOfCondition
	case isLast && isCall && len(cmd.Args) == 0: // the assignment has the status of the substitution
		isCount := counting().MatchString(commandLine(sub.Stmts[len(sub.Stmts)-1]))
		inner.returns = !isCount || p.scrutiny == tested || r.isRead(p, "?")
	case inner.isWithinTest:
		context = "tested"
	default:
		context = "untested"
	}
	switch {
	case nestsBackquotes(sub): // only a stored job has them, and the offsets inside are unreliable
	case sub.Backquotes:
		r.list(sub.Stmts, inner)
	default:
		r.inParentheses(sub, sub.Stmts, inner)
	}
	probe := "$(_rota_load probe " + context + " 2>/dev/null)"
	if head := headOf(stmt); head != nil && start(sub) < end(head) {
		probe = "" // bash 4.4 cannot parse it there
	}
	if context != "" {
		r.insert(end(sub), fmt.Sprintf(guard, probe, sub.Pos().Line()))
	}
}

// nestsBackquotes reports whether a node is a substitution in backquotes that contains another.
func nestsBackquotes(node syntax.Node) bool {
	if !hasBackquotes(node) {
		return false
	}
	for inner := range syntax.Preorder(node) {
		if inner != node && hasBackquotes(inner) {
			return true
		}
	}
	return false
}

func hasBackquotes(node syntax.Node) bool {
	sub, ok := node.(*syntax.CmdSubst)
	return ok && sub.Backquotes
}

// process rewrites a process substitution. If it is awaited, its commands run in a subshell, and it reports their status.
func (r *rewriter) process(process *syntax.ProcSubst, inner place, isAwaited bool) {
	if !isAwaited {
		r.inParentheses(process, process.Stmts, inner.as(ignored))
		return
	}
	r.insert(start(process)+len("<("), call("sending")+"; ( "+call("inside")+"; ")
	r.inParentheses(process, process.Stmts, inner)
	r.insert(end(process)-len(")"), " ); "+call("sent", process.Pos().Line()))
}

// inParentheses rewrites the statements of a substitution. bash 5.2 parses and prints them again, and then loses the first
// semicolon after a here-document. Such statements are therefore passed to eval.
func (r *rewriter) inParentheses(sub syntax.Node, stmts []*syntax.Stmt, inner place) {
	from, to, before := start(sub)+len("$("), end(sub)-len(")"), len(r.edits)
	inner.depth++
	r.list(stmts, inner)
	const maxDepth = 4 // each level triples the number of quotes
	if inner.depth > maxDepth || !strings.Contains(strings.ReplaceAll(r.code[from:to], "<<<", ""), "<<") {
		return
	}
	edits := r.edits[before:]
	for i := range edits {
		edits[i].at -= from
	}
	quoted := input.ShellQuote(insertAll(r.code[from:to], edits))
	r.edits = append(r.edits[:before], edit{from, to - from, "{ eval " + quoted + " 2>&219; } 219>&2 2>/dev/null"})
}
