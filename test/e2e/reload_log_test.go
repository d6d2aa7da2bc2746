package e2e

import (
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestReloadsLogNoError: replacing the agents of a cluster, one after the other, while
// runs are followed, is nothing that an operator must look at.
//
//rota:suite long
func TestReloadsLogNoError(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	apply(t, c, `job "long" {
  task "main" {
    driver  = "shell"
    command = "while :; do echo line; sleep 0.1; done"
  }
}`)
	for _, n := range c.LeaderLast() {
		id := runJob(t, n.Client(), "long")
		waitRunning(t, n.Client(), id)
		follow := c.StartCLI(n, "", "logs", "-f", id)
		defer follow.Wait()
		defer c.CLI(n, "cancel", id)
	}
	for _, n := range c.LeaderLast() {
		newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
		c.WaitReady()
	}
	for _, n := range c.Nodes {
		for line := range strings.Lines(n.Log()) {
			if strings.Contains(line, "level=ERROR") {
				t.Errorf("%s: %s", n.Name, line)
			}
		}
	}
}
