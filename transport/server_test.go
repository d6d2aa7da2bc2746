package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"
)

func slogTo(w io.Writer) *slog.Logger { return slog.New(slog.NewTextHandler(w, nil)) }

func get(t *testing.T, url string) (int, string) {
	t.Helper()
	resp, err := plainClient(t).Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, string(b)
}

func TestServerServesAndStops(t *testing.T) {
	s, addr := serveHTTP(t, HTTPConfig{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.WriteString(w, "ok")
	})})
	if code, body := get(t, "http://"+addr); code != 200 || body != "ok" {
		t.Errorf("%d %q", code, body)
	}
	shutdown(t, s)
	if c, err := net.Dial("tcp", addr); err == nil {
		c.Close()
		t.Error("still listening")
	}
	if len(s.Err()) != 0 {
		t.Errorf("shutdown counts as a failure: %v", <-s.Err())
	}
}

func TestServerNeverStarted(t *testing.T) {
	shutdown(t, NewHTTPServer(HTTPConfig{Handler: http.NotFoundHandler(), Logger: testLogger()}))
}

func TestServerReportsLostListener(t *testing.T) {
	ln := listen(t)
	s := NewHTTPServer(HTTPConfig{Handler: http.NotFoundHandler(), Logger: testLogger()})
	s.Start(ln)
	ln.Close()
	if err := receive(t, "error", s.Err()); !errors.Is(err, net.ErrClosed) {
		t.Errorf("got %v", err)
	}
	shutdown(t, s)
}

func TestServerBoundsBodies(t *testing.T) {
	t.Parallel()
	_, addr := serveHTTP(t, HTTPConfig{MaxBodyBytes: 10, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, err := io.ReadAll(r.Body)
		var tooBig *http.MaxBytesError
		if errors.As(err, &tooBig) {
			w.WriteHeader(http.StatusRequestEntityTooLarge)
		}
	})})
	for size, want := range map[int]int{10: 200, 11: 413} {
		resp, err := plainClient(t).Post("http://"+addr, "text/plain", strings.NewReader(strings.Repeat("x", size)))
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("%d bytes: status %d", size, resp.StatusCode)
		}
	}
}

func TestServerRefusesConnectionsOverTheLimit(t *testing.T) {
	hold := make(chan struct{})
	entered := make(chan struct{}, 2)
	_, addr := serveHTTP(t, HTTPConfig{MaxConns: 2, MaxConnsPerHost: 2, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		entered <- struct{}{}
		<-hold
	})})
	done := make(chan int, 2)
	client := plainClient(t)
	for range 2 {
		go func() {
			resp, err := client.Get("http://" + addr)
			if err != nil {
				done <- 0
				return
			}
			resp.Body.Close()
			done <- resp.StatusCode
		}()
		receive(t, "request", entered)
	}
	code, body := get(t, "http://"+addr)
	if code != 503 || !strings.Contains(body, "too_many_connections") {
		t.Errorf("%d %q", code, body)
	}
	close(hold)
	for range 2 {
		if code := receive(t, "answer", done); code != 200 {
			t.Errorf("admitted request got %d", code)
		}
	}
}

func TestConnSetIsFairBetweenHosts(t *testing.T) {
	set := newConnSet(connLimit{4, 2}, connLimit{}, nil)
	conn := func(host string) net.Conn { return fakeConn{addr: host + ":1", id: new(int)} }
	a1, a2 := conn("10.0.0.1"), conn("10.0.0.1")
	if !set.add(a1) || !set.add(a2) || set.add(conn("10.0.0.1")) {
		t.Error("one host may take two")
	}
	if !set.add(conn("10.0.0.2")) {
		t.Error("another host found no room")
	}
	set.remove(a1)
	set.remove(a1)
	if !set.add(conn("10.0.0.1")) || set.add(conn("10.0.0.1")) {
		t.Error("a closed connection was not counted off exactly once")
	}
}

func TestConnSetKeepsRoomForMembers(t *testing.T) {
	set := newConnSet(connLimit{2, 2}, connLimit{3, 2}, func(host string) bool { return host >= "10.0.0.8" })
	conn := func(host string) net.Conn { return fakeConn{addr: host + ":1", id: new(int)} }
	for i := range 3 {
		if got, want := set.add(conn("10.0.0.1")), i < 2; got != want {
			t.Errorf("connection %d of a stranger: %v", i+1, got)
		}
	}
	for i := range 3 {
		if got, want := set.add(conn("10.0.0.9")), i < 2; got != want {
			t.Errorf("connection %d of a member: %v", i+1, got)
		}
	}
	if !set.add(conn("10.0.0.8")) {
		t.Error("one member keeps another out")
	}
}

// fill makes silent connections from a host until a server has taken as many as it does, and keeps them
// to the end of the test.
func fill(t *testing.T, set *connSet, from, addr string, taken int) {
	t.Helper()
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	before := set.len()
	for range 2 * taken {
		c, err := dialer.DialContext(t.Context(), "tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
	}
	awaitConns(t, set, before+taken)
}

// awaitConns waits until a server has that many connections.
func awaitConns(t *testing.T, set *connSet, want int) {
	t.Helper()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	deadline := time.After(testTimeout)
	for set.len() != want {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("%d connections are open, want %d", set.len(), want)
		}
	}
}

// TestOneMachineOfTheClusterLeavesRoom: any program on it counts as its node.
func TestOneMachineOfTheClusterLeavesRoom(t *testing.T) {
	ring := newRing(t)
	server, addr := serveHTTP(t, HTTPConfig{
		Link: securedLink(ring), Handler: sayWho, MaxConns: 8, Member: func(string) bool { return true },
	})
	fill(t, server.set, "127.0.0.2", addr, 6)
	node := NewCaller(CallerConfig{Link: securedLink(ring)})
	defer node.Close()
	var who string
	if err := node.Call(t.Context(), addr, http.MethodGet, "/", nil, &who); err != nil || who != "node" {
		t.Errorf("another node gets %q, %v", who, err)
	}
}

func TestNodesNeedLessThanTheirPlaces(t *testing.T) {
	const needs = defaultConnsPerHost + 2*forwardConns + 1
	if places := memberLimit(defaultHTTPConns); places.perHost < needs*5/4 || places.all < 2*places.perHost {
		t.Errorf("a host may make %d of %d connections, and a node up to %d", places.perHost, places.all, needs)
	}
}

type fakeConn struct {
	net.Conn
	addr string
	id   *int
}

func (c fakeConn) RemoteAddr() net.Addr { return fakeAddr(c.addr) }

type fakeAddr string

func (fakeAddr) Network() string  { return "tcp" }
func (a fakeAddr) String() string { return string(a) }

func TestShutdownEndsStreamsThatWatchClosing(t *testing.T) {
	entered := make(chan struct{})
	s, addr := serveHTTP(t, HTTPConfig{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		close(entered)
		<-Closing(r.Context())
		io.WriteString(w, "bye")
	})})
	answer := make(chan string, 1)
	go func() {
		_, body := get(t, "http://"+addr)
		answer <- body
	}()
	closes(t, "request", entered)
	shutdown(t, s)
	if got := receive(t, "answer", answer); got != "bye" {
		t.Errorf("got %q", got)
	}
}

// Clients open spare connections, which net/http takes for requests to come.
func TestShutdownWaitsForNoSpareConnection(t *testing.T) {
	t.Parallel()
	ring := newRing(t)
	s, addr := serveHTTP(t, HTTPConfig{Handler: http.NotFoundHandler(), Link: securedLink(ring)})
	spare, err := tls.Dial("tcp", addr, &tls.Config{InsecureSkipVerify: true})
	if err != nil {
		t.Fatal(err)
	}
	defer spare.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second) // what an agent gives it
	defer cancel()
	if err := s.Shutdown(ctx); err != nil {
		t.Errorf("shutdown: %v", err)
	}
}

func TestShutdownCutsOffStubbornHandlers(t *testing.T) {
	entered := make(chan struct{})
	s, addr := serveHTTP(t, HTTPConfig{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		close(entered)
		<-r.Context().Done()
	})})
	failed := make(chan error, 1)
	client := plainClient(t)
	go func() {
		resp, err := client.Get("http://" + addr)
		if err == nil {
			resp.Body.Close()
		}
		failed <- err
	}()
	closes(t, "request", entered)
	// Let the client finish directly after the handler is cancelled, before Shutdown does anything else.
	cancelHandlers := s.cancel
	s.cancel = func() {
		cancelHandlers()
		failed <- receive(t, "end of the request", failed)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Shutdown(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("shutdown: %v", err)
	}
	if err := receive(t, "end of the request", failed); err == nil {
		t.Error("request was answered")
	}
	s.stopErr = nil // for the cleanup
}

// A request that does not go on is cut off, and one whose answer takes its time is not.
func TestReadTimeoutIsForTheRequestAlone(t *testing.T) {
	t.Parallel()
	const limit = 200 * time.Millisecond
	_, addr := serveHTTP(t, HTTPConfig{ReadTimeout: limit, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, err := io.ReadAll(r.Body); err != nil {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		select {
		case <-time.After(4 * limit):
			io.WriteString(w, "answered")
		case <-r.Context().Done():
		}
	})})
	answer := make(chan string, 1)
	go func() {
		_, body := get(t, "http://"+addr)
		answer <- body
	}()
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, "PUT / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf"); err != nil {
		t.Fatal(err)
	}
	if got := ended(t, conn); !strings.Contains(string(got), "400") {
		t.Errorf("a request that stalls got %q", got)
	}
	if got := receive(t, "a slow answer", answer); got != "answered" {
		t.Errorf("got %q", got)
	}
}
