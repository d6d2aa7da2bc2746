package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// everyNamespace as ?namespace= lists all of them.
const everyNamespace = "*"

// maxWait bounds ?wait=. A longer wait is cut to it.
const (
	maxWait     = 10 * time.Minute
	defaultWait = 30 * time.Second
)

// namespaceOf returns ?namespace=, "default" if there is none.
func namespaceOf(q url.Values) (string, error) {
	ns := q.Get("namespace")
	if ns == "" {
		return model.DefaultNamespace, nil
	}
	if err := model.CheckName(ns); err != nil {
		return "", badRequest("namespace: %s", err)
	}
	return ns, nil
}

// namespaceFilter is namespaceOf for listings; "*" means all.
func namespaceFilter(q url.Values) (string, error) {
	if q.Get("namespace") == everyNamespace {
		return everyNamespace, nil
	}
	return namespaceOf(q)
}

// clusterSelectorOf is selectorOf for routes about the whole cluster: without a namespace or a job they are
// about all namespaces.
func clusterSelectorOf(q url.Values) (model.Selector, error) {
	s, err := selectorOf(q)
	if q.Get("namespace") == "" && s.Name == "" {
		s.Namespace = ""
	}
	return s, err
}

// jobKeyOf names the job of a path.
func jobKeyOf(r *http.Request) (model.JobKey, error) {
	ns, err := namespaceOf(r.URL.Query())
	return model.JobKey{Namespace: ns, Name: r.PathValue("name")}, err
}

// flagOf reads a parameter that is true when it stands there alone.
func flagOf(q url.Values, name string) (bool, error) {
	if !q.Has(name) || q.Get(name) == "false" {
		return false, nil
	}
	if v := q.Get(name); v != "" && v != "true" {
		return false, badRequest("%s=%s: want true or false", name, v)
	}
	return true, nil
}

// numberOf reads a parameter that is a number from 0 to limit.
func numberOf(q url.Values, name string, fallback, limit int64) (int64, error) {
	v := q.Get(name)
	if v == "" {
		return fallback, nil
	}
	n, err := strconv.ParseInt(v, 10, 64)
	if err != nil || n < 0 || n > limit {
		return 0, badRequest("%s=%s: want a number from 0 to %d", name, v, limit)
	}
	return n, nil
}

// waitOf reads ?wait=.
func waitOf(q url.Values) (time.Duration, error) {
	v := q.Get("wait")
	if v == "" {
		return defaultWait, nil
	}
	d, err := input.Duration(v)
	if err != nil {
		return 0, badRequest("wait: %s", err)
	}
	if d < 0 {
		return 0, badRequest("wait=%s: want a duration of 0 or more", v)
	}
	return min(d, maxWait), nil
}

// decodeBody reads a JSON body into v and refuses what v has no place for. An
// empty body leaves v as it is.
func decodeBody(r *http.Request, v any) error {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return bodyError(err)
	}
	if len(bytes.TrimSpace(body)) == 0 {
		return nil
	}
	return decodeJSON(body, v)
}

func bodyError(err error) error {
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return err
	}
	return badRequest("the body ended before its time; send it again")
}

func decodeJSON(body []byte, v any) error {
	if err := input.JSON(body, v); err != nil {
		return badRequest("the body is refused: %s", err)
	}
	normaliseBody(v)
	return nil
}

// writeJSON answers with a value. What cannot be encoded fails before anything
// is written.
func writeJSON(w http.ResponseWriter, status int, v any) error {
	body, err := encodeJSON(v)
	if err == nil {
		sendJSON(w, status, body)
	}
	return err
}

func encodeJSON(v any) ([]byte, error) {
	body, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encoding the answer: %w", err)
	}
	return append(body, '\n'), nil
}

// sendJSON answers with what encodeJSON has returned.
func sendJSON(w http.ResponseWriter, status int, body []byte) {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	if t, ok := w.(*trackedWriter); ok && status == http.StatusOK && (t.request.Method == http.MethodGet || t.request.Method == http.MethodHead) {
		status, body = t.encoder.encode(h, t.request, body)
	}
	if status != http.StatusNotModified {
		h.Set("Content-Type", "application/json")
		h.Set("Content-Length", strconv.Itoa(len(body)))
	}
	w.WriteHeader(status)
	_, _ = w.Write(body) // the client is gone if this fails
}
