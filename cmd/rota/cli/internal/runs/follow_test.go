package runs

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestAttemptsShareTheWaitForAStartingNode(t *testing.T) {
	now, starting := present, &api.StatusError{Code: api.CodeNoLeader}
	f := &follower{now: func() time.Time { return now }, firstStarting: map[string]time.Time{}}
	if !f.waitsForStart("a", starting) {
		t.Error("the first refusal is not retried")
	}
	now = now.Add(app.RetryTimeout + time.Second)
	if f.waitsForStart("a", starting) {
		t.Error("a refusal is still retried after the timeout")
	}
	if f.waitsForStart("b", starting) {
		t.Error("each node is awaited, although no output has arrived from any")
	}
	delete(f.firstStarting, anyNode) // as when output arrives
	if f.waitsForStart("a", starting) || !f.waitsForStart("c", starting) {
		t.Error("after output from another node, only a node that has not used up its time must be awaited")
	}
}

func TestEachRestartOfANodeIsAwaitedAndExplained(t *testing.T) {
	var refused atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !refused.Swap(true) {
			refuse(503, api.CodeNoLeader, "this node has not caught up")(w, r)
		}
	}))
	defer server.Close()
	client, err := api.NewClient(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	var notes strings.Builder
	now := present
	f := &follower{client: client, notes: &notes, now: func() time.Time {
		now = now.Add(2 * restartGrace)
		return now
	}}
	for restart := 1; restart <= 2; restart++ {
		refused.Store(false)
		body, err := f.open(t.Context(), attempt{ref: model.AttemptRef{RunID: "abcdef"}, nodeID: "a", ended: true}, api.LogQuery{Follow: true}, nil)
		if err != nil {
			t.Fatalf("restart %d: %v", restart, err)
		}
		body.Close()
		if strings.Count(notes.String(), "until a node has caught up") != restart {
			t.Errorf("after restart %d, the notes are %q", restart, notes.String())
		}
		now = now.Add(time.Hour)
	}
}
