package httpapi

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// upload starts a request without a length whose body exceeds the size of a small one, and returns once the handler is
// reading it. The returned function ends the body and waits for the response.
func (w *world) upload(who string) (finish func() *httptest.ResponseRecorder) {
	body, sender := io.Pipe()
	r := request(w.t, "POST", "/v1/jobs/a/run", nil, "Authorization", "Bearer "+tokenText(who))
	r.Body, r.ContentLength = body, -1
	done := make(chan *httptest.ResponseRecorder, 1)
	go func() { done <- w.serve(r) }()
	if _, err := sender.Write([]byte(strings.Repeat(" ", 2*limits.SmallBody))); err != nil {
		w.t.Fatal(err)
	}
	return func() *httptest.ResponseRecorder {
		_, _ = sender.Write([]byte("{}")) // a failure shows in the response
		sender.Close()
		return within(w.t, "the response to an upload", done)
	}
}

func TestLargeBodiesOfOneCallerLockNobodyOut(t *testing.T) {
	w, _ := secured(t)
	w.api.limits.Queued = 10 * time.Millisecond
	job := spec("a")
	job.RunOverlap = "allow"
	w.putJob(job, 0)
	large := strings.Repeat(" ", limits.SmallBody) + "{}"
	run := func(who, body string) *httptest.ResponseRecorder { return w.as(who, "POST", "/v1/jobs/a/run", body) }

	first := w.upload("operator")
	wantError(t, run("operator", large), http.StatusServiceUnavailable, api.CodeBusy)
	answer[api.Run](t, run("operator", "{}"), http.StatusCreated)
	answer[api.Run](t, run("applier", large), http.StatusCreated)

	second := w.upload("applier") // now all slots but the admins' are taken
	answer[api.Run](t, run("admin", large), http.StatusCreated)
	answer[api.Run](t, first(), http.StatusCreated)
	answer[api.Run](t, second(), http.StatusCreated)
	answer[api.Run](t, run("operator", large), http.StatusCreated)
}

func TestRoutesWithoutABodyTakeNoSlot(t *testing.T) {
	w, _ := secured(t)
	w.api.limits.Bodies, w.api.limits.Queued = limits.NewQueue(0, 0), time.Millisecond
	w.lenient = true
	for _, route := range []string{"GET /v1/jobs", "GET /healthz", "POST /login", "POST /v1/jobs/a/pause"} {
		method, path, _ := strings.Cut(route, " ")
		if rec := w.as("operator", method, path, strings.Repeat(" ", 2*limits.SmallBody)); rec.Code == http.StatusServiceUnavailable {
			t.Errorf("%s has waited for a slot", route)
		}
	}
}
