package e2e

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// valueServer responds to the jobs of testdata/values.hcl, and records the requests to each path.
type valueServer struct {
	mu       sync.Mutex
	received map[string]string
}

func (s *valueServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.received[r.URL.Path] += r.FormValue("text") + string(body)
	if r.URL.Path == "/redirect" {
		http.Redirect(w, r, "/echo?text=classified-4", http.StatusFound)
	}
	fmt.Fprint(w, map[string]string{
		"/login": `{"token": "classified-1", "pin": 73914682}`, "/echo": r.FormValue("text"), "/name": "1.0", "/command": "1.0; id",
	}[r.URL.Path])
}

func (s *valueServer) await(t *testing.T, path, text string) (all string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, text+" at "+path, func() error {
		s.mu.Lock()
		defer s.mu.Unlock()
		all = s.received[path]
		if !strings.Contains(all, text) {
			return fmt.Errorf("it has received %q", all)
		}
		return nil
	})
	return all
}

func TestValuesOfARun(t *testing.T) {
	t.Parallel()
	for _, where := range []string{"servers", "workers"} {
		t.Run(where, func(t *testing.T) {
			t.Parallel()
			b, values := newPipelineBench(t, where == "workers"), &valueServer{received: map[string]string{}}
			server := httptest.NewServer(values)
			defer server.Close()
			putSecret(t, b.c, b.c.Nodes[0], "login", `{"user": "u", "password": "classified-3"}`)
			b.rota("apply", "testdata/values.hcl", "--var", "url="+server.URL)
			hung := b.start("hung")
			b.checkOriginalTime()
			b.checkSensitiveValues(values)
			b.checkLessTrustedValues()
			b.awaitText("the poll timed out after 10s (the last check was still running)", "why", hung)
		})
	}
}

func (b *pipelineBench) checkOriginalTime() {
	b.rota("backfill", "close", "--from", "2026-10-15T00:00:00Z", "--to", "2026-11-15T00:00:00Z") // October 31 is a Saturday
	b.wantOutput(b.backfilled("close", 1)[0].ID, "t", "2026-10 2026-11")
	b.awaitText("2026-10-31T18:00:00Z", "logs", "after-close")
	b.wantOutput(b.start("close", "--time", "2026-11-02T18:00:00Z", "--again"), "t", "2026-10 2026-11")
}

func (b *pipelineBench) checkSensitiveValues(values *valueServer) {
	b.start("quoting")
	b.wantOutput(b.start("sync"), "print", "(redacted) (redacted) visible")
	b.awaitText("(redacted)", "logs", "notified")
	values.await(b.t, "/echo", "classified-2")
	b.start("forwarding")
	b.awaitText("would send the secrets of the request to another resource", "why", "forwarded")
	b.awaitText("expected 204", "status", "forwarding")
	shown := values.await(b.t, "/alerts", "quoting")
	for _, job := range []string{"sync", "called", "notified", "forwarding"} {
		shown += b.rota("logs", job) + b.rota("status", job) + b.rota("status", job, "-o", "json")
	}
	if strings.Contains(strings.ToLower(shown), "classified") || !strings.Contains(shown, "the output is hidden") {
		b.t.Errorf("users can see:\n%s", shown)
	}
}

func (b *pipelineBench) checkLessTrustedValues() {
	name, command := b.start("install", "--param", "path=name"), b.start("install", "--param", "path=command")
	for _, task := range []string{"line", "item"} {
		b.wantOutput(name, task, "version 1.0")
	}
	waitRun(b.t, b.c.Client(0), command)
	for _, source := range []string{"tasks.relay.output", "shard.item"} {
		b.awaitText(source+" becomes a part of the command, but it may repeat the output of a called job", "status", command, "-o", "json")
	}
	b.start("titling")
	b.awaitText("[TWO --WORDS]\n[100000]", "logs", "titled", "whole")
	b.awaitText("free_text allows any value only as one argument", "why", "titled")
}
