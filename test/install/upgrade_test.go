package install

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/machine"
)

// TestPackageHasTheSameMinimum compares the constants of the installation script with those of the program.
func TestPackageHasTheSameMinimum(t *testing.T) {
	script, err := os.ReadFile("../../cmd/rota/dist/before-install.sh")
	if err != nil {
		t.Fatal(err)
	}
	if want := fmt.Sprintf("min_version=%s\nmin_format=%d\n", model.MinVersion, model.MinFormat); !strings.Contains(string(script), want) {
		t.Errorf("before-install.sh lacks %q", want)
	}
}

// TestPackageRefusesOldNode installs the package over a running node of version 0.1.0, with dpkg and with rpm. The
// package must change nothing until the service has been stopped.
//
//rota:suite long
func TestPackageRefusesOldNode(t *testing.T) {
	t.Parallel()
	machine.Need(t)
	cluster.Tool(t, "rpm")
	older, newer := releases(t)
	program := cluster.Released(t)
	network := cluster.OwnNetwork(t, 2)
	if network == nil {
		return
	}
	for i, name := range []string{"n1", "n3"} {
		m := machine.New(t, network, i, name)
		install(m, older)
		m.Copy(program, "/usr/bin/rota")
		m.Put("/etc/systemd/system/rota.service", strings.NewReader("[Service]\nExecStart=/usr/bin/rota agent --config /etc/rota/agent.hcl\n"))
		m.Run("chmod 755 /usr/bin/rota; systemctl daemon-reload")
		m.Put("/etc/rota/agent.hcl", strings.NewReader(fmt.Sprintf(
			"name = %q\ndata_dir = \"/var/lib/rota\"\nbind = %q\nbootstrap_expect = 1\n", name, m.IP)))
		m.Put("/root/jobs.hcl", strings.NewReader("job \"kept\" {\n  task \"main\" { command = \"true\" }\n}\n"))
		m.Run("systemctl start rota")
		rota := "ROTA_ADDR=" + m.IP.String() + " rota "
		waitFor(t, m, rota+"apply /root/jobs.hcl")

		const state = "sha256sum /usr/bin/rota; pgrep --exact rota"
		before := m.Run(state)
		out, err := m.Try(installCommand(m, newer))
		if want := "the running agent is version 0.1.0, but rota v1.1.0 needs 0.6.0 or later"; err == nil || !strings.Contains(out, want) {
			t.Errorf("the installation on %s ends with %v, and lacks %q:\n%s", name, err, want, out)
		}
		if !byRPM(m) && !strings.Contains(out, "a reload of that same version") {
			t.Errorf("the package does not explain what dpkg does next:\n%s", out)
		}
		if after := m.Run(state); after != before {
			t.Errorf("the program and its processes were\n%s\nand are\n%s", before, after)
		}

		m.Run("systemctl stop rota")
		if out := install(m, newer); !strings.Contains(out, "/etc/systemd/system/rota.service is used instead") {
			t.Errorf("the package does not mention the old unit:\n%s", out)
		}
		m.Run(`echo 'key_file = "none"' >>/etc/rota/agent.hcl; rm /etc/systemd/system/rota.service; systemctl daemon-reload; systemctl start rota`)
		waitFor(t, m, rota+"jobs | grep kept")
		if !byRPM(m) { // rpm would refuse the downgrade
			checkFailedReload(t, m, older, newer)
		}
	}
}

// checkFailedReload installs a package whose agent cannot start.
func checkFailedReload(t *testing.T, m *machine.Machine, next, running release) {
	t.Helper()
	m.Run("echo 'misspelt = 1' >> /etc/rota/agent.hcl")
	if out := install(m, next); !strings.Contains(out, "THE AGENT OF BEFORE MAY STILL RUN") || !strings.Contains(out, "misspelt") {
		t.Errorf("a package whose agent cannot start prints:\n%s", out)
	}
	if out := m.Run("ROTA_ADDR=" + m.IP.String() + " rota version --agent"); !strings.Contains(out, running.version+" ") {
		t.Errorf("the running agent is %s", out)
	}
}

func waitFor(t *testing.T, m *machine.Machine, command string) {
	t.Helper()
	cluster.Eventually(t, timeout, command, func() error {
		if out, err := m.Try(command); err != nil {
			return fmt.Errorf("%w: %s", err, out)
		}
		return nil
	})
}
