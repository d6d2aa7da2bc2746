package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// incidentJobs has a job that fails until the file with the given name exists, and a job that fails for one customer.
const incidentJobs = `
job "load" {
  schedule { every = "2s" }
  task "main" {
    command = "test"
    args    = ["-e", %q]
  }
}
job "provision" {
  param "customer" { required = true }
  overlap    = "forbid"
  overlap_by = ["customer"]
  task "main" {
    command = "test"
    args    = ["${params.customer}", "=", "zeta"]
  }
}`

func TestMakingUpAnIncident(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	p, fixed := past{t, c, c.Nodes[0]}, filepath.Join(t.TempDir(), "fixed")
	clusterOf(t, c)
	apply(t, c, fmt.Sprintf(incidentJobs, fixed))
	p.expect(1, "failed", "run", "provision", "--param", "customer=acme & co", "--wait")
	p.expect(0, "succeeded", "run", "provision", "--param", "customer=zeta", "--wait")
	p.expect(1, "2 jobs are failing", "health")
	if err := os.WriteFile(fixed, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	p.expect(1, `DEGRADED: job provision \(customer="acme & co"\) failed.*undone +scheduled times`, "health")
	p.expect(0, "Not done: .*rota heal load --undone", "why", "load")
	p.expect(0, "Not included, and still not done.*rota heal --undone", "heal", "--since", "1h")
	p.expect(0, "Would queue.*load .* failed .*exit code 1.*1 failed run without a scheduled time.*add --yes", "heal", "--undone", "--since", "1h")
	p.expect(1, "not found", "heal", "--undone", "--since", "1h", "--node", "nowhere")

	for _, role := range [][]string{{"viewer"}, {"operator", "--namespace", "team", "--isolated"}} {
		token := strings.TrimSpace(p.expect(0, "", append([]string{"token", "create", role[0], "--role"}, role...)...))
		for _, args := range [][]string{{"heal", "--undone", "--since", "1h", "--yes"}, {"dismiss", "provision", "--yes"}} {
			r := c.StartCLIWith(p.n, []string{"ROTA_KEY_FILE=", "ROTA_TOKEN=" + token}, "", append(args, "--namespace", "default")...).Wait()
			if r.Code == 0 || strings.Contains(r.Stdout+r.Stderr, "acme") {
				t.Errorf("rota %s as %s: %+v", args, role, r)
			}
		}
	}

	p.expect(0, "Finished: .* succeeded", "heal", "--undone", "--since", "1h", "--node", p.n.Name, "--yes", "--wait")
	p.expect(0, "acme & co.*Nothing was changed", "dismiss", "provision")
	p.expect(0, "no longer reported", "dismiss", "provision", "--param", "customer=acme & co", "--yes")
	p.expect(0, "no job is failing", "health", "--all")
	p.expect(0, "dismiss_failures +job provision", "audit")
}
