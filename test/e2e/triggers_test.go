package e2e

import (
	"fmt"
	"net/http"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// triggeredJobs append a line to a file for each run. The first moves away what has started it.
const triggeredJobs = `
defaults {
  overlap = "queue"
}

job "ingest" {
  trigger "path" {
    path  = "%[1]s/in/*.csv"
    delay = "1s"
  }
  constraint {
    attribute = "name"
    value     = "%[2]s"
  }
  task "main" {
    driver  = "shell"
    command = "files=$(ls %[1]s/in); rm -f %[1]s/in/*; echo ${run.trigger} $ROTA_NODE $files >> %[1]s/lines"
  }
}

job "deploy" {
  namespace = "web"
  param "ref" { required = true }
  trigger "call" { params = ["ref"] }
  task "main" {
    driver  = "shell"
    dir     = "~"
    command = "echo ${run.trigger} \"$ROTA_PARAM_REF\" \"$PWD\" >> %[1]s/lines"
  }
}
`

// TestTriggers: a path starts one run for each change, also for one while its agent was dead, and a job's own token
// starts that job through any node.
func TestTriggers(t *testing.T) {
	t.Parallel()
	c, dir := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)}), t.TempDir()
	watcher, other := c.Leader(), c.Followers()[0]
	awaitFormat(t, watcher)
	apply(t, c, fmt.Sprintf(triggeredJobs, dir, watcher.Name))
	var lines []string
	await := func(line string) {
		t.Helper()
		lines = append(lines, line)
		cluster.Eventually(t, settleWithin, line, func() error {
			text, _ := os.ReadFile(filepath.Join(dir, "lines")) // it is not there at first
			if got := strings.Split(strings.TrimSpace(string(text)), "\n"); !slices.Equal(got, lines) {
				return fmt.Errorf("the runs have written %q", got)
			}
			return nil
		})
	}
	arrive := func(name string) {
		t.Helper()
		if err := os.MkdirAll(filepath.Join(dir, "in"), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, "in", name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	arrive("a.csv")
	await("path " + watcher.Name + " a.csv")
	cluster.Eventually(t, settleWithin, "the end of that run", func() error {
		if r := c.CLI(other, "runs", "ingest"); !strings.Contains(r.Stdout, "succeeded") {
			return errOf(r)
		}
		return nil
	})
	watcher.Kill()
	arrive("b.csv")
	watcher.Start()
	await("path " + watcher.Name + " b.csv")

	c.WaitReady()
	token := strings.TrimSpace(ask(t, c, other, "token", "create", "hook", "--job", "deploy", "--namespace", "web").Stdout)
	addr := secure(c.Followers()[0].Addr(c))
	if status, body := request(t, "POST", addr+"/v1/jobs/deploy/call?namespace=web", `{"ref": "v1; $(id)", "pusher": {}}`, "Authorization", "Bearer "+token); status != http.StatusCreated {
		t.Fatalf("the call: %d %s", status, body)
	}
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	await("call v1; $(id) " + me.HomeDir)
	if status, body := request(t, "GET", addr+"/v1/jobs", "", "Authorization", "Bearer "+token); status != http.StatusForbidden {
		t.Errorf("a read with the caller's token: %d %s", status, body)
	}
}
