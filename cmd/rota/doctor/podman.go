package doctor

import "context"

// checkPodman reports whether tasks of the podman driver are placed here. A node need not have podman.
func checkPodman(_ context.Context, m *machine) []Finding {
	_, err := m.lookPath("podman")
	switch self := m.self(); {
	case m.running && self != nil && self.Podman:
		return []Finding{ok("the node takes containers")}
	case err != nil:
		return []Finding{ok("not installed: the node takes no containers")}
	case m.running && self != nil:
		return []Finding{warn("systemctl restart rota; if that does not help, see the check of limits, and upgrade the other nodes",
			"podman is installed, and the node takes no containers: the service is older than podman, or has no control groups")}
	}
	return []Finding{ok("installed: with control groups the node takes containers")}
}
