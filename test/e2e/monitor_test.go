package e2e

import (
	"fmt"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestMonitor: while a job runs, one follower passes on what the other logs about it at level
// debug, which that one's own log leaves out.
//
//rota:suite long
func TestMonitor(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	asked, watched := c.Followers()[0], c.Followers()[1]
	monitor := c.StartCLI(asked, "", "monitor", "--node", watched.Name, "--log-level", "debug")
	job := oneTask("everywhere", model.Task{Name: "main", Driver: model.DriverShell, Command: "true", Shards: &model.Shards{PerNode: true}})
	if _, err := asked.Client().PutJobs(t.Context(), []model.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	cluster.Eventually(t, settleWithin, "a run that the monitor shows", func() error {
		id := runJob(t, asked.Client(), "everywhere") // again, as the monitor may not have begun
		waitRun(t, asked.Client(), id)
		for line := range strings.Lines(monitor.Stdout()) {
			if strings.Contains(line, `level=DEBUG msg="attempt started" node=`+watched.Name+" attempt="+id) {
				return nil
			}
		}
		return fmt.Errorf("nothing of run %s in:\n%s", id, monitor.Stdout())
	})
	if strings.Contains(watched.Log(), "level=DEBUG") {
		t.Error("the node's own log has changed its level")
	}
	if err := syscall.Kill(monitor.PID(), syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	if r := monitor.Wait(); strings.Contains(r.Stderr, "log stream ended") {
		t.Errorf("after Ctrl-C: exit code %d\n%s", r.Code, r.Stderr)
	}
}
