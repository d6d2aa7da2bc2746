package sim

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
)

// pollsOnce is a workload in which the first attempt of a polling task says "not yet".
func pollsOnce(req proc.StartRequest) Outcome {
	out := scripted(req)
	if _, polls := (Start{Argv: req.Argv}).told("poll"); polls && variable(req, "ROTA_ATTEMPT") == "1" {
		out.ExitCode = notYetCode
	}
	return out
}

func (c *Cluster) jobOf(words string) model.JobSpec {
	c.t.Helper()
	spec, err := jobOf(strings.Fields(words))
	if err != nil {
		c.t.Fatal(err)
	}
	return spec
}

// waitingRuns are the runs that startWaits starts. Each has the name of its job.
var waitingRuns = []string{"polls", "asks", "calls", "awaits", "delayed"}

// startWaits starts a run for each way to wait. The next poll is due after 10 s, and the delayed run after 20 s. The
// other waits time out after 20 s; the called job needs an approval, and the awaited job never runs.
func (c *Cluster) startWaits() {
	c.t.Helper()
	const span = model.Duration(20 * time.Second)
	c.Wait("the newest log format", 30*time.Second, func() bool { return c.freshest().Read().Settings().Format == model.Format })
	specs := []model.JobSpec{c.jobOf(probe), c.jobOf(callee + " wait=approval"), c.jobOf("polls wait=poll workspace"), c.jobOf("delayed")}
	specs[1].Tasks[1].Timeout = 2 * span
	for _, words := range []string{"asks wait=approval", "calls wait=call", "awaits wait=run"} {
		specs = append(specs, c.jobOf(words))
		specs[len(specs)-1].Tasks[1].Timeout = span
	}
	c.Apply(specs...)
	for _, job := range waitingRuns[:4] {
		c.startManual(job, job)
	}
	c.Propose(model.OpStartRun, func(now model.Time) any {
		return fsm.StartRun{At: now, ID: "delayed", Job: jobNamed("delayed"), NotBefore: now.Add(span)}
	})
	c.Run(time.Second)
	if running := c.inState(waitingRuns, model.RunRunning); running != 4 || !c.runOf("delayed").Delayed() {
		c.t.Fatalf("%d runs wait in a task, want 4 and a delayed one", running)
	}
}

func (c *Cluster) wantState(id string, want model.RunState) {
	c.t.Helper()
	if run := c.runOf(id); run.State != want {
		c.t.Errorf("run %s is %s (%s), want %s", id, run.State, run.Reason, want)
	}
}

// A poll interval and a timeout are spans, so setting cluster time neither shortens nor lengthens them. A delayed
// run keeps its time.
func TestWaitsKeepTheirSpansWhenTheClockIsSet(t *testing.T) {
	for name, off := range map[string]time.Duration{"forward": -time.Hour, "back": time.Hour} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{ClocksOff: off, Work: pollsOnce})
				began := time.Now()
				c.startWaits()
				for _, n := range c.Nodes() {
					n.StepClock(-off)
				}
				c.Run(2 * time.Second)
				if _, _, err := c.Leader().agent.SetClock(t.Context(), api.SetClock{By: "ann"}); err != nil {
					t.Fatal(err)
				}
				c.Run(time.Until(began.Add(18 * time.Second)))
				if polls := c.startsOf("polls")[""]; len(polls) != 2 || polls[1].Begin.Sub(polls[0].End) < 9*time.Second {
					t.Errorf("polls %v, want two that are 10 s apart", polls)
				}
				for _, id := range waitingRuns[1:4] {
					c.wantState(id, model.RunRunning)
				}
				c.Run(7 * time.Second)
				for _, id := range waitingRuns[1:4] {
					c.wantState(id, model.RunFailed)
				}
				if started := len(c.startsOf("delayed")) > 0; started != (off < 0) {
					t.Errorf("the delayed run has started: %t; it must start only if the clock has passed its time", started)
				}
				c.CheckHashes()
			})
		})
	}
}

func TestRestoreOfWaitingRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Work: pollsOnce})
		c.startWaits()
		clients := newClients(c)
		defer clients.close()
		client := clients.apis[c.Leader().Name]
		stream, err := client.Backup(t.Context(), false)
		if err != nil {
			t.Fatal(err)
		}
		defer stream.Close()
		backup, err := io.ReadAll(stream)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := client.Restore(t.Context(), bytes.NewReader(backup), model.RestoreOptions{Force: true}); err != nil {
			t.Fatal(err)
		}
		c.Run(22 * time.Second)
		if elections := c.settings().Elections; len(elections) > 0 {
			t.Errorf("the restore was recorded as the loss of a leader: %+v", elections)
		}
		for _, id := range waitingRuns[:4] {
			if run := c.runOf(id); !run.State.Ended() || run.State == model.RunSucceeded {
				t.Errorf("run %s, which waited in the backup, is %s", id, run.State)
			}
		}
		c.wantState("delayed", model.RunSucceeded)
		if polls := c.startsOf("polls")[""]; len(polls) != 1 {
			t.Errorf("polls %v, want none after the restore", polls)
		}
		for _, n := range c.Nodes() {
			if left := n.workspaces(); len(left) > 0 {
				t.Errorf("%s keeps the workspaces %v from before the restore", n.Name, left)
			}
		}
		c.CheckHashes()
	})
}

// The run is between two polls, so its node holds no attempt when the event happens.
func TestTheWorkerOfAWorkspaceGoesAway(t *testing.T) {
	drain := func(deadline time.Duration) func(*Cluster, *Node) {
		return func(c *Cluster, n *Node) {
			c.Propose(model.OpDrainNode, func(now model.Time) any {
				return fsm.DrainNode{At: now, ID: n.worker.ID(), Status: model.NodeDraining, EvictAt: now.Add(model.Duration(deadline))}
			})
		}
	}
	for name, tt := range map[string]struct {
		event   func(*Cluster, *Node)
		failure string
	}{
		"drained":        {drain(time.Minute), ""},
		"past the drain": {drain(time.Second), "the deadline of the drain has passed"},
		"restarted":      {func(c *Cluster, n *Node) { n.Kill(); c.Run(12 * time.Second); n.Start() }, ""},
		"lost":           {func(_ *Cluster, n *Node) { n.Kill() }, "has been unreachable"},
		"stopped after --drain": {func(c *Cluster, n *Node) {
			if err := n.worker.Drain(c.t.Context(), time.Minute); err != nil {
				c.t.Error(err)
			}
			c.wantState("run", model.RunSucceeded)
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{Nodes: 1, Workers: 2, Work: pollsOnce})
				job := c.jobOf("j workspace wait=poll graph=3")
				job.Task("t0").Poll.Timeout = model.Day
				c.Apply(job)
				c.startManual("j", "run")
				c.Run(time.Second)
				first := c.Record.Starts()[0]
				tt.event(c, c.node(first.Node))
				c.Wait("the run ends", time.Minute, func() bool { return c.runOf("run").State.Ended() })
				if reason := c.freshest().Read().Shard("run", "t0", 0).Reason; tt.failure == "" {
					c.wantState("run", model.RunSucceeded)
				} else if !strings.Contains(reason, "its workspace is on node "+first.Node) || !strings.Contains(reason, tt.failure) {
					t.Errorf("the task has ended for the reason %q, want %q", reason, tt.failure)
				}
				for _, s := range c.Record.Starts() {
					if s.Workspace != first.Workspace {
						t.Errorf("%s ran in %q, and the first task in %q", s, s.Workspace, first.Workspace)
					}
				}
				if c.Run(time.Second); (len(c.node(first.Node).workspaces()) == 0) != (tt.failure == "") {
					t.Errorf("the node has the workspaces %v; only a failed run keeps its own", c.node(first.Node).workspaces())
				}
			})
		})
	}
}
