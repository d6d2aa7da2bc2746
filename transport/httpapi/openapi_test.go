package httpapi

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/openapitest"
)

// described reads the document of this API, once for all tests.
var described = sync.OnceValues(func() (*openapitest.Checker, error) {
	document, err := newDocument("1.2.3", New(Config{}).table())
	if err != nil {
		return nil, err
	}
	return openapitest.New(document)
})

// checked serves a request, and fails the test if the OpenAPI document does not allow what was sent
// and accepted, or answered.
func (w *world) checked(r *http.Request) *httptest.ResponseRecorder {
	w.t.Helper()
	checker, err := described()
	if err != nil {
		w.t.Fatal(err)
	}
	if w.lenient || !checker.Described(r) || !w.leader.Load() { // a follower passes on what a fake has answered
		rec := httptest.NewRecorder()
		w.api.ServeHTTP(rec, r)
		return rec
	}
	return exchange(w.t, checker, w.api, r)
}

// exchange serves a request, and checks it with its answer.
func exchange(t testing.TB, checker *openapitest.Checker, h http.Handler, r *http.Request) *httptest.ResponseRecorder {
	t.Helper()
	var sent bytes.Buffer
	if r.Body != http.NoBody {
		r.Body = struct {
			io.Reader
			io.Closer
		}{io.TeeReader(r.Body, &sent), r.Body}
	}
	rec := httptest.NewRecorder()
	h.ServeHTTP(rec, r)
	if err := checker.Check(r, sent.Bytes(), rec.Code, rec.Header(), rec.Body.Bytes()); err != nil {
		t.Error(err)
	}
	return rec
}

// TestEveryRouteIsAsDescribed has every public route succeed once.
func TestEveryRouteIsAsDescribed(t *testing.T) {
	w, run := withRun(t, 1)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	w.api.cfg.TestReceiver = func(context.Context, *model.ReceiverSpec) error { return nil }
	w.api.rewire()
	w.must(model.OpNoteOutage, &fsm.NoteOutage{Outage: model.Outage{From: start - 60e9, Until: start}})
	w.failed(run)
	w.tell("told", 2)
	w.node(3) // the fake cluster says that it is down
	w.logs.text = "hello\n"
	keys := w.keyed()
	w.pin(strings.Repeat("p", 26))
	cfg := w.api.cfg
	cfg.Backups = &fakeBackups{store: w.store}
	cfg.Metrics = http.HandlerFunc(func(rw http.ResponseWriter, _ *http.Request) {
		rw.Header().Set("Content-Type", "text/plain; version=0.0.4")
	})
	w.api = New(cfg)
	checker, err := openapitest.New(w.call("GET", "/v1/openapi.json", nil).Body.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	ended, end := context.WithCancel(t.Context()) // so that the stream of events is one of what there is
	end()
	succeed := func(method, path string, body any) *httptest.ResponseRecorder {
		t.Helper()
		r := request(t, method, path, body)
		r.TLS = &tls.ConnectionState{}
		if path == "/v1/events?index=0" || path == api.MonitorPath {
			r = r.WithContext(ended)
		}
		rec := exchange(t, checker, w.api, r)
		if rec.Code >= 300 || strings.Contains(rec.Body.String(), `"items":[]`) { // an empty list proves nothing
			t.Errorf("%s %s: %d %s", method, path, rec.Code, rec.Body)
		}
		return rec
	}
	w.must(model.OpNameCluster, &fsm.NameCluster{Cluster: "c"})
	called := spec("called")
	called.Triggers = []model.Trigger{{Kind: model.TriggerCall}}
	backup := succeed("GET", api.BackupPath+"?stale", nil).Body.String()
	for _, c := range []struct {
		method, path string
		body         any
	}{
		{"POST", "/v1/runs/" + run + "/retry", nil},
		{"POST", "/v1/runs/" + run + "/cancel", nil},
		{"PUT", "/v1/jobs", api.PutJobs{
			Jobs: []model.JobSpec{spec("b")}, Pools: []model.PutPool{{Name: "db", Limit: 3}}, Receivers: []model.ReceiverSpec{{Name: "ops", Kind: "slack", URL: "https://host/"}},
		}},
		{"PUT", "/v1/jobs", api.PutJobs{
			Jobs: []model.JobSpec{called}, Shadow: true, Calendars: calendarWith("2026-10-01"), Defaults: []model.NamespaceDefaults{{Namespace: "web", Defaults: model.Defaults{User: "www"}}},
			Apps: billingApp(""),
		}},
		{"POST", "/v1/jobs/called/release", nil},
		{"POST", "/v1/jobs/called/call", map[string]any{"other": 1}},
		{"POST", "/v1/receivers/ops/test", nil},
		{"POST", "/v1/jobs/b/run", api.StartRun{}},
		{"POST", "/v1/jobs/b/pause", nil},
		{"POST", "/v1/jobs/b/resume", nil},
		{"DELETE", "/v1/jobs/b", nil},
		{"PUT", "/v1/settings", json.RawMessage(`{"autoscale":{"provider":"standby","min":3,"max":5}}`)},
		{"POST", "/v1/autoscale/plan", nil},
		{"POST", "/v1/autoscale/resume", nil},
		{"POST", "/v1/assist", api.AssistRequest{Before: "jo"}},
		{"POST", "/v1/import", api.ImportRequest{Format: "dkron", Files: []api.JobFile{{Text: "{}"}}}},
		{"POST", "/v1/clock/release", api.ReleaseTimes{DryRun: true}},
		{"PUT", "/v1/clock", api.SetClock{Time: start, DryRun: true}},
		{"POST", "/v1/leader/transfer", nil},
		{"POST", "/v1/heal?from=-1h", nil},
		{"POST", "/v1/jobs/told/dismiss", api.Dismiss{DryRun: true}},
		{"POST", "/v1/erase", api.Erase{Namespace: "default", Job: "told", DryRun: true}},
		{"POST", "/v1/jobs/told/backfill?from=-3h", nil},
		{"DELETE", "/v1/jobs/told/backfill", nil},
		{"POST", "/v1/pause?namespace=*&label=team", nil},
		{"POST", "/v1/resume?namespace=*&label=team", nil},
		{"POST", "/v1/sessions/end", api.EndSessions{All: true}},
		{"PUT", "/v1/quotas/web", model.QuotaLimits{MaxJobs: new(5)}},
		{"POST", "/v1/silences", silenceOf(model.SilenceScope{Job: "told"})},
		{"PUT", "/v1/secrets/key", api.PutSecret{Value: "s3cret"}},
		{"POST", "/v1/tokens", api.CreateToken{Name: "ci", Role: model.RoleViewer, Digest: model.TokenDigest("s")}},
		{"PUT", "/v1/nodes/n2/status", api.NodeStatus{Status: model.NodeDraining}},
	} {
		succeed(c.method, c.path, c.body)
	}
	changeAndRollBack(succeed)
	w.runCommandAndLabel(succeed)
	succeed("PUT", "/v1/receivers/ops", answer[api.ReceiverRevision](t, w.call("GET", "/v1/receivers/ops", nil), 200))
	w.changeShards(succeed)
	w.decideAndPlan(succeed)
	w.registerExecutor(model.DefaultNamespace, "billing")
	for _, r := range w.api.table() {
		if r.method == "GET" && r.needs != auth.Nodes && r.path != api.BackupPath {
			path := strings.NewReplacer("nodes/{name}", "nodes/n2", "pools/{name}", "pools/db", "calendars/{name}", "calendars/cn", "receivers/{name}", "receivers/ops",
				"{name}", "told", "{id}", run, "{task}", "main", "{$}", "", "events", "events?index=0", "cron", "cron?expr=@daily", "matches", "matches?grep=end").Replace(r.path)
			succeed("GET", path, nil)
		}
	}
	succeed("DELETE", "/v1/pools/db", nil)
	for s := range w.store.Read().Silences() {
		succeed("POST", "/v1/silences/"+s.ID+"/expire", nil)
	}
	succeed("DELETE", "/v1/quotas/web", nil)
	succeed("DELETE", "/v1/calendars/cn", nil)
	succeed("DELETE", "/v1/executor-apps/billing", nil)
	succeed("DELETE", "/v1/receivers/ops", nil)
	succeed("DELETE", "/v1/secrets/key", nil)
	succeed("DELETE", "/v1/tokens/ci", nil)
	succeed("POST", "/v1/nodes/n2/confirm-dead", nil)
	succeed("POST", "/v1/nodes/n3/remove", nil)
	succeed("POST", api.RestorePath+"?force", backup)
	for n := range w.store.Read().Nodes() {
		n := *n
		n.Key = keys.ID()
		w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: n})
	}
	succeed("POST", "/v1/secure", nil)
	if left := checker.Unchecked(); len(left) > 0 {
		t.Errorf("add a request for each of %q to this test", left)
	}
}

// TestOpenAPIIsTheSameEachTime: nodes of one version answer the same bytes, which name the version.
func TestOpenAPIIsTheSameEachTime(t *testing.T) {
	first, second := newWorld(t).call("GET", "/v1/openapi.json", nil), newWorld(t).call("GET", "/v1/openapi.json", nil)
	if first.Body.String() != second.Body.String() || !strings.Contains(first.Body.String(), `"version":"1.2.3"`) {
		t.Errorf("two nodes answer %.300s and %.300s", first.Body, second.Body)
	}
}

// TestRoutesWithoutDescription: a row of the table that does not say enough is noticed.
func TestRoutesWithoutDescription(t *testing.T) {
	for says, r := range map[string]about{
		"must have a summary":        {takes: none(), answers: jsonBody[api.Job]()},
		"what it takes":              {summary: "x", answers: jsonBody[api.Job]()},
		"and answers":                {summary: "x", takes: none()},
		`does not describe "colour"`: {summary: "x", parameters: "namespace colour", takes: none(), answers: none()},
		"has no JSON Schema":         {summary: "x", takes: none(), answers: jsonBody[chan int]()},
		"has no tag":                 {summary: "x", takes: none(), answers: none()},
		"the same name":              {summary: "x", takes: jsonBody[model.PutJobs](), answers: jsonBody[api.PutJobs]()},
	} {
		_, err := newDocument("", []route{{method: "GET", path: "/v1/x", needs: auth.Viewers, about: r}})
		if err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%+v: %v, want %q", r, err, says)
		}
	}
}

func TestOpenAPINeedsNoNode(t *testing.T) {
	w := newWorld(t)
	document, err := OpenAPI(w.api.cfg.Version.Version)
	if err != nil || !bytes.Equal(document, w.call("GET", "/v1/openapi.json", nil).Body.Bytes()) {
		t.Errorf("it is not the document that a node serves: %v", err)
	}
}

// TestOperationsAreDescribed checks that every operation has a summary and a declared tag, and that every tag,
// parameter and header has a description.
func TestOperationsAreDescribed(t *testing.T) {
	type named struct{ Name, Description string }
	var document struct {
		Tags  []named
		Paths map[string]map[string]struct {
			Summary    string
			Tags       []string
			Parameters []named
		}
		Components struct{ Headers map[string]named }
	}
	decodeDocument(t, &document)
	used := map[string]bool{}
	for path, operations := range document.Paths {
		for method, operation := range operations {
			name := method + " " + path
			if operation.Summary == "" || len(operation.Tags) != 1 {
				t.Fatalf("%s has the summary %q and the tags %q; want a summary and one tag", name, operation.Summary, operation.Tags)
			}
			used[operation.Tags[0]] = true
			for _, p := range operation.Parameters {
				checkDescription(t, "the parameter "+p.Name+" of "+name, p.Description)
			}
		}
	}
	for _, tag := range document.Tags {
		checkDescription(t, "the tag "+tag.Name, tag.Description)
		if !used[tag.Name] {
			t.Errorf("no operation has the tag %s", tag.Name)
		}
	}
	for name, header := range document.Components.Headers {
		checkDescription(t, "the header "+name, header.Description)
	}
}
