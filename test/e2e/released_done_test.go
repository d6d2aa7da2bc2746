package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

const releasedFailures = `
receiver "command" "log" {
  command = "sh"
  args    = ["-c", "echo $ROTA_EVENT >> DIR/messages"]
}
job "billing" {
  schedule { cron = "0 2 1 1 *" }
  task "charge" {
    driver  = "shell"
    command = "echo charged >> DIR/charges"
  }
  task "mail" {
    depends_on = ["charge"]
    command    = "test"
    args       = ["-e", "DIR/fixed"]
  }
}
job "provision" {
  schedule { cron = "0 2 1 1 *" }
  overlap_by = ["customer"]
  param "customer" { default = "all" }
  task "main" {
    command = "test"
    args    = ["-e", "DIR/fixed"]
  }
}
`

// TestFailuresOfTheReleaseAreMadeUpAfterAnUpgrade checks that a heal resumes a run of the release, and that open alerts
// recover, even that of a group whose runs have become side runs.
//
//rota:suite long
func TestFailuresOfTheReleaseAreMadeUpAfterAnUpgrade(t *testing.T) {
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
	waitEvents := func(event string) {
		t.Helper()
		cluster.Eventually(t, time.Minute, "the event "+event+" for both jobs", func() error {
			text, err := os.ReadFile(filepath.Join(dir, "messages"))
			if strings.Count(string(text), event) < 2 {
				return fmt.Errorf("the receiver has got %s (%v)", text, err)
			}
			return nil
		})
	}
	jobs := filepath.Join(dir, "jobs.hcl")
	if err := os.WriteFile(jobs, []byte(strings.ReplaceAll(releasedFailures, "DIR", dir)), 0o600); err != nil {
		t.Fatal(err)
	}
	start(release050.Program(t), release050.format)
	e.rota(0, "apply", jobs)
	e.rota(1, "backfill", "billing", "--from", "2020-01-01", "--to", "2020-01-03", "--wait")
	e.rota(1, "run", "provision", "--param", "customer=acme", "--wait")
	waitEvents(model.EventFailure)
	node.Stop()
	if err := os.WriteFile(filepath.Join(dir, "fixed"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	start(cluster.Binary(t), model.Format)
	e.rota(0, "heal", "--undone", "--from", "2019-12-01", "--yes", "--wait")
	e.rota(0, "run", "provision", "--param", "customer=acme", "--wait")
	waitEvents(model.EventRecovered)
	if charges, _ := os.ReadFile(filepath.Join(dir, "charges")); string(charges) != "charged\n" {
		t.Errorf("the task that had succeeded wrote %q", charges)
	}
}
