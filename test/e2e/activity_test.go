package e2e

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const silentJobs = `
job "silent" {
  ` + onEdge + `
  task "main" {
    driver       = "shell"
    command      = "echo \"connecting with $PW\"; echo \"::progress 3/4 as $PW\" >&2; sleep 1000"
    env          = { PW = secret("db") }
    idle_timeout = "1s"
    on_idle      = "alert"
  }
}

job "flood" {
  constraint {
    attribute = "name"
    value     = "n1"
  }
  task "main" {
    driver       = "shell"
    command      = "echo ::progress 10 >&2; while :; do seq 3000; sleep 0.1; done"
    output_limit = "16KiB"
  }
}

job "hung" {
  ` + onEdge + `
  task "main" {
    driver       = "shell"
    command      = "sleep 1000"
    idle_timeout = "1s"
  }
}
`

// TestIdleTasksAndProgress asks all three servers, of which two are followers and at least one has no session with the
// worker.
//
//rota:suite long
func TestIdleTasksAndProgress(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	w := c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	for _, args := range [][]string{{"hunter2pw", "secret", "put", "db"}, {silentJobs, "apply", "-"}} {
		if r := c.StartCLI(c.Nodes[0], args[0], args[1:]...).Wait(); r.Code != 0 {
			t.Fatalf("%+v", r)
		}
	}
	client := c.Nodes[0].Client()
	silent, flood, hung := runJob(t, client, "silent"), runJob(t, client, "flood"), runJob(t, client, "hung")
	await := func(n *cluster.Node, command string, texts ...string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, command, func() error {
			r := c.CLI(n, strings.Fields(command)...)
			for _, text := range texts {
				if !strings.Contains(r.Stdout, text) {
					return fmt.Errorf("it lacks %q: %+v", text, r)
				}
			}
			return nil
		})
	}
	await(c.Nodes[0], "why "+silent, "is running on w1")
	w.Signal(syscall.SIGHUP)
	awaitLog(t, "incarnation=2", c.Nodes...)
	for _, n := range c.Nodes {
		await(n, "status "+silent, "75% as (redacted)")
		await(n, "top", "75% as (redacted)", " 10%")
		await(n, "why "+silent, "is running on w1", "exceeds its idle_timeout", "connecting with (redacted)")
		await(n, "why "+flood, "is running on n1", "flooding its output")
	}
	await(c.Nodes[0], "status -o json "+silent, `"was_idle": true`)
	await(c.Nodes[0], "why "+hung, "stopped because it printed nothing for 1s")

	w.PauseAgent()
	defer w.ContinueAgent()
	began := time.Now()
	if r := c.CLI(c.Nodes[0], "why", silent); !strings.Contains(r.Stdout, "the node does not respond") || time.Since(began) > 5*time.Second {
		t.Errorf("after %s: %+v", time.Since(began), r)
	}
}
