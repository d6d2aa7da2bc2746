package e2e

import (
	"os"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestDrainAddedByReload: the time to drain that the settings give holds from the
// reload on, also where it is longer than the supervisor gave when it was started.
//
//rota:suite long
func TestDrainAddedByReload(t *testing.T) {
	t.Parallel()
	config := writeFile(t, "")
	c := cluster.Start(t, cluster.Options{Nodes: 1, Args: []string{"--config", config}})
	n, client := c.Nodes[0], c.Client(0)
	if err := os.WriteFile(config, []byte(`drain = "10m"`), 0o600); err != nil {
		t.Fatal(err)
	}
	newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
	c.WaitReady()

	notes := newNotes(t)
	job := oneTask("slow", notes.task("main", "sleep 45; echo done >> "+notes.path)) // a stop without a drain takes 40 s at most
	if _, err := client.PutJobs(t.Context(), []model.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	id := runJob(t, client, "slow")
	waitRunning(t, client, id)
	n.Signal(syscall.SIGTERM)
	if err := n.Wait(2 * settleWithin); err != nil {
		t.Fatal(err)
	}
	if code := n.ExitCode(); code != 0 {
		t.Errorf("exit code %d", code)
	}
	if lines := notes.lines(); len(lines) != 1 {
		t.Errorf("the job did not end by itself: %q", lines)
	}
	n.Start()
	c.WaitReady()
	run, _, err := client.Run(t.Context(), id, api.Read{})
	if err != nil || run.State != model.RunSucceeded {
		t.Errorf("the run is %s, %v", run.State, err)
	}
}
