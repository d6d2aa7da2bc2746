package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// NodeSelection limits a run to some nodes. A selected node has one of the names, if any are given, and all of the labels.
type NodeSelection struct {
	// Names lists the names of the nodes, at most 100.
	Names []string `codec:"n,omitempty" json:"names,omitempty"`
	// Labels holds the labels that a node must have, at most 32.
	Labels map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
}

// RunSelection is the selection of nodes that a run was started with. The runs that it calls have the same one.
type RunSelection struct {
	NodeSelection
	// Elsewhere lists the supporting steps of a per_node task that none of the selected nodes can run, as JOB/TASK. They
	// are placed as in any other run.
	Elsewhere []string `codec:"e,omitempty" json:"elsewhere,omitempty"`
	// Unsuited holds, by StepName, the named nodes that did not suit a per_node task when the run was requested. They are for
	// other tasks. Every other named node must run that task.
	Unsuited map[string][]string `codec:"u,omitempty" json:"-"`
}

// Requires reports whether a node was named for a per_node task, which then cannot succeed without it. s may be nil.
func (s *RunSelection) Requires(job, task, node string) bool {
	return s != nil && slices.Contains(s.Names, node) && !slices.Contains(s.Unsuited[StepName(job, task)], node)
}

// Limits reports whether a task must run on the selected nodes. s may be nil.
func (s *RunSelection) Limits(job, task string) bool {
	return s != nil && !slices.Contains(s.Elsewhere, StepName(job, task))
}

// MaxStepsElsewhere is the maximum length of [RunSelection.Elsewhere], and of [RunSelection.Unsuited].
const MaxStepsElsewhere = 100

// StepName returns the name of a task in [RunSelection.Elsewhere].
func StepName(job, task string) string { return job + "/" + task }

// Chosen returns the names and labels that were requested, or nil if s is nil.
func (s *RunSelection) Chosen() *NodeSelection {
	if s == nil {
		return nil
	}
	return &s.NodeSelection
}

// IsEmpty reports whether the selection allows every node. s may be nil.
func (s *NodeSelection) IsEmpty() bool { return s == nil || len(s.Names)+len(s.Labels) == 0 }

// Equal reports whether two selections have the same names and labels. Either may be nil.
func (s *NodeSelection) Equal(other *NodeSelection) bool {
	if s == nil || other == nil {
		return s.IsEmpty() && other.IsEmpty()
	}
	return slices.Equal(s.Names, other.Names) && maps.Equal(s.Labels, other.Labels)
}

// Constraints returns the rules that a selected node satisfies.
func (s *NodeSelection) Constraints() (rules []Constraint) {
	if len(s.Names) > 0 {
		rules = append(rules, Constraint{Attribute: "name", Operator: OpIn, Values: s.Names})
	}
	for _, key := range slices.Sorted(maps.Keys(s.Labels)) {
		rules = append(rules, Constraint{Attribute: LabelPrefix + key, Value: s.Labels[key]})
	}
	return rules
}

// LabelPairs returns the labels as sorted KEY=VALUE pairs.
func (s *NodeSelection) LabelPairs() (pairs []string) {
	for _, key := range slices.Sorted(maps.Keys(s.Labels)) {
		pairs = append(pairs, key+"="+s.Labels[key])
	}
	return pairs
}

// String describes the selection, as in "web1, web2" or "nodes with role=web".
func (s *NodeSelection) String() string {
	names, labels := strings.Join(s.Names, ", "), strings.Join(s.LabelPairs(), ", ")
	switch {
	case labels == "":
		return names
	case names == "":
		return "nodes with " + labels
	}
	return names + " with " + labels
}

// Validate checks the size of a selection. The error is an ErrInvalid.
func (s *NodeSelection) Validate() error {
	switch {
	case len(s.Names) > MaxConstraintList:
		return fmt.Errorf("%w: %d nodes are named, and the limit is %d: select them by a label", ErrInvalid, len(s.Names), MaxConstraintList)
	case len(s.Labels) > MaxPlacingRules:
		return fmt.Errorf("%w: %d labels of nodes are given, and the limit is %d", ErrInvalid, len(s.Labels), MaxPlacingRules)
	case slices.ContainsFunc(s.Names, func(name string) bool { return name == "" || len(name) > MaxNameLength }):
		return fmt.Errorf("%w: the name of a node must have 1 to %d bytes", ErrInvalid, MaxNameLength)
	}
	for _, key := range slices.Sorted(maps.Keys(s.Labels)) {
		// An empty value would select all nodes that lack the label.
		if value := s.Labels[key]; key == "" || value == "" || len(key) > MaxNameLength || len(value) > MaxConstraintValue {
			return fmt.Errorf("%w: node label %q: the key must have 1 to %d bytes, and the value 1 to %d", ErrInvalid, Clip(key+"="+value, 64), MaxNameLength, MaxConstraintValue)
		}
	}
	return nil
}

// CoversNodesOf reports whether the run is for all nodes, or for the same selection as another run.
func (r *Run) CoversNodesOf(other *Run) bool {
	return r.Selection == nil || r.Selection.Equal(other.Selection.Chosen())
}
