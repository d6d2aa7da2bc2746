package transport

import (
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
)

// TestRequestsReachWhoWasMeant: node "b" of cluster "c" is now where "a" was.
func TestRequestsReachWhoWasMeant(t *testing.T) {
	own := func() string { return "c" }
	refuse := func(w http.ResponseWriter, _ *http.Request, err error) {
		if !errors.Is(err, ErrMisdirected) {
			t.Errorf("refused with %v", err)
		}
		http.Error(w, err.Error(), http.StatusMisdirectedRequest)
	}
	_, addr := serveHTTP(t, HTTPConfig{Handler: OnlyFor(nil, "b", own, refuse, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		io.WriteString(w, `"served"`)
	}))})
	for _, tt := range []struct {
		name, cluster, to string
		served            bool
	}{
		{"a person", "", addr, true},
		{"a caller that names no recipient", "", addr, true},
		{"the right one", "c", IdentifiedAddr("b", addr), true},
		{"a caller without a cluster", "", IdentifiedAddr("b", addr), true},
		{"the node that was there", "c", IdentifiedAddr("a", addr), false},
		{"another cluster", "d", IdentifiedAddr("b", addr), false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			cluster := func() string { return tt.cluster }
			caller := NewCaller(CallerConfig{Cluster: cluster})
			defer caller.Close()
			var answer string
			err := caller.Call(t.Context(), tt.to, http.MethodPost, "/", 1, &answer)
			if (err == nil && answer == "served") != tt.served {
				t.Errorf("called: %q, %v", answer, err)
			}

			f := NewForwarder(ForwarderConfig{
				Resolve: fixed(tt.to), Wait: 1, Logger: testLogger(), Cluster: cluster,
				OnError: func(w http.ResponseWriter, _ *http.Request, err error) {
					if !errors.Is(err, ErrUnreachable) {
						t.Errorf("forwarding fails with %v", err)
					}
					w.WriteHeader(http.StatusServiceUnavailable)
				},
			})
			defer f.Close()
			_, proxy := serveHTTP(t, HTTPConfig{Handler: f})
			resp, err := plainClient(t).Post("http://"+proxy, "", strings.NewReader("x"))
			if err != nil {
				t.Fatal(err)
			}
			resp.Body.Close()
			if (resp.StatusCode == http.StatusOK) != tt.served {
				t.Errorf("forwarded: HTTP status %d", resp.StatusCode)
			}
		})
	}
}

// TestStrangersLearnNoNames: once a cluster is secured, only its nodes hear that another one was meant.
func TestStrangersLearnNoNames(t *testing.T) {
	ring := newRing(t)
	keyed, secured := NewLink(ring, nil), securedLink(ring)
	for _, tt := range []struct {
		name    string
		link    *Link
		node    bool
		refused bool
	}{
		{"a node", secured, true, true},
		{"a stranger", secured, false, false},
		{"a stranger to an open cluster", keyed, false, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			refuse := func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusMisdirectedRequest) }
			_, addr := serveHTTP(t, HTTPConfig{Link: tt.link, Handler: OnlyFor(tt.link, "b", func() string { return "c" }, refuse, sayWho)})
			config := &tls.Config{InsecureSkipVerify: true}
			if tt.node {
				config = ring.Client()
			}
			client := &http.Client{Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}, Timeout: testTimeout}
			req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+addr, nil)
			if err != nil {
				t.Fatal(err)
			}
			address(req.Header, "a", func() string { return "d" })
			resp, err := client.Do(req)
			if err != nil {
				t.Fatal(err)
			}
			resp.Body.Close()
			if refused := resp.StatusCode == http.StatusMisdirectedRequest; refused != tt.refused {
				t.Errorf("HTTP status %d", resp.StatusCode)
			}
		})
	}
}
