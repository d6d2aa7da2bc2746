package fsm

import (
	"fmt"
	"iter"
	"math"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Job returns the job, or nil.
func (v *View) Job(k model.JobKey) *model.Job { return get[model.Job](v, tableJobs, rowkey.Job(k)) }

// liveJob returns a job that takes commands, or why it does not.
func (v *View) liveJob(k model.JobKey) (*model.Job, error) {
	switch job := v.Job(k); {
	case job == nil:
		return nil, model.Reason("no_job").Errorf("job %s: %w", k, model.ErrNotFound)
	case job.Deleting:
		return nil, fmt.Errorf("job %s: %w", k, model.ErrDeleting)
	default:
		return job, nil
	}
}

// Jobs yields all jobs in the order of namespace and name, beginning after the
// given key.
func (v *View) Jobs(after model.JobKey) iter.Seq[*model.Job] {
	start := []byte(nil)
	if after != (model.JobKey{}) {
		start = append(rowkey.Job(after), 1)
	}
	return from[model.Job](v, tableJobs, indexID, start)
}

// Version returns one version of a job, or nil if it is no longer kept.
func (v *View) Version(k model.JobKey, n uint64) *model.JobVersion {
	return get[model.JobVersion](v, tableVersions, rowkey.Version(k, n))
}

// Versions yields the kept versions of a job, oldest first.
func (v *View) Versions(k model.JobKey) iter.Seq[*model.JobVersion] {
	return scan[model.JobVersion](v, tableVersions, indexID, rowkey.Job(k))
}

// Spec returns the content of the version that a run was made of, or nil if that
// is no longer kept; an active run's always is.
func (v *View) Spec(r *model.Run) *model.JobSpec {
	version := v.Version(r.JobKey(), r.Version)
	if version == nil {
		return nil
	}
	return version.Spec()
}

// historyOf returns the history bounds of the job's current version.
func (v *View) historyOf(k model.JobKey) model.History {
	if job := v.Job(k); job != nil {
		return v.Version(k, job.Version).History()
	}
	if deleted := v.DeletedJob(k); deleted != nil {
		return deleted.History
	}
	return model.History{}
}

func (v *View) cursor(k model.JobKey, schedule int) *model.Cursor {
	return get[model.Cursor](v, tableCursors, rowkey.Cursor(k, schedule))
}

// Cursors yields how far each schedule of a job has been decided.
func (v *View) Cursors(k model.JobKey) iter.Seq[*model.Cursor] {
	return scan[model.Cursor](v, tableCursors, indexID, rowkey.Job(k))
}

// Due yields every cursor that has a next instant, the earliest first.
func (v *View) Due() iter.Seq[*model.Cursor] { return scan[model.Cursor](v, tableCursors, byDue, nil) }

// Fire returns the fire of that key, or nil.
func (v *View) Fire(k model.JobKey, t model.Time) *model.Fire {
	return get[model.Fire](v, tableFires, rowkey.Fire(k, t))
}

// Fires yields the kept fires of a job, oldest first.
func (v *View) Fires(k model.JobKey) iter.Seq[*model.Fire] {
	return scan[model.Fire](v, tableFires, indexID, rowkey.Job(k))
}

// FiresFrom yields the kept fires of a job from t on, oldest first.
func (v *View) FiresFrom(k model.JobKey, t model.Time) iter.Seq[*model.Fire] {
	return scanFrom[model.Fire](v, tableFires, indexID, rowkey.Job(k), rowkey.Fire(k, t))
}

// firesBetween yields the kept fires of a job from first to last inclusive, oldest first.
func (v *View) firesBetween(k model.JobKey, first, last model.Time) iter.Seq[*model.Fire] {
	return func(yield func(*model.Fire) bool) {
		for f := range v.FiresFrom(k, first) {
			if f.ScheduledAt > last || !yield(f) {
				return
			}
		}
	}
}

// FiresBack yields the kept fires of a job up to t, newest first. They are not watched. Apply must not call it, because
// it does not see the changes of the current entry.
func (v *View) FiresBack(k model.JobKey, t model.Time) iter.Seq[*model.Fire] {
	return whileOf(v, k, backFrom[model.Fire](v.Whole(), tableFires, indexID, rowkey.Fire(k, t)))
}

// RunsBack yields the kept runs of a job, newest first. They are not watched.
func (v *View) RunsBack(k model.JobKey) iter.Seq[*model.Run] {
	return v.RunsBackFrom(k, &model.Run{CreateIndex: math.MaxUint64})
}

// RunsBackFrom is like RunsBack, but begins at the position of a run, which need not exist. Only its CreateIndex and ID
// count.
func (v *View) RunsBackFrom(k model.JobKey, first *model.Run) iter.Seq[*model.Run] {
	return whileOf(v, k, backFrom[model.Run](v.Whole(), tableRuns, byJob, rowkey.Entered(k, first.CreateIndex, first.ID)))
}

// Run returns the run, or nil.
func (v *View) Run(id string) *model.Run { return get[model.Run](v, tableRuns, rowkey.Text(id)) }

// Runs yields the kept runs of a job, oldest first.
func (v *View) Runs(k model.JobKey) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byJob, rowkey.Job(k))
}

// AllRuns yields the runs of every job in the order of their IDs, beginning
// after the given one.
func (v *View) AllRuns(after string) iter.Seq[*model.Run] {
	start := []byte(nil)
	if after != "" {
		start = append(rowkey.Text(after), 0)
	}
	return from[model.Run](v, tableRuns, indexID, start)
}

// ActiveRuns yields a job's runs that have not ended, in the order of the log.
func (v *View) ActiveRuns(k model.JobKey) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byActive, rowkey.Job(k))
}

func (v *View) hasActiveRuns(k model.JobKey) bool { return First(v.ActiveRuns(k)) != nil }

// endedRuns yields a job's kept runs that have ended, oldest first.
func (v *View) endedRuns(k model.JobKey) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byEnded, rowkey.Job(k))
}

// unopenedRuns yields a job's active runs whose gate has not started or that wait for fires to be retracted, in the
// order of the log.
func (v *View) unopenedRuns(k model.JobKey) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byUnopened, rowkey.Job(k))
}

// activeRunCount returns how many runs of a job have not ended.
func (v *View) activeRunCount(k model.JobKey) int {
	return v.counted(tableRuns, activeCount, rowkey.Job(k))
}

// waitingRuns yields those of a job's runs that a schedule made, that have started nothing
// and that wait for no other run.
func (v *View) waitingRuns(k model.JobKey) iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byWaiting, rowkey.Job(k))
}

// AllActiveRuns yields every run that has not ended.
func (v *View) AllActiveRuns() iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byActive, nil)
}

// Replacing yields the runs that have not started and whose policy is to replace
// the runs that their condition names.
func (v *View) Replacing() iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byReplacing, nil)
}

// RunActive reports whether the run is there and has not ended.
func (v *View) RunActive(id string) bool {
	r := v.Run(id)
	return r != nil && !r.State.Ended()
}

// Tasks yields the tasks of a run in the order of their names.
func (v *View) Tasks(run string) iter.Seq[*model.RunTask] {
	return scan[model.RunTask](v, tableTasks, indexID, rowkey.Text(run))
}

// Task returns one task of a run, or nil.
func (v *View) Task(run, name string) *model.RunTask {
	return get[model.RunTask](v, tableTasks, rowkey.Task(run, name))
}

// Shard returns one shard, or nil.
func (v *View) Shard(run, task string, i int) *model.Shard {
	return get[model.Shard](v, tableShards, rowkey.Shard(run, task, i))
}

// Shards yields the shards of a run in the order of task and index.
func (v *View) Shards(run string) iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, indexID, rowkey.Text(run))
}

// HeldBy yields the shards whose attempt is bound to a node.
func (v *View) HeldBy(node string) iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, byNode, rowkey.Text(node))
}

// Held yields the shards whose attempt is bound to any node, node by node.
func (v *View) Held() iter.Seq[*model.Shard] { return scan[model.Shard](v, tableShards, byNode, nil) }

// ShardsOfTask yields the shards of a task of a run in the order of their indexes.
func (v *View) ShardsOfTask(run, task string) iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, indexID, rowkey.Task(run, task))
}

// Pending yields the shards that wait for a place, in the order of the line that
// they stand in.
func (v *View) Pending() iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, byPending, nil)
}

// Node returns the node of that ID, or nil.
func (v *View) Node(id string) *model.Node { return get[model.Node](v, tableNodes, rowkey.Text(id)) }

// NodeName returns the name of a node; its ID if it is forgotten.
func (v *View) NodeName(id string) string {
	if n := v.Node(id); n != nil {
		return n.Name
	}
	return id
}

// NodeByName returns the node of that name, or nil.
func (v *View) NodeByName(name string) *model.Node {
	if n := First(v.nodesNamed(name)); n != nil && n.Name == name { // a name with a zero byte can match another key
		return n
	}
	return nil
}

func (v *View) nodesNamed(name string) iter.Seq[*model.Node] {
	return scan[model.Node](v, tableNodes, byName, rowkey.Text(name))
}

// Servers yields the nodes that are not workers, in the order of their IDs. It does not visit the workers.
func (v *View) Servers() iter.Seq[*model.Node] { return scan[model.Node](v, tableNodes, byServer, nil) }

// RevokedNodes yields the nodes whose lease is revoked, in the order of their IDs.
func (v *View) RevokedNodes() iter.Seq[*model.Node] {
	return scan[model.Node](v, tableNodes, byRevoked, nil)
}

// CountNodes returns how many nodes have the given status. It does not visit them.
func (v *View) CountNodes(status model.NodeStatus) int {
	return v.counted(tableNodes, statusCount, rowkey.Text(string(status)))
}

// Nodes yields every node.
func (v *View) Nodes() iter.Seq[*model.Node] { return scan[model.Node](v, tableNodes, indexID, nil) }

// Pool returns the pool of that name, or nil.
func (v *View) Pool(name string) *model.Pool {
	return get[model.Pool](v, tablePools, rowkey.Text(name))
}

// Pools yields every pool in the order of their names.
func (v *View) Pools() iter.Seq[*model.Pool] { return scan[model.Pool](v, tablePools, indexID, nil) }

// Stats returns the counts of a job's fires, or nil.
func (v *View) Stats(k model.JobKey) *model.JobStats {
	return get[model.JobStats](v, tableStats, rowkey.Job(k))
}

// AllStats yields the counts of every job that has had a fire decided or a run ended.
func (v *View) AllStats() iter.Seq[*model.JobStats] {
	return scan[model.JobStats](v, tableStats, indexID, nil)
}

// Settings returns the cluster's own row; never nil.
func (v *View) Settings() *model.Settings {
	if v.known != nil && v.watch == nil && (v.draft == nil || !v.draft.written(tableSettings)) {
		return v.known
	}
	if s := get[model.Settings](v, tableSettings, rowkey.Text("settings")); s != nil {
		return s
	}
	return &model.Settings{Format: model.BaseFormat}
}

// Pages yields the ledger of a job as it is stored, oldest first. It is not watched, and not for Apply.
func (v *View) Pages(k model.JobKey) iter.Seq[*ledger.Page] {
	return func(yield func(*ledger.Page) bool) {
		if !v.Scope().Has(k.Namespace) {
			return
		}
		v.rows.Ascend(primaryOf(tableFires), rowkey.Job(k), rowkey.Job(k))(func(_ string, p any) bool { return yield(p.(*ledger.Page)) })
	}
}

// TaskSpec returns the definition of a task of a run. It returns nil if the run's version is no longer kept, or has no
// such task.
func (v *View) TaskSpec(r *model.Run, name string) *model.Task {
	version := v.Version(r.JobKey(), r.Version)
	if version == nil {
		return nil
	}
	return version.Task(name)
}
