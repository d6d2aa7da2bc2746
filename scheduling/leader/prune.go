package leader

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
)

const (
	pruneEvery = time.Minute
	// pruneBatch bounds one entry of the log.
	pruneBatch = 1000
)

// pruneHistory drops what is older than each job keeps. The number of runs and fires is
// bounded when they end; this bounds their age.
func (l *Leader) pruneHistory(ctx context.Context) error {
	tick := time.NewTicker(pruneEvery)
	defer tick.Stop()
	var nodes nodeRows
	var quiet quietJobs
	var searchWorkers time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		l.countRows(ctx)
		l.pruneJobs(ctx, l.overdue(&quiet), false)
		l.forgetDeleted(ctx, model.MaxDeletedJobs)
		l.forgetKeys(ctx)
		l.forgetNodes(ctx, &nodes)
		if now := time.Now(); now.After(searchWorkers) && l.forgetLeftWorkers(ctx, keepWorkers) {
			searchWorkers = now.Add(searchEvery)
		}
	}
}

// overdue returns the jobs whose oldest outcome or ended run is past its time. It
// looks only at jobs that have any: most may never have run.
func (l *Leader) overdue(quiet *quietJobs) []model.JobKey {
	v := l.Store.Read()
	now := l.Clock.NowIn(v)
	quiet.expire(now)
	var jobs []model.JobKey
	for job := range v.Catalog().Jobs(model.Selector{}, model.JobKey{}) {
		switch {
		case job.Stats == nil, quiet.has(job):
		case v.Prunable(job.Stats, now):
			jobs = append(jobs, job.Key)
		default:
			quiet.consider(v, job)
		}
	}
	return jobs
}

// quietPeriod is how far quietJobs looks ahead.
const quietPeriod = model.Duration(6 * time.Hour)

// quietJobs remembers the jobs that have only their newest runs, and nothing to prune before a certain time. Without it,
// the leader would read the old runs of every rare job once a minute. The zero value is ready for use.
type quietJobs struct {
	until model.Time
	jobs  map[catalog.ID]quietJob
}

// quietJob identifies the state in which a job was examined. Any change to its history or its limits replaces one of
// these rows.
type quietJob struct {
	stats   *model.JobStats
	version *model.JobVersion
}

// expire forgets all jobs if the period is over, or if cluster time was set back.
func (q *quietJobs) expire(now model.Time) {
	if now > q.until || now < q.until.Add(-quietPeriod) {
		*q = quietJobs{until: now.Add(quietPeriod), jobs: map[catalog.ID]quietJob{}}
	}
}

func (q *quietJobs) has(job *catalog.Job) bool {
	return q.jobs[job.ID] == quietJob{job.Stats, job.Version}
}

func (q *quietJobs) consider(v *fsm.View, job *catalog.Job) {
	onlyNewest := job.Row != nil && job.Stats.Runs > 0 && job.Stats.Runs <= job.Version.History().KeepNewest()
	if onlyNewest && !v.Prunable(job.Stats, q.until) {
		q.jobs[job.ID] = quietJob{job.Stats, job.Version}
	}
}

// forgetDeleted drops the history of the jobs that were deleted first, if too many have one.
func (l *Leader) forgetDeleted(ctx context.Context, keep int) {
	var jobs []model.JobKey
	for job := range l.Store.Read().DeletedJobs() {
		jobs = append(jobs, job.Key())
	}
	if excess := len(jobs) - keep; excess > 0 {
		l.Logger.Warn("too many deleted jobs are kept; permanently removing the versions and outcomes of the oldest ones", "jobs", excess, "kept", keep)
		l.pruneJobs(ctx, jobs[:excess], true)
	}
}

// keySlack is how long the oldest key of a namespace stays after it has expired, so that keys are removed in batches.
const keySlack = model.Duration(10 * time.Minute)

// forgetKeys removes the idempotency keys that have expired.
func (l *Leader) forgetKeys(ctx context.Context) {
	v, done := l.Store.Read(), ""
	now := l.Clock.NowIn(v)
	for page := range v.KeyPages("") {
		if page.Namespace != done && v.ExpiredKeys(page, now, model.KeyLifetime+keySlack) > 0 {
			done = page.Namespace
			l.commit(ctx, model.OpForgetKeys, fsm.ForgetKeys{At: now, Namespace: done, Keep: model.KeyLifetime},
				"cannot remove expired idempotency keys; trying again in a minute", "namespace", done)
		}
	}
}

// pruneJobs proposes until the last job is done. Each command finishes a job, or drops thousands of rows.
func (l *Leader) pruneJobs(ctx context.Context, jobs []model.JobKey, forget bool) {
	for len(jobs) > 0 && ctx.Err() == nil {
		cmd := fsm.PruneHistory{At: l.Clock.Now(), Jobs: jobs[:min(len(jobs), pruneBatch)]}
		if forget {
			cmd.Jobs, cmd.Forget = nil, cmd.Jobs
		}
		value, _ := l.commit(ctx, model.OpPruneHistory, cmd, "cannot remove old runs from the history; trying again in a minute")
		done, ok := value.(int)
		if !ok {
			return
		}
		jobs = jobs[done:]
	}
}

// countRows gives the rows that stand for many times their own number, where Apply could not.
func (l *Leader) countRows(ctx context.Context) {
	v := l.Store.Read()
	timesOf := func(f *model.Fire) query.Times {
		if block := v.ScheduleOf(f); block != nil {
			if s, err := CompileSchedule(f.JobKey(), block); err == nil {
				return s
			}
		}
		return nil
	}
	var counts []fsm.RowCount
	for f := range v.Catalog().Fires(catalog.FireQuery{Many: true}) {
		if row := f.Row(); ctx.Err() == nil && query.Uncounted(v, row) && decidedPast(v, row) {
			counts = append(counts, fsm.RowCount{Job: row.JobKey(), Row: f.At, Times: query.OwnTimes(v, row, model.Range{}, timesOf)})
		}
	}
	for some := range slices.Chunk(counts, pruneBatch) {
		l.commit(ctx, model.OpPruneHistory, fsm.PruneHistory{At: l.Clock.Now(), Counts: some},
			`cannot record how many scheduled times some jobs have skipped, so "rota fires" may show wrong counts; trying again in a minute`)
	}
}

// decidedPast reports whether each schedule of a row's job is past its last time.
func decidedPast(v *fsm.View, f *model.Fire) bool {
	for cur := range v.Cursors(f.JobKey()) {
		if cur.Next != 0 && cur.Next <= f.Until {
			return false
		}
	}
	return true
}

const (
	// keepNodeFor is how long a machine that is gone stays in the list of nodes.
	keepNodeFor = 7 * 24 * time.Hour
	// searchEvery is how often the runs are searched for the machines that they name. To
	// look at all of them costs as much as there are.
	searchEvery = time.Hour
	// keepWorkers is the number of workers above which those that have left are forgotten before keepNodeFor is over.
	keepWorkers = model.MaxWorkers * 9 / 10
)

// nodeRows is the state of the loop that forgets nodes.
type nodeRows struct{ searched model.Time }

// forgetNodes removes the rows of machines that have been gone for long. One that a kept
// run names stays: without its row nobody could say any more where that was.
func (l *Leader) forgetNodes(ctx context.Context, rows *nodeRows) {
	v := l.Store.Read()
	now := l.Clock.NowIn(v)
	gone := l.longGone(v, now)
	if len(gone) == 0 || now >= rows.searched && now < rows.searched.Add(model.Duration(searchEvery)) {
		return
	}
	rows.searched = now
	named := nodesOfRuns(v, now)
	forget := fsm.ForgetNodes{}
	for _, n := range gone {
		if !named[n.ID] && len(forget.IDs) < pruneBatch {
			forget.IDs = append(forget.IDs, n.ID)
			l.Logger.Info("removing the record of a node that has been gone for a long time", "peer", n.Name, "id", n.ID, "status", n.Status, "since", n.StatusSetAt)
		}
	}
	if len(forget.IDs) == 0 {
		return
	}
	l.commit(ctx, model.OpForgetNodes, forget, "cannot remove the records of nodes that are gone; trying again in an hour", "nodes", len(forget.IDs))
}

// forgetLeftWorkers makes room for enrollments while the cluster knows more than keep workers. It forgets no more than
// the excess, oldest first, because only its row prevents a removed worker from enrolling again with the same key.
// Workers that the autoscaler has stopped come last, because they may return.
//
// It reports whether it has searched all runs and found no worker to forget. That is too expensive to repeat every minute.
func (l *Leader) forgetLeftWorkers(ctx context.Context, keep int) (foundNone bool) {
	v := l.Store.Read()
	excess := v.CountWorkers() - keep
	if excess <= 0 {
		return false
	}
	var left []*model.Node
	for n := range v.Nodes() {
		if n.Worker && n.Status == model.NodeLeft && !v.HoldsAny(n.ID) {
			left = append(left, n)
		}
	}
	if len(left) == 0 {
		return false
	}
	slices.SortStableFunc(left, func(a, b *model.Node) int { return cmp.Compare(a.StatusSetAt, b.StatusSetAt) })
	named := nodesOfRuns(v, l.Clock.NowIn(v))
	var removed, stopped []string
	for _, n := range left {
		switch {
		case named[n.ID]:
		case n.Removed():
			removed = append(removed, n.ID)
		default:
			stopped = append(stopped, n.ID)
		}
	}
	ids := slices.Concat(removed, stopped)
	for some := range slices.Chunk(ids[:min(excess, len(ids))], pruneBatch) {
		l.Logger.Warn("the number of workers is near its limit; removing the records of workers that have left", "workers", len(some), "limit", model.MaxWorkers)
		l.commit(ctx, model.OpForgetNodes, fsm.ForgetNodes{IDs: some}, "cannot remove the records of workers that have left; trying again in a minute")
	}
	return len(ids) == 0
}

// longGone lists the nodes whose time in the list is over. A voter stays for as long as
// it is one: it counts for what the cluster may write.
func (l *Leader) longGone(v *fsm.View, now model.Time) []*model.Node {
	var voters map[string]bool
	if l.Voters != nil {
		voters = l.Voters()
	}
	var gone []*model.Node
	for n := range v.Nodes() {
		since := max(n.StatusSetAt, n.JoinedAt)
		if n.Gone() && !voters[n.ID] && now > since.Add(model.Duration(keepNodeFor)) {
			gone = append(gone, n)
		}
	}
	return gone
}

// nodesOfRuns returns the nodes that kept runs name. It ignores runs that are past their age limit, which would keep
// a lost node in the list, and the identity of a worker valid, indefinitely.
func nodesOfRuns(v *fsm.View, now model.Time) map[string]bool {
	named := map[string]bool{}
	for run := range v.AllRuns("") {
		if v.PastAgeLimit(run, now) {
			continue
		}
		for s := range v.Shards(run.ID) {
			named[s.NodeID], named[s.Current.Node] = true, true
			for i := range s.Past {
				named[s.Past[i].Node] = true
			}
		}
	}
	return named
}
