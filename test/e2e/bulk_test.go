package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestBulkWork checks that a secured cluster completes work that arrives in bulk. test/bench measures the speed of the
// same kinds of work.
//
//rota:suite long
func TestBulkWork(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	awaitFormat(t, c.Leader())

	// The other checks run while these jobs wait for their time.
	due := model.At(time.Now().Add(5 * time.Second).Truncate(time.Second))
	burst := make([]model.JobSpec, 50)
	for i := range burst {
		burst[i] = oneTask(fmt.Sprint("burst-", i), trueTask("main"))
		burst[i].Schedules = []model.Schedule{{At: []model.Time{due}}}
	}
	put(t, c.Client(0), burst...)

	t.Run("apply", func(t *testing.T) { checkBulkApply(t, c) })
	t.Run("triggers", func(t *testing.T) {
		const runs = 60
		startManyRuns(t, c, oneTask("triggered", trueTask("main")), runs, "")
		awaitSucceededRuns(t, c, "the triggered runs", runs, func(r model.Run) bool { return r.Job == "triggered" })
	})
	t.Run("tasks", func(t *testing.T) {
		spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: "wide"}
		for i := range 60 {
			spec.Tasks = append(spec.Tasks, trueTask(fmt.Sprint("t", i)))
		}
		put(t, c.Client(0), spec)
		ask(t, c, c.Nodes[0], "run", "--wait", spec.Name)
	})
	t.Run("shards", func(t *testing.T) {
		const shards = 400 // more than the cluster runs at a time
		put(t, c.Client(0), oneTask("sharded", model.Task{Name: "main", Driver: model.DriverNoop, Shards: &model.Shards{Count: shards}}))
		ask(t, c, c.Nodes[0], "run", "--wait", "sharded")
		if lines := strings.Count(ask(t, c, c.Nodes[0], "shards", "sharded", "--limit", "0").Stdout, "\n"); lines != shards+1 {
			t.Errorf("rota shards printed %d lines, want a heading and %d shards", lines, shards)
		}
	})
	t.Run("waits", func(t *testing.T) { checkBulkWaits(t, c) })
	t.Run("burst", func(t *testing.T) {
		awaitSucceededRuns(t, c, "the runs that were due at once", len(burst), func(r model.Run) bool { return r.ScheduledAt == due })
	})
}

func trueTask(name string) model.Task {
	return model.Task{Name: name, Driver: model.DriverExec, Command: "/bin/true"}
}

// checkBulkApply applies many jobs from two files in one command, and then others in concurrent requests.
func checkBulkApply(t *testing.T, c *cluster.Cluster) {
	const files, perFile, single = 2, 250, 160
	args := []string{"apply", "--namespace", "bulk"}
	for file := range files {
		var text strings.Builder
		for i := range perFile {
			fmt.Fprintf(&text, "job \"file-%d-%d\" {\n  schedule { cron = \"0 3 29 2 *\" }\n  task \"main\" { command = \"/bin/true\" }\n}\n", file, i)
		}
		args = append(args, writeFile(t, text.String()))
	}
	ask(t, c, c.Nodes[0], args...)
	leader := c.Leader().Client()
	requestConcurrently(t, single, func(i int) error {
		spec := oneTask(fmt.Sprint("single-", i), trueTask("main"))
		spec.Namespace = "bulk"
		_, err := leader.PutJobs(t.Context(), []model.JobSpec{spec}, false)
		return err
	})
	list, err := leader.Jobs(t.Context(), "bulk", api.Page{PerPage: 1000}, api.Read{Consistent: true})
	if want := files*perFile + single; err != nil || len(list.Items) != want {
		t.Errorf("the namespace has %d jobs, want %d: %v", len(list.Items), want, err)
	}
}

// checkBulkWaits checks that many delayed runs are accepted, and that each of many polling tasks sends its first request.
func checkBulkWaits(t *testing.T, c *cluster.Cluster) {
	const runs = 32
	var polls atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		polls.Add(1)
		w.WriteHeader(http.StatusNotFound)
	}))
	defer server.Close()
	polling := oneTask("polling", model.Task{
		Name: "main", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: server.URL},
		Poll: &model.Poll{Every: model.Duration(time.Hour), Timeout: model.Day},
	})
	polling.RunOverlap = model.OverlapAllow
	startManyRuns(t, c, polling, runs, "")
	startManyRuns(t, c, oneTask("delayed", trueTask("main")), runs, time.Now().Add(24*time.Hour).Format(time.RFC3339))
	cluster.Eventually(t, settleWithin, "the first poll of every task", func() error {
		if got := int(polls.Load()); got < runs {
			return errCount{got, runs}
		}
		return nil
	})
}

// startManyRuns applies a job and requests n runs of it. If at is not empty, the runs are delayed until then.
func startManyRuns(t *testing.T, c *cluster.Cluster, spec model.JobSpec, n int, at string) {
	t.Helper()
	leader := c.Leader().Client()
	spec.History.Runs = n
	put(t, leader, spec)
	requestConcurrently(t, n, func(i int) error {
		_, err := leader.StartRun(t.Context(), spec.Key(), api.RunOptions{At: at, IdempotencyKey: fmt.Sprint(spec.Name, "-", i)})
		return err
	})
}

// requestConcurrently sends n requests, 16 at a time. They must be idempotent, because a request whose outcome is
// unknown after a change of leader is sent again.
func requestConcurrently(t *testing.T, n int, send func(i int) error) {
	t.Helper()
	var g errgroup.Group
	g.SetLimit(16)
	for i := range n {
		g.Go(func() error {
			err := send(i)
			if api.ErrorCode(err) == api.CodeUnknownFate {
				return send(i)
			}
			return err
		})
	}
	if err := g.Wait(); err != nil {
		t.Fatal(err)
	}
}

// awaitSucceededRuns waits until at least want matching runs have succeeded.
func awaitSucceededRuns(t *testing.T, c *cluster.Cluster, what string, want int, matches func(model.Run) bool) {
	t.Helper()
	cluster.Eventually(t, settleWithin, what, func() error {
		list, err := c.Client(0).Runs(t.Context(), api.RunFilter{State: model.RunSucceeded}, api.Page{PerPage: 1000}, api.Read{})
		if err != nil {
			return err
		}
		got := 0
		for _, r := range list.Items {
			if matches(r) {
				got++
			}
		}
		if got < want {
			return errCount{got, want}
		}
		return nil
	})
}
