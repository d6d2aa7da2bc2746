package agent

import (
	"context"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/trigger"
)

const pathTrigger = "/v1/internal/trigger"

// watchTriggers reports this machine's boot and the changes of its paths until ctx ends.
func (r *runner) watchTriggers(ctx context.Context, node string, lease *executor.Lease, report func(context.Context, model.NoteTrigger) error) error {
	w := trigger.Watcher{
		State: r.state, NodeID: node, Boot: r.seams.Boot, Report: report, Logger: r.log.Slog(),
		JobUser: r.cfg.JobUser, As: proc.NewInspector().As, Errors: r.nodeErrors, MemoryDir: filepath.Join(r.cfg.DataDir, "watched"),
		InContact: func() bool {
			_, _, ok := lease.Check(r.seams.Mono(), r.state.Read().Index())
			return ok
		},
	}
	return w.Run(ctx)
}

// machineBoot is the real thing of Seams.Boot.
func machineBoot() (string, time.Duration, error) {
	id, err := proc.BootID()
	return id, time.Duration(proc.Mono()), err
}

func (s *nodeService) sendTrigger(ctx context.Context, note model.NoteTrigger) error {
	return s.callLeader(ctx, leaderRequest{path: pathTrigger, in: note, local: func(ctx context.Context) error {
		return s.asLeader.NoteTrigger(ctx, note)
	}})
}
