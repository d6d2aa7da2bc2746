package e2e

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// wantInLog waits until the log of a node contains all texts.
func wantInLog(t *testing.T, n *cluster.Node, texts ...string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, fmt.Sprintf("%q in the log of %s", texts, n.Name), func() error {
		for line := range strings.Lines(n.Log()) {
			if containsAll(line, texts) {
				return nil
			}
		}
		return errors.New("no line has them")
	})
}

func containsAll(text string, parts []string) bool {
	return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
}

// wantResult runs a program against a node until it exits with the code and prints all texts.
func (e *estate) wantResult(program string, n *cluster.Node, args string, code int, texts ...string) {
	e.t.Helper()
	cluster.Eventually(e.t, settleWithin, fmt.Sprintf("rota %s to exit with %d and print %q", args, code, texts), func() error {
		if r := e.c.CLIOf(program, n, strings.Fields(args)...); r.Code != code || !containsAll(r.Stdout+r.Stderr, texts) {
			return fmt.Errorf("exit code %d\n%s%s", r.Code, r.Stdout, r.Stderr)
		}
		return nil
	})
}

// TestNewProgramsInAnOldCluster starts a client, a server and a worker of this version in a cluster that is below the
// floor. Each explains the problem, and the old version can return.
//
//rota:suite long
func TestNewProgramsInAnOldCluster(t *testing.T) {
	t.Parallel()
	current := cluster.Binary(t)
	e := newEstate(t, belowFloor, belowFloor.Program(t), 3)

	for _, args := range []string{"jobs", "pause slices"} {
		e.wantResult(current, e.last, args, 1, "the agent is too old", "version "+model.MinVersion+" or later")
	}
	if job, err := e.last.Client().Job(t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: "slices"}, 0); err != nil || job.Paused {
		t.Errorf("the refused client has paused the job, or the job cannot be read: %v", err)
	}
	e.wantResult(current, e.last, "version --agent", 0, "log formats 1 to 10")

	e.startWith(e.worker, current)
	wantInLog(t, e.worker, "older than version "+model.MinVersion, "upgrade the servers first", "rota upgrade release")
	e.worker.Gone()

	logged := len(e.out.Log())
	e.startWith(e.out, current)
	wantInLog(t, e.out, "with log format 10", "needs log format 11", "Stop all servers")
	e.wantResult(current, e.out, "health", 2, "with log format 10", "Stop all servers")
	nodes, err := e.last.Client().AllNodes(t.Context())
	if err != nil || slices.ContainsFunc(nodes, func(n api.Node) bool { return !n.Worker && n.Format != belowFloor.format }) {
		t.Errorf("the new server has registered with the old leader: %v, %+v", err, nodes)
	}

	// The new server cannot schedule, so it must not stay the leader. While one old server is stopped, the other can only
	// choose the new one.
	e.last.Stop()
	cluster.Eventually(t, settleWithin, "a term of the new server", func() error {
		if strings.Contains(e.out.Log()[logged:], "entering leader state") {
			return nil
		}
		e.c.CLIOf(e.released, e.holder, "leader", "transfer")
		return errors.New("another server was chosen")
	})
	e.last.Start()
	e.wantResult(e.released, e.holder, "run slices --wait", 0)

	e.restartWith(e.out, e.released)
	cluster.Install(t, e.released, e.program(e.worker))
	e.worker.Start()
	e.rota(0, "run", workerJob, "--namespace", workerNamespace, "--wait")
	e.load.verify()
}

// TestNewServersGetNoVoteInAnOldCluster lets two servers of this version join an old cluster. The cluster does not depend
// on them, and they do not block its upgrade after they are gone.
//
//rota:suite long
func TestNewServersGetNoVoteInAnOldCluster(t *testing.T) {
	t.Parallel()
	current, released := cluster.Binary(t), belowFloor.Program(t)
	c := cluster.New(t, cluster.Options{Nodes: 5, Found: 1})
	e := &estate{t: t, c: c}
	first, strays, later := c.Nodes[0], c.Nodes[1:3], c.Nodes[3:]
	first.Use(released)
	first.Start()
	e.wantResult(released, first, "health", 0, "1 of 1 voters")
	for _, n := range strays {
		n.Start()
		wantInLog(t, n, "needs log format 11")
	}
	// The servers that join later get their votes no earlier than the others would.
	for _, n := range later {
		n.Use(released)
		n.Start()
	}
	for _, n := range later {
		cluster.Eventually(t, settleWithin, "the vote of "+n.Name, func() error {
			nodes, err := first.Client().AllNodes(t.Context())
			if err == nil && !slices.ContainsFunc(nodes, func(row api.Node) bool { return row.Name == n.Name && row.Voter }) {
				return errors.New("it has no vote")
			}
			return err
		})
	}
	if r := c.CLIOf(released, first, "health"); !strings.Contains(r.Stdout, "3 of 3 voters") {
		t.Errorf("want three voters, got:\n%s%s", r.Stdout, r.Stderr)
	}

	for _, n := range c.Nodes {
		n.Stop()
	}
	for _, n := range append([]*cluster.Node{first}, later...) {
		n.Use(current)
		n.Start()
	}
	e.wantResult(current, first, "node maintenance "+first.Name, 0)
}

// TestADeadServerBlocksTheFloor starts this version on two of three servers of an old cluster. Nothing is written until
// the third is removed. The old worker and the old client are refused afterwards.
//
//rota:suite long
func TestADeadServerBlocksTheFloor(t *testing.T) {
	t.Parallel()
	current := cluster.Binary(t)
	e := newEstate(t, belowFloor, belowFloor.Program(t), 3)
	for _, n := range e.c.Nodes {
		n.Stop()
	}
	dead, survivors := e.out, []*cluster.Node{e.holder, e.last}
	for _, n := range survivors {
		cluster.Install(t, current, e.program(n))
		n.Start()
	}
	reason := []string{"the log has format 10", "server " + dead.Name + " is unreachable", "rota node remove " + dead.Name}
	stateOf := func(n *cluster.Node) cluster.State {
		state, err := n.State(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return state
	}
	e.wantResult(current, e.last, "health", 2, reason...)
	e.wantResult(current, e.last, "jobs", 0, "slices") // it has applied its log
	before := stateOf(e.last)
	for _, n := range survivors {
		e.wantResult(current, n, "health", 2, reason...)
		e.wantResult(current, n, "run slices", 1, reason...)
		e.wantResult(current, n, "node maintenance "+n.Name, 1, reason...)
		e.wantResult(current, n, "jobs", 0, "slices")
		wantInLog(t, n, reason...)
	}
	if after := stateOf(e.last); after != before {
		t.Errorf("the state has changed below the floor, from %+v to %+v", before, after)
	}

	follower := survivors[0]
	if e.c.Leader() == follower {
		follower = survivors[1]
	}
	e.wantResult(current, follower, "node remove "+dead.Name, 0)
	e.waitFormat(model.Format)
	e.wantResult(current, follower, "run slices --wait", 0)

	wantInLog(t, e.worker, "needs workers of version "+model.MinVersion, "start the server's version there")
	e.wantResult(e.released, follower, "jobs", 1, "older than version "+model.MinVersion, "install the cluster's version")
	e.wantResult(releases[2].Program(t), follower, "pause slices", 1, "older than version "+model.MinVersion)
	e.startWith(e.worker, current)
	e.wantResult(current, follower, "run "+workerJob+" --namespace "+workerNamespace+" --wait", 0)
}

// TestTheFirstReleaseReturnsFromBelowTheFloor removes one of two dead servers, so that the format does not rise. The
// entry of that removal must be readable by version 0.1.0, because no backup has been written yet.
//
//rota:suite long
func TestTheFirstReleaseReturnsFromBelowTheFloor(t *testing.T) {
	t.Parallel()
	old, current := cluster.Released(t), cluster.Binary(t)
	c := cluster.Start(t, cluster.Options{Nodes: 5, Program: old})
	e, survivors := &estate{t: t, c: c}, c.Nodes[:3]
	e.wantResult(old, c.Leader(), "apply "+writeFile(t, goodFile), 0)
	for _, n := range c.Nodes {
		n.Kill()
	}
	restart := func(program string) {
		for _, n := range survivors {
			n.Use(program)
			n.Start()
		}
	}
	restart(current)
	e.wantResult(current, survivors[0], "node remove n5", 0)
	e.wantResult(current, survivors[0], "health", 2, "server n4 is unreachable")
	for _, n := range survivors {
		n.Stop()
	}
	restart(old)
	for _, n := range survivors {
		e.wantResult(old, n, "nodes -o json", 0, `"left"`)
	}
}
