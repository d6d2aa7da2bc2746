package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// leakingJobs print a secret and pass it on. Only "print" and "call" refer to it. Each receiver of the value appends it
// to a file outside the data directory.
const leakingJobs = `
job "leak" {
  task "print" {
    driver  = "shell"
    command = <<-EOT
      printf %%s "$DB" | base64 >&2; touch %[1]s.started
      until test -e %[1]s.gate; do sleep 0.05; done
      echo "pw=$DB"
    EOT
    env     = { DB = secret("db") }
    notify "job" {
      on     = ["success"]
      job    = "next"
      params = { p = "${tasks.print.output}" }
    }
  }
  task "line" {
    depends_on = ["print"]
    driver     = "shell"
    command    = "echo \"line $V\" | tee -a %[1]s"
    env        = { V = "${tasks.print.output}" }
  }
  task "list" {
    depends_on = ["print"]
    command    = "echo"
    args       = ["[\"${tasks.print.output}\"]"]
  }
  task "item" {
    depends_on = ["list"]
    driver     = "shell"
    command    = "echo \"item $ROTA_SHARD_ITEM $ROTA_SHARD_NAME\" | tee -a %[1]s; exit 1"
    shards { items_from = "list" }
  }
  task "missing" {
    depends_on = ["print"]
    command    = "/nowhere/${tasks.print.output}"
  }
  task "call" {
    driver  = "http"
    url     = "%[2]s"
    headers = { Key = secret("db") }
  }
  notify "webhook" {
    on     = ["failure"]
    url    = "%[3]s"
    secret = "` + hookSecret + `"
  }
}

job "next" {
  param "p" { required = true }
  task "main" {
    driver  = "shell"
    command = "echo \"param $ROTA_PARAM_P\" | tee -a %[1]s"
  }
}
`

// TestSecretsAreMaskedWhereverTheyAreShown also replaces the secret and the agent while the first task runs.
func TestSecretsAreMaskedWhereverTheyAreShown(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), LogLevel: "debug"})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprintln(w, "your key is", r.Header.Get("Key")) }))
	defer server.Close()
	n, hooks, file := c.Nodes[0], newHookServer(t, 0), filepath.Join(t.TempDir(), "received")
	putSecret(t, c, n, "db", theSecret)
	if r := c.StartCLI(n, fmt.Sprintf(leakingJobs, file, server.URL, hooks.URL), "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	id := strings.TrimSpace(ask(t, c, n, "run", "-q", "leak").Stdout)
	cluster.Eventually(t, settleWithin, "the first tasks", func() error {
		if logs := c.CLI(n, "logs", id).Stdout; !strings.Contains(logs, "your key is (redacted)") {
			return fmt.Errorf("the logs are %q", logs)
		}
		_, err := os.Stat(file + ".started")
		return err
	})
	putSecret(t, c, n, "db", "another value")
	newAgent(t, n, n.KillAgent)
	c.WaitReady()
	if err := os.WriteFile(file+".gate", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	cluster.Eventually(t, settleWithin, "the exact values and the notification", func() error {
		got, _ := os.ReadFile(file)
		for _, want := range []string{"line pw=%[1]s\n", "item pw=%[1]s pw=%[1]s\n", "param pw=%[1]s\n"} {
			if !strings.Contains(string(got), fmt.Sprintf(want, theSecret)) || len(hooks.requests()) == 0 {
				return fmt.Errorf("the tasks received %q, and the webhook %v", got, hooks.requests())
			}
		}
		return nil
	})
	checkMasked(t, c, id, fmt.Sprintf("%+v", hooks.requests()))
}

func checkMasked(t *testing.T, c *cluster.Cluster, id, notifications string) {
	t.Helper()
	n := c.Nodes[0]
	shown := map[string]string{"notifications": notifications}
	for _, command := range []string{"logs " + id, "status " + id, "status -o json " + id, "why " + id, "logs next", "runs -o json next"} {
		r := c.CLI(n, strings.Fields(command)...)
		shown[command] = r.Stdout + r.Stderr
	}
	for where, text := range shown {
		if strings.Contains(text, theSecret[:12]) || !strings.Contains(text, "(redacted)") {
			t.Errorf("%s:\n%s", where, text)
		}
	}
	if found := filesWith(t, n, theSecret); len(found) > 0 {
		t.Errorf("the secret is in %q", found)
	}
}
