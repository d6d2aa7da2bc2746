package ui

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"

	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

//go:embed all:dist
var dist embed.FS

const (
	prefix   = "/ui/"
	shell    = "index.html"
	licenses = "licenses.txt"
	assets   = "assets/"

	policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; worker-src 'self'; " +
		"base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
)

// contentTypes stands in for package mime, whose answers depend on the files of the machine.
var contentTypes = map[string]string{
	".css":  "text/css; charset=utf-8",
	".html": "text/html; charset=utf-8",
	".js":   "text/javascript; charset=utf-8",
	".svg":  "image/svg+xml",
	".txt":  "text/plain; charset=utf-8",
}

// Handler serves GET and HEAD of everything below /ui/. It expects the whole path, with that prefix.
// It may be used concurrently.
//
// The server may be reached under a path prefix. root, if not nil, returns the reference by which
// the response to a request links to the root of the server; it must end in a slash and be safe in an HTML attribute.
func Handler(root func(*http.Request) string) http.Handler {
	files, _ := fs.Sub(dist, "dist") // the name is valid
	return &handler{files: files, root: root}
}

type handler struct {
	files fs.FS
	root  func(*http.Request) string
	// loaded maps names to *file. It holds only files that exist.
	loaded sync.Map
}

// file is a file as it is sent.
type file struct {
	body    []byte
	etag    string
	gzipped func() []byte // nil if the file is not compressed
}

func (h *handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	header := w.Header()
	header.Set("Content-Security-Policy", policy)
	header.Set("Referrer-Policy", "same-origin")
	header.Set("X-Content-Type-Options", "nosniff")
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		header.Set("Allow", "GET, HEAD")
		http.Error(w, "the web UI accepts only GET requests", http.StatusMethodNotAllowed)
		return
	}
	name, caching := fileFor(r.URL.Path)
	f, err := h.load(name)
	if err != nil {
		// Another node, or this one after its upgrade, may have it.
		header.Set("Cache-Control", "no-store")
		http.Error(w, "this version of rota has no such file; reload the page", http.StatusNotFound)
		return
	}
	header.Set("Cache-Control", caching)
	header.Set("Content-Type", contentTypes[path.Ext(name)])
	if name == shell && h.root != nil {
		f = f.linkedTo(h.root(r))
	}
	f.send(w, r)
}

// linkedTo returns the shell with its links below root. The scripts derive all other addresses from their own.
func (f *file) linkedTo(root string) *file {
	body := bytes.ReplaceAll(f.body, []byte(prefix), []byte(root+prefix[1:]))
	return &file{body: body, etag: etagOf(body)}
}

func etagOf(body []byte) string {
	sum := sha256.Sum256(body)
	return fmt.Sprintf(`"%x"`, sum[:16])
}

// fileFor returns the name of the file that answers a path, and its Cache-Control.
func fileFor(urlPath string) (name, caching string) {
	switch name = strings.TrimPrefix(urlPath, prefix); {
	case strings.HasPrefix(name, assets):
		return name, "private, max-age=31536000, immutable"
	case name == licenses:
		return name, "no-cache"
	}
	return shell, "no-cache"
}

func (h *handler) load(name string) (*file, error) {
	f, ok := h.loaded.Load(name)
	if !ok {
		body, err := fs.ReadFile(h.files, name)
		if err != nil {
			return nil, err
		}
		f, _ = h.loaded.LoadOrStore(name, &file{
			body: body, etag: etagOf(body), gzipped: sync.OnceValue(func() []byte { return compress(body) }),
		})
	}
	return f.(*file), nil
}

func (f *file) send(w http.ResponseWriter, r *http.Request) {
	header := w.Header()
	header.Set("ETag", "W/"+f.etag) // weak: it is the same with gzip
	header.Add("Vary", "Accept-Encoding")
	if strings.Contains(r.Header.Get("If-None-Match"), f.etag) {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	body := f.body
	if f.gzipped != nil && respond.AcceptsGzip(r) {
		header.Set("Content-Encoding", "gzip")
		body = f.gzipped()
	}
	header.Set("Content-Length", strconv.Itoa(len(body)))
	if r.Method != http.MethodHead {
		_, _ = w.Write(body) // the client is gone
	}
}

// compress ignores errors: the level is valid, and a buffer takes everything.
func compress(body []byte) []byte {
	var out bytes.Buffer
	z, _ := gzip.NewWriterLevel(&out, gzip.BestCompression)
	_, _ = z.Write(body)
	_ = z.Close()
	return out.Bytes()
}
