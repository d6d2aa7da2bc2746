package model

import (
	"cmp"
	"slices"
	"strings"
)

// Constraint is a rule that a node must satisfy to run a job or a task.
type Constraint struct {
	// Attribute is the attribute of the node to compare: region, zone, name, os, arch, version or label.KEY. An
	// attribute that a node does not have is an empty string.
	Attribute string `codec:"a" json:"attribute"`
	// Operator is the comparison: = (the default), !=, in, regexp or version.
	Operator string `codec:"o,omitempty" json:"operator,omitempty"`
	// Value is the string to compare with, the regular expression, or the version condition. It is not used with the
	// operator in.
	Value string `codec:"v,omitempty" json:"value,omitempty"`
	// Values lists the accepted values for the operator in.
	Values []string `codec:"vs,omitempty" json:"values,omitempty"`
}

// Operators of a constraint.
const (
	OpEqual    = "="
	OpNotEqual = "!="
	OpIn       = "in"
	// OpRegexp matches if the RE2 expression matches any part of the attribute.
	OpRegexp = "regexp"
	// OpVersion matches if the attribute is a version that meets a condition such as ">= 1.2, < 2".
	OpVersion = "version"
)

// Test returns the operator, which defaults to "=".
func (c *Constraint) Test() string { return cmp.Or(c.Operator, OpEqual) }

// String formats the constraint for display, such as `label.disk = ssd`.
func (c *Constraint) String() string {
	value := c.Value
	if c.Test() == OpIn {
		value = strings.Join(c.Values, ", ")
	}
	return c.Attribute + " " + c.Test() + " " + value
}

// PinnedNode returns the name of the only node that the constraints of a job and one of its tasks allow, or "" if they
// do not name a single node.
func (s *JobSpec) PinnedNode(t *Task) string {
	for _, c := range slices.Concat(s.Constraints, t.Constraints) {
		switch {
		case c.Attribute != "name":
		case c.Test() == OpEqual:
			return c.Value
		case c.Test() == OpIn && len(c.Values) == 1:
			return c.Values[0]
		}
	}
	return ""
}

// FollowsCall reports whether a task runs on the node for which its run was called, unless it names another node.
func (t *Task) FollowsCall() bool {
	return t.Handler == nil && !t.Shards.ForEachNode() && !t.OnlyWaits()
}

// NodeOfCalledStep returns the name of the node on which a task runs if its job is called for another node, or "" if it
// names none. A workspace moves only with the whole job, because one task must not take the others along.
func (s *JobSpec) NodeOfCalledStep(t *Task) string {
	if s.UsesWorkspace(t) {
		return s.PinnedNode(&Task{})
	}
	return s.PinnedNode(t)
}

// Affinity is a placement preference. Nodes that match are preferred, or avoided if the weight is negative.
type Affinity struct {
	Constraint
	// Weight is the number of points that a matching node adds to its placement score, from -100 to 100. Defaults to 50.
	Weight int `codec:"w,omitempty" json:"weight,omitempty"`
}

// Points returns the weight.
func (a *Affinity) Points() int { return cmp.Or(a.Weight, DefaultPreference) }

// Spread is a preference for distributing the attempts of a task evenly over the values of a node attribute.
type Spread struct {
	// Attribute is the attribute of the nodes, such as zone or label.rack.
	Attribute string `codec:"a" json:"attribute"`
	// Weight is the importance of the preference in points of the placement score, from 1 to 100. Defaults to 50.
	Weight int `codec:"w,omitempty" json:"weight,omitempty"`
}

// Points returns the weight.
func (s *Spread) Points() int { return cmp.Or(s.Weight, DefaultPreference) }

// Placing holds the placement rules of a job or a task. The rules of a job also apply to each of its tasks.
type Placing struct {
	// Constraints lists the rules that a node must satisfy. The rules of a job also apply to each of its tasks.
	Constraints []Constraint `codec:"co,omitempty" json:"constraints,omitempty"`
	// Affinities lists preferences for or against certain nodes.
	Affinities []Affinity `codec:"ay,omitempty" json:"affinities,omitempty"`
	// Spreads lists the node attributes over which attempts are distributed evenly.
	Spreads []Spread `codec:"sp,omitempty" json:"spreads,omitempty"`
	// Strategy is the placement strategy: weight (the default), or least_loaded, which also considers the measured load.
	// A task's strategy overrides its job's.
	Strategy string `codec:"pm,omitempty" json:"placement,omitempty"`
}

func (p *Placing) empty() bool { return len(p.Constraints)+len(p.Affinities)+len(p.Spreads) == 0 }

// places reports whether the job asks anything of the nodes or pools that it gets.
func (s *JobSpec) places() bool {
	return !s.empty() || slices.ContainsFunc(s.Tasks, func(t Task) bool {
		return !t.empty() || t.MaxPerNode > 0 || len(t.Pools) > 0
	})
}

// Limits of the placement rules of a job or a task.
const (
	MaxPlacingRules    = 32
	MaxConstraintValue = 256
	MaxConstraintList  = 100
	MaxPreference      = 100
	DefaultPreference  = 50
	MaxPerNodeLimit    = MaxShards
)

// LabelPrefix is the prefix of the attributes that refer to a node's labels.
const LabelPrefix = "label."

// NodeAttributes lists the attributes that every node has.
var NodeAttributes = []string{"region", "zone", "name", "os", "arch", "version"}

// Attribute returns the value of one of the node's attributes, or "" if the node does not have it.
func (n *Node) Attribute(name string) string {
	switch name {
	case "region":
		return n.Region
	case "zone":
		return n.Zone
	case "name":
		return n.Name
	case "os":
		return n.OS
	case "arch":
		return n.Arch
	case "version":
		return n.Version
	}
	label, _ := strings.CutPrefix(name, LabelPrefix)
	return n.Labels[label]
}

// placing checks what a job or a task asks of its nodes. What takes a compiler
// (regular expressions, versions) is checked where a job enters the cluster, not
// by Apply: another version of Go may read a pattern in another way.
func (v *validator) placing(prefix string, p *Placing) {
	v.choice(prefix+"placement", p.Strategy)
	v.between(prefix+"constraint", int64(len(p.Constraints)), 0, MaxPlacingRules)
	v.between(prefix+"affinity", int64(len(p.Affinities)), 0, MaxPlacingRules)
	v.between(prefix+"spread", int64(len(p.Spreads)), 0, MaxPlacingRules)
	for i := range p.Constraints {
		v.constraint(indexed(prefix+"constraint", i), &p.Constraints[i])
	}
	for i := range p.Affinities {
		a := &p.Affinities[i]
		v.constraint(indexed(prefix+"affinity", i), &a.Constraint)
		v.between(indexed(prefix+"affinity", i)+" weight", int64(a.Weight), -MaxPreference, MaxPreference)
	}
	for i := range p.Spreads {
		v.attribute(indexed(prefix+"spread", i), p.Spreads[i].Attribute)
		v.between(indexed(prefix+"spread", i)+" weight", int64(p.Spreads[i].Weight), 0, MaxPreference)
	}
}

func (v *validator) attribute(path, name string) {
	label, isLabel := strings.CutPrefix(name, LabelPrefix)
	if isLabel && label != "" && len(label) <= MaxNameLength || slices.Contains(NodeAttributes, name) {
		return
	}
	v.add(path+" attribute", "%q: use one of %s, or label.X", name, strings.Join(NodeAttributes, ", "))
}

func (v *validator) constraint(path string, c *Constraint) {
	v.attribute(path, c.Attribute)
	v.choice(path+" operator", c.Operator)
	v.between(path+" values", int64(len(c.Values)), 0, MaxConstraintList)
	switch {
	case c.Test() == OpIn && len(c.Values) == 0:
		v.add(path+" values", "the operator in needs a list: values = [\"a\", \"b\"]")
	case c.Test() == OpIn && c.Value != "":
		v.add(path+" value", "the operator in takes its list in values")
	case c.Test() != OpIn && len(c.Values) > 0:
		v.add(path+" values", "the operator %s takes one value: write value = \"...\"", c.Test())
	case c.Value == "" && (c.Test() == OpRegexp || c.Test() == OpVersion):
		v.add(path+" value", "the operator %s needs a value", c.Test())
	}
	if len(c.Value) > MaxConstraintValue || slices.ContainsFunc(c.Values, func(s string) bool { return len(s) > MaxConstraintValue }) {
		v.add(path+" value", "longer than %d bytes", MaxConstraintValue)
	}
}
