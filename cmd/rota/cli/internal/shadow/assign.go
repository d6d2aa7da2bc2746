package shadow

import (
	"cmp"
	"slices"
	"strings"
)

// group is the jobs that a log cannot distinguish, such as two lines of a crontab that differ in their times.
type group struct {
	target
	subjects []*subject
	// starts are by their kind and machine.
	starts map[source][]start
}

type source struct {
	machine *machine
	kind    kind
}

// longCommand is the length from which syslog may have cut a command of busybox.
const longCommand = 150

// owners finds the group of a command among those of one machine.
type owners struct {
	all                              []*group
	byCommand, byUnit, byDescription map[string][]*group
}

// ownersOn puts the groups that name the machine before those that run anywhere.
func ownersOn(m *machine, groups []*group) *owners {
	o := &owners{byCommand: map[string][]*group{}, byUnit: map[string][]*group{}, byDescription: map[string][]*group{}}
	for _, g := range groups {
		if g.runsOn(m) {
			o.all = append(o.all, g)
		}
	}
	slices.SortStableFunc(o.all, func(a, b *group) int {
		return cmp.Or(len(b.node)-len(a.node), len(b.user)-len(a.user))
	})
	for _, g := range o.all {
		o.byCommand[g.command] = append(o.byCommand[g.command], g)
		o.byUnit[g.unit] = append(o.byUnit[g.unit], g)
		o.byDescription[g.description] = append(o.byDescription[g.description], g)
	}
	return o
}

func (g *group) runsOn(m *machine) bool {
	return g.node == "" && m.name != XXLJob || sameHost(g.node, m.name)
}

func (g *group) runsAs(user string) bool { return g.user == "" || g.user == user }

// of returns nil if no group has the command, or if a part of a command fits several.
func (o *owners) of(c command, m *machine) *group {
	if c.kind == unitStarting || c.kind == unitStarted {
		return o.ofUnit(c, m)
	}
	for _, g := range o.byCommand[c.text] {
		if g.unit == "" && g.runsAs(c.user) {
			return g
		}
	}
	if c.kind == cronStart || c.kind == xxlTrigger {
		return nil
	}
	var found *group
	for _, g := range o.all {
		rest, begins := strings.CutPrefix(g.command, c.text)
		cut := c.kind == cronCut || len(c.text) >= longCommand || strings.HasPrefix(strings.TrimLeft(rest, " "), "#")
		if begins && cut && g.unit == "" && g.runsAs(c.user) {
			if found != nil {
				return nil
			}
			found = g
		}
	}
	return found
}

// ofUnit goes by the description where the log has no name, or the service is not named like its timer.
func (o *owners) ofUnit(c command, m *machine) *group {
	if named := o.byUnit[c.unit]; c.unit != "" && len(named) > 0 {
		return named[0]
	}
	if described := o.byDescription[c.text]; c.text != "" && len(described) == 1 {
		if c.unit == "" || m.starts[command{kind: c.kind, text: c.text, unit: described[0].unit}] == nil {
			return described[0]
		}
	}
	return nil
}

// times returns the starts of the group in their order.
func (g *group) times() (all []int64) {
	byMachine := map[string][]start{}
	for from, starts := range g.starts {
		if from.kind != unitStarted || g.starts[source{from.machine, unitStarting}] == nil {
			short, _, _ := strings.Cut(from.machine.name, ".")
			byMachine[short] = append(byMachine[short], starts...)
		}
	}
	for _, starts := range byMachine {
		all = append(all, distinct(starts)...)
	}
	slices.Sort(all)
	return all
}

// distinct returns the times of starts in their order, and once for a start that several files have.
func distinct(starts []start) (times []int64) {
	slices.SortFunc(starts, func(a, b start) int { return cmp.Or(cmp.Compare(a.process, b.process), cmp.Compare(a.at, b.at)) })
	for i, s := range starts {
		if i == 0 || s.process != starts[i-1].process || s.at > starts[i-1].at+1 { // syslog and journal stamp a line each
			times = append(times, s.at)
		}
	}
	slices.Sort(times)
	return times
}
