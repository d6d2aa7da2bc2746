package httpcall

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
)

func TestRedirects(t *testing.T) {
	var seen atomic.Pointer[http.Request]
	other, _ := serve(t, func(_ http.ResponseWriter, r *http.Request) { seen.Store(r) })
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		var n, status int
		switch _, err := fmt.Sscanf(r.URL.Path, "/%d/%d", &n, &status); {
		case r.URL.Path == "/away":
			http.Redirect(w, r, other.URL, http.StatusTemporaryRedirect)
		case err != nil || n == 0:
			body, _ := io.ReadAll(r.Body)
			fmt.Fprintf(w, "%s %s %s%s", r.Method, body, r.Header.Get("X-Key"), r.Referer())
		default:
			http.Redirect(w, r, fmt.Sprintf("/%d/%d", n-1, status), status)
		}
	})
	call := func(path string) Call {
		return Call{Method: "POST", URL: s.URL + path, Body: []byte("b"), Headers: map[string]string{"X-Key": "secret", "Content-Type": "text/x"}}
	}
	for path, want := range map[string]string{
		"/0/0": "POST b secret", "/5/307": "POST b secret", "/2/308": "POST b secret",
	} {
		if r := c.Do(t.Context(), call(path)); r.Outcome != Succeeded || string(r.Body) != want {
			t.Errorf("%s: %+v %q, want %q", path, r, r.Body, want)
		}
	}
	r := c.Do(t.Context(), call("/6/307"))
	if want := "stopped after 5 redirects"; r.Outcome != Failed || !strings.Contains(r.Error, want) {
		t.Errorf("result %+v, want %q", r, want)
	}
	confidential := call("/away")
	confidential.Confidential = true
	if r := c.Do(t.Context(), confidential); r.Outcome != Failed || !strings.Contains(r.Error, "redirects to "+other.URL+". If that is the right URL") || seen.Load() != nil {
		t.Errorf("a body for another host: %+v, it was sent %v", r, seen.Load())
	}
	if r := c.Do(t.Context(), call("/away")); r.Outcome != Succeeded {
		t.Fatalf("result %+v", r)
	}
	if h := seen.Load().Header; h.Get("X-Key") != "" || h.Get("Content-Type") != "text/x" || h.Get("Referer") != "" {
		t.Errorf("another host was sent %v", h)
	}
}

func TestSameHost(t *testing.T) {
	for other, want := range map[string]bool{
		"http://API.example:80/x": true, "http://api.example": true,
		"https://api.example": false, "http://api.example:8080": false, "http://api.example.org": false,
	} {
		a, _ := url.Parse("http://api.example/")
		b, err := url.Parse(other)
		if err != nil || sameHost(a, b) != want {
			t.Errorf("%s: %v, want %t", other, err, want)
		}
	}
}

// TestRedirectsThatAreAnswers: a redirect that would turn a request into a GET is not
// followed, and one that is expected neither.
func TestRedirectsThatAreAnswers(t *testing.T) {
	s, c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		var status int
		if _, err := fmt.Sscanf(r.URL.Path, "/%d", &status); err == nil {
			http.Redirect(w, r, "/new", status)
			return
		}
		fmt.Fprint(w, r.Method)
	})
	for _, tt := range []struct {
		method   string
		status   int
		expected string
		last     int // 0: the redirect fails the call
	}{
		{"GET", 301, "2xx", 200},
		{"HEAD", 302, "2xx", 200},
		{"GET", 303, "200-399", 200},
		{"GET", 302, "302", 302},
		{"GET", 302, "3xx", 302},
		{"GET", 307, "307", 307},
		{"GET", 302, "301", 0},
		{"POST", 301, "2xx", 0},
		{"POST", 302, "2xx", 0},
		{"POST", 303, "2xx", 0},
		{"POST", 302, "302", 302},
		{"POST", 302, "200-399", 302},
		{"POST", 307, "2xx", 200},
		{"DELETE", 301, "2xx", 0},
		{"PUT", 302, "2xx", 0},
		{"delete", 308, "2xx", 200},
	} {
		r := c.Do(t.Context(), Call{Method: tt.method, URL: fmt.Sprintf("%s/%d", s.URL, tt.status), ExpectedStatus: []string{tt.expected}})
		if tt.last == 0 && tt.method != "GET" {
			if r.Outcome != Failed || r.Status != tt.status || !strings.Contains(r.Error, s.URL+"/new") {
				t.Errorf("%+v: %+v", tt, r)
			}
			continue
		}
		if tt.last == 0 && r.Outcome != Failed || tt.last != 0 && (r.Outcome != Succeeded || r.Status != tt.last) {
			t.Errorf("%+v: %+v", tt, r)
		}
	}
}
