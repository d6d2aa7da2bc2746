package trigger

import (
	"cmp"
	"context"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/scheduling/language/match"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// lookEvery is the time between two looks at a path, and between two tries of a report.
	lookEvery = 500 * time.Millisecond
	// idleShare: a look that takes long is followed by a pause so many times as long.
	idleShare = 20
	// reportTimeout bounds one report.
	reportTimeout = 5 * time.Second
)

// Watcher watches the triggers of one node. All fields but JobUser, As, Errors and InContact are required.
type Watcher struct {
	State  nodestate.State
	NodeID string
	// Boot returns the ID of the machine's boot, and how long ago that was.
	Boot func() (id string, uptime time.Duration, err error)
	// Report has the leader commit a report. It is called concurrently.
	Report func(context.Context, model.NoteTrigger) error
	Logger *slog.Logger
	// JobUser is the user of tasks that name none; empty means the agent's user.
	JobUser string
	// As calls f with the file permissions of a user. If it is nil, paths are read as the agent's user.
	As func(user string, f func()) error
	// Errors receives an error for each trigger that cannot be watched or reported.
	Errors *nodeerrors.Board
	// InContact reports whether the node is in contact with a leader. Only then is a failed report an error.
	InContact func() bool
	// MemoryDir holds an empty file for each watched directory that has existed, so that its absence is also an error
	// after a restart. It is optional.
	MemoryDir string
}

// watchKey names a trigger under the rules of one epoch.
type watchKey struct {
	job     model.JobKey
	epoch   uint64
	trigger string
}

// Run watches until ctx ends. It returns nil.
func (w *Watcher) Run(ctx context.Context) error {
	var loops sync.WaitGroup
	defer loops.Wait()
	running := map[watchKey]context.CancelFunc{}
	for ctx.Err() == nil {
		v := w.State.Watch()
		wanted := w.wanted(v)
		for key, stop := range running {
			if _, still := wanted[key]; !still {
				stop()
				delete(running, key)
			}
		}
		for key, t := range wanted {
			if running[key] == nil {
				one, stop := context.WithCancel(ctx)
				running[key] = stop
				loops.Go(func() {
					w.watch(one, key, t)
					if ctx.Err() == nil && w.MemoryDir != "" { // the trigger is gone
						_ = os.Remove(w.memoryOf(key)) // it may not exist
					}
				})
			}
		}
		tick.Sleep(ctx, lookEvery/5) // many jobs may be applied in a row
		_ = v.Wait(ctx)
	}
	return nil
}

// wanted returns the triggers that this node is to watch.
func (w *Watcher) wanted(v nodestate.View) map[watchKey]model.Trigger {
	wanted := map[watchKey]model.Trigger{}
	node := v.Self()
	for row := range v.WatchedJobs() {
		if node == nil || !Watches(node, &row.Rules) {
			continue
		}
		for _, t := range row.Rules.Triggers {
			wanted[watchKey{row.JobKey(), row.Epoch, t.String()}] = t
		}
	}
	return wanted
}

// Watches reports whether a node watches the triggers of a job. For a worker, the caller must also check that it may run
// the job ([fsm.View.MayRun]).
func Watches(node *model.Node, rules *model.WatchRules) bool {
	unmet := func(c model.Constraint) bool {
		rule, err := match.Compile(&c)
		return err != nil || !rule.Holds(node)
	}
	return !node.NoJobs && (rules.Region == "" || rules.Region == node.Region) && !slices.ContainsFunc(rules.Constraints, unmet)
}

// sighting is a state of a trigger that the log should have.
type sighting struct {
	seen string
	// event: it starts a run. at is when it came about.
	event bool
	at    time.Time
}

// source is the state of one kind of trigger.
type source interface {
	// look returns what to report, or nil, given what the log has. done: there will never be anything else.
	look(ctx context.Context, logged string) (s *sighting, done bool, err error)
}

// watch keeps the log's mark of one trigger up to date.
func (w *Watcher) watch(ctx context.Context, key watchKey, t model.Trigger) {
	faults := &faults{Watcher: w, job: key.job, trigger: t, memory: w.memoryOf(key)}
	faults.recall()
	defer faults.clear()
	var src source = &bootSource{w.Boot, time.Duration(t.Delay)}
	if t.Kind == model.TriggerPath {
		src = newPathSource(t.Path, time.Duration(t.Delay), faults.checkingDirectory(w.asUserOf(key.job)))
	}
	problem := ""
	for ctx.Err() == nil {
		row, began := w.State.Read().WatchOn(key.job), time.Now()
		if row == nil || row.Epoch != key.epoch {
			tick.Sleep(ctx, lookEvery) // Run is about to end this
			continue
		}
		logged := row.Seen(w.NodeID, key.trigger)
		s, done, err := faults.look(ctx, src, logged)
		took := time.Since(began)
		switch {
		case done || ctx.Err() != nil:
			return
		case err == nil:
			problem = ""
		case err.Error() != problem:
			problem = err.Error()
			w.Logger.Warn("cannot watch a job's trigger; it starts no runs on this node until the cause is fixed", "job", key.job, "trigger", key.trigger, "error", err)
		}
		var reportErr error
		if s != nil {
			reportErr = w.report(ctx, key, logged, s)
		}
		faults.update(err, reportErr)
		tick.Sleep(ctx, min(max(lookEvery, idleShare*took), time.Minute))
	}
}

// asUserOf returns a function that reads files as the user of a job's current version.
func (w *Watcher) asUserOf(key model.JobKey) asOwner {
	return func(f func()) error {
		if w.As == nil {
			f()
			return nil
		}
		user, ok := w.State.Read().TriggerUser(key)
		if !ok {
			return model.ErrNotFound
		}
		return w.As(cmp.Or(user, w.JobUser), f)
	}
}

func (w *Watcher) report(ctx context.Context, key watchKey, logged string, s *sighting) error {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	note := model.NoteTrigger{Job: key.job, Epoch: key.epoch, Node: w.NodeID, Trigger: key.trigger, Was: logged, Seen: s.seen, Event: s.event}
	if s.event {
		note.Age = model.Duration(time.Since(s.at))
	}
	err := w.Report(ctx, note)
	if err != nil {
		w.Logger.Debug("cannot report a trigger to the leader; trying again", "job", key.job, "trigger", key.trigger, "error", err)
	}
	return err
}

// bootSource reports the machine's boot, once it is so long ago.
type bootSource struct {
	boot  func() (string, time.Duration, error)
	delay time.Duration
}

func (b *bootSource) look(_ context.Context, logged string) (*sighting, bool, error) {
	id, uptime, err := b.boot()
	if err != nil || id == logged || uptime < b.delay {
		return nil, err == nil && id == logged, err
	}
	return &sighting{seen: id, event: true, at: time.Now().Add(-uptime)}, false, nil
}
