package fsm

import (
	"fmt"
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The backlog holds work that a command has accepted but left to later entries, because it had used its budget. It is
// replicated, so any leader continues it. Other commands may come between the entries. Each step therefore decides
// from the current state what remains, and does nothing if its subject is gone.

// Kinds of backlog items. They are stored.
const (
	// backlogDelete cancels the runs of a job that is being deleted, and then removes them and the job.
	backlogDelete = "delete"
	// backlogOrphans marks the followers of a job that has been removed.
	backlogOrphans = "orphans"
	// backlogSuccess passes a success of a job to its followers.
	backlogSuccess = "success"
	// backlogStart starts the runs of a job for which an upstream day or a trigger is due.
	backlogStart = "start"
	// backlogUnqueue removes the queued backfills of a job.
	backlogUnqueue = "unqueue"
	// backlogTrim removes the ended runs that are beyond the history limits of a job.
	backlogTrim = "trim"
	// backlogRun releases the tasks of an active run and creates their shards, or cancels them.
	backlogRun = "run"
	// backlogAbort aborts the runs that an aborted run has called.
	backlogAbort = "abort"
	// backlogPurge removes the tasks and shards of a run whose own row is already gone.
	backlogPurge = "purge"
	// backlogNode retracts what is armed on a node that is not ready, or starts the triggers that waited for a node.
	backlogNode = "node"
	// backlogThrottled creates the shards that have waited for the shard budget of a namespace.
	backlogThrottled = "throttled"
)

// BacklogItem is one piece of postponed work.
type BacklogItem struct {
	Kind string `codec:"k"`
	// Job or ID is the subject. ID identifies a run, a node or a namespace.
	Job model.JobKey `codec:"j"`
	ID  string       `codec:"id,omitempty"`
	// Index is that of the entry that postponed the work. The oldest item is continued first.
	Index uint64 `codec:"i"`
	// Success is set in an item that passes a success of Job to its followers.
	Success *QueuedSuccess `codec:"s,omitempty"`
	// Next is the name of the first follower that the item has not reached.
	Next string `codec:"x,omitempty"`
}

func backlogKey(kind string, job model.JobKey, id string) []byte {
	return rowkey.AppendText(rowkey.AppendText(rowkey.Job(job), kind), id)
}

func (b *BacklogItem) key() []byte {
	key := backlogKey(b.Kind, b.Job, b.ID)
	if b.Success != nil {
		return rowkey.AppendNumber(key, b.Success.Number)
	}
	return key
}

func (b *BacklogItem) orderKey() []byte { return append(rowkey.Number(b.Index), b.key()...) }

// Backlog yields the postponed work, oldest first.
func (v *View) Backlog() iter.Seq[*BacklogItem] {
	return scan[BacklogItem](v, tableBacklog, byPending, nil)
}

// HasBacklog reports whether work on a job as a whole, such as its deletion, is postponed.
func (v *View) HasBacklog(job model.JobKey) bool {
	return First(scan[BacklogItem](v, tableBacklog, indexID, rowkey.Job(job))) != nil
}

// postponed reports whether the backlog has that item.
func (v *View) postponed(kind string, job model.JobKey, id string) bool {
	return get[BacklogItem](v, tableBacklog, backlogKey(kind, job, id)) != nil
}

// yieldJob reports whether the command must yield. If so, it adds an item for the job to the backlog, and the caller
// leaves the rest of its work to that item.
func (c *change) yieldJob(kind string, job model.JobKey) bool { return c.yield(kind, job, "") }

// yieldID is yieldJob for work on a run or a node.
func (c *change) yieldID(kind, id string) bool { return c.yield(kind, model.JobKey{}, id) }

func (c *change) yield(kind string, job model.JobKey, id string) bool {
	if !c.mustYield() {
		return false
	}
	c.postpone(kind, job, id)
	return true
}

// postpone adds an item to the backlog, unless it is already there.
func (c *change) postpone(kind string, job model.JobKey, id string) {
	if !c.postponed(kind, job, id) {
		c.put(tableBacklog, &BacklogItem{Kind: kind, Job: job, ID: id, Index: c.index})
	}
}

// ContinueBacklog works on the backlog until the command's budget is used. It does nothing if the backlog is empty.
type ContinueBacklog struct {
	At model.Time `codec:"at"`
}

// applyContinueBacklog removes each item before it works on it. Most work that yields again thus goes to the end of
// the backlog, and does not hold up the other items.
func applyContinueBacklog(c *change, cmd *ContinueBacklog) (any, error) {
	for item := First(c.Backlog()); item != nil && !c.exhausted(); item = First(c.Backlog()) {
		c.remove(tableBacklog, item)
		if err := continueItem(c, item, cmd.At); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

func continueItem(c *change, item *BacklogItem, at model.Time) error {
	switch item.Kind {
	case backlogDelete:
		continueDelete(c, item.Job, at)
	case backlogOrphans:
		stallFollowers(c, item.Job, item.Next, at)
	case backlogSuccess:
		passSuccess(c, item, at)
	case backlogStart:
		if job := c.Job(item.Job); job != nil {
			startIfDue(c, item.Job, "", at)
			startTriggered(c, job, at)
		}
		if c.supports(model.FeatureResumingHeals) {
			startBackfills(c, item.Job, at)
		}
	case backlogUnqueue:
		unqueueBackfills(c, item.Job, backlogUnqueue)
	case backlogTrim:
		continueTrim(c, item.Job)
	case backlogRun:
		continueRunWork(c, item.ID, at)
	case backlogAbort:
		if isAborted(c.Run(item.ID)) {
			abortChildren(c, item.ID, at)
		}
	case backlogPurge:
		purgeRun(c, item.ID)
	case backlogNode:
		followNodeStatus(c, item.ID, at)
	case backlogThrottled:
		continueThrottled(c, item.ID, at)
	default:
		return fmt.Errorf("%w: backlog item of kind %q; install the version of rota that wrote it", ErrMalformed, item.Kind)
	}
	return nil
}
