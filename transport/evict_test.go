package transport

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"time"
)

// crowdedServer has room for four connections. A request is authenticated if it has a token, and one for /wait stays in
// progress until the test ends.
type crowdedServer struct {
	t    *testing.T
	addr string
}

func newCrowdedServer(t *testing.T) *crowdedServer {
	done := make(chan struct{})
	server := NewHTTPServer(HTTPConfig{Logger: slog.New(slog.DiscardHandler), MaxConns: 4, MaxConnsPerHost: 2, ReadHeaderTimeout: time.Minute,
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			MarkRequest(r, r.FormValue("token") != "")
			if r.URL.Path == "/wait" {
				w.(http.Flusher).Flush()
				<-done
			}
		})})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server.Start(listener)
	t.Cleanup(func() {
		close(done)
		_ = server.Shutdown(context.Background())
	})
	return &crowdedServer{t, listener.Addr().String()}
}

func (s *crowdedServer) dial(host string) net.Conn {
	s.t.Helper()
	conn, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(host)}}).DialContext(s.t.Context(), "tcp", s.addr)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(30 * time.Second))
	return conn
}

// status sends a request on a connection, and returns 0 if the connection is closed.
func status(conn net.Conn, path string) int {
	fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: x\r\n\r\n", path)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil) //nolint:bodyclose // the connection is closed
	if err != nil {
		return 0
	}
	return response.StatusCode
}

func TestIdleConnectionsMakeRoom(t *testing.T) {
	for name, occupy := range map[string]func(net.Conn){
		"silent":            func(net.Conn) {},
		"half a request":    func(c net.Conn) { _, _ = io.WriteString(c, "GET / HT") },
		"idle":              func(c net.Conn) { status(c, "/") },
		"anonymous request": func(c net.Conn) { status(c, "/wait") },
	} {
		t.Run(name, func(t *testing.T) {
			s := newCrowdedServer(t)
			regular := s.dial("127.0.0.4")
			status(regular, "/?token=1")
			for range 4 {
				occupy(s.dial("127.0.0.2"))
				occupy(s.dial("127.0.0.3"))
			}
			for _, host := range []string{"127.0.0.2", "127.0.0.5"} {
				if got := status(s.dial(host), "/?token=1"); got != http.StatusOK {
					t.Errorf("a new connection from %s got %d", host, got)
				}
			}
			if got := status(regular, "/?token=1"); got != http.StatusOK {
				t.Errorf("the connection that had authenticated got %d", got)
			}
		})
	}
}

func TestAuthenticatedRequestsAreNotInterrupted(t *testing.T) {
	s := newCrowdedServer(t)
	for _, host := range []string{"127.0.0.2", "127.0.0.2", "127.0.0.3", "127.0.0.3"} {
		status(s.dial(host), "/wait?token=1")
	}
	if got := status(s.dial("127.0.0.4"), "/"); got != http.StatusServiceUnavailable {
		t.Errorf("a fifth connection got %d", got)
	}
}
