package httpapi

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTop(t *testing.T) {
	w := healthyWorld(t)
	w.node(2)
	w.api.cfg.Clock = func() model.Time { return start + 20e9 }
	w.api.rewire()
	for i, second := range []model.Time{5, 3, 9, 4, 1, 8, 2, 0, 0, 0} { // when it starts, if it does
		w.putJob(spec(fmt.Sprint("j", i)), 0)
		if run := w.manual(fmt.Sprint("j", i), i); second != 0 {
			w.arm(run, 1+i%2)
			w.report(run, fsm.AttemptReport{Kind: fsm.ReportStarted, StartedAt: start + second*1e9})
		}
	}
	w.putJob(spec("not-due"), time.Minute)
	w.fire("not-due", 1)
	for query, want := range map[string]string{
		"limit=2":         "2 nodes, 7 run, 3 wait: j4@n1+1s j6@n1+2s j7@+0s j8@+0s",
		"limit=1":         "2 nodes, 7 run, 3 wait: j4@n1+1s j7@+0s",
		"limit=0":         "2 nodes, 7 run, 3 wait:",
		"node=n2":         "1 nodes, 3 run, 0 wait: j1@n2+3s j3@n2+4s j5@n2+8s",
		"q=3":             "2 nodes, 1 run, 0 wait: j3@n2+4s",
		"job=j9":          "2 nodes, 0 run, 1 wait: j9@+0s",
		"namespace=other": "2 nodes, 0 run, 0 wait:",
	} {
		top := get[api.Top](w, "/v1/top?"+query)
		got := fmt.Sprintf("%d nodes, %d run, %d wait:", len(top.Nodes), top.RunningTotal, top.WaitingTotal)
		for _, s := range append(top.Running, top.Waiting...) {
			got += fmt.Sprintf(" %s@%s+%s", s.Job, s.Node, s.Since.Sub(start))
		}
		if got != want {
			t.Errorf("?%s: %s, want %s", query, got, want)
		}
	}
	wantError(t, w.call("GET", "/v1/top?node=n7", nil), 404, api.CodeNotFound, "n7")
	wantError(t, w.call("GET", "/v1/top?limit=1001", nil), 400, api.CodeBadRequest, "1000")
}

func TestReady(t *testing.T) {
	w := healthyWorld(t)
	w.api.cfg.Monitor.Waiting = func(*fsm.View) func(*model.Shard) string {
		return func(s *model.Shard) string {
			return map[string]string{"full": "no room", "free": model.WaitsForLeader}[s.Job]
		}
	}
	w.api.rewire()
	graph, queue, follower := spec("graph", "a", "b"), spec("queue"), spec("follower")
	graph.Tasks[0].Shards, graph.Tasks[1].DependsOn = &model.Shards{Count: 5, MaxParallel: 2}, []string{"a"}
	free := spec("free")
	free.Tasks[0].Shards = &model.Shards{Count: 9, MaxParallel: 1}
	queue.RunOverlap, follower.After = model.OverlapQueue, []string{"done", "graph"}
	for _, s := range []model.JobSpec{graph, queue, spec("full"), free, spec("done"), follower} {
		w.putJob(s, 0)
	}
	for i, job := range []string{"graph", "queue", "done"} {
		run := w.manual(job, i)
		w.arm(run, 1)
		if w.started(run); job == "done" {
			w.ended(run)
		}
	}
	for i, job := range []string{"queue", "full", "free"} {
		w.manual(job, 10+i)
	}
	w.putJob(spec("not-due"), time.Minute)
	w.fire("not-due", 1)
	var got []string
	for _, row := range get[api.Ready](w, "/v1/tasks/ready").Items {
		got = append(got, fmt.Sprintf("%s/%s %d %s: %s", row.Job, row.Task, row.Shards, row.WaitsFor, row.Reason))
	}
	want := []string{
		"free/main 1 nothing: a node has enough free capacity",
		"full/main 1 place: no room",
		"free/main 8 turn: max_parallel is reached (active shards: 1)",
		"graph/a 3 turn: max_parallel is reached (active shards: 2)",
		"queue/main 1 run: waiting for run 01JN0000000000000000000001 of the same job to end",
		"graph/b 0 task: waiting for a",
		"follower/ 0 job: waiting for a successful run of graph",
	}
	if !slices.Equal(want, got) {
		t.Errorf("got %q", got)
	}
	if one := get[api.Ready](w, "/v1/tasks/ready?job=graph&limit=1"); len(one.Items) != 1 || one.Ready != 0 || one.Waiting != 2 {
		t.Errorf("of one job: %+v", one)
	}
}
