package jobspec

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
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
		{script: "#!/bin/bash --posix\nshopt -qo posix && echo $${PWD}", want: "/"},
		{script: "#!/bin/bash\nif [[ $${BASH_SOURCE[0]} == \"$0\" ]]; then echo main; fi", want: "main"},
		{script: "#!/bin/bash -e # strict\nfalse\necho reached", want: failed},
		{script: "#!/usr/bin/awk -f\nBEGIN { print \"it's $HOME\" }\n", want: "it's $HOME"},
		{script: "#!/usr/bin/env -S A=b sh\necho $A", want: "b"},
		{script: "#!/no/such/interpreter\necho reached", want: failed},
		{inTask: `shell = "/bin/sh"`, script: "#!/bin/bash -e\nfalse\necho reached", want: "reached"},
		{inTask: `shell = ""`, script: "#!/bin/bash -e\nfalse\necho reached", want: "reached"},
		{inJob: `shell = "/bin/sh"`, script: "#!/bin/bash -e\nfalse\necho reached", want: "reached"},
	} {
		task := shellJob(t, c.inJob, c.inTask, c.script).Tasks[0]
		argv := task.Argv()
		cmd, files := exec.CommandContext(t.Context(), argv[0], argv[1:]...), t.TempDir()
		cmd.Dir, cmd.Env = task.Dir, append(os.Environ(), "ROTA_FILES_DIR="+files)
		for _, file := range task.Files { // Another process writes it, so that no child of this one can hold it open.
			write := exec.CommandContext(t.Context(), "sh", "-c", `printf %s "$1" > "$0" && chmod +x "$0"`, filepath.Join(files, file.Name), file.Content)
			if err := write.Run(); err != nil {
				t.Fatal(err)
			}
		}
		output, err := cmd.Output()
		got := strings.TrimSpace(string(output))
		if err != nil {
			got += failed
		}
		if got != c.want {
			t.Errorf("%q printed %q, want %q", argv, got, c.want)
		}
	}
}

func TestUntranslatedShebangs(t *testing.T) {
	for script, warnings := range map[string]int{"#!/bin/sh\necho ${run.id}": 0, "#!/bin/bash -l\necho ${run.id}": 1, "#!/bin/sh\nflock -n $0 load": 1} {
		job := shellJob(t, "", "", script)
		if task, found := job.Tasks[0], lint.Check(job); task.Shell != "" || task.Command != script || len(found) != warnings {
			t.Errorf("shell = %q, command = %q, warnings %q", task.Shell, task.Command, found)
		}
	}
}

func TestListCommandHasItsOwnShebang(t *testing.T) {
	tasks := shellJob(t, "", `shards { items_command = "#!/bin/zsh\nls" }`, "#!/bin/bash\nload").Tasks
	if tasks[0].Shell != "/bin/zsh" || tasks[1].Shell != "/bin/bash" {
		t.Errorf("the list runs with %q, and the task with %q", tasks[0].Shell, tasks[1].Shell)
	}
}

func TestReferenceInAnotherLanguageIsRefused(t *testing.T) {
	problems := problemsOf(misuse("task", `task "t"`, "command", `driver = "shell"`, `command = "#!/usr/bin/env python3\nprint('${run.id}')"`))
	if !strings.Contains(problems, "env = { NAME = run.id }") {
		t.Errorf("got %q", problems)
	}
}
