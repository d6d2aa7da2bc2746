package bench

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestWatchedChain compares a chain of tasks that a command waits for, or follows, with one that nobody watches. Each
// task prints a line. A watched chain is timed until the command exits.
func TestWatchedChain(t *testing.T) {
	skipIfShort(t)
	n := size(1000, 30)
	job := model.JobSpec{Namespace: model.DefaultNamespace}
	for i := range n {
		task := model.Task{Name: fmt.Sprint("step-", i), Driver: model.DriverExec, Command: "/bin/echo", Args: []string{"done"}}
		if i > 0 {
			task.DependsOn = []string{job.Tasks[i-1].Name}
		}
		job.Tasks = append(job.Tasks, task)
	}
	interleaved(t, 3, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{Nodes: 1})
		return func(round int) {
			job.Name = fmt.Sprint("chain-", round)
			put(t, c.Client(0), []model.JobSpec{job})
			unwatched := timeOfRun(t, c.Client(0), job.Key())
			b.recordTime(t, fmt.Sprintf("a chain of %d tasks, unwatched", n), unwatched)
			for flag, lines := range map[string]int{"--wait": 0, "--follow": n} {
				out, took := b.timeCLI(t, c, "run", job.Name, flag)
				if got := strings.Count(out, "done\n"); got != lines {
					t.Errorf("rota run %s has printed the lines of %d tasks, want %d", flag, got, lines)
				}
				b.record(t, fmt.Sprintf("a chain of %d tasks with %s: against unwatched", n, flag), took.Seconds()/unwatched.Seconds(), factor)
			}
		}
	})
}

// timeCLI runs a command that must succeed against the first node. It returns the output and how long the command took.
func (b build) timeCLI(t *testing.T, c *cluster.Cluster, args ...string) (string, time.Duration) {
	t.Helper()
	start := time.Now()
	result := b.cli(t, c, c.Nodes[0], args...)
	if result.Code != 0 {
		t.Fatalf("rota %s: exit code %d: %s", strings.Join(args, " "), result.Code, result.Stderr)
	}
	return result.Stdout, time.Since(start)
}
