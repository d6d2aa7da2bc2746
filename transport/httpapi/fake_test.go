package httpapi

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// testTimeout bounds what a test waits for.
const testTimeout = 10 * time.Second

func (nowhere) ServeHTTP(http.ResponseWriter, *http.Request) { panic("forwarded") }

type fakeCluster struct{ w *world }

func (c fakeCluster) AwaitFounded(context.Context) {}

func (c fakeCluster) IsLeader() bool { return c.w.leader.Load() }

func (c fakeCluster) Leader() (api.Leader, bool) {
	return api.Leader{ID: "id-1", Name: "n1", HTTP: "127.0.0.1:7701"}, !c.w.leaderless.Load()
}

func (c fakeCluster) ReadIndex(context.Context) (uint64, error) { return c.w.store.Index(), nil }

func (c fakeCluster) WaitApplied(_ context.Context, index uint64) error {
	c.w.waited.Store(index)
	return nil
}

func (c fakeCluster) Replayed(context.Context) error {
	if c.w.replaying.Load() {
		return transport.ErrNoLeader
	}
	return nil
}

func (c fakeCluster) NoLeader() (lost health.NoLeader) {
	if c.w.leaderless.Load() {
		lost.Since = start.Time()
		lost.Outside, _ = c.w.outside.Load().(string)
	}
	return lost
}

func (c fakeCluster) CaughtUp() bool { return c.w.caughtUp.Load() }

func (c fakeCluster) TransferLeadership(context.Context) (api.Leader, error) {
	if c.w.leaderless.Load() {
		return api.Leader{}, errors.New("raft: secret detail")
	}
	return api.Leader{ID: "id-2", Name: "n2", HTTP: "127.0.0.1:7702"}, nil
}

func (c fakeCluster) Voters() map[string]bool {
	if c.w.voters.Load() > 1 {
		return map[string]bool{"id-1": true, "id-9": true}
	}
	return map[string]bool{"id-1": true}
}

func (c fakeCluster) ConfirmDead(ctx context.Context, n *model.Node, by string) (uint64, error) {
	if n.ID == "id-1" {
		return 0, fmt.Errorf("%w: node n1 is not dead", model.ErrConflict)
	}
	c.w.must(model.OpConfirmDead, &fsm.ConfirmDead{At: start, ID: n.ID, Life: 1, By: by})
	return c.w.store.Index(), nil
}

func (c fakeCluster) Gossip() map[string]model.Gossip {
	return map[string]model.Gossip{"id-2": "failed", "id-5": "alive"}
}

func (c fakeCluster) Namesakes() map[string][]string {
	return map[string][]string{"id-2": {"127.0.0.1:99"}}
}

func (c fakeCluster) Health() map[string]model.Health {
	return map[string]model.Health{"id-3": "down", "id-4": "suspect"}
}

func (c fakeCluster) Loads(context.Context) map[string]api.NodeLoad {
	if c.w.loads != nil {
		return c.w.loads
	}
	return map[string]api.NodeLoad{"id-1": {Average: 0.5, Cores: 4, Weight: 7}}
}

func (c fakeCluster) Contacts(context.Context) map[string]api.NodeContact {
	return map[string]api.NodeContact{"id-3": {LastContact: start - 60e9, LeaseUntil: start - 57e9, AppliedIndex: 2}}
}

func (c fakeCluster) Survey(context.Context) (peers []health.Peer) {
	for id := range c.Voters() {
		peers = append(peers, health.Peer{ID: id, Name: strings.Replace(id, "id-", "n", 1), Voter: true, Reachable: id == "id-1"})
	}
	return peers
}

func (c fakeCluster) PlanScale(s model.Autoscale) (api.ScalePlan, error) {
	return api.ScalePlan{Nodes: 1, Delta: s.Min - 1}, nil
}

func (c fakeCluster) SetClock(_ context.Context, s api.SetClock) (api.ClockChange, uint64, error) {
	if c.w.leaderless.Load() {
		return api.ClockChange{}, 0, transport.ErrNoLeader
	}
	return api.ClockChange{From: start, To: s.Time, DryRun: s.DryRun, DueTimes: 7, Jobs: []api.ClockJob{}}, 0, nil
}

func (c fakeCluster) RTT() api.RTT {
	return api.RTT{Nodes: []string{"n1"}, Milliseconds: [][]*float64{{nil}}, Regions: []api.RegionRTT{}}
}

// fakeLogs holds one log; with follow it goes on until closed.
type fakeLogs struct {
	text   string
	more   chan string
	opened atomic.Pointer[logOpen]
}

type logOpen struct {
	Ref    model.AttemptRef
	Stream string
	Follow bool
	Tail   int64
}

func (f *fakeLogs) Chunks(ref model.AttemptRef, from []StreamStart, follow bool) (ChunkCopier, error) {
	stream := from[0].Stream
	opened := &logOpen{ref, stream, follow, from[0].Tail}
	if len(from) > 1 {
		opened.Stream = "both"
	}
	f.opened.Store(opened)
	if f.text == "" {
		return nil, fmt.Errorf("log of %s: %w", ref, model.ErrNotFound)
	}
	return func(ctx context.Context, send func(api.LogChunk) error) error {
		for text, offset, more := f.text, int64(0), true; more; {
			if err := send(api.LogChunk{Stream: stream, Offset: offset, Data: []byte(text)}); err != nil || !follow {
				return err
			}
			offset += int64(len(text))
			select {
			case text, more = <-f.more:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		return nil
	}, nil
}

func (*fakeLogs) Part(model.AttemptRef, StreamStart, int64) (LogPart, error) {
	return LogPart{}, model.ErrNotFound
}

func (*fakeLogs) Stream(model.AttemptRef, string) (Stream, error) { return nil, model.ErrNotFound }

func (*fakeLogs) MissingOutputReason(context.Context, model.AttemptRef) string { return "" }
