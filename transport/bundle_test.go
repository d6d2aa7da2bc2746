package transport

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/pipetest"
)

// bundleLeader serves h, also in bundles, which it counts.
func bundleLeader(t *testing.T, link *Link, h http.HandlerFunc) (addr string, bundles *atomic.Int64) {
	t.Helper()
	bundles = new(atomic.Int64)
	_, addr = serveHTTP(t, HTTPConfig{Link: link, Handler: withBundles(t, bundles, h)})
	return addr, bundles
}

// withBundles returns a handler that passes both single and bundled requests to h, and counts the bundles.
func withBundles(t *testing.T, bundles *atomic.Int64, h http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != BundlePath {
			h(w, r)
			return
		}
		bundles.Add(1)
		if err := new(BundleServer).Serve(w, r, h); err != nil {
			t.Error(err)
		}
	})
}

// bundling is a Forwarder whose failures are answered with status 503, and kept.
type bundling struct {
	*Forwarder
	errs chan error
}

func newBundling(t *testing.T, cfg ForwarderConfig) bundling {
	errs := make(chan error, 8)
	cfg.Logger = testLogger()
	cfg.OnError = func(w http.ResponseWriter, _ *http.Request, err error) {
		w.WriteHeader(http.StatusServiceUnavailable)
		errs <- err
	}
	f := NewForwarder(cfg)
	t.Cleanup(f.Close)
	return bundling{f, errs}
}

func (b bundling) post(ctx context.Context, path, body string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	b.Bundled().ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, path, strings.NewReader(body)))
	return w
}

func echoBody(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body) // all of it: net/http drops the rest once the answer has begun
	w.Write(body)
}

// The leader sees of a request in a bundle what it sees of one that comes alone, and so does the client of the answer.
func TestBundledIsLikeProxied(t *testing.T) {
	ring := newRing(t)
	leader, bundles := bundleLeader(t, NewLink(ring, nil), func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.Header.Del("Content-Length")
		w.Header()["X-Two"] = []string{"a", "b"}
		w.WriteHeader(http.StatusConflict)
		fmt.Fprintln(w, r.Method, r.Host, r.URL, r.ContentLength, string(body), r.Header, FromNode(r))
	})
	for credential, link := range map[bool]*Link{false: NewLink(ring, nil), true: securedLink(ring)} {
		f := newBundling(t, ForwarderConfig{Link: link, Resolve: fixed(IdentifiedAddr("n1", leader))})
		var seen []string
		for _, h := range []http.Handler{f, f.Bundled()} {
			w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPut, "/v1/a%2Fb?q=%20", strings.NewReader("body"))
			r.Header = http.Header{"Authorization": {"Bearer x"}, "X-Forwarded-For": {"192.0.2.9"}, "User-Agent": {"test"}, "X-Two": {"1", "2"}}
			h.ServeHTTP(w, r)
			seen = append(seen, fmt.Sprint(w.Code, w.Header()["X-Two"], w.Body))
		}
		if diff := cmp.Diff(seen[0], seen[1]); diff != "" || strings.Contains(seen[1], "Bearer x") != credential {
			t.Errorf("with TLS %v: %s-proxied +bundled:\n%s", credential, seen[1], diff)
		}
	}
	if n := bundles.Load(); n != 2 {
		t.Errorf("%d bundles, want 2", n)
	}
}

// Each caller gets its own response, even if another request of its bundle hangs or panics. The test runs in virtual
// time, because the grouping of requests depends on when they arrive.
func TestRequestsOfABundleAreIndependent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const callers = 2*maxBundled + 1
		var bundles atomic.Int64
		network, release := pipetest.Network{}, make(chan struct{})
		leader := network.Serve(withBundles(t, &bundles, func(w http.ResponseWriter, r *http.Request) {
			switch r.URL.Path {
			case "/slow":
				<-release
			case "/panic":
				panic(http.ErrAbortHandler)
			}
			echoBody(w, r)
		}))
		defer leader.Close()
		f := newBundling(t, ForwarderConfig{Resolve: fixed(leader.Listener.Addr().String()), Dial: network.Dial})
		f.bundles.crowd.Note(callers + 2)

		slow := make(chan string)
		go func() { slow <- f.post(t.Context(), "/slow", "slow").Body.String() }()
		var wg sync.WaitGroup
		wg.Go(func() { f.post(t.Context(), "/panic", "") })
		synctest.Wait() // both are in the first bundle, which the other callers now fill
		for i := range callers {
			wg.Go(func() {
				if got := f.post(t.Context(), "/", fmt.Sprint(i)).Body.String(); got != fmt.Sprint(i) {
					t.Errorf("caller %d got %q", i, got)
				}
			})
		}
		wg.Wait()
		close(release)
		if got, err := <-slow, receive(t, "error", f.errs); got != "slow" || !errors.Is(err, model.ErrUnknownFate) {
			t.Errorf("the slow request got %q, and the one that panicked got %v", got, err)
		}
		if bundles.Load() != 3 || f.Tries() != callers+2 {
			t.Errorf("%d bundles for %d requests, want 3 for %d", bundles.Load(), f.Tries(), callers+2)
		}
	})
}

func TestTheRequestsOfARefusedBundleGoAlone(t *testing.T) {
	var refused atomic.Int64
	_, leader := serveHTTP(t, HTTPConfig{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == BundlePath {
			refused.Add(1)
			http.NotFound(w, r)
			return
		}
		echoBody(w, r)
	})})
	f := newBundling(t, ForwarderConfig{Resolve: fixed(leader)})
	for _, body := range []string{"a", "", strings.Repeat("b", maxBundledBody+1)} {
		if w := f.post(t.Context(), "/", body); w.Code != http.StatusOK || w.Body.String() != body {
			t.Errorf("%.10q: status %d, %.10q", body, w.Code, w.Body)
		}
	}
	if n := refused.Load(); n != 2 {
		t.Errorf("it was sent %d bundles, want two", n)
	}
}

// What surely has not arrived goes to the next leader. What may have is never sent again.
func TestFatesOfABundle(t *testing.T) {
	leader, _ := bundleLeader(t, nil, echoBody)
	drop, dropped := dropper(t)
	addrs := []string{deadAddr(t), leader, drop, leader}
	f := newBundling(t, ForwarderConfig{Resolve: func(*http.Request) (addr string, ok bool) {
		addr, addrs = addrs[0], addrs[1:]
		return addr, true
	}})
	if got := f.post(t.Context(), "/", "a").Body.String(); got != "a" {
		t.Errorf("after a dead leader: %q", got)
	}
	f.post(t.Context(), "/", "b")
	if err := receive(t, "error", f.errs); !errors.Is(err, model.ErrUnknownFate) || dropped.Load() != 1 {
		t.Errorf("sent %d times: %v", dropped.Load(), err)
	}
}

func TestABundleEndsWithItsLastCaller(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	leader, _ := bundleLeader(t, nil, func(_ http.ResponseWriter, r *http.Request) {
		cancel()
		<-r.Context().Done()
		close(ended)
	})
	f := newBundling(t, ForwarderConfig{Resolve: fixed(leader)})
	f.post(ctx, "/", "")
	closes(t, "the request at the leader", ended)
	if err := receive(t, "error", f.errs); !errors.Is(err, model.ErrUnknownFate) {
		t.Errorf("got %v", err)
	}
}

func TestNothingOfABadBundleIsServed(t *testing.T) {
	of := func(head ...string) []byte { return (&message{head: head}).encode(nil) }
	good := of("POST", "/", "")
	for name, bad := range map[string][]byte{
		"a stream":   of("GET", "/v1/events", ""),
		"a bundle":   of("POST", BundlePath, ""),
		"no URI":     of("POST", "%", ""),
		"short head": of("POST", "/"),
		"cut":        good[:lengthBytes],
		"too large":  {255, 255, 255, 255},
		"too many":   bytes.Repeat(good, maxBundled),
	} {
		r := httptest.NewRequest(http.MethodPost, BundlePath, io.MultiReader(bytes.NewReader(good), bytes.NewReader(bad)))
		err := new(BundleServer).Serve(httptest.NewRecorder(), r, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Errorf("%s: served", name) }))
		if !errors.Is(err, errBadMessage) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestBundledRequestsAreBounded(t *testing.T) {
	var server BundleServer
	one := message{head: []string{http.MethodPost, "/", "host"}, header: http.Header{}}
	serve := func(requests int, h http.HandlerFunc) error {
		body := bytes.NewReader(bytes.Repeat(one.encode(nil), requests))
		return server.Serve(httptest.NewRecorder(), httptest.NewRequestWithContext(t.Context(), http.MethodPost, BundlePath, body), h)
	}
	var begun, bundles sync.WaitGroup
	begun.Add(maxServedBundled)
	release := make(chan struct{})
	for range maxServedBundled / maxBundled {
		bundles.Go(func() {
			if err := serve(maxBundled, func(http.ResponseWriter, *http.Request) { begun.Done(); <-release }); err != nil {
				t.Error(err)
			}
		})
	}
	begun.Wait()
	if err := serve(1, echoBody); !errors.Is(err, errBundlesBusy) {
		t.Errorf("one more: %v", err)
	}
	close(release)
	bundles.Wait()
	if err := serve(1, echoBody); err != nil {
		t.Errorf("afterwards: %v", err)
	}
}

func FuzzReadMessage(f *testing.F) {
	f.Add((&message{head: []string{"0", "200"}, header: http.Header{"A": {"b"}}, body: []byte("c")}).encode(nil))
	f.Add([]byte{0, 0, 0, 5, 0, 0, 0, 9, 0})
	f.Fuzz(func(t *testing.T, data []byte) {
		if m, err := readMessage(bufio.NewReader(bytes.NewReader(data)), answerHead, 1<<10); err == nil && len(m.encode(nil)) > len(data) {
			t.Errorf("%+v is more than was read", m)
		}
	})
}
