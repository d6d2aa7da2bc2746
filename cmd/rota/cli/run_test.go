package cli

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// progress serves the states of a run, the next at each blocking read.
func progress(states ...api.Run) http.HandlerFunc {
	var reads atomic.Int64
	return func(w http.ResponseWriter, _ *http.Request) {
		n := min(int(reads.Add(1)), len(states)) - 1
		w.Header().Set(api.HeaderIndex, fmt.Sprint(n+1))
		answerBody(w, states[n])
	}
}

func answerBody(w http.ResponseWriter, run api.Run) {
	index := w.Header().Get(api.HeaderIndex)
	answer(200, run)(indexKeeper{w, index}, nil)
}

// indexKeeper keeps answer from setting its own index.
type indexKeeper struct {
	http.ResponseWriter
	index string
}

func (k indexKeeper) WriteHeader(status int) {
	k.Header().Set(api.HeaderIndex, k.index)
	k.ResponseWriter.WriteHeader(status)
}

// stateOf is a run of one task in that state.
func stateOf(state model.RunState, started bool) api.Run {
	run := api.Run{Run: model.Run{ID: waitingID, Namespace: "default", Job: "nightly", State: state}}
	shard := api.Shard{Shard: model.Shard{RunID: waitingID, Task: "main"}, NodeName: "n1"}
	if started {
		run.StartedAt = at(-time.Second)
		shard.Current = model.Attempt{Number: 1, StartedAt: at(-time.Second)}
	}
	if state.Ended() {
		run.EndedAt = at(0)
	}
	run.Tasks = []api.Task{{RunTask: model.RunTask{Name: "main"}, Items: []api.Shard{shard}}}
	return run
}

func TestRunWaits(t *testing.T) {
	tests := []struct {
		name, args string
		end        model.RunState
		want       result
	}{
		{"wait succeeded", "run nightly --wait", model.RunSucceeded, result{
			0, "Run " + waitingID + " of nightly: succeeded in 1s.\n", "Run " + waitingID + " of nightly has been started.\n"}},
		{"wait failed", "run nightly --wait -q", model.RunFailed, result{
			1, waitingID + "\n", "Error: the run did not succeed: \"rota status " + waitingID + "\" shows why.\n"}},
		{"wait cancelled", "run nightly --wait -q", model.RunCancelled, result{
			1, waitingID + "\n", "Error: the run did not succeed: \"rota status " + waitingID + "\" shows why.\n"}},
		{"follow succeeded", "run nightly --follow -q", model.RunSucceeded, result{0, "the output\n", ""}},
		{"follow failed", "run nightly --follow", model.RunFailed, result{
			1, "the output\n", "Run " + waitingID + " of nightly has been started.\nRun " + waitingID + " of nightly: failed in 1s.\n" +
				"Error: the run did not succeed: \"rota status " + waitingID + "\" shows why.\n"}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			running := stateOf(model.RunRunning, true) // it is read once to report the start, and again by the wait
			serve(t, map[string]http.HandlerFunc{
				"POST /v1/jobs/nightly/run":           answer(201, stateOf(model.RunPending, false)),
				"GET /v1/runs/" + waitingID:           progress(stateOf(model.RunPending, false), running, running, stateOf(tt.end, true)),
				"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "the output") },
			})
			if got := execute(t.Context(), "", strings.Fields(tt.args)...); got != tt.want {
				t.Errorf("got %v\nwant %v", got, tt.want)
			}
		})
	}
}

// TestWaitOutlastsAnElection: reads that fail for a moment do not end a wait.
func TestWaitOutlastsAnElection(t *testing.T) {
	var reads atomic.Int64
	end := answer(200, stateOf(model.RunSucceeded, true))
	serve(t, map[string]http.HandlerFunc{
		"POST /v1/jobs/nightly/run": answer(201, stateOf(model.RunPending, false)),
		"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
			switch reads.Add(1) {
			case 1:
				refuse(503, api.CodeNoLeader, "no leader")(w, r)
			case 2:
				conn, _, _ := http.NewResponseController(w).Hijack()
				conn.Close()
			default:
				end(w, r)
			}
		},
	})
	if got := execute(t.Context(), "", "run", "nightly", "--wait", "-q"); got.code != 0 || reads.Load() != 4 {
		t.Errorf("%d reads, the last for the shards: %v", reads.Load(), got)
	}
}

// TestRunOfAnEarlierKey: a repeat says what became of the run that there was.
func TestRunOfAnEarlierKey(t *testing.T) {
	earlier := stateOf(model.RunFailed, true)
	earlier.Repeated = true
	serve(t, map[string]http.HandlerFunc{"POST /v1/jobs/nightly/run": answer(201, earlier)})
	got := execute(t.Context(), "", "run", "nightly", "--idempotency-key", "k")
	if got.code != 0 || !strings.Contains(got.stdout, "Nothing was started") || !strings.Contains(got.stdout, "nightly: failed") {
		t.Errorf("got %v", got)
	}
}

// TestRunThatWaits: who starts a run that finds no room learns that, and why.
func TestRunThatWaits(t *testing.T) {
	waits := stateOf(model.RunPending, false)
	waits.Tasks = []api.Task{{Items: []api.Shard{{Waiting: "needs weight 5, but no eligible node has more than 2 free (3 nodes checked)"}}}}
	serve(t, map[string]http.HandlerFunc{
		"POST /v1/jobs/nightly/run": answer(201, stateOf(model.RunPending, false)),
		"GET /v1/runs/" + waitingID: answer(200, waits),
	})
	got := execute(t.Context(), "", "run", "nightly")
	want := "Run " + waitingID + " of nightly has been accepted and waits: needs weight 5, but no eligible node has more than 2 free (3 nodes checked).\n"
	if got.code != 0 || got.stdout != want {
		t.Errorf("got %v", got)
	}
}

func TestWatchedRunThatWaitsIsNotReportedAsStarted(t *testing.T) {
	held := stateOf(model.RunPending, false)
	held.Held = true
	for flag, want := range map[string]string{"--wait": "accepted and waits until the job is resumed", "--follow": "accepted"} {
		var reads atomic.Int64
		serve(t, map[string]http.HandlerFunc{
			"POST /v1/jobs/nightly/run": answer(201, held),
			"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
				if reads.Add(1) == 1 {
					refuse(503, api.CodeNoLeader, "no leader")(w, r)
				} else {
					answer(200, stateOf(model.RunCancelled, false))(w, r)
				}
			},
		})
		got := execute(t.Context(), "", "run", "nightly", flag)
		if want = "Run " + waitingID + " of nightly has been " + want + ".\n"; !strings.HasPrefix(got.stderr, want) {
			t.Errorf("%s: got %v, want %q first", flag, got, want)
		}
	}
}

func TestWatchedRunIsDeletedBeforeTheFirstRead(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"POST /v1/jobs/nightly/run": answer(201, stateOf(model.RunPending, false)),
		"GET /v1/runs/" + waitingID: refuse(404, api.CodeNotFound, "check the name"),
	})
	for _, flag := range []string{"--wait", "--follow"} {
		if got := execute(t.Context(), "", "run", "nightly", flag); got.code != 1 || !strings.Contains(got.stderr, "no longer exists: its job was deleted") {
			t.Errorf("%s: got %v", flag, got)
		}
	}
}

// TestRunOfUnknownFate: the run is not started a second time.
func TestRunOfUnknownFate(t *testing.T) {
	var writes atomic.Int64
	serve(t, map[string]http.HandlerFunc{"POST /v1/jobs/nightly/run": func(w http.ResponseWriter, _ *http.Request) {
		writes.Add(1)
		conn, _, _ := http.NewResponseController(w).Hijack()
		conn.Close()
	}})
	got := execute(t.Context(), "", "run", "nightly", "--wait")
	if got.code != 1 || writes.Load() != 1 || !strings.Contains(got.stderr, "may or may not have succeeded") {
		t.Errorf("%d writes: %v", writes.Load(), got)
	}
}

// TestInterruptedWait says that the run goes on.
func TestInterruptedWait(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	serve(t, map[string]http.HandlerFunc{
		"POST /v1/jobs/nightly/run": answer(201, stateOf(model.RunPending, false)),
		"GET /v1/runs/" + waitingID: func(_ http.ResponseWriter, r *http.Request) {
			cancel()
			<-r.Context().Done()
		},
	})
	got := execute(ctx, "", "run", "nightly", "--wait")
	want := "Run " + waitingID + " of nightly has been started.\nThe run continues; \"rota cancel " + waitingID + "\" stops it.\nInterrupted.\n"
	if got.code != 1 || got.stderr != want {
		t.Errorf("got %v", got)
	}
}

// TestLogsOfALostNode: what cannot be had is a note, and the rest follows.
func TestLogsOfALostNode(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/abcdef":      answer(200, failedRun()),
		"GET /v1/runs/" + failedID: answer(200, failedRun()),
		"GET /v1/runs/" + failedID + "/logs": func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Get("attempt") == "1" {
				refuse(503, api.CodeUnreachable, "node n2 cannot be asked")(w, r)
				return
			}
			fmt.Fprintln(w, "second")
		},
	})
	got := execute(t.Context(), "", "logs", "abcdef", "-f")
	if got.code != 1 || !strings.HasSuffix(got.stdout, "second\n") ||
		got.stderr != "The output of crunch, shard 0, attempt 1 is incomplete: node n2 cannot be asked.\n"+
			"crunch, shard 0, attempt 1 has ended: the node was lost; attempt 2 follows.\nError: the output is not complete.\n" {
		t.Errorf("got %v", got)
	}
}

// TestLogsOfWhatCouldNotBeStarted shows why there is nothing to read, and asks no
// node for it.
func TestLogsOfWhatCouldNotBeStarted(t *testing.T) {
	run := failedRun()
	for i := range run.Tasks[0].Items {
		shard := &run.Tasks[0].Items[i]
		shard.Past, shard.NodeName = nil, "n1"
		shard.Current = model.Attempt{Number: 1, StartedAt: 1, EndedAt: 1, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed}, Error: "no such file"}
	}
	run.Tasks = run.Tasks[:1]
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/abcdef":      answer(200, run),
		"GET /v1/runs/" + failedID: answer(200, run),
	})
	for _, args := range [][]string{{"logs", "abcdef"}, {"logs", "abcdef", "-f"}} {
		got := execute(t.Context(), "", args...)
		want := run.Tasks[0].Name + ", shard 0, attempt 1, on n1 could not be started: no such file\n"
		if got.code != 0 || got.stderr != want {
			t.Errorf("%v: %v", args, got)
		}
	}
}

func TestLogsNotesMixedStreams(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/abcdef": answer(200, failedRun()),
		"GET /v1/runs/" + failedID + "/logs": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("X-Rota-Log-Source", "tail")
			fmt.Fprintln(w, "result\nwarning")
		},
	})
	for stream, noted := range map[string]bool{"stdout": true, "both": false} {
		if got := execute(t.Context(), "", "logs", "abcdef", "--stream", stream); got.code != 0 || strings.Contains(got.stderr, "has both streams") != noted {
			t.Errorf("--stream %s: got %v", stream, got)
		}
	}
}
