package respond

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/transport/api"
)

// Handler is a handler that leaves the answering of its failures to the API.
type Handler func(w http.ResponseWriter, r *http.Request) error

// TrackedWriter remembers whether an answer has begun.
type TrackedWriter struct {
	http.ResponseWriter
	Written bool
	// Request and encoder are for SendJSON.
	Request *http.Request
	Encoder *ReadEncoder
}

// WriteHeader implements http.ResponseWriter.
func (w *TrackedWriter) WriteHeader(status int) {
	w.Written = true
	w.ResponseWriter.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (w *TrackedWriter) Write(b []byte) (int, error) {
	w.Written = true
	return w.ResponseWriter.Write(b)
}

// Unwrap serves http.ResponseController.
func (w *TrackedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// SetIndex sets the header with the log index that the response is at least as new as.
func SetIndex(w http.ResponseWriter, index uint64) {
	w.Header().Set(api.HeaderIndex, strconv.FormatUint(index, 10))
}

// JSON answers with a value. What cannot be encoded fails before anything
// is written.
func JSON(w http.ResponseWriter, status int, v any) error {
	body, err := EncodeJSON(v)
	if err == nil {
		SendJSON(w, status, body)
	}
	return err
}

// JSONAt is like [JSON] for a value that is at least as new as a log index.
func JSONAt(w http.ResponseWriter, status int, index uint64, v any) error {
	SetIndex(w, index)
	return JSON(w, status, v)
}

// EncodeJSON returns v as JSON, followed by a newline.
func EncodeJSON(v any) ([]byte, error) {
	body, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encoding the response: %w", err)
	}
	return append(body, '\n'), nil
}

// SendJSON answers with what EncodeJSON has returned.
func SendJSON(w http.ResponseWriter, status int, body []byte) {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	if t, ok := w.(*TrackedWriter); ok && status == http.StatusOK && (t.Request.Method == http.MethodGet || t.Request.Method == http.MethodHead) {
		status, body = t.Encoder.encode(h, t.Request, body)
	}
	if status != http.StatusNotModified {
		h.Set("Content-Type", "application/json")
		h.Set("Content-Length", strconv.Itoa(len(body)))
	}
	w.WriteHeader(status)
	_, _ = w.Write(body) // the client is gone if this fails
}
