package executor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/internal/workdir"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Clock is cluster time without the correction that the log holds, and the monotonic clock
// that leases and the processes' expiries are counted in (nanoseconds). Reconciling adds
// the correction of the view that it decides by; Apply adds it to what is reported.
type Clock interface {
	Now() model.Time
	// Latest is the latest that cluster time can be: deadlines are kept by it.
	Latest() model.Time
	Mono() int64
	// Wall reads the machine's wall clock.
	Wall() model.Time
}

// Config is what an executor needs. All fields are required unless their comment says otherwise.
type Config struct {
	// State is the replicated state on which the executor bases its decisions.
	State       nodestate.State
	Processes   proc.Processes
	Clock       Clock
	Lease       *Lease
	NodeID      string
	NodeName    string
	Incarnation uint64
	// Alarm, which may be nil, makes starts more punctual.
	Alarm Alarm
	// Capacity is the weight that may run at once.
	Capacity int
	// JobUser is as whom processes run whose job names no user; empty means as the agent.
	JobUser string
	// PullEnv holds the proxy variables for pulling images, as K=V.
	PullEnv []string
	// Handlers is nil on a worker, which calls no executors.
	Handlers *Handlers
	// OutputDir is the root of the attempts' output folders.
	OutputDir string
	// ItemsDir is a directory that all users can reach, for the files with scripts and with the items of shards. If it is
	// empty, no such files are written.
	ItemsDir string
	// WorkspaceDir is a directory for the workspaces of runs and the files of jobs, which the users of all tasks can
	// reach. It is made when it is first needed. If it is empty, tasks that need it fail to start.
	WorkspaceDir string
	// KeptRuns returns those of the runs whose output is exempt from OutputMaxAge. If it is nil, none are.
	KeptRuns func(context.Context, []model.RunRef) ([]model.RunRef, error)
	// OutputMaxAge and OutputMaxBytes bound the output that is kept. OutputMaxBytes is allocated space.
	OutputMaxAge   time.Duration
	OutputMaxBytes int64
	// OutputEnded, which may be nil, is called for an attempt that has printed and has ended after running for the given
	// time, unless its task opts out of copies. It is called before the result is reported, and must return quickly.
	OutputEnded func(attempt outputfs.Attempt, ran time.Duration)
	// Report hands reports to the leader. An error means that they are to be
	// sent again, and so does a log that does not show them.
	Report func(ctx context.Context, reports []fsm.AttemptReport) error
	// Claim asks the leader to record that this incarnation is about to start attempts (rule 40). It is repeated like
	// Report.
	Claim  func(ctx context.Context, attempts []model.AttemptRef) error
	Logger *slog.Logger
}

// Engine runs the attempts that this node holds.
type Engine struct {
	// adoptionDone is the channel of Adopted.
	adoptionDone chan struct{}
	adoptionOnce sync.Once

	cfg  Config
	send chan struct{} // of one: there is something new to report
	// observe, of one, wakes observeLoop when an attempt begins to run.
	observe chan struct{}
	// wanted, of one, is how much room old output is to make.
	wanted chan room
	// sweeper removes old output. opened, of one, tells the sweep loop that an attempt may have new output.
	sweeper *outputfs.Sweeper
	opened  chan struct{}

	// ahead is when what is armed ahead of its time is due. round counts the reconciles.
	// Only the reconciler uses them.
	ahead map[*model.Shard]model.Time
	round uint64

	claims      claims
	unforgotten unforgotten
	inherited   map[string]string // environment that every process begins with
	homes       proc.Homes
	files       *attemptFiles
	users       *proc.Inspector
	router      xxljob.Router
	recorders   *proc.Recorders

	workDirs *workdir.Dir
	// workDirsChanged, of one, wakes sweepWorkDirs. Only that loop uses nextSweepWarning, a monotonic time.
	workDirsChanged  chan struct{}
	nextSweepWarning int64
	// mounts reports the mount points that keep old directories from being removed.
	mounts dirtree.Reporter

	// refusedSince is the monotonic time from which every start has been refused for want of something; 0: the latest was not.
	refusedSince atomic.Int64
	probed       atomic.Pointer[model.Probe]

	mu       sync.Mutex
	wake     chan struct{}                 // closed, and replaced, when something other than the store changed
	attempts map[model.AttemptRef]*attempt // changed only by putAttemptLocked and deleteAttemptLocked
	// reconciled has the elements of attempts whose field row is set, by that row.
	reconciled map[*model.Shard]*attempt
	progress   map[model.AttemptRef]*trackedProgress
	busy       int // weight of what is starting or live
	// adopting holds the attempts whose Start returned proc.ErrRepeated. They are no longer in e.attempts, but their
	// directories and files stay in use until they have been adopted.
	adopting map[*attempt]model.AttemptRef
	// warnedAt is the monotonic time of the last warning of output that was not stored.
	warnedAt int64
	starts   sync.WaitGroup
	calls    *httpcall.Client
	// commands are those that are waited for; stale ones have ended and are to be
	// forgotten.
	commands map[string]chan proc.Result
	stale    []string
}

// attemptState is where an attempt stands on this node.
type attemptState int

const (
	starting attemptState = iota
	live
	ended
	tombstoned
)

// attempt is what this node knows of an attempt beyond the log. The executor's
// lock guards it.
type attempt struct {
	state  attemptState
	weight int
	// dir is the attempt's output folder; empty if only the log can say it.
	dir string
	// report is what the leader must hear, nil if the log shows it already.
	report *fsm.AttemptReport
	// startedAt is what was reported as the start; 0: nothing was.
	startedAt model.Time
	// sentAt is the monotonic time at which report went out last; 0: not yet.
	sentAt int64
	// alone: nothing of the run waits to hear that this has started.
	alone bool
	// ofOpenRun is true if the run had been opened before this attempt. Other tasks then wait only for its end, not for its start.
	ofOpenRun bool
	// uncollected: what later tasks read of the output is not in report yet.
	uncollected bool
	// printed is the end of the output of a process or a handler, until its error line is chosen.
	printed *errorline.Output
	// answer is that of a call, until its output is collected.
	answer *httpcall.Result
	// holdUntil is the monotonic time before which report does not go out.
	holdUntil int64
	// heldRound is the last round in which the log bound it to this node.
	heldRound uint64
	// row is the shard row with which the attempt is up to date, or nil if the next pass must examine the attempt.
	row    *model.Shard
	killed bool
	// cancel ends a call of the http driver; nil for a process.
	cancel context.CancelFunc
	// call is set for an attempt of the xxl-job driver.
	call *handlerCall
	// secrets are the secret values that the attempt received. They are known only if prepared is true, which means that
	// this agent started the attempt.
	secrets  []string
	prepared bool
	// workDir is the name of the attempt's entry in workDirs, if it has one. It may be unknown if adopted is true,
	// which means that the attempt was taken over from the process manager while it ran.
	workDir string
	adopted bool
	// files are those that this agent has written into workDir for the attempt.
	files []model.File
}

// New returns an executor that does nothing before Run.
func New(cfg Config) *Engine {
	return &Engine{
		adoptionDone: make(chan struct{}), claims: claims{added: make(chan struct{}, 1)},
		cfg: cfg, attempts: map[model.AttemptRef]*attempt{}, calls: httpcall.New(), commands: map[string]chan proc.Result{},
		unforgotten: unforgotten{ids: map[string]struct{}{}}, inherited: inheritedEnvironment(), homes: proc.NewHomes(),
		files: newAttemptFiles(cfg.ItemsDir, cfg.OutputDir), users: proc.NewInspector(), recorders: proc.NewRecorders(cfg.OutputDir),
		workDirs: &workdir.Dir{Path: cfg.WorkspaceDir, NodeID: cfg.NodeID, NodeName: cfg.NodeName}, workDirsChanged: make(chan struct{}, 1),
		observe: make(chan struct{}, 1), progress: map[model.AttemptRef]*trackedProgress{}, adopting: map[*attempt]model.AttemptRef{},
		ahead: map[*model.Shard]model.Time{}, wake: make(chan struct{}), send: make(chan struct{}, 1), wanted: make(chan room, 1),
		sweeper: outputfs.NewSweeper(cfg.OutputDir), opened: make(chan struct{}, 1), reconciled: map[*model.Shard]*attempt{},
	}
}

// Run works until ctx ends. Processes that run then go on running: to end them
// is up to the owner of the process manager. It first takes over what an earlier
// life of the agent left there.
func (e *Engine) Run(ctx context.Context) error {
	if err := e.adopt(ctx); err != nil {
		return err
	}
	e.adoptAttemptFiles()
	e.adoptionOnce.Do(func() { close(e.adoptionDone) })
	defer e.removeEndedAttemptFiles()
	defer e.starts.Wait()
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return e.reconcileLoop(ctx) })
	g.Go(func() error { return e.report(ctx) })
	if e.cfg.Claim != nil {
		g.Go(func() error { return e.claimLoop(ctx) })
	}
	g.Go(func() error { return e.sweep(ctx) })
	g.Go(func() error { return e.sweepWorkDirs(ctx) })
	g.Go(func() error { return e.probeLoop(ctx) })
	g.Go(func() error { return e.observeLoop(ctx) })
	return g.Wait()
}

// adopt takes over what the process manager knows and the executor does not.
func (e *Engine) adopt(ctx context.Context) error {
	list, err := e.cfg.Processes.List(ctx)
	if err != nil {
		return fmt.Errorf("listing the attempts that the process manager knows: %w", err)
	}
	defer e.wakeReconciler()
	for _, st := range list {
		if strings.HasPrefix(st.ID, commandPrefix) {
			if st.Result != nil {
				e.commandEnded(*st.Result)
			}
			continue // or it ends by itself
		}
		ref, err := fsm.ParseAttemptRef(st.ID)
		if err != nil {
			e.cfg.Logger.Warn("the supervisor lists a job process whose attempt ID is invalid; the agent ignores that process", "id", st.ID)
			continue
		}
		e.adoptOne(ref, &st)
	}
	tick.Wake(e.send)
	tick.Wake(e.observe)
	return nil
}

// adoptOne takes over one attempt. Its result may have to be read from a
// disk, which no lock may wait for.
func (e *Engine) adoptOne(ref model.AttemptRef, st *proc.Status) {
	e.mu.Lock()
	known := e.attempts[ref] != nil // it ended since the list was made, say
	e.mu.Unlock()
	if known {
		e.watchOutput(st.OutputDir)
		return
	}
	a := e.adopted(ref, st)
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.attempts[ref] == nil {
		e.putAttemptLocked(ref, a)
	}
	e.watchOutput(st.OutputDir)
}

// adopted returns an attempt as the process manager has it.
func (e *Engine) adopted(ref model.AttemptRef, st *proc.Status) *attempt {
	switch {
	case st.State == proc.Tombstoned && strings.HasPrefix(string(st.Note), calledNote):
		return adoptedCall(st)
	case st.State == proc.Tombstoned:
		return &attempt{state: tombstoned, report: &fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportKind(st.Note)}}
	case st.Result != nil:
		return &attempt{state: ended, dir: st.OutputDir, report: e.endReport(ref, st.Result), printed: printedBy(st.Result), uncollected: true}
	}
	return &attempt{state: live, adopted: true, dir: st.OutputDir, report: &fsm.AttemptReport{
		AttemptRef: ref, Kind: fsm.ReportStarted, StartedAt: e.clusterTime(st.StartedMono),
	}}
}

// Ended takes the end of an attempt; it is proc's OnEnd. It does not block.
func (e *Engine) Ended(r proc.Result) {
	if e.commandEnded(r) {
		return
	}
	ref, err := fsm.ParseAttemptRef(r.ID)
	if err != nil {
		return
	}
	e.cfg.Logger.Debug("attempt ended", "attempt", ref, "outcome", r.Outcome, "exit_code", r.ExitCode)
	e.warnMissingOutput(ref, r.OutputError)
	e.end(ref, e.endReport(ref, &r), printedBy(&r))
}

// end notes that an attempt is over, and what the leader must hear of it. printed may be nil.
func (e *Engine) end(ref model.AttemptRef, report *fsm.AttemptReport, printed *errorline.Output) {
	e.mu.Lock()
	a := e.attempts[ref]
	if a == nil {
		a = &attempt{}
		e.putAttemptLocked(ref, a)
	}
	if a.state == starting || a.state == live {
		e.busy -= a.weight
	}
	// A program that ends at once can end before the answer to its start came.
	report.EndedAt = max(report.EndedAt, a.startedAt)
	a.state, a.report, a.sentAt, a.holdUntil, a.uncollected = ended, report, 0, 0, true
	a.printed = printed
	e.mu.Unlock()
	tick.Wake(e.send)
	e.wakeReconciler()
}

// wakeReconciler has everything reconciled once more.
func (e *Engine) wakeReconciler() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.wakeReconcilerLocked()
}

func (e *Engine) wakeReconcilerLocked() {
	close(e.wake)
	e.wake = make(chan struct{})
}

// woken returns a channel that closes with the next wakeReconciler.
func (e *Engine) woken() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.wake
}

// clusterTime converts a monotonic time. One that lies ahead is of an earlier run of
// the machine, and counts as now.
func (e *Engine) clusterTime(mono int64) model.Time {
	if mono == 0 {
		return 0
	}
	ago := max(e.cfg.Clock.Mono()-mono, 0) // first, so that a delay here cannot date a start before it was due
	return e.cfg.Clock.Now() - model.Time(ago)
}

// endReport returns the report of how a process ended.
func (e *Engine) endReport(ref model.AttemptRef, r *proc.Result) *fsm.AttemptReport {
	tail := r.Tail
	if int64(len(tail)) < r.OutputBytes { // it may begin in the middle of a character
		tail = model.WholeRunes(tail)
	}
	rep := &fsm.AttemptReport{
		AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: r.ExitResult,
		EndedAt: e.clusterTime(r.EndedMono), Error: r.Error, Tail: tail, Truncated: r.Truncated, OutputBytes: r.OutputBytes,
	}
	// From the end, so that no sample of the clock in between makes it negative.
	rep.StartedAt = rep.EndedAt
	if r.StartedMono != 0 { // a program that could not be started has no start
		rep.StartedAt -= model.Time(max(r.EndedMono-r.StartedMono, 0))
	}
	rep.OOM = r.OOM && !e.exitCodeDecides(ref, r.ExitResult)
	rep.Fault = e.faultOf(ref, r)
	rep.Used = useOf(r)
	if r.Outcome == model.AttemptKilled {
		rep.Kind, rep.Error = fsm.ReportKilled, "killed on its node: "+whyKilled(r.Reason)
	}
	return rep
}

// whyKilled explains a reason of proc to people.
func whyKilled(reason string) string {
	switch reason {
	case proc.ReasonLost:
		return "the cluster had given it up"
	case proc.ReasonFenced:
		return "the node had no contact with a leader for so long that the cluster may start the work elsewhere"
	case proc.ReasonExpired:
		return "it started after its time"
	case proc.ReasonClosed:
		return "rota was stopped there"
	case proc.ReasonRestarted:
		return "rota was restarted there, or had died"
	}
	return reason
}

// reconcileLoop reconciles what the node holds whenever something has changed.
func (e *Engine) reconcileLoop(ctx context.Context) error {
	for ctx.Err() == nil {
		woken, renewed := e.woken(), e.cfg.Lease.Renewed()
		began := e.cfg.Clock.Mono()
		v := e.cfg.State.Watch()
		rc := e.reconcile(ctx, v)
		ended := e.cfg.Clock.Mono()
		if !rc.leaseless {
			renewed = nil
		}
		if rc.next != 0 {
			rc.next = rc.next.Add(-rc.correction) // as the clock counts
		}
		var due <-chan struct{}
		if rc.next != 0 && e.cfg.Alarm != nil {
			due = e.cfg.Alarm.After(rc.next.Sub(e.cfg.Clock.Now()))
		}
		e.wait(ctx, v, rc.next, woken, renewed, due)
		e.throttle(ctx, ended, reconcileGap(time.Duration(ended-began)), rc.next, due)
	}
	return nil
}

// reconcileGap is the least time between two reconciles that events ask for, after one that
// took so long: each goes over everything that the node holds, and events come in
// bursts. A node that holds a thousand attempts spends a tenth of a processor on
// looking at most, one with more than the gap allows for, more.
func reconcileGap(took time.Duration) time.Duration {
	return min(max(10*took, 2*time.Millisecond), 30*time.Millisecond)
}

// throttle waits until a gap lies behind the last reconcile, or the next start is due.
func (e *Engine) throttle(ctx context.Context, since int64, gap time.Duration, next model.Time, due <-chan struct{}) {
	gap -= time.Duration(e.cfg.Clock.Mono() - since)
	if next != 0 {
		gap = min(gap, next.Sub(e.cfg.Clock.Now()))
	}
	if gap <= 0 {
		return
	}
	select {
	case <-ctx.Done():
	case <-due:
	case <-time.After(gap):
	}
}

// wait returns when the store, the process manager or the clock asks for a reconcile.
func (e *Engine) wait(ctx context.Context, v nodestate.View, next model.Time, also ...<-chan struct{}) {
	if next != 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, max(next.Sub(e.cfg.Clock.Now()), 0))
		defer cancel()
	}
	_ = v.Wait(ctx, also...) // its error only says which of them it was
}

// ErrNoLog: this node has no output of that attempt.
var ErrNoLog = errors.New("no output of this attempt on this node")

const (
	// retryStart is how long a start that was refused for want of resources waits.
	retryStart = 100 * time.Millisecond
	// floorPoll is how often a store that is behind the lease's floor is
	// checked: entries that concern no attempt of this node do not wake the reconciler.
	floorPoll = 5 * time.Millisecond
)
