package agent

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/tick"
)

// noteLeader adds this leader's term to the history of the cluster.
func (a *Agent) noteLeader(ctx context.Context) {
	note := fsm.NoteLeader{At: a.clock.Now(), Term: a.raft.Raft().CurrentTerm(), Name: a.self.Name}
	note.Planned = a.raft.UnplannedTerm() == 0 && len(a.Voters()) > 1 // a single voter asks nobody for a vote
	for ctx.Err() == nil {
		if _, _, err := a.propose(ctx, model.OpNoteLeader, note); err == nil {
			return
		}
		tick.Sleep(ctx, time.Second*a.pace)
	}
}

// markRunning makes the next agent report a crash, unless markStopped is called first.
func (r *runner) markRunning() {
	if err := datadir.MarkRunning(r.cfg.DataDir); err != nil {
		r.log.Slog().Warn("cannot mark the agent as running in the data directory; if it crashes, the crash will be recorded as a normal restart", "dir", r.cfg.DataDir, "error", err)
		return
	}
	r.marked.Store(true)
}

// markStopped is called when a stop begins, so that a stop that is cut short does not count as a crash. It does nothing
// after a fatal error.
func (r *runner) markStopped() {
	if r.failed.Load() || !r.marked.Swap(false) {
		return
	}
	if err := within(time.Second, func() error { return datadir.MarkStopped(r.cfg.DataDir) }); err != nil {
		r.log.Slog().Warn("cannot mark the agent as stopped in the data directory; this stop may be recorded as a crash", "dir", r.cfg.DataDir, "error", err)
	}
}
