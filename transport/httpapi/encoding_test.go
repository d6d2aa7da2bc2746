package httpapi

import (
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestGzipAndETag(t *testing.T) {
	w := newWorld(t)
	w.lenient = true
	for i := range 50 {
		w.putJob(spec(fmt.Sprint("j", i)), 0)
	}
	plain := w.call("GET", "/v1/jobs", nil, "Accept-Encoding", "br, gzip;q=0")
	packed := w.call("GET", "/v1/jobs", nil, "Accept-Encoding", "br, GZIP; q=0.5")
	if h := packed.Header(); h.Get("Content-Encoding") != "gzip" || h.Get("Content-Length") != fmt.Sprint(packed.Body.Len()) || h.Get("Vary") != "Accept-Encoding" {
		t.Fatalf("headers: %v", h)
	}
	z, err := gzip.NewReader(packed.Body)
	if err != nil {
		t.Fatal(err)
	}
	if body, err := io.ReadAll(z); err != nil || string(body) != plain.Body.String() {
		t.Errorf("unpacked, it is %.100q, %v", body, err)
	}
	tags := `"other", ` + packed.Header().Get("ETag")
	if rec := w.call("GET", "/v1/jobs", nil, "If-None-Match", tags); rec.Code != http.StatusNotModified || rec.Body.Len() > 0 || rec.Header().Get(api.HeaderIndex) != "50" {
		t.Errorf("unchanged: %d %v", rec.Code, rec.Header())
	}
	answer[any](t, w.call("POST", "/v1/jobs/j1/pause", nil, "If-None-Match", "*"), http.StatusOK)
	answer[any](t, w.call("GET", "/v1/jobs/none", nil, "If-None-Match", "*"), http.StatusNotFound)
	answer[any](t, w.call("GET", "/v1/jobs", nil, "If-None-Match", tags), http.StatusOK)
}
