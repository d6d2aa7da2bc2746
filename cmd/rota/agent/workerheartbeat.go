package agent

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/clockfile"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/load"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/uplink"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/wire"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/sysmon"
)

// loadEvery is how often a heartbeat carries the worker's load. The load is most of a heartbeat's size.
const loadEvery = 4

// workerHeartbeats keeps the lease of a worker.
type workerHeartbeats struct {
	*Worker
	keeper leaseKeeper
	kept   *clockfile.Keeper
	meter  load.Meter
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
			sysmon.Sweep()
			count++
			h.sendWith(ctx, count%loadEvery == 0 || h.executor.Probe() != nil)
		}
	}
}

// send sends a heartbeat with the load.
func (h *workerHeartbeats) send(ctx context.Context) { h.sendWith(ctx, true) }

func (h *workerHeartbeats) sendWith(ctx context.Context, withLoad bool) {
	if h.keeper.askProcesses(ctx) != nil {
		return
	}
	hb := wire.Heartbeat{Applied: h.state.Read().Index(), Offset: h.clock.Uncorrected().WallOffset(), Stopping: h.lease.Dropped()}
	if withLoad {
		hb.Load = h.measure()
	}
	h.uplink.Heartbeat(hb)
}

func (h *workerHeartbeats) measure() *model.NodeLoad {
	measured := h.meter.Read(h.clock.Mono())
	measured.Weight, measured.Probe = h.executor.Load(), h.executor.Probe()
	h.disk.Report(&measured)
	return &measured
}

// take uses a response for the clock (rule W5) and for the lease (rule W4).
func (h *workerHeartbeats) take(ctx context.Context, r *uplink.Response) {
	h.clock.Sample(r.Now, r.NotBefore, max(r.NotAfter, r.NotBefore))
	h.kept.Save()
	if h.lease.CaughtUp(h.state.Read().Index()) {
		h.keeper.warnOfClock()
	}
	ctx, cancel := context.WithTimeout(ctx, supervisorTimeout)
	defer cancel()
	if err := h.keeper.renew(ctx, r.Sent, r.Lease); err != nil {
		h.logger.Debug("heartbeat failed", "error", err)
	}
}
