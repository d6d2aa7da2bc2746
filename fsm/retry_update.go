package fsm

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// UpdateRun has an active run go on with the current version of its job. Tasks that have not begun may be added, changed
// and removed; what has happened stays.
type UpdateRun struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Version is the job's current one, against whose patterns the run's params were checked.
	Version uint64 `codec:"v"`
}

// progress is how far a task of a run has come, and so how much of it a new version may change.
type progress int

const (
	// untouched: all of it may change, and it may go.
	untouched progress = iota
	// placed: it was on a node and never started. It stays, so that no number of an attempt comes twice.
	placed
	// begun: it has started, or a task after it has. Its place in the graph and its shards stay.
	begun
	// onNodes: nodes hold attempts of it, and may start them at any moment by either version. All of it stays.
	onNodes
)

func applyUpdateRun(c *change, cmd *UpdateRun) (any, error) {
	run := c.Run(cmd.ID)
	if run == nil {
		return nil, model.Reason("no_run").Errorf("run %s: %w", cmd.ID, model.ErrNotFound)
	}
	if run.Version == cmd.Version {
		return nil, nil
	}
	if err := c.mayUpdate(run, cmd.Version); err != nil {
		return nil, err
	}
	if err := cmp.Or(c.checkUpdateSize(run), c.checkRunsUnbound(run.JobKey())); err != nil {
		return nil, err
	}
	old, now := c.Version(run.JobKey(), run.Version), c.Version(run.JobKey(), cmd.Version)
	spec, stand := now.Spec(), c.progressOf(run, old.Spec())
	if why := cmp.Or(c.whyNotGate(run, spec), whyNotTasks(old, now, stand), c.whyNotSameOrigin(run, old.Spec(), spec, stand)); why != "" {
		return nil, model.Reason("cannot_update").Errorf("%w: run %s cannot go on with version %d: %s", model.ErrConflict, run.ID, cmd.Version, why)
	}
	if c.supports(model.FeatureTrustedUpdates) {
		if err := checkCarriedOutputs(run, old.Spec(), now, stand); err != nil {
			return nil, err
		}
	}
	r := *run
	if why := c.whyNotSameWorkspace(run, old.Spec(), spec); why != "" {
		if spec.Workspace {
			return nil, model.Reason("cannot_update").Errorf(`%w: run %s cannot go on with version %d: %s: cancel the run, then run "rota retry %[2]s --update --from-task TASK"`,
				model.ErrConflict, run.ID, cmd.Version, why)
		}
		r.Workspace = nil
	}
	if err := cmp.Or(c.renewApprovals(&r, old.Spec(), spec, stand), c.moveToVersion(&r, now)); err != nil {
		return nil, err
	}
	voidChangedTasks(c, run, old.Spec(), spec, stand)
	setLastSuccess(c, &r)
	if r.Opened && stand[r.Gate] < begun {
		r.Gate = spec.Gate().Name
	}
	if r.StartedAt != 0 {
		r.Deadline = movedLimit(r.Deadline, old.Spec().Timeout, spec.Timeout, cmd.At)
		r.SlowAt = movedLimit(r.SlowAt, old.Spec().ExpectedDuration, spec.ExpectedDuration, cmd.At)
	}
	decideTasksAgain(c, r, stand, cmd.At)
	haltTasks(c, r.ID, spec, cmd.At)
	return nil, nil
}

// decideTasksAgain puts a run, discards all decisions about its tasks that have not begun, and releases those that are ready.
func decideTasksAgain(c *change, r model.Run, stand map[string]progress, at model.Time) {
	r.TasksDone, r.TasksFailed = 0, 0
	c.putRun(&r)
	ended := replaceTasks(c, &r, stand, at)
	spreadRelays(c, &r)
	tasksEnded(c, &r, ended, at) // each end reaches the new graph
	if run := c.Run(r.ID); run != nil && !run.State.Ended() {
		admitRun(c, run, at)
	}
}

// moveToVersion gives a copy of a run another version of its job, with the parameters of that version.
func (v *View) moveToVersion(r *model.Run, version *model.JobVersion) error {
	spec, given := version.Spec(), r.GivenParams()
	params, err := spec.ResolveSealedParams(r.ParamsFor(spec), r.Masked)
	if err != nil {
		return r.MaskError(err)
	}
	if name := spec.UnmaskedSensitive(r); name != "" {
		return fmt.Errorf(`%w: run %s cannot continue with version %d: param %q is now sensitive, but the run has stored its value in clear: `+
			`once the run has ended, use "rota retry --latest %[2]s", and then erase this run`, model.ErrConflict, r.ID, version.Version, name)
	}
	if len(params) > 0 && v.supports(model.FeaturePipelines) {
		// The run keeps the defaults of its old version, which that version's author has chosen.
		_, gained := spec.GainedUser(v.Spec(r))
		r.ParamsTrusted = !gained && (r.ParamsTrusted || len(given) == 0 && hasOnlyDefaults(r, v.Spec(r)))
	}
	before := *r
	r.SetParams(params, r.Masked)
	if !sameParams(&before, r) && v.supports(model.FeatureTaskLastSuccess) {
		r.ParamsChanged = true
	}
	r.Defaulted, r.HasSensitive = defaulted(spec, given), r.HasSensitive || spec.HasSensitive()
	r.Version, r.TasksTotal = version.Version, len(spec.Tasks)
	reserveShards(r, spec)
	return nil
}

// hasOnlyDefaults reports whether each parameter of a run has its default in the run's version.
func hasOnlyDefaults(r *model.Run, spec *model.JobSpec) bool {
	return !slices.ContainsFunc(spec.Params, func(p model.Param) bool { return p.Default == nil || *p.Default != r.ExactParams()[p.Name] })
}

func (v *View) mayUpdate(run *model.Run, version uint64) error {
	job := v.Job(run.JobKey())
	switch {
	case run.State.Ended() || run.Stopping():
		return fmt.Errorf("run %s: %w", run.ID, model.ErrEnded)
	case job.Deleting:
		return fmt.Errorf("job %s: %w", run.JobKey(), model.ErrDeleting)
	case job.Version != version:
		return model.Reason("job_changed").Errorf("%w: job %s is no longer at version %d: read it again and repeat the change", model.ErrConflict, run.JobKey(), version)
	case len(run.WaitsFor) > 0:
		return fmt.Errorf("%w: run %s waits for fires to be retracted: repeat the change in a moment", model.ErrConflict, run.ID)
	}
	return nil
}

// CheckCarriedOutputs refuses to update an active run if the given version of its job would read outputs that a less
// trusted version has produced. Apply makes the same check, but only with [model.FeatureTrustedUpdates].
func (v *View) CheckCarriedOutputs(run *model.Run, now *model.JobVersion) error {
	old := v.Spec(run)
	if _, gained := now.Spec().GainedUser(old); !gained || run.State.Ended() {
		return nil
	}
	return checkCarriedOutputs(run, old, now, v.progressOf(run, old))
}

func checkCarriedOutputs(run *model.Run, old *model.JobSpec, now *model.JobVersion, stand map[string]progress) error {
	user, gained := now.Spec().GainedUser(old)
	for _, task := range slices.Concat(now.Reads.Lines, now.Reads.Lists) {
		if gained && stand[task] >= begun {
			return model.Reason("cannot_update").Errorf(`%w: run %s cannot go on with version %d: that version has a task that runs as %s, which version %d did not, `+
				`and it reads the output of task %s, which has already begun: cancel the run, then run "rota retry --latest %[2]s"`,
				model.ErrConflict, run.ID, now.Version, cmp.Or(user, "the agent's user"), run.Version, task)
		}
	}
	return nil
}

// MaxUpdatedShards is how many shards a run may have created for an update to fit into one log entry.
const MaxUpdatedShards = 15_000

// checkUpdateSize refuses a run that is too large to be updated. An update cannot be divided, because each task must
// be checked against the same state.
func (v *View) checkUpdateSize(run *model.Run) error {
	shards := 0
	for rt := range v.Tasks(run.ID) {
		shards += rt.Made
	}
	if shards <= MaxUpdatedShards || !v.supports(model.FeatureBacklog) {
		return nil
	}
	return fmt.Errorf(`%w: run %s has %d shards, and only a run with at most %d can be updated: cancel it, then run "rota retry --latest %[2]s"`,
		model.ErrConflict, run.ID, shards, MaxUpdatedShards)
}

// progressOf returns that of each task of a run.
func (v *View) progressOf(run *model.Run, spec *model.JobSpec) map[string]progress {
	stand := make(map[string]progress, len(spec.Tasks))
	followed := map[string]bool{} // by a task that has begun
	for _, t := range slices.Backward(model.InOrder(spec)) {
		rt := v.Task(run.ID, t.Name)
		p := v.progressOfShards(rt)
		if passedOver := rt.State == model.TaskSkipped || rt.State == model.TaskUpstreamFailed; rt.State.Ended() && (!passedOver || followed[t.Name]) {
			p = begun
		}
		for _, d := range t.DependsOn {
			followed[d] = followed[d] || p >= begun
		}
		stand[t.Name] = p
	}
	return stand
}

func (v *View) progressOfShards(rt *model.RunTask) progress {
	p := untouched
	if rt.Base > 0 { // the shards of those attempts may be gone
		p = placed
	}
	for s := range v.ShardsOfTask(rt.RunID, rt.Name) {
		switch current := s.Index < rt.Made; {
		case s.State.Held(), s.Wait != nil && s.Current.WasMade():
			return onNodes
		case rt.Placeholder && rt.Live > 0 && !s.Wait.Is(model.WaitRetry): // its condition is not decided yet
			if s.Current.Number > 0 {
				p = placed
			}
		case current && (s.Known || s.Maybe || s.State.Ended()), rt.Again == againRest:
			p = begun
		case s.Current.Number > 0:
			p = max(p, placed)
		}
	}
	return p
}

// whyNotGate returns what the rules of overlap have against a new version; "" if nothing.
func (v *View) whyNotGate(run *model.Run, spec *model.JobSpec) string {
	if t := spec.Task(run.Gate); !run.Opened && (t == nil || len(t.DependsOn) > 0) {
		return fmt.Sprintf("it begins with task %s, which has to stay and to depend on nothing", run.Gate)
	}
	// Its node takes the end of that attempt for the end of the run (rule 23).
	if gate := v.Shard(run.ID, run.Gate, 0); run.TasksTotal == 1 && len(spec.Tasks) > 1 && gate != nil && gate.Count <= 1 && gate.State.Held() {
		return "its only task is on a node, and the run ends with it"
	}
	return ""
}

// whyNotTasks returns the first change of a task that has come too far for it; "" if there is none.
func whyNotTasks(old, now *model.JobVersion, stand map[string]progress) string {
	before, after := old.Spec(), model.NewGraph(now.Spec()).Tasks
	for i := range before.Tasks {
		was := &before.Tasks[i]
		t, p := after[was.Name], stand[was.Name]
		switch {
		case t == nil && p >= placed:
			return fmt.Sprintf("task %s has been on a node, and cannot be removed", was.Name)
		case p < begun:
		case !bytes.Equal(shapeOf(was), shapeOf(t)):
			return fmt.Sprintf("task %s has begun, so that its depends_on, run_if and shards have to stay", was.Name)
		case was.DriverKind().WaitsFor != t.DriverKind().WaitsFor || before.UsesWorkspace(was) != now.Spec().UsesWorkspace(t):
			return fmt.Sprintf("task %s has begun, so it must keep its kind of driver and its use of the workspace", was.Name)
		case p == onNodes && was.OnlyWaits() && !bytes.Equal(contentOfTask(was), contentOfTask(t)):
			return fmt.Sprintf("task %s is changed, and is waiting now: repeat this once it has ended", was.Name)
		case p == onNodes && !bytes.Equal(contentOfTask(was), contentOfTask(t)):
			return fmt.Sprintf("task %s is changed, and is on a node now: repeat this once it has ended", was.Name)
		case becomesSensitive(was, t):
			return fmt.Sprintf("task %s is now sensitive, but it has begun, so its output would not be masked", was.Name)
		case readsMore(old, now, was.Name):
			return fmt.Sprintf("the output of task %s is read, which was not collected so when it began", was.Name)
		}
	}
	return ""
}

// contentOfTask encodes a task without max_parallel and max_failures, which may change at any time.
func contentOfTask(t *model.Task) []byte {
	content := *t
	if t.Shards != nil {
		cut := *t.Shards
		cut.MaxParallel, cut.MaxFailures, content.Shards = 0, nil, &cut
	}
	return model.Marshal(&content)
}

// shapeOf encodes a task's place in the graph, and how it is cut.
func shapeOf(t *model.Task) []byte {
	return contentOfTask(&model.Task{DependsOn: slices.Sorted(slices.Values(t.DependsOn)), RunIf: t.Condition(), Shards: t.Shards})
}

// readsMore reports whether a version reads something of a task's output that the old one does not.
func readsMore(old, now *model.JobVersion, task string) bool {
	_, hadLine := slices.BinarySearch(old.Reads.Lines, task)
	_, line := slices.BinarySearch(now.Reads.Lines, task)
	_, list := slices.BinarySearch(now.Reads.Lists, task)
	if was := old.Task(task); was != nil && was.CallsJob() {
		return false // the result of a called job is always kept
	}
	if slices.Contains(now.Reads.Bodies, task) && !slices.Contains(old.Reads.Bodies, task) {
		return true
	}
	return line && !hadLine || list && now.Spec().ItemsFormatOf(task) != old.Spec().ItemsFormatOf(task)
}

// movedLimit returns when a new duration of a run is over: from the same beginning as the old one, if there was one.
func movedLimit(limit model.Time, old, now model.Duration, at model.Time) model.Time {
	switch {
	case now == 0:
		return 0
	case limit != 0:
		return limit.Add(now - old)
	}
	return at.Add(now)
}

// voidChangedTasks keeps the late result of a task's old definition from counting for its new one.
func voidChangedTasks(c *change, run *model.Run, old, now *model.JobSpec, stand map[string]progress) {
	if !c.supports(model.FeatureLateResults) {
		return
	}
	after := model.NewGraph(now).Tasks
	for i := range old.Tasks {
		was := &old.Tasks[i]
		if t := after[was.Name]; stand[was.Name] == begun && !bytes.Equal(contentOfTask(was), contentOfTask(t)) {
			voidTask(c, c.Task(run.ID, was.Name), "the task has been changed since")
		}
	}
}

// replaceTasks gives a run the tasks of its new version, and returns those that have ended. All that have not begun
// wait for each of their dependencies.
func replaceTasks(c *change, r *model.Run, stand map[string]progress, at model.Time) (ended []*model.RunTask) {
	spec := c.Spec(r)
	removeOtherTasks(c, r.ID, spec)
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		switch rt := c.Task(r.ID, t.Name); {
		case rt == nil:
			c.putTask(&model.RunTask{RunID: r.ID, Name: t.Name, State: model.TaskWaiting, Unmet: len(t.DependsOn), Shards: 1, Base: r.RemovedAttempts})
		case stand[t.Name] < begun:
			resetTask(c, rt, t)
		case rt.State.Ended():
			ended = append(ended, rt)
		default:
			carryOn(c, r, *rt, t, at)
		}
	}
	return ended
}

// removeOtherTasks removes the tasks of a run that a version does not have. It returns their highest attempt number.
func removeOtherTasks(c *change, run string, spec *model.JobSpec) (attempts int) {
	kept := model.NewGraph(spec).Tasks
	for _, rt := range slices.Collect(c.Tasks(run)) {
		if kept[rt.Name] != nil {
			continue
		}
		attempts = max(attempts, rt.Base)
		for _, s := range slices.Collect(c.ShardsOfTask(run, rt.Name)) {
			attempts = max(attempts, s.HighestAttempt())
			c.removeShard(s)
		}
		c.remove(tableTasks, rt)
	}
	return attempts
}

// resetTask has a task wait that has not begun. Its shards are made anew when it is released; those that were on a node
// stay until then, so that their attempts count on.
func resetTask(c *change, old *model.RunTask, t *model.Task) {
	rt := model.RunTask{RunID: old.RunID, Name: old.Name, State: model.TaskWaiting, Unmet: len(t.DependsOn), Shards: 1, Again: againAll}
	rt.Base, rt.Bytes, rt.MaxParallel = old.Base, old.Bytes, old.MaxParallel
	keepOmission(&rt, old)
	for _, s := range slices.Collect(c.ShardsOfTask(old.RunID, old.Name)) {
		rt.Base = max(rt.Base, s.HighestAttempt())
		if s.Current.Number == 0 {
			c.removeShard(s)
		} else if !s.State.Ended() {
			gone := *s
			gone.State, gone.Deferred = model.ShardCancelled, false
			c.putShard(&gone)
		}
	}
	c.putTask(&rt)
}

// carryOn gives the live shards of a task that has begun the run's version.
func carryOn(c *change, r *model.Run, rt model.RunTask, t *model.Task, at model.Time) {
	for _, old := range slices.Collect(c.ShardsOfTask(r.ID, rt.Name)) {
		if !old.State.Ended() {
			s := *old
			if s.Version = r.Version; !rt.Placeholder {
				s.Weight, s.Pools, s.App = t.Load(), t.Pools, t.App()
			}
			c.putShard(&s)
		}
	}
	fitParallel(c, r, &rt, at)
}
