package scheduling

import (
	"context"
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// proofWithin is how long before a node's first failure a start elsewhere may have been, to count as proof.
	proofWithin = model.Duration(time.Minute)
	// maxProofRuns and maxProofShards bound the search for such starts.
	maxProofRuns   = 100
	maxProofShards = 1000
)

// watchFaults is the loop that makes nodes faulty, and ready again. It has no state of its own: faults are in the
// log, and each heartbeat brings the latest probe.
func (l *Leader) watchFaults(ctx context.Context) error {
	for tick.Wait(ctx, l.Timing.Heartbeat) {
		for n := range l.Store.Read().Nodes() {
			if n.Fault != nil && l.Load != nil {
				l.reconcileFault(ctx, l.Store.Read(), n)
			}
		}
	}
	return nil
}

// reconcileFault acts on a node's probe. A probe has nothing of any job, so no mistake of a job makes it fail.
func (l *Leader) reconcileFault(ctx context.Context, v *fsm.View, n *model.Node) {
	load, heard := l.Load(n.ID)
	probe, now := n.Probed(&load), l.Clock.NowIn(v)
	switch {
	case n.Status == model.NodeFaulty && !v.MayBeFaulty(0):
		l.Logger.Warn("a faulty node is in use again: other nodes have gone, and most would be faulty", "peer", n.Name)
		l.clearFault(ctx, n, now)
	case !heard || probe == nil:
	case probe.Error == "":
		if now < n.Fault.NotBefore {
			return
		}
		l.Logger.Info("starts work on a node again", "peer", n.Name)
		l.clearFault(ctx, n, now)
	case n.Status == model.NodeReady && v.MayBeFaulty(1):
		worked := startsElsewhere(v, n.Fault)
		if len(worked) == 0 {
			return
		}
		l.Logger.Warn("node is faulty: its starts fail, and those of others work", "peer", n.Name, "reason", n.Fault.Reason, "probe", probe.Error)
		l.commit(ctx, model.OpMarkFaulty, fsm.MarkFaulty{At: now, ID: n.ID, Fault: probe.Fault, ProbeError: probe.Error, Worked: worked},
			"a node was not marked as faulty; trying again", "peer", n.Name)
	}
}

func (l *Leader) clearFault(ctx context.Context, n *model.Node, now model.Time) {
	l.commit(ctx, model.OpClearFault, fsm.ClearFault{At: now, ID: n.ID, Fault: n.Fault.Index}, "a node's fault was not cleared; trying again", "peer", n.Name)
}

// startsElsewhere returns some processes that have started on nodes without a fault, since about when this one began.
// Those of the runs that it has hit come first.
func startsElsewhere(v *fsm.View, fault *model.NodeFault) []model.StartRecord {
	if found := startsAmong(v, shardsOfRecentRuns(v, fault), fault); len(found) > 0 {
		return found
	}
	return startsAmong(v, v.Held(), fault) // a large run has used up the search with its oldest shards
}

func startsAmong(v *fsm.View, shards iter.Seq[*model.Shard], fault *model.NodeFault) (found []model.StartRecord) {
	seen := 0
	for s := range shards {
		if seen++; seen > maxProofShards || len(found) == model.MaxProof {
			break
		}
		if a := &s.Current; a.StartedAt >= fault.Since.Add(-proofWithin) && hasStarted(v, s) {
			found = append(found, model.StartRecord{AttemptRef: s.Ref(), Namespace: s.Namespace, Job: s.Job, Node: v.NodeName(a.Node), At: a.StartedAt})
		}
	}
	return found
}

func shardsOfRecentRuns(v *fsm.View, fault *model.NodeFault) iter.Seq[*model.Shard] {
	var runs []*model.Run
	for i := range fault.Failed {
		if run := v.Run(fault.Failed[i].RunID); run != nil {
			runs = append(runs, run)
		}
	}
	started := catalog.RunQuery{States: []model.RunState{model.RunRunning, model.RunSucceeded, model.RunFailed}}
	runs = append(runs, v.Catalog().NewestRuns(started, maxProofRuns)...)
	return func(yield func(*model.Shard) bool) {
		for i, run := range runs {
			if slices.ContainsFunc(runs[:i], func(other *model.Run) bool { return other.ID == run.ID }) {
				continue
			}
			for s := range v.Shards(run.ID) {
				if !yield(s) {
					return
				}
			}
		}
	}
}

// hasStarted reports whether a shard's current attempt has had a process, on a node without a fault.
func hasStarted(v *fsm.View, s *model.Shard) bool {
	n, spec := v.Node(s.Current.Node), v.Spec(v.Run(s.RunID))
	if n == nil || n.Fault != nil || spec == nil || s.Current.StartedAt == 0 || s.Current.Outcome == model.AttemptStartFailed {
		return false
	}
	t := spec.Task(s.Task)
	return t != nil && t.DriverKind().Process
}
