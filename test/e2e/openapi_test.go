package e2e

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/openapitest"
)

// described is a node whose answers are held against the OpenAPI document that it serves.
type described struct {
	t       *testing.T
	addr    string
	checker *openapitest.Checker
}

// beginsWith returns what stands in the first item of an answer that has no end; "": it has one.
func (d *described) beginsWith(path string) string {
	d.t.Helper()
	switch {
	case strings.HasPrefix(path, "/v1/events"):
		return "data:"
	case strings.HasPrefix(path, api.MonitorPath):
		resp, err := http.Get(d.addr + "/v1/nothing") // which the node logs
		if err != nil {
			d.t.Fatal(err)
		}
		resp.Body.Close()
		return "level="
	}
	return ""
}

// call makes a request that must succeed. Of a stream it reads the first item.
func (d *described) call(method, path, body, kind string) []byte {
	d.t.Helper()
	r, err := http.NewRequestWithContext(d.t.Context(), method, d.addr+path, strings.NewReader(body))
	if err != nil {
		d.t.Fatal(err)
	}
	r.Header.Set("Content-Type", kind)
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		d.t.Fatal(err)
	}
	defer resp.Body.Close()
	var answer bytes.Buffer
	if first := d.beginsWith(path); first != "" {
		for lines := bufio.NewScanner(resp.Body); !strings.Contains(answer.String(), first) && lines.Scan(); {
			answer.WriteString(lines.Text() + "\n")
		}
	} else if _, err := io.Copy(&answer, resp.Body); err != nil {
		d.t.Fatal(err)
	}
	if resp.StatusCode >= http.StatusMultipleChoices {
		d.t.Errorf("%s %s: %s %s", method, path, resp.Status, &answer)
	}
	if d.checker != nil {
		if err := d.checker.Check(r, []byte(body), resp.StatusCode, resp.Header, answer.Bytes()); err != nil {
			d.t.Error(err)
		}
	}
	return answer.Bytes()
}

// decideAndRetry rejects a task, retries its run and approves it. It also leaves a delayed run for the lists.
func (d *described) decideAndRetry(client *api.Client) {
	d.t.Helper()
	const asJSON = "application/json"
	d.call("PUT", "/v1/jobs", `{"jobs": [{"name": "gate", "tasks": [{"name": "main", "driver": "approval", "timeout": "1h"}]}]}`, asJSON)
	id := runJob(d.t, client, "gate")
	decide := func(verdict string) {
		cluster.Eventually(d.t, settleWithin, "the task waits for approval", func() error {
			run, _, err := client.Run(d.t.Context(), id, api.Read{})
			if err == nil && (len(run.Tasks[0].Items) == 0 || run.Tasks[0].Items[0].Wait == nil) {
				err = errors.New("the task is " + string(run.Tasks[0].State))
			}
			return err
		})
		d.call("GET", "/v1/runs/"+id, "", "")
		d.call("GET", "/v1/runs/"+id+"/tasks/main/values", "", "")
		d.call("GET", "/v1/runs/"+id+"/matches?grep=.", "", "")
		d.call("POST", "/v1/runs/"+id+"/tasks/main/"+verdict, `{"comment": "seen"}`, asJSON)
	}
	decide("reject")
	d.call("POST", "/v1/runs/"+id+"/retry/plan", `{"update": true}`, asJSON)
	d.call("POST", "/v1/runs/"+id+"/retry", `{"update": true, "from_tasks": ["main"]}`, asJSON)
	decide("approve")
	d.call("POST", "/v1/jobs/greet/run", `{"at": "1h", "time": "2026-03-01"}`, asJSON)
	d.call("POST", "/v1/jobs/greet/run/plan", `{"tasks": ["main"]}`, asJSON)
}

// TestAnswersAreAsDescribed asks a real agent everything that can be asked with GET, after a few
// changes, and reads the answers by the OpenAPI document that it serves.
func TestAnswersAreAsDescribed(t *testing.T) {
	t.Parallel()
	const asJSON = "application/json"
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	node := c.Nodes[0]
	d := &described{t: t, addr: node.Addr(c)}
	checker, err := openapitest.New(d.call("GET", "/v1/openapi.json", "", asJSON))
	if err != nil {
		t.Fatal(err)
	}
	d.checker = checker
	d.call("PUT", "/v1/jobs", `job "greet" {
  schedule { cron = "@hourly" }
  task "main" {
    command = "/bin/echo"
    args    = ["hello"]
  }
}`, "application/hcl")
	d.call("PUT", "/v1/jobs", `{"jobs": [{"name": "later", "after": ["greet"], "tasks": [{"name": "main", "driver": "noop"}]}], "pools": [{"name": "db", "limit": 2}]}`, asJSON)
	run := runJob(t, node.Client(), "greet")
	waitRun(t, node.Client(), run)
	d.call("POST", "/v1/jobs/later/run", "{}", asJSON)
	d.call("POST", "/v1/jobs/later/pause", "", asJSON)
	d.call("PUT", "/v1/settings", `{"remove_dead_after": "1h", "region_latency": [{"regions": ["a", "b"], "rtt": "20ms"}]}`, asJSON)
	d.call("GET", "/v1/nodes/"+node.Name+"/details", "", asJSON)
	d.call("PUT", "/v1/nodes/"+node.Name+"/status", `{"status": "ready"}`, asJSON)
	d.call("POST", "/v1/clock/release", `{"dry_run": true}`, asJSON)
	d.call("PUT", "/v1/clock", `{"dry_run": true}`, asJSON)
	d.call("PUT", "/v1/jobs", `{"jobs": [{"name": "greet", "tasks": [{"name": "main", "driver": "noop"}]}]}`, asJSON)
	d.call("POST", "/v1/jobs/greet/rollback", "{}", asJSON)
	d.call("POST", "/v1/dry-run", `{"jobs": [{"name": "greet", "tasks": [{"name": "main", "driver": "noop"}]}]}`, asJSON)
	d.call("POST", "/v1/parse", `{"files": [{"name": "a.hcl", "text": "pool \"db\" { limit = 1 }"}]}`, asJSON)
	d.call("POST", "/v1/print", `{"job": {"name": "greet", "tasks": []}}`, asJSON)
	d.call("POST", "/v1/assist", `{"before": "jo"}`, asJSON)
	d.call("POST", "/v1/plan?with_body", `{"files": [{"text": "job \"greet\" {\n task \"main\" { driver = \"noop\" }\n}"}]}`, asJSON)
	d.call("POST", "/v1/import", `{"format": "crontab", "node": "n1", "files": [{"name": "/etc/crontab", "text": "@daily root true\nnonsense"}]}`, asJSON)
	d.call("GET", "/v1/cron?expr=@daily&tz=Europe/Berlin", "", "")
	d.call("GET", "/v1/upcoming?from=-1h&to=2h&step=10m&group=ns", "", "")
	d.call("GET", "/v1/upcoming?from=-1h&to=2h&first=default/greet&last=default/later", "", "")
	d.call("GET", "/v1/timeline?group=all&bins", "", "")
	d.call("GET", "/v1/slowdowns?namespace=*&step=hour&from=-24h", "", "")
	d.call("PUT", "/v1/jobs", `{"jobs": [{"name": "night", "schedules": [{"cron": "30 2 * * *", "timezone": "Europe/Berlin"}], "tasks": [{"name": "main", "driver": "noop"}]}]}`, asJSON)
	awaitFormat(t, node)
	d.call("POST", "/v1/jobs/greet/dismiss", `{"dry_run": true}`, asJSON)
	d.call("POST", "/v1/erase", `{"namespace": "default", "job": "greet", "dry_run": true}`, asJSON)
	d.call("PUT", "/v1/jobs", `{"receivers": [{"name": "ops", "kind": "command", "command": "/bin/true"}, {"name": "none", "kind": "command", "command": "/bin/true", "on": []}]}`, asJSON)
	d.call("PUT", "/v1/jobs", `{"calendars": [{"name": "de", "country": "DE"}], "defaults": [{"namespace": "web", "user": "www"}]}`, asJSON)
	d.call("PUT", "/v1/jobs", `{"executor_apps": [{"name": "billing", "token_secret": "xxl", "networks": ["127.0.0.1"]}]}`, asJSON)
	d.decideAndRetry(node.Client())
	d.call("PUT", "/v1/receivers/ops", string(d.call("GET", "/v1/receivers/ops", "", "")), asJSON)
	d.call("GET", "/v1/calendars/de", "", "")
	d.call("GET", "/v1/pools/db", "", "")
	for _, object := range []string{"jobs/greet", "receivers/ops", "calendars/de", "pools/db"} {
		d.call("GET", "/v1/"+object+"/definition", "", "")
	}
	d.call("POST", "/v1/receivers/ops/test", "", asJSON)
	d.call("PUT", "/v1/quotas/web", `{"max_weight": 5, "max_priority": 0}`, asJSON)
	d.call("POST", "/v1/silences", `{"job": "greet", "for": "2h", "reason": "known problem"}`, asJSON)
	d.call("GET", "/v1/failures?namespace=*", "", "")
	d.call("GET", "/v1/outdated-runs?id=01JN0000000000000000000999", "", "")
	d.call("GET", "/v1/inventory", "", "")
	d.call("GET", "/v1/timezones?jobs=default/night,default/greet", "", "")
	if year := d.call("GET", "/v1/jobs/night/calendar?year=2026", "", ""); !bytes.Contains(year, []byte(`"times":["2026-03-29T01:00:00Z"]`)) {
		t.Errorf("the calendar has no time that stands in for the gap: %s", year)
	}
	for _, operation := range checker.Unchecked() {
		if path, get := strings.CutPrefix(operation, "GET "); get {
			d.call("GET", strings.NewReplacer("{name}", "greet", "{id}", run, "events", "events?index=0", "monitor", "monitor?log_level=debug").Replace(path), "", "")
		}
	}
	if left := strings.Join(checker.Unchecked(), ", "); strings.Contains(left, "GET ") {
		t.Errorf("not checked: %s", left)
	}
}
