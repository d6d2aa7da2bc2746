package placement

import (
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// nodeLoad is what one node holds, as far as it counts for capacity.
type nodeLoad struct {
	// steady is the weight that takes room whatever the time is.
	steady int
	others []timedLoad
}

// timedLoad is the weight of an attempt that takes room from a time on.
type timedLoad struct {
	at     model.Time
	weight int
	// run is set where the attempt may have to wait for other runs.
	run string
}

// loadOf returns what an attempt takes: from its time on for the gate of a
// scheduled run, otherwise at once. run is its run; nil if that is gone.
func loadOf(s *model.Shard, run *model.Run) timedLoad {
	l := timedLoad{weight: s.Weight}
	if s.State == model.ShardRunning {
		return l
	}
	if run == nil {
		l.at = s.NotBefore
		return l
	}
	l.at = run.StartFrom(s)
	if len(run.Condition) > 0 {
		l.run = run.ID
	}
	return l
}

// start returns from when on the load takes room. An attempt whose time has come
// and that still waits for another run takes none: its node starts it when there is
// room, and that run may need the room to end.
func (l timedLoad) start(v *fsm.View, now model.Time) (at model.Time, ok bool) {
	at = max(l.at, now)
	if l.run == "" || at > now {
		return at, true
	}
	run := v.Run(l.run)
	return at, run == nil || v.ConditionMet(run)
}

// loads remembers what attempts take that do not run yet. An object of the store never
// changes, and neither does the part of its run that counts: a run that is opened has
// a new gate. To read the run of each attempt would be most of what a node load costs.
type loads map[*model.Shard]timedLoad

// maxStaleLoads is how many entries may be of objects that the log has replaced.
const maxStaleLoads = 256

// readNodeLoad reads what a node holds through v, and through snapshot the runs of
// attempts that are not in known.
func readNodeLoad(v, snapshot *fsm.View, node string, known loads) *nodeLoad {
	a := &nodeLoad{}
	var run *model.Run // that of the shard before: they come run by run
	waiting := 0
	for s := range v.HeldBy(node) {
		if s.State == model.ShardRunning {
			a.steady += s.Weight
			continue
		}
		waiting++
		l, seen := known[s]
		if !seen {
			if run == nil || run.ID != s.RunID {
				run = snapshot.Run(s.RunID)
			}
			l = loadOf(s, run)
			known[s] = l
		}
		if l.at == 0 && l.run == "" {
			a.steady += l.weight
		} else {
			a.others = append(a.others, l)
		}
	}
	if len(known) > waiting+maxStaleLoads {
		clear(known)
	}
	return a
}

// loadOn adds the load to a node of a snapshot.
func (a *nodeLoad) loadOn(c *candidate, v *fsm.View, now model.Time) {
	c.take(now, a.steady, now)
	for _, l := range a.others {
		if at, ok := l.start(v, now); ok {
			c.take(at, l.weight, now)
		}
	}
}

// NodeLoads keeps the loads of nodes from one snapshot to the next, and reads anew
// only those that changed: with ten thousand attempts at work, reading all of them
// would be most of what a plan costs. A node load may be newer than the view that a
// plan is made of. Its methods may be called concurrently.
type NodeLoads struct {
	store *fsm.Store

	mu    sync.Mutex
	nodes map[string]*watchedLoad
}

type watchedLoad struct {
	*nodeLoad
	known loads
	// changed reports, without blocking, that the load is out of date.
	changed func() bool
}

// NewNodeLoads returns the loads of a store's nodes. None is read yet.
func NewNodeLoads(store *fsm.Store) *NodeLoads {
	return &NodeLoads{store: store, nodes: map[string]*watchedLoad{}}
}

// of returns the load of a node as it is now; it must not be changed.
func (l *NodeLoads) of(node string) *nodeLoad {
	l.mu.Lock()
	defer l.mu.Unlock()
	var known loads
	switch last := l.nodes[node]; {
	case last == nil:
		known = loads{}
	case !last.changed():
		return last.nodeLoad
	default:
		known = last.known
	}
	v := l.store.Watch()
	read := &watchedLoad{nodeLoad: readNodeLoad(v, l.store.Read(), node, known), known: known, changed: v.Watched().Changed}
	l.nodes[node] = read
	return read.nodeLoad
}
