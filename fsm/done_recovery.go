package fsm

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides what a successful run does to the failures and missed times of its job.

// These bound the tasks, the partial runs and the unfinished work on nodes that a trouble remembers.
const (
	maxFailedTasks = 16
	maxFailedParts = 32
	maxUnfinished  = 256
)

// recovery is the effect of a successful run on one trouble.
type recovery struct {
	// left is the part of the trouble that remains. It is nil if the run belongs to another group, or is too old to
	// change anything.
	left *model.Trouble
	// doubt explains why the run does not show that the failure is fixed. It is empty if the run shows that.
	doubt string
}

// recoveryBy returns the effect of the successful run r on the trouble t.
func (v *View) recoveryBy(stats *model.JobStats, t *model.Trouble, r *model.Run) recovery {
	switch {
	case r.Recency() < t.FailedFor || !t.Group.Includes(r.Params) || t.Group.ID == "" && !endsStall(stats, r):
		return recovery{}
	case r.IsPartial() && !v.repeatsPartialRun(t, r) && (len(t.Unfinished) == 0 || len(v.unfinishedAfter(t, r)) > 0):
		return recovery{}
	}
	left := &model.Trouble{Group: t.Group, UndoneFrom: t.UndoneFrom}
	if r.Recency() < t.MissedFor || r.Side {
		left.MissedAt, left.MissedFor, left.MissedReason = t.MissedAt, t.MissedFor, t.MissedReason
	}
	tasks := v.unrepairedTasks(t, r)
	if t.FailedInRow == 0 || len(tasks) == 0 && !r.Idle {
		return recovery{left: left}
	}
	doubt, failedFor := "run "+r.ID+" skipped all tasks", t.FailedFor
	if len(tasks) > 0 {
		doubt = "run " + r.ID + " skipped task " + tasks[0].Name + ", which had failed"
		failedFor = min(failedFor, slices.MaxFunc(tasks, func(a, b model.FailedTask) int { return cmp.Compare(a.For, b.For) }).For)
	}
	if !closesFailure(t, r, failedFor) {
		left.FailedInRow, left.FailingSince, left.RunID, left.Parts = t.FailedInRow, t.FailingSince, t.RunID, t.Parts
		left.FailedFor, left.Tasks, left.Unfinished = failedFor, tasks, t.Unfinished
	}
	return recovery{left: left, doubt: doubt}
}

// closesFailure reports whether a run ends a failure although it has skipped the tasks that had failed. That is the case
// if it was for the failed time itself, or if it is a later time of the job: its schedule may not run these tasks again for
// a long time, and the ledger keeps the failed time. A run of some tasks has not decided to skip the others, unless it marks
// its time as done.
func closesFailure(t *model.Trouble, r *model.Run, failedFor model.Time) bool {
	isLaterTime := r.FireTime() != 0 && !r.ByHand()
	return (r.Part == nil || r.MarksDone()) && (r.Recency() == failedFor || isLaterTime && (t.UndoneFrom != 0 || t.Parts != nil))
}

// repeatsPartialRun reports whether the partial run r can end the failure in t. This is the case if r repeats the
// last partial run that is still failing, or if r runs on all nodes and the group has no regular runs.
func (v *View) repeatsPartialRun(t *model.Trouble, r *model.Run) bool {
	return len(t.Parts) == 1 && t.Parts[0].Digest == digestOfPart(r) || r.Selection == nil && r.Part == nil && !v.Spec(r).HasRegularRunsIn(t.Group)
}

// digestOfPart identifies the parameters, the selected nodes and the chosen tasks of a partial run.
func digestOfPart(r *model.Run) string {
	identity := []any{model.ParamsDigest(r.Params), r.Selection.Chosen()}
	if r.Part != nil {
		identity = append(identity, r.Part.Tasks, r.Part.Only)
	}
	digest := sha256.Sum256(model.Marshal(identity))
	return string(digest[:])
}

// withFailedPart returns the parts of a trouble with that of a run that has failed.
func withFailedPart(parts []model.FailedPart, r *model.Run) []model.FailedPart {
	part := model.FailedPart{Digest: digestOfPart(r), For: recencyAt(r, r.EndedAt)}
	isSame := func(known model.FailedPart) bool { return known.Digest == part.Digest }
	if len(parts) >= maxFailedParts && !slices.ContainsFunc(parts, isSame) {
		part.Digest = ""
	}
	if i := slices.IndexFunc(parts, isSame); i >= 0 {
		part.For = max(part.For, parts[i].For)
	}
	return append(slices.DeleteFunc(slices.Clone(parts), isSame), part)
}

// forgetRepairedPart returns t without the part that a successful run has repeated, if other parts remain.
func forgetRepairedPart(t *model.Trouble, r *model.Run) *model.Trouble {
	if len(t.Parts) < 2 || r.State != model.RunSucceeded || r.Idle {
		return t
	}
	left, digest := *t, digestOfPart(r)
	left.Parts = slices.DeleteFunc(slices.Clone(t.Parts), func(part model.FailedPart) bool {
		return part.Digest == digest && r.Recency() >= min(part.For, t.FailedFor)
	})
	left.FailedFor = min(t.FailedFor, slices.MaxFunc(left.Parts, func(a, b model.FailedPart) int { return cmp.Compare(a.For, b.For) }).For)
	return &left
}

// unrepairedTasks returns the failed tasks of a trouble that an ended run of its group has not shown to work.
func (v *View) unrepairedTasks(t *model.Trouble, r *model.Run) []model.FailedTask {
	return slices.DeleteFunc(slices.Clone(t.Tasks), func(failed model.FailedTask) bool {
		rt := v.Task(r.ID, failed.Name)
		return r.Recency() >= min(failed.For, t.FailedFor) && (rt == nil || rt.DidWork() || v.handlesFailure(r, failed.Name))
	})
}

// handlesFailure reports whether a task runs only after another one has failed, so that no successful run includes it.
func (v *View) handlesFailure(r *model.Run, task string) bool {
	version := v.Version(r.JobKey(), r.Version)
	return version != nil && version.Task(task).RunIf == model.RunIfAnyFailed
}

// forgetRepairedTasks returns t without the tasks or the part that a run has shown to work, although it does not end the failure.
func (v *View) forgetRepairedTasks(t *model.Trouble, r *model.Run) *model.Trouble {
	if r.IsPartial() {
		left := *forgetRepairedPart(t, r)
		left.Unfinished = v.unfinishedAfter(t, r)
		return &left
	}
	if len(t.Tasks) == 0 || !t.Group.Includes(r.Params) {
		return t
	}
	left := *t
	left.Tasks = v.unrepairedTasks(t, r)
	return &left
}

// noteFailedTasks records in a copy of a trouble what a success must repeat to end the failure of r. The trouble must not
// count r yet.
func (v *View) noteFailedTasks(t *model.Trouble, r *model.Run) {
	switch {
	case !v.supports(model.FeatureDoneRule):
		return
	case !r.IsPartial():
		t.Parts = nil
	case t.FailedInRow == 0 || t.Parts != nil:
		t.Parts = withFailedPart(t.Parts, r)
	}
	t.Tasks = slices.Clone(v.forgetRepairedTasks(t, r).Tasks)
	v.noteUnfinished(t, r)
	for rt := range v.Tasks(r.ID) {
		timedOut := r.TimedOut && rt.State == model.TaskCancelled && rt.StartedAt != 0
		if rt.State != model.TaskFailed && !timedOut || v.handlesFailure(r, rt.Name) {
			continue
		}
		failedFor := recencyAt(r, r.EndedAt)
		if i := slices.IndexFunc(t.Tasks, func(known model.FailedTask) bool { return known.Name == rt.Name }); i >= 0 {
			t.Tasks[i].For = max(t.Tasks[i].For, failedFor)
		} else if len(t.Tasks) < maxFailedTasks {
			t.Tasks = append(t.Tasks, model.FailedTask{Name: rt.Name, For: failedFor})
		}
	}
}

// workOnNodes lists the per_node tasks of an ended run and of the runs that it has called, with a digest for each node.
type workOnNodes struct {
	succeeded, unfinished []string
	// incomplete is set if there is further unfinished work whose nodes are not known.
	incomplete bool
}

func (w *workOnNodes) add(v *View, r *model.Run) {
	version, params := v.Version(r.JobKey(), r.Version), model.ParamsDigest(r.Params)
	for rt := range v.Tasks(r.ID) {
		failed := rt.State.Failed() && !v.handlesFailure(r, rt.Name)
		if child := v.Run(rt.Child); child != nil && len(rt.Nodes) == 0 {
			w.add(v, child)
		} else if failed && len(rt.Nodes) == 0 {
			w.incomplete = w.incomplete || version == nil || version.Task(rt.Name).Shards.ForEachNode() || version.Task(rt.Name).CallsJob()
		}
		for i, node := range rt.Nodes {
			sum := sha256.Sum256(model.Marshal([]any{params, r.Job, rt.Name, v.NodeName(node)}))
			if s := v.Shard(r.ID, rt.Name, i); s != nil && s.State == model.ShardSucceeded {
				w.succeeded = append(w.succeeded, string(sum[:8]))
			} else if failed && (s == nil || s.State != model.ShardSkipped) {
				w.unfinished = append(w.unfinished, string(sum[:8]))
			}
		}
	}
}

// unfinishedAfter returns the unfinished work of a trouble that an ended run has not done. A run of some tasks does none of it,
// because the tasks after them have not run either.
func (v *View) unfinishedAfter(t *model.Trouble, r *model.Run) []string {
	if len(t.Unfinished) == 0 || r.Part != nil || r.Recency() < min(t.FailedFor, t.FailingSince) {
		return t.Unfinished
	}
	var work workOnNodes
	work.add(v, r)
	return slices.DeleteFunc(slices.Clone(t.Unfinished), func(digest string) bool { return slices.Contains(work.succeeded, digest) })
}

// noteUnfinished adds the work that a failed run has left on its nodes to a copy of a trouble that does not count the run yet.
func (v *View) noteUnfinished(t *model.Trouble, r *model.Run) {
	if !v.supports(model.FeatureNodeRecovery) {
		return
	}
	var work workOnNodes
	work.add(v, r)
	known := !work.incomplete && len(work.unfinished) > 0
	if r.IsPartial() && t.FailedInRow > 0 {
		known = known && len(t.Unfinished) > 0
		work.unfinished = append(work.unfinished, v.unfinishedAfter(t, r)...)
	}
	slices.Sort(work.unfinished)
	t.Unfinished = slices.Compact(work.unfinished)
	if !known || len(t.Unfinished) > maxUnfinished {
		t.Unfinished = nil
	}
}

// ends reports whether the recovery ends an alert of its trouble's group.
func (rec recovery) ends(a *model.Alert) bool {
	switch a.Name {
	case model.EventFailure:
		return rec.left.FailedInRow == 0
	case model.EventMissed:
		return rec.left.MissedAt == 0
	}
	return true
}
