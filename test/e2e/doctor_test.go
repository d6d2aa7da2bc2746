package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// finding is what "rota doctor -o json" prints a list of.
type finding struct{ Check, Result, Text, Cure string }

// examine runs "rota doctor" with these settings. A failure of its own fails the test.
func examine(t *testing.T, c *cluster.Cluster, settings string) (int, []finding) {
	t.Helper()
	r := c.CLI(c.Nodes[0], "doctor", "--config", writeFile(t, settings), "-o", "json")
	var found []finding
	if err := json.Unmarshal([]byte(r.Stdout), &found); err != nil || len(found) == 0 {
		t.Fatalf("%v: %+v", err, r)
	}
	return r.Code, found
}

// settingsOf are those of a machine that joins the cluster.
func settingsOf(t *testing.T, c *cluster.Cluster, name, ip, dir, keyFile string) string {
	t.Helper()
	n := c.Nodes[0]
	port := func(addr string) string { return addr[strings.LastIndexByte(addr, ':')+1:] }
	return fmt.Sprintf("name = %q\nbind = %q\ndata_dir = %q\nkey_file = %q\njoin = [%q]\nhttp_port = %s\nrpc_port = %s\ngossip_port = %s\njob_user = \"%d\"\n",
		name, ip, dir, keyFile, n.IP, port(n.Addr(c)), port(c.Raft(n)), port(c.Gossip(n)), os.Geteuid())
}

func has(found []finding, check, result, text string) bool {
	for _, f := range found {
		if f.Check == check && f.Result == result && strings.Contains(f.Text, text) {
			return true
		}
	}
	return false
}

// TestDoctor: a healthy cluster has no failure, from inside and for a machine that joins. A wrong key and a
// name that is taken are found before they do harm.
//
//rota:suite long
func TestDoctor(t *testing.T) {
	t.Parallel()
	key := cluster.NewKeyFile(t)
	c := cluster.Start(t, cluster.Options{KeyFile: key})
	const fresh = "127.0.0.40"
	for name, s := range map[string]struct {
		settings string
		code     int
		want     []finding
	}{
		"a node": {settingsOf(t, c, "n2", c.Nodes[1].IP, c.Nodes[1].Dir, key), 0, []finding{
			{"agent", "ok", "n2 is ready", ""}, {"other-nodes", "ok", "n1, n3", ""}, {"way-back", "ok", "n1, n3 can connect", ""}, {"ports", "ok", "listens", ""},
		}},
		"a machine that joins": {settingsOf(t, c, "n4", fresh, t.TempDir(), key), 0, []finding{
			{"agent", "skip", "", ""}, {"ports", "ok", "free", ""}, {"way-back", "ok", "n1 can connect to this machine at " + fresh + " (TCP and UDP)", ""},
		}},
		"another key": {settingsOf(t, c, "n4", "127.0.0.41", t.TempDir(), cluster.NewKeyFile(t)), 1, []finding{{"key", "fail", "a different key", ""}}},
		"no key":      {settingsOf(t, c, "n4", "127.0.0.42", t.TempDir(), "none"), 1, []finding{{"key", "fail", "has none", ""}}},
		"a taken name": {settingsOf(t, c, "n3", "127.0.0.43", t.TempDir(), key), 1, []finding{
			{"name", "fail", "n3 is the name of the node at " + c.Nodes[2].IP, ""},
		}},
	} {
		code, found := examine(t, c, s.settings)
		if code != s.code {
			t.Errorf("%s: exit status %d, want %d: %+v", name, code, s.code, found)
		}
		for _, w := range s.want {
			if !has(found, w.Check, w.Result, w.Text) {
				t.Errorf("%s: want %+v in %+v", name, w, found)
			}
		}
		for _, f := range found {
			if f.Result == "fail" && f.Check != s.want[0].Check {
				t.Errorf("%s: %+v", name, f)
			}
		}
	}
}

// TestDoctorAndASilentMachine: what is dropped on the way is told apart from an agent that does not run.
//
//rota:suite long
func TestDoctorAndASilentMachine(t *testing.T) {
	t.Parallel()
	network := cluster.OwnNetwork(t, 2)
	if network == nil {
		return
	}
	c := cluster.Start(t, cluster.Options{Nodes: 2, Network: network})
	settings := settingsOf(t, c, "n3", network.Host().String(), t.TempDir(), "none")
	settings = strings.Replace(settings, "join = [", fmt.Sprintf("join = [%q, ", c.Nodes[1].IP), 1)
	if _, found := examine(t, c, settings); !has(found, "way-back", "ok", "n2, n1 can connect") {
		t.Errorf("a network without a fault: %+v", found)
	}
	c.Nodes[0].Stop()
	network.Cut(1)
	code, found := examine(t, c, settings)
	if code != 1 || !has(found, "other-nodes", "fail", c.Nodes[1].IP+" does not respond") || !has(found, "other-nodes", "warn", c.Nodes[0].IP+" is reachable, but no agent is running") {
		t.Errorf("exit status %d: %+v", code, found)
	}
}
