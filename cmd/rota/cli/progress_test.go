package cli

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// serveQueue serves a backfill of two times. The second has the given result once finished reports true; without
// a result, it is dropped from the queue.
func serveQueue(t *testing.T, result model.RunState, finished func() bool) {
	key := model.JobKey{Namespace: "default", Name: "report"}
	serve(t, map[string]http.HandlerFunc{
		"POST /v1/jobs/report/backfill": answer(200, api.Backfilled{Queued: 2, Jobs: []api.BackfilledJob{{JobKey: key, Queued: 2, First: 10, Last: 20}}}),
		"GET /v1/jobs/report/backfill": func(w http.ResponseWriter, r *http.Request) {
			second := model.Backfill{Time: 20, Queued: true}
			if finished() {
				second = model.Backfill{Time: 20, Result: result, RunID: "new"}
			}
			if !second.Queued && result == "" {
				second.Time = 30 // outside the range
			}
			answer(200, api.List[api.BackfillState]{Items: []api.BackfillState{
				{Backfill: model.Backfill{Time: 5, Result: model.RunFailed}}, // outside the range
				{Backfill: model.Backfill{Time: 10, Result: model.RunSucceeded}}, {Backfill: second},
			}})(w, r)
		},
	})
}

func TestProgressOnATerminal(t *testing.T) {
	const line = "1 of 2 times finished, 0 failed"
	var seen atomic.Bool
	deadline := time.Now().Add(10 * time.Second)
	serveQueue(t, model.RunSucceeded, func() bool { return seen.Load() || time.Now().After(deadline) })
	ours, commands := openTerminal(t, 80)
	shown := make(chan string)
	go func() {
		var all bytes.Buffer
		for err := error(nil); err == nil; seen.Store(strings.Contains(all.String(), line)) {
			_, err = io.CopyN(&all, ours, 1)
		}
		shown <- all.String()
	}()
	var stdout bytes.Buffer
	code := Main(t.Context(), newRoot(), strings.Fields("backfill report --since 1h --wait"), nil, &stdout, commands)
	commands.Close()
	if text := <-shown; code != app.ExitDone || !strings.Contains(text, line) || !strings.HasSuffix(text, "\r\x1b[KFinished: 2 runs succeeded.\r\n") || strings.Count(text, "\n") != 1 {
		t.Errorf("exit code %d; want one line that is updated and then replaced by the result, got %q", code, text)
	}
	if want := execute(t.Context(), "", "backfill", "report", "--since", "1h").stdout; stdout.String() != want {
		t.Errorf("--wait changed standard output to %q, want %q", stdout.String(), want)
	}
}

func TestNoProgressInAPipe(t *testing.T) {
	var reads atomic.Int64
	serveQueue(t, model.RunFailed, func() bool { return reads.Add(1) > 1 })
	r := execute(t.Context(), "", "backfill", "report", "--since", "1h", "--wait")
	if r.code != app.ExitFailed || !strings.HasPrefix(r.stderr, "Error: 1 run failed") {
		t.Error(r)
	}
}

func TestWaitFailsIfTheQueueIsCancelled(t *testing.T) {
	for after := range int64(2) {
		var reads atomic.Int64
		serveQueue(t, "", func() bool { return reads.Add(1) > after })
		if r := execute(t.Context(), "", "backfill", "report", "--since", "1h", "--wait"); r.code != app.ExitFailed || !strings.Contains(r.stderr, "1 time did not run") {
			t.Error(r)
		}
	}
}
