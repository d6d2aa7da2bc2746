package report

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxReadyTasks bounds the tasks that one answer looks at.
const maxReadyTasks = 50_000

var waitOrder = []string{
	api.WaitsNothing, api.WaitsPlace, api.WaitsTurn, api.WaitsApproval, api.WaitsCondition, api.WaitsPoll, api.WaitsOtherJob,
	api.WaitsTime, api.WaitsRun, api.WaitsTask, api.WaitsJob,
}

// unstarted are the shards of one task that wait for a node, or on one.
type unstarted struct {
	count int
	// first is the one that may start first.
	first *model.Shard
}

// Ready returns what could start now, and what the other tasks wait for. Fires whose time has not come are left out.
func (t *Top) Ready() api.Ready {
	out, chosen, shards := api.Ready{Time: t.Now, Items: []api.ReadyTask{}}, scan.JobChooser(t.View, t.Jobs), t.unstartedShards()
	for r := range t.View.AllActiveRuns() {
		if out.Truncated = len(out.Items) >= maxReadyTasks; out.Truncated {
			break
		}
		if r.Cancelling || r.ScheduledAt > t.Now || !chosen(r.JobKey()) {
			continue
		}
		spec := t.View.Spec(r)
		waits := NewTaskWaits(t.View, r, spec)
		for i := range spec.Tasks {
			out.Items = append(out.Items, t.rowsOf(r, waits, &spec.Tasks[i], shards[[2]string{r.ID, spec.Tasks[i].Name}])...)
		}
	}
	out.Items = append(out.Items, t.delayedRows(chosen)...)
	for _, key := range t.View.NotedFollowers() {
		if chosen(key) {
			out.Items = append(out.Items, api.ReadyTask{Namespace: key.Namespace, Job: key.Name, WaitsFor: api.WaitsJob, Reason: t.whyFollowerWaits(key)})
		}
	}
	slices.SortStableFunc(out.Items, func(a, b api.ReadyTask) int {
		return slices.Index(waitOrder, a.WaitsFor) - slices.Index(waitOrder, b.WaitsFor)
	})
	for out.Ready < len(out.Items) && out.Items[out.Ready].WaitsFor == api.WaitsNothing {
		out.Ready++
	}
	out.Waiting, out.Items = len(out.Items)-out.Ready, out.Items[:min(len(out.Items), t.Limit)]
	for i := range out.Items { // the cause of a wait can be costly, so only the rows that are returned get it
		if row := &out.Items[i]; row.Reason == "" {
			row.Reason = t.View.WaitCause(shards[[2]string{row.RunID, row.Task}].first).String()
		}
	}
	return out
}

// delayedRows returns one row for each delayed run of the chosen jobs.
func (t *Top) delayedRows(chosen func(model.JobKey) bool) (rows []api.ReadyTask) {
	for r := range t.View.AllDelayedRuns() {
		if len(rows) == maxReadyTasks {
			break
		}
		if chosen(r.JobKey()) {
			rows = append(rows, api.ReadyTask{Namespace: r.Namespace, Job: r.Job, RunID: r.ID, WaitsFor: api.WaitsTime, Reason: fsm.DelayCause(r).Text})
		}
	}
	return rows
}

// unstartedShards returns them by run and task.
func (t *Top) unstartedShards() map[[2]string]unstarted {
	all := map[[2]string]unstarted{}
	for _, shards := range []iter.Seq[*model.Shard]{t.View.Held(), t.View.Pending(), waits.Shards(t.View)} {
		for s := range shards {
			if s.State == model.ShardRunning {
				continue
			}
			u := all[[2]string{s.RunID, s.Task}]
			if u.count++; u.first == nil || s.Wait == nil && max(s.NotBefore, t.Now) < max(u.first.NotBefore, t.Now) {
				u.first = s
			}
			all[[2]string{s.RunID, s.Task}] = u
		}
	}
	return all
}

// rowsOf returns the rows of a task: none if all of it has started, and one of their own for the shards that max_parallel
// holds back.
func (t *Top) rowsOf(r *model.Run, waits TaskWaits, task *model.Task, u unstarted) (rows []api.ReadyTask) {
	rt := t.View.Task(r.ID, task.Name)
	row := api.ReadyTask{Namespace: r.Namespace, Job: r.Job, RunID: r.ID, Task: task.Name}
	if rt.State == model.TaskWaiting {
		row.WaitsFor, row.Reason = waits.describe(task, false)
		return []api.ReadyTask{row}
	}
	held := rt.Shards - rt.Made + len(rt.Deferred)
	if u.first != nil {
		if row.Shards = u.count; !r.Opened { // the others wait for the same as its gate
			row.Shards, held = u.count+held, 0
		}
		row.WaitsFor, row.Reason = t.whyShardWaits(r, u.first)
		rows = append(rows, row)
	}
	if held > 0 && !rt.State.Ended() {
		row.Shards, row.WaitsFor, row.Reason = held, api.WaitsTurn, fmt.Sprintf("max_parallel is reached (active shards: %d)", rt.Live-len(rt.Deferred))
		rows = append(rows, row)
	}
	return rows
}

func (t *Top) whyShardWaits(r *model.Run, s *model.Shard) (kind, reason string) {
	if s.Wait != nil {
		return kindOfWait(s.Wait), "" // Ready adds the reason
	}
	if t.View.WaitsForResume(r) {
		return api.WaitsJob, query.ResumeAwaited(t.View, r)
	}
	for blocker := range t.View.Blockers(r) {
		return api.WaitsRun, "waiting for run " + blocker.ID + " of the same job to end"
	}
	if from := r.StartFrom(s); from > t.Now {
		return api.WaitsTime, cmp.Or(t.Waiting(s), "not before "+from.Seconds())
	}
	if s.App != "" && s.State == model.ShardArmed {
		for other := range t.View.RivalCalls(s) {
			if executor := other.Current.Call.Executor; executor != "" {
				return api.WaitsRun, "waiting for run " + other.RunID + " of the same job to end on executor " + executor
			}
		}
	}
	switch why := t.Waiting(s); {
	case why != "" && why != model.WaitsForLeader:
		return api.WaitsPlace, why
	case s.Opener:
		return api.WaitsNothing, "it is about to begin"
	case s.State.Held():
		return api.WaitsNothing, "assigned to node " + t.View.NodeName(s.Current.Node)
	}
	return api.WaitsNothing, "a node has enough free capacity"
}

func (t *Top) whyFollowerWaits(key model.JobKey) string {
	job := t.View.Job(key)
	spec := t.View.Version(key, job.Version).Spec()
	switch jobs, day := t.View.Awaited(spec); {
	case len(jobs) > 0:
		return "waiting for a successful run of " + model.DescribeAfter(jobs, spec.AfterWhen, day)
	case job.Paused:
		return "its upstream jobs have succeeded, but it is paused"
	}
	return "the job is due, and is waiting for its active run to end"
}
