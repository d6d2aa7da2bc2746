package doctor

import (
	"context"
	"os"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// checkPodman reports whether tasks of the podman driver are placed here, and whether those without a user can start.
// A node need not have podman.
func checkPodman(_ context.Context, m *machine) []Finding {
	_, err := m.lookPath("podman")
	found := ok("installed: with control groups the node takes containers")
	switch self := m.self(); {
	case m.running && self != nil && self.Podman:
		found = ok("the node takes containers")
	case err != nil:
		return []Finding{ok("not installed: the node takes no containers")}
	case m.running && self != nil:
		found = warn("systemctl restart rota; if that does not help, see the check of limits, and upgrade the other nodes",
			"podman is installed, and the node takes no containers: the service is older than podman, or has no control groups")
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

func rootlessProblems(user string) []proc.RootlessProblem {
	return proc.RootlessProblems(user, os.Getenv("PATH"))
}
