package model

import (
	"bytes"
	"slices"
)

// An appliedDefault is a default that is written into a job when the job is applied. The scheduler and the nodes never
// see it as a default: for them an omitted value keeps the meaning that it has always had, so stored jobs do not change.
//
// Both functions get a job whose Tasks, Schedules and Triggers they may modify. They must copy anything else before they
// change it, such as a task's Shards, and must tolerate an invalid job.
type appliedDefault struct {
	// fill sets the value if the job omits it.
	fill func(*JobSpec)
	// spellOut sets a value with the meaning that the omission has in a stored job. After that, fill must do nothing.
	spellOut func(*JobSpec)
}

var appliedDefaults = []appliedDefault{
	pathDelayDefault,
	absentNodesDefault,
	triggerOverlapDefault,
	localDaysDefault,
	requiredChoices,
	{fillScripts, spellOutScripts},
}

// WithDefaults returns the job as it is stored when it is applied. The defaults of its file and of its namespace take
// precedence, and must have been filled in already.
func (s *JobSpec) WithDefaults() *JobSpec {
	filled := s.editableCopy()
	for _, d := range appliedDefaults {
		if d.fill != nil {
			d.fill(filled)
		}
	}
	return filled
}

// Explicit returns a stored job as clients see it. It has the values that the job relies on, and that it would no longer
// get by default if it were applied again. inheritsZone is as in [JobVersion].
func (s *JobSpec) Explicit(inheritsZone bool) *JobSpec {
	explicit := s.editableCopy()
	explicit.spellOutFollower(inheritsZone)
	for _, d := range appliedDefaults {
		d.spellOut(explicit)
	}
	return explicit
}

// ExplicitSpec returns [JobSpec.Explicit] for the version.
func (v *JobVersion) ExplicitSpec() *JobSpec { return v.Spec().Explicit(v.InheritsZone) }

func (s *JobSpec) editableCopy() *JobSpec {
	c := *s
	c.Tasks, c.Schedules, c.Triggers = slices.Clone(s.Tasks), slices.Clone(s.Schedules), slices.Clone(s.Triggers)
	return &c
}

// ResultsFrom reports whether a job as clients see it is what a job of a file becomes with the defaults of its namespace,
// which may be nil. It ignores secrets, because comparing them would let a caller test guesses.
func (s *JobSpec) ResultsFrom(written *JobSpec, namespace *NamespaceDefaults) bool {
	filled := *written
	if namespace != nil && namespace.Fill(&filled) != nil {
		return false
	}
	return s.Redacted().SameDefinition(filled.WithDefaults().Redacted())
}

// SameDefinition reports whether two jobs are equal, apart from omitted drivers and from what the cluster adds to
// schedules.
func (s *JobSpec) SameDefinition(other *JobSpec) bool {
	encode := func(spec *JobSpec) []byte {
		c := spec.WithDrivers()
		c.Schedules = slices.Clone(c.Schedules)
		for i := range c.Schedules {
			c.Schedules[i].Calendar, c.Schedules[i].Pins = nil, nil
		}
		return Marshal(c)
	}
	return len(s.Tasks) == len(other.Tasks) && bytes.Equal(encode(s), encode(other))
}
