package httpapi

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

func realSchedule(job fsm.JobKey, s *fsm.Schedule) (query.Schedule, error) {
	return cronspec.Compile(job, s)
}

// ledgerWorld has the jobs a, b and c, due in the order c, b, a. b has a label and has failed on n2; a has succeeded.
func ledgerWorld(t *testing.T) *world {
	w := newWorld(t)
	w.must(fsm.OpRaiseFormat, &fsm.RaiseFormat{Format: fsm.Format})
	w.node(1)
	w.node(2)
	b := spec("b")
	b.Labels = map[string]string{"team": "data"}
	w.putJob(spec("a"), time.Hour)
	w.putJob(b, 30*time.Minute)
	w.putJob(spec("c"), time.Minute)
	w.ended(w.fire("a", 1))
	w.failed(w.fire("b", 2))
	w.failed(w.fire("b", 2))
	w.fire("c", 1)
	return w
}

// TestFilters reads each listing a row at a time.
func TestFilters(t *testing.T) {
	w := ledgerWorld(t)
	for path, want := range map[string]string{
		"jobs?q=B": "b", "jobs?q=default/": "abc", "jobs?label=team": "b", "jobs?label=team=web": "", "jobs?state=failing,paused": "b",
		"jobs?sort=next": "cba", "jobs?sort=next&offset=1": "ba", "jobs?sort=-last_end": "abc", "jobs?offset=1&brief": "bc",
		"fires?": "abbc", "fires?namespace=other": "", "fires?outcome=failed,undecided": "bbc", "fires?outcome=ran&label=team=data": "bb",
		"fires?from=%2B30m&to=+30m1ms": "b", "fires?reason=missed": "", "jobs/b/fires?to=%2B30m1ms": "b", "fires?namespace=*&job=b": "bb",
		"runs?node=n2": "bb", "runs?node=id-1": "a", "runs?state=pending,succeeded": "ca", "runs?reason=exit": "bb", "runs?trigger=manual": "",
		"runs?by=started&from=1h": "bba", "runs?job=b&from=%2B30m1ms": "b", "account/jobs?": "abc",
	} {
		got, token := "", ""
		for range 10 {
			rec := w.call("GET", "/v1/"+path+"&per_page=1&page_token="+token, nil)
			var list api.List[struct{ Name, Job string }]
			if err := json.Unmarshal(rec.Body.Bytes(), &list); err != nil || rec.Code != http.StatusOK {
				t.Fatalf("%s: %s", path, rec.Body)
			}
			for _, row := range list.Items {
				got += row.Name + row.Job
			}
			if token = list.NextPageToken; token == "" {
				break
			}
		}
		if got != want {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}
	if total := get[api.JobList](w, "/v1/jobs?per_page=1").Total; total == nil || *total != 3 {
		t.Errorf("total %v", total)
	}
}

func TestQuestionsAreRefused(t *testing.T) {
	w := ledgerWorld(t)
	before := w.store.Index()
	for call, want := range map[string]string{
		"GET fires?reason=mist": "want one of overlap", "GET fires?from=1h&to=2h": "is not before", "GET fires?job=x": "not found",
		"GET runs?node=n9": "node n9", "GET jobs?sort=size": "want one of name", "GET jobs?label==x": "KEY=VALUE",
		"GET jobs/a/why?at=noon": "is not a time", "GET jobs/a/why?tz=Mars": "want a zone", "GET account?from=2199-01-01": "has not come yet",
		"GET timeline?group=label:": "want job, ns", "GET summary?window=-1h": "want a duration",
		"POST heal": "from is missing", "POST heal?from=1h&job=x": "not found", "POST heal?from=1h&dryrun": "did you mean",
		"POST pause": "which is needed", "POST pause?namespace=*&job=a": "one by POST", "DELETE jobs/a/backfill?dry_run": "nothing was done",
	} {
		method, path, _ := strings.Cut(call, " ")
		if rec := w.call(method, "/v1/"+path, nil); rec.Code/100 != 4 || !strings.Contains(rec.Body.String(), want) {
			t.Errorf("%s: %d %s, want %s", call, rec.Code, rec.Body, want)
		}
	}
	wantError(t, w.call("POST", "/v1/heal?from=1h", json.RawMessage(`{"dry_run":true}`)), 400, api.CodeBadRequest, "takes no body")
	if w.store.Index() != before {
		t.Error("something was proposed")
	}
}

func TestOperatorsChangeManyJobsOfTheirOwn(t *testing.T) {
	w := ledgerWorld(t)
	w.lock(true)
	w.token(fsm.Token{Name: "ops", Role: fsm.RoleOperator, Namespaces: []string{"own"}})
	for _, path := range []string{"pause?", "resume?", "heal?from=1h&"} {
		for namespace, want := range map[string]int{"own": 200, "default": 403, "*": 403} {
			if rec := w.as("ops", "POST", "/v1/"+path+"namespace="+namespace, nil); rec.Code != want {
				t.Errorf("%s%s: %d %s", path, namespace, rec.Code, rec.Body)
			}
		}
	}
	wantError(t, w.as("ops", "POST", "/v1/jobs/a/backfill?from=1h", nil), 403, api.CodeForbidden)
}

// TestPauseOfManyWaitsForNodes: a fire that a node holds may still start.
func TestPauseOfManyWaitsForNodes(t *testing.T) {
	w := ledgerWorld(t)
	done := w.background("POST", "/v1/pause?namespace=*")
	w.blocked(1)
	for s := range w.store.Read().Held() {
		w.report(s.RunID, fsm.Report{Kind: fsm.ReportNever})
	}
	if change := answer[api.PauseChange](t, within(t, "the pause", done), 200); change.Changed != 3 || len(change.Pauses) != 1 {
		t.Errorf("%+v", change)
	}
}
