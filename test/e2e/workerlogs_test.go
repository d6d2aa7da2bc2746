package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// talkingJob prints more than the cluster replicates, and waits for the file in its argument.
const talkingJob = `
job "talk" {
  ` + onEdge + `
  task "main" {
    driver  = "shell"
    command = "echo first; seq 1000 2999; until test -e %s; do sleep 0.05; done; echo last"
  }
}
`

func awaitStdout(t *testing.T, command *cluster.Command, text string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "output of a command", func() error {
		if !strings.Contains(command.Stdout(), text) {
			return fmt.Errorf("it lacks %q; stderr: %s", text, command.Stderr())
		}
		return nil
	})
}

// TestLogsOfWorkers reads through all three servers, of which at least one has no session with the worker.
//
//rota:suite long
func TestLogsOfWorkers(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	w := c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	gate := filepath.Join(t.TempDir(), "gate")
	if r := c.StartCLI(c.Nodes[0], fmt.Sprintf(talkingJob, gate), "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	var whole strings.Builder
	whole.WriteString("first\n")
	for i := 1000; i < 3000; i++ {
		fmt.Fprintln(&whole, i)
	}
	whole.WriteString("last\n")

	run := runJob(t, c.Nodes[0].Client(), "talk")
	var followers []*cluster.Command
	for _, n := range c.Nodes {
		follower := c.StartCLI(n, "", "logs", "-f", run)
		awaitStdout(t, follower, "2999\n")
		followers = append(followers, follower)
	}
	w.Signal(syscall.SIGHUP)
	awaitLog(t, "incarnation=2", c.Nodes...)
	touch(t, gate)
	for _, follower := range followers {
		if r := follower.Wait(); r.Code != 0 || r.Stdout != whole.String() {
			t.Errorf("following across a reload: exit code %d, %d bytes, want %d: %s", r.Code, len(r.Stdout), whole.Len(), r.Stderr)
		}
	}

	w.Restart() // the new agent has never heard of the run
	awaitLog(t, "incarnation=3", c.Nodes...)
	for _, n := range c.Nodes {
		cluster.Eventually(t, settleWithin, "the output of the ended run", func() error { return checkStoredOutput(t, n, run, whole.String()) })
	}
	var monitors []*cluster.Command
	for _, n := range c.Nodes {
		monitors = append(monitors, c.StartCLI(n, "", "monitor", "--node", "w1", "--log-level", "debug"))
	}
	cluster.Eventually(t, settleWithin, "the worker's log", func() error {
		ask(t, c, c.Nodes[0], "run", "--wait", "talk")
		for _, monitor := range monitors {
			if !strings.Contains(monitor.Stdout(), `msg="attempt ended" node=w1`) {
				return fmt.Errorf("it has %q; stderr: %s", monitor.Stdout(), monitor.Stderr())
			}
		}
		return nil
	})

	w.Stop() // a worker that stops finishes its copies first
	if r := c.CLI(c.Nodes[0], "logs", run); r.Stdout != whole.String() {
		t.Errorf("without the worker: %d bytes; stderr: %s", len(r.Stdout), r.Stderr)
	}
}

func checkStoredOutput(t *testing.T, n *cluster.Node, run, whole string) error {
	t.Helper()
	path := "/v1/runs/" + run + "/logs?stream=stdout"
	for query, want := range map[string]string{"": whole, "&tail=5": "last\n", "&offset=6&limit=4": "1000"} {
		if got, err := n.Get(t.Context(), path+query); err != nil || string(got) != want {
			return fmt.Errorf("%s%s: %.40q, error %v", path, query, got, err) //nolint:errorlint // it may be nil
		}
	}
	body, err := n.Get(t.Context(), path+"&format=lines&limit=6")
	if err != nil {
		return err
	}
	var lines api.LogLines
	if err := json.Unmarshal(body, &lines); err != nil || len(lines.Lines) != 1 || lines.Lines[0].Text != "first\n" || lines.Lines[0].Time == 0 {
		return fmt.Errorf("the lines are %s", body)
	}
	return nil
}

// TestStreamsOfAWorkerAreLimited follows one attempt through every server until each refuses a stream and names the limit.
//
//rota:suite long
func TestStreamsOfAWorkerAreLimited(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	if r := c.StartCLI(c.Nodes[0], fmt.Sprintf(talkingJob, filepath.Join(t.TempDir(), "gate")), "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	run := runJob(t, c.Nodes[0].Client(), "talk")
	awaitStdout(t, c.StartCLI(c.Nodes[0], "", "logs", "-f", run), "2999\n")
	ctx, cancel := context.WithTimeout(t.Context(), settleWithin)
	defer cancel() // which closes the streams
	for _, n := range c.Nodes {
		var err error
		for i := 0; i < 100 && err == nil; i++ {
			_, err = n.Client().Logs(ctx, run, api.LogQuery{Follow: true})
		}
		if api.ErrorCode(err) != api.CodeBusy || !strings.Contains(err.Error(), "at most 32 from one worker") {
			t.Errorf("through %s: %v", n.Name, err)
		}
	}
}
