package scheduling

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
)

const (
	pruneEvery = time.Minute
	// pruneBatch bounds one entry of the log.
	pruneBatch = 1000
)

// prune drops what is older than each job keeps. The number of runs and fires is
// bounded when they end; this bounds their age.
func (l *Leader) prune(ctx context.Context) error {
	tick := time.NewTicker(pruneEvery)
	defer tick.Stop()
	var nodes nodeRows
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		jobs := l.overdue()
		for len(jobs) > 0 && ctx.Err() == nil {
			n := min(len(jobs), pruneBatch)
			if _, ok := l.commit(ctx, fsm.OpPruneHistory, fsm.PruneHistory{At: l.Clock.Now(), Jobs: jobs[:n]}, "history was not pruned; trying again in a minute"); !ok {
				break
			}
			jobs = jobs[n:]
		}
		l.forgetNodes(ctx, &nodes)
	}
}

// overdue returns the jobs whose oldest outcome or ended run is past its time. It
// looks only at jobs that have any: most may never have run.
func (l *Leader) overdue() []fsm.JobKey {
	v := l.Store.Read()
	now := l.Clock.NowIn(v)
	var jobs []fsm.JobKey
	for stats := range v.AllStats() {
		key := fsm.JobKey{Namespace: stats.Namespace, Name: stats.Job}
		job := v.Job(key)
		if job == nil || stats.Fires+stats.Runs == 0 {
			continue
		}
		keep := v.Version(key, job.Version).History().KeepFor()
		old := false
		for f := range v.Fires(key) {
			old = v.Outlived(f.ScheduledAt, now, keep) && f.Outcome != ""
			break
		}
		if f := v.AheadOf(key, now); f != nil {
			old = old || v.Outlived(f.ScheduledAt, now, keep)
		}
		for r := range v.Runs(key) {
			old = old || (r.State.Ended() && v.Outlived(r.EndedAt, now, keep))
			break
		}
		if old {
			jobs = append(jobs, key)
		}
	}
	return jobs
}

const (
	// keepNodeFor is how long a machine that is gone stays in the list of nodes.
	keepNodeFor = 7 * 24 * time.Hour
	// searchEvery is how often the runs are searched for the machines that they name. To
	// look at all of them costs as much as there are.
	searchEvery = time.Hour
)

// nodeRows is the state of the loop that forgets nodes.
type nodeRows struct{ searched fsm.Time }

// forgetNodes removes the rows of machines that have been gone for long. One that a kept
// run names stays: without its row nobody could say any more where that was.
func (l *Leader) forgetNodes(ctx context.Context, rows *nodeRows) {
	v := l.Store.Read()
	now := l.Clock.NowIn(v)
	gone := l.longGone(v, now)
	if len(gone) == 0 || (now >= rows.searched && now < rows.searched.Add(fsm.Duration(searchEvery))) || v.Settings().CheckFormat(fsm.OpForgetNodes) != nil {
		return
	}
	rows.searched = now
	named := nodesOfRuns(v)
	forget := fsm.ForgetNodes{}
	for _, n := range gone {
		if !named[n.ID] && len(forget.IDs) < pruneBatch {
			forget.IDs = append(forget.IDs, n.ID)
			l.Logger.Info("forgetting a node that has been gone for long", "peer", n.Name, "id", n.ID, "status", n.Status, "since", n.StatusSetAt)
		}
	}
	if len(forget.IDs) == 0 {
		return
	}
	l.commit(ctx, fsm.OpForgetNodes, forget, "nodes were not forgotten; trying again in an hour", "nodes", len(forget.IDs))
}

// longGone lists the nodes whose time in the list is over. A voter stays for as long as
// it is one: it counts for what the cluster may write.
func (l *Leader) longGone(v *fsm.View, now fsm.Time) []*fsm.Node {
	var voters map[string]bool
	if l.Voters != nil {
		voters = l.Voters()
	}
	var gone []*fsm.Node
	for n := range v.Nodes() {
		since := max(n.StatusSetAt, n.JoinedAt)
		if n.Gone() && !voters[n.ID] && now > since.Add(fsm.Duration(keepNodeFor)) {
			gone = append(gone, n)
		}
	}
	return gone
}

// nodesOfRuns returns the nodes that kept runs name.
func nodesOfRuns(v *fsm.View) map[string]bool {
	named := map[string]bool{}
	for run := range v.AllRuns("") {
		for s := range v.Shards(run.ID) {
			named[s.NodeID], named[s.Current.Node] = true, true
			for i := range s.Past {
				named[s.Past[i].Node] = true
			}
		}
	}
	return named
}
