package script

import (
	"errors"
	"fmt"
	"strings"

	lru "github.com/hashicorp/golang-lru"
	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A Launch describes how a node starts a script.
type Launch struct {
	// Argv is the command line. If File has a name, the node writes that file and appends its path.
	Argv []string
	File model.File
	// Env lists further variables, as NAME=VALUE.
	Env []string
}

// prelude begins the first line of a rewritten script. Before version 5.1, bash counts the lines of -c from 0, and so starts
// again with an empty line in front.
const prelude = `((LINENO)) || exec "$BASH" %s -c $'\n'"$BASH_EXECUTION_STRING" "$0"; eval "$_rota_needed"; _rota_begin; `

// recent holds prepared scripts of at most maxRecent bytes, because preparing one can take a millisecond.
var recent, _ = lru.New(256) // it fails only for a size below 1

const maxRecent = 32 << 10

// LaunchOf returns how to start a task of the shell driver whose references have been expanded.
func LaunchOf(job string, task *model.Task) (Launch, error) {
	code, interpreter := task.Script()
	launch := Launch{Argv: interpreter}
	if task.RunsDefaultShell() && isCompound(code) {
		p, err := prepare(task.Shell, code)
		if err != nil {
			return Launch{}, err
		}
		code, launch.Env = p.code, []string{"_rota_needed=" + p.functions, "_rota_library=" + theLibrary().all}
	}
	switch {
	case input.Shebang(code) != nil:
		launch.File = model.File{Name: fileName(job, task), Content: code[strings.Index(code, "#!"):]}
	case len(code) > MaxArgument:
		launch.File = model.File{Name: fileName(job, task), Content: code}
	default:
		launch.Argv = append(launch.Argv, "-c", code)
	}
	return launch, nil
}

// A prepared script has its prelude and its insertions. functions holds the definitions that it needs at the start.
type prepared struct{ code, functions string }

func prepare(shell, code string) (prepared, error) {
	key := [2]string{shell, code}
	if p, ok := recent.Get(key); ok {
		return p.(prepared), nil
	}
	rewritten, err := rewrite(code)
	if err != nil {
		return prepared{}, err
	}
	rewritten = fmt.Sprintf(prelude, strings.TrimPrefix(shell, "bash ")) + rewritten
	p := prepared{rewritten, theLibrary().define(theLibrary().neededBy(rewritten))}
	if len(rewritten) <= maxRecent {
		recent.Add(key, p)
	}
	return p, nil
}

// isCompound reports whether a script may have more than one command. bash replaces itself with a single command, whose
// status and signals rota then sees directly.
func isCompound(code string) bool { return strings.ContainsAny(strings.TrimSpace(code), "\n;|&(`") }

// rewrite returns a script for the default shell with its insertions.
func rewrite(code string) (string, error) {
	if (len(code)-len(strings.TrimRight(code, `\`)))%2 == 1 {
		code += `\` // the last backslash is a literal one, and must not escape an insertion
	}
	file, err := Parse(code, syntax.LangBash)
	if errors.Is(err, errUnclosed) {
		return "", err
	}
	if err != nil || len(file.Stmts) == 0 { // only a job that was stored before 0.7.0 can have a script that does not parse
		return code, nil
	}
	r := newRewriter(code, file)
	if r.kills && r.hasBackground {
		r.insert(0, "_rota_kills=1; ")
	}
	r.script(file.Stmts)
	if r.printsFunctions {
		return r.plainFunctions() + insertAll(code, r.edits), nil
	}
	return insertAll(code, r.edits), nil
}

// fileName returns the name that a script sees in $0. Scripts derive the names of their locks and logs from it.
func fileName(job string, task *model.Task) string {
	const limit = 200
	return model.ClipWhole(job+"-"+task.Name, limit)
}
