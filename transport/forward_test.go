package transport

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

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

func TestForwardWhenTheNodeIsReplaced(t *testing.T) {
	const replacedAfter, oldTakes = 300 * time.Millisecond, 10 * time.Second
	for name, tt := range map[string]struct {
		method            string
		bundled, responds bool
		streams           bool
		want              string
		took              time.Duration
	}{
		"a read is repeated":                          {method: http.MethodGet, want: "new", took: replacedAfter + resolveInterval},
		"a response that has begun continues":         {method: http.MethodGet, streams: true, want: "old", took: oldTakes},
		"a write fails":                               {method: http.MethodPost, want: "unknown", took: replacedAfter},
		"a bundled write fails":                       {method: http.MethodPost, bundled: true, want: "unknown", took: replacedAfter},
		"a write waits for a responding node":         {method: http.MethodPost, responds: true, want: "old", took: oldTakes},
		"a bundled write waits for a responding node": {method: http.MethodPost, bundled: true, responds: true, want: "old", took: oldTakes},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				network := pipetest.Network{}
				serve := func(name string, takes time.Duration) string {
					respond := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
						if tt.streams {
							_ = http.NewResponseController(w).Flush()
						}
						_, _ = io.Copy(io.Discard, r.Body)
						select {
						case <-r.Context().Done():
						case <-time.After(takes):
							_, _ = io.WriteString(w, name)
						}
					})
					var bundles BundleServer
					mux := http.NewServeMux()
					mux.Handle("/", respond)
					mux.HandleFunc(BundlePath, func(w http.ResponseWriter, r *http.Request) { _ = bundles.Serve(w, r, respond) })
					_, addr := serveHTTPOn(t, network.Listen(), HTTPConfig{Handler: mux})
					return IdentifiedAddr(name, addr)
				}
				old, next := serve("old", oldTakes), serve("new", 0)
				tenure, cancel := context.WithTimeout(t.Context(), replacedAfter)
				defer cancel()
				f := NewForwarder(ForwarderConfig{
					Resolve: func(*http.Request) (string, bool) {
						if tenure.Err() == nil {
							return old, true
						}
						return next, true
					},
					Tenure: func(node string) context.Context {
						return map[string]context.Context{"old": tenure, "new": t.Context()}[node]
					},
					Responds: func(context.Context, string) bool { return tt.responds },
					OnError: func(w http.ResponseWriter, _ *http.Request, err error) {
						if errors.Is(err, model.ErrUnknownFate) {
							_, _ = io.WriteString(w, "unknown")
						}
					},
					Logger: testLogger(), Dial: network.Dial,
				})
				defer f.Close()
				var handler http.Handler = f
				if tt.bundled {
					handler = f.Bundled()
				}
				w, began := httptest.NewRecorder(), time.Now()
				handler.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), tt.method, "/", nil))
				if got, took := w.Body.String(), time.Since(began); got != tt.want || took != tt.took {
					t.Errorf("got %q after %s, want %q after %s", got, took, tt.want, tt.took)
				}
				<-time.After(oldTakes) // lets the handlers of cancelled requests finish
			})
		})
	}
}
