package cli

import (
	"encoding/json"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestLogsWithAGap: a note names what is missing, and the exit code is 1.
func TestLogsWithAGap(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/abcdef":      answer(200, failedRun()),
		"GET /v1/runs/" + failedID: answer(200, failedRun()),
		"GET /v1/runs/" + failedID + "/logs": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", api.ChunkType)
			for _, c := range []api.LogChunk{{Data: []byte("one\n")}, {Offset: 500, Data: []byte("two\n")}} {
				c.Stream = "stdout"
				_ = json.NewEncoder(w).Encode(c)
			}
		},
	})
	got := execute(t.Context(), "", "logs", "abcdef", "-f", "--attempt", "2")
	if got.code != 1 || !strings.HasSuffix(got.stdout, "one\ntwo\n") ||
		!strings.Contains(got.stderr, "496 bytes of stdout between byte 4 and byte 500") {
		t.Errorf("got %v", got)
	}
}

// TestTruncatedLogs: where output_limit has removed the beginning, a note says so. It is no
// error: the job's owner has set the limit.
func TestTruncatedLogs(t *testing.T) {
	run := stateOf(model.RunSucceeded, true)
	shard := &run.Tasks[0].Items[0]
	shard.Current.EndedAt, shard.Current.Truncated = at(0), true
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID: answer(200, run),
		"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte("99\n100\n"))
		},
	})
	for args, want := range map[string]string{"": "exceeded output_limit, so only its end was kept", "--tail 7": ""} {
		got := execute(t.Context(), "", append([]string{"logs", waitingID}, strings.Fields(args)...)...)
		if got.code != app.ExitDone || got.stdout != "99\n100\n" || !strings.Contains(got.stderr, want) || (got.stderr == "") != (want == "") {
			t.Errorf("rota logs %s: exit code %d, %q, noted %q; want %q", args, got.code, got.stdout, got.stderr, want)
		}
	}
}

// TestOutputThatIsTheResultMustBeWhole follows a run that succeeds, and whose output loses a part before it is read.
func TestOutputThatIsTheResultMustBeWhole(t *testing.T) {
	for name, offsets := range map[string][]int64{"whole": {0, 4}, "gap": {0, 500}, "beginning": {496, 500}} {
		run := stateOf(model.RunSucceeded, true)
		run.Tasks[0].Items[0].State = model.ShardSucceeded
		serve(t, map[string]http.HandlerFunc{
			"POST /v1/jobs/nightly/run": answer(201, run),
			"POST /v1/commands":         answer(201, run),
			"GET /v1/runs/" + waitingID: answer(200, run),
			"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", api.ChunkType)
				for _, offset := range offsets {
					_ = json.NewEncoder(w).Encode(api.LogChunk{Stream: "stdout", Offset: offset, Data: []byte("one\n")})
				}
			},
		})
		for args, isResult := range map[string]bool{"run nightly --follow -q": true, "run --node n1 -- true": true, "run nightly --follow": false} {
			got, whole := execute(t.Context(), "", strings.Fields(args)...), name == "whole"
			if (got.code == app.ExitFailed) != (isResult && !whole) || got.stdout != "one\none\n" || strings.Contains(got.stderr, "The output of") == whole {
				t.Errorf("%s, rota %s: %v", name, args, got)
			}
		}
	}
}

func TestFollowedRunIsDeleted(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("index") {
				refuse(404, api.CodeNotFound, "check the name")(w, r)
				return
			}
			answer(200, stateOf(model.RunRunning, false))(w, r)
		},
	})
	if got := execute(t.Context(), "", "logs", "-f", waitingID); got.code != 1 || !strings.Contains(got.stderr, "no longer exists: its job was deleted") {
		t.Errorf("got %v", got)
	}
}

func TestShortReplicatedEndCanBeIncomplete(t *testing.T) {
	for missing, code := range map[string]int{"": 0, "the attempt was marked as lost": 1} {
		serve(t, map[string]http.HandlerFunc{
			"GET /v1/runs/" + failedID: answer(200, failedRun()),
			"GET /v1/runs/" + failedID + "/logs": func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("X-Rota-Log-Source", "tail")
				w.Header().Set(api.HeaderLogMissing, missing)
				_, _ = w.Write([]byte("one\n"))
			},
		})
		got := execute(t.Context(), "", "logs", failedID, "--attempt", "2")
		if got.code != code || !strings.HasSuffix(got.stdout, "one\n") || !strings.Contains(got.stderr, missing) {
			t.Errorf("missing %q: got %v", missing, got)
		}
	}
}

func TestFollowingWaitsForANodeThatIsStarting(t *testing.T) {
	var asked atomic.Bool
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/abcdef":      answer(200, failedRun()),
		"GET /v1/runs/" + failedID: answer(200, failedRun()),
		"GET /v1/runs/" + failedID + "/logs": func(w http.ResponseWriter, r *http.Request) {
			if !asked.Swap(true) {
				refuse(503, api.CodeNoLeader, "this node has not caught up")(w, r)
				return
			}
			_, _ = w.Write([]byte("all of it\n"))
		},
	})
	if got := execute(t.Context(), "", "logs", "abcdef", "-f", "--attempt", "2"); got.code != 0 || !strings.HasSuffix(got.stdout, "all of it\n") {
		t.Errorf("got %v", got)
	}
}
