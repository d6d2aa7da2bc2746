package fsm

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file passes the success or the deletion of a job to its followers, over several entries if there are many.

// maxQueuedSuccesses bounds the successes of one job in the backlog. Beyond it the oldest success that has reached
// no follower is dropped. A follower that is busy keeps no more successes either.
const maxQueuedSuccesses = maxDays

// QueuedSuccess is a success that has not reached all followers of its job.
type QueuedSuccess struct {
	// Number orders the queued successes of one job.
	Number uint64 `codec:"n"`
	RunID  string `codec:"r"`
	// For is the run's WorkTime. Past is the result of isForPastTime.
	For  model.Time `codec:"f"`
	Past bool       `codec:"p,omitempty"`
	// Nodes is set if the run was limited to some nodes. It requires FeatureWaitingRuns.
	Nodes *model.NodeSelection `codec:"no,omitempty"`
	// Marked is set if the run has only marked its time as done. The followers may have done that time too, so it becomes a gap.
	Marked bool `codec:"m,omitempty"`
}

// followersFrom yields the followers of a job, beginning with the given name.
func (v *View) followersFrom(upstream model.JobKey, first string) iter.Seq[*Follow] {
	if first == "" {
		return v.Followers(upstream)
	}
	return scanFrom[Follow](v, tableFollows, indexID, rowkey.Job(upstream), rowkey.Follow(upstream.Namespace, upstream.Name, first))
}

// startFollowers passes a run's success to the followers of its job. It queues behind earlier successes of the job
// that are still in the backlog, so that every follower gets them in order.
func startFollowers(c *change, run *model.Run, at model.Time) {
	success := &QueuedSuccess{RunID: run.ID, For: run.WorkTime(), Past: c.isForPastTime(run), Marked: run.MarksDone()}
	if c.supports(model.FeatureWaitingRuns) {
		success.Nodes = run.Selection.Chosen()
	}
	item := &BacklogItem{Kind: backlogSuccess, Job: run.JobKey(), Index: c.index, Success: success}
	queue := slices.Collect(scan[BacklogItem](&c.View, tableBacklog, indexID, backlogKey(item.Kind, item.Job, "")))
	if len(queue) == 0 {
		passSuccess(c, item, at)
		return
	}
	c.chargeReads(len(queue))
	success.Number = queue[len(queue)-1].Success.Number + 1
	c.put(tableBacklog, item)
	if len(queue) >= maxQueuedSuccesses {
		c.remove(tableBacklog, queue[1])
		text := "its successes come faster than they can be passed to its followers, so run " + queue[1].Success.RunID + " starts none of them"
		notifyStall(c, item.Job, &model.Cause{Kind: model.CauseQueueFull, Text: text}, true, at)
	}
}

// isForPastTime reports whether a run makes up a time, or follows such a run. Its followers must not skip that time.
func (v *View) isForPastTime(r *model.Run) bool {
	return r.For != 0 || (r.MakesUp() || r.FollowsMakeUp) && v.supports(model.FeatureFollowerTimes)
}

// passSuccess notes a success for each follower that it has not reached, and starts the followers that waited only for
// this success. If it yields, the item keeps its place in the backlog.
func passSuccess(c *change, item *BacklogItem, at model.Time) {
	success := Success{RunID: item.Success.RunID, For: item.Success.For, At: at, Nodes: item.Success.Nodes}
	for f := range c.followersFrom(item.Job, item.Next) {
		if c.yieldAt(item, f.nameAtUpstream()) {
			return
		}
		if job := c.Job(f.JobKey()); job != nil && job.CreateIndex > item.Index {
			continue // applying a job starts no run
		}
		if item.Success.Marked || model.IsForeign(f.Upstream) && c.UpstreamJob(f.Namespace, f.Upstream) == nil {
			noteGap(c, f, cmp.Or(c.Run(success.RunID), &model.Run{}).EndedAt, at)
			c.chargeFollower(f)
			continue
		}
		noteSuccess(c, f, success, item.Success.Past)
	}
}

// stallFollowers marks the followers of a job that has been removed or is shared less widely, beginning with the given name.
func stallFollowers(c *change, removed model.JobKey, first string, at model.Time) {
	item := &BacklogItem{Kind: backlogOrphans, Job: removed, Index: c.index}
	for f := range c.followersFrom(removed, first) {
		if c.yieldAt(item, f.nameAtUpstream()) {
			return
		}
		stallIfOrphaned(c, f.JobKey(), at)
		c.chargeFollower(f)
	}
}

// yieldAt reports whether the command must yield. If so, it stores an item that continues at the given follower.
func (c *change) yieldAt(item *BacklogItem, next string) bool {
	if !c.mustYield() {
		return false
	}
	rest := *item
	rest.Next = next
	c.put(tableBacklog, &rest)
	return true
}

// chargeFollower counts the cost of decoding a follower, and of reading the successes of all jobs that it follows.
func (c *change) chargeFollower(f *Follow) {
	if !c.supports(model.FeatureBacklog) {
		return
	}
	if spec := c.currentSpec(f.JobKey()); spec != nil {
		c.chargeReads(2*readsPerWrite + len(spec.After)*(readsPerWrite+len(f.Days)))
	}
}
