package placement

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxPlacements bounds one entry of the log.
const MaxPlacements = 1000

// Plan is what is to be done about the shards that wait for a place.
type Plan struct {
	Placements []fsm.Placement
	// Skip and Miss are gates that will not start, by their run's overlap policy or past
	// its deadline.
	Skip, Miss []model.AttemptRef
	// Cuts name the nodes that tasks are cut for.
	Cuts []fsm.Cut
	// Orphaned are shards that are bound to a node that will never take them, by why.
	Orphaned map[string][]model.AttemptRef
	// LeftOut lists the shards whose absent nodes are to be left out of their per_node tasks, by reason.
	LeftOut map[string][]model.AttemptRef
	// Wake is when to plan again if nothing changes; 0 if there is no such time.
	Wake model.Time
	// Waiting: a shard found no place.
	Waiting bool

	cutFor int // how many nodes Cuts name in all
}

// Empty reports whether there is nothing to put into the log.
func (p *Plan) Empty() bool {
	return len(p.Placements)+len(p.Skip)+len(p.Miss)+len(p.Cuts)+len(p.Orphaned)+len(p.LeftOut) == 0
}

// Planner plans for what waits for a place.
type Planner struct {
	Rules *RuleBook
	// Horizon is how far ahead of its time a shard is placed.
	Horizon model.Duration
}

// Plan looks at every pending shard of v once, in the order of the queue, and places on
// the cluster what it can. What is read through v wakes who watches it, so everything else
// is read through snapshot, a later or equal state.
func (pl *Planner) Plan(v, snapshot *fsm.View, cluster *Cluster) *Plan {
	p := &Plan{Orphaned: map[string][]model.AttemptRef{}, LeftOut: map[string][]model.AttemptRef{}}
	now := cluster.now
	full, quarantined := noRoom{}, map[ruleKey]noRoom{} // other tasks with its rules may go where such a one may not
	var run *model.Run                                  // that of the shard before: they come run by run
	for s := range v.Pending() {
		if len(p.Placements) == MaxPlacements {
			break
		}
		if run == nil || run.ID != s.RunID {
			run = snapshot.Run(s.RunID)
		}
		if !cluster.faults && full.now(run, s, nil, now) { // what nothing is asked of has most room
			p.Waiting = true
			continue
		}
		s, rules := cluster.withAwaitedNode(run, s, pl.Rules.OfShard(snapshot, run, s))
		task := ruleKey{versionKey{s.JobKey(), s.Version}, s.Task}
		if full.now(run, s, rules, now) || !cluster.faults && full.forBase(run, s, rules, now) || quarantined[task].now(run, s, rules, now) {
			p.Waiting = true
			continue
		}
		absence := cluster.whyLeftOut(s)
		if absence == "" && p.strand(s, cluster.orphaned(run, s, rules)) {
			continue
		}
		start, ready := p.startOf(snapshot, run, s, now, pl.Horizon)
		if !ready || p.strand(s, cluster.workspaceLost(run, s, rules)) { // the node may return before the shard is due
			continue
		}
		if absence != "" {
			p.leaveOut(s, absence, start <= now)
			continue
		}
		if s.Uncut || cluster.mustCutAgain(s, rules) {
			p.cut(cluster.cutFor(s, rules))
			continue
		}
		req := cluster.requestFor(snapshot, run, s, rules, start)
		if placement := cluster.Place(req); placement != nil {
			placement.Version = s.Version
			p.Placements = append(p.Placements, *placement)
			continue
		}
		p.Waiting = true
		cluster.reserve(req)
		known := full
		if cluster.quarantineOf(req) != nil {
			known = noRoom{}
			quarantined[task] = known
		}
		if len(s.Pools) == 0 && cluster.poolsFit(req) { // otherwise the nodes may have room
			known.note(run, req, cluster)
		}
	}
	return p
}

// strand gives up a shard for the given reason, and reports whether there is one.
func (p *Plan) strand(s *model.Shard, why string) bool {
	if why != "" {
		p.Orphaned[why] = append(p.Orphaned[why], s.Ref())
	}
	return why != ""
}

// leaveOut leaves out the node of a shard that is due. Until then, the node may return.
func (p *Plan) leaveOut(s *model.Shard, why string, due bool) {
	if !due {
		p.Waiting = true
		return
	}
	p.LeftOut[why] = append(p.LeftOut[why], s.Ref())
}

// cut has a task cut for some nodes. What would make the entry too large is left to the
// next plan.
func (p *Plan) cut(cut fsm.Cut) {
	switch {
	case len(cut.Nodes) == 0 && cut.Failure == "":
		p.Waiting = true
	case p.cutFor < MaxPlacements:
		p.Cuts = append(p.Cuts, cut)
		p.cutFor += max(len(cut.Nodes)+len(cut.LeftOut), 1)
	}
}

// startOf returns when a pending shard is to start, now or within the horizon. One that
// is not ready to be placed is noted in the plan: when to look at it again, that it waits,
// or its outcome.
func (p *Plan) startOf(v *fsm.View, run *model.Run, s *model.Shard, now model.Time, horizon model.Duration) (start model.Time, ready bool) {
	start, waits := readiness(v, run, s, now)
	if waits == runEnds || waits == firesRetract || waits == jobPaused || p.settle(v, run, s, now) {
		return 0, false
	}
	switch {
	case start > now.Add(horizon):
		p.Wake = model.Earliest(p.Wake, start.Add(-horizon))
	case waits == runsBefore, waits == noExecutor:
		p.Waiting = true
		if start > now { // then it may be skipped
			p.Wake = model.Earliest(p.Wake, start)
		}
	default:
		return start, true
	}
	return 0, false
}

// settle notes the outcome of a gate that will not start, and reports whether it has one.
func (p *Plan) settle(v *fsm.View, run *model.Run, s *model.Shard, now model.Time) bool {
	switch outcomeUnplaced(v, run, s, now) {
	case fsm.ReportMissed:
		p.Miss = append(p.Miss, s.Ref())
		return true
	case fsm.ReportSkipped:
		p.Skip = append(p.Skip, s.Ref())
		return true
	}
	if run.BoundsStart(s) {
		p.Wake = model.Earliest(p.Wake, run.StartDeadline+1)
	}
	return false
}

// noRoom records, for each set of rules, the smallest weight that no node could take in this plan. It avoids a search
// of all nodes for each waiting shard. The key nil means that no node at all had room.
type noRoom map[*Rules]int

func (n noRoom) note(run *model.Run, r *Request, c *Cluster) {
	if !run.Opened || r.Only != "" || r.Start > c.now {
		return
	}
	n.lower(r.Rules, r.Weight)
	if !c.selective && r.Rules.isPlain() { // every node was considered
		n.lower(nil, r.Weight)
	}
}

func (n noRoom) lower(rules *Rules, weight int) {
	if least, known := n[rules]; !known || weight < least {
		n[rules] = weight
	}
}

// forBase reports whether a shard would find no place even without its constraints.
func (n noRoom) forBase(run *model.Run, s *model.Shard, rules *Rules, now model.Time) bool {
	return rules != nil && rules.base != nil && n.now(run, s, rules.base, now)
}

// now reports whether a shard that could start at once surely finds no place. A gate is
// looked at in any case: it may be past its deadline. So is the first shard of what
// has waited for long: room may have to be reserved for it.
func (n noRoom) now(run *model.Run, s *model.Shard, rules *Rules, now model.Time) bool {
	least, known := n[rules]
	if !known || s.Weight < least || s.NotBefore > now || s.NodeID != "" {
		return false
	}
	if run == nil || run.Cancelling || run.Held || !run.Opened {
		return false
	}
	if s.InWorkspace && run.Workspace != nil { // its node may be lost, or be a draining node, which no other shard has tried
		return false
	}
	return s.Index > 0 || s.Line > model.Aged(now)
}
