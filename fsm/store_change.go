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
	// marked is true if the entry has a CheckState command. The state after the entry is then saved in Store.checked.
	marked bool
	// audit holds the rows that the entry adds to the audit log.
	audit []classedRow
	// firstAuditSeq is the lowest sequence number that the new audit rows may get.
	firstAuditSeq uint64
	// records has the rows that the entry moves to the archive.
	records []Record
	// budget limits the work of one command, counted in written rows, so that Apply stays fast. It is maxWrites, except
	// in tests.
	budget int
	// spent is the budget that the entry's commands have used so far. rare counts the entry's commands that have an
	// uncommon opcode. When either reaches its limit, entryIsFull stops the rest of the batch.
	spent, rare int
}

func newDraft(base *memstore.Snapshot) *draft {
	return &draft{Draft: storage.NewDraft(base, layouts), budget: maxWrites}
}

// written reports whether the entry has written to the table.
func (d *draft) written(t table) bool { return d.Written(storage.Table(t)) }

// commit writes the entry's rows and audit rows to the database, and calls the function changed for each row. It then
// resets the draft, except for d.records, which the caller must pass to the archive. Old audit rows that no longer fit
// in memory are added to d.records.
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

// change is the transaction of one command. It reads through the embedded View, which includes the uncommitted writes
// of the current entry, and it writes to that entry's draft.
//
// Readers share the stored rows, so a row must never be modified in place. To change a row, copy it, modify the copy,
// and put the copy.
type change struct {
	View
	graphs *graphs
	// actor is the user or token that issued the command. It is nil if the cluster issued the command itself.
	actor *model.Actor
	late  lateWork
	usage map[model.JobKey]*usageList
	// changedHolds is the set of jobs in which the command has changed a held run: a run that waits for a pause to end.
	// When the command ends, finishHolds lets the other runs of these jobs go ahead of the held runs.
	changedHolds map[model.JobKey]bool
	// failures caches the results of failureBehindSkipped. It maps a failed task to itself, a skipped task to the
	// failed ancestor that was found for it, and any other task that was examined to nil.
	failures map[taskRef]*model.RunTask
	// charged is the budget that the command has used for work other than writing rows, such as long scans.
	charged int
	// atomic makes the command ignore its budget. It is set for work that must not be split across several entries.
	atomic bool
}

func (c *change) put(table table, obj any) { c.draft.Put(storage.Table(table), obj) }

// remove deletes the row that has the same key as obj, if there is one.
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

// putShard stores a shard. It also updates the usage of the shard's pools, because a shard occupies pool units exactly
// while its attempt is assigned to a node.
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

// removeShard deletes a shard, and frees its pool units if it is still assigned to a node.
func (c *change) removeShard(s *model.Shard) {
	c.releasePools(s)
	c.remove(tableShards, s)
}

// releasePools frees the pool units that the stored shard old occupies. It does nothing if old is nil.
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

// dropEndedRun deletes a run that has no pending or assigned shards left. If the command runs out of budget, later
// entries delete the remaining tasks and shards. Those rows are harmless meanwhile, because their run no longer exists.
func dropEndedRun(c *change, run *model.Run) {
	c.remove(tableRuns, run)
	rememberSuccess(c, run)
	purgeRun(c, run.ID)
}

// purgeRun deletes the tasks and shards of a deleted run. If the command runs out of budget, it adds the rest of the
// work to the backlog, which later entries process.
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

// statsFor returns a copy of a job's statistics, which the caller may modify and pass to putStats.
func (c *change) statsFor(k model.JobKey) *model.JobStats {
	old := c.Stats(k)
	if old == nil {
		return &model.JobStats{Namespace: k.Namespace, Job: k.Name}
	}
	s := *old
	s.Skipped = maps.Clone(old.Skipped)
	return &s
}
