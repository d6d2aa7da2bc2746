package bench

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestApplyFiles: what a person waits for who applies a folder of job files, until
// every job of it is committed.
func TestApplyFiles(t *testing.T) {
	jobs := size(10_000, 200)
	files := writeJobs(t, jobs)
	c := cluster.Start(t, cluster.Options{})
	floor := perSecond(syncRate(t), 1) + roundTrip(t)
	var agents usage
	var command, took time.Duration
	// On a machine that does other things the leader may change, and nothing is
	// applied: the try that succeeds is the one that counts.
	cluster.Eventually(t, time.Minute, "the jobs are applied", func() error {
		agents, command = used(t, c), withChildren(t)
		start := time.Now()
		if r := c.CLI(c.Nodes[0], append([]string{"apply"}, files...)...); r.Code != 0 {
			return fmt.Errorf("rota apply: status %d: %s", r.Code, r.Stderr)
		}
		took = time.Since(start)
		return nil
	})
	result(t, row{
		what: fmt.Sprintf("%d jobs applied from %d files", jobs, len(files)), bar: "10,000 in 5 s", measured: took.Round(time.Millisecond).String(),
		floor: "a sync and a round trip: " + floor.Round(10*time.Microsecond).String(), ratio: times(took, floor),
	})
	t.Logf("processor time: rota apply %s, agents %s", (withChildren(t) - command).Round(time.Millisecond), used(t, c).sub(agents).agents().Round(time.Millisecond))
}

// TestApplyOneByOne: sixteen clients apply new jobs at the leader, one in each request.
func TestApplyOneByOne(t *testing.T) {
	const clients = 16
	jobs := size(24_000, 160)
	c := cluster.Start(t, cluster.Options{})
	list := specs(jobs, "one", fsm.Schedule{Cron: "0 3 * * *"}, fsm.Task{Name: "t", Driver: fsm.DriverExec, Command: "/bin/true"})
	floor, leader, before := requestRate(t, clients), c.Leader().Client(), used(t, c)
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
	rate := float64(jobs) / time.Since(start).Seconds()
	spent := used(t, c).sub(before)
	reached(t, goalApply, rate, fmt.Sprintf("%.0f%% of %.0f empty requests a second from %d clients; %s of the agents' processor time each",
		100*rate/floor, floor, clients, (spent.agents()/time.Duration(jobs)).Round(time.Microsecond)))
	logEach(t, spent, jobs)
}

// requestRate is how many times a second so many clients are answered by an HTTP server that does nothing.
func requestRate(t *testing.T, clients int) float64 {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer server.Close()
	transport := &http.Transport{MaxIdleConnsPerHost: clients}
	defer transport.CloseIdleConnections()
	var wg sync.WaitGroup
	each, start := size(1000, 5), time.Now()
	for range clients {
		wg.Go(func() {
			for range each {
				request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL, nil)
				answer, err := transport.RoundTrip(request)
				if err != nil {
					t.Error(err)
					return
				}
				answer.Body.Close()
			}
		})
	}
	wg.Wait()
	return float64(clients*each) / time.Since(start).Seconds()
}

// applyOne applies a job. If the leader changes it asks again, which changes nothing.
func applyOne(ctx context.Context, client *api.Client, job []fsm.JobSpec) error {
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
