package httpapi

import (
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestLongRequestsEndWithTheirToken, and those of nobody when the cluster is secured.
func TestLongRequestsEndWithTheirToken(t *testing.T) {
	revoke := func(w *world, _ *fakeAccess) {
		w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "viewer"})
	}
	expire := func(*world, *fakeAccess) {} // by itself
	for name, c := range map[string]struct {
		path string
		end  func(*world, *fakeAccess)
		open bool
	}{
		"a blocked read":    {"/v1/jobs?index=99&wait=10m", revoke, false},
		"events":            {"/v1/events", revoke, false},
		"expired":           {"/v1/jobs?index=99&wait=10m", expire, false},
		"nobody's":          {"/v1/jobs?index=99&wait=10m", func(w *world, a *fakeAccess) { a.required.Store(true); w.putSettings() }, true},
		"a token's is open": {"/v1/jobs?index=99&wait=10m", revoke, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, access := secured(t)
			access.required.Store(!c.open)
			header := "Bearer " + tokenText("viewer")
			if name == "nobody's" {
				header = ""
			}
			var now atomic.Int64
			now.Store(int64(start))
			w.api.cfg.Clock = func() model.Time { return model.Time(now.Load()) }
			w.api.rewire()
			if name == "expired" {
				w.token(model.Token{Name: "short", Role: model.RoleViewer, ExpiresAt: start.Add(model.Duration(50 * time.Millisecond))})
				header = "Bearer " + tokenText("short")
			}
			server := httptest.NewServer(w.api)
			t.Cleanup(server.Close) // by then the request has ended with the test
			done := make(chan string, 1)
			go func() {
				r, _ := http.NewRequestWithContext(t.Context(), "GET", server.URL+c.path, http.NoBody)
				r.Header.Set("Authorization", header)
				client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
				resp, err := client.Do(r)
				if err != nil {
					done <- err.Error()
					return
				}
				defer resp.Body.Close()
				_, err = io.ReadAll(resp.Body)
				done <- fmt.Sprint(resp.StatusCode, " ", err)
			}()
			until(t, "it waits", func() bool { return len(w.api.limits.Blocked)+len(w.api.limits.Events) == 1 })
			if name == "expired" {
				now.Store(int64(start.Add(model.Duration(time.Second))))
			} else {
				c.end(w, access)
			}
			want := "401 <nil>"
			if name == "events" {
				want = "200 unexpected EOF" // it had begun
			}
			if got := within(t, "the end of the request", done); got != want {
				t.Errorf("it ended with %q, want %q", got, want)
			}
		})
	}
}

// TestHeldLogEndsWhenTheClusterIsSecured, unless a node follows it, which has shown its certificate.
func TestHeldLogEndsWhenTheClusterIsSecured(t *testing.T) {
	for name, c := range map[string]struct {
		tls  *tls.ConnectionState
		ends bool
	}{
		"plain": {nil, true}, "TLS": {&tls.ConnectionState{}, true}, "a node": {certified, false},
	} {
		t.Run(name, func(t *testing.T) {
			w, access := secured(t)
			access.required.Store(false)
			w.logs.text, w.logs.more = "begun\n", make(chan string, 1)
			done := make(chan any, 1)
			go func() {
				defer func() { done <- recover() }()
				r := request(t, "GET", "/v1/internal/logs/01JN0000000000000000000001/main/0/1?follow", nil)
				r.TLS = c.tls
				w.serve(r)
			}()
			until(t, "the log is followed", func() bool { return w.logs.opened.Load() != nil })
			access.required.Store(true)
			w.putSettings() // wakes what waits
			if !c.ends {
				close(w.logs.more)
			}
			if cut := within(t, "the end of the log", done); (cut != nil) != c.ends {
				t.Errorf("it ended with %v", cut)
			}
		})
	}
}

func (w *world) putSettings() {
	w.must(model.OpPutSettings, &fsm.PutSettings{At: start, By: "ann"})
}
