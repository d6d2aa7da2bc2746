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

const releasedQueue = `
receiver "command" "log" {
  command = "sh"
  args    = ["-c", "echo $ROTA_EVENT >> DIR/messages"]
}
job "etl" {
  schedule { cron = "0 2 1 1 *" }
  task "charge" {
    driver  = "shell"
    command = "echo charged >> DIR/charges"
  }
  task "load" {
    depends_on = ["charge"]
    driver     = "shell"
    env        = { SINCE = run.task_last_success }
    command    = "test ! -e DIR/down; echo \"$SINCE $ROTA_RUN_TIME\" >> DIR/windows"
  }
}
`

// TestAHealOfThePreviousReleaseFinishesAfterAnUpgrade checks that the queued times are resumed without a question, that each
// load continues from the time before it, and that the open alert recovers.
func TestAHealOfThePreviousReleaseFinishesAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	e := &estate{t: t, released: latest.Program(t), bin: t.TempDir(), c: cluster.New(t, cluster.Options{Nodes: 1})}
	node := e.c.Nodes[0]
	start := func(program string, format int) {
		e.released = program
		cluster.Install(t, program, e.program(node))
		node.Use(e.program(node))
		node.Start()
		e.c.WaitReady()
		e.waitFormat(format)
	}
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	waitFor := func(name, want string) {
		t.Helper()
		cluster.Eventually(t, time.Minute, want+" in "+name, func() error {
			if text, err := os.ReadFile(filepath.Join(dir, name)); !strings.Contains(string(text), want) {
				return fmt.Errorf("the file has %q (%v)", text, err)
			}
			return nil
		})
	}
	write("jobs.hcl", strings.ReplaceAll(releasedQueue, "DIR", dir))
	start(latest.Program(t), latest.format)
	e.rota(0, "apply", filepath.Join(dir, "jobs.hcl"))
	e.rota(0, "backfill", "etl", "--from", "2020-01-01", "--to", "2020-01-02", "--wait")
	write("down", "")
	e.rota(1, "backfill", "etl", "--from", "2021-01-01", "--to", "2022-01-02", "--wait")
	waitFor("messages", model.EventFailure)
	e.rota(0, "pause", "etl")
	e.rota(0, "heal", "--undone", "--from", "2019-12-01", "--yes")
	node.Stop()
	if err := os.Remove(filepath.Join(dir, "down")); err != nil {
		t.Fatal(err)
	}

	start(cluster.Binary(t), model.Format)
	e.rota(0, "resume", "etl")
	waitFor("windows", "2020-01-01T02:00:00Z 2021-01-01T02:00:00Z\n2021-01-01T02:00:00Z 2022-01-01T02:00:00Z\n")
	waitFor("messages", model.EventRecovered)
	if charges, _ := os.ReadFile(filepath.Join(dir, "charges")); strings.Count(string(charges), "charged") != 3 {
		t.Errorf("the task that had succeeded wrote %q", charges)
	}
}
