package install

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/machine"
)

// release is the packages of one version.
type release struct{ version, dir, deb, rpm string }

// releases returns the packages of two versions. Call it before cluster.OwnNetwork: a build may
// download modules, which is impossible in a private network.
func releases(t *testing.T) (older, newer release) {
	t.Helper()
	return olderRelease(t), packagesOf(t, "v1.1.0", "FORMATS=deb rpm")
}

// olderRelease returns a release in all formats.
func olderRelease(t *testing.T) release {
	t.Helper()
	return packagesOf(t, "v1.0.0", olderDate)
}

// olderDate is 2025-12-31T23:00:00Z, when the day, the month and the year all depend on the time zone.
const olderDate = "SOURCE_DATE_EPOCH=1767222000"

// packagesOf builds the packages of a version, once for all tests.
func packagesOf(t *testing.T, version string, variables ...string) release {
	t.Helper()
	dir := cluster.Dist(t, "../..", version, variables...)
	return release{version: version, dir: dir, deb: cluster.OnlyFile(t, dir, "*.deb"), rpm: cluster.OnlyFile(t, dir, "*.rpm")}
}

// TestFirstHour is what a new user does, by the packages alone: a cluster of three machines, a job, an
// alert; then an upgrade that no job notices, and a removal.
//
//rota:suite long
func TestFirstHour(t *testing.T) {
	t.Parallel()
	machine.Need(t)
	cluster.Tool(t, "rpm")
	older, newer := releases(t)
	network := cluster.OwnNetwork(t, 3)
	if network == nil {
		return
	}
	var machines []*machine.Machine
	var addresses []string
	for i := range 3 {
		m := machine.New(t, network, i, fmt.Sprintf("n%d", i+1))
		machines, addresses = append(machines, m), append(addresses, m.IP.String())
		install(m, older)
	}

	setUp := "rota init --machines " + strings.Join(addresses, ",") + " && systemctl enable --now rota"
	first := machines[0]
	first.Run(setUp)
	key := first.Run("cat /etc/rota/cluster.key")
	for _, m := range machines[1:] {
		m.Put("/etc/rota/cluster.key", strings.NewReader(key))
		m.Run("chmod 600 /etc/rota/cluster.key; " + setUp)
	}
	cluster.Eventually(t, timeout, "a cluster of three", func() error {
		out, err := first.Try("rota nodes -o json")
		if n := strings.Count(out, `"status": "ready"`); err != nil || n != 3 {
			return fmt.Errorf("%d nodes are ready, %w\n%s", n, err, out)
		}
		return nil
	})

	alerts := receiver(t, network)
	first.Put("/root/jobs.hcl", strings.NewReader(fmt.Sprintf(jobs, alerts.addr)))
	first.Run("rota apply /root/jobs.hcl")
	if out, err := first.Try("rota run --follow backup"); err == nil || !strings.Contains(out, "I am rota") {
		t.Errorf("a job without a user: %v\n%s", err, out)
	}
	select {
	case alert := <-alerts.got:
		if !strings.Contains(alert, `"backup"`) {
			t.Errorf("the alert says %s", alert)
		}
	case <-time.After(timeout):
		t.Error("nobody was told that the job has failed")
	}

	first.Run("rota run long")
	before := running(t, machines)
	for _, m := range machines {
		out := install(m, newer)
		if !strings.Contains(out, "jobs go on") || strings.Contains(out, "supervisor") {
			t.Errorf("the upgrade of %s says %s", m.Name, out)
		}
		cluster.Eventually(t, timeout, "the new agent of "+m.Name, func() error {
			out, err := m.Try("rota version --agent")
			if err != nil || !strings.Contains(out, newer.version) {
				return fmt.Errorf("%s %w", out, err)
			}
			return nil
		})
	}
	if after := running(t, machines); !slices.Equal(before, after) {
		t.Errorf("the job's processes were %q before the upgrade, and are %q", before, after)
	}

	for _, m := range machines[1:] {
		if byRPM(m) {
			m.Run("rpm --erase rota")
		} else {
			m.Run("dpkg --remove rota")
		}
		m.Run("! pgrep --exact --full 'sleep 4242' && ! pgrep rota && test ! -e /usr/bin/rota && test -e /var/lib/rota/raft && test -e /etc/rota/cluster.key")
	}
}

// timeout is for what takes seconds, on a busy machine.
const timeout = time.Minute

// jobs is what a new user applies; %s is where alerts go.
const jobs = `
job "backup" {
  task "main" {
    driver  = "shell"
    command = "echo I am $(id -un); exit 3"
  }
  notify "webhook" {
    on  = ["failure"]
    url = "http://%s/alert"
  }
}

job "long" {
  task "main" {
    command = "sleep"
    args    = ["4242"]
    shards { per_node = true }
  }
}
`

// running returns the processes of the job "long", once there is one on every machine.
func running(t *testing.T, machines []*machine.Machine) (pids []string) {
	t.Helper()
	cluster.Eventually(t, timeout, "a process on every machine", func() error {
		pids = nil
		for _, m := range machines {
			out, _ := m.Try("pgrep --exact --full 'sleep 4242'")
			pids = append(pids, strings.TrimSpace(out))
		}
		if slices.Contains(pids, "") {
			return fmt.Errorf("%q", pids)
		}
		return nil
	})
	return pids
}

// install installs a release: by rpm on the machine n3, by dpkg on the others.
func install(m *machine.Machine, r release) (said string) { return m.Run(installCommand(m, r)) }

// installCommand copies the package to the machine, and returns the command that installs it.
func installCommand(m *machine.Machine, r release) string {
	if byRPM(m) {
		m.Copy(r.rpm, "/root/rota.rpm")
		return "rpm --upgrade --nodeps /root/rota.rpm"
	}
	m.Copy(r.deb, "/root/rota.deb")
	return "dpkg --install /root/rota.deb"
}

func byRPM(m *machine.Machine) bool { return m.Name == "n3" }

// alerts are the requests that a webhook gets.
type alerts struct {
	addr string
	got  chan string
}

func receiver(t *testing.T, network *cluster.Network) alerts {
	t.Helper()
	a := alerts{got: make(chan string, 100)}
	listener, err := net.Listen("tcp", net.JoinHostPort(network.Host().String(), "0"))
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		a.got <- string(body)
	}))
	server.Listener = listener
	server.Start()
	t.Cleanup(server.Close)
	a.addr = listener.Addr().String()
	return a
}
