package respond

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// minGzip is the size in bytes below which an answer fits a packet as it is.
const minGzip = 1400

// ReadEncoder spares the readers of JSON bytes, by ETag and gzip. It may be used concurrently.
type ReadEncoder struct {
	// Busy bounds the compressors, of a megabyte each. Without one an answer is sent as it is.
	Busy        limits.Slots
	compressors sync.Pool
}

// encode returns the status and the body with which a read that has succeeded is answered, and sets their headers.
func (e *ReadEncoder) encode(h http.Header, r *http.Request, body []byte) (status int, encoded []byte) {
	sum := sha256.Sum256(body)
	tag := fmt.Sprintf(`"%x"`, sum[:16])
	h.Set("ETag", "W/"+tag) // weak: it is the same with gzip
	h.Add("Vary", "Accept-Encoding")
	for _, known := range headerItems(r, "If-None-Match") {
		if known == "*" || strings.TrimPrefix(known, "W/") == tag {
			return http.StatusNotModified, nil
		}
	}
	if len(body) < minGzip || !AcceptsGzip(r) {
		return http.StatusOK, body
	}
	release, err := e.Busy.Take()
	if err != nil {
		return http.StatusOK, body
	}
	defer release()
	_ = limits.Hold(r.Context(), func() error { // without a turn, the response is sent uncompressed
		h.Set("Content-Encoding", "gzip")
		body = e.compress(body)
		return nil
	})
	return http.StatusOK, body
}

// compress ignores errors: the level is valid, and a buffer takes everything.
func (e *ReadEncoder) compress(body []byte) []byte {
	z, ok := e.compressors.Get().(*gzip.Writer)
	if !ok {
		z, _ = gzip.NewWriterLevel(nil, gzip.BestSpeed)
	}
	defer e.compressors.Put(z)
	var out bytes.Buffer
	z.Reset(&out)
	_, _ = z.Write(body)
	_ = z.Close()
	return out.Bytes()
}

// AcceptsGzip reports whether the response to a request may be compressed.
func AcceptsGzip(r *http.Request) bool { return Accepts(r, "Accept-Encoding", "gzip") }

// Accepts reports whether a header such as Accept names a value with a weight above zero. Wildcards do not count.
func Accepts(r *http.Request, header, value string) bool {
	for _, item := range headerItems(r, header) {
		name, params, _ := mime.ParseMediaType(item)
		if name == value {
			weight, _ := strconv.ParseFloat(params["q"], 64)
			return params["q"] == "" || weight > 0
		}
	}
	return false
}

// headerItems returns the items of a header that is a list.
func headerItems(r *http.Request, name string) []string {
	items := strings.Split(strings.Join(r.Header.Values(name), ","), ",")
	for i := range items {
		items[i] = strings.TrimSpace(items[i])
	}
	return items
}
