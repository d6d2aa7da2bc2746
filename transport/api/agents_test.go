package api_test

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/pipetest"
)

// refusing returns an address on which nothing listens.
func refusing(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

// TestSeveralAddresses: a machine that hangs, whose kernel still takes connections, and one
// that is down cost a moment. What changes the cluster is sent to one agent, once.
func TestSeveralAddresses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := pipetest.Network{}
		hung := network.Frozen(t)
		down := network.Listen()
		down.Close()
		var writes atomic.Int32
		count := func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodGet {
				writes.Add(1)
			}
			_, _ = w.Write([]byte(`{}`))
		}
		first, second := network.Serve(http.HandlerFunc(count)), network.Serve(http.HandlerFunc(count))
		defer first.Close()
		defer second.Close()
		c, err := api.NewClientOver(strings.Join([]string{hung, down.Addr().String(), first.URL, second.URL}, ", "), network.Dial)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		run := func() {
			t.Helper()
			if _, err := c.RunJob(t.Context(), model.JobKey{Namespace: "default", Name: "a"}, ""); err != nil {
				t.Fatal(err)
			}
		}
		run()
		if c.Addr() != first.URL {
			t.Errorf("the client talks to %s, want %s", c.Addr(), first.URL)
		}
		first.Close()
		c.Close() // a request on a connection that breaks is not sent again
		run()
		if c.Addr() != second.URL || writes.Load() != 2 {
			t.Errorf("the client talks to %s, want %s; %d requests came, want 2", c.Addr(), second.URL, writes.Load())
		}
	})
}

// TestAgentWithoutLeader: an agent that is cut off, or in no cluster, is asked only if no
// other can answer, and left once it says so.
func TestAgentWithoutLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := pipetest.Network{}
		type agent struct {
			*httptest.Server
			outside atomic.Bool
			probes  atomic.Int32
		}
		start := func(outside bool) *agent {
			a := &agent{}
			a.outside.Store(outside)
			a.Server = network.Serve(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				probe := r.URL.Path == "/readyz"
				if probe {
					a.probes.Add(1)
				}
				if a.outside.Load() {
					w.Header().Set(api.HeaderNoLeader, "2026-03-01T12:00:00Z")
					if probe {
						w.WriteHeader(http.StatusServiceUnavailable)
					}
				}
				_, _ = w.Write([]byte(`{"version": "` + r.Host + `"}`))
			}))
			t.Cleanup(a.Close)
			return a
		}
		hung := network.Frozen(t)
		cutOff, first, second := start(true), start(false), start(false)
		wantAgent := func(c *api.Client, want *agent) {
			t.Helper()
			if v, err := c.Version(t.Context()); err != nil || "http://"+v.Version != want.URL {
				t.Errorf("%s answered (%v), want %s", v.Version, err, want.URL)
			}
		}
		client := func(addrs ...string) *api.Client {
			c, err := api.NewClientOver(strings.Join(addrs, ","), network.Dial)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(c.Close)
			return c
		}

		c := client(cutOff.URL, first.URL, second.URL)
		wantAgent(c, first)
		first.outside.Store(true)
		wantAgent(c, first) // which says then that it is outside
		wantAgent(c, second)

		c = client(hung, cutOff.URL)
		before := cutOff.probes.Load()
		for range 3 {
			wantAgent(c, cutOff)
		}
		if n := cutOff.probes.Load() - before; n != 1 {
			t.Errorf("without a leader anywhere the agents were looked for %d times in a row", n)
		}
	})
}

// TestNoneOfSeveral: the error names each address with its reason.
func TestNoneOfSeveral(t *testing.T) {
	a, b := refusing(t), refusing(t)
	c, err := api.NewClient(a + "," + b)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	_, err = c.Version(t.Context())
	if !errors.Is(err, api.ErrNoServer) || strings.Count(err.Error(), "refused") != 1 ||
		!strings.Contains(err.Error(), a+", "+b+": the connection was refused") && !strings.Contains(err.Error(), b+", "+a+": the connection was refused") {
		t.Errorf("%v", err)
	}
	for _, bad := range []string{"n1,,n2", ",", strings.Repeat("n1,", 64) + "n1"} {
		if _, err := api.NewClient(bad); err == nil {
			t.Errorf("%.20q is taken", bad)
		}
	}
}
