package e2e

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// The checks of package lint block a change, but never a job that is already applied.
func TestLintWarnsOnlyAboutChangedJobs(t *testing.T) {
	t.Parallel()
	const file = `
job "purge" {
  schedule { cron = "0 0 9 ? * 6" }
  task "old" {
    command = "purge"
    args    = ["2020", "%H"]
  }
}
`
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	node := c.Leader()
	awaitFormat(t, node)
	for _, step := range []struct {
		file, command  string
		code, warnings int
	}{
		{file, "validate -", 0, 2},
		{file, "apply --fail-on-warning -", 1, 2},
		{file, "apply -", 0, 2},
		{file, "plan --fail-on-warning -", 0, 0},
		{file, "apply --fail-on-warning -", 0, 0},
		{strings.Replace(file, "2020", "2021", 1), "plan --fail-on-warning -", 1, 2},
	} {
		r := c.StartCLIWith(node, nil, step.file, strings.Fields(step.command)...).Wait()
		if warnings := strings.Count(r.Stderr, "in Quartz") + strings.Count(r.Stderr, "of systemd"); r.Code != step.code || warnings != step.warnings {
			t.Fatalf("rota %s: want exit code %d and %d warnings, got %+v", step.command, step.code, step.warnings, r)
		}
	}
}

func TestLintDoesNotHideOtherWarnings(t *testing.T) {
	t.Parallel()
	const file = `
dynamic "job" {
  for_each = range(30)
  labels   = ["j${job.value}"]
  content {
    task "t" {
      command = "purge"
      args    = ["%H"]
      env     = job.value == 29 ? { A = secret("missing") } : {}
    }
  }
}
`
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	awaitFormat(t, c.Leader())
	if r := c.StartCLIWith(c.Leader(), nil, file, "plan", "-").Wait(); !strings.Contains(r.Stderr, "secret that is missing") {
		t.Errorf("%+v", r)
	}
}

// A node runs a script that has become a file, and "rota try" shows the warnings of its job.
func TestTryOfScripts(t *testing.T) {
	t.Parallel()
	const file = `
job "j" {
  task "guarded" {
    driver  = "shell"
    command = <<-EOT
      #!/usr/bin/env bash
      if [[ "$${BASH_SOURCE[0]}" == "$0" ]]; then echo "main in $PWD."; fi
    EOT
  }
  task "literal" {
    command = "echo"
    args    = [literal("$HOME"), "%H"]
  }
}
`
	output, err := tryCommand(t, file).CombinedOutput()
	if err != nil || !strings.Contains(string(output), "main in /.") || !strings.Contains(string(output), "$HOME %H") ||
		!strings.Contains(string(output), "%H of systemd") {
		t.Errorf("%v:\n%s", err, output)
	}
}
