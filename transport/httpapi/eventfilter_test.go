package httpapi

import (
	"context"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// pastEvents returns what a stream begins with.
func (w *world) pastEvents(query string) string {
	ended, end := context.WithCancel(w.t.Context())
	end()
	var all []string
	for line := range strings.SplitSeq(w.callWith(ended, "GET", "/v1/events?"+query, nil).Body.String(), "\n") {
		if strings.HasPrefix(line, "event: ") {
			all = append(all, line)
		} else if text := say(line); text != "" {
			all = append(all, strings.TrimSpace(text))
		}
	}
	return strings.Join(all, ", ")
}

func TestEventsFiltered(t *testing.T) {
	w := healthyWorld(t)
	other := spec("a")
	other.Namespace = "other"
	answer[any](t, w.call("PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{other}, Pools: []model.PutPool{{Name: "db", Limit: 1}}}), 200)
	w.putJob(spec("a"), time.Minute)
	run := w.fire("a", 1)
	w.started(run)
	w.ended(run)
	w.tell("told", 1)
	for query, want := range map[string]string{
		"":                                     "node n1 ready, job a paused=false, job a paused=false, fire a ran, run a succeeded, job told paused=false, fire told skipped missed",
		"job=a":                                "job a paused=false, fire a ran, run a succeeded",
		"namespace=other":                      "job a paused=false",
		"run=" + strings.ToLower(run):          "fire a ran, run a succeeded",
		"kinds=node,fire&job=told":             "node n1 ready, fire told skipped missed",
		"kinds=notification&job=a":             "",
		"kinds=pool,audit,notification,leader": "pool, audit, audit, notification, leader n1",
	} {
		if got := w.pastEvents("index=1&" + query); got != want {
			t.Errorf("?%s: %s; want %s", query, got, want)
		}
	}
	wantError(t, w.call("GET", "/v1/events?kinds=runs", nil), 400, api.CodeBadRequest, "run, fire")
}

// install gives the world the state of another, as a leader does to a node that is far behind.
func (w *world) install(from *world) {
	w.t.Helper()
	check := func(err error) {
		if err != nil {
			w.t.Fatal(err)
		}
	}
	store := raft.NewInmemSnapshotStore()
	sink, err := store.Create(1, 1, 1, raft.Configuration{}, 1, nil)
	check(err)
	snapshot, err := from.store.Snapshot()
	check(err)
	check(snapshot.Persist(sink))
	_, data, err := store.Open(sink.ID())
	check(err)
	check(w.store.Restore(data))
	w.index = from.index
}

// TestEventsAcrossASnapshot: a client with a filter gets a reset, one that knows none gets what has changed.
func TestEventsAcrossASnapshot(t *testing.T) {
	w, ahead := newWorld(t), newWorld(t)
	ahead.putJob(spec("a"), time.Minute)
	ahead.fire("a", 0)
	plain, filtered := w.events(t, "/v1/events"), w.events(t, "/v1/events?kinds=job")
	expect := func(events <-chan string, all ...string) {
		t.Helper()
		for _, want := range all {
			if got := within(t, want, events); got != want {
				t.Fatalf("event %q, want %q", got, want)
			}
		}
	}
	w.install(ahead)
	expect(plain, "watching", "job a paused=false", "fire a skipped missed")
	expect(filtered, "watching", "reset")
	w.putJob(spec("b"), 0)
	expect(plain, "job b paused=false")
	expect(filtered, "job b paused=false")
	for query, want := range map[string]string{
		"index=1": "job a paused=false, job b paused=false", "index=2&kinds=job": "event: reset, reset", "index=3&kinds=job": "job b paused=false",
	} {
		if got := w.pastEvents(query); got != want {
			t.Errorf("?%s: %s; want %s", query, got, want)
		}
	}
}

// TestEventsOfTheLeader: its loss is in no log.
func TestEventsOfTheLeader(t *testing.T) {
	w := newWorld(t)
	server := httptest.NewServer(w.api)
	defer server.Close()
	client, err := api.NewClient(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout/2)
	defer cancel()
	seen := 0
	for e, err := range client.FilteredEvents(ctx, 0, api.EventFilter{Kinds: []string{api.EventLeader}}) {
		if err != nil || e.Kind != api.EventLeader || (e.Leader == nil) != w.leaderless.Load() {
			t.Fatalf("%+v, %v", e, err)
		}
		w.leaderless.Store(e.Leader != nil)
		if seen++; seen == 3 {
			return
		}
	}
	t.Errorf("%d events, want 3", seen)
}
