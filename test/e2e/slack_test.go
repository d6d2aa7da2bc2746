package e2e

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestTimerSlack: in agent and supervisor one thread has more timer slack than the rest, and a job has what
// the service was started with.
func TestTimerSlack(t *testing.T) {
	t.Parallel()
	slackOf := func(thread string) (string, error) {
		text, err := os.ReadFile("/proc/" + thread + "/timerslack_ns")
		return strings.TrimSpace(string(text)), err
	}
	initial, err := slackOf("self")
	if err != nil {
		t.Fatal(err)
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n, notes := c.Nodes[0], newNotes(t)
	if _, err := slackOf(fmt.Sprint(n.PID())); os.IsPermission(err) || runtime.GOMAXPROCS(0) == 1 {
		t.Skip("it takes CAP_SYS_NICE and two processors")
	}
	job := oneTask("slack", notes.task("t", `cat /proc/self/timerslack_ns >> "$NOTES"`))
	if _, err := n.Client().PutJobs(t.Context(), []fsm.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	runJob(t, n.Client(), job.Name)
	cluster.Eventually(t, settleWithin, "the job's slack is "+initial, func() error {
		if got := notes.lines(); len(got) != 1 || got[0][0] != initial {
			return fmt.Errorf("it has noted %q", got)
		}
		return nil
	})
	for _, pid := range []int{n.PID(), n.AgentPID()} {
		cluster.Eventually(t, settleWithin, "one thread with more slack", func() error {
			threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
			var others []string
			for _, thread := range threads {
				if slack, err := slackOf(thread.Name()); err == nil && slack != initial {
					others = append(others, slack)
				}
			}
			if err == nil && len(others) != 1 {
				err = fmt.Errorf("process %d has threads with %v", pid, others)
			}
			return err
		})
	}
}
