package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/disk"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logging"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/outputcopy"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// runner is what a server and a worker have in common: the data directory, the executor with its processes, and the
// goroutines of the agent.
type runner struct {
	node  node
	cfg   config.Config
	seams Seams
	log   *logging.Log

	// state is what concerns this node, whether it comes from a replica or from a slice.
	state     nodestate.State
	disk      *disk.Watcher
	executor  *executor.Engine
	processes Processes
	// sender copies this node's output; it is nil in a simulation. holder and archiver are nil on a worker, and archiver
	// also without an output store.
	sender   *outputcopy.Sender
	holder   *outputcopy.Holder
	archiver *outputcopy.Archiver

	// nodeErrors holds the lasting errors that the heartbeats report.
	nodeErrors *nodeerrors.Board
	// marked is true while the data directory says that this agent is running, and failed after a fatal error.
	marked, failed atomic.Bool

	// keep is true if a stop leaves the processes to the next agent.
	keep     atomic.Bool
	unlock   func() error // of the data dir
	loops    *errgroup.Group
	endLoops context.CancelFunc
	work     *errgroup.Group // the executor, which stops before the loops
	endWork  context.CancelFunc
	fatal    chan error // of one
	stop     sync.Once
	stopErr  error
}

// node has the steps of a stop that differ between a server and a worker.
type node interface {
	// askToDrain asks the leader once to give the node no more work. final is true if asking again would not help.
	askToDrain(ctx context.Context) (final bool, err error)
	shutdown(ctx context.Context) error
}

// init completes the seams, and prepares the runner. cfg must be complete.
func (r *runner) init(n node, cfg config.Config, seams Seams) {
	r.node = n
	seams.complete()
	r.cfg, r.seams, r.log, r.fatal = cfg, seams, logging.New(seams.Logger.Handler()), make(chan error, 1)
	r.keep.Store(seams.KeepProcesses)
	r.disk = disk.NewWatcher(cfg.DataDir, cfg.OutputDir(), cfg.Workspaces(), r.makeRoom, r.log.Slog())
}

// makeRoom has old copies and old output removed, because the disk is nearly full.
func (r *runner) makeRoom(bytes, inodes int64) {
	if r.holder != nil && r.holder.MakeRoom() {
		return // the watcher asks again if the copies were not enough
	}
	r.executor.MakeRoom(bytes, inodes)
}

// fail ends the node for a fault that it cannot go on with.
func (r *runner) fail(err error) {
	r.failed.Store(true)
	select {
	case r.fatal <- err:
	default:
	}
}

// lockDataDir keeps a second agent off the data dir until this process ends.
func (r *runner) lockDataDir(ctx context.Context) error {
	if err := os.MkdirAll(r.cfg.DataDir, 0o700); err != nil {
		return fmt.Errorf("creating the data directory: %w", err)
	}
	path := filepath.Join(r.cfg.DataDir, datadir.LockName)
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fmt.Errorf("locking the data directory: %w", err)
	}
	if !datadir.LockFile(ctx, f) {
		f.Close()
		return datadir.InUse(r.cfg.DataDir)
	}
	r.unlock = f.Close
	return datadir.CheckRole(r.cfg.DataDir, r.cfg.Worker)
}

// openExecutor makes the executor of the node self. It adds the runner's own settings to cfg.
func (r *runner) openExecutor(ctx context.Context, self *model.Node, cfg executor.Config) error {
	// What an earlier agent has started may end before the executor exists.
	made := make(chan struct{})
	onEnd := func(result proc.Result) {
		<-made
		r.executor.Ended(result)
	}
	var err error
	if r.seams.Processes != nil {
		r.processes, err = r.seams.Processes(onEnd)
	} else {
		r.processes, err = proc.New(ctx, proc.Options{
			Dir: filepath.Join(r.cfg.DataDir, "exec"), StopAfter: r.seams.Timing.StopAfter, OnEnd: onEnd, Logger: r.log.Slog(), OutputRoot: r.cfg.OutputDir(),
		})
	}
	if err != nil {
		return err
	}
	cfg.State, cfg.Processes, cfg.Logger = r.state, r.processes, r.log.Slog()
	cfg.NodeID, cfg.NodeName, cfg.Incarnation, cfg.Capacity, cfg.JobUser = self.ID, self.Name, self.Incarnation, self.Capacity, r.cfg.JobUser
	cfg.PullEnv, cfg.Alarm = r.cfg.ProxyEnv(), r.seams.Alarm
	cfg.OutputDir, cfg.OutputMaxAge, cfg.OutputMaxBytes = r.cfg.OutputDir(), r.cfg.OutputMaxAge, r.cfg.OutputMaxSize
	if !r.cfg.KeepsNewestOutput() {
		cfg.KeptRuns = nil
	}
	cfg.ItemsDir = cmp.Or(r.seams.ItemsDir, "/dev/shm")
	cfg.WorkspaceDir, cfg.OutputEnded = r.cfg.Workspaces(), r.outputEnded
	r.executor = executor.New(cfg)
	close(made)
	return nil
}

// beginLoops returns a function that starts a goroutine of the agent. An error of such a loop ends the node.
func (r *runner) beginLoops() (run func(name string, loop func(context.Context) error)) {
	var ctx context.Context
	ctx, r.endLoops = context.WithCancel(context.Background())
	r.loops, ctx = errgroup.WithContext(ctx)
	return func(name string, loop func(context.Context) error) {
		r.loops.Go(func() error {
			err := loop(ctx)
			if err != nil && ctx.Err() == nil {
				r.fail(fmt.Errorf("%s: %w", name, err))
			}
			return err
		})
	}
}

func (r *runner) startExecutor() {
	var work context.Context
	work, r.endWork = context.WithCancel(context.Background())
	r.work, work = errgroup.WithContext(work)
	r.work.Go(func() error {
		err := r.executor.Run(work)
		if err != nil && work.Err() == nil {
			r.fail(fmt.Errorf("executor: %w", err))
		}
		return err
	})
}

// held counts the attempts that the log binds to this node.
func (r *runner) held() int {
	n := 0
	for range r.state.Read().Held() {
		n++
	}
	return n
}

// stopFailed stops a node that cannot go on because of cause, and returns soon
// whatever hangs: to the others a leader leads until its process ends, even one
// whose disk no longer takes anything.
func (r *runner) stopFailed(ctx context.Context, cause error) error {
	r.log.Slog().Error("stopping: this node cannot continue", "error", cause)
	return errors.Join(cause, within(failedTimeout, func() error { return r.Stop(ctx) }))
}

// Fatal returns the channel that receives a fault with which the node cannot continue. The receiver should call Stop.
func (r *runner) Fatal() <-chan error { return r.fatal }
