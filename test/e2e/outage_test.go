package e2e

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman/podmantest"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// callLog is an HTTP handler that records when each path was requested.
type callLog struct {
	mu    sync.Mutex
	times map[string][]time.Time
}

// serveCallLog serves a new callLog at an IP address until the test ends.
func serveCallLog(t *testing.T, ip string) (calls *callLog, url string) {
	t.Helper()
	calls = &callLog{times: map[string][]time.Time{}}
	listener, err := net.Listen("tcp", net.JoinHostPort(ip, "0"))
	if err != nil {
		t.Fatal(err)
	}
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: calls, ReadHeaderTimeout: time.Minute}}
	server.Start()
	t.Cleanup(server.Close)
	return calls, server.URL
}

func (l *callLog) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.times[r.URL.Path] = append(l.times[r.URL.Path], time.Now())
}

func (l *callLog) of(path string) []time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.times[path])
}

// TestHTTPTaskDueOnACutOffNodeIsCalledOnce cuts off a server and a worker shortly before their tasks are due. Both
// still hold a lease at that time and can reach the URL, so only the missing claim keeps them from calling it.
//
//rota:suite long
func TestHTTPTaskDueOnACutOffNodeIsCalledOnce(t *testing.T) {
	t.Parallel()
	const (
		workerIndex = 3
		// cutAhead is longer than the lead of a claim, and shorter than a lease.
		cutAhead = 2 * time.Second
		// longestDelay allows for a busy machine. The delay is usually about 2 s.
		longestDelay = 15 * time.Second
	)
	network := cluster.OwnNetwork(t, workerIndex+1)
	if network == nil {
		return
	}
	calls, url := serveCallLog(t, network.Host().String())
	c := cluster.Start(t, cluster.Options{Network: network, KeyFile: cluster.NewKeyFile(t)})
	worker := c.StartWorkerIn(workerIndex, "w1", c.JoinToken("workers", "--namespace", "*"))
	servers := c.LeaderLast()
	follower, client := servers[0], servers[2].Client()

	due := time.Now().Add(7 * time.Second).Truncate(time.Second)
	victims := []string{follower.Name, worker.Name}
	for _, name := range victims {
		job := oneTask(name, model.Task{Name: "main", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: url + "/" + name}})
		job.Affinities = []model.Affinity{{Constraint: model.Constraint{Attribute: "name", Value: name}, Weight: 100}}
		job.Schedules = []model.Schedule{{At: []model.Time{model.At(due)}}}
		put(t, client, job)
	}
	runs := map[string]string{}
	for _, name := range victims {
		runs[name] = waitAssigned(t, client, name, name)
	}
	cluster.Until(t, due.Add(-cutAhead))
	network.Isolate(slices.Index(c.Nodes, follower))
	network.Isolate(workerIndex)
	for _, id := range runs {
		if run := waitRun(t, client, id); run.State != model.RunSucceeded {
			t.Errorf("a run has not succeeded:\n%s", c.DescribeRun(id))
		}
	}

	// The nodes must not make up for the call when they return.
	network.MendAll()
	c.WaitReady()
	c.WaitWorkers(follower, worker)
	for _, name := range victims {
		times := calls.of("/" + name)
		if len(times) != 1 || times[0].Sub(due) > longestDelay {
			t.Errorf("the task of %s was due at %s and called at %v, want one call within %s:\n%s", name, due, times, longestDelay, c.DescribeRun(runs[name]))
			continue
		}
		t.Logf("the task of %s was called %s late", name, times[0].Sub(due).Round(time.Millisecond))
	}
}

// waitAssigned returns the ID of a job's only run, once that is assigned to the node.
func waitAssigned(t *testing.T, client *api.Client, job, node string) (id string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "a run of "+job+" on "+node, func() error {
		list, err := client.Runs(t.Context(), api.RunFilter{Job: job}, api.Page{}, api.Read{})
		if err != nil {
			return err
		}
		if len(list.Items) != 1 {
			return fmt.Errorf("there are %d runs", len(list.Items))
		}
		id = list.Items[0].ID
		run, _, err := client.Run(t.Context(), id, api.Read{})
		if err != nil {
			return err
		}
		if shard := onlyShard(t, run); shard.NodeName != node {
			return fmt.Errorf("its shard is %s on %q", shard.State, shard.NodeName)
		}
		return nil
	})
	return id
}

// TestOldContainerSurvivesAnOutage freezes the only server for longer than the shortest stop_after. An old container on
// a worker continues, and one that has just started is replaced.
//
//rota:suite long
func TestOldContainerSurvivesAnOutage(t *testing.T) {
	if !long() {
		t.Skip("takes a minute or more; make e2e runs it")
	}
	t.Parallel()
	const (
		// outage includes the default kill_grace, in case the container ignores TERM.
		outage = 45 * time.Second
		age    = outage + 15*time.Second
		script = `echo start >> $ROTA_JOB; until [ -e gate ]; do sleep 0.5; done; echo end >> $ROTA_JOB`
	)
	store, shared := podmantest.New(t, 0), t.TempDir()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}, Env: store.Env})
	server, client := c.Nodes[0], c.Client(0)
	c.StartWorker("w1", c.JoinToken("workers", "--namespace", "*"))
	waitWritten := func(job, want string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, "the notes of "+job, func() error {
			if got, err := os.ReadFile(filepath.Join(shared, job)); string(got) != want {
				return errors.Join(err, fmt.Errorf("they are %q, want %q", got, want))
			}
			return nil
		})
	}
	start := func(job string) string {
		t.Helper()
		put(t, client, oneTask(job, model.Task{
			Name: "main", Driver: model.DriverPodman, Command: "sh", Args: []string{"-c", script}, Dir: "/shared",
			Container: &model.Container{Image: podmantest.Image, Pull: model.PullNever, Network: "none", Volumes: []string{shared + ":/shared"}},
		}))
		id := runJob(t, client, job)
		waitWritten(job, "start\n")
		return id
	}
	old := start("old")
	cluster.Until(t, time.Now().Add(age))
	young := start("young")
	server.Pause()
	cluster.Until(t, time.Now().Add(outage))
	server.Continue()

	waitWritten("young", "start\nstart\n")
	if err := os.WriteFile(filepath.Join(shared, "gate"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	waitRun(t, client, old)
	waitRun(t, client, young)
	waitWritten("old", "start\nend\n")
	waitWritten("young", "start\nstart\nend\n")
}
