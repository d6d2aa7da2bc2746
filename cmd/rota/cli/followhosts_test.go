package cli

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// runOnHosts returns a run of a per_node task. If it has ended, each host has printed its number, without a line break.
func runOnHosts(state model.RunState, hosts int) api.Run {
	run := stateOf(state, true)
	task := &run.Tasks[0]
	task.PerNode, task.Shards, task.Items = true, hosts, nil
	for i := range hosts {
		shard := api.Shard{Shard: model.Shard{RunID: run.ID, Task: task.Name, Index: i, Label: fmt.Sprintf("h%04d", i)}}
		shard.Current = model.Attempt{Number: 1, Node: "id", StartedAt: at(-1)}
		if state.Ended() {
			tail := fmt.Append(nil, i)
			shard.Current.EndedAt, shard.Current.Tail, shard.Current.OutputBytes = at(0), tail, int64(len(tail))
		}
		task.Items = append(task.Items, shard)
	}
	return run
}

func TestFollowingManyHostsNeedsFewRequests(t *testing.T) {
	const hosts, streams, long = 2000, 16, 1500
	ended := runOnHosts(model.RunSucceeded, hosts)
	ended.Tasks[0].Items[long].Current.OutputBytes = 1 << 20
	restarted := &ended.Tasks[0].Items[0] // its first attempt is being streamed when it is lost
	restarted.Past = []model.Attempt{{Number: 1, Node: "id", StartedAt: at(-1), EndedAt: at(0), ExitResult: model.ExitResult{Outcome: model.AttemptLost}}}
	restarted.Current.Number = 2
	var requests atomic.Int32
	allOpen, hasEnded := make(chan struct{}), make(chan struct{})
	var reads atomic.Int32
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
			if !r.URL.Query().Has("index") {
				answer(200, runOnHosts(model.RunRunning, hosts))(w, r)
				return
			}
			<-allOpen
			answer(200, ended)(w, r)
			if reads.Add(1) == 1 {
				close(hasEnded)
			}
		},
		"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
			if !r.URL.Query().Has("follow") {
				return // a probe
			}
			if requests.Add(1) == streams {
				close(allOpen)
			}
			<-hasEnded
			fmt.Fprint(w, "from the node\nend")
		},
	})
	got := execute(t.Context(), "", "logs", "-f", waitingID)
	if !strings.Contains(got.stderr, "(h0000), attempt 1 has ended") {
		t.Errorf("the restart is not explained: %q", got.stderr)
	}
	want := []string{"h0000 | 0\n"}
	for i := range hosts {
		if i < streams || i == long {
			want = append(want, fmt.Sprintf("h%04d | end\n", i), fmt.Sprintf("h%04d | from the node\n", i))
		} else {
			want = append(want, fmt.Sprintf("h%04d | %[1]d\n", i))
		}
	}
	if lines := slices.Sorted(strings.Lines(got.stdout)); got.code != 0 || !slices.Equal(lines, want) || requests.Load() != streams+1 {
		t.Errorf("got %d lines with %d requests, want %d with %d: %.500v", len(lines), requests.Load(), len(want), streams+1, got)
	}
}

func TestLogsIncludeCalledRunsByHost(t *testing.T) {
	run := runOnHosts(model.RunSucceeded, 3)
	run.Tasks[0].WaitDriver = model.DriverJob
	handlers := map[string]http.HandlerFunc{"GET /v1/runs/gone": refuse(404, api.CodeNotFound, "no such run")}
	for i, id := range []string{"first", "gone", "third"} {
		shard := &run.Tasks[0].Items[i]
		shard.State, shard.Child, shard.Current.Node = model.ShardSucceeded, id, ""
		if called := runOnHosts(model.RunSucceeded, 1); id != "gone" {
			called.Tasks[0].PerNode, called.Tasks[0].Items[0].RunID = false, id
			handlers["GET /v1/runs/"+id] = answer(200, called)
		}
	}
	handlers["GET /v1/runs/"+waitingID] = answer(200, run)
	handlers["GET /v1/runs/{id}/logs"] = answer(200, api.LogLines{Lines: []api.LogLine{{Text: "found\n"}}})
	handlers["GET /v1/runs"] = answer(200, api.List[model.Run]{Items: []model.Run{run.Run}})
	serve(t, handlers)
	if got := execute(t.Context(), "", "logs", waitingID, "--grep", "f"); got.code != 1 || strings.Count(got.stdout, "found") != 2 || !strings.HasPrefix(got.stdout, "h0000 | ") {
		t.Errorf("--grep: got %v", got)
	}
	for _, follow := range []string{"--follow=false", "--follow"} {
		got := execute(t.Context(), "", "logs", waitingID, follow)
		if got.code != 1 || got.stdout != "h0000 | 0\nh0002 | 0\n" || !strings.Contains(got.stderr, "h0001 | The output of the called run gone is unavailable") {
			t.Errorf("%s: got %v", follow, got)
		}
	}
}
