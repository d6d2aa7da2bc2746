package httpapi

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/events"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// events reads a stream: what it yields is said by say.
func (w *world) events(t *testing.T, path string, header ...string) <-chan string {
	server := httptest.NewServer(w.api)
	resp := open(t, server, path, header...)
	c := make(chan string, 100)
	done := make(chan struct{})
	go func() {
		defer close(done)
		lines := bufio.NewScanner(resp.Body)
		for lines.Scan() {
			if s := say(lines.Text()); s != "" {
				c <- s
			}
		}
	}()
	t.Cleanup(func() {
		resp.Body.Close()
		<-done
		server.Close()
	})
	return c
}

func say(line string) string {
	data, ok := strings.CutPrefix(line, "data: ")
	if !ok {
		comment, _ := strings.CutPrefix(line, ": ")
		if comment == line {
			return ""
		}
		return comment
	}
	var e api.Event
	if err := json.Unmarshal([]byte(data), &e); err != nil {
		return err.Error()
	}
	switch {
	case e.Run != nil:
		return fmt.Sprintf("%s %s %s", e.Kind, e.Run.Job, e.Run.State)
	case e.Fire != nil:
		return fmt.Sprintf("%s %s %s %s", e.Kind, e.Fire.Job, e.Fire.Outcome, e.Fire.Reason)
	case e.Job != nil && e.Deleted:
		return fmt.Sprintf("%s %s deleted", e.Kind, e.Job.Name)
	case e.Job != nil:
		return fmt.Sprintf("%s %s paused=%t", e.Kind, e.Job.Name, e.Job.Paused)
	case e.Node != nil:
		return fmt.Sprintf("%s %s %s", e.Kind, e.Node.Name, e.Node.Status)
	case e.Leader != nil:
		return e.Kind + " " + e.Leader.Name
	}
	return e.Kind
}

func TestEvents(t *testing.T) {
	w := newWorld(t)
	received := w.events(t, "/v1/events")
	// Changes are made one after the other, so that each is seen.
	expect := func(want ...string) {
		t.Helper()
		for len(want) > 0 {
			got := within(t, want[0], received)
			i := -1
			for j := range want {
				if want[j] == got {
					i = j
				}
			}
			if i < 0 {
				t.Fatalf("event %q, want one of %q", got, want)
			}
			want = append(want[:i:i], want[i+1:]...)
		}
	}
	expect("watching")
	w.node(1)
	expect("node n1 ready")
	w.putJob(spec("a"), time.Minute)
	expect("job a paused=false")
	w.fire("a", 0)
	expect("fire a skipped missed")
	run := w.fire("a", 1)
	expect("run a pending")
	w.started(run)
	expect("run a running", "fire a ran ")
	w.ended(run)
	expect("run a succeeded")
	w.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("a"), Paused: true})
	expect("job a paused=true")
	w.putJob(spec("gone"), time.Minute)
	expect("job gone paused=false")
	w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: key("gone")})
	expect("job gone deleted")
	// A run that comes and goes between two looks is not lost.
	w.putJob(spec("b"), 0)
	expect("job b paused=false")
	before := w.store.Read()
	id := w.manual("b", 1)
	w.arm(id, 1)
	w.ended(id)
	var got []string
	for _, e := range events.Changes(before, w.store.Read()) {
		got = append(got, e.Run.ID+" "+string(e.Run.State))
	}
	if diff := cmp.Diff([]string{id + " succeeded"}, got); diff != "" {
		t.Error(diff)
	}
}

func TestEventsResume(t *testing.T) {
	w := newWorld(t)
	w.node(1)
	w.putJob(spec("a"), 0)
	w.putJob(spec("b"), 0)
	w.manual("a", 1)
	for _, events := range []<-chan string{
		w.events(t, "/v1/events?index=3"),
		w.events(t, "/v1/events", "Last-Event-ID", "3"),
	} {
		for _, want := range []string{"job b paused=false", "run a pending"} {
			if got := within(t, want, events); got != want {
				t.Errorf("event %q, want %q", got, want)
			}
		}
	}
	wantError(t, w.call("GET", "/v1/events?index=x", nil), 400, api.CodeBadRequest, "index")
}

func TestEventsBeatAndBound(t *testing.T) {
	w := newWorld(t)
	w.api.limits.Beat = time.Millisecond
	w.api.limits.Events = limits.NewSlots(1)
	events := w.events(t, "/v1/events")
	for _, want := range []string{"watching", "beat", "beat"} {
		if got := within(t, want, events); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	wantError(t, w.call("GET", "/v1/events", nil), 503, api.CodeBusy)
}

// TestEventsBeginWithAnID: a browser that loses the stream before the first event says
// where it was.
func TestEventsBeginWithAnID(t *testing.T) {
	w := newWorld(t)
	w.putJob(spec("a"), 0)
	server := httptest.NewServer(w.api)
	defer server.Close()
	resp := open(t, server, "/v1/events")
	defer resp.Body.Close()
	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() && lines.Text() != "" {
		if lines.Text() == "id: 1" {
			return
		}
	}
	t.Errorf("the stream begins without the id 1; its last line is %q", lines.Text())
}

// TestHeadFollowsNothing: the headers, then the end.
func TestHeadFollowsNothing(t *testing.T) {
	w := newWorld(t)
	w.node(1)
	w.putJob(spec("a"), time.Minute)
	run := w.fire("a", 1)
	w.started(run)
	w.logs.text, w.logs.more = "so far", make(chan string)
	for _, path := range []string{"/v1/events", "/v1/runs/" + run + "/logs?follow"} {
		select {
		case rec := <-w.background("HEAD", path):
			if rec.Code >= 500 {
				t.Errorf("HEAD %s: %d", path, rec.Code)
			}
		case <-time.After(10 * time.Second):
			t.Errorf("HEAD %s does not end", path)
		}
	}
}
