package lint

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// sinks store or send their input, and succeed even if it is empty or incomplete.
const sinks = "gzip pigz bzip2 pbzip2 xz zstd lz4 gpg age openssl tee dd split ssh aws gsutil rclone restic borg curl psql mysql mariadb sqlite3 clickhouse-client logger mail mailx"

// reliable commands practically never fail, or their failure has no consequence.
const reliable = "true : yes date sleep pwd hostname whoami id env uname nproc logger umask ulimit set unset shift trap shopt wait " +
	"exit return jobs exec break continue read . source basename dirname seq expr mktemp"

// mayFail reports whether a statement does work that can fail.
func mayFail(stmt *syntax.Stmt) bool {
	return !script.IsText(stmt) && !oneOf(commandOf(stmt.Cmd), reliable)
}

// checkPipes reports a pipe that hides the failure of the command whose output it stores.
func (c *taskCheck) checkPipes(s *shellScript) {
	if s.mentions(0, "pipefail") || strings.Contains(s.code, "PIPESTATUS") {
		return
	}
	var pipe *syntax.BinaryCmd
	syntax.Walk(s.file, func(node syntax.Node) bool {
		if found, ok := node.(*syntax.BinaryCmd); ok && pipe == nil && hidesFailure(found) {
			pipe = found
		}
		return pipe == nil
	})
	if pipe == nil {
		return
	}
	fix := `add "set -o pipefail" before it`
	if model.MayBeDash(s.shell) {
		fix = s.useBash() + ", and " + fix
	}
	c.reportf(s.attribute, "the pipe into %s on line %d of the script succeeds even if the command before it fails: %s", commandOf(pipe.Y.Cmd), pipe.OpPos.Line(), fix)
}

func hidesFailure(pipe *syntax.BinaryCmd) bool {
	isPipe := pipe.Op == syntax.Pipe || pipe.Op == syntax.PipeAll
	return isPipe && oneOf(commandOf(pipe.Y.Cmd), sinks) && mayFail(pipe.X)
}

// checkIgnoredFailures reports a script that continues after a command has failed. It does not report a script that
// handles failures in any way.
func (c *taskCheck) checkIgnoredFailures(s *shellScript) {
	if hasOption(s.options, 'e', "errexit") || strings.Contains(s.code, "$?") || strings.Contains(s.code, " ERR") {
		return
	}
	stmt := firstUnchecked(s.file.Stmts, true)
	if s.mentions('e', "errexit") {
		decided := slices.IndexFunc(s.file.Stmts, func(top *syntax.Stmt) bool { return commandOf(top.Cmd) == "set" })
		stmt = firstUnchecked(s.file.Stmts[:max(decided, 0)], false)
	}
	for _, top := range s.file.Stmts {
		if function, ok := top.Cmd.(*syntax.FuncDecl); ok && stmt == nil && !s.mentions('e', "errexit") {
			stmt = firstUnchecked([]*syntax.Stmt{function.Body}, true)
		}
	}
	if stmt != nil {
		line, _, _ := strings.Cut(sourceOf(s.code, stmt.Cmd), "\n")
		c.reportf(s.attribute, `the script continues, and can succeed, after line %d (%s) has failed: add "set -e" before it, or "set +e" if that is intended`,
			stmt.Pos().Line(), quote(line))
	}
}

// firstUnchecked returns the first statement whose failure has no effect. lastCounts is true if the result of the last
// statement is that of the script.
func firstUnchecked(stmts []*syntax.Stmt, lastCounts bool) *syntax.Stmt {
	for i, stmt := range stmts {
		counts := lastCounts && (i == len(stmts)-1 || slices.Equal(script.Words(stmts[i+1].Cmd), []string{"exit"}))
		if stmt.Background || stmt.Negated {
			continue
		}
		bodies, isLoop := bodiesOf(stmt.Cmd)
		for _, body := range bodies {
			if found := firstUnchecked(body, counts && !isLoop); found != nil {
				return found
			}
		}
		if !counts && isUnchecked(stmt) {
			return stmt
		}
	}
	return nil
}

// bodiesOf returns the lists of statements inside a command whose results nothing tests.
func bodiesOf(command syntax.Command) (bodies [][]*syntax.Stmt, isLoop bool) {
	switch cmd := command.(type) {
	case *syntax.ForClause:
		return [][]*syntax.Stmt{cmd.Do}, true
	case *syntax.WhileClause:
		return [][]*syntax.Stmt{cmd.Do}, true
	case *syntax.IfClause:
		for branch := cmd; branch != nil; branch = branch.Else {
			bodies = append(bodies, branch.Then)
		}
	case *syntax.CaseClause:
		for _, item := range cmd.Items {
			bodies = append(bodies, item.Stmts)
		}
	case *syntax.Block:
		bodies = append(bodies, cmd.Stmts)
	case *syntax.Subshell:
		bodies = append(bodies, cmd.Stmts)
	case *syntax.BinaryCmd:
		if cmd.Op != syntax.OrStmt {
			bodies = append(bodies, []*syntax.Stmt{cmd.Y})
		}
	}
	return bodies, false
}

// isUnchecked reports whether a statement is a command or a pipe that can fail.
func isUnchecked(stmt *syntax.Stmt) bool {
	switch cmd := stmt.Cmd.(type) {
	case *syntax.CallExpr:
		if len(cmd.Args) == 0 {
			return slices.ContainsFunc(cmd.Assigns, assignsOutput)
		}
		return mayFail(stmt)
	case *syntax.BinaryCmd:
		return cmd.Op == syntax.Pipe
	}
	return false
}

// assignsOutput reports whether an assignment has the form NAME=$(COMMAND), with a command that can fail.
func assignsOutput(assignment *syntax.Assign) bool {
	if assignment.Value == nil || len(assignment.Value.Parts) != 1 {
		return false
	}
	substitution, ok := assignment.Value.Parts[0].(*syntax.CmdSubst)
	return ok && len(substitution.Stmts) == 1 && commandOf(substitution.Stmts[0].Cmd) != "" && mayFail(substitution.Stmts[0])
}
