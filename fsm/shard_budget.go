package fsm

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Nested calls multiply shards, and every shard takes memory on every server. The shard budget bounds them in two places.
//
// An active called run reserves all the shards that it will have, because it keeps its ended shards too. A call waits
// while the runs at its depth have reserved too many. Each depth is counted separately, so callers cannot use up the room
// of the runs that they wait for.
//
// A reservation is only an estimate if the shards come from a list or from the nodes, and a run that nobody has called
// reserves nothing. Tasks therefore also stop creating shards while their namespace has too many live ones.
//
// Neither limit can cause a deadlock. A task can always have one live shard. A call waits only while another run of the
// same job is active at the same depth below the same root, and that run can make its own calls by the same rule.

const (
	// maxReservedBelowRun and maxReservedInNamespace apply to each depth. The last run that is admitted may exceed them.
	maxReservedBelowRun    = model.MaxShards
	maxReservedInNamespace = 2 * maxReservedBelowRun
	// maxLiveInNamespace counts the shards of tasks that have several. A single run never exceeds it.
	maxLiveInNamespace = model.MaxRunShards
	// assumedShards is reserved for a task whose number of shards is not known until it starts.
	assumedShards = 100
)

func reservationCounts() []*storage.Index {
	sum := func(name string, key storage.KeyFunc[model.Run]) *storage.Index {
		return storage.SumOf(name, func(r *model.Run) []byte {
			if r.Caller == nil || r.Caller.Root == "" || r.State.Ended() {
				return nil
			}
			return key(r)
		}, func(r *model.Run) int { return r.Caller.Reserved })
	}
	return []*storage.Index{
		sum(reservedInNamespace, func(r *model.Run) []byte { return depthKey(r.Namespace, r.Caller.Depth) }),
		sum(reservedBelowRun, func(r *model.Run) []byte { return depthKey(r.Caller.Root, r.Caller.Depth) }),
		sum(reservedByJob, func(r *model.Run) []byte { return rowkey.AppendText(depthKey(r.Caller.Root, r.Caller.Depth), r.Job) }),
	}
}

func depthKey(name string, depth int) []byte {
	return rowkey.AppendNumber(rowkey.Text(name), uint64(depth))
}

// rootOf returns the ID of the run at the top of a run's chain of callers, which may be the run itself.
func rootOf(r *model.Run) string {
	if r.Caller == nil {
		return r.ID
	}
	return cmp.Or(r.Caller.Root, r.ID)
}

// reserveShards sets the reservation of a called run to what a version of its job needs. The caller puts the run.
func reserveShards(r *model.Run, spec *model.JobSpec) {
	if r.Caller == nil || r.Caller.Root == "" {
		return
	}
	r.Caller = new(*r.Caller)
	r.Caller.Reserved = 0
	for i := range spec.Tasks {
		r.Caller.Reserved += expectedShards(spec.Tasks[i].Shards)
	}
}

// expectedShards returns the number of shards that a task reserves, which is at least 1. s may be nil.
func expectedShards(s *model.Shards) int {
	if s != nil && (s.PerNode || s.PerExecutor || s.ItemsFrom != "" && s.Pieces() == 0) {
		return assumedShards
	}
	if s != nil && s.ItemsFrom != "" {
		return s.Pieces()
	}
	return max(s.KnownCount(), 1)
}

// CallExceedsBudget reports whether the shard budget keeps a run from starting or resuming a run of a job.
func (v *View) CallExceedsBudget(caller *model.Run, job string) bool {
	depth := caller.CallDepth() + 1
	below := depthKey(rootOf(caller), depth)
	full := v.counted(tableRuns, reservedBelowRun, below) >= maxReservedBelowRun ||
		v.counted(tableRuns, reservedInNamespace, depthKey(caller.Namespace, depth)) >= maxReservedInNamespace
	return full && v.counted(tableRuns, reservedByJob, rowkey.AppendText(below, job)) > 0
}

// describeFullBudget names the limit that a call has reached if CallExceedsBudget is true.
func (v *View) describeFullBudget(caller *model.Run) string {
	const text = "the shard budget is used up: the called runs %s have reserved %d shards at this depth, and the limit is %d; " +
		"the call continues when some of those runs have ended"
	root, depth := rootOf(caller), caller.CallDepth()+1
	if n := v.counted(tableRuns, reservedBelowRun, depthKey(root, depth)); n >= maxReservedBelowRun {
		return fmt.Sprintf(text, "below run "+root, n, maxReservedBelowRun)
	}
	n := v.counted(tableRuns, reservedInNamespace, depthKey(caller.Namespace, depth))
	return fmt.Sprintf(text, "in namespace "+caller.Namespace, n, maxReservedInNamespace)
}

func liveShardCount() *storage.Index {
	return storage.CountOf(liveCount, func(s *model.Shard) []byte {
		if s.Count <= 1 || s.State.Ended() {
			return nil
		}
		return rowkey.Text(s.Namespace)
	})
}

func throttledTaskIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(byThrottled, func(t *model.RunTask) []byte {
			if !t.Throttled() {
				return nil
			}
			return append(rowkey.Text(t.ThrottledIn), rowkey.Task(t.RunID, t.Name)...)
		}),
		storage.CountOf(throttledCount, func(t *model.RunTask) []byte {
			if !t.Throttled() {
				return nil
			}
			return rowkey.Text(t.ThrottledIn)
		}),
	}
}

// tooManyLive reports whether the tasks of a namespace that have a live shard must wait before they create another.
func (v *View) tooManyLive(namespace string) bool {
	return v.counted(tableShards, liveCount, rowkey.Text(namespace)) >= maxLiveInNamespace && v.supports(model.FeatureShardBudget)
}

// wakeThrottled lets the backlog continue the throttled tasks of a namespace if it has room again.
func wakeThrottled(c *change, namespace string) {
	if c.counted(tableTasks, throttledCount, rowkey.Text(namespace)) > 0 && !c.tooManyLive(namespace) {
		c.postpone(backlogThrottled, model.JobKey{}, namespace)
	}
}

// continueThrottled creates the shards of a namespace's throttled tasks while there is room.
func continueThrottled(c *change, namespace string, at model.Time) {
	var tasks []*model.RunTask
	for rt := range scan[model.RunTask](&c.View, tableTasks, byThrottled, rowkey.Text(namespace)) {
		tasks = append(tasks, rt)
		if len(tasks) == maxWrites {
			break
		}
	}
	c.chargeReads(len(tasks))
	for i, old := range tasks {
		if c.tooManyLive(namespace) || i > 0 && c.mustYield() {
			break
		}
		rt, run := *old, c.Run(old.RunID)
		rt.ThrottledIn = ""
		if run != nil && run.Opened && !run.Cancelling && rt.Live > 0 {
			makeShards(c, run, c.taskOf(run, rt.Name), &rt, at)
		}
		c.putTask(&rt)
	}
	wakeThrottled(c, namespace)
}

// ThrottleCause explains why a task creates no further shards. It returns nil if the task is not throttled.
func ThrottleCause(rt *model.RunTask) *model.Cause {
	if !rt.Throttled() {
		return nil
	}
	text := fmt.Sprintf("%d of its shards are waiting because the shard budget is used up: namespace %s has reached the limit of %d live shards",
		rt.Shards-rt.Made, rt.ThrottledIn, maxLiveInNamespace)
	return &model.Cause{Kind: model.CauseQuota, Task: rt.Name, Text: text}
}
