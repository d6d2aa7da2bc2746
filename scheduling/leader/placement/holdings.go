package placement

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// attemptLoad is the room that an attempt takes on its node. The zero value takes none.
type attemptLoad struct {
	node   string
	task   taskKey
	weight int
	// at is the future time for which the weight is booked, or 0 if it is in use now.
	at model.Time
}

// loadOf returns the load of a shard that a node holds. run is nil if it has been removed.
//
// An attempt that is due but waits for another run takes no room, and does not count for max_per_node. Its node starts it
// when there is room, and the other run may need that room to end.
func loadOf(v *fsm.View, run *model.Run, s *model.Shard, now model.Time) attemptLoad {
	l := attemptLoad{node: s.Current.Node, task: taskKey{s.JobKey(), s.Task}, weight: s.Weight}
	start := s.NotBefore
	if run != nil {
		start = run.StartFrom(s)
	}
	switch {
	case s.State == model.ShardRunning:
	case start > now:
		l.at = start
	case run != nil && !v.ConditionMet(run):
		return attemptLoad{}
	}
	return l
}

// holdings sums up the attempts that the nodes hold, whether or not those nodes are ready.
type holdings struct {
	// onNode has the weight on each node, by attemptLoad.at.
	onNode map[string]map[model.Time]int
	// ofTask has the number of each task's attempts, by node.
	ofTask map[taskKey]map[string]int
	// changed is the set of nodes whose sums have changed since the previous round.
	changed map[string]struct{}

	// The remaining fields serve a Planner, which keeps the sums up to date.
	attempts map[shardKey]*heldAttempt
	// stale is the set of attempts whose load must be computed.
	stale  map[*heldAttempt]struct{}
	alarms alarms[*heldAttempt]
}

type heldAttempt struct {
	shard *model.Shard
	// load is what the sums include.
	load attemptLoad
}

func newHoldings() *holdings {
	return &holdings{
		onNode: map[string]map[model.Time]int{}, ofTask: map[taskKey]map[string]int{}, changed: map[string]struct{}{},
		attempts: map[shardKey]*heldAttempt{}, stale: map[*heldAttempt]struct{}{}, alarms: newAlarms[*heldAttempt](),
	}
}

// count adds a load to the sums if sign is 1, and removes it if sign is -1.
func (h *holdings) count(l attemptLoad, sign int) {
	if l.node != "" {
		addTo(h.onNode, l.node, l.at, sign*l.weight)
		addTo(h.ofTask, l.task, l.node, sign)
		h.changed[l.node] = struct{}{}
	}
}

// addTo adds n to sums[row][column]. It keeps no entry for a sum of zero.
func addTo[R, C comparable](sums map[R]map[C]int, row R, column C, n int) {
	if sums[row] == nil {
		sums[row] = map[C]int{}
	}
	columns := sums[row]
	columns[column] += n
	if columns[column] == 0 {
		delete(columns, column)
	}
	if len(columns) == 0 {
		delete(sums, row)
	}
}

// add begins to count a shard that a node holds.
func (h *holdings) add(s *model.Shard) {
	a := &heldAttempt{shard: s}
	h.attempts[keyOf(s)], h.stale[a] = a, struct{}{}
}

// remove stops counting a shard, if it is counted.
func (h *holdings) remove(s *model.Shard) {
	if a := h.attempts[keyOf(s)]; a != nil {
		h.count(a.load, -1)
		h.alarms.cancel(a)
		delete(h.attempts, keyOf(s))
		delete(h.stale, a)
	}
}

func (h *holdings) invalidate(a *heldAttempt) { h.stale[a] = struct{}{} }

// update computes the load of the attempts that are new, or that a change or the time may have affected.
func (h *holdings) update(v *fsm.View, now model.Time) {
	h.alarms.ringUntil(now, h.invalidate)
	for a := range h.stale {
		run := v.Run(a.shard.RunID)
		if l := loadOf(v, run, a.shard, now); l != a.load {
			h.count(a.load, -1)
			h.count(l, 1)
			a.load = l
		}
		if a.shard.State != model.ShardRunning {
			h.alarms.set(a, a.load.at, subjectsOfRun(v, run, a.shard))
		}
	}
	h.stale = map[*heldAttempt]struct{}{}
}
