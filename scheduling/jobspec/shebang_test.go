package jobspec

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// shellJob decodes a job with one shell task. inJob and inTask are further attributes.
func shellJob(t *testing.T, inJob, inTask, script string) *model.JobSpec {
	t.Helper()
	text := fmt.Sprintf("job \"j\" {\n%s\ntask \"t\" {\ndriver = \"shell\"\n%s\ncommand = %q\n}\n}\n", inJob, inTask, script)
	content, diags := Decode([]Source{{Name: "j.hcl", Bytes: []byte(text)}}, Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return &content.Jobs[0]
}

func TestScriptRunsWithItsInterpreter(t *testing.T) {
	const failed = "(failed)"
	for _, c := range []struct{ inJob, inTask, script, want string }{
		{script: "#!/bin/bash -e\nfalse\necho reached", want: failed},
		{script: "#!/bin/sh -eu\necho $UNSET_VARIABLE", want: failed},
		{script: "\n  #! /usr/bin/env bash\n[[ a == a ]] && echo $LINENO", want: "3"},
		{script: "#!/usr/bin/env -S bash -eo pipefail\nfalse | cat\necho reached", want: failed},
		{script: "#!/bin/bash -e\necho $LINENO", want: "2"},
		{script: "#!/bin/bash --posix\ncat\nshopt -qo posix && echo 'END_OF_SCRIPT'\nEND_OF_SCRIPT() { :; }\nEND_OF_SCRIPT\necho $0", want: "END_OF_SCRIPT\n/dev/fd/3"},
		{script: "#!/usr/bin/awk -f\nBEGIN { print \"it's $HOME\" }\n", want: "it's $HOME"},
		{script: "#!/usr/bin/env A=b sh\necho $A", want: "b"},
		{script: "#!/no/such/interpreter\necho reached", want: failed},
		{inTask: `shell = "/bin/sh"`, script: "#!/bin/bash -e\nfalse\necho reached", want: "reached"},
		{inTask: `shell = ""`, script: "#!/bin/bash -e\nfalse\necho reached", want: "reached"},
		{inJob: `shell = "/bin/sh"`, script: "#!/bin/bash -e\nfalse\necho reached", want: "reached"},
	} {
		task := shellJob(t, c.inJob, c.inTask, c.script).Tasks[0]
		argv := task.Argv()
		output, err := exec.CommandContext(t.Context(), argv[0], argv[1:]...).Output()
		got := strings.TrimSpace(string(output))
		if err != nil {
			got += failed
		}
		if got != c.want {
			t.Errorf("%q printed %q, want %q", argv, got, c.want)
		}
	}
}

func TestPlainShebangLeavesTheJobUnchanged(t *testing.T) {
	const script = "#!/bin/sh\necho ${run.id}"
	if task := shellJob(t, "", "", script).Tasks[0]; task.Shell != "" || task.Command != script {
		t.Errorf("shell = %q, command = %q", task.Shell, task.Command)
	}
}

func TestListCommandHasItsOwnShebang(t *testing.T) {
	tasks := shellJob(t, "", `shards { items_command = "#!/bin/zsh\nls" }`, "#!/bin/bash\nload").Tasks
	if tasks[0].Shell != "/bin/zsh" || tasks[1].Shell != "/bin/bash" {
		t.Errorf("the list runs with %q, and the task with %q", tasks[0].Shell, tasks[1].Shell)
	}
}
