package jobspec

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// shellJob decodes a job with one shell task, and fills in its defaults. inJob and inTask are further attributes.
func shellJob(t *testing.T, inJob, inTask, script string) *model.JobSpec {
	t.Helper()
	text := fmt.Sprintf("job \"j\" {\n%s\ntask \"t\" {\ndriver = \"shell\"\n%s\ncommand = %q\n}\n}\n", inJob, inTask, script)
	content, diags := Decode([]Source{{Name: "j.hcl", Bytes: []byte(text)}}, Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return content.Jobs[0].WithDefaults()
}

func TestShellOfAScript(t *testing.T) {
	for _, c := range []struct{ inJob, inTask, script, want string }{
		{script: "load", want: model.DefaultShell},
		{script: "load & wait", want: model.BackgroundShell},
		{script: "load 'http://h/?a=1&b=2' 2>&1 && load &>log", want: model.DefaultShell},
		{inTask: `shell = "bash -euo pipefail"`, script: "load & wait", want: model.DefaultShell},
		{script: "#!/bin/sh\nload", want: model.ShebangShell},
		{inJob: `shell = "/bin/sh -e"`, script: "load", want: "/bin/sh -e"},
		{inJob: `shell = "/bin/sh"`, script: "#!/usr/bin/env python3\nload()", want: model.ShebangShell},
		{inJob: `shell = "/bin/sh"`, inTask: `shell = "zsh"`, script: "load", want: "zsh"},
	} {
		if task := shellJob(t, c.inJob, c.inTask, c.script).Tasks[0]; task.Shell != c.want || task.Command != c.script {
			t.Errorf("%+v: shell = %q, command = %q", c, task.Shell, task.Command)
		}
	}
}

func TestListCommandHasItsOwnShell(t *testing.T) {
	tasks := shellJob(t, "", `shards { items_command = "ls | sort" }`, "#!/bin/bash\nload").Tasks
	if tasks[0].Shell != model.DefaultShell || tasks[1].Shell != model.ShebangShell {
		t.Errorf("the list runs with %q, and the task with %q", tasks[0].Shell, tasks[1].Shell)
	}
}

func TestReferenceInAnotherLanguageIsRefused(t *testing.T) {
	problems := problemsOf(misuse("task", `task "t"`, "command", `driver = "shell"`, `command = "#!/usr/bin/env python3\nprint('${run.id}')"`))
	if !strings.Contains(problems, "env = { VALUE = run.id }") {
		t.Errorf("got %q", problems)
	}
}
