package fsm

import (
	"maps"

	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// draft holds the uncommitted effects of one log entry.
type draft struct {
	storage.Draft
	// marked: the state after the entry is one to be compared, see CheckState.
	marked bool
	// audit has the rows that the entry adds to it.
	audit []classedRow
	// firstAuditSeq is the lowest sequence number that those rows may get.
	firstAuditSeq uint64
	// records has the rows that the entry moves to the archive.
	records []Record
	// budget is that of each command: maxWrites, except in tests.
	budget int
	// spent is the cost of the entry's commands so far, and rare counts the commands among them that are not frequent.
	spent, rare int
}

func newDraft(base *memstore.Snapshot) *draft {
	return &draft{Draft: storage.NewDraft(base, layouts), budget: maxWrites}
}

// written reports whether the entry has written to the table.
func (d *draft) written(t table) bool { return d.Written(storage.Table(t)) }

// commit writes the entry's rows and audit rows to the database, calls changed for each, and empties the draft except for
// its records, to which it adds the audit rows that have left memory.
func (d *draft) commit(db *memstore.DB, index uint64, changed func(before, after any)) {
	d.Commit(db, changed)
	for _, row := range commitAudit(db, d.audit, d.firstAuditSeq) {
		d.records = append(d.records, Record{Index: index, Audit: row})
	}
	for _, row := range d.audit {
		changed(nil, row.AuditRow)
	}
	d.audit, d.firstAuditSeq, d.spent, d.rare = nil, 0, 0, 0
}

// change is one command's transaction: the reads of View, and the writes, which go
// into the draft of its entry.
// Objects in the store are never changed in place: every write puts a new one.
type change struct {
	View
	graphs *graphs
	// actor is who has asked for it; nil: nobody did.
	actor *model.Actor
	late  lateWork
	usage map[model.JobKey]*usageList
	// changedHolds holds the jobs whose queues finishHolds must reorder.
	changedHolds map[model.JobKey]bool
	// failures maps each task that failureBehindSkipped has examined to the failure in or behind it, or to nil.
	failures map[taskRef]*model.RunTask
	// charged is the cost of the command beside its writes.
	charged int
	// atomic is set for work that must be complete at the end of its entry, whatever it costs.
	atomic bool
}

func (c *change) put(table table, obj any) { c.draft.Put(storage.Table(table), obj) }

// remove takes the object of the same key out, if there is one.
func (c *change) remove(table table, obj any) { c.draft.Remove(storage.Table(table), obj) }

func (c *change) putJob(j *model.Job) {
	j.ModifyIndex = c.index
	c.put(tableJobs, j)
}

func (c *change) putVersion(v *model.JobVersion) { c.put(tableVersions, v) }
func (c *change) putCursor(cur *model.Cursor)    { c.put(tableCursors, cur) }
func (c *change) putFire(f *model.Fire)          { c.put(tableFires, f) }
func (c *change) putStats(s *model.JobStats)     { c.put(tableStats, s) }
func (c *change) putSettings(s *model.Settings)  { c.put(tableSettings, s) }

func (c *change) putTask(t *model.RunTask) {
	noteTaskSuccess(c, t)
	forgetFailures(c, t)
	c.put(tableTasks, t)
}

func (c *change) putRun(r *model.Run) {
	r.ModifyIndex = c.index
	if r.CreateIndex == 0 {
		r.CreateIndex = c.index
	}
	c.put(tableRuns, r)
}

func (c *change) putShard(s *model.Shard) {
	s.ModifyIndex = c.index
	if s.State != model.ShardPending {
		s.Wait = nil
	}
	if len(s.Pools) > 0 {
		c.releasePools(c.Shard(s.RunID, s.Task, s.Index))
		if s.State.Held() {
			usePools(c, s.Pools, +1)
		}
	}
	c.put(tableShards, s)
}

// removeShard removes a shard, which may be held: its run never was.
func (c *change) removeShard(s *model.Shard) {
	c.releasePools(s)
	c.remove(tableShards, s)
}

// releasePools gives back what a shard held of its pools before a change.
func (c *change) releasePools(old *model.Shard) {
	if old != nil && old.State.Held() {
		usePools(c, old.Pools, -1)
	}
}

func (c *change) putPool(p *model.Pool) {
	p.ModifyIndex = c.index
	c.put(tablePools, p)
}

func (c *change) putNode(n *model.Node) {
	n.ModifyIndex = c.index
	c.put(tableNodes, n)
}

func (c *change) putFollow(f *Follow) { c.put(tableFollows, f) }

func (c *change) deleteJob(j *model.Job)            { c.remove(tableJobs, j) }
func (c *change) deleteVersion(v *model.JobVersion) { c.remove(tableVersions, v) }
func (c *change) deleteCursor(cur *model.Cursor)    { c.remove(tableCursors, cur) }
func (c *change) deleteFire(f *model.Fire)          { c.remove(tableFires, f) }

func (c *change) deleteStats(k model.JobKey) {
	c.remove(tableStats, &model.JobStats{Namespace: k.Namespace, Job: k.Name})
}

// deleteRun removes a run with its tasks and shards.
func (c *change) deleteRun(id string) {
	for s := range c.Shards(id) {
		c.removeShard(s)
	}
	for t := range c.Tasks(id) {
		c.remove(tableTasks, t)
	}
	if r := c.Run(id); r != nil {
		c.remove(tableRuns, r)
	}
}

// dropEndedRun removes a run that has no pending or held shard. Its tasks and shards may be left to the backlog, since
// nothing acts on them without the run.
func dropEndedRun(c *change, run *model.Run) {
	c.remove(tableRuns, run)
	rememberSuccess(c, run)
	purgeRun(c, run.ID)
}

// purgeRun removes the tasks and shards of a run that is gone.
func purgeRun(c *change, id string) {
	for s := range c.Shards(id) {
		if c.yieldID(backlogPurge, id) {
			return
		}
		c.removeShard(s)
	}
	for t := range c.Tasks(id) {
		if c.yieldID(backlogPurge, id) {
			return
		}
		c.remove(tableTasks, t)
	}
}

// statsFor returns a copy of a job's counts that may be changed and put.
func (c *change) statsFor(k model.JobKey) *model.JobStats {
	old := c.Stats(k)
	if old == nil {
		return &model.JobStats{Namespace: k.Namespace, Job: k.Name}
	}
	s := *old
	s.Skipped = maps.Clone(old.Skipped)
	return &s
}
