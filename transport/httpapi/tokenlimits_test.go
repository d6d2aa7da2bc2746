package httpapi

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// accepted returns how many of n requests with a token are served.
func (w *world) accepted(token string, n int) (served int) {
	for range n {
		if w.as(token, "GET", "/v1/version", nil).Code == http.StatusOK {
			served++
		}
	}
	return served
}

func TestRequestRates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, _ := secured(t)
		w.lenient = true
		w.token(model.Token{Name: "slow", Role: model.RoleViewer, Rate: 1})
		want := func(token string, n int) {
			t.Helper()
			if got := w.accepted(token, 40); got != n {
				t.Errorf("%s: %d of 40 requests were served, want %d", token, got, n)
			}
		}
		want("viewer", 40) // there is no limit by default
		want("slow", 10)
		rec := w.as("slow", "GET", "/v1/version", nil)
		if wantError(t, rec, 429, api.CodeRateLimited, "token slow is limited to 1 per second"); rec.Header().Get("Retry-After") == "" {
			t.Error("there is no Retry-After")
		}
		forwarded := request(t, "GET", "/v1/version", nil, "Authorization", "Bearer "+tokenText("slow"))
		if forwarded.TLS = certified; w.serve(forwarded).Code != http.StatusOK {
			t.Error("a request that another node has accepted was counted again")
		}
		time.Sleep(3 * time.Second) //nolint:forbidigo // virtual time
		want("slow", 3)

		w.must(model.OpPutSettings, &fsm.PutSettings{At: start, Settings: model.ClusterSettings{TokenRate: 2}})
		want("viewer", 20)
		want("operator", 20)
		want("admin", 40)
		time.Sleep(time.Hour) //nolint:forbidigo // virtual time
		want("slow", 10)
	})
}

// One token cannot take all streams or all blocking reads, and all tokens together leave room for admins.
func TestTokensShareSlots(t *testing.T) {
	for _, path := range []string{"/v1/events", "/v1/jobs?index=999&wait=1m"} {
		synctest.Test(t, func(t *testing.T) {
			w, _ := secured(t)
			w.lenient = true
			w.token(model.Token{Name: "fourth", Role: model.RoleViewer})
			w.api.limits.Events, w.api.limits.Requests = limits.NewSlots(8), limits.NewSlots(8)
			ctx, cancel := context.WithCancel(t.Context())
			var requests sync.WaitGroup
			open := func(token string, n int) int {
				refused := make(chan int, n)
				for range n {
					requests.Go(func() { refused <- w.callWith(ctx, "GET", path, nil, "Authorization", "Bearer "+tokenText(token)).Code })
				}
				synctest.Wait()
				return n - len(refused)
			}
			for _, c := range []struct {
				token string
				want  int
			}{{"viewer", 2}, {"operator", 2}, {"applier", 2}, {"fourth", 1}} {
				if got := open(c.token, 5); got != c.want {
					t.Errorf("%s: %s has %d open, want %d", path, c.token, got, c.want)
				}
			}
			if open("admin", 1) != 1 {
				t.Errorf("%s: the admin is locked out", path)
			}
			cancel()
			requests.Wait()
			if w.accepted("viewer", 1) != 1 {
				t.Errorf("%s: the slots were not released", path)
			}
		})
	}
}

func TestRefusalsAreCountedAndLogged(t *testing.T) {
	w, _ := secured(t)
	var log bytes.Buffer
	var used []string
	w.api.cfg.Logger, w.api.cfg.TokenUsed = slog.New(slog.NewTextHandler(&log, nil)), func(t *model.Token) { used = append(used, t.Name) }
	w.api.rewire()
	for range 3 {
		w.as("unknown", "GET", "/v1/jobs", nil)
	}
	w.as("viewer", "POST", "/v1/jobs/a/run", nil)
	w.as("operator", "POST", "/v1/jobs/a/run?namespace=other", nil)
	w.as("operator", "POST", "/v1/jobs/absent/run", nil)
	if got := w.api.Refusals(); got[api.CodeUnauthorized] != 3 || got[api.CodeForbidden] != 2 || got[api.CodeNotFound] != 0 {
		t.Errorf("counts: %v", got)
	}
	text := log.String()
	if strings.Count(text, "reason=unauthorized") != 1 || strings.Contains(text, tokenText("unknown")) {
		t.Errorf("want one line for the repeated refusal, without the credential:\n%s", text)
	}
	for _, name := range []string{"viewer", "operator"} {
		if !strings.Contains(text, "reason=forbidden address=192.0.2.1 principal="+name) {
			t.Errorf("no line names %s:\n%s", name, text)
		}
	}
	if strings.Join(used, " ") != "viewer operator operator" { // a viewer may be the runner of a job too
		t.Errorf("tokens that were accepted: %v", used)
	}
}
