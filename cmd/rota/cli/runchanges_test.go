package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// fakeChain serves a run in which one more task ends with each blocking read. It counts the tasks that it sends.
type fakeChain struct {
	mu                 sync.Mutex
	tasks, ended, sent int
	// ignoresParts makes it respond as the previous release does.
	ignoresParts bool
}

func (c *fakeChain) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	q := r.URL.Query()
	if q.Has("index") {
		c.ended = min(c.ended+1, c.tasks)
	}
	run := stateOf(model.RunSucceeded, true)
	run.TasksTotal, run.Tasks = c.tasks, nil
	first, last := 0, c.tasks
	if c.ended < c.tasks {
		run.State, run.EndedAt = model.RunRunning, 0
		since, _ := strconv.Atoi(q.Get("changed_since"))
		run.Partial = !c.ignoresParts && (since > 0 || q.Has("until_end"))
		if run.Partial && since > 0 {
			first, last = since-1, c.ended
		} else if run.Partial {
			last = 0
		}
	}
	for i := first; i < last; i++ {
		task := api.Task{RunTask: model.RunTask{Name: fmt.Sprint("t", i), State: model.TaskWaiting}}
		if i < c.ended {
			ran := model.Attempt{Number: 1, StartedAt: at(0), EndedAt: at(0), OutputBytes: 1}
			task.State, task.Items = model.TaskSucceeded, []api.Shard{{Shard: model.Shard{RunID: run.ID, Task: task.Name, Current: ran}, NodeName: "n1"}}
		}
		run.Tasks = append(run.Tasks, task)
	}
	c.sent += len(run.Tasks)
	w.Header().Set(api.HeaderIndex, strconv.Itoa(c.ended+1))
	_ = json.NewEncoder(w).Encode(run)
}

func TestWatchingDoesNotRereadAllTasks(t *testing.T) {
	const tasks = 20
	var followed strings.Builder
	for i := range tasks {
		fmt.Fprintf(&followed, "==> t%d, shard 0, attempt 1, on n1 <==\noutput of t%[1]d\n", i)
	}
	for flag, want := range map[string]string{"--wait": waitingID + "\n", "--follow": followed.String()} {
		for _, ignoresParts := range []bool{false, true} {
			chain := &fakeChain{tasks: tasks, ignoresParts: ignoresParts}
			serve(t, map[string]http.HandlerFunc{
				"POST /v1/jobs/nightly/run": answer(http.StatusCreated, stateOf(model.RunRunning, true)),
				"GET /v1/runs/" + waitingID: chain.ServeHTTP,
				"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
					fmt.Fprintln(w, "output of", r.URL.Query().Get("task"))
				},
			})
			if got := execute(t.Context(), "", "run", "nightly", "-q", flag); got.code != 0 || got.stdout != want {
				t.Errorf("%s: got %v", flag, got)
			}
			if !ignoresParts && chain.sent > 3*tasks {
				t.Errorf("%s has read %d tasks of a run that has %d", flag, chain.sent, tasks)
			}
		}
	}
}
