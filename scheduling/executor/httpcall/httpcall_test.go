package httpcall

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// serve returns a server and a client, both gone at the end of the test.
func serve(t *testing.T, h http.HandlerFunc) (*httptest.Server, *Client) {
	t.Helper()
	s := httptest.NewServer(h)
	c := New()
	t.Cleanup(func() {
		s.CloseClientConnections()
		s.Close()
	})
	return s, c
}

func TestOutcomes(t *testing.T) {
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		var status int
		if _, err := fmt.Sscanf(r.URL.Path, "/%d", &status); err != nil {
			status = 400
		}
		w.WriteHeader(status)
		fmt.Fprintf(w, "answer %d", status)
	})
	tests := []struct {
		path     string
		expected []string
		outcome  Outcome
		text     string
	}{
		{"/200", nil, Succeeded, ""},
		{"/204", nil, Succeeded, ""},
		{"/503", nil, Failed, "HTTP 503 from " + s.URL + "/503: expected 2xx"},
		{"/404", []string{"200", "404"}, Succeeded, ""},
		{"/405", []string{"200", "404"}, Failed, "HTTP 405 from " + s.URL + "/405: expected 200, 404"},
		{"/418", []string{"400-420"}, Succeeded, ""},
		{"/421", []string{"400-420"}, Failed, "HTTP 421 from " + s.URL + "/421: expected 400-420"},
		{"/304", []string{"3xx"}, Succeeded, ""},
	}
	for _, tt := range tests {
		t.Run(tt.path, func(t *testing.T) {
			r := c.Do(t.Context(), Call{URL: s.URL + tt.path, ExpectedStatus: tt.expected})
			if r.Outcome != tt.outcome || r.Error != tt.text || fmt.Sprintf("/%d", r.Status) != tt.path {
				t.Errorf("result %+v, want %+v", r, tt)
			}
		})
	}
}

func TestExpectedBody(t *testing.T) {
	body := "first " + strings.Repeat("é", MaxBody) + " last"
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/broken":
			w.Header().Set("Content-Length", fmt.Sprint(len(body)+1))
		case "/missing":
			w.WriteHeader(http.StatusNotFound)
		}
		fmt.Fprint(w, body)
	})
	const mismatch = "HTTP 200 from hidden: the response does not match expected_body"
	for _, tt := range []struct{ path, pattern, want string }{
		{"/", "first", ""}, {"/", "^first é+ last$", ""}, {"/", "^last", mismatch},
		{"/missing", "other", "expected 2xx"}, {"/broken", "first", "broke off"}, {"/broken", "last$", "broke off"}, {"/broken", "other", "broke off"},
	} {
		var output strings.Builder
		r := c.Do(t.Context(), Call{URL: s.URL + tt.path, ShownURL: "hidden", ExpectedBody: tt.pattern, Output: func(p []byte) { output.Write(p) }})
		if (r.Outcome == Succeeded) != (tt.want == "") || !strings.Contains(r.Error, tt.want) || r.BodyMismatch != (tt.want == mismatch) {
			t.Errorf("%+v: %s with %q", tt, r.Outcome, r.Error)
		}
		if output.String() != body || r.BodyBytes != int64(len(body)) {
			t.Errorf("%+v: %d bytes were passed on, and %d counted", tt, output.Len(), r.BodyBytes)
		}
	}
}

func TestRequestAsGiven(t *testing.T) {
	got := make(chan string, 1)
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		got <- fmt.Sprintf("%s %s %s %s %s %v", r.Method, r.Host, r.Header.Get("X-Fence"), r.Header.Get("Content-Type"), body, err)
		http.SetCookie(w, &http.Cookie{Name: "a", Value: "b"})
	})
	call := Call{
		Method: "put", URL: s.URL, Body: []byte("payload"),
		Headers: map[string]string{"X-Fence": "7", "Content-Type": "text/plain", "Host": "job.example"},
	}
	for range 2 {
		if r := c.Do(t.Context(), call); r.Outcome != Succeeded {
			t.Fatalf("result %+v", r)
		}
		if diff := cmp.Diff("PUT job.example 7 text/plain payload <nil>", <-got); diff != "" {
			t.Error(diff)
		}
	}
}

// A proxy of the environment is not for jobs, and a cookie not for the next one.
func TestNoProxyNoCookies(t *testing.T) {
	t.Setenv("HTTP_PROXY", "http://127.0.0.1:1")
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if len(r.Cookies()) > 0 {
			w.WriteHeader(http.StatusTeapot)
		}
		http.SetCookie(w, &http.Cookie{Name: "a", Value: "b"})
	})
	for range 2 {
		if r := c.Do(t.Context(), Call{URL: s.URL}); r.Outcome != Succeeded {
			t.Errorf("result %+v", r)
		}
	}
	if c.transport.Proxy != nil { // net/http never uses a proxy for loopback addresses
		t.Error("the client would use a proxy")
	}
}

func TestBodyIsBounded(t *testing.T) {
	for size, want := range map[int]Result{
		0:           {Outcome: Succeeded, Status: 200},
		MaxBody:     {Outcome: Succeeded, Status: 200, BodyBytes: MaxBody},
		3 * MaxBody: {Outcome: Succeeded, Status: 200, BodyBytes: 3 * MaxBody, Cut: true},
	} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			s, c := serve(t, func(w http.ResponseWriter, _ *http.Request) {
				body := strings.Repeat("x", size)
				if len(body) > 0 {
					body = body[:len(body)-1] + "!"
				}
				_, _ = io.WriteString(w, body)
			})
			r := c.Do(t.Context(), Call{URL: s.URL})
			if len(r.Body) != min(size, MaxBody) || size > 0 && r.Body[len(r.Body)-1] != '!' {
				t.Errorf("kept %d bytes, which are not the end of the body", len(r.Body))
			}
			r.Body = nil
			if diff := cmp.Diff(want, r); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestEndlessBodyTimesOut(t *testing.T) {
	s, c := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		for {
			if _, err := w.Write(make([]byte, 32<<10)); err != nil {
				return
			}
		}
	})
	if r := c.Do(t.Context(), Call{URL: s.URL, Timeout: 100 * time.Millisecond}); r.Outcome != Timeout {
		t.Errorf("outcome %s, %d bytes, %s", r.Outcome, r.BodyBytes, r.Error)
	}
}

func TestTimeoutAndCancel(t *testing.T) {
	for name, handler := range map[string]func(http.ResponseWriter){
		"no answer":     func(http.ResponseWriter) {},
		"half a header": func(w http.ResponseWriter) { w.WriteHeader(200); _ = http.NewResponseController(w).Flush() },
	} {
		t.Run(name, func(t *testing.T) {
			arrived := make(chan struct{}, 2)
			s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
				handler(w)
				arrived <- struct{}{}
				<-r.Context().Done()
			})
			if r := c.Do(t.Context(), Call{URL: s.URL, Timeout: 50 * time.Millisecond}); r.Outcome != Timeout ||
				r.Error != "GET "+s.URL+": no complete answer within 50ms" {
				t.Errorf("timeout: %+v", r)
			}
			<-arrived
			ctx, cancel := context.WithCancel(t.Context())
			go func() {
				<-arrived
				cancel()
			}()
			if r := c.Do(ctx, Call{URL: s.URL, Timeout: time.Minute}); r.Outcome != Cancelled || !strings.Contains(r.Error, "cancelled while waiting") {
				t.Errorf("cancelled: %+v", r)
			}
			if r := c.Do(ctx, Call{URL: s.URL}); r.Outcome != Cancelled || !strings.Contains(r.Error, "before it was sent") {
				t.Errorf("cancelled before: %+v", r)
			}
		})
	}
}

func TestNoAnswer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	closed := l.Addr().String()
	l.Close()
	garbage, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			conn, err := garbage.Accept()
			if err != nil {
				return
			}
			_, _ = io.WriteString(conn, "SMTP here\r\n\r\n")
			conn.Close()
		}
	}()
	plain, c := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "100")
		_, _ = io.WriteString(w, "short")
	})
	self := httptest.NewUnstartedServer(http.NotFoundHandler())
	self.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError) // it complains about our refusal
	self.StartTLS()
	defer self.Close()
	for url, want := range map[string]string{
		"http://" + closed:                     "connection refused",
		"http://" + garbage.Addr().String():    "malformed HTTP",
		plain.URL:                              "broke off after 5 bytes (unexpected EOF)",
		self.URL:                               "certificate",
		"http://user:hunter2@" + closed + "/x": "http://user:xxxxx@" + closed + "/x: ",
	} {
		r := c.Do(t.Context(), Call{URL: url, Timeout: time.Minute})
		if r.Outcome != Failed || !strings.Contains(r.Error, want) || strings.Contains(r.Error, "hunter2") {
			t.Errorf("%s: %+v, want %q", url, r, want)
		}
	}
	garbage.Close()
	<-done
}

func TestBadCalls(t *testing.T) {
	c := New()
	good := Call{URL: "http://127.0.0.1:1"}
	if err := good.Check(); err != nil {
		t.Error(err)
	}
	for name, call := range map[string]Call{
		"no url":       {},
		"relative":     {URL: "/x"},
		"scheme":       {URL: "ftp://127.0.0.1"},
		"no host":      {URL: "http://:80"},
		"bad url":      {URL: "http://u:hunter2@h:port"},
		"method":       {URL: good.URL, Method: "GE T"},
		"header name":  {URL: good.URL, Headers: map[string]string{"a b": "c"}},
		"header value": {URL: good.URL, Headers: map[string]string{"a": "b\r\nc: d"}},
		"status":       {URL: good.URL, ExpectedStatus: []string{"ok"}},
		"pattern":      {URL: good.URL, ExpectedBody: "("},
		"status 6xx":   {URL: good.URL, ExpectedStatus: []string{"6xx"}},
		"status 99":    {URL: good.URL, ExpectedStatus: []string{"99"}},
		"empty range":  {URL: good.URL, ExpectedStatus: []string{"299-200"}},
		"timeout":      {URL: good.URL, Timeout: -1},
	} {
		if err := call.Check(); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: %v, want ErrInvalid", name, err)
		}
		if r := c.Do(t.Context(), call); r.Outcome != StartFailed || r.Error == "" || strings.Contains(r.Error, "hunter2") {
			t.Errorf("%s: %+v, want a start failure", name, r)
		}
	}
}

func TestPasswordOfURLIsSent(t *testing.T) {
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Basic "+base64.StdEncoding.EncodeToString([]byte("u:p")) {
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
	if r := c.Do(t.Context(), Call{URL: strings.Replace(s.URL, "//", "//u:p@", 1)}); r.Outcome != Succeeded {
		t.Errorf("result %+v", r)
	}
}

// A server that ends a connection instead of answering has got the request, and may have
// acted upon it: it must not get it again within one attempt.
func TestOneRequestForEachCall(t *testing.T) {
	for _, call := range []Call{
		{Method: "GET"},
		{Method: "HEAD"},
		{Method: "POST", Headers: map[string]string{"Idempotency-Key": "7"}},
	} {
		t.Run(call.Method, func(t *testing.T) {
			var requests atomic.Int32
			s, c := serve(t, func(http.ResponseWriter, *http.Request) {
				if requests.Add(1) == 2 {
					panic(http.ErrAbortHandler) // closes the connection
				}
			})
			call.URL = s.URL
			for i, want := range []Outcome{Succeeded, Failed} {
				if r := c.Do(t.Context(), call); r.Outcome != want {
					t.Errorf("call %d: %+v, want it %s", i+1, r, want)
				}
			}
			if n := requests.Load(); n != 2 {
				t.Errorf("%d requests for 2 calls", n)
			}
		})
	}
}

func FuzzCall(f *testing.F) {
	f.Add("GET", "http://127.0.0.1:1/", "a", "b", "2xx")
	f.Add("", "http://[::1", "\x00", "\n", "-")
	c := New()
	gone, cancel := context.WithCancel(context.Background())
	cancel()
	f.Fuzz(func(t *testing.T, method, url, name, value, status string) {
		call := Call{Method: method, URL: url, Headers: map[string]string{name: value}, ExpectedStatus: []string{status}}
		r := c.Do(gone, call) // never sent
		if err := call.Check(); (err != nil) != (r.Outcome == StartFailed) {
			t.Errorf("Check: %v, but %+v", err, r)
		}
	})
}

func TestEncodedSlashStaysEncoded(t *testing.T) {
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, r.RequestURI) })
	if r := c.Do(t.Context(), Call{URL: s.URL + "/é x/a%2Fb"}); string(r.Body) != "/%C3%A9%20x/a%2Fb" {
		t.Errorf("the server got %s: %s", r.Body, r.Error)
	}
}
