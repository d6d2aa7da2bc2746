package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// awaitHealth waits until rota health, with these flags, ends with a code and has the causes in its first line.
func awaitHealth(t *testing.T, c *cluster.Cluster, n *cluster.Node, flags string, code int, causes ...string) (out string) {
	t.Helper()
	if !strings.Contains(strings.Join(causes, " "), "disk") {
		flags += " --skip disks" // that of the machine may be nearly full
	}
	cluster.Eventually(t, settleWithin, fmt.Sprintf("exit code %d and %q", code, causes), func() error {
		r := c.CLI(n, strings.Fields("health "+flags)...)
		first, _, _ := strings.Cut(r.Stdout, "\n")
		for _, cause := range append(causes, []string{"OK: ", "DEGRADED: ", "DOWN: "}[code]) {
			if r.Code != code || r.Stderr != "" || !strings.Contains(first, cause) {
				return fmt.Errorf("exit code %d:\n%s%s", r.Code, r.Stdout, r.Stderr)
			}
		}
		out = r.Stdout
		return nil
	})
	t.Log(out)
	return out
}

// TestHealthOfNodes loses one node after the other.
//
//rota:suite long
func TestHealthOfNodes(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	leader, asked, lost := c.Leader(), c.Followers()[0], c.Followers()[1]
	if out := awaitHealth(t, c, asked, "", 0, "3 of 3 voters", "1 more can fail"); !strings.Contains(out, "no node reports that automatic backups are configured") {
		t.Error("nothing mentions that there are no backups")
	}
	awaitContacts(t, asked)

	lost.Kill()
	out := awaitHealth(t, c, asked, "", 1, "node "+lost.Name+" is down")
	if third := strings.Split(out, "\n")[2]; !strings.Contains(third, "0 more can fail") {
		t.Errorf("the third line is %q", third)
	}
	awaitHealth(t, c, lost, "", 2, "no rota agent is responding")

	leader.Pause()
	awaitHealth(t, c, leader, "--timeout 200ms", 2, "no rota agent is responding", "within 200ms")
	awaitHealth(t, c, asked, "--timeout 2s", 2, "quorum lost", "1 of 3 voters", lost.Name, leader.Name)
	leader.Kill()
	asked.Restart() // other reads wait for five seconds now
	awaitHealth(t, c, asked, "--timeout 2s", 2, "quorum lost", "1 of 3 voters")
}

func awaitContacts(t *testing.T, asked *cluster.Node) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "the leader's record of each node", func() error {
		list, err := asked.Client().Nodes(t.Context(), api.Page{}, api.Read{})
		for _, n := range list.Items {
			if time.Since(n.LastContact.Time()).Abs() > time.Second || n.LeaseUntil.Sub(n.LastContact) != 3*time.Second || n.AppliedIndex != list.Index || n.ClockOffset == nil {
				return fmt.Errorf("at index %d, %s has %+v", list.Index, n.Name, n.NodeContact)
			}
		}
		return err
	})
}

// TestHealthOfJobs stages one incident after the other, and leaves out the checks of those before.
//
//rota:suite long
func TestHealthOfJobs(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n, hook := c.Nodes[0], newHookServer(t, 0)
	hook.broken.Store(true)
	broken := oneTask("broken", model.Task{Name: "main", Driver: model.DriverShell, Command: "echo no database; exit 3"})
	broken.Notify = hook.hook("x", model.EventFailure)
	put(t, n.Client(), broken)
	awaitHealth(t, c, n, "", 0)
	runJob(t, n.Client(), "broken")
	awaitHealth(t, c, n, "", 1, "job broken failed", "task main on "+n.Name, " 3")
	if out := ask(t, c, n, "logs", "broken").Stdout; out != "no database\n" {
		t.Errorf("rota logs JOB prints %q", out)
	}
	awaitHealth(t, c, n, "--skip failing", 1, "notifications of job broken", "500")
	awaitHealth(t, c, n, "--namespace other", 0)

	heavy := oneTask("heavy", model.Task{Name: "main", Driver: model.DriverShell, Command: "sleep 600", Weight: 80})
	put(t, n.Client(), heavy)
	running := runJob(t, n.Client(), "heavy")
	awaitState(t, c, running, model.RunRunning)
	waiting := runJob(t, n.Client(), "heavy")
	awaitHealth(t, c, n, "--skip failing,receivers --overdue 1s", 1, "job heavy has been waiting", "needs weight 80")
	var top api.Top
	if err := json.Unmarshal([]byte(ask(t, c, n, "top", "-o", "json").Stdout), &top); err != nil || len(top.Running) != 1 || len(top.Waiting) != 1 ||
		top.Running[0].RunID != running || top.Waiting[0].RunID != waiting || !strings.Contains(top.Waiting[0].Waiting, "needs weight 80") || top.Nodes[0].Load != 80 {
		t.Errorf("rota top: %+v, %v", top, err)
	}

	heavy.Name, heavy.Schedules = "nightly", []model.Schedule{{Every: model.Duration(3 * time.Second), StartDeadline: model.Duration(2 * time.Second)}}
	put(t, n.Client(), heavy)
	awaitHealth(t, c, n, "--skip failing,receivers", 1, "job nightly missed", "weight 80")
}

// TestHealthOfDisks: a file is in the way of the backups, and then the disk fills up.
//
//rota:suite long
func TestHealthOfDisks(t *testing.T) {
	t.Parallel()
	disk, config := cluster.SmallDisk(t, "size=32m"), filepath.Join(t.TempDir(), "agent.hcl")
	if err := os.WriteFile(config, fmt.Appendf(nil, "backup {\n  dir = %q\n}\n", filepath.Join(config, "backups")), 0o600); err != nil {
		t.Fatal(err)
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1, Dirs: []string{disk}, Args: []string{"--config", config}})
	n := c.Nodes[0]
	awaitHealth(t, c, n, "", 1, "the latest backup on node "+n.Name+" failed", "not a directory")
	if err := os.WriteFile(filepath.Join(disk, "ballast"), make([]byte, 28<<20), 0o600); err != nil {
		t.Fatal(err)
	}
	awaitHealth(t, c, n, "", 1, "the disk of node "+n.Name+" is nearly full", "also: backups")
}
