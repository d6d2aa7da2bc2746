package doctor

import (
	"context"
	"os"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// checkPodman reports whether tasks of the podman driver are placed here, and whether those without a user can start.
// A node need not have podman.
func checkPodman(_ context.Context, m *machine) []Finding {
	_, err := m.lookPath("podman")
	found := ok("installed: the node can run containers if cgroups are available")
	switch self := m.self(); {
	case m.running && self != nil && self.Podman:
		found = ok("the node can run containers")
	case err != nil:
		return []Finding{ok("not installed: the node cannot run containers")}
	case m.running && self != nil:
		found = warn("systemctl restart rota; if that does not help, see the limits check, and upgrade the other nodes",
			"podman is installed, but the node cannot run containers: the service was started before podman was installed, or has no cgroups")
	}
	return append([]Finding{found}, m.checkRootless()...)
}

// checkRootless reports what the node's job_user lacks for rootless podman.
func (m *machine) checkRootless() (found []Finding) {
	if m.cfg.JobUser == "" {
		return nil
	}
	for _, p := range m.rootlessProblems(m.cfg.JobUser) {
		found = append(found, warn(p.Fix, "for containers of tasks without a user: %s", p.Text))
	}
	return found
}

func rootlessProblems(user string) []podman.Problem {
	return proc.RootlessProblems(user, os.Getenv("PATH"))
}
