package httpapi

import (
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// noForwarder answers as the forwarder does that finds no leader.
type noForwarder struct{}

func (noForwarder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ForwardError(w, r, transport.ErrNoLeader)
}

// TestWithoutLeader: an answer says how old it is, and an error what to do.
func TestWithoutLeader(t *testing.T) {
	w := newWorld(t)
	w.api.cfg.Forward = noForwarder{}
	w.api.rewire()
	if got := w.call("GET", "/v1/jobs", nil).Header().Get(api.HeaderNoLeader); got != "" {
		t.Errorf("with a leader the answer has none since %q", got)
	}
	w.leader.Store(false)
	w.leaderless.Store(true)
	if got, want := w.call("GET", "/v1/jobs", nil).Header().Get(api.HeaderNoLeader), start.String(); got != want {
		t.Errorf("no leader since %q, want %q", got, want)
	}
	wantError(t, w.call("PUT", "/v1/jobs", jobFile("a")), 503, api.CodeNoLeader, "at the moment", "logs of the agents", "rota recover")

	w.outside.Store("restart it with --bootstrap-expect 1")
	w.replaying.Store(true)
	for _, method := range []string{"GET", "PUT"} {
		wantError(t, w.call(method, "/v1/jobs", nil), 503, api.CodeNoLeader, "no cluster yet", "--bootstrap-expect 1")
	}
}
