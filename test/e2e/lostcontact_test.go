package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// gatedScript notes its start, and ends once the gate is open.
const gatedScript = `echo $ROTA_JOB $$ >> "$NOTES"; until [ -e "$GATE" ]; do sleep 0.2; done; echo finished`

// TestLateResult cuts a node off until its attempts are marked as lost. They succeed meanwhile, and do not run again.
//
//rota:suite long
func TestLateResult(t *testing.T) {
	t.Parallel()
	network := cluster.OwnNetwork(t, 3)
	if network == nil {
		return
	}
	c := cluster.Start(t, cluster.Options{Network: network})
	leader, victim, n := c.Leader(), c.Followers()[0], newNotes(t)
	var runs []string
	for _, policy := range []string{model.OnLossRestart, model.OnLossFail} {
		task := n.task("main", gatedScript)
		task.OnNodeLoss, task.StopAfter, task.Grace = policy, model.Duration(lossStopAfter), model.Duration(lossGrace)
		task.Constraints = []model.Constraint{{Attribute: "name", Value: victim.Name}}
		put(t, leader.Client(), oneTask(policy, task))
		runs = append(runs, runOn(t, leader, policy, victim))
	}
	network.Cut(slices.Index(c.Nodes, victim))
	n.open()
	for _, id := range runs {
		cluster.Eventually(t, settleWithin, "the loss of run "+id, func() error {
			if shard := onlyShard(t, status(t, c, leader, id)); shard.Losses == 0 {
				return fmt.Errorf("its shard is %s", shard.State)
			}
			return nil
		})
	}
	network.Mend(slices.Index(c.Nodes, victim))
	for _, id := range runs {
		cluster.Eventually(t, settleWithin, "the late success of run "+id, func() error {
			if r := c.CLI(leader, "status", id); !strings.Contains(r.Stdout, "had succeeded, and that result counts") {
				return errOf(r)
			}
			return nil
		})
		if run, logs := waitRun(t, leader.Client(), id), c.CLI(leader, "logs", id); run.State != model.RunSucceeded || logs.Stdout != "finished\n" {
			t.Errorf("run %s is %s, with the output %q", id, run.State, logs.Stdout)
		}
	}
	if starts := n.lines(); len(starts) != len(runs) {
		t.Errorf("the tasks started as %v", starts)
	}
}

// TestWaitUnderTheReleasedSupervisor shows that on_node_loss = "wait" needs no restart after an upgrade: the released
// supervisor spares such a task when contact lapses, and kills the other one.
//
//rota:suite long
func TestWaitUnderTheReleasedSupervisor(t *testing.T) {
	t.Parallel()
	program := filepath.Join(t.TempDir(), "rota")
	cluster.Install(t, latest.Program(t), program)
	c := cluster.Start(t, cluster.Options{Nodes: 1, Program: program})
	node, n := c.Nodes[0], newNotes(t)
	cluster.Install(t, cluster.Binary(t), program)
	newAgent(t, node, func() { node.Signal(syscall.SIGHUP) })
	c.WaitReady()
	waits := n.task("main", gatedScript)
	waits.OnNodeLoss = model.OnLossWait
	jobs := []model.JobSpec{oneTask("waits", waits), oneTask("default", n.task("main", gatedScript))}
	cluster.Eventually(t, settleWithin, "the new log format", func() error {
		_, err := node.Client().PutJobs(t.Context(), jobs, false)
		return err
	})
	id := runOn(t, node, "waits", node)
	runOn(t, node, "default", node)
	pids := map[string]string{}
	cluster.Eventually(t, settleWithin, "both processes", func() error {
		for _, line := range n.lines() {
			pids[line[0]] = line[1]
		}
		if len(pids) < len(jobs) {
			return fmt.Errorf("there are %v", pids)
		}
		return nil
	})
	node.PauseAgent()
	cluster.Eventually(t, time.Minute, "the end of the default task", func() error {
		if found, _ := filepath.Glob("/proc/" + pids["default"]); len(found) > 0 {
			return fmt.Errorf("process %s is alive", pids["default"])
		}
		return nil
	})
	n.open()
	node.ContinueAgent()
	if shard := onlyShard(t, waitRun(t, node.Client(), id)); shard.State != model.ShardSucceeded || shard.Current.Number != 1 {
		t.Errorf("the task that waits is %s in attempt %d", shard.State, shard.Current.Number)
	}
}
