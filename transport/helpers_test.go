package transport

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const testTimeout = 10 * time.Second

func testLogger() *slog.Logger { return slog.New(slog.NewTextHandler(io.Discard, nil)) }

func listen(t *testing.T) net.Listener {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	return ln
}

// serveHTTP starts a server and returns it with its address.
func serveHTTP(t *testing.T, cfg HTTPConfig) (*HTTPServer, string) {
	t.Helper()
	return serveHTTPOn(t, listen(t), cfg)
}

func serveHTTPOn(t *testing.T, ln net.Listener, cfg HTTPConfig) (*HTTPServer, string) {
	t.Helper()
	if cfg.Logger == nil {
		cfg.Logger = testLogger()
	}
	s := NewHTTPServer(cfg)
	s.Start(ln)
	t.Cleanup(func() { shutdown(t, s) })
	return s, ln.Addr().String()
}

func shutdown(t *testing.T, s *HTTPServer) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	if err := s.Shutdown(ctx); err != nil {
		t.Errorf("shutdown: %v", err)
	}
}

// receive waits for a value of c.
func receive[T any](t *testing.T, what string, c <-chan T) T {
	t.Helper()
	select {
	case v, ok := <-c:
		if !ok {
			t.Fatalf("%s: channel is closed", what)
		}
		return v
	case <-time.After(testTimeout):
		t.Fatalf("%s: nothing came", what)
		panic("unreachable")
	}
}

// closes waits until c is closed.
func closes[T any](t *testing.T, what string, c <-chan T) {
	t.Helper()
	deadline := time.After(testTimeout)
	for {
		select {
		case _, ok := <-c:
			if !ok {
				return
			}
		case <-deadline:
			t.Fatalf("%s: never closed", what)
		}
	}
}

// newRing returns the keys of a new cluster.
func newRing(t *testing.T) *clusterkey.Ring {
	t.Helper()
	ring, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	return ring
}

// securedLink returns the link of a node that takes nothing but TLS.
func securedLink(ring *clusterkey.Ring) *Link {
	l := NewLink(ring, nil)
	l.Secure()
	l.RefusePlain()
	return l
}

// logBuffer collects log lines of several goroutines.
type logBuffer struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (b *logBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.Write(p)
}

func (b *logBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.String()
}

// plainClient makes a connection for every request.
func plainClient(t *testing.T) *http.Client {
	t.Helper()
	tr := &http.Transport{DisableKeepAlives: true}
	t.Cleanup(tr.CloseIdleConnections)
	return &http.Client{Transport: tr, Timeout: testTimeout}
}
