package bench

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// company is a secured server with the jobs, the history and the workers of a company.
type company struct {
	*cluster.Cluster
	t *testing.T
	// file is the path of the job file.
	file string
	// tokens has the token of each person. The admin's comes from the key file.
	tokens map[string]string
	http   *http.Client
}

// hookKey signs the calls of the job "deploy".
const hookKey = "the-key-of-the-webhook"

const sharedJobs = `
receiver "webhook" "platform" {
  all_namespaces = true
  url            = "http://127.0.0.1:1/"
}
job "restart" {
  overlap = "allow"
  param "password" {
    default   = ""
    sensitive = true
  }
  task "confirm" {
    driver          = "approval"
    timeout         = "1h"
    approvers       = ["group:support"]
    exclude_starter = true
  }
  task "restart" {
    depends_on = ["confirm"]
    command    = "/bin/true"
    shards { per_node = true }
  }
}
job "load" {
  shared_with = ["team0", "team1", "team2", "team3", "team4"]
  task "main" { driver = "noop" }
}
job "deploy" {
  trigger "call" { secret = secret("hook") }
  task "main" { driver = "noop" }
}
job "failing" {
  task "main" { command = "/bin/false" }
}
`

// companyFile returns a job file with that many jobs in five namespaces. One in thirty follows a job of another namespace.
func companyFile(jobs int) (text string, keys []model.JobKey) {
	var file strings.Builder
	file.WriteString(sharedJobs)
	for team := range 5 {
		fmt.Fprintf(&file, "namespace \"team%d\" {\n  defaults {\n    timeout = \"1h\"\n    env = { REGION = \"eu-west\" }\n  }\n}\n", team)
	}
	for i := range jobs {
		key := model.JobKey{Namespace: fmt.Sprint("team", i%5), Name: fmt.Sprint("export-customer-invoices-to-warehouse-", i)}
		start := `schedule { cron = "0 0 29 2 *" }`
		if i%30 == 0 {
			start = `after = ["default/load"]`
		}
		fmt.Fprintf(&file, "job %q {\n  namespace = %q\n  overlap = \"allow\"\n  %s\n  task \"main\" { driver = \"noop\" }\n}\n", key.Name, key.Namespace, start)
		keys = append(keys, key)
	}
	return file.String(), keys
}

// newCompany starts a company with ten runs of each job, and a worker for every 150 jobs.
func newCompany(t *testing.T, jobs int) *company {
	keyFile := cluster.NewKeyFile(t)
	c := &company{t: t, Cluster: cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: keyFile, Args: roomy.Args}), file: filepath.Join(t.TempDir(), "jobs.hcl")}
	keys, err := clusterkey.Load(keyFile)
	if err != nil {
		t.Fatal(err)
	}
	c.http, c.tokens = &http.Client{Transport: &http.Transport{TLSClientConfig: keys.Client()}}, map[string]string{"admin": keys.Admin()}
	t.Cleanup(c.http.CloseIdleConnections)
	join := c.JoinToken("web", "--namespace", "*", "--label", "role=web")
	if _, err := c.Client(0).PutSecret(t.Context(), model.DefaultNamespace, "hook", hookKey); err != nil {
		t.Fatal(err)
	}
	text, all := companyFile(jobs)
	if err := os.WriteFile(c.file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	c.rota("admin", "apply "+c.file)
	for _, name := range []string{"sam", "kim"} {
		c.tokens[name] = strings.TrimSpace(c.rota("admin", "token create "+name+" --role runner --job default/restart --group support"))
	}
	c.rota("admin", "run failing")
	var triggers errgroup.Group
	triggers.SetLimit(32)
	for i := range 10 * jobs {
		triggers.Go(func() error { return runNow(t.Context(), c.Client(0), all[i%jobs]) })
	}
	if err := triggers.Wait(); err != nil {
		t.Fatal(err)
	}
	awaitIdle(c)
	for i := range max(jobs/150, 1) {
		c.NewWorker(fmt.Sprint("web", i), join).Start()
	}
	c.WaitWorkers(c.Workers...)
	return c
}

// rota runs a command that must succeed, with the token of a person, and returns its output.
func (c *company) rota(person, command string) string {
	c.t.Helper()
	var env []string
	if person != "admin" {
		env = []string{"ROTA_TOKEN=" + c.tokens[person]}
	}
	result := c.StartCLIWith(c.Nodes[0], env, "", strings.Fields(command)...).WaitWithin(2 * time.Minute)
	if result.Code != 0 {
		c.t.Fatalf("rota %s, as %s: exit code %d: %s", command, person, result.Code, result.Stderr)
	}
	return result.Stdout
}
