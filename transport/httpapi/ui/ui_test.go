package ui

import (
	"compress/gzip"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func sample() *handler {
	return &handler{files: fstest.MapFS{
		"index.html":        {Data: []byte("shell")},
		"licenses.txt":      {Data: []byte("licences")},
		"assets/main-A.js":  {Data: []byte("script")},
		"assets/main-B.css": {Data: []byte("style")},
		"assets/icon-C.svg": {Data: []byte("icon")},
	}}
}

// ask sends a request with headers, given as name and value in turn.
func ask(h http.Handler, method, path string, headers ...string) *httptest.ResponseRecorder {
	r, w := httptest.NewRequest(method, path, nil), httptest.NewRecorder()
	for i := 0; i < len(headers); i += 2 {
		r.Header.Add(headers[i], headers[i+1])
	}
	h.ServeHTTP(w, r)
	return w
}

func TestFiles(t *testing.T) {
	type answer struct{ Body, Type, Caching string }
	const forever = "private, max-age=31536000, immutable"
	page := answer{"shell", "text/html; charset=utf-8", "no-cache"}
	for path, want := range map[string]answer{
		"/ui/":                    page,
		"/ui/jobs/ns/a.b/history": page,
		"/ui/jobs/assets/main.js": page,
		"/ui/timeline?group=node": page,
		"/ui/licenses.txt":        {"licences", "text/plain; charset=utf-8", "no-cache"},
		"/ui/assets/main-A.js":    {"script", "text/javascript; charset=utf-8", forever},
		"/ui/assets/main-B.css":   {"style", "text/css; charset=utf-8", forever},
		"/ui/assets/icon-C.svg":   {"icon", "image/svg+xml", forever},
	} {
		w := ask(sample(), "GET", path)
		got := answer{w.Body.String(), w.Header().Get("Content-Type"), w.Header().Get("Cache-Control")}
		if diff := cmp.Diff(want, got); w.Code != 200 || diff != "" {
			t.Errorf("%s: %d\n%s", path, w.Code, diff)
		}
	}
}

func TestUnknownAssets(t *testing.T) {
	for _, path := range []string{"/ui/assets/", "/ui/assets/main-Z.js", "/ui/assets/main-A.js/", "/ui/assets/../index.html", "/ui/assets/%00"} {
		if w := ask(sample(), "GET", path); w.Code != 404 || w.Header().Get("Cache-Control") != "no-store" {
			t.Errorf("%s: %d %v", path, w.Code, w.Header())
		}
	}
}

func TestEveryAnswerHasThePolicy(t *testing.T) {
	h := sample()
	for status, w := range map[int]*httptest.ResponseRecorder{
		200: ask(h, "GET", "/ui/assets/main-A.js"),
		304: ask(h, "GET", "/ui/", "If-None-Match", ask(h, "GET", "/ui/").Header().Get("ETag")),
		404: ask(h, "GET", "/ui/assets/none"),
		405: ask(h, "POST", "/ui/"),
	} {
		got := []any{w.Code, w.Header().Get("X-Content-Type-Options"), w.Header().Get("Referrer-Policy"), w.Header().Get("Content-Security-Policy")}
		want := []any{status, "nosniff", "same-origin", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; " +
			"connect-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Error(diff)
		}
	}
}

func TestShellOfAnotherVersionIsReplaced(t *testing.T) {
	older := &handler{files: fstest.MapFS{"index.html": {Data: []byte("older")}}}
	w := ask(sample(), "GET", "/ui/", "If-None-Match", ask(older, "GET", "/ui/").Header().Get("ETag"))
	if w.Code != 200 || w.Body.String() != "shell" {
		t.Errorf("%d %q", w.Code, w.Body)
	}
}

func TestGzip(t *testing.T) {
	h := sample()
	for accepted, want := range map[string]bool{"": false, "br": false, "gzip;q=0": false, "gzip": true, "br, GZIP;q=0.5": true} {
		w := ask(h, "GET", "/ui/assets/main-A.js", "Accept-Encoding", accepted)
		if got := w.Header().Get("Content-Encoding") == "gzip"; got != want || w.Header().Get("Vary") != "Accept-Encoding" ||
			w.Header().Get("Content-Length") != strconv.Itoa(w.Body.Len()) {
			t.Fatalf("%q: %v", accepted, w.Header())
		}
		var body io.Reader = w.Body
		if want {
			var err error
			if body, err = gzip.NewReader(body); err != nil {
				t.Fatal(err)
			}
		}
		if text, err := io.ReadAll(body); err != nil || string(text) != "script" {
			t.Errorf("%q: %q, %v", accepted, text, err)
		}
	}
}

func TestHead(t *testing.T) {
	if w := ask(sample(), "HEAD", "/ui/"); w.Code != 200 || w.Body.Len() != 0 || w.Header().Get("Content-Length") != "5" {
		t.Errorf("%d %v %q", w.Code, w.Header(), w.Body)
	}
}

// TestEmbedded: each file of the real page is served, and has a content type.
func TestEmbedded(t *testing.T) {
	h := Handler(nil)
	err := fs.WalkDir(dist, "dist", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		want, err := dist.ReadFile(name)
		w := ask(h, "GET", prefix+strings.TrimPrefix(name, "dist/"))
		if w.Body.String() != string(want) || w.Header().Get("Content-Type") == "" {
			t.Errorf("%s: %d %v", name, w.Code, w.Header())
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
