package placement

import (
	"cmp"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxPlacements bounds one entry of the log.
const MaxPlacements = 1000

// pollInterval is the longest time between two rounds while work waits for a node. Polling is needed because placement
// also depends on facts outside the store, such as how long a node has been silent.
const pollInterval = model.Duration(time.Second)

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

	// ended counts the shards in Skip, Miss, Orphaned and LeftOut, and cutFor the nodes that Cuts name.
	ended, cutFor int
}

func newPlan() *Plan {
	return &Plan{Orphaned: map[string][]model.AttemptRef{}, LeftOut: map[string][]model.AttemptRef{}}
}

// Empty reports whether there is nothing to put into the log.
func (p *Plan) Empty() bool { return len(p.Placements)+len(p.Cuts)+p.ended == 0 }

// full reports whether the remaining shards must be left to the next plan.
func (p *Plan) full() bool { return len(p.Placements) == MaxPlacements || p.ended == MaxPlacements }

// end returns one of the plan's lists with a shard that is not going to start.
func (p *Plan) end(list []model.AttemptRef, s *model.Shard) []model.AttemptRef {
	p.ended++
	return append(list, s.Ref())
}

// examine decides everything about a pending shard but its node. If the shard is ready for one, examine returns the request.
// Otherwise decided reports whether the plan now says what becomes of the shard. run is nil if it has been removed.
//
// What the result depends on must be covered by dependenciesOf.
func (p *Plan) examine(c *Cluster, book *RuleBook, run *model.Run, s *model.Shard, horizon model.Duration) (r *Request, decided bool) {
	if run != nil && c.view.AwaitsUpdate(run) {
		return nil, false
	}
	s, rules := c.withAwaitedNode(run, s, book.OfShard(c.view, run, s))
	absence := cmp.Or(c.whyLeftOut(s), c.whyExcluded(run, s, rules))
	if absence == "" && p.strand(s, c.orphaned(run, s, rules)) {
		return nil, true
	}
	start, waits := readiness(c.view, run, s, c.now)
	switch {
	case waits == runEnds || waits == firesRetract || waits == jobPaused:
		return nil, false
	case p.settle(c.view, run, s, c.now):
		return nil, true
	case waits != noObstacle || start > c.now.Add(horizon):
		return nil, false
	case p.strand(s, c.workspaceLost(run, s, rules)): // only now, because the node may return before the shard is due
		return nil, true
	case absence != "" && start > c.now:
		return nil, false
	case absence != "":
		p.LeftOut[absence] = p.end(p.LeftOut[absence], s)
		return nil, true
	case s.Uncut || c.mustCutAgain(s, rules):
		return nil, p.cut(c, s, rules)
	}
	return c.requestFor(c.view, run, s, rules, start), false
}

// dependenciesOf returns what must change before examine can give another result for a shard, and the next time at which
// it can do so without a change, or 0. The settings and the quotas are left out, because every shard depends on them.
func dependenciesOf(c *Cluster, run *model.Run, s *model.Shard, horizon model.Duration) (subjects []subject, at model.Time) {
	subjects = subjectsOfRun(c.view, run, s)
	if run == nil {
		return subjects, 0
	}
	times := []model.Time{run.StartFrom(s).Add(-horizon), run.StartFrom(s), run.NotBefore}
	if run.BoundsStart(s) {
		times = append(times, run.StartDeadline+1)
	}
	if s.App != "" {
		subjects = append(subjects, appSubject(model.JobKey{Namespace: s.Namespace, Name: s.App}))
	}
	if s.InWorkspace && !run.Workspace.InUse() {
		subjects = append(subjects, workspaceSubject(run.ID))
	}
	polled := s.Uncut || len(s.Among) > 0
	if polled {
		subjects = append(subjects, anyNode)
	}
	for _, node := range boundNodes(run, s) {
		subjects = append(subjects, nodeSubject(node))
		polled = polled || !c.has(node)
	}
	if polled {
		times = append(times, c.now.Add(pollInterval))
	}
	for _, t := range times {
		if t > c.now {
			at = model.Earliest(at, t)
		}
	}
	return subjects, at
}

// boundNodes returns the nodes to which a shard is or may become bound: by its task, by the call of its run, or by a workspace.
func boundNodes(run *model.Run, s *model.Shard) (nodes []string) {
	if s.NodeID != "" {
		nodes = append(nodes, s.NodeID)
	}
	if run.BoundByCall() && run.State == model.RunPending {
		nodes = append(nodes, run.Origin)
	}
	if s.InWorkspace && run.Workspace != nil {
		nodes = append(nodes, run.Workspace.Node)
	}
	return nodes
}

// place adds a placement for a request, and reports whether there was room.
func (p *Plan) place(c *Cluster, r *Request) bool {
	placement := c.Place(r)
	if placement != nil {
		placement.Version = r.Version
		p.Placements = append(p.Placements, *placement)
	}
	return placement != nil
}

// strand gives up a shard for the given reason, and reports whether there is one.
func (p *Plan) strand(s *model.Shard, why string) bool {
	if why != "" {
		p.Orphaned[why] = p.end(p.Orphaned[why], s)
	}
	return why != ""
}

// cut has the task of a shard cut for some nodes, and reports whether there are any. What would make the entry too large is
// left to the next plan.
func (p *Plan) cut(c *Cluster, s *model.Shard, rules *Rules) bool {
	if p.cutFor >= MaxPlacements {
		return true
	}
	cut := c.cutFor(s, rules)
	if len(cut.Nodes) == 0 && cut.Failure == "" {
		return false
	}
	p.Cuts = append(p.Cuts, cut)
	p.cutFor += max(len(cut.Nodes)+len(cut.LeftOut), 1)
	return true
}

// settle notes the outcome of a gate that will not start, and reports whether it has one.
func (p *Plan) settle(v *fsm.View, run *model.Run, s *model.Shard, now model.Time) bool {
	switch outcomeUnplaced(v, run, s, now) {
	case fsm.ReportMissed:
		p.Miss = p.end(p.Miss, s)
	case fsm.ReportSkipped:
		p.Skip = p.end(p.Skip, s)
	default:
		return false
	}
	return true
}
