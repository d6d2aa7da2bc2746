package script

import (
	"slices"

	"mvdan.cc/sh/v3/syntax"
)

// A scrutiny says whether the script tests the status of a statement, which makes bash ignore -e.
type scrutiny int

const (
	untested scrutiny = iota
	// tested is the condition itself. The script does not test the substitutions in its arguments.
	tested
	// ignored is anything inside a tested group, a test of output, or a command before "|| true".
	ignored
)

// A place describes the surroundings of a statement.
type place struct {
	scrutiny scrutiny
	// next holds the commands that may run directly after the statement.
	next []*syntax.Stmt
	// returns is true if the status of the statement may become that of a function.
	returns bool
	// answers is true if only the output of the enclosing substitution matters, so that a condition may answer "no".
	// lists is true if a list such as "[ -e a ] && load" may.
	answers, lists bool
	// numbered is true where LINENO is wrong, which is inside a substitution whose command spans several lines.
	numbered bool
	// isWithinTest is true inside a substitution of a tested command.
	isWithinTest, inFunction, inLoop bool
	// relaxes is true in a substitution in the redirection of a tested condition, where bash would apply -e.
	relaxes bool
	// isGrouped is true if the statement needs braces around it, and isFilter if its statuses are checked after it.
	isGrouped, isFilter bool
	// isTimed is true after "time", which prints to the redirections of a subshell.
	isTimed bool
	// depth counts the enclosing substitutions.
	depth int
}

// within returns the place of one statement of a list that is in this place.
func (p place) within(stmts []*syntax.Stmt, i int) place {
	if i < len(stmts)-1 {
		p.next, p.returns = stmts[i+1:i+2], false
	}
	return p
}

// as returns the place with another scrutiny, unless it is already more tolerant.
func (p place) as(t scrutiny) place {
	p.scrutiny = max(p.scrutiny, t)
	return p
}

// repeated returns the place of the body of a loop. What follows the loop sees only the status of its last round.
func (p place) repeated() place {
	p.next, p.inLoop = nil, true
	return p
}

// before returns the place of a condition after which the first statement of any of the lists may run.
func (p place) before(lists ...[]*syntax.Stmt) place {
	p.next = slices.Clip(p.next)
	for _, list := range lists {
		p.next = append(p.next, list[:min(len(list), 1)]...)
	}
	return p.as(tested)
}

// isRead reports whether a command that runs directly after a place reads one of some variables, also in a function.
func (r *rewriter) isRead(p place, names ...string) bool {
	return r.readsStatus && slices.ContainsFunc(p.next, func(stmt *syntax.Stmt) bool {
		first := firstCommand(stmt)
		if simple, ok := first.(*syntax.Stmt); ok && len(Words(simple.Cmd)) > 0 {
			if f := r.functions[Words(simple.Cmd)[0]]; f != nil && slices.ContainsFunc(names, func(name string) bool { return f.reads[name] }) {
				return true
			}
		}
		return readsVariable(first, names...)
	})
}

// readsVariable reports whether a node reads one of some variables before it has run any command.
func readsVariable(root syntax.Node, names ...string) (found bool) {
	syntax.Walk(root, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.CmdSubst:
			found = found || len(node.Stmts) > 0 && readsVariable(firstCommand(node.Stmts[0]), names...)
			return false
		case *syntax.Lit: // arithmetic needs no $
			found = found || node.Value == "PIPESTATUS" && slices.Contains(names, node.Value)
		case *syntax.ParamExp:
			found = found || node.Param != nil && slices.Contains(names, node.Param.Value)
		}
		return !found
	})
	return found
}
