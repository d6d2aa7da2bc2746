package agent

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/clockfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// loadEvery is how often a heartbeat carries the worker's load. The load is most of a heartbeat's size.
const loadEvery = 8

// saveClockEvery is how often a response is followed by saving cluster time.
const saveClockEvery = 120

// workerHeartbeats keeps the lease of a worker.
type workerHeartbeats struct {
	*Worker
	keeper leaseKeeper
	kept   *clockfile.Keeper
	// responses counts the processed responses. Only run uses it.
	responses int
	// contact is the latest base of contact.
	contact atomic.Int64
}

// run sends heartbeats and takes their responses until ctx ends. The intervals count from the start of the agent, not
// from a common origin: thousands of heartbeats that arrive together would be poor samples of the leader's clock.
func (h *workerHeartbeats) run(ctx context.Context) error {
	ticker := time.NewTicker(h.seams.Timing.Heartbeat)
	defer ticker.Stop()
	for count := 1; ; {
		select {
		case <-ctx.Done():
			return nil
		case response := <-h.uplink.Responses():
			h.take(ctx, &response)
		case <-h.uplink.Changed():
			h.send(ctx)
		case <-ticker.C:
			if err := confirmedDead(h.state.Read().Self(), h.self.Incarnation); err != nil {
				return err
			}
			count++
			h.sendWith(ctx, count%loadEvery == 0 || h.executor.Probe() != nil)
		}
	}
}

// send sends a heartbeat with the load.
func (h *workerHeartbeats) send(ctx context.Context) { h.sendWith(ctx, true) }

func (h *workerHeartbeats) sendWith(ctx context.Context, withLoad bool) {
	if h.keeper.askProcesses(ctx, h.contact.Load()) != nil {
		return
	}
	hb := wire.Heartbeat{Applied: h.state.Read().Index(), Offset: h.clock.Uncorrected().WallOffset(), Stopping: h.lease.Dropped()}
	hb.Exiting = hb.Stopping && !h.keep.Load()
	if withLoad {
		hb.Load = h.measure()
	}
	hb.Progress = h.executor.TakeProgress()
	h.uplink.Heartbeat(hb)
}

func (h *workerHeartbeats) measure() *model.NodeLoad {
	measured := h.seams.Load(h.clock.Mono())
	measured.Weight, measured.Probe = h.executor.Load(), h.executor.Probe()
	h.disk.Report(&measured)
	h.reportCopies(&measured)
	measured.Findings = nodeerrors.OfWorker(h.nodeErrors.Current(h.state.Read().Settings().ClockOrZero().Correction))
	return &measured
}

// take uses a response for the clock (rule W5) and for the lease (rule W4).
func (h *workerHeartbeats) take(ctx context.Context, r *uplink.Response) {
	h.clock.Sample(r.Now, r.NotBefore, max(r.NotAfter, r.NotBefore))
	// The next agent uses the saved time only until its first good sample, so the file need not follow every sample.
	if h.responses++; h.responses%saveClockEvery == 1 {
		h.kept.Save()
	}
	if h.lease.CaughtUp(h.state.Read().Index()) {
		h.keeper.warnOfClock()
	}
	previous := h.contact.Load()
	base := max(h.keeper.renew(r.Sent, r.Lease), previous)
	h.contact.Store(base)
	// The next heartbeat passes the contact to the supervisor anyway, and a second call would be a large part of an idle
	// worker's cost. Only after an interruption may the jobs be about to be killed.
	if base-previous > int64(h.seams.Timing.Lease/2) {
		_ = h.keeper.askProcesses(ctx, base) // it logs its failure
	}
}
