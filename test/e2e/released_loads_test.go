package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// releasedLoads has a job that can no longer be created, and a load with two steps.
const releasedLoads = `
job "shared" {
  param "table" { default = "orders" }
  history { runs = 1 }
  task "load" {
    driver  = "shell"
    env     = { SINCE = run.last_success, TABLE = params.table }
    command = "echo \"$SINCE\" > DIR/shared; test ! -e DIR/down"
  }
}
job "steps" {
  history { runs = 1 }
  task "extract" {
    driver  = "shell"
    env     = { SINCE = run.task_last_success }
    command = "echo \"$SINCE\" > DIR/steps; echo rows; test ! -e DIR/down"
  }
  task "store" {
    depends_on = ["extract"]
    command    = "true"
    args       = [tasks.extract.output]
  }
}
`

// TestIncrementalLoadsKeepTheirValuesInAnUpgrade checks that the first load after an upgrade starts where the last one of
// the release has ended, and that a stored job which would now be refused can be applied again and rolled back.
//
//rota:suite long
func TestIncrementalLoadsKeepTheirValuesInAnUpgrade(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	e := &estate{t: t, released: release050.Program(t), bin: t.TempDir(), c: cluster.New(t, cluster.Options{Nodes: 1})}
	node := e.c.Nodes[0]
	start := func(program string, format int) {
		e.released = program
		cluster.Install(t, program, e.program(node))
		node.Use(e.program(node))
		node.Start()
		e.c.WaitReady()
		e.waitFormat(format)
	}
	write := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(strings.ReplaceAll(text, "DIR", dir)), 0o600); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	load := func(code, day, wantSince int) {
		t.Helper()
		for _, job := range []string{"shared", "steps"} {
			e.rota(code, "run", job, "--time", fmt.Sprintf("2020-01-%02d", day), "--wait")
			since, _ := os.ReadFile(filepath.Join(dir, job))
			if want := fmt.Sprintf("2020-01-%02dT00:00:00Z\n", wantSince); wantSince > 0 && string(since) != want {
				t.Errorf("on day %d, job %s loads since %q, want %q", day, job, since, want)
			}
		}
	}
	start(release050.Program(t), release050.format)
	e.rota(0, "apply", write("first.hcl", strings.ReplaceAll(releasedLoads, "runs = 1", "runs = 2")))
	e.rota(0, "apply", write("jobs.hcl", releasedLoads))
	load(0, 1, 0)
	load(0, 2, 1)
	down := write("down", "")
	load(1, 3, 2) // the successes leave the history
	node.Stop()
	if err := os.Remove(down); err != nil {
		t.Fatal(err)
	}

	start(cluster.Binary(t), model.Format)
	load(0, 4, 2)
	load(0, 5, 4)
	e.rota(1, "run", "steps", "--time", "2020-01-03")
	e.rota(0, "run", "steps", "--time", "2020-01-03", "--again", "--wait")
	e.rota(0, "apply", write("exported.hcl", e.rota(0, "export")))
	e.rota(2, "apply", filepath.Join(dir, "first.hcl"))
	e.rota(0, "rollback", "shared", "1")
	load(0, 6, 5)
}
