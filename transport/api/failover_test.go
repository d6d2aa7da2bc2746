package api_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/pipetest"
)

// Conditions of the first of two agents.
const (
	healthy = iota
	dead
	leaderless
)

// twoAgents returns a client whose first agent sends the beginning of a stream and then falls silent, in the given
// condition. If it is healthy, it is only slow. The second agent sends the rest.
func twoAgents(t *testing.T, condition int) *api.Client {
	network := pipetest.Network{}
	var failed atomic.Bool
	first := network.Serve(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path != "/readyz":
			failed.Store(true)
			sendPart(w, r, 0, "one")
			select {
			case <-r.Context().Done():
			case <-time.After(30 * time.Second):
				sendPart(w, r, 3, "old")
			}
		case failed.Load() && condition == dead:
			<-r.Context().Done()
		case failed.Load() && condition == leaderless:
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	second := network.Serve(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { sendPart(w, r, 3, "two") }))
	c, err := api.NewClientOver(first.URL+","+second.URL, network.Dial)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		c.Close()
		first.Close()
		second.Close()
	})
	return c
}

// sendPart sends text in the format of the request's route. A blocking read has no first part.
func sendPart(w http.ResponseWriter, r *http.Request, offset int64, text string) {
	switch {
	case strings.HasSuffix(r.URL.Path, "/logs"):
		w.Header().Set("Content-Type", api.ChunkType)
		_ = json.NewEncoder(w).Encode(api.LogChunk{Stream: "stdout", Offset: offset, Data: []byte(text)})
	case r.URL.Path == "/v1/events":
		fmt.Fprintf(w, "data: {\"kind\":%q}\n\n", text)
	case !strings.HasPrefix(r.URL.Path, "/v1/runs/"):
		fmt.Fprint(w, text)
	case offset == 0:
		return
	default:
		fmt.Fprintf(w, `{"id":"one%s"}`, text)
	}
	_ = http.NewResponseController(w).Flush()
}

func readAll(body io.ReadCloser, err error) string {
	if err != nil {
		return err.Error()
	}
	defer body.Close()
	text, err := io.ReadAll(body)
	if err != nil {
		return string(text) + " broken"
	}
	return string(text)
}

func TestReadsLeaveAFailedAgent(t *testing.T) {
	resumed := [...]string{healthy: "oneold", dead: "onetwo", leaderless: "onetwo"}
	for name, test := range map[string]struct {
		read func(context.Context, *api.Client) string
		want [3]string
	}{
		"output": {func(ctx context.Context, c *api.Client) string {
			return readAll(c.Logs(ctx, "run", api.LogQuery{Follow: true}))
		}, resumed},
		"events": {func(ctx context.Context, c *api.Client) (kinds string) {
			for e := range c.Events(ctx, 0) {
				kinds += e.Kind
				if len(kinds) == len("onetwo") {
					break
				}
			}
			return kinds
		}, resumed},
		"blocking read": {func(ctx context.Context, c *api.Client) string {
			run, _, err := c.Run(ctx, "run", api.Read{After: 1, Wait: time.Minute})
			if err != nil {
				return err.Error()
			}
			return run.ID
		}, resumed},
		"log of a named node": {func(ctx context.Context, c *api.Client) string {
			if text := readAll(c.Monitor(ctx, api.MonitorQuery{Node: "n3"})); text != "one broken" {
				return text
			}
			return "one" + readAll(c.Monitor(ctx, api.MonitorQuery{Node: "n3"}))
		}, resumed},
		"log of the agent": {func(ctx context.Context, c *api.Client) string {
			return readAll(c.Monitor(ctx, api.MonitorQuery{}))
		}, [...]string{"oneold", "one broken", "oneold"}},
		"backup": {func(ctx context.Context, c *api.Client) string {
			return readAll(c.Backup(ctx, true))
		}, [...]string{"oneold", "one broken", "oneold"}},
	} {
		for condition, want := range test.want {
			synctest.Test(t, func(t *testing.T) {
				if got := test.read(t.Context(), twoAgents(t, condition)); got != want {
					t.Errorf("%s in condition %d: got %q, want %q", name, condition, got, want)
				}
			})
		}
	}
}
