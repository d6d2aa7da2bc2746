package httpapi

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTop(t *testing.T) {
	w := healthyWorld(t)
	w.node(2)
	w.api.cfg.Clock = func() fsm.Time { return start + 20e9 }
	for i, second := range []fsm.Time{5, 3, 9, 4, 1, 8, 2, 0, 0, 0} { // when it starts, if it does
		w.putJob(spec(fmt.Sprint("j", i)), 0)
		if run := w.manual(fmt.Sprint("j", i), i); second != 0 {
			w.arm(run, 1+i%2)
			w.report(run, fsm.Report{Kind: fsm.ReportStarted, StartedAt: start + second*1e9})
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
