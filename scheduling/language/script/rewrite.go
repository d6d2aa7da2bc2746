package script

import (
	"fmt"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// A rewriter inserts calls of the functions of runtime.bash into a script for the default shell. It never removes text
// or adds a line, so bash reports the author's line numbers. docs/design/scripts.md describes each insertion.
type rewriter struct {
	code      string
	edits     []edit
	functions map[string]*function
	// ownPipefail is the offset at which the script first sets pipefail itself, or the length of the script.
	ownPipefail int
	// hasBackground is true if the script uses &, and kills if it may signal a process.
	hasBackground, kills bool
	// exportsAll is true if the script has "set -a", which also exports functions.
	exportsAll, printsFunctions bool
	// mentions counts each literal word, and handlers its uses as the command of a trap.
	mentions, handlers map[string]int
	// readsStatus is false if the script certainly reads neither $? nor PIPESTATUS.
	readsStatus bool
}

// maxGroup bounds the statements of a group, because bash parses all of them before it runs the first.
const maxGroup = 8

// changesSyntax reports whether a statement may have to run before bash parses the following ones.
func changesSyntax(stmt string) bool {
	return slices.ContainsFunc([]string{"shopt", "alias", "source", "eval", ". "}, func(word string) bool { return strings.Contains(stmt, word) })
}

func newRewriter(code string, file *syntax.File) *rewriter {
	r := &rewriter{code: code, functions: map[string]*function{}, mentions: map[string]int{}, handlers: map[string]int{}, ownPipefail: len(code)}
	r.readsStatus = strings.Contains(code, "$?") || strings.Contains(code, "${?") || strings.Contains(code, "PIPESTATUS")
	for node := range syntax.Preorder(file) {
		switch node := node.(type) {
		case *syntax.FuncDecl:
			r.declare(node)
		case *syntax.Lit:
			r.mentions[node.Value]++
			r.kills = r.kills || isKill(node.Value)
		case *syntax.SglQuoted:
			r.kills = r.kills || isKill(node.Value)
		case *syntax.Stmt:
			r.hasBackground = r.hasBackground || node.Background
			line := commandLine(node)
			if words := Words(node.Cmd); len(words) > 2 && words[0] == "trap" {
				r.handlers[words[1]]++
			}
			r.exportsAll = r.exportsAll || strings.HasPrefix(line, "set ") && setsAllExport().MatchString(line)
			if strings.HasPrefix(line, "set ") && strings.Contains(line, "o pipefail ") {
				r.ownPipefail = min(r.ownPipefail, start(node))
			}
		}
	}
	return r
}

var (
	setsAllExport = lazyregexp.New(` -\w*a|allexport`)
	killCommand   = lazyregexp.New(`(?:^|[\s;&|/])(?:p?kill|killall)(?:\s|$)`)
)

func isKill(text string) bool {
	return strings.Contains(text, "kill") && killCommand().MatchString(text)
}

// script rewrites the statements of a whole script. It puts them into groups: after an error in an expansion, bash
// abandons the current group and ignores -e, which the beginning of the next one notices.
func (r *rewriter) script(stmts []*syntax.Stmt) {
	r.insertWords(start(stmts[0]), "{ ")
	for i, stmt := range stmts {
		p := place{}.within(stmts, i)
		r.statement(stmt, p)
		isLast := i == len(stmts)-1
		from, to := r.bounds(stmt)
		isDue := i%maxGroup == maxGroup-1 || changesSyntax(r.code[from:to])
		if !isLast && (!isDue || !strings.Contains(r.code[to:start(stmts[i+1])], "\n") || r.isRead(p, "PIPESTATUS")) {
			continue
		}
		if stmt.Background {
			r.insertWords(int(stmt.Semicolon.Offset())+1, " "+call("reached")+"; }")
		} else {
			r.insertWords(to, "; "+call("reached")+"; }")
		}
		if isLast {
			r.insert(len(r.code), "\n\n"+reporting(call("resume", stmt.Pos().Line())))
		} else {
			r.insertWords(start(stmts[i+1]), "{ "+reporting(call("resume", 0))+"; ")
		}
	}
}

// call returns a command that calls a function of the runtime. It is hidden from set -x, and its status does not stop the script.
func call(function string, args ...any) string {
	for _, arg := range args {
		function += " " + fmt.Sprint(arg)
	}
	return "{ _rota_" + function + ` "$_" && : "$_"; } 2>/dev/null`
}

// reporting lets a call print a message.
func reporting(call string) string {
	return strings.TrimSuffix(call, "2>/dev/null") + "219>&2 2>/dev/null"
}

func (r *rewriter) insert(at int, text string) { r.edits = append(r.edits, edit{at: at, text: text}) }

// insertWords inserts a text between spaces, so that it does not join a keyword, a comment or an operator.
func (r *rewriter) insertWords(at int, text string) {
	if text != "" {
		r.insert(at, " "+strings.TrimSpace(text)+" ")
	}
}

// insertAll applies insertions to a script. Those at the same offset keep their order.
func insertAll(code string, edits []edit) string {
	t := template{code: code}
	t.apply(edits)
	return t.code
}

// bounds returns the offsets of a statement without its leading "!", its terminator and its here-documents.
func (r *rewriter) bounds(stmt *syntax.Stmt) (from, to int) {
	from, to = len(r.code), 0
	switch cmd := stmt.Cmd.(type) {
	case nil:
	case *syntax.BinaryCmd:
		from = start(stmt)
		if isPipe(stmt) {
			from, _ = r.bounds(pipeParts(stmt)[0])
		}
		_, to = r.bounds(cmd.Y)
	default:
		from, to = start(cmd), end(cmd)
		if inner := innerStatement(cmd); inner != nil {
			_, to = r.bounds(inner)
		}
	}
	for _, redirect := range stmt.Redirs {
		from, to = min(from, start(redirect)), max(to, end(redirect.Word))
	}
	return from, to
}

// innerStatement returns the statement with which a command such as "time load" ends, or nil.
func innerStatement(command syntax.Command) *syntax.Stmt {
	switch cmd := command.(type) {
	case *syntax.TimeClause:
		return cmd.Stmt
	case *syntax.CoprocClause:
		return cmd.Stmt
	case *syntax.FuncDecl:
		return cmd.Body
	}
	return nil
}

func (r *rewriter) list(stmts []*syntax.Stmt, p place) {
	for i, stmt := range stmts {
		r.statement(stmt, p.within(stmts, i))
	}
}

// statement rewrites a statement and everything in it.
func (r *rewriter) statement(stmt *syntax.Stmt, p place) {
	if stmt.Negated {
		p = p.as(tested)
	}
	next := p.next
	if stmt.Background {
		p.next, p.returns = nil, true                         // wait returns its status
		p.numbered, p.relaxes = p.numbered && !r.kills, false // $! must stay the command itself
	}
	from, to := r.bounds(stmt)
	wrappers := r.wrappersOf(stmt, p)
	for _, w := range wrappers {
		r.insertWords(from, w.before)
	}
	r.command(stmt, p)
	for _, w := range slices.Backward(wrappers) {
		r.insertWords(to, w.after)
	}
	if stmt.Background && !slices.ContainsFunc(next, isDisown) {
		r.insertWords(int(stmt.Semicolon.Offset())+1, " "+call("load started", stmt.Pos().Line())+";")
	}
}

func isDisown(stmt *syntax.Stmt) bool { return strings.HasPrefix(commandLine(stmt), "disown ") }

// command rewrites the inside of a statement.
func (r *rewriter) command(stmt *syntax.Stmt, p place) {
	p.isGrouped, p.isTimed = false, false
	body := p
	if p.scrutiny == tested {
		body.scrutiny = ignored
	}
	switch cmd := stmt.Cmd.(type) {
	case *syntax.BinaryCmd:
		r.chain(stmt, cmd, p)
	case *syntax.Block:
		r.list(cmd.Stmts, body)
	case *syntax.Subshell:
		// A subshell replaces itself with its only command, and the error would then name the line of the parenthesis.
		body.isGrouped = len(cmd.Stmts) == 1 && !stmt.Background && cmd.Lparen.Line() != cmd.Rparen.Line()
		r.list(cmd.Stmts, body)
	case *syntax.IfClause:
		for branch := cmd; branch != nil; branch = branch.Else {
			r.list(branch.Cond, body.before(branch.Then, firstStatements(branch.Else)))
			r.list(branch.Then, body)
		}
	case *syntax.WhileClause:
		r.list(cmd.Cond, body.before(cmd.Do))
		r.list(cmd.Do, body.repeated())
	case *syntax.ForClause:
		r.list(cmd.Do, body.repeated())
	case *syntax.CaseClause:
		for _, item := range cmd.Items {
			r.list(item.Stmts, body)
		}
	case *syntax.FuncDecl:
		r.function(cmd, p)
	case *syntax.TimeClause, *syntax.CoprocClause:
		if inner := innerStatement(cmd); inner != nil {
			p.isTimed = true
			r.statement(inner, p)
		}
	}
	r.expansions(stmt, p)
	r.builtin(stmt, p)
}

// firstStatements returns the statements with which an elif or else branch begins.
func firstStatements(branch *syntax.IfClause) []*syntax.Stmt {
	if branch == nil {
		return nil
	}
	return slices.Concat(branch.Cond, branch.Then)
}

// builtin corrects the commands of bash itself.
func (r *rewriter) builtin(stmt *syntax.Stmt, p place) {
	// An assignment such as ((n++)) has status 1 if its value is 0, although nothing has failed.
	isUnused := p.scrutiny == untested && (!p.returns || p.inLoop) && !r.isRead(p, "?")
	switch cmd := stmt.Cmd.(type) {
	case *syntax.ArithmCmd:
		if isUnused && cmd.X != nil && assigns().MatchString(r.code[start(cmd.X):end(cmd.X)]) {
			r.insert(int(cmd.Right.Offset()), ",1")
		}
	case *syntax.LetClause:
		if isUnused && assigns().MatchString(r.code[start(cmd.Exprs[len(cmd.Exprs)-1]):end(cmd)]) {
			r.insert(end(cmd), " 1")
		}
	case *syntax.DeclClause:
		r.export(cmd)
	}
	if head := r.countingLoop(stmt, p); head != nil { // the mark stays unless the condition has been evaluated
		r.insert(start(head.Init), "_rota_opening=BASHPID,")
		r.insert(start(head.Cond), "(")
		r.insert(end(head.Cond), ")?(_rota_opening=0,1):(_rota_opening=0)")
		r.insert(start(head.Post), "_rota_opening=BASHPID,")
	}
	if r.opensFiles(stmt, p) {
		r.insert(start(stmt.Redirs[0]), fmt.Sprintf(" 2>&$((_rota_opening=BASHPID,LINENO=%d,2)) ", stmt.Redirs[0].Pos().Line()))
		r.insert(end(stmt.Redirs[len(stmt.Redirs)-1].Word), " 2>&$((_rota_opening=0,2))")
	}
	for _, redirect := range stmt.Redirs {
		if r.code[start(redirect):end(redirect.Word)] == "2>&-" { // rota's functions need a standard error that they can copy
			r.edits = append(r.edits, edit{start(redirect), len("2>&-"), "2>/dev/null"})
		}
	}
}

var assigns = lazyregexp.New(`^["' ]*(?:\+\+|--|[\w$]+(?:\[.*\])?\s*(?:\+\+[\s"']*$|--[\s"']*$|[-+*/%|&^]?=[^=]))`)
