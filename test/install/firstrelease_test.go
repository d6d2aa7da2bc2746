package install

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/machine"
)

// releasedUnit is what the first release's users wrote after its manual.
const releasedUnit = `
[Service]
Type=exec
ExecStart=/usr/local/bin/rota agent --config /etc/rota/agent.hcl
ExecReload=/bin/kill -HUP $MAINPID
KillMode=mixed
TimeoutStopSec=75
Delegate=yes
`

// TestFromTheFirstRelease takes the steps of the manual from a program and a unit that were copied by
// hand to the package: a job goes on, and the package says what is left to do.
func TestFromTheFirstRelease(t *testing.T) {
	t.Parallel()
	machine.Need(t)
	older, newer := releases(t)
	program := cluster.Released(t)
	network := cluster.OwnNetwork(t, 1)
	if network == nil {
		return
	}
	m := machine.New(t, network, 0, "n1")
	m.Copy(program, "/usr/local/bin/rota")
	m.Put("/etc/systemd/system/rota.service", strings.NewReader(releasedUnit))
	m.Run("chmod 755 /usr/local/bin/rota; mkdir /etc/rota; systemctl daemon-reload")
	m.Put("/etc/rota/agent.hcl", strings.NewReader(fmt.Sprintf(
		"name = \"n1\"\ndata_dir = \"/var/lib/rota\"\nbind = %q\nbootstrap_expect = 1\n", m.IP)))
	m.Put("/root/jobs.hcl", strings.NewReader(`job "long" {
  task "main" {
    command = "sleep"
    args    = ["4242"]
  }
}`))
	m.Run("systemctl start rota")
	rota := "ROTA_ADDR=" + m.IP.String() + " rota "
	cluster.Eventually(t, timeout, "a cluster of the first release", func() error {
		out, err := m.Try(rota + "apply /root/jobs.hcl && " + rota + "run long")
		if err != nil {
			return fmt.Errorf("%w: %s", err, out)
		}
		return nil
	})
	pid := func() string {
		out, _ := m.Try("pgrep --exact --full 'sleep 4242'")
		return out
	}
	cluster.Eventually(t, timeout, "the job", func() error {
		if pid() == "" {
			return fmt.Errorf("no process")
		}
		return nil
	})
	before := pid()

	said := install(m, newer)
	link := "ln -sf /usr/bin/rota /usr/local/bin/rota && systemctl reload rota"
	if !strings.Contains(said, link) || !strings.Contains(said, "/etc/systemd/system/rota.service") {
		t.Errorf("the package says %s", said)
	}
	m.Run(link)
	newAgent := func(want string) {
		t.Helper()
		cluster.Eventually(t, timeout, "the new agent", func() error {
			out, err := m.Try("rota version --agent")
			if err != nil || !strings.Contains(out, newer.version+" ") || !strings.Contains(out, want) {
				return fmt.Errorf("%s %w", out, err)
			}
			return nil
		})
	}
	newAgent("supervisor protocol 3")
	if after := pid(); after != before {
		t.Errorf("the job's process was %s and is %s", before, after)
	}
	if said := install(m, newer); !strings.Contains(said, "jobs go on") || !strings.Contains(said, "the supervisor, the parent of the jobs, is of an older version") {
		t.Errorf("the next package says %s", said)
	}
	m.Run("rm /etc/systemd/system/rota.service /usr/local/bin/rota; systemctl daemon-reload; systemctl restart rota")
	newAgent(fmt.Sprintf("supervisor protocol %d", supervisor.Version))

	m.Run("echo 'misspelt = 1' >> /etc/rota/agent.hcl")
	if said := install(m, older); !strings.Contains(said, "THE AGENT OF BEFORE MAY STILL RUN") || !strings.Contains(said, "misspelt") {
		t.Errorf("a package whose agent cannot start says %s", said)
	}
	if out := m.Run(rota + "version --agent"); !strings.Contains(out, newer.version+" ") {
		t.Errorf("the agent of before is %s", out)
	}
}
