package httpapi

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

func TestAnonymousCallers(t *testing.T) {
	w := newWorld(t)
	w.call("GET", "/v1/jobs", nil)
	if got := w.api.Anonymous(); len(got) != 0 {
		t.Errorf("without a key: %v", got)
	}
	access := w.lock(false)
	for range 3 {
		w.call("GET", "/v1/jobs", nil, "User-Agent", "curl/8\x1b[0m")
	}
	w.call("GET", "/healthz", nil)
	w.call("GET", "/v1/jobs", nil, "Authorization", "Bearer key")
	w.call("GET", "/v1/jobs", nil, transport.ForwardedHeader, "1")
	want := []api.Caller{{Node: "n1", Address: "192.0.2.1", Program: "curl/8[0m", Last: start.Time(), Count: 3}}
	if diff := cmp.Diff(want, w.api.Anonymous()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for i := range 2 * auth.MaxCallers {
		w.call("GET", "/v1/jobs", nil, "User-Agent", fmt.Sprint("client ", i))
	}
	if got := len(w.api.Anonymous()); got != auth.MaxCallers {
		t.Errorf("%d callers are kept", got)
	}
	access.required.Store(true)
	w.call("GET", "/v1/jobs", nil, "User-Agent", "late")
	if slices.ContainsFunc(w.api.Anonymous(), func(c api.Caller) bool { return c.Program == "late" }) {
		t.Error("who is refused is no caller")
	}
}
