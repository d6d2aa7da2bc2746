package model

import (
	"cmp"
	"slices"
)

// absentNodesDefault makes a per_node task fail if a node misses its work. The parts of a range or a list can move to
// other nodes instead.
var absentNodesDefault = appliedDefault{
	fill:     func(s *JobSpec) { s.defaultAbsentNodes(AbsentFail) },
	spellOut: func(s *JobSpec) { s.defaultAbsentNodes(AbsentSkip) },
}

func (s *JobSpec) defaultAbsentNodes(policy string) {
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if t.Shards.ForEachNode() && !t.Shards.Divides() && t.Shards.AbsentNodes == "" {
			t.Shards = new(*t.Shards)
			t.Shards.AbsentNodes = policy
		}
	}
}

// triggerOverlapDefault makes the triggered runs of a job run one after the other. Schedules do not inherit that, because
// the times of a slow job would pile up.
var triggerOverlapDefault = appliedDefault{
	fill: func(s *JobSpec) {
		if s.RunOverlap != "" || !s.queuesByDefault() {
			return
		}
		s.RunOverlap = OverlapQueue
		for i := range s.Schedules {
			s.Schedules[i].Overlap = s.Schedules[i].OverlapPolicy()
		}
	},
	spellOut: func(s *JobSpec) {
		if s.queuesByDefault() {
			s.RunOverlap = s.Overlap() // the policy that its triggered runs have without this default
		}
	},
}

// queuesByDefault reports whether the job's triggers need a queue. A call must not be lost or overtaken. Two runs must not
// load the same files, which several nodes may see, but a path trigger also waits under the policy of a schedule or a
// repeat trigger. A follower needs a queue so that its runs do not overwrite each other, unless it already waits for its earlier runs.
func (s *JobSpec) queuesByDefault() bool {
	watchesPath := slices.ContainsFunc(s.Triggers, func(t Trigger) bool { return t.Kind == TriggerPath })
	follows := len(s.After) > 0 && !slices.ContainsFunc(s.Tasks, s.waitsForOwnRun)
	return s.CallTrigger() != nil || (watchesPath || follows) && len(s.Schedules) == 0 && s.Overlap() == OverlapAllow
}

func (s *JobSpec) waitsForOwnRun(t Task) bool {
	return t.Other != nil && KeyIn(s.Namespace, t.Other.Job) == s.Key()
}

// FromEpoch is the value of [Schedule.From] for an interval that counts elapsed time from 1970 in UTC, whatever its time
// zone is. It is stored as an empty From; see [JobSpec.ForStorage].
const FromEpoch = "1970-01-01T00:00Z"

// localDaysDefault makes an interval of whole days begin at midnight in its time zone. It has the same dates as in UTC.
var localDaysDefault = appliedDefault{
	fill:     func(s *JobSpec) { s.defaultFrom(firstMidnight) },
	spellOut: func(s *JobSpec) { s.defaultFrom(func(Duration) string { return FromEpoch }) },
}

// firstMidnight returns the default of From. It is one interval after the first midnight of 1970, which is out of range
// east of UTC.
func firstMidnight(every Duration) string { return Time(every).Time().UTC().Format("2006-01-02T15:04") }

func (s *JobSpec) defaultFrom(from func(every Duration) string) {
	for i := range s.Schedules {
		sched := &s.Schedules[i]
		if sched.From == "" && sched.Every > 0 && sched.Every%Day == 0 && cmp.Or(sched.Timezone, s.Timezone, "UTC") != "UTC" {
			sched.From = from(sched.Every)
		}
	}
}

// ForStorage returns a job that has its defaults without the values that are stored as omissions.
func (s *JobSpec) ForStorage() *JobSpec {
	stored := s.editableCopy()
	for i := range stored.Schedules {
		stored.Schedules[i].From = stored.Schedules[i].WallClockFrom()
	}
	for i := range stored.Tasks {
		if t := &stored.Tasks[i]; t.ScriptReferences == ReferencesPasted {
			t.ScriptReferences = ""
		}
	}
	return stored
}

// WallClockFrom returns From, or "" if that is [FromEpoch].
func (s *Schedule) WallClockFrom() string {
	if s.From == FromEpoch && s.Every != 0 {
		return ""
	}
	return s.From
}
