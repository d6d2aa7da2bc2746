package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// nightFile is a backup that goes on without contact for as long as it takes.
const nightFile = `
job "night" {
  task "main" {
    command    = "/bin/sleep"
    args       = ["600"]
    stop_after = "6h"
  }
}
`

// fenceScript ends the machine whose processes a file names, and fails without that.
const fenceScript = `#!/bin/sh
kill -9 $(cat "${0%/*}/$ROTA_FENCE_NODE") || exit 1
`

// provenWithin bounds the way from a frozen machine to its work elsewhere: the others notice its
// silence after 6 s. Without proof it would take six hours.
const provenWithin = 25 * time.Second

// TestProofOfDeath: a machine freezes with a job that may go on for hours. With proof that the
// machine is off, the job starts elsewhere at once; a fence that fails is none.
//
//rota:suite long
func TestProofOfDeath(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	fence, config := filepath.Join(dir, "fence"), filepath.Join(dir, "agent.hcl")
	for path, text := range map[string]string{fence: fenceScript, config: fmt.Sprintf("fence {\n  command = [%q]\n}\n", fence)} {
		if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	c := cluster.Start(t, cluster.Options{Args: []string{"--config", config}})
	apply(t, c, nightFile)

	leader, first := c.Leader(), c.Followers()[0]
	run := startOn(t, c, leader, first)
	if r := c.CLI(leader, "node", "confirm-dead", first.Name); r.Code != 1 || !strings.Contains(r.Stderr, "can reach it") {
		t.Errorf("a node that runs is confirmed as dead: %d %s%s", r.Code, r.Stdout, r.Stderr)
	}
	first.FreezeTree()
	logged(t, leader, "a lost node was not fenced", "exit status 1")
	cluster.Eventually(t, provenWithin, "the word of a person to be taken", func() error {
		if r := c.CLI(leader, "node", "confirm-dead", first.Name); r.Code != 0 {
			return fmt.Errorf("%s", r.Stderr)
		}
		return nil
	})
	runsElsewhere(t, c, leader, run, first)
	first.ThawTree() // it was not dead
	logged(t, first, "while it was running: its work was started elsewhere", "starting it again")
	c.WaitReady()
	run = startOn(t, c, leader, first)
	if r := c.CLI(leader, "cancel", run); r.Code != 0 {
		t.Error(r.Stderr)
	}

	leader = c.Leader()
	second := c.Followers()[0]
	run = startOn(t, c, leader, second)
	var pids []string
	for _, pid := range cluster.Tree(second.PID()) {
		pids = append(pids, fmt.Sprint(pid))
	}
	if err := os.WriteFile(filepath.Join(dir, second.Name), []byte(strings.Join(pids, " ")), 0o600); err != nil {
		t.Fatal(err)
	}
	second.FreezeTree()
	runsElsewhere(t, c, leader, run, second)
	second.Gone()
	if i := slices.IndexFunc(nodesNamed(t, leader, second.Name), func(n api.Node) bool { return n.DeadBy == "its fence" }); i < 0 {
		t.Error("nothing says who has ended the machine")
	}
}

// startOn starts a run that no other node than n can take.
func startOn(t *testing.T, c *cluster.Cluster, leader, n *cluster.Node) (id string) {
	t.Helper()
	set := func(status string) {
		for _, other := range c.Up() {
			if other != n {
				if r := c.CLI(leader, "node", status, other.Name); r.Code != 0 {
					t.Fatal(r.Stderr)
				}
			}
		}
	}
	set("drain")
	r := c.CLI(leader, "run", "-o", "json", "night")
	if r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	set("ready")
	list, err := leader.Client().Runs(t.Context(), api.RunFilter{Job: "night"}, api.Page{}, api.Read{Consistent: true})
	if err != nil || len(list.Items) == 0 {
		t.Fatalf("%v, %v", list, err)
	}
	id = list.Items[0].ID
	cluster.Eventually(t, settleWithin, "the run to run on "+n.Name, func() error { return attemptOn(t, leader, id, func(name string) bool { return name == n.Name }) })
	return id
}

// runsElsewhere waits until a run runs on another node than n.
func runsElsewhere(t *testing.T, c *cluster.Cluster, leader *cluster.Node, id string, n *cluster.Node) {
	t.Helper()
	cluster.Eventually(t, provenWithin, "the run to run elsewhere", func() error { return attemptOn(t, leader, id, func(name string) bool { return name != n.Name }) })
	if r := c.CLI(leader, "cancel", id); r.Code != 0 {
		t.Error(r.Stderr)
	}
}

// attemptOn returns an error unless the run's attempt runs on a node that is wanted.
func attemptOn(t *testing.T, asked *cluster.Node, id string, wanted func(node string) bool) error {
	t.Helper()
	run, _, err := asked.Client().Run(t.Context(), id, api.Read{})
	if err != nil {
		return err
	}
	s := run.Tasks[0].Items[0]
	if s.State != model.ShardRunning || !wanted(s.NodeName) {
		return fmt.Errorf("it is %s on %s", s.State, s.NodeName)
	}
	return nil
}
