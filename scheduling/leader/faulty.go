package leader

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
	// maxProofSearches bounds these searches in one heartbeat interval, for when starts fail on thousands of nodes.
	maxProofSearches = 64
)

// updateNodeFaults is the loop that makes nodes faulty, and ready again. Faults are in the log, and each heartbeat brings
// the latest probe.
func (l *Leader) updateNodeFaults(ctx context.Context) error {
	if l.Load == nil {
		return nil
	}
	resumeAfter := ""
	for tick.Wait(ctx, l.Timing.Heartbeat) {
		l.clearFaults(ctx)
		resumeAfter = l.markFaults(ctx, resumeAfter)
	}
	return nil
}

// probeOf returns the latest probe of a node's fault, or nil. A probe has nothing of any job, so no mistake in a job
// makes it fail.
func (l *Leader) probeOf(n *model.Node) *model.Probe {
	if n.Fault == nil {
		return nil
	}
	load, heard := l.Load(n.ID)
	if !heard {
		return nil
	}
	return n.Probed(&load)
}

// clearFaults clears the faults of nodes whose probe has passed, and as many others as it takes to leave at most half
// of the nodes in use faulty.
func (l *Leader) clearFaults(ctx context.Context) {
	v, decisions := l.Store.Read(), newFanOut()
	defer decisions.wait()
	now, restored := l.Clock.NowIn(v), 0
	for n := range v.Nodes() {
		switch probe := l.probeOf(n); {
		case n.Fault == nil:
			continue
		case n.Status == model.NodeFaulty && !v.MayBeFaulty(-restored):
			l.Logger.Warn(`a faulty node gets work again, because too few other nodes are left; check it with "rota doctor"`, "peer", n.Name)
		case probe != nil && probe.Error == "" && now >= n.Fault.NotBefore:
			l.Logger.Info("a node can start processes again; clearing its fault", "peer", n.Name)
		default:
			continue
		}
		if n.Status == model.NodeFaulty {
			restored++
		}
		decisions.start(func() {
			l.commit(ctx, model.OpClearFault, fsm.ClearFault{At: now, ID: n.ID, Fault: n.Fault.Index}, "cannot clear the fault of a node; trying again", "peer", n.Name)
		})
	}
}

// markFaults marks the nodes as faulty whose probes fail while starts work elsewhere. It considers the nodes whose ID
// is greater than after. If it reaches maxProofSearches, it returns the ID after which the next call is to continue.
func (l *Leader) markFaults(ctx context.Context, after string) (resumeAfter string) {
	v, decisions := l.Store.Read(), newFanOut()
	defer decisions.wait()
	marked, searches := 0, 0
	for n := range v.Nodes() {
		probe := l.probeOf(n)
		if probe == nil || probe.Error == "" || n.ID <= after || n.Status != model.NodeReady || !v.MayBeFaulty(marked+1) {
			continue
		}
		if worked := startsElsewhere(v, n.Fault); len(worked) > 0 {
			marked++
			l.Logger.Warn("node is faulty: it cannot start tasks that other nodes can; it gets no work until a trial start succeeds",
				"peer", n.Name, "reason", n.Fault.Reason, "probe", probe.Error)
			cmd := fsm.MarkFaulty{At: l.Clock.NowIn(v), ID: n.ID, Fault: probe.Fault, ProbeError: probe.Error, Worked: worked}
			decisions.start(func() {
				l.commit(ctx, model.OpMarkFaulty, cmd, "cannot mark a node as faulty; trying again", "peer", n.Name)
			})
		}
		if searches++; searches == maxProofSearches {
			return n.ID
		}
	}
	return ""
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
	n := v.Node(s.Current.Node)
	if n == nil || n.Fault != nil || s.Current.StartedAt == 0 || s.Current.Outcome == model.AttemptStartFailed {
		return false
	}
	t := v.TaskSpec(v.Run(s.RunID), s.Task)
	return t != nil && t.DriverKind().Process
}
