package e2e

import (
	"errors"
	"fmt"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// awaitEvents waits until the history has exactly this number of events of a kind about a node.
func awaitEvents(t *testing.T, c *cluster.Cluster, n *cluster.Node, kind string, want int) {
	t.Helper()
	cluster.Eventually(t, settleWithin, kind+" of "+n.Name, func() error {
		list, err := c.Up()[0].Client().ClusterEvents(t.Context(), api.ClusterEventFilter{Node: n.Name, Kinds: []string{kind}}, api.Page{}, api.Read{})
		if err == nil && len(list.Items) != want {
			err = fmt.Errorf("the events are %+v, want %d", list.Items, want)
		}
		return err
	})
}

//rota:suite long
func TestHistoryDistinguishesCrashesFromRestarts(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	worker := c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default"))
	for n, kills := range map[*cluster.Node]int{c.Followers()[0]: 6, worker: 2} {
		for i := range kills {
			n.KillAgent()
			awaitEvents(t, c, n, model.ClusterEventAgentCrashed, i+1)
		}
		n.Signal(syscall.SIGHUP)
		awaitEvents(t, c, n, model.ClusterEventAgentRestarted, 1)
		n.Stop()
		awaitEvents(t, c, n, model.ClusterEventNodeStopped, 1)
		n.Start()
		awaitEvents(t, c, n, model.ClusterEventAgentRestarted, 2)
		awaitEvents(t, c, n, model.ClusterEventAgentCrashed, kills)
	}
	c.WaitReady()
	c.Leader().Signal(syscall.SIGHUP)
	awaitPrinted(t, c, "leader_transferred", true, "events")
	c.WaitReady()
	killed := c.Leader()
	killed.Kill()
	awaitPrinted(t, c, "was elected leader; the previous leader was "+killed.Name, true, "events")
	awaitPrinted(t, c, "lost contact with "+killed.Name, true, "events")
}

// awaitPrinted waits until a command prints a text, or no longer prints it.
func awaitPrinted(t *testing.T, c *cluster.Cluster, text string, want bool, args ...string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, fmt.Sprintf("%q prints %q: %t", args, text, want), func() error {
		r := c.CLI(c.Up()[0], args...)
		if r.Code != 0 || strings.Contains(r.Stdout, text) != want {
			return errors.New(r.Stdout + r.Stderr)
		}
		return nil
	})
}
