package autoscale

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// ScalePlan is a change of size with the way to it. Without steps nothing is to change.
type ScalePlan struct {
	model.ScaleEvent
	// Explanation has a sentence for each thing that was looked at, in that order.
	Explanation []string
	// hindrance is what has made the change smaller than the load asks for, if something has.
	hindrance string
}

func (p *ScalePlan) explain(format string, args ...any) {
	p.Explanation = append(p.Explanation, fmt.Sprintf(format, args...))
}

// hinder explains what makes the change smaller.
func (p *ScalePlan) hinder(format string, args ...any) {
	p.hindrance = fmt.Sprintf(format, args...)
	p.explain("%s", p.hindrance)
}

// Names returns those of the nodes that would be used or given up, sorted.
func (p *ScalePlan) Names() (names []string) {
	for i := range p.Steps {
		names = append(names, cmp.Or(p.Steps[i].Name, "a new node"))
	}
	slices.Sort(names)
	return names
}

// Plan is what the autoscaler would do if the load of now lasted, once its cooldown is over: for people who try
// settings out. It may be called concurrently.
func (l *Scaler) Plan(s model.Autoscale) *ScalePlan {
	v := l.Store.Read()
	now, s := l.Clock.NowIn(v), s.WithDefaults()
	sample := l.Sample(v, &s, now)
	early := sample
	early.At = now.Add(-s.Window)
	p := l.PlanScaling(v, s, []LoadSample{early, sample}, 0)
	cooldown := map[string]model.Duration{model.ScaleUp: s.UpCooldown, model.ScaleDown: s.DownCooldown}[p.Kind]
	switch last := lastScaling(v); {
	case last != nil && !last.Ended():
		p.explain("the change from %d to %d nodes is under way, so this would be decided only after its end", last.Nodes, last.Want)
	case last != nil && len(p.Steps) > 0 && last.EndedAt.Add(cooldown) > now:
		p.explain("the cooldown after the last change lasts until %s", last.EndedAt.Add(cooldown).Seconds())
	}
	return p
}

// PlanScaling goes from the load, the last sample of which is of now, to the steps of a change.
func (l *Scaler) PlanScaling(v *fsm.View, s model.Autoscale, samples []LoadSample, last model.Time) *ScalePlan {
	now := &samples[len(samples)-1]
	p := &ScalePlan{ScaleEvent: model.ScaleEvent{
		Kind: model.ScaleUp, At: now.At, Nodes: now.Nodes, Want: now.Nodes, Running: now.Running, Waiting: now.Waiting, Capacity: now.Capacity,
	}}
	p.explain("%d nodes are in use: by weight, %d of their %d run, and %d waits", now.Nodes, now.Running, now.Capacity, now.Waiting)
	if now.Uncounted > 0 {
		p.explain(`a further weight of %d is waiting but does not count, because another node would not start it: "rota ready" shows why`, now.Uncounted)
	}
	s = s.WithDefaults()
	for _, h := range s.Hours {
		if _, err := cron.LoadZone(h.Timezone); err != nil { // an earlier version accepted such zones
			p.explain("the hours %q are ignored: %v", h.String(), err)
		}
	}
	if h := hoursAt(&s, now.At); h != nil {
		s.Min, s.Max = h.Min, h.Max
		p.explain("the bounds are %d to %d nodes, by the hours %q", s.Min, s.Max, h.String())
	} else {
		p.explain("the bounds are %d to %d nodes", s.Min, s.Max)
	}
	d := DecideScale(ScaleInput{Now: now.At, Settings: s, Samples: samples, LastChange: last})
	d.Delta = min(max(d.Delta, -model.MaxNodes), model.MaxNodes) // the rest follows in later changes
	p.Load, p.Reason = d.Load, d.Reason
	switch {
	case d.Delta > 0:
		p.explain("%s: that asks for %d more", d.Reason, d.Delta)
		l.planAdditions(p, v, &s, d.Delta, now.wanted)
		p.Want += len(p.Steps)
	case d.Delta < 0:
		p.explain("%s: that asks for %d fewer", d.Reason, -d.Delta)
		p.Kind = model.ScaleDown
		l.PlanRemovals(p, v, &s, -d.Delta)
		p.Want -= len(p.Steps)
	case d.Load >= s.UpAt && now.Nodes == s.Max, d.Load <= s.DownAt && now.Nodes == s.Min:
		p.explain("%s, and the cluster is at its bound", d.Reason)
	case d.Load <= s.DownAt && last == 0:
		p.explain("%s, but with a node less it would be too high", d.Reason)
	default:
		p.explain("%s", d.Reason)
	}
	if p.hindrance != "" {
		p.Reason += "; " + p.hindrance
	}
	return p
}

// hoursAt returns the first of the hours that a time lies in, or nil. Those of a zone that this machine lacks never hold.
func hoursAt(s *model.Autoscale, at model.Time) *model.ScaleHours {
	for i := range s.Hours {
		if zone, err := cron.LoadZone(s.Hours[i].Timezone); err == nil && s.Hours[i].Covers(at.Time().In(zone)) {
			return &s.Hours[i]
		}
	}
	return nil
}

// planAdditions makes the steps of growing by n, as far as the bounds allow. Of the nodes on standby, those that are wanted
// come first.
func (l *Scaler) planAdditions(p *ScalePlan, v *fsm.View, s *model.Autoscale, n int, wanted map[string]bool) {
	if asked, most := askedInHour(v, p.At), perHour(s); n > most-asked {
		n = max(most-asked, 0)
		p.hinder("%d were requested within the last hour, and max_per_hour is %d", asked, most)
	}
	if s.Buys() {
		if p.Steps = make([]model.ScaleStep, affordable(p, v, s, n)); len(p.Steps) > 0 {
			p.explain("the provider %s is asked for %d, and each has %s to join", s.Provider, len(p.Steps), s.JoinWithin)
		}
		return
	}
	nodes := l.onStandby(v, s)
	if len(nodes) < n {
		p.hinder("%d nodes are on standby and in order", len(nodes))
	}
	slices.SortStableFunc(nodes, func(a, b *model.Node) int { return compareBools(wanted[b.ID], wanted[a.ID]) })
	for _, node := range nodes[:min(n, len(nodes))] {
		p.Steps = append(p.Steps, model.ScaleStep{Node: node.ID, Name: node.Name})
		p.explain("%s is taken from standby", node.Name)
	}
}

// perHour returns how many nodes may be added in an hour. Nodes on standby cost nothing more.
func perHour(s *model.Autoscale) int {
	if s.Buys() {
		return cmp.Or(s.MaxPerHour, s.Max)
	}
	return cmp.Or(s.MaxPerHour, 1<<30)
}

// askedInHour counts the nodes that were asked for within the last hour, whatever came of it.
func askedInHour(v *fsm.View, now model.Time) (n int) {
	for e := range v.ScaleEvents() {
		if e.CountsForHour(now) {
			n += len(e.Steps)
		}
	}
	return n
}

// affordable returns how many of n machines may be bought beside those that exist.
func affordable(p *ScalePlan, v *fsm.View, s *model.Autoscale, n int) int {
	if missing := v.MissingMachines(); len(missing) > 0 {
		p.hinder("no machines are requested while earlier ones have not joined (%d): see rota autoscale resume", len(missing))
		return 0
	}
	machines := 0
	for node := range v.Nodes() {
		if node.Status != model.NodeLeft && !node.NoJobs && !s.Ignores(node) {
			machines++
		}
	}
	if n > s.Max-machines {
		p.hinder(`%d machines exist, %d of them out of use, and max is %d: "rota node remove" removes a machine that is gone`, machines, machines-p.Nodes, s.Max)
	}
	return max(min(n, s.Max-machines), 0)
}

// PlanRemovals makes the steps of shrinking by n, as far as that is safe: workers before servers, servers without a
// vote before those with one, and then the nodes that hold least.
func (l *Scaler) PlanRemovals(p *ScalePlan, v *fsm.View, s *model.Autoscale, n int) {
	// Above max no cooldown holds: the same node would be drained again at once.
	if last := lastScaling(v); last != nil && last.Kind == model.ScaleDown && last.EndedAt.Add(s.DownCooldown) > p.At &&
		slices.ContainsFunc(last.Steps, func(s model.ScaleStep) bool { return s.State == model.ScaleFailed }) {
		p.hinder("a node of the last change was not removed, and the next try is at %s", last.EndedAt.Add(s.DownCooldown).Seconds())
		return
	}
	needs, nodes, held := l.needs(v, s, map[string]bool{}), slices.Collect(l.eachInUse(v)), map[string]int{}
	needs.inUse = slices.Values(slices.Clone(nodes)) // the sorted order would begin every search with the nodes that are gone
	nodes = slices.DeleteFunc(nodes, s.Ignores)
	for h := range v.Held() {
		held[h.Current.Node] += h.Weight
	}
	hasWorkspace := map[string]bool{} // a run fails if it outlasts the drain of its workspace's node
	for _, node := range nodes {
		for run := range v.WorkspaceRuns(node.ID) {
			hasWorkspace[node.ID] = hasWorkspace[node.ID] || run.IsActive()
		}
	}
	slices.SortFunc(nodes, func(a, b *model.Node) int {
		return cmp.Or(compareBools(b.Worker, a.Worker), compareBools(needs.voters[a.ID], needs.voters[b.ID]), compareBools(hasWorkspace[a.ID], hasWorkspace[b.ID]),
			cmp.Compare(held[a.ID], held[b.ID]), strings.Compare(a.ID, b.ID))
	})
	for _, node := range nodes {
		if len(p.Steps) == n {
			return
		}
		if why := needs.whyKeep(node); why != "" {
			p.explain("%s stays: %s", node.Name, why)
			continue
		}
		needs.gone[node.ID] = true
		p.Steps = append(p.Steps, model.ScaleStep{Node: node.ID, Name: node.Name})
		p.explain("%s holds %d: it is drained for up to %s, then handed to the provider %s", node.Name, held[node.ID], s.DrainFor, s.Provider)
	}
	if len(p.Steps) < n {
		p.hinder("no other node can be spared")
	}
}

// compareBools puts false first.
func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// nodeNeeds is what the cluster needs its nodes for, beside their capacity.
type nodeNeeds struct {
	leader string
	inUse  iter.Seq[*model.Node]
	// voters has all that vote, live those of them that are in touch. Both are empty where nodes that are given up go on voting.
	voters, live map[string]bool
	// gone are the nodes that count as given up.
	gone map[string]bool
}

func (l *Scaler) needs(v *fsm.View, s *model.Autoscale, gone map[string]bool) *nodeNeeds {
	needs := &nodeNeeds{leader: l.Self, inUse: l.eachInUse(v), live: map[string]bool{}, gone: gone}
	if l.Voters != nil && s.Buys() {
		needs.voters = l.Voters()
	}
	for id := range needs.voters {
		needs.live[id] = l.Health(id) == model.HealthOK
	}
	return needs
}

// whyKeep returns why a node may not be given up; "" if it may.
func (needs *nodeNeeds) whyKeep(n *model.Node) string {
	sameRegion := func(other *model.Node) bool { return other.Region == n.Region }
	others, leaving := 0, false
	for id := range needs.voters {
		if leaving = leaving || needs.gone[id]; needs.live[id] && id != n.ID {
			others++
		}
	}
	switch {
	case n.ID == needs.leader:
		return "it leads"
	case n.Region != "" && !needs.anotherStays(n, sameRegion):
		return "it is the last node of region " + n.Region
	case needs.voters[n.ID] && leaving:
		return "it votes, and another voter is given up"
	case needs.voters[n.ID] && others <= len(needs.voters)/2:
		return fmt.Sprintf("the quorum needs its vote: %d others of %d voters are reachable", others, len(needs.voters))
	}
	return needs.whyKeepForNamespaces(n)
}

// whyKeepForNamespaces keeps the last node that accepts a namespace, whose jobs could otherwise run nowhere.
func (needs *nodeNeeds) whyKeepForNamespaces(n *model.Node) string {
	namespaces := []string{model.AllNamespaces}
	if n.Enrollment != nil {
		namespaces = n.Enrollment.Namespaces
	}
	for _, namespace := range namespaces {
		switch {
		case needs.anotherStays(n, func(other *model.Node) bool { return other.Accepts(namespace) }):
		case namespace != model.AllNamespaces:
			return "it is the last node that accepts namespace " + namespace
		case n.Worker || needs.anotherStays(n, func(other *model.Node) bool { return other.Worker }):
			return "it is the last node that accepts all namespaces"
		}
	}
	return ""
}

// anotherStays reports whether a matching node other than n stays in use.
func (needs *nodeNeeds) anotherStays(n *model.Node, matches func(*model.Node) bool) bool {
	for other := range needs.inUse {
		if other.ID != n.ID && !needs.gone[other.ID] && matches(other) {
			return true
		}
	}
	return false
}
