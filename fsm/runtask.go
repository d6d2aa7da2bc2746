package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// What a retried run does over of a task.
const (
	// againRest: the shards that have not succeeded.
	againRest = "rest"
	// againAll: every shard, since what the task depends on is done over.
	againAll = "all"
)

// bindGate gives the gate of a per_node task the node that it has started on.
func bindGate(c *change, run *Run) {
	rt := *c.Task(run.ID, run.Gate)
	gate := *c.Shard(run.ID, run.Gate, 0)
	if len(rt.Nodes) == 0 || gate.NodeID != "" {
		return
	}
	nodes := append([]string(nil), rt.Nodes...)
	for i, id := range nodes {
		if id == gate.Current.Node {
			nodes[i] = nodes[0]
		}
	}
	nodes[0] = gate.Current.Node
	rt.Nodes, gate.NodeID, gate.Among = nodes, nodes[0], nil
	c.putTask(&rt)
	c.putShard(&gate)
}

// shardEnded adds a shard's final state up into its task, and the task's into
// the graph.
func shardEnded(c *change, s *Shard, at Time) {
	run := c.Run(s.RunID)
	rt := *c.Task(s.RunID, s.Task)
	rt.Live--
	if c.supportsFormat(3) {
		rt.Bytes += sizeOfShard(s)
	}
	switch s.State {
	case ShardSucceeded:
		rt.Done++
	case ShardFailed:
		rt.Failed++
	case ShardCancelled:
		rt.Cancelled++
	}
	if rt.Reason == "" {
		rt.Reason = s.Reason
	}
	// A run that is being given up makes no more shards: it is cancelled, or ends
	// before its gate was known to have started.
	if run.Opened && !run.Cancelling && rt.Made < rt.Shards {
		makeShards(c, run, c.taskOf(run, s.Task), &rt, at)
	}
	if rt.Live == 0 {
		endTask(&rt, at)
		if rt.State == TaskSucceeded && rt.Made < rt.Shards && c.supportsFormat(3) {
			rt.State = TaskCancelled // the rest of its shards is never made
		}
	}
	c.putTask(&rt)
	if rt.Live == 0 {
		tasksEnded(c, run, []*RunTask{&rt}, at)
	}
}

// endTask gives a task none of whose shards is live its final state.
func endTask(rt *RunTask, at Time) {
	rt.EndedAt = at
	switch {
	case rt.Failed > 0:
		rt.State = TaskFailed
	case rt.Cancelled > 0:
		rt.State = TaskCancelled
	default:
		rt.State = TaskSucceeded
	}
}

// dropItems forgets the lists of a run that needs them no more.
func dropItems(c *change, run *Run) {
	spec := c.Spec(run)
	for i := range spec.Tasks {
		s := spec.Tasks[i].Shards
		if s == nil || s.ItemsFrom == "" {
			continue
		}
		if rt := *c.Task(run.ID, s.ItemsFrom); rt.Items != nil {
			rt.Items = nil
			c.putTask(&rt)
		}
	}
}

// maxLive bounds the shards of one task that are put up at a time, so that a task
// of ten thousand costs no single entry much more than one of a few.
const maxLive = 2048

// releaseTask makes a task's shards: the leader may place them. It returns the
// task if it ended by that: because there is nothing to do, or no telling what.
func releaseTask(c *change, run *Run, t *Task, at Time) *RunTask {
	rt := *c.Task(run.ID, t.Name)
	if rt.State != TaskWaiting {
		return nil
	}
	if rt.Again != againRest {
		rt.Nodes = nil
		if perNode(t) && !c.supportsFormat(3) {
			rt.Nodes = c.readyNodes()
		}
		if err := cutTask(c, run, t, &rt); err != "" {
			rt.State, rt.Reason, rt.EndedAt = TaskFailed, err, at
			c.putTask(&rt)
			return &rt
		}
		if !c.uncut(t, &rt) {
			removeSurplus(c, &rt)
		}
	}
	rt.State = TaskPending
	makeShards(c, run, t, &rt, at)
	if rt.Live > 0 {
		c.putTask(&rt)
		return nil
	}
	endTask(&rt, at)
	c.putTask(&rt)
	return &rt
}

// removeSurplus removes what shards a task that is done over had more than it has now.
func removeSurplus(c *change, rt *RunTask) {
	if rt.Again != againAll {
		return
	}
	for s := range c.ShardsOfTask(rt.RunID, rt.Name) {
		if s.Index >= rt.Shards {
			c.removeShard(s)
		}
	}
}

func perNode(t *Task) bool { return t.Shards != nil && t.Shards.PerNode }

// uncut reports whether the leader has yet to say for which nodes a task is cut.
func (v *View) uncut(t *Task, rt *RunTask) bool {
	return perNode(t) && len(rt.Nodes) == 0 && v.supportsFormat(3)
}

func (v *View) readyNodes() []string {
	var ids []string
	for n := range v.Nodes() {
		if n.Status == NodeReady && len(ids) < MaxShards {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// cutTask decides how many shards a task has. It returns why that cannot be told.
func cutTask(c *change, run *Run, t *Task, rt *RunTask) (why string) {
	s := t.Shards
	rt.Shards = 1
	if s == nil {
		return ""
	}
	pieces := s.Count
	if s.PerNode {
		pieces = max(len(rt.Nodes), 1) // with no node yet, the first that comes
	}
	var items []string
	switch {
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
	return c.tooManyShards(rt)
}

// manyShards is from how many shards on a task that is cut by a list counts for the
// bound of its run: to add up a run costs as much as it has tasks.
const manyShards = 100

// tooManyShards says what is wrong if a run has more shards than it may, with those
// that a list has made of a task. The others are counted before the job is applied.
func (v *View) tooManyShards(rt *RunTask) string {
	if rt.Shards < manyShards || !v.supportsFormat(3) {
		return ""
	}
	sum := rt.Shards
	for other := range v.Tasks(rt.RunID) {
		if other.Name != rt.Name {
			sum += other.Shards
		}
	}
	if sum <= MaxRunShards {
		return ""
	}
	return fmt.Sprintf("with its %d shards the run would have %d, at most %d are allowed: set count in shards", rt.Shards, sum, MaxRunShards)
}

// CutTasks says for which nodes tasks with per_node are cut: those that may take them,
// which takes rules that Apply cannot judge. Each answer stands at its cut's place.
type CutTasks struct {
	At   Time  `codec:"at"`
	Cuts []Cut `codec:"c"`
}

// Cut is about the first shard of a task, which waits for it.
type Cut struct {
	AttemptRef `codec:"r"`
	// Nodes are the IDs of the nodes, each once, at least one.
	Nodes []string `codec:"n"`
}

func applyCutTasks(c *change, cmd *CutTasks) (any, error) {
	results := make([]error, len(cmd.Cuts))
	for i := range cmd.Cuts {
		results[i] = cutForNodes(c, &cmd.Cuts[i], cmd.At)
	}
	return results, nil
}

func cutForNodes(c *change, cut *Cut, at Time) error {
	old := c.Shard(cut.RunID, cut.Task, cut.Shard)
	if old == nil || !old.Uncut || old.State != ShardPending || old.Current.Number != cut.Attempt {
		return ErrStale
	}
	seen := map[string]bool{}
	for _, id := range cut.Nodes {
		if c.Node(id) == nil || seen[id] {
			return ErrStale // forgotten since the leader looked
		}
		seen[id] = true
	}
	if len(cut.Nodes) == 0 || len(cut.Nodes) > MaxShards {
		return fmt.Errorf("%w: a task for %d nodes", ErrInvalid, len(cut.Nodes))
	}
	run, rt := c.Run(cut.RunID), *c.Task(cut.RunID, cut.Task)
	t := c.taskOf(run, cut.Task)
	rt.Nodes = cut.Nodes
	if why := cutTask(c, run, t, &rt); why != "" {
		if run.Opened {
			finishShard(c, old, ShardFailed, why, at)
		} else {
			decideOutcome(c, run, OutcomeRan, "", at)
			failGate(c, run, old, why, at)
		}
		return nil
	}
	removeSurplus(c, &rt)
	first := *old
	first.Uncut = false
	if rt.Shards > 1 {
		first.Count = rt.Shards
	}
	if run.Opened {
		first.NodeID = rt.Nodes[0]
	} else {
		first.Among = rt.Nodes
	}
	c.putShard(&first)
	if run.Opened {
		makeShards(c, run, t, &rt, at)
	}
	c.putTask(&rt)
	return nil
}

// makeShards puts up the next shards of a task, as many as may be live at a time;
// the caller puts the task. Before the run is opened that is its gate alone.
func makeShards(c *change, run *Run, t *Task, rt *RunTask, at Time) {
	limit, end := maxLive, rt.Shards
	if t.Shards != nil && t.Shards.MaxParallel > 0 {
		limit = min(limit, t.Shards.MaxParallel)
	}
	uncut := c.uncut(t, rt)
	if !run.Opened || uncut {
		end = min(end, 1)
	}
	line := model.PlaceInLine(at, c.Spec(run).Rank())
	if !run.Opened {
		line = model.PlaceInLine(max(at, run.NotBefore), c.Spec(run).Rank())
	}
	for rt.Made < end && rt.Live < limit {
		i := rt.Made
		rt.Made++
		s := &Shard{
			RunID: run.ID, Task: t.Name, Index: i,
			Namespace: run.Namespace, Job: run.Job, Version: run.Version,
			Weight: t.Load(), Pools: t.Pools, Line: line, Current: Attempt{Number: rt.Base},
		}
		if rt.Shards > 1 {
			s.Count = rt.Shards
		}
		if rt.Again != "" {
			if old := c.Shard(run.ID, t.Name, i); old != nil {
				if rt.Again == againRest && old.State == ShardSucceeded {
					continue // it is counted already
				}
				s.Current, s.Past = old.Current, old.Past
				if s.Current.Node != "" {
					endAttempt(s)
				}
			}
		}
		s.State, s.Uncut = ShardPending, uncut
		if run.Opened && i < len(rt.Nodes) {
			s.NodeID = rt.Nodes[i]
		} else if t.StaysAtOrigin(run) {
			s.NodeID = run.Origin
		}
		c.putShard(s)
		rt.Live++
	}
}

// Slice is what a shard has to do.
type Slice struct {
	Index, Count int
	// Start and End bound it: Start is in it, End is not. They are numbers of the
	// range, or places in the list.
	Start, End int64
	// Items is the shard's part of the list; nil if there is none.
	Items []string
}

// Slice returns what a shard of an active run has to do.
func (v *View) Slice(s *Shard) Slice {
	out := Slice{Index: s.Index, Count: max(s.Count, 1), Start: int64(s.Index), End: int64(s.Index) + 1}
	version := v.Version(s.JobKey(), s.Version)
	if version == nil {
		return out
	}
	t := version.Spec().Task(s.Task)
	if t == nil || t.Shards == nil {
		return out
	}
	switch items := t.Shards.Items; {
	case t.Shards.Range != nil:
		first, last := t.Shards.Range[0], t.Shards.Range[1]
		start, end := cut(last-first, out)
		out.Start, out.End = first+start, first+end
	case t.Shards.ItemsFrom != "":
		if from := v.Task(s.RunID, t.Shards.ItemsFrom); from != nil {
			out.setItems(from.Items)
		}
	case len(items) > 0:
		out.setItems(items)
	}
	return out
}

func (s *Slice) setItems(items []string) {
	s.Start, s.End = cut(int64(len(items)), *s)
	s.Items = items[s.Start:s.End]
}

// cut returns the bounds of one piece of n things.
func cut(n int64, s Slice) (start, end int64) {
	size := (n + int64(s.Count) - 1) / int64(s.Count)
	start = min(int64(s.Index)*size, n)
	return start, min(start+size, n)
}
