package bench

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// memory is the memory of a node's agent and supervisor together, in MiB.
type memory struct {
	// private is the memory that the processes have written to.
	private float64
	// resident also includes the pages of the executable that each process has mapped. They belong to the page
	// cache, so they exist once although they are counted twice, and the kernel can drop them.
	resident float64
}

func memoryOf(t *testing.T, n *cluster.Node) memory {
	t.Helper()
	return memoryOfProcesses(t, n.PID(), n.AgentPID())
}

func memoryOfProcesses(t *testing.T, pids ...int) (m memory) {
	t.Helper()
	for _, pid := range pids {
		status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(status)) {
			var kib int
			if _, err := fmt.Sscanf(line, "RssAnon: %d kB", &kib); err == nil {
				m.private += mib(kib << 10)
			} else if _, err := fmt.Sscanf(line, "VmRSS: %d kB", &kib); err == nil {
				m.resident += mib(kib << 10)
			}
		}
	}
	return m
}

// mostPrivate returns the private memory of the node that has the most, in MiB.
func mostPrivate(t *testing.T, nodes []*cluster.Node) (most float64) {
	t.Helper()
	for _, n := range nodes {
		most = max(most, memoryOf(t, n).private)
	}
	return most
}

// privateAtRest is like mostPrivate, but first gives the agents time to return the memory of a burst of work.
func privateAtRest(t *testing.T, nodes []*cluster.Node) float64 {
	t.Helper()
	cluster.Until(t, time.Now().Add(time.Duration(size(60, 0))*time.Second))
	return mostPrivate(t, nodes)
}

// TestIdleServer measures three servers without jobs. Memory is sampled for five minutes, because it rises between
// garbage collections, which may be two minutes apart.
func TestIdleServer(t *testing.T) {
	skipIfShort(t)
	samples, interval := size(60, 1), time.Duration(size(5000, 200))*time.Millisecond
	together(t, 1, func(t *testing.T, b build) {
		c := b.start(t, cluster.Options{})
		cluster.Until(t, time.Now().Add(2*interval)) // the work of starting is over
		var mean memory
		var processor, peak float64
		for range samples {
			used := shareOfCore(t, c.Nodes, interval)
			processor += (used.agents + used.supervisors) / float64(samples)
			for _, n := range c.Nodes {
				m, weight := memoryOf(t, n), 1/float64(samples*len(c.Nodes))
				mean.private, mean.resident = mean.private+weight*m.private, mean.resident+weight*m.resident
				peak = max(peak, m.private)
			}
		}
		b.record(t, "three idle servers: processor time", processor, ofCore)
		b.record(t, "an idle server: private memory, mean", mean.private, mebibytes)
		b.record(t, "an idle server: private memory, peak", peak, mebibytes)
		b.record(t, "an idle server: resident memory, mean", mean.resident, mebibytes)
	})
}
