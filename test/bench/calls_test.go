package bench

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// nestedCalls returns jobs that call each other with the given numbers of shards. If parallel is set, max_parallel
// equals that number. The last job runs the task leaf.
func nestedCalls(prefix string, leaf model.Task, parallel bool, counts ...int) []model.JobSpec {
	jobs := make([]model.JobSpec, len(counts)+1)
	for i := range jobs {
		task := leaf
		if i < len(counts) {
			task = model.Task{Name: "each", Driver: model.DriverJob, Other: &model.OtherJob{Job: fmt.Sprint(prefix, i+1)}, Shards: &model.Shards{Count: counts[i]}}
			if parallel {
				task.Shards.MaxParallel = counts[i]
			}
		}
		jobs[i] = model.JobSpec{Namespace: model.DefaultNamespace, Name: fmt.Sprint(prefix, i), RunOverlap: model.OverlapAllow, Tasks: []model.Task{task}}
	}
	return jobs
}

func startTop(t *testing.T, client *api.Client, jobs []model.JobSpec) string {
	t.Helper()
	put(t, client, jobs)
	run, err := client.RunJob(t.Context(), jobs[0].Key(), "")
	if err != nil {
		t.Fatal(err)
	}
	return run.ID
}

// TestPlainCalls measures a task whose shards each call a job, without nesting.
func TestPlainCalls(t *testing.T) {
	skipIfShort(t)
	calls := size(10_000, 200)
	interleaved(t, 3, func(t *testing.T, b build) func(int) {
		client := b.start(t, roomy).Leader().Client()
		return func(round int) {
			jobs := nestedCalls(fmt.Sprint("round", round, "-"), model.Task{Name: "t", Driver: model.DriverNoop}, false, calls)
			began := time.Now()
			startTop(t, client, jobs)
			gently(t, "the calls have ended", func() error { return idle(t.Context(), client, jobs[0].Name) })
			b.record(t, fmt.Sprintf("%d calls of one task: duration", calls), 1000*lastEnd(t, client, jobs[0].Name, 1).Sub(began).Seconds(), milliseconds)
		}
	})
}

// TestNestedCalls measures the memory of a server while millions of nested calls run and are cancelled. It does not
// measure the previous release, whose memory has no bound.
func TestNestedCalls(t *testing.T) {
	skipIfShort(t)
	const limit = 512 // MiB
	for _, counts := range [][]int{{2000, 2000}, {100, 100, 100}} {
		name := strings.ReplaceAll(strings.Trim(fmt.Sprint(counts), "[]"), " ", " x ") + " calls"
		t.Run(name, func(t *testing.T) {
			c := cluster.Start(t, cluster.Options{})
			client, peak := c.Leader().Client(), 0.0
			sample := func() {
				for _, n := range c.Nodes {
					peak = max(peak, memoryOf(t, n).resident)
				}
				if peak > limit {
					t.Fatalf("a server takes %.0f MiB, want at most %d", peak, limit)
				}
			}
			jobs := nestedCalls("level", model.Task{Name: "t", Driver: model.DriverNoop}, true, counts...)
			id := startTop(t, client, jobs)
			for range size(90, 5) {
				cluster.Until(t, time.Now().Add(time.Second))
				sample()
			}
			if _, err := client.CancelRun(t.Context(), id); err != nil {
				t.Fatal(err)
			}
			gently(t, "the run is cancelled", func() error {
				sample()
				return idle(t.Context(), client, jobs[0].Name)
			})
			current.record(t, name+": peak resident memory of a server", peak, mebibytes)
		})
	}
}
