package lint

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// Lists of commands, separated by spaces.
const (
	// sinks store or send their input, and succeed even if it is empty or incomplete.
	sinks = "gzip pigz bzip2 pbzip2 xz zstd lz4 gpg age openssl tee dd split ssh aws gsutil rclone restic borg curl psql mysql mariadb sqlite3 clickhouse-client"
	// reliable commands practically never fail, or their failure has no consequence.
	reliable = "echo printf true : yes date sleep pwd hostname whoami id env uname logger umask ulimit set unset shift trap shopt wait exit return exec"
)

// checkPipes reports a pipe that hides the failure of the command whose output it stores.
func (c *taskCheck) checkPipes(s *script) {
	if slices.Contains(s.options, "pipefail") || strings.Contains(s.code, "PIPESTATUS") {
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
	fix := `begin the script with "set -o pipefail"`
	if s.isPOSIX() {
		fix = c.useBash() + ", and " + fix
	}
	c.reportf(s.attribute, "the pipe into %s on line %d of the script succeeds even if the command before it fails: %s", commandOf(pipe.Y.Cmd), pipe.OpPos.Line(), fix)
}

func hidesFailure(pipe *syntax.BinaryCmd) bool {
	isPipe := pipe.Op == syntax.Pipe || pipe.Op == syntax.PipeAll
	return isPipe && oneOf(commandOf(pipe.Y.Cmd), sinks) && mayFail(pipe.X)
}

// mayFail reports whether a statement does work that can fail.
func mayFail(stmt *syntax.Stmt) bool {
	name := commandOf(stmt.Cmd)
	isText := name == "cat" && slices.ContainsFunc(stmt.Redirs, func(r *syntax.Redirect) bool { return r.Hdoc != nil })
	return !isText && !oneOf(name, reliable)
}

// checkIgnoredFailures reports a script of several lines that continues after a command has failed. Commands that are
// joined with a semicolon are not reported, and neither is a script that handles failures in any way.
func (c *taskCheck) checkIgnoredFailures(s *script) {
	if slices.ContainsFunc(s.options, mentionsErrexit) || strings.Contains(s.code, "$?") || strings.Contains(s.code, " ERR") {
		return
	}
	stmts := s.file.Stmts
	for i := 0; i+1 < len(stmts); i++ {
		stmt := stmts[i]
		if stmt.Background || stmt.Negated || stmt.Semicolon.IsValid() || !isUnchecked(stmt) {
			continue
		}
		line, _, _ := strings.Cut(sourceOf(s.code, stmt), "\n")
		c.reportf(s.attribute, `the script continues, and can succeed, after line %d (%s) has failed: begin it with "set -e", or with "set +e" if that is intended`,
			stmt.Pos().Line(), quote(line))
		return
	}
}

// mentionsErrexit reports whether an option of a shell turns errexit on or off.
func mentionsErrexit(option string) bool {
	isLetters := len(option) > 1 && (option[0] == '-' || option[0] == '+') && option[1] != '-'
	return option == "errexit" || isLetters && strings.Contains(option, "e")
}

// isUnchecked reports whether a statement is a command or a pipe that can fail.
func isUnchecked(stmt *syntax.Stmt) bool {
	switch cmd := stmt.Cmd.(type) {
	case *syntax.CallExpr:
		return len(cmd.Args) > 0 && mayFail(stmt)
	case *syntax.BinaryCmd:
		return cmd.Op == syntax.Pipe
	}
	return false
}
