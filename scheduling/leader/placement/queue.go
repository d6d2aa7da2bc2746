package placement

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// queue indexes the pending shards by what they wait for, so that a round visits only those that a change may have freed.
// Each shard is in one of these states:
//
//	            alarm
//	  +-------------------------+------------------------+
//	  v                         |                        |
//	unexamined --> examine --+--> asleep                 |
//	  ^               ^      +--> in a lane (no room) ---+
//	  |               |      |        |
//	  |               +------|--------+ room for the lane
//	  +----------------------+ decided: it stays here until the log has the decision
//
// A shard in a lane has an alarm too, because its request is valid only while its subjects do not change.
type queue struct {
	shards map[shardKey]*waiter
	// agenda has the shards that the round is to visit: the unexamined ones, and the next one of each lane that matters.
	agenda memstore.Set[*waiter]
	lanes  map[demandClass]*lane
	alarms alarms[*waiter]
}

type shardKey struct {
	run, task string
	index     int
}

func keyOf(s *model.Shard) shardKey { return shardKey{s.RunID, s.Task, s.Index} }

// waiter is a shard in the queue.
type waiter struct {
	shard *model.Shard
	// request and lane are set while the shard waits for room.
	request *Request
	lane    *lane
	// onAgenda is true while the agenda has the shard.
	onAgenda bool
}

// newOrder returns an empty set that is sorted like [fsm.View.Pending].
func newOrder() memstore.Set[*waiter] {
	return memstore.NewSet(func(a, b *waiter) bool {
		x, y := a.shard, b.shard
		if x.Line != y.Line {
			return x.Line < y.Line
		}
		return cmp.Or(strings.Compare(x.RunID, y.RunID), strings.Compare(x.Task, y.Task), x.Index-y.Index) < 0
	})
}

// after returns the first member of a set that follows w, or nil. w need not be a member.
func after(set memstore.Set[*waiter], w *waiter) (next *waiter) {
	set.Ascend(w, func(other *waiter) bool {
		if other != w {
			next = other
		}
		return next == nil
	})
	return next
}

func newQueue() *queue {
	return &queue{shards: map[shardKey]*waiter{}, agenda: newOrder(), lanes: map[demandClass]*lane{}, alarms: newAlarms[*waiter]()}
}

// add inserts a shard as unexamined.
func (q *queue) add(s *model.Shard) {
	w := &waiter{shard: s}
	q.shards[keyOf(s)] = w
	q.schedule(w)
}

// remove forgets a shard, if the queue has it.
func (q *queue) remove(s *model.Shard) {
	if w := q.shards[keyOf(s)]; w != nil {
		q.release(w)
		q.unschedule(w)
		delete(q.shards, keyOf(s))
	}
}

// wake makes a shard unexamined.
func (q *queue) wake(w *waiter) {
	q.release(w)
	q.schedule(w)
}

// schedule puts a shard on the agenda. w may be nil.
func (q *queue) schedule(w *waiter) {
	if w != nil && !w.onAgenda {
		w.onAgenda = true
		q.agenda.Set(w)
	}
}

func (q *queue) unschedule(w *waiter) {
	if w.onAgenda {
		w.onAgenda = false
		q.agenda.Delete(w)
	}
}

// release cancels the alarm of a shard, and takes the shard out of its lane. If it stood for the lane on the agenda, the
// next shard of the lane does so now.
func (q *queue) release(w *waiter) {
	q.alarms.cancel(w)
	l := w.lane
	if l == nil {
		return
	}
	w.lane, w.request = nil, nil
	l.waiters.Delete(w)
	if w.onAgenda {
		q.schedule(after(l.waiters, w))
	}
	if l.waiters.Len() == 0 {
		delete(q.lanes, l.class)
	}
}

// join adds a shard whose request has just found no room to the lane of its class.
func (q *queue) join(c *Cluster, w *waiter, r *Request) {
	class := c.demandOf(r)
	l := q.lanes[class]
	if l == nil {
		l = &lane{class: class, waiters: newOrder(), searched: noPosition}
		q.lanes[class] = l
	}
	w.lane, w.request = l, r
	l.waiters.Set(w)
	l.block(c, r)
}

// scheduleLanes begins a round. It puts the first shard of a lane on the agenda if there is room for it, or if it may have
// to reserve room.
func (q *queue) scheduleLanes(c *Cluster) {
	for _, l := range q.lanes {
		if w, _ := l.waiters.Min(); c.isOverdue(w.request) || l.hasRoom(c, w.request) {
			q.schedule(w)
		}
	}
}

// demandClass holds everything of a request that decides whether there is room for it, except for its Line. Room only
// shrinks during a round. So once a request has found none, neither does any of its class that comes later in the queue.
type demandClass struct {
	nodes  nodeClass
	weight int
	// start is 0 for work that is due.
	start model.Time
	pools string
	only  string
	// finishes is that of the request.
	finishes   bool
	quarantine *model.Quarantine
	// task and maxPerNode are set if the latter limits the task.
	task       taskKey
	maxPerNode int
	// gate is set if the request lists the nodes that may take it. It is then the only one of its class.
	gate model.AttemptRef
}

func (c *Cluster) demandOf(r *Request) demandClass {
	class := demandClass{nodes: r.Rules.class(), weight: r.Weight, only: r.Only, finishes: r.finishes, quarantine: c.quarantineOf(r)}
	if r.Start > c.now {
		class.start = r.Start
	}
	for _, use := range r.Pools {
		class.pools += use.Name + "=" + strconv.Itoa(use.Weight) + " "
	}
	if r.Rules != nil && r.Rules.maxPerNode > 0 {
		class.task, class.maxPerNode = taskKey{r.Job, r.Ref.Task}, r.Rules.maxPerNode
	}
	if len(r.Among) > 0 {
		class.gate = r.Ref
	}
	return class
}

// lane holds the shards of one demandClass that wait for room.
type lane struct {
	class   demandClass
	waiters memstore.Set[*waiter]
	// blockedIn is the latest round in which there was no room.
	blockedIn int
	// searched is the position in Cluster.changes at which no node had room. Only the nodes after it can have any.
	searched int
}

// hasRoom reports whether Place may find a node for a request of the lane.
func (l *lane) hasRoom(c *Cluster, r *Request) bool {
	if l.blockedIn == c.rounds {
		return false
	}
	if !c.poolsFit(r) || !l.anyNodeHasRoom(c, r) {
		l.block(c, r)
		return false
	}
	return true
}

func (l *lane) anyNodeHasRoom(c *Cluster, r *Request) bool {
	changed, known := c.changes.since(l.searched)
	// A fault or a quarantine can stop mattering without any change to the node.
	if !known || r.Only != "" || c.faults || l.class.quarantine != nil {
		c = c.serving(r)
		return slices.ContainsFunc(c.nodesFor(r), func(n *candidate) bool { return c.passes(n, r) })
	}
	return slices.ContainsFunc(changed, func(n *candidate) bool { return c.passes(n, r) && mayEverTake(n.node, r.Rules, r.Weight) })
}

// block records that there is no room for a request of the lane.
func (l *lane) block(c *Cluster, r *Request) {
	if l.blockedIn != c.rounds && c.poolsFit(r) && !c.faults {
		l.searched = c.changes.end()
	}
	l.blockedIn = c.rounds
}

// firstAfter returns the first shard of the lane whose place in the queue is after line, or nil.
func (l *lane) firstAfter(line model.Time) *waiter {
	return after(l.waiters, &waiter{shard: &model.Shard{Line: line + 1, Index: math.MinInt32}})
}
