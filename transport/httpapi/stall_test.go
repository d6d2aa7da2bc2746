package httpapi

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
)

// TestIdleConnectionTakesABody: what bounds an answer does not bound the next request of
// the connection, whose client waits for an interim answer before it sends the body.
func TestIdleConnectionTakesABody(t *testing.T) {
	w := newWorld(t)
	w.api.limits.Stall = 100 * time.Millisecond
	server := httptest.NewServer(w.api)
	defer server.Close()
	conn, err := net.Dial("tcp", server.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(testTimeout)); err != nil {
		t.Fatal(err)
	}
	answers := bufio.NewReader(conn)
	status := func() int {
		t.Helper()
		resp, err := http.ReadResponse(answers, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if _, err := io.Copy(io.Discard, resp.Body); err != nil {
			t.Fatal(err)
		}
		return resp.StatusCode
	}
	fmt.Fprint(conn, "GET /v1/version HTTP/1.1\r\nHost: a\r\n\r\n")
	if got := status(); got != http.StatusOK {
		t.Fatalf("version: %d", got)
	}
	quiet := time.Now()
	until(t, "a long silence", func() bool { return time.Since(quiet) > 3*w.api.limits.Stall })
	const body = `{"jobs":[]}`
	fmt.Fprintf(conn, "PUT /v1/jobs HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"+
		"Expect: 100-continue\r\nContent-Length: %d\r\n\r\n", len(body))
	if got := status(); got != http.StatusContinue {
		t.Fatalf("before the body: %d", got)
	}
	fmt.Fprint(conn, body)
	if got := status(); got != http.StatusBadRequest { // it has no job
		t.Errorf("after the body: %d", got)
	}
}

// TestLogAfterALongSilence: a job that says nothing for longer than a client may read
// nothing, and then much, is heard to its end.
func TestLogAfterALongSilence(t *testing.T) {
	w, run := withRun(t, 1)
	w.api.limits.Stall = 100 * time.Millisecond
	w.logs = fakeLogs{text: "first\n", more: make(chan string)}
	server := httptest.NewServer(w.api)
	defer server.Close()
	resp := open(t, server, "/v1/runs/"+run+"/logs?follow")
	lines := bufio.NewReader(resp.Body)
	if line, err := lines.ReadString('\n'); line != "first\n" {
		t.Fatalf("%q, %v", line, err)
	}
	much := strings.Repeat("0123456789abcde\n", 1500) // 24 KB
	for range 2 {
		quiet := time.Now()
		until(t, "a long silence", func() bool { return time.Since(quiet) > 3*w.api.limits.Stall })
		select {
		case w.logs.more <- much:
		case <-time.After(testTimeout):
			t.Fatal("nobody reads the log any more")
		}
	}
	quiet := time.Now()
	until(t, "a long silence", func() bool { return time.Since(quiet) > 3*w.api.limits.Stall })
	close(w.logs.more)
	if rest, err := io.ReadAll(lines); err != nil || string(rest) != much+much {
		t.Errorf("%d bytes, %v; want %d", len(rest), err, 2*len(much))
	}
}

// TestStalledClientsAreLetGo: a client that reads nothing holds its answer for a while
// only, whatever it has asked for.
func TestStalledClientsAreLetGo(t *testing.T) {
	w, run := withRun(t, 1)
	w.api.limits.Stall = 100 * time.Millisecond
	w.logs.text = strings.Repeat("x", 32<<20) // more than sockets hold
	ended := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		defer close(ended)
		w.api.ServeHTTP(rw, r)
	}))
	defer server.Close()
	conn, err := net.Dial("tcp", server.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	fmt.Fprintf(conn, "GET /v1/runs/%s/logs HTTP/1.1\r\nHost: a\r\n\r\n", run)
	within(t, "the end of the answer", ended)
	if text, err := io.ReadAll(conn); err == nil && strings.HasSuffix(string(text), "\r\n0\r\n\r\n") {
		t.Errorf("%d bytes look like a whole answer", len(text))
	}
}

// TestLargePagesWaitForTheirTurn, and hold up nothing else.
func TestLargePagesWaitForTheirTurn(t *testing.T) {
	w := newWorld(t)
	w.putJob(spec("a"), 0)
	w.api.limits.Large = limits.NewSlots(1)
	w.api.limits.Large <- struct{}{}
	large := w.background("GET", "/v1/jobs?per_page=10000")
	for _, path := range []string{"/v1/jobs", "/v1/jobs?per_page=100", "/v1/jobs/a"} {
		if rec := w.call("GET", path, nil); rec.Code != http.StatusOK {
			t.Errorf("%s: %d", path, rec.Code)
		}
	}
	select {
	case rec := <-large:
		t.Fatalf("answered out of turn: %d", rec.Code)
	default:
	}
	<-w.api.limits.Large
	if rec := within(t, "the large page", large); rec.Code != http.StatusOK || len(w.api.limits.Large) != 0 {
		t.Errorf("%d, %d turns are taken", rec.Code, len(w.api.limits.Large))
	}
}

// TestStopCutsStreams: a node that stops ends what it streams, and no client takes
// that for the end of the log.
func TestStopCutsStreams(t *testing.T) {
	for _, path := range []string{"/logs?follow", "/v1/events"} {
		t.Run(path, func(t *testing.T) {
			w, run := withRun(t, 1)
			w.logs = fakeLogs{text: "first\n", more: make(chan string)}
			if path != "/v1/events" {
				path = "/v1/runs/" + run + path
			}
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			server := transport.NewHTTPServer(transport.HTTPConfig{Handler: w.api, Logger: slog.New(slog.DiscardHandler)})
			server.Start(l)
			resp, err := http.Get("http://" + l.Addr().String() + path)
			if err != nil {
				t.Fatal(err)
			}
			defer resp.Body.Close()
			first := make([]byte, 1)
			if _, err := resp.Body.Read(first); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
			defer cancel()
			if err := server.Shutdown(ctx); err != nil {
				t.Error(err)
			}
			if rest, err := io.ReadAll(resp.Body); err == nil {
				t.Errorf("a cut answer looks whole: %q", rest)
			}
		})
	}
}

// chunkLogs is a fakeLogs that knows offsets: of stderr it has text, from byte 7 on.
type chunkLogs struct {
	fakeLogs
	from []StreamStart
}

func (c *chunkLogs) Chunks(_ model.AttemptRef, from []StreamStart, _ bool) (ChunkCopier, error) {
	c.from = from
	return func(_ context.Context, send func(api.LogChunk) error) error {
		const first, text = 7, "text\n"
		for _, s := range from {
			if s.Stream != logs.StreamStderr {
				continue
			}
			skip := max(0, s.Offset-first)
			if s.Offset < 0 && s.Tail >= 0 {
				skip = max(0, int64(len(text))-s.Tail)
			}
			if skip < int64(len(text)) {
				return send(api.LogChunk{Stream: s.Stream, Offset: first + skip, Data: []byte(text[skip:])})
			}
		}
		return nil
	}, nil
}

// TestLogInChunks: who asks for chunks gets them, from where they want, through another
// node too.
func TestLogInChunks(t *testing.T) {
	w, run := withRun(t, 2)
	w.forwarder()
	holder := newWorld(t)
	source := &chunkLogs{}
	holder.api.cfg.Logs = source
	holder.api.rewire()
	there := httptest.NewServer(holder.api)
	defer there.Close()
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{
		ID: "id-2", Name: "n2", Incarnation: 2, HTTPAddr: there.Listener.Addr().String(), Capacity: 100,
	}})
	here := httptest.NewServer(w.api)
	defer here.Close()
	resp := open(t, here, "/v1/runs/"+run+"/logs?stderr_offset=7&tail=3", "Accept", api.ChunkType)
	body, err := io.ReadAll(resp.Body)
	const want = `{"stream":"stdout","offset":0,"data":""}` + "\n" + `{"stream":"stderr","offset":7,"data":""}` + "\n" +
		`{"stream":"stderr","offset":7,"data":"dGV4dAo="}` + "\n"
	if err != nil || string(body) != want || resp.Header.Get("Content-Type") != api.ChunkType {
		t.Errorf("%s: %s, %v", resp.Header.Get("Content-Type"), body, err)
	}
	if got := fmt.Sprint(source.from); got != "[{stdout 0 3} {stderr 7 3}]" {
		t.Errorf("asked for %s", got)
	}
}
