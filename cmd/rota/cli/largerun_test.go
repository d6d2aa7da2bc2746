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

// runOfShards returns a run whose shards have failed after printing more than the run holds.
func runOfShards(n int, perNode bool) api.Run {
	run := stateOf(model.RunFailed, true)
	task := &run.Tasks[0]
	first := task.Items[0]
	first.State, first.Current.EndedAt, first.Current.OutputBytes = model.ShardFailed, at(0), 5000
	task.State, task.Shards, task.PerNode, task.Items = model.TaskFailed, n, perNode, nil
	for first.Index = range n {
		first.NodeName = fmt.Sprint("n", first.Index)
		task.Items = append(task.Items, first)
	}
	return run
}

func TestOutputOfShardsIsRequestedTogether(t *testing.T) {
	const shards = 20
	for _, flags := range []string{"", "--follow", "--failed", "--grep=shard"} {
		for _, perNode := range []bool{false, true} {
			var requests atomic.Int32
			allArrived := make(chan struct{})
			patience, cancel := context.WithTimeout(t.Context(), 20*time.Second)
			t.Cleanup(cancel)
			serve(t, map[string]http.HandlerFunc{
				"GET /v1/runs/{id}": answer(200, runOfShards(shards, perNode)),
				"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
					if requests.Add(1) == shards {
						close(allArrived)
					}
					select {
					case <-allArrived:
					case <-patience.Done():
						refuse(400, api.CodeBadRequest, "the other shards were not requested")(w, r)
						return
					}
					text := fmt.Sprintf("<shard 0%s>\n", r.URL.Query().Get("shard"))
					if r.URL.Query().Has("grep") {
						answer(200, api.LogLines{Lines: []api.LogLine{{Stream: "stdout", Text: text}}})(w, r)
						return
					}
					fmt.Fprint(w, text)
				},
			})
			got := execute(t.Context(), "", strings.Fields("logs "+waitingID[:api.MinRunID]+" "+flags)...)
			rest, inOrder := got.stdout, true
			for i := 1; i < shards && inOrder; i++ {
				_, rest, inOrder = strings.Cut(rest, fmt.Sprintf("<shard 0%d>", i))
			}
			if got.code != 0 || !inOrder || requests.Load() != shards {
				t.Fatalf("logs %s, per_node %t: %d requests: %v", flags, perNode, requests.Load(), got)
			}
		}
	}
}

func TestOutputThatIsLargerThanExpectedIsPrintedWhole(t *testing.T) {
	large := strings.Repeat("a line\n", 100_000)
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID:           answer(200, runOfShards(2, false)),
		"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, large) },
	})
	if got := execute(t.Context(), "", "logs", waitingID); got.code != 0 || strings.Count(got.stdout, large) != 2 {
		t.Errorf("exit code %d after %d bytes: %s", got.code, len(got.stdout), got.stderr)
	}
}

func TestCommandsRequestOnlyTheShardsThatTheyShow(t *testing.T) {
	for command, want := range map[string]string{
		"status RUN":         "summary=true",
		"status RUN -o json": "",
		"shards RUN -n 10":   "limit=11",
		"shards RUN main -n 0 --state failed --node n3 --slowest": "node=n3&slowest=true&state=failed&task=main",
	} {
		serve(t, map[string]http.HandlerFunc{
			"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
				if r.URL.RawQuery != want {
					t.Errorf("%s: the query is %q, want %q", command, r.URL.RawQuery, want)
				}
				answer(200, runOfShards(30, false))(w, r)
			},
		})
		if got := execute(t.Context(), "", strings.Fields(strings.Replace(command, "RUN", waitingID, 1))...); got.code != 0 {
			t.Errorf("%s: got %v", command, got)
		}
	}
}
