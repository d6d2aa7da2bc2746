package transport

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/pipetest"
)

// TestForwardToAFrozenNode: its kernel takes the request, and no answer comes.
func TestForwardToAFrozenNode(t *testing.T) {
	for name, handler := range map[string]func(*Forwarder) http.Handler{
		"alone":   func(f *Forwarder) http.Handler { return f },
		"bundled": (*Forwarder).Bundled,
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				network := pipetest.Network{}
				var got error
				asked := 0
				f := NewForwarder(ForwarderConfig{
					Resolve: fixed(IdentifiedAddr("old", network.Frozen(t))), Logger: testLogger(), Dial: network.Dial,
					Gone:    func(node string) bool { asked++; return node == "old" && asked != 2 },
					OnError: func(_ http.ResponseWriter, _ *http.Request, err error) { got = err },
				})
				defer f.Close()
				ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
				defer cancel()
				handler(f).ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodPost, "/", strings.NewReader("x")))
				if !errors.Is(got, model.ErrUnknownFate) || !errors.Is(got, errGone) || asked != 4 {
					t.Errorf("after %d questions: %v", asked, got)
				}
			})
		})
	}
}

func TestAReadAtAFrozenNodeGoesToTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := pipetest.Network{}
		_, next := serveHTTPOn(t, network.Listen(), HTTPConfig{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) })})
		addrs := []string{network.Frozen(t), next}
		f := NewForwarder(ForwarderConfig{
			Resolve: func(*http.Request) (addr string, ok bool) { addr, addrs = addrs[0], addrs[1:]; return addr, true },
			Gone:    func(string) bool { return true }, Wait: goneInterval, Logger: testLogger(), Dial: network.Dial,
			OnError: func(_ http.ResponseWriter, _ *http.Request, err error) { t.Error(err) },
		})
		defer f.Close()
		w := httptest.NewRecorder()
		if f.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)); w.Code != http.StatusTeapot {
			t.Errorf("status %d", w.Code)
		}
	})
}
