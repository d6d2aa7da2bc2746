package e2e

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// counted is what a job prints that counts to n, half of it to stderr.
func counted(t *testing.T, text string, n int) {
	t.Helper()
	next := map[string]int{"out": 1, "err": 1}
	for line := range strings.Lines(text) {
		var stream string
		var i int
		if _, err := fmt.Sscanf(line, "%s %d\n", &stream, &i); err != nil || i != next[stream] {
			t.Fatalf("line %q, want number %d of its stream (%v)", line, next[stream], err)
		}
		next[stream]++
	}
	if next["out"] != n+1 || next["err"] != n+1 {
		t.Errorf("the streams end before %v, want %d", next, n+1)
	}
}

// TestFollowOutlastsReloads: while a client follows a run, the agents of the node that
// it asks and of the one that runs the job are replaced. Every line comes once.
//
//rota:suite long
func TestFollowOutlastsReloads(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	notes := newNotes(t)
	const lines = 600
	job := oneTask("talker", notes.task("main", fmt.Sprintf(
		"i=0; while [ $i -lt %d ]; do i=$((i+1)); echo out $i; echo err $i >&2; sleep 0.01; done", lines)))
	asked := c.Followers()[0]
	if _, err := asked.Client().PutJobs(t.Context(), []model.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	id := runJob(t, asked.Client(), "talker")
	holder := c.Node(waitRunning(t, asked.Client(), id).NodeName)
	if holder == asked {
		asked = c.Followers()[1]
	}
	follow := c.StartCLI(asked, "", "logs", "-f", id)
	cluster.Eventually(t, settleWithin, "the first lines", func() error {
		if !strings.Contains(follow.Stdout(), "out 10\n") {
			return fmt.Errorf("%d bytes", len(follow.Stdout()))
		}
		return nil
	})
	for _, n := range []*cluster.Node{asked, holder} {
		newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
		c.WaitReady()
	}
	r := follow.Wait()
	if r.Code != 0 || r.Stderr != "" {
		t.Errorf("exit code %d\n%s", r.Code, r.Stderr)
	}
	counted(t, r.Stdout, lines)
}

// TestLogsOfASlowReader: who pauses for longer than an agent waits for a client, and
// then reads on, gets all of it.
//
//rota:suite long
func TestLogsOfASlowReader(t *testing.T) {
	t.Parallel()
	if !long() {
		t.Skip("takes a minute or more; make e2e runs it")
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	notes := newNotes(t)
	const lines = 400_000 // more than sockets and pipes hold
	job := oneTask("big", notes.task("main", fmt.Sprintf("seq -f 'out %%.0f' %[1]d; seq -f 'err %%.0f' %[1]d >&2", lines)))
	if _, err := c.Client(0).PutJobs(t.Context(), []model.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	if r := c.CLI(c.Nodes[0], "run", "--wait", "-q", "big"); r.Code != 0 {
		t.Fatalf("exit code %d\n%s", r.Code, r.Stderr)
	} else {
		id := strings.TrimSpace(r.Stdout)
		cmd := exec.CommandContext(t.Context(), cluster.Binary(t), "logs", id)
		cmd.Env = append(os.Environ(), "ROTA_ADDR="+c.Nodes[0].Addr(c))
		stdout, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		cluster.Until(t, time.Now().Add(42*time.Second))
		text, err := io.ReadAll(stdout)
		if err := cmd.Wait(); err != nil {
			t.Errorf("rota logs: %v", err)
		}
		if err != nil {
			t.Fatal(err)
		}
		counted(t, string(text), lines)
	}
}
