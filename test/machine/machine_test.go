package machine

import (
	"os"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

func TestMain(m *testing.M) { os.Exit(cluster.Main(m)) }

//rota:suite long
func TestMachinesDoNotShareCgroups(t *testing.T) {
	Need(t)
	network := cluster.OwnNetwork(t, 2)
	if network == nil {
		return
	}
	for i, name := range []string{"n1", "n2"} {
		m := New(t, network, i, name)
		m.Put("/etc/systemd/system/same.service", strings.NewReader("[Service]\nType=exec\nExecStart=/bin/sleep infinity\n"))
		pids := m.Run("systemctl start same; cat /sys/fs/cgroup/system.slice/same.service/cgroup.procs")
		if len(strings.Fields(pids)) != 1 {
			t.Errorf("the service of %s has the processes %q, want one", name, pids)
		}
	}
}
