package httpapi

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
)

// withRun makes a world with a run of one task that node n has started.
func withRun(t *testing.T, n int) (*world, string) {
	w := newWorld(t)
	w.node(1)
	w.node(2)
	w.putJob(spec("a"), 0)
	run := w.manual("a", 1)
	w.arm(run, n)
	w.started(run)
	return w, run
}

func wantLog(t *testing.T, rec *httptest.ResponseRecorder, source, text string) {
	t.Helper()
	if rec.Code != 200 || rec.Body.String() != text || rec.Header().Get(logs.LogSourceHeader) != source {
		t.Errorf("%d, source %q: %q; want %q: %q", rec.Code, rec.Header().Get(logs.LogSourceHeader), rec.Body, source, text)
	}
}

func TestLogOfThisNode(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs.text = "hello\n"
	wantLog(t, w.call("GET", "/v1/runs/"+run+"/logs", nil), logs.LogSourceNode, "hello\n")
	ref := model.AttemptRef{RunID: run, Task: "main", Attempt: 1}
	if diff := cmp.Diff(&logOpen{ref, logs.StreamBoth, false, -1}, w.logs.opened.Load()); diff != "" {
		t.Error(diff)
	}
	w.call("GET", "/v1/runs/"+run+"/logs?task=main&shard=0&attempt=1&stream=stderr&tail=10", nil)
	if diff := cmp.Diff(&logOpen{ref, logs.StreamStderr, false, 10}, w.logs.opened.Load()); diff != "" {
		t.Error(diff)
	}
}

func TestLogRefuses(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs.text = "x"
	w.putJob(spec("graph", "one", "two"), 0)
	graph := w.manual("graph", 2)
	for _, tt := range []struct {
		path   string
		status int
		code   string
		text   string
	}{
		{run + "/logs?stream=all", 400, api.CodeBadRequest, "stdout, stderr or both"},
		{run + "/logs?tail=-1", 400, api.CodeBadRequest, "tail"},
		{run + "/logs?shard=x", 400, api.CodeBadRequest, "shard"},
		{run + "/logs?follow=maybe", 400, api.CodeBadRequest, "follow"},
		{run + "/logs?task=other", 404, api.CodeNotFound, "other"},
		{run + "/logs?shard=3", 404, api.CodeNotFound, "shard 3"},
		{run + "/logs?attempt=3", 404, api.CodeNotFound, "not started"},
		{"01ZZZZZZ/logs", 404, api.CodeNotFound, "run"},
		{graph + "/logs", 400, api.CodeBadRequest, "one, two"},
		{graph + "/logs?task=one", 404, api.CodeNotFound, "not started yet"},
	} {
		wantError(t, w.call("GET", "/v1/runs/"+tt.path, nil), tt.status, tt.code, tt.text)
	}
}

func TestLogOfEachAttempt(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs.text = "x"
	w.report(run, fsm.AttemptReport{Kind: fsm.ReportKilled, EndedAt: start + 1})
	w.arm(run, 1)
	attempt := func(query string) int {
		rec := w.call("GET", "/v1/runs/"+run+"/logs"+query, nil)
		if rec.Code != 200 {
			t.Fatalf("%s: %d %s", query, rec.Code, rec.Body)
		}
		n := w.logs.opened.Load().Ref.Attempt
		if named := rec.Header().Get(api.HeaderLogAttempt); named != strconv.Itoa(n) {
			t.Errorf("%s: the answer names attempt %q, want %d", query, named, n)
		}
		return n
	}
	if n := attempt(""); n != 1 {
		t.Errorf("while the second is armed the latest log is of attempt %d, want 1", n)
	}
	w.started(run)
	if n := attempt(""); n != 2 {
		t.Errorf("the latest log is of attempt %d, want 2", n)
	}
	if n := attempt("?attempt=1"); n != 1 {
		t.Errorf("asked for attempt 1, got %d", n)
	}
}

func TestFollowWaitsForTheStart(t *testing.T) {
	w := newWorld(t)
	w.logs = fakeLogs{text: "a", more: make(chan string, 1)}
	w.node(1)
	w.putJob(spec("a"), 0)
	run := w.manual("a", 1)
	done := w.background("GET", "/v1/runs/"+run+"/logs?follow")
	w.blocked(1)
	w.arm(run, 1)
	w.started(run)
	w.logs.more <- "b"
	close(w.logs.more)
	wantLog(t, within(t, "the log", done), logs.LogSourceNode, "ab")

	never := w.manual("a", 2)
	done = w.background("GET", "/v1/runs/"+never+"/logs?follow")
	w.blocked(1)
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: never})
	wantError(t, within(t, "the end of what never started", done), 404, api.CodeNotFound, "cancelled")
}

func TestFollowEndsWithTheClient(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs = fakeLogs{text: "a", more: make(chan string)}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan *httptest.ResponseRecorder, 1)
	go func() { done <- w.callWith(ctx, "GET", "/v1/runs/"+run+"/logs?follow", nil) }()
	until(t, "the log is open", func() bool { return len(w.api.limits.Logs) == 1 })
	cancel()
	within(t, "the handler ends", done)
	until(t, "the slot is free", func() bool { return len(w.api.limits.Logs) == 0 })
}

func TestLogsAreBounded(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs.text = "x"
	w.api.limits.Logs = limits.NewSlots(0)
	wantError(t, w.call("GET", "/v1/runs/"+run+"/logs", nil), 503, api.CodeBusy)
}

func TestLogFallsBackToTheTail(t *testing.T) {
	w, run := withRun(t, 1) // this node has lost the file
	wantError(t, w.call("GET", "/v1/runs/"+run+"/logs", nil), 503, api.CodeUnreachable, "node n1")
	w.ended(run)
	wantLog(t, w.call("GET", "/v1/runs/"+run+"/logs", nil), logs.LogSourceTail, "the end\n")
	wantLog(t, w.call("GET", "/v1/runs/"+run+"/logs?tail=4", nil), logs.LogSourceTail, "end\n")
}

func TestLogOfANodeThatIsDown(t *testing.T) {
	w, run := withRun(t, 2)
	w.ended(run)
	w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: "id-2", Status: model.NodeDown, By: "test"})
	wantLog(t, w.call("GET", "/v1/runs/"+run+"/logs", nil), logs.LogSourceTail, "the end\n")
}

// forwarder is the real thing, as the node wires it.
func (w *world) forwarder() {
	f := transport.NewForwarder(transport.ForwarderConfig{
		Resolve: Target, OnError: ForwardError, Wait: 50 * time.Millisecond, Logger: w.api.cfg.Logger,
	})
	w.t.Cleanup(f.Close)
	w.api.cfg.ForwardNode = f
	w.api.rewire()
}

func TestLogOfAnotherNode(t *testing.T) {
	w, run := withRun(t, 2)
	w.ended(run)
	w.forwarder()

	// The node that holds the log knows nothing of the run.
	holder := newWorld(t)
	holder.api.cfg.NodeID, holder.api.cfg.NodeName = "id-2", "n2"
	holder.api.rewire()
	server := httptest.NewServer(holder.api)
	addr := server.Listener.Addr().String()
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{
		ID: "id-2", Name: "n2", Incarnation: 2, HTTPAddr: addr, Capacity: 100,
	}})
	path := "/v1/runs/" + run + "/logs?stream=stdout&tail=100"

	wantLog(t, w.call("GET", path, nil), logs.LogSourceTail, "the end\n") // it has lost the file
	holder.logs.text = "all of it\n"
	rec := w.call("GET", path, nil)
	wantLog(t, rec, logs.LogSourceNode, "all of it\n")
	if got := rec.Header().Values(transport.NodeHeader); cmp.Diff([]string{"n2"}, got) != "" {
		t.Errorf("answered by %v", got)
	}
	want := &logOpen{model.AttemptRef{RunID: run, Task: "main", Attempt: 1}, logs.StreamStdout, false, 100}
	if diff := cmp.Diff(want, holder.logs.opened.Load()); diff != "" {
		t.Error(diff)
	}
	server.Close()
	wantLog(t, w.call("GET", path, nil), logs.LogSourceTail, "the end\n")
}

// A log is followed through two nodes as it grows.
func TestFollowThroughAnotherNode(t *testing.T) {
	w, run := withRun(t, 2)
	w.forwarder()
	holder := newWorld(t)
	holder.logs = fakeLogs{text: "one\n", more: make(chan string)}
	there := httptest.NewServer(holder.api)
	defer there.Close()
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{
		ID: "id-2", Name: "n2", Incarnation: 2, HTTPAddr: there.Listener.Addr().String(), Capacity: 100,
	}})
	here := httptest.NewServer(w.api)
	defer here.Close()
	resp := open(t, here, "/v1/runs/"+run+"/logs?follow=true")
	lines := bufio.NewReader(resp.Body)
	for i, want := range []string{"one\n", "two\n"} {
		if i > 0 {
			holder.logs.more <- want
		}
		if got, err := lines.ReadString('\n'); err != nil || got != want {
			t.Fatalf("line %q, %v; want %q", got, err, want)
		}
	}
	close(holder.logs.more)
	if rest, err := io.ReadAll(lines); err != nil || len(rest) != 0 {
		t.Errorf("after the end: %q, %v", rest, err)
	}
}

// open makes a GET over a connection of its own.
func open(t *testing.T, s *httptest.Server, path string, header ...string) *http.Response {
	t.Helper()
	r := request(t, "GET", s.URL+path, nil, header...).WithContext(t.Context())
	r.RequestURI = ""
	tr := &http.Transport{DialContext: (&net.Dialer{Timeout: testTimeout}).DialContext, DisableKeepAlives: true}
	resp, err := (&http.Client{Transport: tr}).Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { resp.Body.Close(); tr.CloseIdleConnections() })
	return resp
}

func TestHeldLogPathIsChecked(t *testing.T) {
	w := newWorld(t)
	w.logs.text = "x"
	for _, path := range []string{"..%2F..%2Fetc/t/0/1", "R/..%2Fx/0/1", "R/t/-1/1", "R/t/0/99999999999"} {
		wantError(t, w.call("GET", "/v1/internal/logs/"+path, nil), 400, api.CodeBadRequest)
	}
	if w.logs.opened.Load() != nil {
		t.Error("a log was opened")
	}
}

// brokenLog fails after its first piece.
type brokenLog struct{ fakeLogs }

func (*brokenLog) Chunks(model.AttemptRef, []StreamStart, bool) (ChunkCopier, error) {
	return func(_ context.Context, send func(api.LogChunk) error) error {
		return errors.Join(send(api.LogChunk{Stream: "stdout", Data: []byte("half")}), model.ErrNotFound)
	}, nil
}

func TestBrokenLogIsCutOff(t *testing.T) {
	w, run := withRun(t, 1)
	w.api.cfg.Logs = &brokenLog{}
	w.api.rewire()
	server := httptest.NewServer(w.api)
	defer server.Close()
	resp := open(t, server, "/v1/runs/"+run+"/logs")
	if body, err := io.ReadAll(resp.Body); err == nil {
		t.Errorf("half a log looks like a whole one: %q", body)
	}
}

// TestChunksSayWhereStreamsBegin, before there is any output, so that a client can go on
// from there.
func TestChunksSayWhereStreamsBegin(t *testing.T) {
	w, run := withRun(t, 1)
	w.api.cfg.Logs = &chunkLogs{}
	w.api.rewire()
	for query, want := range map[string]string{
		"":                 "stdout 0 stderr 7 text",
		"?tail=3":          "stdout 0 stderr 9 xt",
		"?tail=0":          "stdout 0 stderr 12",
		"?stream=stderr":   "stderr 7 text",
		"?stderr_offset=8": "stdout 0 stderr 8 ext",
	} {
		rec := w.call("GET", "/v1/runs/"+run+"/logs"+query, nil, "Accept", api.ChunkType)
		var got []string
		for lines := json.NewDecoder(rec.Body); ; {
			var c api.LogChunk
			if err := lines.Decode(&c); err == io.EOF {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			if len(c.Data) == 0 {
				got = append(got, c.Stream, strconv.FormatInt(c.Offset, 10))
			} else {
				got = append(got, strings.TrimSpace(string(c.Data)))
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: %q, want %q", query, got, want)
		}
	}
}

// shortLogs are those of an attempt that runs and finds no room.
type shortLogs struct{ fakeLogs }

func (*shortLogs) MissingOutputReason(context.Context, model.AttemptRef) string { return "disk full" }

// TestLogOfARunThatFindsNoRoom says why some is missing before the end is known.
func TestLogOfARunThatFindsNoRoom(t *testing.T) {
	w, run := withRun(t, 1)
	w.api.cfg.Logs = &shortLogs{fakeLogs{text: "x"}}
	w.api.rewire()
	rec := w.call("GET", "/v1/runs/"+run+"/logs", nil)
	wantLog(t, rec, logs.LogSourceNode, "x")
	if why := rec.Header().Get(api.HeaderLogMissing); why != "its node could not store all of it: disk full" {
		t.Errorf("missing because of %q", why)
	}
}

// TestLogThatCouldNotBeStored: an answer that is not the whole output names the reason,
// whether it comes from what the node did store or from the end that the cluster keeps.
func TestLogThatCouldNotBeStored(t *testing.T) {
	for name, c := range map[string]struct {
		source logs.Output
		output string
		header string
		body   string
	}{
		"a part":                      {&chunkLogs{}, "x", "", `"data":"","missing":"its node could not store all of it: disk full"}`},
		"nothing":                     {&fakeLogs{}, strings.Repeat("x", model.MaxTail), "its node could not store all of it: disk full", "xxx"},
		"nothing, and the end is all": {&fakeLogs{}, "x", "", "x"},
	} {
		t.Run(name, func(t *testing.T) {
			w, run := withRun(t, 1)
			w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
			w.api.cfg.Logs = c.source
			w.api.rewire()
			w.report(run, fsm.AttemptReport{
				Kind: fsm.ReportEnded, StartedAt: start, EndedAt: start + 1, Tail: []byte(c.output),
				ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded, OutputError: "disk full"},
			})
			here := httptest.NewServer(w.api)
			defer here.Close()
			resp := open(t, here, "/v1/runs/"+run+"/logs", "Accept", api.ChunkType)
			body, err := io.ReadAll(resp.Body)
			if err != nil || !strings.HasSuffix(strings.TrimSpace(string(body)), c.body) || resp.Header.Get(api.HeaderLogMissing) != c.header {
				t.Errorf("missing %q, %v: %.300s", resp.Header.Get(api.HeaderLogMissing), err, body)
			}
		})
	}
}

func TestRestartedNodeDoesNotEndAFollowedLog(t *testing.T) {
	w := newWorld(t)
	w.logs = fakeLogs{text: "so far\n", more: make(chan string)}
	close(w.logs.more)
	w.replaying.Store(true)
	const path = "/v1/internal/logs/R/t/0/1"
	wantError(t, w.call("GET", path+"?follow", nil), 503, api.CodeNoLeader)
	wantLog(t, w.call("GET", path, nil), logs.LogSourceNode, "so far\n")
}

func TestOutputThatHasEndedIsNotFollowed(t *testing.T) {
	w, run := withRun(t, 1)
	w.logs = fakeLogs{text: "all of it\n", more: make(chan string)}
	close(w.logs.more)
	w.ended(run)
	w.api.cfg.Clock = func() model.Time { return start.Add(model.Day) }
	w.api.rewire()
	wantLog(t, w.call("GET", "/v1/runs/"+run+"/logs?follow", nil), logs.LogSourceNode, "all of it\n")
	if w.logs.opened.Load().Follow {
		t.Error("the node was asked to follow the output")
	}
}

// lateLogs has no output when it is first asked.
type lateLogs struct {
	fakeLogs
	asked atomic.Bool
}

func (l *lateLogs) Chunks(ref model.AttemptRef, from []StreamStart, follow bool) (ChunkCopier, error) {
	if !l.asked.Swap(true) {
		return nil, model.ErrNotFound
	}
	return l.fakeLogs.Chunks(ref, from, follow)
}

func TestNodeIsAskedAgainIfTheAttemptEndsMeanwhile(t *testing.T) {
	w, run := withRun(t, 1)
	w.api.cfg.Logs = &lateLogs{fakeLogs: fakeLogs{text: "all of it\n"}}
	w.api.rewire()
	done := w.background("GET", "/v1/runs/"+run+"/logs")
	w.blocked(1)
	w.ended(run)
	wantLog(t, within(t, "the log", done), logs.LogSourceNode, "all of it\n")
}
