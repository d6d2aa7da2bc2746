package script

import (
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// chain rewrites a pipe, or a list that is joined with && or ||.
func (r *rewriter) chain(stmt *syntax.Stmt, cmd *syntax.BinaryCmd, p place) {
	switch cmd.Op {
	case syntax.AndStmt:
		r.andList(operands(stmt, syntax.AndStmt), p)
	case syntax.OrStmt:
		left := p.before([]*syntax.Stmt{cmd.Y})
		if ignoring().MatchString(commandLine(cmd.Y)) {
			left = left.as(ignored)
		}
		r.statement(cmd.X, left)
		r.statement(cmd.Y, p)
	default:
		r.pipe(stmt, p)
	}
}

// andList makes the commands before && untested, unless they are conditions: "A && B" becomes "{ A; keep && B; }".
func (r *rewriter) andList(parts []*syntax.Stmt, p place) {
	last := parts[len(parts)-1]
	isCondition := p.scrutiny != untested || jumps().MatchString(commandLine(lastCommand(last))) || r.isRead(p, "?", "PIPESTATUS")
	opened := 0
	for i, part := range parts[:len(parts)-1] {
		filters := isFilter(part)
		if !isCondition && filters && len(processSubstitutions(part)) == 0 {
			r.filter(part, p.before(parts[i+1:]))
			opened++
			continue
		}
		if isCondition || !filters && r.isCondition(part) {
			r.statement(part, p.before(parts[i+1:]))
			continue
		}
		from, to := r.bounds(part)
		if flag := r.code[from:to]; variable().MatchString(flag) { // as in "$verbose && echo"
			r.insertWords(from, "{ [[ "+flag+" != false ]]; } 2>/dev/null && ")
		}
		r.insertWords(from, "{ ")
		r.statement(part, p.within(parts, i))
		r.insertWords(to, "; "+call("keep"))
		opened++
	}
	r.statement(last, p)
	_, to := r.bounds(last)
	r.insertWords(to, strings.Repeat("; }", opened))
}

// filter rewrites a search before && that writes to a file. It may find nothing, but any other failure stops the script.
func (r *rewriter) filter(stmt *syntax.Stmt, p place) {
	from, to := r.bounds(stmt)
	p.isFilter = true
	r.insertWords(from, "{")
	r.statement(stmt, p)
	parts := pipeParts(stmt)
	input, output := r.fileOf(parts[len(parts)-1], syntax.RdrIn), r.fileOf(parts[len(parts)-1], syntax.RdrOut, syntax.AppOut)
	r.insertWords(to, "|| "+call("filtered", stmt.Pos().Line(), input, output)+" || "+raiseHidden+"; "+call("keep"))
}

var variable = lazyregexp.New(`^"?\$\{?\w+(?:\?|:?-\w*)?\}?"?$`)

// isCondition reports whether a statement ends with a known condition, or calls a function that consists of one.
func (r *rewriter) isCondition(stmt *syntax.Stmt) bool {
	name, _, _ := strings.Cut(commandLine(stmt), " ")
	if f := r.functions[name]; f != nil {
		block, ok := f.decl.Body.Cmd.(*syntax.Block)
		return ok && len(block.Stmts) == 1 && answersOf(lastCommand(f.decl.Body)) != ""
	}
	return answersOf(lastCommand(stmt)) != ""
}

// showsJobs matches the commands that would not see the state of the shell from inside a group in a pipe.
var showsJobs = lazyregexp.New(`^(?:jobs|trap) `)

// pipe rewrites the commands of a pipe. Each writer gets a wrapper that checks whether status 141 comes from its reader.
func (r *rewriter) pipe(stmt *syntax.Stmt, p place) {
	parts := pipeParts(stmt)
	checksWriters := r.forgives(stmt, p) && !r.endsQuietly(stmt, p)
	if p.scrutiny == tested && answersOf(parts[len(parts)-1]) != "" {
		p.scrutiny = ignored
	}
	p.returns, p.next, p.isFilter = p.returns || r.isRead(p, "?", "PIPESTATUS"), nil, false
	for i, part := range parts {
		from, to := r.bounds(part)
		isChecked := checksWriters && i < len(parts)-1 && !showsJobs().MatchString(commandLine(part))
		var w wrapper
		if isChecked {
			w = wrapper{"{ ", "; " + call("wrote") + "; }"}
		}
		if r.mayStartJobs(part) { // only an explicit subshell runs the EXIT trap that checks its jobs
			w = wrapper{"( " + w.before, w.after + " )"}
		}
		r.insertWords(from, w.before)
		inner := p
		switch part.Cmd.(type) {
		case *syntax.WhileClause, *syntax.ForClause:
			inner.lists = true
		}
		r.statement(part, inner)
		between := r.code[to:]
		if sendsErrors := strings.HasPrefix(strings.TrimLeft(between, " \t"), "|&"); sendsErrors && w.after != "" {
			r.insertWords(to, "2>&1"+w.after) // the group would also send the lines of set -x
			r.edits = append(r.edits, edit{at: to + strings.Index(between, "&"), length: len("&")})
		} else {
			r.insertWords(to, w.after)
		}
	}
}

// mayStartJobs reports whether a command of a pipe may start others in the background.
func (r *rewriter) mayStartJobs(part *syntax.Stmt) bool {
	name, _, _ := strings.Cut(commandLine(part), " ")
	return r.hasBackground && !strings.Contains(r.code, "lastpipe") && (r.functions[name] != nil || part.Cmd != nil && !isSimple(part))
}
