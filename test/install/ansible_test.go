package install

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/machine"
)

// TestAnsible plays the role of docs/examples/ansible: it makes a cluster, changes nothing when played
// again, changes settings and the version while a job goes on, and adds a machine and a worker.
//
//rota:suite long
func TestAnsible(t *testing.T) {
	t.Parallel()
	machine.Need(t)
	if out, err := exec.CommandContext(t.Context(), "sh", "-c", "ansible-playbook --version && /usr/bin/python3 -c 'import apt'").CombinedOutput(); err != nil {
		t.Skipf("the role is not played without ansible-playbook and Python's apt (Debian's ansible-core and python3-apt): %v\n%s", err, out)
	}
	older, newer := releases(t)
	network := cluster.OwnNetwork(t, 5)
	if network == nil {
		return
	}
	c := newController(t)
	for i := range 3 {
		c.add(network, i)
	}
	first := c.machines[0]

	if !testing.Short() {
		if out := c.play(atOnce, older, "--check", "--diff", "--limit", "n1"); len(changed(out)) != 1 {
			t.Errorf("a check of a new machine says\n%s", out)
		}
		first.Run("test ! -e /usr/bin/rota")
	}
	out := c.play(atOnce, older)
	c.wantReady()
	key := strings.TrimSpace(first.Run("cat /etc/rota/cluster.key"))
	if strings.Contains(out, key) || strings.Contains(out, base64.RawStdEncoding.EncodeToString([]byte(key))[:40]) {
		t.Errorf("the cluster's key is in\n%s", out)
	}
	var again []string
	if testing.Short() {
		again = []string{"--limit", "n1"}
	}
	if out := c.play(atOnce, older, again...); len(changed(out)) > 0 {
		t.Errorf("played again, it changes something:\n%s", out)
	}
	if testing.Short() {
		return // an upgrade takes another minute
	}

	first.Put("/root/jobs.hcl", strings.NewReader(fmt.Sprintf(jobs, "192.0.2.1")))
	first.Run("export ROTA_ADDR=" + first.IP.String() + "; rota apply /root/jobs.hcl && rota run long")
	before := running(t, c.machines)
	c.addWorker(network, 4, older)
	c.add(network, 3)
	c.settings = "{capacity: 60, drain: 2m}"
	out = c.play(oneByOne, newer, "--limit", "n1,n4,w1") // the others would take as long again
	if strings.Contains(out, "MAY STILL RUN") || strings.Count(out, "the agent was replaced") < 2 {
		t.Errorf("the package has not confirmed the upgrades of n1 and w1:\n%s", out)
	}
	c.wantReady()
	if after := running(t, c.machines[:3]); !slices.Equal(before, after) {
		t.Errorf("the job's processes were %q before the upgrade, and are %q", before, after)
	}
	first.Run("ROTA_ADDR=" + first.IP.String() + " rota version --agent | grep -F " + newer.version)
	first.Run("systemctl show rota | grep -Fx TimeoutStopUSec=3min\\ 15s")
}

// controller is where Ansible runs.
type controller struct {
	t        *testing.T
	dir      string
	settings string // of all machines
	machines []*machine.Machine
	workers  []*machine.Machine
	token    string // the join token of the workers
}

// Playbooks: the example, and the same without its "serial", which saves time where that does not matter.
const (
	oneByOne = "site.yml"
	atOnce   = "at-once.yml"
)

func newController(t *testing.T) *controller {
	t.Helper()
	c := &controller{t: t, dir: t.TempDir(), settings: "{capacity: 50}"}
	if err := os.CopyFS(c.dir, os.DirFS("../../docs/examples/ansible")); err != nil {
		t.Fatal(err)
	}
	playbook, err := os.ReadFile(filepath.Join(c.dir, oneByOne))
	if err != nil {
		t.Fatal(err)
	}
	c.write(atOnce, regexp.MustCompile(`(?m)^  serial: 1.*\n`).ReplaceAllString(string(playbook), ""))
	return c
}

// write writes a file beside the playbooks.
func (c *controller) write(name, text string) {
	c.t.Helper()
	if err := os.WriteFile(filepath.Join(c.dir, name), []byte(text), 0o700); err != nil { //nolint:gosec // some are run
		c.t.Fatal(err)
	}
}

// add makes one more machine of the inventory.
func (c *controller) add(network *cluster.Network, i int) {
	c.machines = append(c.machines, machine.New(c.t, network, i, fmt.Sprintf("n%d", i+1)))
}

// addWorker makes a machine a worker, and checks that it works without the cluster's key.
func (c *controller) addWorker(network *cluster.Network, i int, r release) {
	c.t.Helper()
	w := machine.New(c.t, network, i, "w1")
	c.workers = append(c.workers, w)
	c.token = strings.TrimSpace(c.machines[0].Run("rota token create edge --role worker --namespace default 2>/dev/null"))
	if out := c.play(oneByOne, r, "--limit", "w1", "--diff", "-vvv"); strings.Contains(out, c.token) {
		c.t.Errorf("the join token is in\n%s", out)
	}
	if out := c.play(oneByOne, r, "--limit", "w1"); len(changed(out)) > 0 {
		c.t.Errorf("played again, it changes the worker:\n%s", out)
	}
	w.Run(`test ! -e /etc/rota/cluster.key && test "$(stat -c %a /etc/rota/token)" = 600`)
	if out, _ := w.Try("rota nodes 2>&1"); !strings.Contains(out, "a worker serves no API") {
		c.t.Errorf("rota nodes on a worker prints %s", out)
	}
	if out, err := w.Try("rota doctor"); err != nil || strings.Count(out, "has the cluster's TLS key") != len(c.machines) {
		c.t.Errorf("rota doctor on a worker: %v\n%s", err, out)
	}
}

// play plays a playbook and returns what Ansible says, with the results of all tasks.
func (c *controller) play(playbook string, r release, flags ...string) string {
	c.t.Helper()
	inventory := "all:\n  vars: {rota_settings: " + c.settings + ", rota_version: " + r.version[1:] + ", rota_packages: " + filepath.Dir(r.deb) + "}\n"
	inventory += "rota:\n  hosts:\n" + c.hosts(c.machines)
	if len(c.workers) > 0 {
		inventory += "rota_workers:\n  vars: {rota_worker_token: " + c.token + "}\n  hosts:\n" + c.hosts(c.workers)
	}
	c.write("hosts.yml", inventory)
	cmd := exec.CommandContext(c.t.Context(), "ansible-playbook", append([]string{"-v", "-i", "hosts.yml", playbook}, flags...)...)
	cmd.Dir = c.dir
	cmd.Env = append(os.Environ(), "HOME="+c.dir, "ANSIBLE_NOCOLOR=1", "ANSIBLE_PIPELINING=1", "ANSIBLE_SSH_TRANSFER_METHOD=piped")
	start := time.Now()
	out, err := cmd.CombinedOutput()
	if err != nil {
		c.t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	c.t.Logf("%s took %s", cmd, time.Since(start).Round(time.Second))
	return string(out)
}

// hosts returns the lines of the inventory for some machines.
func (c *controller) hosts(machines []*machine.Machine) (lines string) {
	for _, m := range machines {
		// In place of ssh: the command for the other side is its last word.
		c.write("ssh-"+m.Name, "#!/bin/sh\nfor command; do :; done\nexec "+strings.Join(m.Shell(), " ")+" \"$command\"\n")
		lines += fmt.Sprintf("    %s: {ansible_host: %s, ansible_user: root, ansible_ssh_executable: %s/ssh-%[1]s}\n", m.Name, m.IP, c.dir)
	}
	return lines
}

// changed returns the lines of the recap of machines that were changed.
func changed(out string) []string {
	return regexp.MustCompile(`(?m)^[nw]\d +: .* changed=[1-9].*$`).FindAllString(out, -1)
}

// wantReady waits until all machines are nodes of one cluster.
func (c *controller) wantReady() {
	c.t.Helper()
	cluster.Eventually(c.t, timeout, "a cluster of all machines", func() error {
		out, err := c.machines[0].Try("ROTA_ADDR=" + c.machines[0].IP.String() + " rota nodes -o json")
		if n := strings.Count(out, `"status": "ready"`); err != nil || n != len(c.machines)+len(c.workers) {
			return fmt.Errorf("%d nodes are ready, %w\n%s", n, err, out)
		}
		return nil
	})
}
