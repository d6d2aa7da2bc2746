package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/script"
	"github.com/rota-scheduler/rota/transport/tick"
)

// start prepares an attempt and starts it with its task's driver. The parameters expiry and base are monotonic times.
// The attempt must not start after expiry. base is the time of the last contact with the leader. The process manager
// kills the attempt if the node goes without contact for longer than the attempt's stop_after setting.
//
// The call to the process manager runs in its own goroutine, so that a slow fork does not delay the decisions about
// other attempts.
func (e *Engine) start(ctx context.Context, v nodestate.View, run *model.Run, s *model.Shard, base, expiry int64) {
	definition := v.Definition(s)
	if definition == nil {
		// This cannot happen, because the state keeps the job version of an active run.
		return
	}
	task := definition.Task
	ref := s.Ref()
	work := e.workDirOf(run, s, definition)
	a := e.admit(run, s, work)
	if s.Opener || task.DriverKind().Instant || task.Shards.Empty() {
		e.endNoop(ref)
		return
	}
	e.watchOutput(a.dir)
	sc := e.scopeOf(v, run, s)
	sc.work = work
	written := task
	task, env, err := e.prepare(sc, definition)
	if err == nil && work != nil {
		err = e.claimFiles(a, work)
	}
	secrets := sc.usedSecrets()
	e.mu.Lock()
	a.secrets, a.prepared = secrets, true
	e.mu.Unlock()
	switch {
	case err != nil:
		e.failStart(ref, err)
		return
	case task.HTTP != nil:
		e.startCall(ctx, ref, a, task, sc.shownURL(written), hasSecretInBody(written, task, secrets), expiry)
		return
	case task.Handler != nil:
		e.startHandler(ctx, s, a, task, expiry)
		return
	}
	req := e.requestOf(task, &s.Current)
	req.ID, req.Env, req.Expiry, req.ContactBase, req.Secrets = ref.String(), env, expiry, base, secrets
	req.OutputDir, req.PackOutput = a.dir, true
	if len(secrets) > 0 || task.Sensitive {
		req.KeepExact, req.ExactKey = keepExact(definition), definition.OutputKey
	}
	if task.WaitsForNode() {
		// The task has on_node_loss = "wait", so it must keep running when the node loses contact with the leader
		// (rule 34). A zero ContactBase tells the process manager not to kill it.
		req.ContactBase = 0
	}
	if task.Container != nil {
		e.inContainer(&req, task)
	}
	e.starts.Go(func() {
		if err := e.completeRequest(&req, sc, task, written); err != nil {
			e.endUnstarted(ref, err.Error(), model.FaultOfTask)
			return
		}
		e.started(ctx, ref, a, e.cfg.Processes.Start(ctx, req))
	})
}

// admit records that an attempt is starting, and reserves node capacity for it. The parameter work may be nil.
func (e *Engine) admit(run *model.Run, s *model.Shard, work *workDir) *attempt {
	a := &attempt{state: starting, weight: s.Weight, alone: run.TasksTotal == 1 && s.Count <= 1 && !s.Opener, ofOpenRun: run.Opened}
	a.dir = outputfs.Attempt{AttemptRef: s.Ref(), RunIndex: run.CreateIndex}.Dir(e.cfg.OutputDir)
	if work != nil {
		a.workDir = work.name
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.putAttemptLocked(s.Ref(), a)
	e.busy += s.Weight
	return a
}

// requestOf returns a start request with the fields that depend only on the task and the attempt. References to
// parameters and secrets in the task must already have been expanded.
func (e *Engine) requestOf(task *model.Task, current *model.Attempt) proc.StartRequest {
	return proc.StartRequest{
		Isolation: task.Isolation, NoNewPrivs: task.NoNewPrivs, PrivateTmp: task.PrivateTmp,
		User: cmp.Or(task.User, e.cfg.JobUser), Umask: umask(task.Umask), CPU: task.CPU, Memory: task.Memory, Pids: int64(task.Pids),
		Argv: task.Argv(), Dir: task.Dir, KeepEnv: keptVariables(task), OutputLimit: task.OutputLimit,
		Timeout: time.Duration(task.Timeout), Grace: time.Duration(task.KillGrace()),
		IdleTimeout: time.Duration(task.IdleTimeout), IdleAlert: task.AlertsWhenIdle(), Sensitive: task.Sensitive,
		StopAfter: time.Duration(cmp.Or(current.StopAfterLower, task.StopAfter)), StopAfterUpper: time.Duration(current.StopAfterUpper),
	}
}

// completeRequest does the steps of building a request that can block: looking up a home directory and writing files.
// The parameter written is the task as the job file has it, before references to parameters and secrets were expanded.
func (e *Engine) completeRequest(req *proc.StartRequest, sc *scope, task, written *model.Task) error {
	if written.DirInHome() {
		home, err := e.homes.Of(req.User)
		if err != nil {
			return fmt.Errorf("dir %q: %w", req.Dir, err)
		}
		req.Dir = home + req.Dir[1:]
		// If the home directory does not exist, run the task anyway, as Debian's cron does.
		req.OptionalDir = written.Dir == "~"
	}
	if sc.work != nil {
		if err := e.provide(req, sc.work); err != nil {
			return err
		}
	}
	e.files.remove(req.ID) // of a start that was refused
	if task.DriverKind().Shell {
		if err := e.giveScript(req, sc.run.Job, task); err != nil {
			return err
		}
	}
	if sc.slice.Items == nil {
		return nil
	}
	return e.giveItems(req, sc.slice.ItemsJSON())
}

// prepare expands the references to parameters, secrets and outputs in a task, and checks the result. It returns the
// expanded task and its environment variables.
func (e *Engine) prepare(sc *scope, definition *nodestate.Definition) (*model.Task, []string, error) {
	if err := sc.checkVariables(); err != nil {
		return nil, nil, err
	}
	sc.useVariables()
	task, err := sc.expand(definition)
	if err != nil {
		return nil, nil, err
	}
	task = sc.work.resolve(task)
	if task.Poll != nil {
		if task.HTTP != nil {
			task.Timeout = cmp.Or(task.Timeout, model.Duration(defaultCallTimeout))
		}
		task.Timeout = task.TimeoutOf(sc.shard, e.cfg.Clock.Now().Add(correctionIn(sc.view)))
	}
	if h := task.Handler; h != nil && len(h.Params) > model.MaxHandlerParams {
		return nil, nil, fmt.Errorf("params has %d bytes after its references are replaced, but at most %d are allowed", len(h.Params), model.MaxHandlerParams)
	}
	if task.HTTP != nil {
		sc.use(mask.New(sc.secrets).URLParts(task.HTTP.URL)...)
	}
	if task.Container != nil {
		if err := task.CheckContainer(); err != nil {
			return nil, nil, err
		}
	}
	env := e.environment(sc, task)
	if err := checkExecStrings("variable", env); err != nil {
		return nil, nil, err
	}
	if task.DriverKind().Shell && len(task.Command) > script.MaxArgument { // it runs from a file
		return task, env, nil
	}
	return task, env, checkExecStrings("argument", task.Argv())
}

// started handles the result of trying to start an attempt. If err is nil, it queues the report of the start. If the
// task is invalid, the attempt fails. After any other error, the node usually deletes its record of the attempt, so
// that the next pass tries to start the attempt again.
func (e *Engine) started(ctx context.Context, ref model.AttemptRef, a *attempt, err error) {
	if err == nil {
		e.cfg.Logger.Debug("attempt started", "attempt", ref)
		e.refusedSince.Store(0)
		e.mu.Lock()
		if a.state == starting {
			a.state = live
			a.startedAt = e.cfg.Clock.Now()
			a.report = &fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportStarted, StartedAt: a.startedAt}
			// Put the XXL-JOB executor's address in the report. If this node fails, another server needs the address
			// from the log to take over the call.
			if a.call != nil {
				a.call.identifyIn(a.report)
				// The call's timeout began when the call was sent, so report that time as the start.
				a.report.StartedAt = e.clusterTime(a.call.began)
			} else if a.alone || a.ofOpenRun {
				a.holdUntil = e.cfg.Clock.Mono() + int64(startedHold)
			}
		}
		e.mu.Unlock()
		tick.Wake(e.send)
		tick.Wake(e.observe)
		// The attempt may have been cancelled while it was starting.
		e.wakeReconciler()
		return
	}
	if ctx.Err() == nil && !errors.Is(err, proc.ErrExpired) {
		message := "cannot start an attempt on this node; it is tried again if it is still needed"
		if errors.Is(err, proc.ErrInvalid) {
			message = "cannot start an attempt because of its task's definition; the attempt fails"
		}
		e.cfg.Logger.Warn(message, "attempt", ref, "error", mask.New(a.secrets).Error(err))
	}
	if errors.Is(err, proc.ErrInvalid) {
		e.failStart(ref, err)
		return
	}
	if isNodeRefusal(err) && e.giveBack(ref, err) {
		return
	}
	// The process manager refused the request and started nothing, so the next pass can safely try again (rule 11).
	// Pause first if the cause may persist, such as a lack of resources.
	repeated := errors.Is(err, proc.ErrRepeated)
	if !repeated && !errors.Is(err, proc.ErrExpired) && !errors.Is(err, proc.ErrKilled) {
		tick.Sleep(ctx, retryStart)
	}
	e.mu.Lock()
	if e.attempts[ref] == a && a.state == starting {
		e.busy -= a.weight
		e.deleteAttemptLocked(ref)
	}
	// The process manager already knows the attempt from an earlier request, whose response was lost.
	if repeated {
		e.adopting[a] = ref
	}
	e.mu.Unlock()
	if repeated {
		e.adoptRepeated(ctx, ref, a)
	}
	// The run may have been deleted during the start, in which case its workspace can now be removed.
	if a.workDir != "" {
		tick.Wake(e.workDirsChanged)
	}
	e.wakeReconciler()
}

// adoptRepeated handles a start that the process manager refused because it already knows the attempt. It takes over
// the process manager's record of the attempt, and copies a.workDir and a.files into that record. An error is not
// retried, because it means that the agent is stopping or has lost its supervisor.
func (e *Engine) adoptRepeated(ctx context.Context, ref model.AttemptRef, a *attempt) {
	if err := e.adopt(ctx); err != nil && ctx.Err() == nil {
		e.cfg.Logger.Error("cannot get the state of an attempt from the supervisor; its result may stay unknown until this node's agent restarts", "attempt", ref, "error", err)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	delete(e.adopting, a)
	if adopted := e.attempts[ref]; adopted != nil && adopted.adopted {
		adopted.workDir, adopted.files = a.workDir, a.files
	}
}

// failStart reports a failed start for an attempt whose task is invalid or cannot be expanded.
func (e *Engine) failStart(ref model.AttemptRef, err error) {
	report := e.unstartedReport(ref, err.Error())
	report.Final = isFinal(err)
	e.end(ref, report, nil)
}

// endUnstarted reports a failed start for which the process manager has recorded no result. The parameter fault says
// whether the task or the node is the likely cause.
func (e *Engine) endUnstarted(ref model.AttemptRef, why string, fault model.Fault) {
	report := e.unstartedReport(ref, why)
	report.Fault = fault
	e.end(ref, report, nil)
}

func (e *Engine) unstartedReport(ref model.AttemptRef, why string) *fsm.AttemptReport {
	now := e.cfg.Clock.Now()
	return &fsm.AttemptReport{
		AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed, ExitCode: -1},
		Error: why, StartedAt: now, EndedAt: now,
	}
}

// endNoop reports success for an attempt that has nothing to run, such as one of the noop driver.
func (e *Engine) endNoop(ref model.AttemptRef) {
	now := e.cfg.Clock.Mono()
	e.Ended(proc.Result{ID: ref.String(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, StartedMono: now, EndedMono: now})
}

// defaultUmask is the umask of a task that sets none, as in a login shell. Tasks never inherit the agent's umask.
const defaultUmask = 0o022

// umask parses a task's octal umask, and returns defaultUmask if it is empty. The value was validated when the job was
// applied.
func umask(s string) *int {
	mask := defaultUmask
	if n, err := strconv.ParseInt(s, 8, 32); err == nil {
		mask = int(n)
	}
	return &mask
}
