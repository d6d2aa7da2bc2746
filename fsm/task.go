package fsm

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// What a retried run does over of a task.
const (
	// againRest: the shards that have not succeeded.
	againRest = "rest"
	// againAll: every shard, since what the task depends on is done over.
	againAll = "all"
	// againChosen: the failed shards that a person has chosen, which are in Deferred until the task is released.
	againChosen = "chosen"
)

// shardEnded adds a shard's final state up into its task, and the task's into
// the graph.
func shardEnded(c *change, s *model.Shard, at model.Time) {
	run := c.Run(s.RunID)
	rt := *c.Task(s.RunID, s.Task)
	rt.Live--
	if c.supports(model.FeatureHistorySizes) {
		rt.Bytes += sizeOfShard(s)
	}
	switch s.State {
	case model.ShardSucceeded:
		rt.Done++
	case model.ShardFailed:
		rt.Failed++
	case model.ShardCancelled:
		rt.Cancelled++
	case model.ShardSkipped:
		rt.Skipped++
	}
	if rt.Reason == "" && s.State != model.ShardSkipped {
		rt.Reason = s.Reason
	}
	if s.State == model.ShardSucceeded && s.Index == 0 && c.taskOf(run, s.Task).Shards.Empty() {
		c.removeShard(s) // it only opened the run
		rt.Shards, rt.Made, rt.Done, rt.Reason = 0, 0, 0, model.ReasonEmpty
	}
	if run.Cancelling {
		rt.Deferred = nil // those shards are cancelled with the others
	}
	// A run that is being given up makes no more shards: it is cancelled, or ends
	// before its gate was known to have started.
	if run.Opened && !run.Cancelling && (rt.Made < rt.Shards || len(rt.Deferred) > 0) {
		makeShards(c, run, c.taskOf(run, s.Task), &rt, at)
	}
	if s.Count > 1 {
		wakeThrottled(c, s.Namespace)
	}
	settleTask(c, run, &rt, s, at)
}

// settleTask puts a task after the end of the given shard, and ends or halts it if necessary.
func settleTask(c *change, run *model.Run, rt *model.RunTask, ended *model.Shard, at model.Time) {
	if rt.Live == 0 {
		endTaskWith(c, rt, ended, at)
		if rt.Failed > 0 && !run.Cancelling {
			rt.Reason += noteOnHalt(c.taskOf(run, rt.Name), rt)
		}
	}
	c.putTask(rt)
	switch {
	case rt.Live == 0:
		notifyTask(c, run, rt)
		tasksEnded(c, run, []*model.RunTask{rt}, at)
	case !c.isHalted(run, rt):
	case ended.State == model.ShardFailed && !c.taskOf(run, rt.Name).Shards.HaltsAt(rt.Failed-1):
		haltTask(c, *rt, at)
	default:
		endHalted(c, *rt, at)
	}
}

// endTaskWith gives a task its final state when its last live shard has ended.
func endTaskWith(c *change, rt *model.RunTask, last *model.Shard, at model.Time) {
	last = decidingShard(c, rt, last)
	switch endTask(rt, at); {
	case rt.State != model.TaskSucceeded:
	case rt.Made < rt.Shards && c.supports(model.FeatureCancelIncompleteTasks):
		rt.State = model.TaskCancelled // the rest of its shards is never made
	case rt.Done == 0 && last.Current.Outcome == model.AttemptSkipped:
		rt.State, rt.Reason = model.TaskSkipped, last.Reason
	}
}

// endTask gives a task none of whose shards is live its final state.
func endTask(rt *model.RunTask, at model.Time) {
	rt.EndedAt = at
	switch {
	case rt.Failed > 0:
		rt.State = model.TaskFailed
	case rt.Cancelled > 0:
		rt.State = model.TaskCancelled
	default:
		rt.State = model.TaskSucceeded
	}
}

// dropItems forgets the lists of a run that needs them no more.
func dropItems(c *change, run *model.Run) {
	spec := c.Spec(run)
	for i := range spec.Tasks {
		s := spec.Tasks[i].Shards
		if s == nil || s.ItemsFrom == "" {
			continue
		}
		if rt := *c.Task(run.ID, s.ItemsFrom); rt.Items != nil {
			rt.Items = nil
			if m := rt.Masked; m != nil {
				rt.Masked = m.WithoutItems()
			}
			c.putTask(&rt)
		}
	}
}

// releaseTask makes a task's shards: the leader may place them. It returns the
// task if it ended by that: because there is nothing to do, or no telling what.
func releaseTask(c *change, run *model.Run, t *model.Task, at model.Time) *model.RunTask {
	rt := *c.Task(run.ID, t.Name)
	if rt.State != model.TaskWaiting || c.renewedBefore(run, t).unmet > 0 {
		return nil
	}
	received := rt.Relays
	if state, reason := applyRunIf(c, run, t, &rt); state != "" {
		return endUnreleased(c, &rt, state, reason, at)
	}
	if rt.Omitted != "" {
		return passOver(c, &rt, received, at)
	}
	if needsPlaceholder(run, t, &rt) {
		makePlaceholder(c, run, t, &rt, at)
		return nil
	}
	if rt.Placeholder {
		dropPlaceholder(c, &rt)
	}
	if rt.Again == againChosen {
		redoChosen(c, run, &rt)
	} else if rt.Again != againRest {
		rt.Nodes, rt.Executors = nil, nil
		if t.Shards.ForEachNode() && !c.supports(model.FeatureLeaderCutsPerNodeTasks) {
			rt.Nodes = c.readyNodes()
		}
		if err := cutTask(c, run, t, &rt); err != "" {
			rt.State, rt.Reason, rt.EndedAt = model.TaskFailed, err, at
			c.putTask(&rt)
			notifyTask(c, run, &rt)
			return &rt
		}
		if !c.uncut(t, &rt) {
			removeSurplus(c, &rt)
		}
	}
	rt.State = model.TaskPending
	makeShards(c, run, t, &rt, at)
	if rt.Live > 0 {
		c.putTask(&rt)
		return nil
	}
	endTask(&rt, at)
	if rt.Shards == 0 && c.supports(model.FeatureEmptyTaskReason) {
		rt.Reason = model.ReasonEmpty
	}
	c.putTask(&rt)
	notifyTask(c, run, &rt)
	return &rt
}

// removeSurplus removes what shards a task that is done over had more than it has now.
func removeSurplus(c *change, rt *model.RunTask) {
	if rt.Again != againAll {
		return
	}
	for s := range c.ShardsOfTask(rt.RunID, rt.Name) {
		if s.Index >= rt.Shards {
			c.removeShard(s)
		}
	}
}

// cutTask decides how many shards a task has. It returns why that cannot be told.
func cutTask(c *change, run *model.Run, t *model.Task, rt *model.RunTask) (why string) {
	s := t.Shards
	rt.Shards = 1
	if s == nil {
		return ""
	}
	if s.Empty() {
		if t.Name != run.Gate || t.CallsJob() { // a gate has one shard, without a process: a node decides whether the run happens (rule 25)
			rt.Shards = 0
		}
		return ""
	}
	pieces := s.Pieces()
	if s.PerNode {
		pieces = max(len(rt.Nodes), 1) // with no node yet, the first that comes
	}
	var items []string
	switch {
	case s.PerExecutor: // if no executor is registered, a single shard waits for the first one
		rt.Executors = c.ExecutorAddresses(model.JobKey{Namespace: run.Namespace, Name: t.App()})
		rt.Shards = max(len(rt.Executors), 1)
		c.chargeReads(rt.Shards)
		return c.tooManyShards(rt)
	case s.Range != nil:
		rt.Shards = model.PiecesOf(s.Range[1]-s.Range[0], pieces)
		return ""
	case s.ItemsFrom != "":
		from := c.Task(run.ID, s.ItemsFrom)
		if !from.Listed {
			return fmt.Sprintf("items_from: task %s, which is %s, has written no list", from.Name, from.State)
		}
		items = from.Items
	case len(s.Items) > 0:
		items = s.Items
	default:
		rt.Shards = pieces
		return ""
	}
	if pieces == 0 {
		pieces = len(items)
	}
	rt.Shards = model.PiecesOf(int64(len(items)), pieces)
	if rt.Shards >= manyShards {
		c.chargeReads(run.TasksTotal)
	}
	return c.tooManyShards(rt)
}

// manyShards is from how many shards on a task that is cut by a list counts for the
// bound of its run: to add up a run costs as much as it has tasks.
const manyShards = 100

// tooManyShards says what is wrong if a run has more shards than it may, with those
// that a list has made of a task. The others are counted before the job is applied.
func (v *View) tooManyShards(rt *model.RunTask) string {
	if rt.Shards < manyShards || !v.supports(model.FeatureRunShardLimit) {
		return ""
	}
	sum := rt.Shards
	for other := range v.Tasks(rt.RunID) {
		if other.Name != rt.Name {
			sum += other.Shards
		}
	}
	if sum <= model.MaxRunShards {
		return ""
	}
	return fmt.Sprintf("with its %d shards the run would have %d, at most %d are allowed: set count in shards", rt.Shards, sum, model.MaxRunShards)
}

// makeShards puts up the next shards of a task, as many as may be live at a time;
// the caller puts the task. Before the run is opened that is its gate alone.
func makeShards(c *change, run *model.Run, t *model.Task, rt *model.RunTask, at model.Time) {
	rt.ThrottledIn = ""
	if t.Shards.HaltsAt(rt.Failed) {
		return
	}
	limit, end := c.parallelOf(t, rt), rt.Shards
	uncut := c.uncut(t, rt)
	if !run.Opened || uncut {
		end = min(end, 1)
	}
	spec := c.Spec(run)
	line := c.placeInLine(run, spec, at)
	admitDeferred(c, t, rt, line, at)
	for rt.Made < end && rt.Live < limit {
		if rt.Live > 0 && postponeShards(c, run, rt) { // a task without a live shard would end
			return
		}
		i := rt.Made
		rt.Made++
		s := &model.Shard{
			RunID: run.ID, Task: t.Name, Index: i,
			Namespace: run.Namespace, Job: run.Job, Version: run.Version,
			Weight: t.Load(), Pools: t.Pools, Line: line, Current: model.Attempt{Number: rt.Base}, InWorkspace: spec.UsesWorkspace(t),
			App: t.App(),
		}
		if i < len(rt.Executors) {
			s.Executor = rt.Executors[i]
		}
		if rt.Shards > 1 {
			s.Count = rt.Shards
		}
		if t.CallsJob() { // an attempt without a node may reuse the number of an opener
			s.Current.Number = 0
		}
		if rt.Again != "" && !takeOver(s, c.Shard(run.ID, t.Name, i), rt.Again) {
			continue // it is counted already
		}
		s.State, s.Uncut = model.ShardPending, uncut
		if run.Opened && i < len(rt.Nodes) {
			s.NodeID = rt.Nodes[i]
		} else {
			s.NodeID = c.nodeOfStep(run, spec, t)
		}
		s.Label = c.labelOf(t, s)
		includeAgain(c, rt, s)
		admitShard(c, t, rt, s, at)
		rt.Live++
	}
}

// postponeShards reports whether a task must create its next shard later, and arranges for that. The caller puts the task.
func postponeShards(c *change, run *model.Run, rt *model.RunTask) bool {
	if c.tooManyLive(run.Namespace) {
		rt.ThrottledIn = run.Namespace
		return true
	}
	return c.yieldID(backlogRun, run.ID)
}

// takeOver gives a new shard the history of the shard that it repeats, which may be nil. It reports false if that shard
// need not be repeated.
func takeOver(s, old *model.Shard, again string) bool {
	if old == nil {
		return true
	}
	if again == againRest {
		if old.State == model.ShardSucceeded {
			return false
		}
		s.Child = old.Child
	}
	s.Current, s.Past = old.Current, old.Past
	if s.Current.WasMade() {
		endAttempt(s)
	}
	return true
}

// placeInLine returns the place in the queue of a shard of the run that is made now.
func (v *View) placeInLine(run *model.Run, spec *model.JobSpec, at model.Time) model.Time {
	if !run.Opened {
		at = max(at, run.NotBefore)
	}
	return model.PlaceInLine(at, v.Priority(spec))
}

// labelOf returns the name of a shard of a task; "" if it has only its number, or waits for its node.
func (v *View) labelOf(t *model.Task, s *model.Shard) string {
	switch {
	case t.Shards == nil || !v.supports(model.FeatureShardLabels):
		return ""
	case t.Shards.PerExecutor:
		return strings.TrimPrefix(s.Executor, "http://")
	case !t.Shards.PerNode:
		return t.Shards.LabelOf(t.Shards.Slice(s.Index, s.Count, v.listSource(s.RunID, t).ShownItems()))
	case s.NodeID != "":
		return v.NodeName(s.NodeID)
	}
	return ""
}

// taskOfShard returns the definition of a shard's task, or an empty task if its version is no longer kept.
func (v *View) taskOfShard(s *model.Shard) *model.Task {
	var t *model.Task
	if version := v.Version(s.JobKey(), s.Version); version != nil {
		t = version.Task(s.Task)
	}
	return cmp.Or(t, &model.Task{})
}

// noListSource is a task without items. It is never changed.
var noListSource = new(model.RunTask)

// listSource returns the task of the run that prints the items of t, or noListSource.
func (v *View) listSource(run string, t *model.Task) *model.RunTask {
	if t.Shards == nil || t.Shards.ItemsFrom == "" {
		return noListSource
	}
	return cmp.Or(v.Task(run, t.Shards.ItemsFrom), noListSource)
}
