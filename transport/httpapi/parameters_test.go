package httpapi

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestMisspeltParameters: a request whose parameter would be overlooked does nothing.
func TestMisspeltParameters(t *testing.T) {
	w := newWorld(t)
	w.putJob(spec("a"), time.Minute)
	before := w.store.Index()
	for _, c := range []struct{ method, path, meant string }{
		{"PUT", "/v1/jobs?dry-run=true", "dry_run"},
		{"PUT", "/v1/jobs?dryRun=true", "dry_run"},
		{"PUT", "/v1/jobs?dryrun", "dry_run"},
		{"DELETE", "/v1/jobs/a?namespce=staging", "namespace"},
		{"DELETE", "/v1/jobs/a?Namespace=staging", "namespace"},
		{"DELETE", "/v1/jobs/a?name-space=staging", "namespace"},
		{"POST", "/v1/jobs/a/run?namesapce=staging", "namespace"},
		{"POST", "/v1/jobs/a/pause?namespaces=staging", "namespace"},
		{"GET", "/v1/runs?jobs=a", "job"},
		{"GET", "/v1/runs?per-page=5", "per_page"},
		{"GET", "/v1/runs/x/logs?taks=t", "task"},
		{"GET", "/v1/runs/x/logs?stdout-offset=5000", "stdout_offset"},
		{"GET", "/v1/runs/x/logs?stderrOffset=5000", "stderr_offset"},
		{"GET", "/v1/events?idx=5&indx=5", "index"},
	} {
		t.Run(c.method+" "+c.path, func(t *testing.T) {
			wantError(t, w.call(c.method, c.path, "x"), 400, api.CodeBadRequest, `did you mean "`+c.meant+`"`)
		})
	}
	for _, c := range [][2]string{{"DELETE", "/v1/jobs/a?dry_run=true"}, {"POST", "/v1/jobs/a/run?dry-run"}, {"PUT", "/v1/settings?dry_run=1"}} {
		wantError(t, w.call(c[0], c[1], nil), 400, api.CodeBadRequest, "nothing was done")
	}
	for _, query := range []string{"namespace=%zz", "namespace=staging;x"} {
		wantError(t, w.call("DELETE", "/v1/jobs/a?"+query, nil), 400, api.CodeBadRequest, "cannot be read")
	}
	if w.store.Index() != before {
		t.Error("something was written")
	}
}

// TestOtherParameters: those of the table are taken, and what resembles none of them is
// ignored, so that scripts go on working.
func TestOtherParameters(t *testing.T) {
	w := newWorld(t)
	w.putJob(spec("a"), time.Minute)
	for _, query := range []string{"_=1700000000", "t=5", "cb", "pretty=true", "limit=5", "token=x", "status=failed", "user=me", "page=2", "name=a", "x=100%25&y=a;b", "y=%zz"} {
		for _, path := range []string{"/v1/jobs", "/v1/jobs/a", "/v1/runs", "/v1/nodes", "/v1/pools"} {
			if rec := w.call("GET", path+"?"+query, nil); rec.Code != 200 {
				t.Errorf("%s?%s: %d %s", path, query, rec.Code, rec.Body)
			}
		}
	}
	w.lenient = true // the requests below omit required parameters
	for _, r := range w.api.table() {
		for _, name := range queryOf(r.about.parameters) {
			if rec := w.call("GET", strings.NewReplacer("{name}", "a", "{id}", "x").Replace(r.path)+"?"+name+"=!", nil); strings.Contains(rec.Body.String(), "did you mean") {
				t.Errorf("%s?%s: %s", r.path, name, rec.Body)
			}
		}
	}
}

// During a rolling upgrade, the leader may run the previous release. It refuses an unknown field of a body, but ignores
// an unknown query parameter, and would then do something that the caller did not ask for.
func TestWritesGetNoNewQueryParameters(t *testing.T) {
	released := strings.Fields("namespace wait dry_run job label q from to reason parallel again with_body force no_history catch_up " +
		"shadow failed binding for pause_reason undone node")
	// These concern a backup with an archive, and the previous release refuses such a body.
	released = append(released, "partial", "archive_only")
	// The body of a restore is the backup. The previous release keeps tokens, and the client checks the format before it revokes.
	released = append(released, "keep_tokens", "revoke_tokens")
	for _, r := range newWorld(t).api.table() {
		for _, name := range queryOf(r.about.parameters) {
			if r.method != "GET" && !slices.Contains(released, name) {
				t.Errorf("%s %s: an older leader would ignore %s: put the option in the body", r.method, r.path, name)
			}
		}
	}
}
