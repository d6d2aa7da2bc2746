package bench

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestIdleWaits measures the cost of polling tasks and delayed runs between their due times. A second cluster has the same
// jobs without runs. Both are measured during the same seconds, so other load on the machine affects them alike.
func TestIdleWaits(t *testing.T) {
	skipIfShort(t)
	waits, span := size(10_000, 32), time.Duration(size(30, 1))*time.Second
	var polls atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		polls.Add(1)
		w.WriteHeader(http.StatusNotFound)
	}))
	defer server.Close()
	poll := &model.Poll{Every: model.Duration(time.Hour), Timeout: model.Day}
	jobs := []model.JobSpec{
		{Namespace: model.DefaultNamespace, Name: "polls", RunOverlap: model.OverlapAllow, Tasks: []model.Task{
			{Name: "t", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: server.URL}, Poll: poll},
		}},
		{Namespace: model.DefaultNamespace, Name: "later", Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}}},
	}
	empty, loaded := cluster.Start(t, cluster.Options{}), cluster.Start(t, cluster.Options{})
	put(t, empty.Client(0), jobs)
	put(t, loaded.Client(0), jobs)
	startRuns(t, loaded.Leader().Client(), jobs[0].Key(), waits, "")
	startRuns(t, loaded.Leader().Client(), jobs[1].Key(), waits, time.Now().Add(24*time.Hour).Format(time.RFC3339))
	gently(t, "every task has polled once", func() error {
		if n := int(polls.Load()); n < waits {
			return fmt.Errorf("%d of %d have", n, waits)
		}
		return nil
	})
	cluster.Until(t, time.Now().Add(span)) // the agents return the memory of the burst
	var without share
	var wg sync.WaitGroup
	wg.Go(func() { without = shareOfCore(t, empty.Nodes, span) })
	with := shareOfCore(t, loaded.Nodes, span)
	wg.Wait()
	name := fmt.Sprintf("%d polling tasks and %[1]d delayed runs, none due: ", waits)
	current.record(t, name+"processor time against no runs", with.agents/without.agents, factor)
	current.record(t, name+"private memory of a server", mostPrivate(t, loaded.Nodes), mebibytes)
}

// startRuns requests runs of a job from 16 clients. If at is not empty, the runs are delayed until then.
func startRuns(t *testing.T, client *api.Client, job model.JobKey, runs int, at string) {
	t.Helper()
	const clients = 16
	var wg sync.WaitGroup
	for first := range clients {
		wg.Go(func() {
			for i := first; i < runs && !t.Failed(); i += clients {
				options := api.RunOptions{At: at, IdempotencyKey: fmt.Sprint(job.Name, "-", i)}
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				err := cluster.Poll(ctx, func() error {
					_, err := client.StartRun(ctx, job, options)
					return err
				})
				if cancel(); err != nil {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
}
