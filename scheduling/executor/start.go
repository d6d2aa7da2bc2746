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
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

// start hands an attempt to the process manager on a goroutine of its own: a fork
// must not hold up the decisions about the others.
func (e *Engine) start(ctx context.Context, v nodestate.View, run *model.Run, s *model.Shard, base, expiry int64) {
	definition := v.Definition(s)
	task := definition.Task
	ref := s.Ref()
	work := e.workDirOf(run, s, definition)
	a := e.admit(v, run, s, work)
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
	req.OutputDir, req.PackOutput = a.dir, a.packed
	if len(secrets) > 0 || task.Sensitive {
		req.KeepExact = keepExact(definition)
	}
	if task.WaitsForNode() {
		req.ContactBase = 0 // every released supervisor then ignores a lapse of contact (rule 34)
	}
	if task.Container != nil {
		e.inContainer(&req, task)
	}
	e.starts.Go(func() {
		if err := e.completeRequest(&req, sc, written); err != nil {
			e.endUnstarted(ref, err.Error(), model.FaultOfTask)
			return
		}
		e.started(ctx, ref, a, e.cfg.Processes.Start(ctx, req))
	})
}

// admit records an attempt that is about to start. work may be nil.
func (e *Engine) admit(v nodestate.View, run *model.Run, s *model.Shard, work *workDir) *attempt {
	a := &attempt{state: starting, weight: s.Weight, alone: run.TasksTotal == 1 && s.Count <= 1 && !s.Opener}
	a.dir, a.packed = e.newOutputDir(v, run, s.Ref())
	if work != nil {
		a.workDir = work.name
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.attempts[s.Ref()] = a
	e.busy += s.Weight
	return a
}

// requestOf returns the parts of a request that follow from the expanded task and its attempt.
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

// completeRequest adds the parts of a request that may have to wait for a directory service or a disk.
func (e *Engine) completeRequest(req *proc.StartRequest, sc *scope, written *model.Task) error {
	if written.DirInHome() {
		home, err := e.homes.Of(req.User)
		if err != nil {
			return fmt.Errorf("dir %q: %w", req.Dir, err)
		}
		req.Dir = home + req.Dir[1:]
		req.OptionalDir = written.Dir == "~" // Debian's cron also runs the jobs of a user without a home
	}
	if sc.work != nil {
		if err := e.provide(req, sc.work); err != nil {
			return err
		}
	}
	if sc.slice.Items == nil {
		return nil
	}
	return e.giveItems(req, sc.slice.ItemsJSON())
}

// prepare replaces what the task's texts refer to, and gathers its environment.
func (e *Engine) prepare(sc *scope, definition *nodestate.Definition) (*model.Task, []string, error) {
	sc.useVariables()
	task, err := sc.expand(definition)
	if err != nil {
		return nil, nil, err
	}
	task = sc.work.resolve(task)
	if task.Poll != nil && sc.view.Settings().Supports(model.FeaturePollDeadlines) {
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
	return task, env, checkExecStrings("argument", task.Argv())
}

// started takes the answer to a start.
func (e *Engine) started(ctx context.Context, ref model.AttemptRef, a *attempt, err error) {
	if err == nil {
		e.cfg.Logger.Debug("attempt started", "attempt", ref)
		e.refusedSince.Store(0)
		e.mu.Lock()
		if a.state == starting {
			a.state = live
			a.startedAt = e.cfg.Clock.Now()
			a.report = &fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportStarted, StartedAt: a.startedAt}
			if a.call != nil { // only a call that is in the log can be taken over
				a.call.identifyIn(a.report)
				a.report.StartedAt = e.clusterTime(a.call.began) // its timeout counts from before the response
			} else if a.alone {
				a.holdUntil = e.cfg.Clock.Mono() + int64(startedHold)
			}
		}
		e.mu.Unlock()
		tick.Wake(e.send)
		tick.Wake(e.observe)
		e.wakeReconciler() // it may have been cancelled meanwhile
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
	// Surely not started by this call (rule 11): decide again, after a pause
	// where the refusal was for want of something.
	repeated := errors.Is(err, proc.ErrRepeated)
	if !repeated && !errors.Is(err, proc.ErrExpired) && !errors.Is(err, proc.ErrKilled) {
		tick.Sleep(ctx, retryStart)
	}
	e.mu.Lock()
	if e.attempts[ref] == a && a.state == starting {
		e.busy -= a.weight
		delete(e.attempts, ref)
	}
	if repeated { // the response to an earlier call was lost
		e.adopting[a] = ref
	}
	e.mu.Unlock()
	if repeated {
		e.adoptRepeated(ctx, ref, a)
	}
	if a.workDir != "" { // its run may have been deleted while the start was waiting
		tick.Wake(e.workDirsChanged)
	}
	e.wakeReconciler()
}

// adoptRepeated handles a repeated start. It adopts the process manager's existing attempt, gives it the workspace and
// files of attempt a, and removes attempt a from e.adopting. It needs no retry, because listing the attempts fails
// only when the agent is stopping or has lost its supervisor.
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

// failStart ends an attempt that can never be started as it is.
func (e *Engine) failStart(ref model.AttemptRef, err error) {
	report := e.unstartedReport(ref, err.Error())
	report.Final = isFinal(err)
	e.end(ref, report)
}

// endUnstarted ends an attempt of which the process manager has no result.
func (e *Engine) endUnstarted(ref model.AttemptRef, why string, fault model.Fault) {
	report := e.unstartedReport(ref, why)
	if e.knowsFaults() {
		report.Fault = fault
	}
	e.end(ref, report)
}

func (e *Engine) unstartedReport(ref model.AttemptRef, why string) *fsm.AttemptReport {
	now := e.cfg.Clock.Now()
	return &fsm.AttemptReport{
		AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed, ExitCode: -1},
		Error: why, StartedAt: now, EndedAt: now,
	}
}

// endNoop ends an attempt that has no process.
func (e *Engine) endNoop(ref model.AttemptRef) {
	now := e.cfg.Clock.Mono()
	e.Ended(proc.Result{ID: ref.String(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, StartedMono: now, EndedMono: now})
}

// defaultUmask is that of a login on most systems, whatever the agent's own is.
const defaultUmask = 0o022

// umask reads a task's umask, which was checked when the job was applied.
func umask(s string) *int {
	mask := defaultUmask
	if n, err := strconv.ParseInt(s, 8, 32); err == nil {
		mask = int(n)
	}
	return &mask
}
