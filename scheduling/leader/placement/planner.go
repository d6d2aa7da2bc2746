package placement

import (
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// longestSleep is how long a shard that does not wait for room goes unexamined at most. It limits the harm of an omission
// in dependenciesOf to a delay.
const longestSleep = model.Duration(time.Minute)

// PlannerConfig is what a Planner needs. All fields are required.
type PlannerConfig struct {
	Store *fsm.Store
	Rules *RuleBook
	// Horizon is how far ahead of its time a shard is placed.
	Horizon model.Duration
	// Facts and Now are called once for each round.
	Facts func() Facts
	Now   func(*fsm.View) model.Time
}

// Planner plans for the shards that wait for a place. It makes the decisions of a pass over all of them in the order of
// the queue. But it keeps its Cluster and its queue from one round to the next, so the cost of a round depends on what has
// changed and on the number of lanes, not on the number of shards or nodes. It is safe for concurrent use.
type Planner struct {
	cfg PlannerConfig

	mu      sync.Mutex
	tracker *fsm.Tracker
	closed  bool
	// view is the state that cluster and queue reflect.
	view    *fsm.View
	cluster *Cluster
	queue   *queue
}

// NewPlanner returns a Planner, which reads the store when it is first used. Call Close when it is no longer needed.
func NewPlanner(cfg PlannerConfig) *Planner { return &Planner{cfg: cfg, tracker: cfg.Store.Track()} }

// Close stops following the store.
func (pl *Planner) Close() {
	pl.mu.Lock()
	defer pl.mu.Unlock()
	pl.tracker.Close()
	pl.closed = true
}

// Plan returns a plan for the current state. Until the log has a decision, later plans make it again.
func (pl *Planner) Plan() *Plan {
	pl.mu.Lock()
	defer pl.mu.Unlock()
	pl.follow(pl.tracker.Next())
	return pl.planIfNeeded()
}

// PlanAfter returns a plan for the state that an encoded command would produce if it were applied now. The plan is empty if
// the command would be refused, and after Close. It is also empty while the Planner is busy, so that a long round does not
// delay the command.
func (pl *Planner) PlanAfter(command []byte) *Plan {
	if !pl.mu.TryLock() {
		return newPlan()
	}
	defer pl.mu.Unlock()
	if pl.closed {
		return newPlan()
	}
	pl.follow(pl.tracker.Next())
	v, deltas, err := pl.tracker.Preview(command)
	if err != nil {
		return newPlan()
	}
	pl.follow(v, deltas, true)
	return pl.planIfNeeded()
}

// Remainder returns the current state, and the room that is left in it after the pending shards have been placed. The
// caller may place more work there until it calls release, and must not use the Planner meanwhile.
func (pl *Planner) Remainder() (v *fsm.View, c *Cluster, release func()) {
	pl.mu.Lock()
	pl.follow(pl.tracker.Next())
	pl.plan()
	return pl.view, pl.cluster, pl.mu.Unlock
}

// planIfNeeded does not look at the nodes if no shard is pending, which is the usual case.
func (pl *Planner) planIfNeeded() *Plan {
	if len(pl.queue.shards) == 0 {
		return newPlan()
	}
	return pl.plan()
}

// plan runs one round.
func (pl *Planner) plan() *Plan {
	pl.beginRound()
	p, q := newPlan(), pl.queue
	for w, _ := q.agenda.Min(); w != nil && !p.full(); w = after(q.agenda, w) {
		pl.visit(p, w)
	}
	p.Wake = q.alarms.next()
	if len(q.lanes) > 0 {
		p.Wake = model.Earliest(p.Wake, pl.cluster.now.Add(pollInterval))
	}
	return p
}

// beginRound applies the passing of time and the facts about nodes, and completes the agenda.
func (pl *Planner) beginRound() {
	now := pl.cfg.Now(pl.view)
	if now < pl.cluster.now { // work that was due may no longer be
		pl.readAll()
	}
	c := pl.cluster
	c.held.update(pl.view, now)
	c.nextRound(pl.view, pl.cfg.Facts(), now)
	if c.outdated {
		for _, node := range c.readNodes() {
			pl.ring(nodeSubject(node))
		}
		pl.ring(anyNode)
	}
	pl.queue.alarms.ringUntil(now, pl.queue.wake)
	pl.queue.scheduleLanes(c)
}

// visit handles one shard of the agenda.
func (pl *Planner) visit(p *Plan, w *waiter) {
	c, q := pl.cluster, pl.queue
	if w.lane != nil && !w.lane.hasRoom(c, w.request) {
		q.unschedule(w)
		if c.reserve(w.request) {
			q.schedule(w.lane.firstAfter(w.request.Line))
		}
		return
	}
	q.release(w)
	run := c.view.Run(w.shard.RunID)
	r, decided := p.examine(c, pl.cfg.Rules, run, w.shard, pl.cfg.Horizon)
	if decided || r != nil && pl.place(p, r) {
		return
	}
	if r != nil {
		c.reserve(r)
	}
	if r != nil && c.newWorkspaces[run.ID] != "" {
		return // its request rests on a placement that the log may never get
	}
	q.unschedule(w)
	subjects, at := dependenciesOf(c, run, w.shard, pl.cfg.Horizon)
	// A shard whose only node is absent waits for that node, not for room. A draining node counts as absent, but may take it.
	if r != nil && (r.Only == "" || r.finishes || c.has(r.Only)) {
		q.join(c, w, r)
	} else {
		at = model.Earliest(at, c.now.Add(longestSleep))
	}
	q.alarms.set(w, at, subjects)
}

// place adds a placement to the plan, and reports whether there was room.
func (pl *Planner) place(p *Plan, r *Request) bool {
	c := pl.cluster
	if l := pl.queue.lanes[c.demandOf(r)]; l != nil && !l.hasRoom(c, r) || !p.place(c, r) {
		return false
	}
	if r.inWorkspace && !r.atWorkspace {
		pl.ring(workspaceSubject(r.Ref.RunID))
	}
	return true
}
