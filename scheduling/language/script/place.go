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
	isWithinTest, inFunction bool
	// relaxes is true in a substitution in the redirection of a tested condition, where bash would apply -e.
	relaxes bool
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
			if body := r.functions[Words(simple.Cmd)[0]]; body != nil && readsVariable(firstCommand(body), names...) {
				return true
			}
		}
		return readsVariable(first, names...)
	})
}

func readsVariable(root syntax.Node, names ...string) bool {
	for node := range syntax.Preorder(root) {
		if lit, ok := node.(*syntax.Lit); ok && slices.Contains(names, "PIPESTATUS") && lit.Value == "PIPESTATUS" {
			return true // arithmetic needs no $
		}
		if p, ok := node.(*syntax.ParamExp); ok && p.Param != nil && slices.Contains(names, p.Param.Value) {
			return true
		}
	}
	return false
}
