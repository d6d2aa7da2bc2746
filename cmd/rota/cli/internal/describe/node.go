package describe

import (
	"fmt"

	"github.com/rota-scheduler/rota/transport/api"
)

// NodeTotals summarizes a group of nodes on one line.
func NodeTotals(title string, g *api.NodeTotals) string {
	return fmt.Sprintf("%s: %s; load %d/%d", title, g.Statuses(), g.Load, g.Capacity)
}

// NodeLoad returns the reserved weight and the capacity of a node, or says that the node runs no jobs.
func NodeLoad(n *api.Node) string {
	if n.NoJobs {
		return "no jobs"
	}
	return fmt.Sprintf("%d/%d", n.Load, n.Capacity)
}

// CPU is how many processes want a core, of how many cores.
func CPU(l *api.NodeLoad) string {
	if l == nil || l.Cores == 0 {
		return ""
	}
	return fmt.Sprintf("%.1f/%d", l.Average, l.Cores)
}

// Memory is how much memory is taken, of how much there is.
func Memory(l *api.NodeLoad) string {
	if l == nil || l.MemoryTotal == 0 {
		return ""
	}
	const gib = 1 << 30
	return fmt.Sprintf("%.1f/%.1fG", float64(l.MemoryTotal-l.MemoryAvailable)/gib, float64(l.MemoryTotal)/gib)
}

// NodeRole returns "worker", "leader", "voter" or "member".
func NodeRole(n *api.Node) string {
	switch {
	case n.Worker:
		return "worker"
	case n.Leader:
		return "leader"
	case n.Voter:
		return "voter"
	default:
		return "member"
	}
}
