package cli

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/pipetest"
)

// runVirtual runs a subtest in virtual time.
func runVirtual(t *testing.T, name string, test func(*testing.T)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
}

// serveInMemory is like serve, for a test in virtual time. It returns a command tree that can reach the fake agent.
func serveInMemory(t *testing.T, handlers map[string]http.HandlerFunc) *cobra.Command {
	mux, network := http.NewServeMux(), pipetest.Network{}
	for pattern, h := range handlers {
		mux.HandleFunc(pattern, h)
	}
	server := network.Serve(mux)
	t.Cleanup(server.Close)
	t.Setenv(app.AddrVariable, server.URL)
	a := &app.App{
		Clock:     func() time.Time { return present },
		NewClient: func(addr string) (*api.Client, error) { return api.NewClientOver(addr, network.Dial) },
	}
	return rootCommand(a, Options{})
}

// noteRecorder records notes, and whether the note about an unreachable node was among them.
type noteRecorder struct {
	strings.Builder
	unreachable atomic.Bool
}

func (n *noteRecorder) Write(p []byte) (int, error) {
	if strings.Contains(string(p), "is unreachable, and no other node") {
		n.unreachable.Store(true)
	}
	return n.Builder.Write(p)
}

// TestFollowWhenTheNodeDiesInMidStream marks the attempt as lost only after the note, so it requires both the note
// and the end of the wait.
func TestFollowWhenTheNodeDiesInMidStream(t *testing.T) {
	hang := func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }
	for name, node := range map[string]struct{ stream, later http.HandlerFunc }{
		"killed":     {func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, refuse(503, api.CodeUnreachable, "unreachable")},
		"power loss": {hang, hang},
	} {
		runVirtual(t, name, func(t *testing.T) {
			var notes noteRecorder
			var dead atomic.Bool
			root := serveInMemory(t, map[string]http.HandlerFunc{
				"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
					run := stateOf(model.RunRunning, true)
					if notes.unreachable.Load() {
						current := &run.Tasks[0].Items[0].Current
						run.State, current.Outcome, current.EndedAt = model.RunFailed, model.AttemptLost, at(0)
					}
					answer(200, run)(w, r)
				},
				"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
					if dead.Swap(true) {
						node.later(w, r)
						return
					}
					w.Header().Set("Content-Type", api.ChunkType)
					_ = json.NewEncoder(w).Encode(api.LogChunk{Stream: "stdout", Data: []byte("one\n")})
					_ = http.NewResponseController(w).Flush()
					node.stream(w, r)
				},
			})
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
			defer cancel()
			var out strings.Builder
			code := Main(ctx, root, []string{"logs", "-f", waitingID}, strings.NewReader(""), &out, &notes)
			if code != app.ExitFailed || out.String() != "one\n" || !strings.Contains(notes.String(), "the attempt was lost with its node") {
				t.Errorf("exit code %d, output %q, notes %q", code, &out, notes.String())
			}
		})
	}
}

// TestFollowOutlastsAShortStall resumes the stream only after a probe has failed and the follower has read the given
// state of the attempt, so it shows that neither ends the wait.
func TestFollowOutlastsAShortStall(t *testing.T) {
	for _, outcome := range []string{model.AttemptSucceeded, model.AttemptLost} {
		runVirtual(t, outcome, func(t *testing.T) {
			var probes atomic.Int32
			var finished atomic.Bool
			resume := make(chan struct{})
			root := serveInMemory(t, map[string]http.HandlerFunc{
				"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
					run := stateOf(model.RunRunning, true)
					if current := &run.Tasks[0].Items[0].Current; finished.Load() {
						run.State = model.RunSucceeded
					} else if probes.Load() > 0 {
						current.Outcome, current.EndedAt = outcome, at(0)
					}
					answer(200, run)(w, r)
				},
				"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
					if r.FormValue("tail") != "" {
						if probes.Add(1) == 2 {
							close(resume)
						}
						<-r.Context().Done()
						return
					}
					w.Header().Set("Content-Type", api.ChunkType)
					_ = json.NewEncoder(w).Encode(api.LogChunk{Stream: "stdout", Data: []byte("one\n")})
					_ = http.NewResponseController(w).Flush()
					select {
					case <-resume:
					case <-r.Context().Done():
					}
					finished.Store(true)
					_ = json.NewEncoder(w).Encode(api.LogChunk{Stream: "stdout", Offset: 4, Data: []byte("two\n")})
				},
			})
			var out, notes strings.Builder
			code := Main(t.Context(), root, []string{"logs", "-f", waitingID}, strings.NewReader(""), &out, &notes)
			if out.String() != "one\ntwo\n" || notes.Len() > 0 {
				t.Errorf("exit code %d, output %q, notes %q", code, &out, &notes)
			}
		})
	}
}
