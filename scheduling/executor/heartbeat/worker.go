package heartbeat

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/transport/tick"
)

// loadEvery is how often a heartbeat carries the worker's load. The load is most of a heartbeat's size.
const loadEvery = 8

// saveClockEvery is how often a response is followed by saving cluster time.
const saveClockEvery = 120

// Clock is the part of clustertime.Clock that a worker's heartbeats use.
type Clock interface {
	Mono() int64
	Sample(now model.Time, sent, received int64)
	WarnOfWallOffset(*slog.Logger)
}

// Worker sends the heartbeats of a worker, and uses the responses for its lease and its clock.
type Worker struct {
	Keeper
	Incarnation uint64
	Uplink      *uplink.Uplink
	State       nodestate.State
	Executor    *executor.Engine
	Clock       Clock
	// Interval is the time between two heartbeats, and LeaseLength how long a grant lasts.
	Interval, LeaseLength time.Duration
	// WallOffset returns how far the wall clock is from cluster time without its correction.
	WallOffset func() time.Duration
	// SaveClock stores cluster time for the next agent.
	SaveClock func()
	// Measure returns the worker's current load.
	Measure func() *model.NodeLoad
	// KeepsJobs reports whether a stop leaves the jobs to another agent.
	KeepsJobs func() bool

	// responses counts the processed responses. Only Run uses it.
	responses int
	// contact is the latest base of contact.
	contact atomic.Int64
}

// Run sends heartbeats and takes their responses until ctx ends. The intervals count from the start of the agent, not
// from a common origin: thousands of heartbeats that arrive together would be poor samples of the leader's clock.
func (w *Worker) Run(ctx context.Context) error {
	ticker := time.NewTicker(w.Interval)
	defer ticker.Stop()
	for count := 1; ; {
		select {
		case <-ctx.Done():
			return nil
		case response := <-w.Uplink.Responses():
			w.take(ctx, &response)
		case <-w.Uplink.Changed():
			w.send(ctx, true)
		case <-ticker.C:
			if err := ConfirmedDead(w.State.Read().Self(), w.Incarnation); err != nil {
				return err
			}
			count++
			w.send(ctx, count%loadEvery == 0 || w.Executor.Probe() != nil)
		}
	}
}

// AnnounceStop notifies the leader that the lease is dropped, and waits for its response until ctx ends. An idle worker
// would otherwise exit before the leader knows, and the work that is then assigned to it would wait until it counts as lost.
func (w *Worker) AnnounceStop(ctx context.Context) {
	const poll = 5 * time.Millisecond
	began := w.Clock.Mono()
	w.send(ctx, true)
	for w.declined.Load() < began && ctx.Err() == nil {
		tick.Sleep(ctx, poll)
	}
}

func (w *Worker) send(ctx context.Context, withLoad bool) {
	if w.AskProcesses(ctx, w.contact.Load()) != nil {
		return
	}
	hb := wire.Heartbeat{Applied: w.State.Read().Index(), Offset: w.WallOffset(), Stopping: w.Lease.Dropped()}
	hb.Exiting = hb.Stopping && !w.KeepsJobs()
	if withLoad {
		hb.Load = w.Measure()
	}
	hb.Progress = w.Executor.TakeProgress()
	w.Uplink.Heartbeat(hb)
}

// take uses a response for the clock (rule W5) and for the lease (rule W4).
func (w *Worker) take(ctx context.Context, r *uplink.Response) {
	w.Clock.Sample(r.Now, r.NotBefore, max(r.NotAfter, r.NotBefore))
	// The next agent uses the saved time only until its first good sample, so the file need not follow every sample.
	w.responses++
	if w.responses%saveClockEvery == 1 {
		w.SaveClock()
	}
	if w.Lease.CaughtUp(w.State.Read().Index()) {
		w.Clock.WarnOfWallOffset(w.Logger)
	}
	previous := w.contact.Load()
	base := max(w.Renew(r.Sent, r.Lease), previous)
	w.contact.Store(base)
	// The next heartbeat passes the contact to the supervisor anyway, and a second call would be a large part of an idle
	// worker's cost. Only after an interruption may the jobs be about to be killed.
	if base-previous > int64(w.LeaseLength/2) {
		_ = w.AskProcesses(ctx, base) // it logs its failure
	}
}
