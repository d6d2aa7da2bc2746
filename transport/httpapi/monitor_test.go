package httpapi

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
)

// fakeLog is the log of a node that only its followers read.
type fakeLog struct {
	mu        sync.Mutex
	followers map[int]slog.Handler
	last      int
}

func (l *fakeLog) Follow(to slog.Handler) func() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last++
	id := l.last
	if l.followers == nil {
		l.followers = map[int]slog.Handler{}
	}
	l.followers[id] = to
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.followers, id)
	}
}

func (l *fakeLog) followed() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.followers)
}

// write logs a line of each level.
func (l *fakeLog) write(args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, to := range l.followers {
		for _, level := range []slog.Level{slog.LevelDebug, slog.LevelInfo, slog.LevelWarn, slog.LevelError} {
			slog.New(to).Log(context.Background(), level, "x", args...)
		}
	}
}

var stamp = regexp.MustCompile(`^time=\S+ `)

// wantLines reads that many lines.
func wantLines(t *testing.T, from *bufio.Reader, want ...string) {
	t.Helper()
	for _, want := range want {
		line, err := from.ReadString('\n')
		if got := stamp.ReplaceAllString(strings.TrimSpace(line), ""); err != nil || got != want {
			t.Fatalf("%q, %v; want %q", got, err, want)
		}
	}
}

func TestMonitorHasALevelOfItsOwn(t *testing.T) {
	w := newWorld(t)
	server := httptest.NewServer(w.api)
	t.Cleanup(server.Close)
	for query, levels := range map[string][]string{
		"": {"INFO", "WARN", "ERROR"}, "?log_level=debug&node=n1": {"DEBUG", "INFO", "WARN", "ERROR"}, "?log_level=Error": {"ERROR"},
	} {
		resp := open(t, server, api.MonitorPath+query)
		w.log.write("took", time.Second)
		lines := bufio.NewReader(resp.Body)
		for _, level := range levels {
			wantLines(t, lines, "level="+level+" msg=x node=n1 took=1s")
		}
		resp.Body.Close()
		until(t, "nothing is left of it", func() bool { return w.log.followed()+len(w.api.limits.Monitors) == 0 })
	}
	wantError(t, w.call("GET", api.MonitorPath+"?log_level=loud", nil), 400, api.CodeBadRequest, "debug, info, warn, error")
	w.api.limits.Monitors = limits.NewSlots(0)
	wantError(t, w.call("GET", api.MonitorPath, nil), 503, api.CodeBusy)
}

func TestMonitorAsJSON(t *testing.T) {
	w := newWorld(t)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan *httptest.ResponseRecorder, 1)
	go func() {
		done <- w.callWith(ctx, "GET", api.MonitorPath+"?log_level=error", nil, "Accept", api.ChunkType)
	}()
	until(t, "it is followed", func() bool { return w.log.followed() == 1 })
	w.log.write("took", time.Second, "error", errors.New("no"), "ref", model.AttemptRef{RunID: "r", Task: "t"}, "n", 3)
	time.AfterFunc(50*time.Millisecond, cancel)
	got := answer[map[string]any](t, within(t, "the end", done), http.StatusOK)
	delete(got, "time")
	want := map[string]any{"level": "ERROR", "msg": "x", "node": "n1", "took": "1s", "error": "no", "ref": model.AttemptRef{RunID: "r", Task: "t"}.String(), "n": 3.0}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%v, want %v", got, want)
	}
}

// TestSlowReaderOfAMonitor: it learns how many lines it has missed, where they are missing.
func TestSlowReaderOfAMonitor(t *testing.T) {
	w := newWorld(t)
	wire, stuck := io.Pipe() // takes nothing until it is read
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		r := request(t, "GET", api.MonitorPath+"?log_level=error", nil, "Accept", api.ChunkType).WithContext(ctx)
		w.api.ServeHTTP(pipeWriter{httptest.NewRecorder(), stuck}, r)
		stuck.Close()
	}()
	until(t, "it is followed", func() bool { return w.log.followed() == 1 })
	const sent, size = 100, logs.MaxUnread / 10
	for i := range sent {
		w.log.write("i", i, "text", strings.Repeat("x", i%2*size))
	}
	time.AfterFunc(testTimeout, cancel) // if lines are missing that are not reported
	lines := json.NewDecoder(wire)
	next, reported := 0, false
	for next < sent {
		var line struct{ I, Lines int }
		if err := lines.Decode(&line); err != nil {
			t.Fatalf("after %d lines: %v", next, err)
		}
		if line.Lines > 0 {
			next += line.Lines
			reported = true
		} else if line.I != next {
			t.Fatalf("line %d comes where %d is due", line.I, next)
		} else {
			next++
		}
	}
	if !reported {
		t.Error("no line is missing: the test sends too few")
	}
	cancel()
	wire.Close()
	within(t, "the end of the request", done)
}

// pipeWriter is an answer whose client reads a pipe.
type pipeWriter struct {
	*httptest.ResponseRecorder
	to io.Writer
}

func (w pipeWriter) Write(b []byte) (int, error) { return w.to.Write(b) }

// TestMonitorEndsWithItsToken, whichever node it is of.
func TestMonitorEndsWithItsToken(t *testing.T) {
	for _, node := range []string{"n1", "n2"} {
		t.Run(node, func(t *testing.T) {
			w, _ := secured(t)
			holder := w
			if node == "n2" {
				holder = w.neighbour()
			}
			here := httptest.NewServer(w.api)
			t.Cleanup(here.Close)
			path := api.MonitorPath + "?log_level=warn&node=" + node
			wantError(t, w.as("operator", "GET", path, nil), 403, api.CodeForbidden, "requires an admin")

			resp := open(t, here, path, "Authorization", "Bearer "+tokenText("admin"))
			if all := w.log.followed() + holder.log.followed(); node == "n2" && all != 1 {
				t.Errorf("%d logs are followed, want one", all)
			}
			holder.log.write("a", 1)
			lines := bufio.NewReader(resp.Body)
			wantLines(t, lines, "level=WARN msg=x node="+node+" a=1", "level=ERROR msg=x node="+node+" a=1")
			w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "admin"})
			timeout := time.AfterFunc(testTimeout, func() { t.Error("it goes on"); here.CloseClientConnections() })
			defer timeout.Stop()
			if rest, err := io.ReadAll(lines); err == nil || len(rest) > 0 {
				t.Errorf("after the token was revoked: %q, %v", rest, err)
			}
			until(t, "nothing is left of it", func() bool {
				return holder.log.followed()+len(holder.api.limits.Monitors)+len(w.api.limits.Monitors) == 0
			})
		})
	}
}

// neighbour returns another node, n2, to which this one passes requests on.
func (w *world) neighbour() *world {
	w.forwarder()
	other := newWorld(w.t)
	other.api.cfg.NodeID, other.api.cfg.NodeName = "id-2", "n2"
	other.api.rewire()
	server := httptest.NewServer(other.api)
	w.t.Cleanup(server.Close)
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{
		ID: "id-2", Name: "n2", Incarnation: 2, HTTPAddr: server.Listener.Addr().String(), Capacity: 100,
	}})
	return other
}

func TestMonitorOfANodeThatCannotAnswer(t *testing.T) {
	w := newWorld(t)
	w.forwarder()
	old := httptest.NewServer(http.NotFoundHandler())
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{
		ID: "id-2", Name: "n2", Incarnation: 2, HTTPAddr: old.Listener.Addr().String(), Capacity: 100,
	}})
	wantError(t, w.call("GET", api.MonitorPath+"?node=n2", nil), 503, api.CodeUnreachable, "upgrade")
	old.Close()
	wantError(t, w.call("GET", api.MonitorPath+"?node=n9", nil), 404, api.CodeNotFound, "n9")
	wantError(t, w.call("GET", api.MonitorPath+"?node=n2", nil), 503, api.CodeUnreachable, "n2 cannot be reached", "whether it is down")
}
