package e2e

import (
	"errors"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestLogReaderHangs: nobody reads the leader's stderr any more. A follower that
// restarts, about which the leader has much to say, holds up neither writes nor runs,
// and the leader's agent can be replaced. The log goes on when it is read again.
//
//rota:suite long
func TestLogReaderHangs(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	leader, follower := c.Leader(), c.Followers()[0]
	leader.HangLog()
	follower.Restart()
	c.WaitReady()
	apply(t, c, `job "after" {
  task "main" {
    driver  = "shell"
    command = "true"
  }
}`)
	if r := c.CLI(leader, "run", "--wait", "after"); r.Code != 0 {
		t.Errorf("exit code %d\n%s%s", r.Code, r.Stdout, r.Stderr)
	}
	newAgent(t, leader, func() { leader.Signal(syscall.SIGHUP) })
	c.WaitReady()
	leader.ReadLog()
	cluster.Eventually(t, settleWithin, "what the supervisor logged meanwhile", func() error {
		if _, after, _ := strings.Cut(leader.Log(), "handing over"); !strings.Contains(after, "the agent is ready") {
			return errors.New("it is not in the log")
		}
		return nil
	})
	leader.Stop()
}

// TestLogReaderGoes: the reader of stderr goes away. Supervisor and jobs live on,
// whichever of supervisor and agent has something to log, and jobs are started with
// SIGPIPE at its default.
//
//rota:suite long
func TestLogReaderGoes(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n, client := c.Nodes[0], c.Client(0)
	notes := newNotes(t)
	job := oneTask("long", notes.task("main", fmt.Sprintf(
		`grep -E '^Sig(Ign|Blk)' /proc/self/status >> %s; exec sleep 300`, notes.path)))
	if _, err := client.PutJobs(t.Context(), []model.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	n.CloseLog()
	id := runJob(t, client, "long")
	waitRunning(t, client, id)
	newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
	newAgent(t, n, n.KillAgent)
	c.WaitReady()
	run, _, err := client.Run(t.Context(), id, api.Read{})
	if err != nil {
		t.Fatal(err)
	}
	if s := onlyShard(t, run); s.State != model.ShardRunning || s.Current.Number != 1 {
		t.Errorf("the job is %s, attempt %d", s.State, s.Current.Number)
	}
	checkSIGPIPE(t, notes)
	n.Stop()
}

// checkSIGPIPE wants it neither ignored nor blocked in a process that noted both.
func checkSIGPIPE(t *testing.T, notes *notes) {
	t.Helper()
	lines := notes.lines()
	if len(lines) != 2 {
		t.Fatalf("noted: %q", lines)
	}
	for _, line := range lines {
		var mask uint64
		if _, err := fmt.Sscanf(line[1], "%x", &mask); err != nil || mask&(1<<(syscall.SIGPIPE-1)) != 0 {
			t.Errorf("%v in a job (%v): SIGPIPE is not at its default", line, err)
		}
	}
}

// TestSupervisorLogHangs: the end of a node waits for no reader of its log.
//
//rota:suite long
func TestSupervisorLogHangs(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n := c.Nodes[0]
	n.HangLog()
	began := time.Now()
	n.Stop()
	if took := time.Since(began); took > 15*time.Second {
		t.Errorf("the stop took %s", took)
	}
}
