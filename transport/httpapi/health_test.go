package httpapi

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// healthyWorld has one node, and a log that keeps causes.
func healthyWorld(t testing.TB) *world {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	w.node(1)
	return w
}

func (w *world) wantHealth(query, status, summary string) api.ClusterHealth {
	w.t.Helper()
	h := get[api.ClusterHealth](w, "/v1/health?"+query)
	if h.Status != status || !strings.Contains(h.Summary, summary) {
		w.t.Fatalf("?%s is %s: %s; want %s: %s\n%+v", query, h.Status, h.Summary, status, summary, h.Findings)
	}
	return h
}

func TestHealthPutsCausesFirst(t *testing.T) {
	w := healthyWorld(t)
	w.wantHealth("", api.HealthOK, "n1 is the leader")
	for i := range 12 {
		name := fmt.Sprint("j", i)
		w.putJob(spec(name), time.Minute)
		w.failed(w.fire(name, 1))
	}
	w.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("j0"), Paused: true})
	if f := w.wantHealth("", api.HealthDegraded, "11 jobs are failing; job j1 failed").Findings[0]; len(f.Problems) != 5 || f.Problems[4].Cause.ExitCode != 1 {
		t.Errorf("%+v", f)
	}
	w.wantHealth("skip=failing", api.HealthOK, "")
	w.wantHealth("job=j0", api.HealthOK, "")
	w.must(model.OpPauseMany, &fsm.PauseMany{At: start, Paused: true})
	w.wantHealth("", api.HealthDegraded, "ran rota pause --all")
	w.must(model.OpPauseMany, &fsm.PauseMany{At: start})
	w.node(3)
	w.wantHealth("", api.HealthDegraded, "node n3 is down, last heartbeat 1m0s ago; also: failing")
	if found, _ := w.api.Conditions(t.Context()); len(found) == 0 || !strings.Contains(found[0].Text, "last heartbeat at 20") {
		t.Errorf("the alert has no absolute time: %+v", found)
	}
	w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: "id-3", Status: model.NodeMaintenance})
	w.wantHealth("skip=failing", api.HealthOK, "")
	w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: "id-1", Status: model.NodeDraining})
	w.wantHealth("", api.HealthDegraded, "no node is ready for work; n1: draining; n3: maintenance")
	w.replaying.Store(true)
	w.wantHealth("", api.HealthDegraded, "has not caught up")
	w.leaderless.Store(true)
	w.wantHealth("", api.HealthDown, "although node n1 reaches 1 of 1")
	w.voters.Store(2)
	w.wantHealth("", api.HealthDown, "unreachable: n9")
	w.outside.Store("it waits for 2 more")
	w.wantHealth("", api.HealthDown, "has not joined a cluster yet: it waits for 2 more")
	for _, bad := range []string{"skip=leader", "overdue=0s", "overdue=x", "limit=1001"} {
		wantError(t, w.call("GET", "/v1/health?"+bad, nil), 400, api.CodeBadRequest, bad)
	}
}

// TestHealthFindsAStalledRun: its first task has ended, and the second finds no node.
func TestHealthFindsAStalledRun(t *testing.T) {
	w := healthyWorld(t)
	s := spec("a", "first", "second")
	s.Tasks[1].DependsOn = []string{"first"}
	w.putJob(s, 0)
	run := w.manual("a", 1)
	w.arm(run, 1)
	w.ended(run)
	w.api.cfg.Clock = func() model.Time { return start.Add(model.Duration(6 * time.Minute)) }
	w.api.rewire()
	w.api.cfg.Monitor.Waiting = func(*fsm.View) func(*model.Shard) string { return (*model.Shard).Name }
	w.api.rewire()
	w.wantHealth("", api.HealthDegraded, "job a has been waiting for 6m0s to start task second: task second")
	w.wantHealth("overdue=7m", api.HealthOK, "")
}

func TestHealthReportsFullQuotas(t *testing.T) {
	w := healthyWorld(t)
	w.putJob(spec("a"), 0)
	w.must(model.OpPutQuota, &fsm.PutQuota{At: start, Namespace: "default", Limits: model.QuotaLimits{MaxJobs: new(2), MaxWaiting: new(1)}})
	w.wantHealth("skip=quorum,backups", api.HealthOK, "n1 is the leader")
	w.manual("a", 1)
	w.wantHealth("skip=quorum,backups", api.HealthOK, "namespace default has reached its quota: waiting runs 1 of 1")
	w.wantHealth("skip=quorum,backups&namespace=other", api.HealthOK, "n1 is the leader")
	w.wantHealth("skip=quorum,backups,quotas", api.HealthOK, "n1 is the leader")
}
