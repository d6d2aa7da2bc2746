package model

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// ParamGroup identifies the runs of a job that do the same work, so that the success of one makes up for the failure of
// another. A job has several groups if it has overlap_by, or params in a schedule. The zero value stands for the job as
// a whole.
type ParamGroup struct {
	// ID is a digest of the values. It is "*" for the further groups of a job in which too many groups are failing.
	ID string `codec:"i" json:"id"`
	// Params holds the values that the runs of the group share. Secrets are masked, and long values are shortened.
	Params map[string]string `codec:"p,omitempty" json:"params,omitempty"`
}

// OtherGroups is the ID under which the failures of a job are counted together once it has MaxTroubledGroups. No run
// belongs to this group, so only a dismissal ends its failures.
const OtherGroups = "*"

// MaxTroubledGroups is the number of groups of one job whose failures are counted separately.
const MaxTroubledGroups = 2000

// maxGroupValue is the length from which a value of a group is shortened, in bytes.
const maxGroupValue = 64

// GroupValue returns the value of a parameter as a group stores it. Different values stay different.
func GroupValue(value string) string {
	if len(value) <= maxGroupValue {
		return value
	}
	return ClipWhole(value, maxGroupValue-16) + "..." + digestOf(value)[:12]
}

func newParamGroup(names []string, params map[string]string) ParamGroup {
	if len(names) == 0 {
		return ParamGroup{}
	}
	g := ParamGroup{Params: make(map[string]string, len(names))}
	var pairs []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		g.Params[name] = GroupValue(params[name])
		pairs = append(pairs, name, g.Params[name])
	}
	g.ID = digestOf(pairs)
	return g
}

// scheduledNames returns the names of the parameters that the job's schedules set, possibly with repetitions.
func (s *JobSpec) scheduledNames() (names []string) {
	for i := range s.Schedules {
		names = append(names, slices.Sorted(maps.Keys(s.Schedules[i].Params))...)
	}
	return names
}

// scheduledParams returns the parameters of a run that only one schedule has made due.
func (s *JobSpec) scheduledParams(schedule int) map[string]string {
	params, _ := s.ResolveLoggedParams(s.Schedules[schedule].Params) // they were validated with the job
	return params
}

// GroupOfRun returns the group of one of the job's runs. The values that schedules set distinguish a run only if a
// schedule will use them again. Otherwise a failed experiment could recover only by being repeated.
func (s *JobSpec) GroupOfRun(r *Run) ParamGroup {
	names := s.scheduledNames()
	if len(names) == 0 {
		return newParamGroup(s.OverlapBy, r.Params)
	}
	scheduled := r.ScheduledTime() != 0 && !r.ParamsGiven
	for i := 0; i < len(s.Schedules) && !scheduled; i++ {
		params := s.scheduledParams(i)
		scheduled = !slices.ContainsFunc(names, func(name string) bool { return r.Params[name] != params[name] })
	}
	if !scheduled {
		names = nil
	}
	return newParamGroup(append(names, s.OverlapBy...), r.Params)
}

// GroupOfSchedules returns the group of a run for a time at which the given schedules are due.
func (s *JobSpec) GroupOfSchedules(set ScheduleSet) ParamGroup {
	params, _ := s.ResolveLoggedParams(s.WithScheduleParams(nil, set)) // they were validated with the job
	return newParamGroup(append(s.scheduledNames(), s.OverlapBy...), params)
}

// GroupOfSchedule returns a group that includes the runs of one of the job's schedules. It leaves out the parameters of
// other schedules, which a run also gets when they are due together.
func (s *JobSpec) GroupOfSchedule(schedule int) ParamGroup {
	names := slices.Sorted(maps.Keys(s.Schedules[schedule].Params))
	if len(names) == 0 {
		names = s.scheduledNames()
	}
	names = append(names, s.OverlapBy...)
	if len(names) == 0 {
		return ParamGroup{}
	}
	return newParamGroup(names, s.scheduledParams(schedule))
}

// StartsByItself reports whether the job has a schedule, follows other jobs, or has a trigger other than a call.
func (s *JobSpec) StartsByItself() bool {
	return len(s.Schedules)+len(s.After) > 0 || slices.ContainsFunc(s.Triggers, func(t Trigger) bool { return t.Kind != TriggerCall })
}

// HasRegularRunsIn reports whether runs that are not side runs can belong to a group.
func (s *JobSpec) HasRegularRunsIn(g ParamGroup) bool {
	if !s.StartsByItself() {
		return true
	}
	for i := range s.Schedules {
		if g.Includes(s.scheduledParams(i)) {
			return true
		}
	}
	defaults, _ := s.ResolveLoggedParams(nil) // such a job has a default for each param
	return g.Includes(defaults)
}

// HasGroup reports whether the job still distinguishes the runs of a group, which may be that of an earlier version.
func (s *JobSpec) HasGroup(g ParamGroup) bool {
	for name, value := range g.Params { // order does not matter: all values must match
		if !slices.Contains(s.OverlapBy, name) && !s.schedulesUse(name, value) {
			return false
		}
	}
	return true
}

// schedulesUse reports whether some schedule sets a parameter, and the runs of some schedule get the given value for it.
func (s *JobSpec) schedulesUse(name, value string) bool {
	isSet, isUsed := false, false
	for i := range s.Schedules {
		own, ok := s.Schedules[i].Params[name]
		if p := s.Param(name); !ok && p != nil && p.Default != nil {
			own = *p.Default
		}
		isSet, isUsed = isSet || ok, isUsed || GroupValue(own) == value
	}
	return isSet && isUsed
}

// Includes reports whether a run with the given parameters does the work of the group.
func (g ParamGroup) Includes(params map[string]string) bool {
	for name, value := range g.Params { // order does not matter: all values must match
		if GroupValue(params[name]) != value {
			return false
		}
	}
	return g.ID != OtherGroups
}

// Matches reports whether the group has all of the given values, either whole or as the group stores them.
func (g ParamGroup) Matches(params map[string]string) bool {
	for name, value := range params { // order does not matter: all values must match
		if own, ok := g.Params[name]; !ok || own != GroupValue(value) {
			return false
		}
	}
	return true
}

// String describes the group, as in "customer=acme, mode=full". It is empty for the job as a whole. Apply must not use
// it, because the quoting depends on the version of Unicode.
func (g ParamGroup) String() string {
	if g.ID == OtherGroups {
		return "further params"
	}
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(g.Params)) {
		value := g.Params[name]
		if quoted := strconv.Quote(value); value == "" || quoted != `"`+value+`"` || strings.ContainsAny(value, " ,") {
			value = quoted
		}
		pairs = append(pairs, name+"="+value)
	}
	return strings.Join(pairs, ", ")
}
