package e2e

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// TestReadersDoNotDelayRuns sends the leader as many expensive reads as docs/reference/http-api.md allows, on two cores.
// Half of the clients read slowly. There must be no election, and no run may start more than a second late.
//
//rota:suite long
func TestReadersDoNotDelayRuns(t *testing.T) {
	c := cluster.Start(t, cluster.Options{Env: []string{"GOMAXPROCS=2"}})
	restoreHistory(t, c)
	leader := c.Leader()
	logs := startLargeLog(t, c, leader)
	l := startLoad(t, c, 1)
	before, began := raftTerm(t, leader), time.Now()

	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	// Two source addresses are needed, because each has a limit on connections.
	clients := []*http.Client{clientFrom(t, c.Followers()[0].IP), clientFrom(t, c.Followers()[1].IP)}
	loads := []*readerLoad{
		{path: logs + "?follow=true", clients: 160}, {path: logs, clients: 32}, {path: logs + "?grep=%5Ba-f%5D%7B9%7D%5Cd", clients: 64}, // 256 reads of output
		{path: "/v1/events?index=1", clients: 256},
		{path: "/v1/runs?per_page=10000", clients: 2}, {path: "/v1/fires?per_page=10000", clients: 2}, {path: "/v1/jobs/job-0000049/source", clients: api.ParallelReads},
		{path: api.BackupPath, clients: 4},
	}
	var readers sync.WaitGroup
	for _, load := range loads {
		for i := range load.clients {
			readers.Go(func() { load.repeat(ctx, t, clients[i%2], leader.Addr(c), i%2 == 0) })
		}
	}
	readers.Wait()
	for _, load := range loads {
		t.Logf("%s: %d responses, %d MB", load.path, load.responses.Load(), load.bytes.Load()>>20)
		if load.responses.Load() == 0 {
			t.Errorf("%s: none of %d clients got a response", load.path, load.clients)
		}
	}
	if after := raftTerm(t, leader); after != before {
		t.Errorf("there was an election: the term was %v, and is %v", before, after)
	}
	late, _ := cluster.LateAround([]cluster.Outage{{From: began, To: time.Now()}}, l.records.Read())
	t.Logf("delays of %d runs: %s", len(late), cluster.Percentiles(late))
	if due := int(time.Since(began).Seconds()) - 2; len(late) < due || slices.Max(late) > time.Second {
		t.Errorf("%d of %d runs have started, with these delays: %v", len(late), due, late)
	}
}

func raftTerm(t *testing.T, n *cluster.Node) float64 {
	metrics, err := n.Metrics(t.Context())
	if err != nil || metrics["rota_raft_term"] == 0 {
		t.Fatalf("%s reports no term: %v", n.Name, err)
	}
	return metrics["rota_raft_term"]
}

// restoreHistory gives the exports and the backups something to read.
func restoreHistory(t *testing.T, c *cluster.Cluster) {
	var backup strings.Builder
	now := model.At(time.Now())
	if err := fsmtest.Large(t, fsmtest.Size{Jobs: 1000, Days: 10, Runs: 7}, now).Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: now}); err != nil {
		t.Fatal(err)
	}
	awaitFormat(t, c.Leader())
	if r := c.StartCLI(c.Leader(), backup.String(), "backup", "restore", "-").Wait(); r.Code != 0 {
		t.Fatalf("restore: %+v", r)
	}
}

// startLargeLog starts a task on a node that prints 9 MB and then a line each second. It returns the path of its output.
func startLargeLog(t *testing.T, c *cluster.Cluster, n *cluster.Node) string {
	job := fmt.Sprintf(`job "big" {
  constraint {
    attribute = "name"
    value     = %q
  }
  task "t" {
    driver  = "shell"
    command = "head -c 7000000 /dev/urandom | base64; for k in $(seq 120); do echo line $k; sleep 1; done"
  }
}`, n.Name)
	if r := c.StartCLI(n, job, "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("apply: %+v", r)
	}
	path := "/v1/runs/" + strings.TrimSpace(c.CLI(n, "run", "big", "-q").Stdout) + "/logs"
	cluster.Eventually(t, settleWithin, "the output", func() error {
		end, err := n.Get(t.Context(), path+"?tail=100")
		if err == nil && !strings.Contains(string(end), "line ") {
			err = fmt.Errorf("it ends with %q", end)
		}
		return err
	})
	return path
}

func clientFrom(t *testing.T, ip string) *http.Client {
	dialer := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(ip)}}
	client := &http.Client{Transport: &http.Transport{DialContext: dialer.DialContext, MaxIdleConnsPerHost: 256}}
	t.Cleanup(client.CloseIdleConnections)
	return client
}

// readerLoad is a number of clients that repeat one request.
type readerLoad struct {
	path             string
	clients          int
	responses, bytes atomic.Int64
}

// repeat is one client, which ends with ctx. A slow one reads 320 KB a second.
func (l *readerLoad) repeat(ctx context.Context, t *testing.T, client *http.Client, addr string, slow bool) {
	for ctx.Err() == nil {
		req, _ := http.NewRequestWithContext(ctx, http.MethodGet, addr+l.path, nil)
		resp, err := client.Do(req)
		if err != nil {
			if ctx.Err() == nil {
				t.Errorf("%s: %v", l.path, err)
			}
			return
		}
		if resp.StatusCode != http.StatusOK {
			text, _ := io.ReadAll(resp.Body)
			resp.Body.Close()
			if strings.Contains(string(text), "half of this node's processors") { // on a busy machine, a read may get no turn
				continue
			}
			t.Errorf("%s: %s: %s", l.path, resp.Status, text)
			return
		}
		l.responses.Add(1)
		for err == nil && (!slow || tick.Sleep(ctx, 100*time.Millisecond)) {
			var n int64
			n, err = io.CopyN(io.Discard, resp.Body, 32<<10)
			l.bytes.Add(n)
		}
		resp.Body.Close()
	}
}
