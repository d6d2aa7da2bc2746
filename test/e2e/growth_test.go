package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	manyRuns = 2000
	// warmUpRuns is enough runs for each node to create the resources that it creates only once.
	warmUpRuns = 100
	// callers trigger runs at the same time.
	callers = 8
	// slack is by how much a count may differ between two idle moments: idle
	// connections come and go, each with a file or two and a few goroutines. What
	// a run leaves behind adds up to hundreds.
	slack = 50
)

// TestNoGrowth checks that 2,000 runs leave no open files or goroutines behind, on the leader or on a follower.
//
//rota:suite long
func TestNoGrowth(t *testing.T) {
	c := cluster.Start(t, cluster.Options{})
	specs := []model.JobSpec{
		{Namespace: model.DefaultNamespace, Name: "nothing", Tasks: []model.Task{{Name: "main", Driver: model.DriverNoop}}},
		{Namespace: model.DefaultNamespace, Name: "short", Tasks: []model.Task{{Name: "main", Driver: model.DriverExec, Command: "/bin/true"}}},
	}
	put(t, c.Client(0), specs...)
	trigger(t, c, specs, warmUpRuns)
	fresh := goroutinesByRole(t, c)
	trigger(t, c, specs, warmUpRuns) // Counting goroutines has restarted two nodes.
	before := openFiles(t, c)
	began := time.Now()
	trigger(t, c, specs, manyRuns)
	t.Logf("%d runs took %s", manyRuns, time.Since(began))
	cluster.Eventually(t, settleWithin, "as few open files as before", func() error {
		for i, n := range openFiles(t, c) {
			if n > before[i]+slack {
				return fmt.Errorf("%s has %d open files, %d before the runs", c.Nodes[i].Name, n, before[i])
			}
		}
		return nil
	})
	t.Logf("open files: %v before, %v after", before, openFiles(t, c))
	worn := goroutinesByRole(t, c)
	t.Logf("goroutines of supervisor and agent: %v before, %v after", fresh, worn)
	for role, count := range worn {
		if count > fresh[role]+slack {
			t.Errorf("the %s has %d goroutines after %d runs, and had %d before", role, count, manyRuns, fresh[role])
		}
	}
}

// goroutinesByRole counts the goroutines of one follower and of the leader, and restarts both nodes. Only counts of the
// same role can be compared, because an idle leader has about 40 more goroutines than a follower.
func goroutinesByRole(t *testing.T, c *cluster.Cluster) map[string]int {
	t.Helper()
	countAndRestart := func(n *cluster.Node) int {
		count := goroutines(t, c, n)
		n.Start()
		c.WaitReady()
		return count
	}
	// The follower is first, so that the leader is still the node that led during the runs.
	follower := countAndRestart(c.Followers()[0])
	leader := countAndRestart(c.Leader())
	return map[string]int{"follower": follower, "leader": leader}
}

// trigger starts n runs, from several callers on every node, and waits for
// their ends.
func trigger(t *testing.T, c *cluster.Cluster, specs []model.JobSpec, n int) {
	t.Helper()
	var wg sync.WaitGroup
	for caller := range callers {
		wg.Go(func() {
			client := c.Client(caller % len(c.Nodes))
			for i := caller; i < n; i += callers {
				if _, err := client.RunJob(t.Context(), specs[i%len(specs)].Key(), ""); err != nil {
					t.Errorf("run %d: %v", i, err)
					return
				}
			}
		})
	}
	wg.Wait()
	cluster.Eventually(t, settleWithin, "the end of all runs", func() error {
		return noneActive(t.Context(), c.Client(0))
	})
	list, err := c.Client(0).Runs(t.Context(), api.RunFilter{State: model.RunFailed}, api.Page{}, api.Read{})
	if err != nil || len(list.Items) > 0 {
		t.Errorf("%d runs failed, %v", len(list.Items), err)
	}
}

// openFiles counts those of each node's processes: supervisor and agent.
func openFiles(t *testing.T, c *cluster.Cluster) []int {
	t.Helper()
	counts := make([]int, len(c.Nodes))
	for i, n := range c.Nodes {
		for _, pid := range cluster.Tree(n.PID()) {
			counts[i] += cluster.OpenFiles(pid)
		}
	}
	return counts
}

// goroutines counts those of a node's supervisor and agent, by the stacks that
// each prints when SIGQUIT ends it. The supervisor is frozen until its agent is
// done, so that it starts no other.
func goroutines(t *testing.T, c *cluster.Cluster, n *cluster.Node) int {
	t.Helper()
	before := len(n.Log())
	tree := cluster.Tree(n.PID())
	n.Signal(syscall.SIGSTOP)
	for _, pid := range tree[1:] {
		if err := syscall.Kill(pid, syscall.SIGQUIT); err != nil {
			t.Fatal(err)
		}
		cluster.Eventually(t, settleWithin, "the end of the agent", func() error {
			if alive(pid) {
				return fmt.Errorf("process %d is alive", pid)
			}
			return nil
		})
	}
	n.Signal(syscall.SIGQUIT)
	n.Signal(syscall.SIGCONT)
	if err := n.Wait(settleWithin); err != nil {
		t.Fatal(err)
	}
	stacks := n.Log()[before:]
	// They crash thoroughly: each thread prints a stack once more, behind a line.
	stacks = strings.ReplaceAll(stacks, "-----\n\nSIGQUIT: quit", "")
	dumps := strings.Split(stacks, "SIGQUIT: quit")[1:]
	if len(dumps) != len(tree) {
		t.Fatalf("%d of %d processes of %s printed stacks", len(dumps), len(tree), n.Name)
	}
	count := 0
	for _, dump := range dumps {
		distinct := map[string]bool{}
		for _, head := range goroutineHead.FindAllString(dump, -1) {
			distinct[head] = true
		}
		count += len(distinct)
	}
	return count
}

// goroutineHead begins a stack.
var goroutineHead = regexp.MustCompile(`(?m)^goroutine \d+`)
