package e2e

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/machine"
)

// TestDoctorOnAMachineWithService: what doctor reads of systemd is what a real one says.
//
//rota:suite long
func TestDoctorOnAMachineWithService(t *testing.T) {
	t.Parallel()
	machine.Need(t)
	network := cluster.OwnNetwork(t, 1)
	if network == nil {
		return
	}
	m := machine.New(t, network, 0, "n1")
	m.Copy(cluster.Binary(t), "/usr/bin/rota")
	m.Copy("../../cmd/rota/dist/rota.service", "/etc/systemd/system/rota.service")
	m.Run("chmod +x /usr/bin/rota && systemctl daemon-reload && rota init --job-user nobody --machines " + m.IP.String())
	says := func(want ...string) {
		t.Helper()
		out, err := m.Try("rota doctor")
		for _, text := range want {
			if !strings.Contains(out, text) {
				t.Errorf("doctor does not say %q (%v):\n%s", text, err, out)
			}
		}
		t.Log(out)
	}
	says("ports          free", "rota.service is configured correctly")
	m.Run("systemctl enable --now rota")
	cluster.Eventually(t, settleWithin, "the node to be ready", func() error {
		_, err := m.Try("ROTA_ADDR=" + m.IP.String() + " rota nodes | grep ready")
		return err
	})
	says("node n1 is ready", "the agent listens on", "No check failed")
	m.Run("systemctl stop rota && mkdir -p /etc/systemd/system/rota.service.d && printf '[Service]\\nKillMode=control-group\\n' > /etc/systemd/system/rota.service.d/own.conf && systemctl daemon-reload")
	says("KillMode=control-group")
}
