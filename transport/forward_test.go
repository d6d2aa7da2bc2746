package transport

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestForwardToAFrozenNode: its kernel takes the request, and no answer comes.
func TestForwardToAFrozenNode(t *testing.T) {
	for name, handler := range map[string]func(*Forwarder) http.Handler{
		"alone":   func(f *Forwarder) http.Handler { return f },
		"bundled": (*Forwarder).Bundled,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var got error
			asked := 0
			f := NewForwarder(ForwarderConfig{
				Resolve: fixed(IdentifiedAddr("old", listen(t).Addr().String())), Logger: testLogger(),
				Gone:    func(node string) bool { asked++; return node == "old" && asked > 1 },
				OnError: func(_ http.ResponseWriter, _ *http.Request, err error) { got = err },
			})
			defer f.Close()
			ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
			defer cancel()
			handler(f).ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodPost, "/", strings.NewReader("x")))
			if !errors.Is(got, model.ErrUnknownFate) || !errors.Is(got, errGone) || asked != 2 {
				t.Errorf("after %d questions: %v", asked, got)
			}
		})
	}
}
