package e2e

import (
	"strings"
	"testing"
)

const scriptJobs = `
job "words" {
  param "list" { default = "a b" }
  task "t" {
    driver  = "shell"
    command = "printf '[%s]' ${params.list}"
  }
}
job "steps" {
  task "t" {
    driver  = "shell"
    command = "echo copying\ncp /no/such/file /tmp\necho removed"
  }
}
job "program" {
  task "t" {
    driver  = "shell"
    command = "#!/usr/bin/awk -f\nBEGIN { print \"from awk\" }\n"
  }
}
`

// Scripts that version 0.5.0 has stored keep their behavior until their files are applied.
//
//rota:suite long
func TestScriptsOfVersion050SurviveTheUpgrade(t *testing.T) {
	t.Parallel()
	f := upgradedWith(t, scriptJobs)
	behaveAsBefore := func() {
		f.run("", "run words --follow", 0, "[a][b]")
		f.run("", "run steps --follow", 0, "removed")
		f.run("", "run program --follow", 0, "from awk")
	}
	behaveAsBefore()
	exported := f.run("", "export", 0, `"/bin/sh"`, `script_references = "pasted"`)
	if out := f.run(exported, "apply -", 0); strings.Contains(out, "updated") {
		t.Errorf("applying the export has changed jobs:\n%s", out)
	}

	f.run(scriptJobs, "plan -", 3, "bash -euo pipefail", "quoted")
	f.run(scriptJobs, "apply -", 0)
	f.run(scriptJobs, "plan -", 0)
	f.run("", "run words --follow", 0, "[a b]")
	f.run("", "run program --follow", 0, "from awk")
	if out := f.run("", "run steps --follow", 1, "line 2"); strings.Contains(out, "removed") {
		t.Errorf("the script has continued:\n%s", out)
	}

	for _, job := range []string{"words", "steps", "program"} {
		f.run("", "rollback "+job, 0)
	}
	behaveAsBefore()
}
