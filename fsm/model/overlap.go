package model

import (
	"cmp"
	"slices"
	"strings"
)

// Names of the overlap policies.
const (
	OverlapAllow   = "allow"
	OverlapForbid  = "forbid"
	OverlapQueue   = "queue"
	OverlapReplace = "replace"
)

// OverlapPolicy determines how a run treats earlier runs of its job that are still active.
type OverlapPolicy struct {
	Name string
	// Exclusive is true if the run waits until the earlier runs have ended.
	Exclusive bool
	// Skips is true if the run is skipped when an earlier run is active at its scheduled time. A manual run is refused
	// instead.
	Skips bool
	// Replaces is true if the run stops the earlier runs first.
	Replaces bool
}

// To add a policy, add a row, a [Feature] with a row in specFeatures, and a translation in
// transport/api/glossary/zh.json. Handle a new property in [OverlapPolicy.Decide].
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

// OverlapPolicyOf returns the policy with the given name. An unknown policy is treated as exclusive.
func OverlapPolicyOf(name string) *OverlapPolicy {
	for i := range overlapPolicies {
		if overlapPolicies[i].Name == name {
			return &overlapPolicies[i]
		}
	}
	return &OverlapPolicy{Name: name, Exclusive: true}
}

// DueRun holds the facts that determine whether a run that is due may start.
type DueRun struct {
	// Late is true if its start deadline has passed.
	Late bool
	// Blocked is true if a run that it must not overlap is still active.
	Blocked bool
	// MayHaveStarted is true if an earlier attempt may have started it. Such a run is never missed or skipped.
	MayHaveStarted bool
}

// StartDecision is the result of [OverlapPolicy.Decide].
type StartDecision int

// Decisions about a run that is due.
const (
	DecisionStart StartDecision = iota
	DecisionMiss
	DecisionSkip
	// DecisionReplace means that the run waits while the leader stops the runs that block it.
	DecisionReplace
	DecisionWait
)

// Decide returns what happens to a run that is due. Nodes act on the result, and forecasts predict with it.
func (p *OverlapPolicy) Decide(run DueRun) StartDecision {
	switch {
	case run.Late && !run.MayHaveStarted:
		return DecisionMiss
	case !run.Blocked:
		return DecisionStart
	case p.Skips && !run.MayHaveStarted:
		return DecisionSkip
	case p.Replaces:
		return DecisionReplace
	}
	return DecisionWait
}

// OverlapPolicy returns the policy that the run follows.
func (r *Run) OverlapPolicy() *OverlapPolicy { return OverlapPolicyOf(r.Overlap) }

// OverlapPolicy returns the schedule's own policy, or forbid if it has none. See also OverlapOf.
func (s *Schedule) OverlapPolicy() string { return cmp.Or(s.Overlap, OverlapForbid) }

// OverlapOf returns the effective overlap policy of one of the job's schedules, which may be inherited from the job.
func (s *JobSpec) OverlapOf(sched *Schedule) string {
	if sched.Overlap == "" && s.RunOverlap != "" {
		return s.RunOverlap
	}
	return sched.OverlapPolicy()
}

// strictness orders the policies by how well they protect an active run: forbid, queue, replace, allow.
func (p *OverlapPolicy) strictness() int {
	switch {
	case !p.Exclusive:
		return 0
	case p.Replaces:
		return 1
	case !p.Skips:
		return 2
	}
	return 3
}

// Overlap returns the policy for runs that no schedule starts. That is the job's own policy, or otherwise the strictest
// policy of its schedules. A repeat trigger counts as forbid. A job with none of these allows any number of runs.
func (s *JobSpec) Overlap() string { return s.OverlapIn(Format) }

// OverlapIn is like Overlap for a log format. Without [FeatureStrictestOverlap], the last exclusive policy applies.
func (s *JobSpec) OverlapIn(format int) string {
	if s.RunOverlap != "" {
		return s.RunOverlap
	}
	if s.RepeatDelay() != 0 {
		return OverlapForbid
	}
	chosen := OverlapPolicyOf(OverlapAllow)
	for i := range s.Schedules {
		p := OverlapPolicyOf(s.OverlapOf(&s.Schedules[i]))
		if p.strictness() > chosen.strictness() || p.Exclusive && !FeatureStrictestOverlap.InFormat(format) {
			chosen = p
		}
	}
	return chosen.Name
}

// Exclusive reports whether the job or one of its schedules allows only one run at a time.
func (s *JobSpec) Exclusive() bool {
	return OverlapPolicyOf(s.Overlap()).Exclusive ||
		slices.ContainsFunc(s.Schedules, func(sched Schedule) bool { return OverlapPolicyOf(s.OverlapOf(&sched)).Exclusive })
}

// OverlapGroup identifies the runs of a job among which the overlap policy applies. It consists of the names in
// overlap_by, "=", and a digest of their values. It is empty for a job without overlap_by.
type OverlapGroup string

// OverlapGroupOf returns the group of a run with the given parameters.
func (s *JobSpec) OverlapGroupOf(params map[string]string) OverlapGroup {
	if len(s.OverlapBy) == 0 {
		return ""
	}
	names := slices.Sorted(slices.Values(s.OverlapBy))
	values := make([]string, len(names))
	for i, name := range names {
		values[i] = params[name]
	}
	return OverlapGroup(strings.Join(names, ",") + "=" + digestOf(values))
}

// ScheduledGroup returns the group of a run that has the parameters of some schedules.
func (s *JobSpec) ScheduledGroup(set ScheduleSet) OverlapGroup {
	if len(s.OverlapBy) == 0 {
		return ""
	}
	params, _ := s.ResolveLoggedParams(s.WithScheduleParams(nil, set)) // they were validated with the job
	return s.OverlapGroupOf(params)
}

// Names returns the part of the group that is the same for all runs of one version.
func (g OverlapGroup) Names() string {
	names, _, _ := strings.Cut(string(g), "=")
	return names
}

// Conflicts reports whether the overlap policy applies between runs of two groups. If overlap_by has changed between the
// runs, their values cannot be compared, and the policy applies.
func (g OverlapGroup) Conflicts(other OverlapGroup) bool {
	return g == other || g.Names() != other.Names()
}

func (v *validator) overlapBy(s *JobSpec) {
	if len(s.OverlapBy) > MaxParams {
		v.add("overlap_by", "at most %d names are allowed, found %d", MaxParams, len(s.OverlapBy))
		return
	}
	for i, name := range s.OverlapBy {
		if s.Param(name) == nil {
			v.unknownParam("overlap_by", i+1, s, name)
		} else if slices.Contains(s.OverlapBy[:i], name) {
			v.addTitled("", "overlap_by", i+1, "param %q is named twice: remove one of the two", name)
		}
	}
	if len(s.OverlapBy) > 0 && !s.Exclusive() {
		v.add("overlap_by", `it has no effect, because the job's runs may always overlap: set overlap to "forbid", "queue" or "replace"`)
	}
}
