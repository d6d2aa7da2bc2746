package model

import (
	"fmt"
	"maps"
	"slices"
)

// GainedUser returns a user that a task of this version runs as, and whose rights the author of the old version may
// have lacked. It reports false if there is none. An old version that is no longer kept is nil.
//
// An operator can only apply versions whose tasks run as the users of its token. A task that names no user, or root,
// shows that the old version's author could run anything.
func (s *JobSpec) GainedUser(old *JobSpec) (user string, gained bool) {
	had := map[string]bool{}
	for i := 0; old != nil && i < len(old.Tasks); i++ {
		if t := &old.Tasks[i]; t.DriverKind().Process {
			had[t.User] = true
		}
	}
	if had[""] || had["root"] || had["0"] {
		return "", false
	}
	for i := range s.Tasks {
		if t := &s.Tasks[i]; t.DriverKind().Process && !had[t.User] {
			return t.User, true
		}
	}
	return "", false
}

// CheckCarriedParams refuses the values that a run of the old version takes into this version, if they may come from an
// operator and an operator could not give them to this version. It applies whoever asks for the change, because an
// admin who updates or retries a run has not chosen its values. An old version that is no longer kept is nil.
func (s *JobSpec) CheckCarriedParams(old *JobSpec, run *Run, carried map[string]string) error {
	_, gained := s.GainedUser(old)
	untrusted, given := maps.Clone(carried), run.GivenParams()
	if !gained && old != nil {
		maps.DeleteFunc(untrusted, func(name, value string) bool {
			if _, ok := given[name]; ok {
				return !old.mayComeFromOperator(name, given)
			}
			p := old.Param(name) // a default that differs from this one is that of a still earlier version
			return p != nil && p.Default != nil && *p.Default == value || old.SchedulesSet(name, value)
		})
	}
	return s.checkCode(untrusted)
}

// mayComeFromOperator reports whether a parameter was given to a run, with a value that an operator may give.
func (s *JobSpec) mayComeFromOperator(name string, given map[string]string) bool {
	value, ok := given[name]
	return ok && s.checkCode(map[string]string{name: value}) == nil
}

// CheckDroppedParams refuses to continue a run with this version if it lacks a parameter whose value may live on in an
// output. No later check would see that value, so it must be harmless wherever the output is used.
func (s *JobSpec) CheckDroppedParams(old *JobSpec, run *Run) error {
	reads, given := ReadsOf(s), run.GivenParams()
	if !slices.ContainsFunc(slices.Concat(reads.Lines, reads.Lists), func(task string) bool { return old.Task(task) != nil }) {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if s.Param(name) == nil && !isPlainWord(given[name]) && old.mayComeFromOperator(name, given) {
			return fmt.Errorf("job %s no longer has the param %q, whose value may be in an output that a task reads", s.Key(), name)
		}
	}
	return nil
}
