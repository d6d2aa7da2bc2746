package executor

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// called runs an http task that has the secret "hunter2", and returns the ended attempt.
func called(t *testing.T, handler http.HandlerFunc) *attempt {
	t.Helper()
	server := httptest.NewServer(handler)
	defer server.Close()
	e, ref := newRig(t).Engine, model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
	a := &attempt{dir: t.TempDir(), secrets: []string{"hunter2"}, prepared: true}
	e.attempts[ref] = a
	e.startCall(t.Context(), ref, a, &model.Task{Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: server.URL}}, "", false, 0)
	e.starts.Wait()
	return a
}

func TestResponseIsLoggedAndCanBeAList(t *testing.T) {
	body := "hunter2\n" + strings.Repeat("x", model.MaxItemBytes-len("hunter2\n"))
	a := called(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) })
	var log strings.Builder
	if err := copyStdout(proc.OpenLogs(a.dir), &log); err != nil || log.String() != strings.Replace(body, "hunter2", "(redacted)", 1) {
		t.Errorf("the log has %d bytes and begins with %.20q: %v", log.Len(), log.String(), err)
	}
	if items, err := (output{read: answerOf(a.answer)}).items(model.ItemsLines); err != nil || strings.Join(items, "\n") != body {
		t.Errorf("%d items: %v", len(items), err)
	}
}

//rota:suite long
//rota:norace
func TestLargeResponseTakesConstantMemory(t *testing.T) {
	const size = 1 << 30
	piece := bytes.Repeat([]byte{0xff}, 1<<20)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	a := called(t, func(w http.ResponseWriter, _ *http.Request) {
		for range size / len(piece) {
			_, _ = w.Write(piece)
		}
	})
	runtime.ReadMemStats(&after)
	allocated := after.TotalAlloc - before.TotalAlloc
	t.Logf("%d MiB allocated", allocated>>20)
	if a.report.Outcome != model.AttemptSucceeded || a.answer.BodyBytes != size || allocated > size/16 {
		t.Errorf("%s after %d bytes: %s", a.report.Outcome, a.answer.BodyBytes, a.report.Error)
	}
	out := output{read: answerOf(a.answer), limit: model.MaxOutput}
	_, bodyErr := out.body("t")
	_, listErr := out.items(model.ItemsLines)
	for _, err := range []error{bodyErr, listErr} {
		if err == nil || !strings.Contains(err.Error(), "1073741824 bytes") {
			t.Errorf("a task that reads the response gets %v", err)
		}
	}
}

func TestResponseThatBreaksOffFails(t *testing.T) {
	for _, size := range []int{1, 3 << 20} {
		a := called(t, func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(http.StatusAccepted)
			_, _ = w.Write(make([]byte, size))
			_ = http.NewResponseController(w).Flush()
			panic(http.ErrAbortHandler)
		})
		task := &model.Task{Driver: model.DriverHTTP, HTTP: &model.HTTPCall{}, ExitCodes: &model.ExitCodes{Skip: []int{http.StatusAccepted}}}
		applyExitCodes(a.report, task, a.answer)
		if r := a.report; r.Outcome != model.AttemptFailed || task.MeaningOf(&r.ExitResult) != model.CodeFails || !strings.Contains(r.Error, "broke off") {
			t.Errorf("after %d bytes: %+v: %s", size, r.ExitResult, r.Error)
		}
	}
}
