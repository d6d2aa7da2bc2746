package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestApplyFiles: what a person waits for who applies a folder of job files, until
// every job of it is committed.
func TestApplyFiles(t *testing.T) {
	skipIfShort(t)
	jobs := size(10_000, 200)
	files := writeJobs(t, jobs)
	interleaved(t, 9, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{})
		return func(round int) {
			took := applyFiles(t, b, c, fmt.Sprint("round-", round), files)
			b.recordTime(t, fmt.Sprintf("%d jobs applied from %d files", jobs, len(files)), took)
		}
	})
}

func applyFiles(t *testing.T, b build, c *cluster.Cluster, namespace string, files []string) time.Duration {
	var agents usage
	var command, took time.Duration
	// On a machine that does other things the leader may change, and nothing is
	// applied: the try that succeeds is the one that counts.
	cluster.Eventually(t, time.Minute, "the jobs are applied", func() error {
		agents, command = used(t, c), withChildren(t)
		start := time.Now()
		if r := b.cli(t, c, c.Nodes[0], append([]string{"apply", "--namespace", namespace}, files...)...); r.Code != 0 {
			return fmt.Errorf("rota apply: status %d: %s", r.Code, r.Stderr)
		}
		took = time.Since(start)
		return nil
	})
	t.Logf("processor time: rota apply %s, agents %s", (withChildren(t) - command).Round(time.Millisecond), used(t, c).sub(agents).agents().Round(time.Millisecond))
	return took
}

// TestApplyOneByOne: sixteen clients apply new jobs at the leader, one in each request.
func TestApplyOneByOne(t *testing.T) {
	skipIfShort(t)
	interleaved(t, 15, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{})
		return func(round int) { applyOneByOne(t, b, c, fmt.Sprint("round", round)) }
	})
}

func applyOneByOne(t *testing.T, b build, c *cluster.Cluster, prefix string) {
	const clients = 16
	jobs := size(3200, 160)
	list := specs(jobs, prefix, model.Schedule{Cron: "0 3 * * *"}, model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/true"})
	leader, before := c.Leader().Client(), used(t, c)
	var wg sync.WaitGroup
	start := time.Now()
	for own := range slices.Chunk(list, jobs/clients) {
		wg.Go(func() {
			for one := range slices.Chunk(own, 1) {
				if err := applyOne(t.Context(), leader, one); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
	b.record(t, "jobs applied one in each request", float64(jobs)/time.Since(start).Seconds(), eachSecond)
	logEach(t, used(t, c).sub(before), jobs)
}

// applyOne applies a job. If the leader changes it asks again, which changes nothing.
func applyOne(ctx context.Context, client *api.Client, job []model.JobSpec) error {
	if _, err := client.PutJobs(ctx, job, false); err == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	return cluster.Poll(ctx, func() error {
		_, err := client.PutJobs(ctx, job, false)
		return err
	})
}

// writeJobs writes so many jobs, a hundred to a file, and returns the files.
func writeJobs(t *testing.T, jobs int) (files []string) {
	t.Helper()
	const perFile = 100
	dir := t.TempDir()
	for first := 0; first < jobs; first += perFile {
		var text strings.Builder
		for i := first; i < first+perFile; i++ {
			fmt.Fprintf(&text, "job \"nightly-%06d\" {\n  schedule {\n    cron     = \"0 2 * * *\"\n    timezone = \"Asia/Shanghai\"\n  }\n"+
				"  task \"extract\" {\n    command = \"/usr/local/bin/extract\"\n    args    = [\"--day\", \"${run.scheduled_at}\"]\n  }\n}\n", i)
		}
		path := filepath.Join(dir, fmt.Sprintf("jobs-%06d.hcl", first))
		if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		files = append(files, path)
	}
	return files
}
