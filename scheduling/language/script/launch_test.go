package script

import (
	"errors"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A launch is a script and its expected outcome. Status 1 stands for any failure, and stderr for a part of that output.
type launch struct {
	code, stdout string
	status       int
	stderr       string
}

func (c launch) matches(got outcome) bool {
	return strings.TrimSpace(got.stdout) == c.stdout && (got.status == 0) == (c.status == 0) && (c.status <= 1 || got.status == c.status) &&
		strings.Contains(got.stderr, c.stderr) && (c.stderr != "" || got.stderr == "")
}

var launches = []launch{
	{code: "echo a\ncp /no/file /no/copy\necho removed", stdout: "a", status: 1, stderr: "rota: line 2 of the script failed with status 1: cp /no/file /no/copy"},
	{code: "false | cat\necho stored", status: 1, stderr: "line 1 of the script failed with status 1: the commands of the pipe ended with 1 0"},
	{code: "true\necho \"removed /$UNSET\"", status: 1, stderr: "line 2: UNSET: unbound variable"},
	{code: "f() {\n  false\n}\nf\necho reached", status: 1, stderr: "line 2 of the script"},
	{code: "# comment\nx=$(false)\necho reached", status: 1, stderr: "line 2 of the script"},
	{code: "x=$(false; echo made)\necho reached", status: 1, stderr: "line 1 of the script"},
	{code: "true\nfalse " + strings.Repeat("x", 200) + "end", status: 1, stderr: "xend"}, // a secret that is cut would not be masked
	{code: "set +e\nfalse\necho reached", stdout: "reached"},
	{code: "set +o pipefail +u\nyes | head -1\necho $UNSET", stdout: "y"},
	{code: "false || true\nif false; then :; fi\necho $(false || true) reached", stdout: "reached"},
	{code: "echo a\nexit 3", stdout: "a", status: 3},
	{code: "trap 'echo cleaned' EXIT\nfalse", stdout: "cleaned", status: 1, stderr: "line 2"},
	{code: "#!/bin/sh\nfalse\necho reached", stdout: "reached"},
	{code: "#!/bin/bash -e\nfalse\necho ${run.id}", status: 1},
	{code: "#!/usr/bin/env -S bash -eo pipefail\nfalse | cat\necho reached", status: 1},
	{code: "#!/bin/bash -e -u # strict\necho $UNSET", status: 1, stderr: "unbound"},
	{code: "#!/bin/bash -e\necho a | awk '{ print $0 }'\nfalse\necho reached", stdout: "a", status: 1},
	{code: "\n  #! /usr/bin/env bash\n[[ $${BASH_SOURCE[0]} == \"$0\" ]] && echo \"$${0##*j-}\" ${run.id}", stdout: "t 7"},
	{code: "#!/usr/bin/awk -f\nBEGIN { print \"it's $${HOME}\" }\n", stdout: "it's ${HOME}"},
}

func TestLaunch(t *testing.T) {
	for _, c := range launches {
		got := run(t, jobOf(shellTask("", c.code)), map[string]string{"run.id": "7"})
		if !c.matches(got) {
			t.Errorf("%q: %+v", c.code, got)
		}
	}
}

func TestALongScriptStarts(t *testing.T) {
	padding := strings.Repeat("# "+strings.Repeat("x", 98)+"\n", 2000)
	for _, task := range []model.Task{shellTask("", padding+"echo end"), shellTask("/bin/sh", padding+"echo end"), shellTask("", "#!/bin/sh\n"+padding+"echo end")} {
		if got := run(t, jobOf(task), nil); got != (outcome{stdout: "end\n"}) {
			t.Errorf("shell %q: %+v", task.Shell, got)
		}
	}
}

func TestAReferenceGetsAVariableThatTheTaskDoesNotUse(t *testing.T) {
	spec := jobOf(shellTask("", "echo $ROTA_VALUE_1 ${params.v}"))
	spec.Tasks[0].Env = map[string]string{"ROTA_VALUE_1": "${run.id}"}
	if got := run(t, spec.WithDefaults(), map[string]string{"run.id": "7", "params.v": "a"}); got.stdout != "7 a\n" {
		t.Errorf("%+v", got)
	}
}

// The parser has no limit of its own, and would take hundreds of megabytes of stack.
func TestDeepScriptsAreNotParsed(t *testing.T) {
	for _, opening := range []string{"( ", "$(", "{ ", "$(("} {
		if _, err := Parse(strings.Repeat(opening, 30_000), syntax.LangBash); !errors.Is(err, errTooDeep) {
			t.Errorf("%q: %v", opening, err)
		}
	}
}
