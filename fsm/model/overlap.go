package model

import (
	"cmp"
	"slices"
)

// Names of the overlap policies.
const (
	OverlapAllow   = "allow"
	OverlapForbid  = "forbid"
	OverlapQueue   = "queue"
	OverlapReplace = "replace"
)

// OverlapPolicy is what a run does about earlier runs of its job that are active. A new
// policy that is made of these properties is a row of the table below.
type OverlapPolicy struct {
	Name string
	// Exclusive: it waits until they have ended.
	Exclusive bool
	// Skips: if one is active when its time comes, it does not run; one that a person
	// starts is refused.
	Skips bool
	// Replaces: it ends them first.
	Replaces bool
}

var overlapPolicies = [...]OverlapPolicy{
	{Name: OverlapAllow},
	{Name: OverlapForbid, Exclusive: true, Skips: true},
	{Name: OverlapQueue, Exclusive: true},
	{Name: OverlapReplace, Exclusive: true, Replaces: true},
}

// OverlapPolicies returns the names of all policies.
func OverlapPolicies() []string {
	names := make([]string, len(overlapPolicies))
	for i := range overlapPolicies {
		names[i] = overlapPolicies[i].Name
	}
	return names
}

// OverlapPolicyOf returns the policy of that name. One that is unknown is exclusive.
func OverlapPolicyOf(name string) *OverlapPolicy {
	for i := range overlapPolicies {
		if overlapPolicies[i].Name == name {
			return &overlapPolicies[i]
		}
	}
	return &OverlapPolicy{Name: name, Exclusive: true}
}

// OverlapPolicy returns the policy that the run follows.
func (r *Run) OverlapPolicy() *OverlapPolicy { return OverlapPolicyOf(r.Overlap) }

// OverlapPolicy returns the schedule's own policy, forbid if it has none; see OverlapOf.
func (s *Schedule) OverlapPolicy() string { return cmp.Or(s.Overlap, OverlapForbid) }

// OverlapOf returns the overlap policy of one of the job's schedules, which may be that of
// the job.
func (s *JobSpec) OverlapOf(sched *Schedule) string {
	if sched.Overlap == "" && s.RunOverlap != "" {
		return s.RunOverlap
	}
	return sched.OverlapPolicy()
}

// Overlap returns the policy of runs that no schedule starts: the job's own, or else the
// strictest of its schedules. A job without either allows any number of runs.
func (s *JobSpec) Overlap() string {
	if s.RunOverlap != "" {
		return s.RunOverlap
	}
	policy := OverlapAllow
	for i := range s.Schedules {
		if p := s.OverlapOf(&s.Schedules[i]); OverlapPolicyOf(p).Exclusive {
			policy = p
		}
	}
	return policy
}

// Exclusive reports whether the job, or one of its schedules, wants one run at a time.
func (s *JobSpec) Exclusive() bool {
	return OverlapPolicyOf(s.Overlap()).Exclusive ||
		slices.ContainsFunc(s.Schedules, func(sched Schedule) bool { return OverlapPolicyOf(s.OverlapOf(&sched)).Exclusive })
}
