package executor

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// firstSweep delays the first sweep, which reads the whole output directory, until the start of the agent is over.
	firstSweep = time.Minute
	sweepEvery = 10 * time.Minute
	// settleEvery is how often the output of finished attempts is measured, while there are any attempts.
	settleEvery = 5 * time.Second
)

// room is how much space must be freed by removing old output.
type room struct{ bytes, inodes int64 }

// MakeRoom has the oldest output removed soon, until that much space has been freed. It does not block. A request that
// arrives while output is being removed is ignored, so the caller must repeat it if the disk is still short of space.
func (e *Engine) MakeRoom(bytes, inodes int64) {
	select {
	case e.wanted <- room{bytes, inodes}:
	default: // an earlier request is waiting
	}
}

// watchOutput has the output of an attempt counted when the attempt has finished. dir may be empty. The attempt must be
// in e.attempts already.
func (e *Engine) watchOutput(dir string) {
	if dir != "" {
		e.sweeper.Open(dir)
		tick.Wake(e.opened)
	}
}

// sweep removes old output and leftover item files.
func (e *Engine) sweep(ctx context.Context) error {
	next := time.NewTimer(firstSweep)
	defer next.Stop()
	// Exactly one of these channels is not nil.
	opened, settle := e.opened, (<-chan time.Time)(nil)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-opened:
			opened, settle = nil, time.After(settleEvery)
		case <-settle:
			opened, settle = e.opened, nil
			if !e.settleOutput(ctx) {
				opened, settle = nil, time.After(0)
			}
		case now := <-next.C:
			e.sweepOnce(ctx, room{}, now)
			e.sweepAttemptFiles()
			next.Reset(sweepEvery)
		case wanted := <-e.wanted:
			removed := e.sweepOnce(ctx, wanted, time.Now())
			if removed.Removed > 0 {
				e.cfg.Logger.Info("removed old job output early, because disk space is low", "dir", e.cfg.OutputDir, "attempts", removed.Removed, "bytes", removed.RemovedBytes)
			}
		}
	}
}

// settleOutput passes the output of finished attempts to the sweeper. It returns false if some of it still waits.
func (e *Engine) settleOutput(ctx context.Context) (done bool) {
	opened := e.sweeper.Opened() // read first, so that inUse has every attempt that has opened one of them
	count, inUse := len(opened), e.outputInUse()
	finished := slices.DeleteFunc(opened, func(dir string) bool { return inUse[dir] })
	if len(finished) < count {
		tick.Wake(e.opened)
	}
	return e.sweeper.Settle(ctx, finished, e.isOver)
}

// outputInUse returns the output directories of the attempts that the executor still holds.
func (e *Engine) outputInUse() map[string]bool {
	dirs := map[string]bool{}
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, a := range e.attempts {
		dirs[a.dir] = true
	}
	for a := range e.adopting {
		dirs[a.dir] = true
	}
	return dirs
}

// isOver is false for an attempt that the log still counts as held. A handler call that another server follows now may
// return to this one, which then continues its output.
func (e *Engine) isOver(a outputfs.Attempt) bool {
	s := e.cfg.State.Read().Shard(a.RunID, a.Task, a.Shard)
	return s == nil || !s.State.Held() || s.Current.Number != a.Attempt
}

func (e *Engine) sweepOnce(ctx context.Context, wanted room, now time.Time) outputfs.SweepResult {
	e.settleOutput(ctx)
	inUse := e.outputInUse()
	limits := outputfs.Limits{
		MaxAge: e.cfg.OutputMaxAge, MaxBytes: e.cfg.OutputMaxBytes, FreeBytes: wanted.bytes, FreeInodes: wanted.inodes,
		Live: func(dir string) bool { return inUse[dir] }, Now: now,
	}
	if e.cfg.KeptRuns != nil {
		limits.Exempt = func(dirs []string) ([]string, bool) { return e.exemptDirs(ctx, dirs) }
	}
	report, err := e.sweeper.Sweep(ctx, limits)
	if err := e.mounts.Report(e.cfg.Logger, err); err != nil && ctx.Err() == nil {
		e.cfg.Logger.Warn("cannot remove old job output; trying again later", "dir", e.cfg.OutputDir, "error", err)
	}
	if report.Removed > 0 {
		// A request that is waiting was computed before this space was freed, and would free it a second time.
		select {
		case <-e.wanted:
		default:
		}
	}
	return report
}

// exemptDirs returns the output directories that stay regardless of their age. ok is false if that cannot be determined.
func (e *Engine) exemptDirs(ctx context.Context, dirs []string) (exempt []string, ok bool) {
	byRun := map[model.RunRef][]string{}
	for _, dir := range dirs {
		if a, ok := outputfs.ParseDir(e.cfg.OutputDir, dir); ok {
			run := model.RunRef{ID: a.RunID, CreateIndex: a.RunIndex}
			byRun[run] = append(byRun[run], dir)
		}
	}
	kept, err := e.cfg.KeptRuns(ctx, slices.Collect(maps.Keys(byRun)))
	if err != nil {
		e.cfg.Logger.Debug("cannot determine which old output is needed; keeping it until the next sweep", "error", err)
		return nil, false
	}
	for _, run := range kept {
		exempt = append(exempt, byRun[run]...)
	}
	return exempt, true
}
