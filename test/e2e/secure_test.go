package e2e

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// reloadEach has all nodes read their settings again, one after the other.
func reloadEach(t *testing.T, c *cluster.Cluster) {
	t.Helper()
	for _, n := range c.Nodes {
		newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
		c.WaitReady()
	}
}

// TestSecureARunningCluster takes a cluster from open to secured while jobs are due: none is lost or
// doubled, and nobody else notices before the last step.
func TestSecureARunningCluster(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	l := startLoad(t, c, 2)
	if r := c.CLI(c.Nodes[0], "secure", "--yes"); r.Code == 0 || !strings.Contains(r.Stderr, "has no key file") {
		t.Errorf("without any key: %+v", r)
	}

	file := cluster.NewKeyFile(t)
	late := c.Followers()[1] // never the first node, which is asked below with its key
	c.UseKeyFile(file)
	late.SetKeyFile("")
	reloadEach(t, c)
	cluster.Eventually(t, settleWithin, "a refusal that names the node without a key", func() error {
		r := c.CLI(c.Nodes[0], "secure", "--yes")
		if r.Code != 0 && (strings.Contains(r.Stderr, "is not in use on "+late.Name+":") || strings.Contains(r.Stderr, late.Name+" has no key file")) {
			return nil
		}
		return errOf(r)
	})
	if r := c.CLI(c.Nodes[0], "secure"); !strings.Contains(r.Stdout, "No key file on "+late.Name) {
		t.Errorf("%+v", r)
	}
	late.SetKeyFile(file)
	reloadEach(t, c)

	cluster.Eventually(t, settleWithin, "the key on every node", func() error {
		if r := c.CLI(c.Nodes[0], "secure"); !strings.Contains(r.Stdout, "All nodes have the key") {
			return errOf(r)
		}
		return nil
	})
	for _, addr := range []string{c.Nodes[0].Addr(c), secure(c.Nodes[0].Addr(c))} {
		if status, body := request(t, "GET", addr+"/v1/jobs", ""); status != http.StatusOK {
			t.Errorf("with a key and still open, %s: %d %s", addr, status, body)
		}
	}
	r := c.CLI(c.Nodes[0], "secure", "--yes")
	if r.Code != 0 || !strings.Contains(r.Stdout, "The cluster is secured.") {
		t.Fatalf("%+v", r)
	}
	cluster.Until(t, time.Now().Add(7*time.Second)) // when plain connections are refused
	c.WaitReady()
	reloadEach(t, c)
	l.verifyAllRan()
	for _, n := range c.Nodes {
		if strings.Contains(n.Log(), "no longer leading") && strings.Count(n.Log(), "leading") > 20 {
			t.Errorf("the leadership went round and round")
		}
	}
}

func TestAnAgentRefusesUnsafeDefaults(t *testing.T) {
	t.Parallel()
	cases := map[string][]string{"--key-file none": {"--bind", "192.0.2.11"}} // no interface has that address
	if os.Geteuid() == 0 {
		cases["--job-user rota"] = []string{"--key-file", cluster.NewKeyFile(t)}
		cases["job_user is not set"] = []string{"--worker", "--join", "127.0.0.1:1"}
	}
	for want, args := range cases {
		dir := t.TempDir()
		r := cluster.StartProgram(t, []string{"ROTA_KEY_FILE="}, append([]string{"agent", "--data-dir", dir}, args...)...).Wait()
		if _, err := os.Stat(filepath.Join(dir, "node-id")); r.Code != 2 || !strings.Contains(r.Stderr, want) || err == nil {
			t.Errorf("%s: %+v", args, r)
		}
	}
}
