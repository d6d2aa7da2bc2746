package httpapi

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/overview"
)

func TestRootSendsBrowsersToThePage(t *testing.T) {
	w := newWorld(t)
	w.lenient = true // the description has the redirection in words
	for accept, want := range map[string]int{
		"text/html,application/xhtml+xml,*/*;q=0.8": 302, "application/json, TEXT/HTML; q=0.5": 302,
		"": 200, "*/*": 200, "text/*": 200, "text/html;q=0": 200, ";,": 200,
	} {
		rec := w.call("GET", "/", nil, "Accept", accept)
		redirected, shown := rec.Header().Get("Location") == "./ui/", strings.Contains(rec.Body.String(), "<table>")
		if rec.Code != want || redirected != (want == 302) || shown == redirected || rec.Header().Get("Vary") != "Accept" {
			t.Errorf("Accept %q: %d %v", accept, rec.Code, rec.Header())
		}
	}
	w.leaderless.Store(true)
	w.replaying.Store(true)
	if rec := w.call("GET", "/", nil); rec.Code != 200 || !strings.Contains(rec.Body.String(), "has not caught up") || strings.Contains(rec.Body.String(), "<table>") {
		t.Errorf("right after a start: %d %s", rec.Code, rec.Body)
	}
}

func TestPageIsMounted(t *testing.T) {
	w, _ := secured(t)
	for _, path := range []string{"/ui/", "/ui/jobs/default/a/history"} {
		if rec := w.call("GET", path, nil); rec.Code != http.StatusUnauthorized || rec.Header().Get("WWW-Authenticate") == "" {
			t.Errorf("%s without a token: %d %v", path, rec.Code, rec.Header())
		}
		if rec := w.as("viewer", "GET", path+"?q=100%", nil); rec.Code != http.StatusOK || !strings.Contains(rec.Header().Get("Content-Security-Policy"), "script-src 'self'") {
			t.Errorf("%s: %d %s", path, rec.Code, rec.Body)
		}
	}
	if rec := w.call("GET", "/ui", nil); rec.Code/100 != 3 || rec.Header().Get("Location") != "./ui/" {
		t.Errorf("/ui: %d %v", rec.Code, rec.Header())
	}
}

func TestTables(t *testing.T) {
	w := ledgerWorld(t)
	w.api.cfg.Advice = func() string { return "secure <it>" }
	w.api.rewire()
	for i := range overview.TableRows {
		s := spec(fmt.Sprint("z", i))
		w.putJob(s, time.Hour)
		w.manual(s.Name, i)
	}
	w.report(w.fire("a", 1), fsm.AttemptReport{
		Kind: fsm.ReportEnded, EndedAt: start, Error: "<script>alert(1)</script>", ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed},
	})
	rec := w.call("GET", "/ui/tables", nil)
	page, policy := rec.Body.String(), rec.Header().Get("Content-Security-Policy")
	for _, want := range []string{
		`<html lang="en">`, "<title>", "<main>", `href="../ui/"`, `href="../ui/tables?refresh"`, "secure &lt;it&gt;", fmt.Sprint("node n1 sees it at index ", w.store.Index()),
		"<td>leader</td>", "next (UTC)", "2026-03-01 03:00:00", `<td class="failed">failed</td>`, "&lt;script&gt;alert(1)",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %s", want)
		}
	}
	if rows := strings.Count(page, `<th scope="row">`); rows != 2+2*overview.TableRows || strings.Contains(page, "<script") || strings.Contains(page, "<th>") {
		t.Errorf("%d rows in %s", rows, page)
	}
	style := sha256.Sum256([]byte(regexp.MustCompile(`(?s)<style>(.*)</style>`).FindStringSubmatch(page)[1]))
	if !strings.Contains(policy, base64.StdEncoding.EncodeToString(style[:])) || !strings.Contains(policy, "frame-ancestors 'none'") || strings.Contains(policy, "unsafe") {
		t.Errorf("policy %s", policy)
	}
	if asked := w.call("GET", "/ui/tables?refresh", nil).Header().Get("Refresh"); asked != "10" || rec.Header().Get("Refresh") != "" {
		t.Errorf("Refresh is %q where it is asked for, and %q where not", asked, rec.Header().Get("Refresh"))
	}
}
