package httpapi

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// ledgerWorld has the jobs a, b and c, due in the order c, b, a. b has a label and has failed on n2; a has succeeded.
func ledgerWorld(t *testing.T) *world {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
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
		"GET fires?reason=mist": "use one of overlap", "GET fires?from=1h&to=2h": "is not before", "GET fires?job=x": "not found",
		"GET runs?node=n9": "node n9", "GET jobs?sort=size": "use one of name", "GET jobs?label==x": "KEY=VALUE",
		"GET jobs/a/why?at=noon": "is not a time", "GET jobs/a/why?tz=Mars": "use a zone", "GET account?from=2199-01-01": "is in the future",
		"GET timeline?group=label:": "use job, ns", "GET summary?window=-1h": "use a duration",
		"GET timeline?bins=7": "use true or false", "GET upcoming?first=a": "use namespace/name", "GET upcoming?last=a/": "use namespace/name",
		"GET upcoming?first=b/a&last=a/b": "comes after", "GET timezones?jobs=default/a,b": "use namespace/name",
		"GET timezones?jobs=" + strings.Repeat("a/b,", 201): "at most 200", "GET jobs/x/calendar": "not found",
		"GET jobs/a/calendar?year=1970": "from 1971 to 2198", "GET jobs/a/calendar?year=2199": "from 1971", "GET jobs/a/calendar?year=x": "from 1971",
		"GET jobs/a/calendar?tz=Mars": "use a zone",
		"POST heal":                   "from is missing", "POST heal?from=1h&job=x": "not found", "POST heal?from=1h&dryrun": "did you mean",
		"POST pause": "which is required", "POST pause?namespace=*&job=a": "to pause one job", "DELETE jobs/a/backfill?dry_run": "nothing was done",
	} {
		method, path, _ := strings.Cut(call, " ")
		if rec := w.call(method, "/v1/"+path, nil); rec.Code/100 != 4 || !strings.Contains(rec.Body.String(), want) {
			t.Errorf("%s: %d %s, want %s", call, rec.Code, rec.Body, want)
		}
	}
	wantError(t, w.call("POST", "/v1/heal?from=1h", json.RawMessage(`{"dry_run":true}`)), 400, api.CodeBadRequest, "unknown field")
	if w.store.Index() != before {
		t.Error("something was proposed")
	}
}

func TestTimelineOfBins(t *testing.T) {
	w := ledgerWorld(t)
	if line := get[api.Timeline](w, "/v1/timeline?to=%2B2h"); line.Items == nil || line.Rows[0].Bins != nil {
		t.Errorf("without bins: %+v", line)
	}
	if line := get[api.Timeline](w, "/v1/timeline?to=%2B2h&group=all&px=1&bins"); line.Items != nil || line.Rows[0].Bins.All[0] != 4 {
		t.Errorf("with bins: %+v", line)
	}
}

func TestUpcomingFromFirstToLast(t *testing.T) {
	w := newWorld(t)
	for _, name := range []string{"a/y", "a/z", "a-b/x", "b/x"} { // as texts, a-b/x would be the first
		s := spec("")
		s.Namespace, s.Name, _ = strings.Cut(name, "/")
		w.putJob(s, time.Minute)
	}
	for bounds, want := range map[string]string{
		"namespace=*&first=a/z&last=a-b/x": "a/z a-b/x", "namespace=*&first=a/zz": "a-b/x b/x", "namespace=*&last=a/y": "a/y",
		"namespace=a&first=a/z&last=b/x": "a/z", "namespace=b&first=a/a&last=a/z": "", "namespace=a&first=b/a": "", "namespace=*&q=x&last=a-b/x": "a-b/x",
	} {
		var got []string
		for _, j := range get[model.Forecast](w, "/v1/upcoming?"+bounds).Future.Items {
			got = append(got, j.Job.String())
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: %q, want %q", bounds, got, want)
		}
	}
}

func TestOutages(t *testing.T) {
	w := ledgerWorld(t)
	if body := w.call("GET", "/v1/outages", nil).Body.String(); !strings.Contains(body, `"items":[]`) {
		t.Errorf("without any: %s", body)
	}
	older, newer := model.Outage{From: start - 9e9, Until: start - 7e9}, model.Outage{From: start - 2e9, Until: start, Restarted: true}
	w.must(model.OpNoteOutage, &fsm.NoteOutage{Outage: older})
	w.must(model.OpNoteOutage, &fsm.NoteOutage{Outage: newer})
	for range 2 { // the first answer must leave the settings as they are
		if got := get[api.List[model.Outage]](w, "/v1/outages").Items; !slices.Equal(got, []model.Outage{newer, older}) {
			t.Errorf("%+v", got)
		}
	}
}

func TestOperatorsChangeManyJobsOfTheirOwn(t *testing.T) {
	w := ledgerWorld(t)
	w.lock(true)
	w.token(model.Token{Name: "ops", Role: model.RoleOperator, Namespaces: []string{"own"}})
	for _, path := range []string{"pause?", "resume?", "heal?from=1h&"} {
		for namespace, want := range map[string]int{"own": 200, "default": 403, "*": 403} {
			if rec := w.as("ops", "POST", "/v1/"+path+"namespace="+namespace, nil); rec.Code != want {
				t.Errorf("%s%s: %d %s", path, namespace, rec.Code, rec.Body)
			}
		}
	}
	wantError(t, w.as("ops", "POST", "/v1/jobs/a/backfill?from=1h", nil), 403, api.CodeForbidden)
	wantError(t, w.as("ops", "POST", "/v1/jobs/a/backfill?failed", nil), 403, api.CodeForbidden)
}

// TestPauseOfManyWaitsForNodes: a fire that a node holds may still start.
func TestPauseOfManyWaitsForNodes(t *testing.T) {
	w := ledgerWorld(t)
	done := w.background("POST", "/v1/pause?namespace=*")
	w.blocked(1)
	for s := range w.store.Read().Held() {
		w.report(s.RunID, fsm.AttemptReport{Kind: fsm.ReportNever})
	}
	if change := answer[api.PauseChange](t, within(t, "the pause", done), 200); change.Changed != 3 || len(change.Pauses) != 1 {
		t.Errorf("%+v", change)
	}
}
