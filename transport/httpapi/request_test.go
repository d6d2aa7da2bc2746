package httpapi

import (
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestBodiesAsPeopleSendThem: every route that takes JSON refuses what it would
// misread, and names the cure.
func TestBodiesAsPeopleSendThem(t *testing.T) {
	w := newWorld(t)
	w.node(1)
	json := []string{"Content-Type", "application/json"}
	for _, route := range [][2]string{
		{"PUT", "/v1/jobs"}, {"POST", "/v1/jobs/a/run"}, {"POST", "/v1/runs/a/retry"}, {"POST", "/v1/runs/a/cancel"},
		{"PUT", "/v1/nodes/n1/status"}, {"PUT", "/v1/settings"}, {"PUT", "/v1/clock"}, {"POST", "/v1/autoscale/plan"},
	} {
		wantError(t, w.call(route[0], route[1], "{\n\"a\":\"K\xF6ln\"}", json...), 400, api.CodeBadRequest, "line 2", "not UTF-8", "0xF6 at offset 8", "save it as UTF-8")
		wantError(t, w.call(route[0], route[1], "\xFF\xFE[\x00]\x00", json...), 400, api.CodeBadRequest, "this is an array")
		wantError(t, w.call(route[0], route[1], "\uFEFF{\"nosuch\":1}", json...), 400, api.CodeBadRequest, "line 1", `unknown field "nosuch"`)
	}
	for _, c := range [][4]string{
		{"PUT", "/v1/jobs", `{"jobs":[{"name":"a","tasks":[{"name":"t","driver":"noop","timeout":60}]}]}`, "jobs[0].tasks[0].timeout"},
		{"PUT", "/v1/nodes/n1/status", `{"status":"draining","deadline":60}`, "deadline"},
		{"PUT", "/v1/settings", `{"remove_dead_after":60}`, "remove_dead_after"},
		{"PUT", "/v1/settings", `{"region_latency":[{"regions":["a","b"],"rtt":60}]}`, "region_latency[0].rtt"},
		{"PUT", "/v1/settings", `{"autoscale":{"window":60}}`, "autoscale.window"},
		{"POST", "/v1/autoscale/plan", `{"window":60}`, "window"},
	} {
		wantError(t, w.call(c[0], c[1], c[2], json...), 400, api.CodeBadRequest, "line 1: "+c[3]+": 60 has no unit", `write "60s"`)
	}
}
