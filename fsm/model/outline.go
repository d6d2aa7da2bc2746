package model

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"unique"
)

// Outline is the summary of a job that forecasts and health checks need for all jobs at once. It is derived from the spec and is not
// replicated. Its parts are interned, so equal parts share memory and are cheap to use as map keys.
type Outline struct {
	Schedules Timetable
	Needs     Needs
	Uses      Uses
	// Expected is the job's expected duration.
	Expected Duration
	// HasTimeout is true if the job has a timeout, or if all of its tasks have one.
	HasTimeout bool
	// MaySkip is true if [Schedule.MaySkip] is true for one of the schedules.
	MaySkip bool
	// UsesJobs is true if the job calls, waits for or notifies a job.
	UsesJobs bool
	// Paused is true if the job's file declares it as paused.
	Paused bool
	// ReadsLastSuccess is true if a task refers to run.last_success.
	ReadsLastSuccess bool
	// ReadsTaskLastSuccess is true if a task refers to run.task_last_success.
	ReadsTaskLastSuccess bool
	// MakesUpByNextRun is true if the job has make_up = "next_run".
	MakesUpByNextRun bool
	// PerNode is true if a task has a shard for each node.
	PerNode bool
	// Repeat is the delay of the repeat trigger, or 0.
	Repeat Duration
}

func outlineOf(s *JobSpec, encoded []byte) Outline {
	o := Outline{Expected: s.ExpectedDuration, HasTimeout: true, UsesJobs: len(s.Links()) > len(s.After), Paused: s.Paused, Repeat: s.RepeatDelay()}
	o.MakesUpByNextRun = s.MakeUp == MakeUpNextRun
	o.Needs, o.Uses = needsOf(s), usesOf(s, encoded)
	o.ReadsLastSuccess = bytes.Contains(encoded, []byte(LastSuccessReference)) && s.ReadsLastSuccess()
	o.ReadsTaskLastSuccess = bytes.Contains(encoded, []byte(TaskLastSuccessReference)) && s.ReadsTaskLastSuccess()
	for i := 0; i < len(s.Tasks) && !o.PerNode; i++ {
		o.PerNode = s.Tasks[i].Shards.ForEachNode()
	}
	for i := 0; i < len(s.Tasks) && s.Timeout == 0 && o.HasTimeout; i++ {
		o.HasTimeout = s.Tasks[i].Timeout != 0
	}
	if len(s.Schedules) > 0 {
		o.Schedules = timetableOf(s)
		o.MaySkip = slices.ContainsFunc(s.Schedules, Schedule.MaySkip)
	}
	return o
}

// Timetable holds the schedules of a job in encoded form. The zero value has no schedules.
type Timetable struct{ text unique.Handle[string] }

// fieldEnd is a byte that no text of a schedule has, and that no encoding of a list begins with.
const fieldEnd = "\xff"

func timetableOf(s *JobSpec) Timetable {
	// The usual schedule has a form that is ten times as fast to read: there may be as many as there are jobs.
	if one := &s.Schedules[0]; len(s.Schedules) == 1 && one.isPlain() {
		return Timetable{unique.Make(fieldEnd + one.Cron + fieldEnd + one.Timezone + fieldEnd + s.OverlapOf(one))}
	}
	list := slices.Clone(s.Schedules)
	for i := range list {
		list[i].Overlap, list[i].Misfire, list[i].MisfireLimit = s.OverlapOf(&list[i]), "", 0
	}
	return Timetable{unique.Make(string(Marshal(list)))}
}

// isPlain reports whether a schedule has nothing but an expression, a zone and policies.
func (s *Schedule) isPlain() bool {
	rest := *s
	rest.Cron, rest.Timezone, rest.Overlap, rest.Misfire, rest.MisfireLimit = "", "", "", "", 0
	return reflect.ValueOf(rest).IsZero()
}

// Decode returns the schedules, each with its effective overlap policy and without a misfire policy.
func (t Timetable) Decode() []Schedule {
	if t == (Timetable{}) {
		return nil
	}
	if rest, plain := strings.CutPrefix(t.text.Value(), fieldEnd); plain {
		expr, rest, _ := strings.Cut(rest, fieldEnd)
		zone, overlap, _ := strings.Cut(rest, fieldEnd)
		return []Schedule{{Cron: expr, Timezone: zone, Overlap: overlap}}
	}
	return decodeInterned[[]Schedule](t.text)
}

// Needs holds the requirements for starting a job's tasks, in encoded form. The zero value describes one task without
// requirements.
type Needs struct{ text unique.Handle[string] }

// JobNeeds is the decoded form of Needs.
type JobNeeds struct {
	// Region is set only if the job requires that region.
	Region      string       `codec:"r,omitempty"`
	Constraints []Constraint `codec:"c,omitempty"`
	// Tasks lists the gate's task first, followed by the tasks that have requirements beyond those of the job.
	Tasks []TaskNeeds `codec:"t"`
	// Graph is true if the job has more than one task.
	Graph bool `codec:"g,omitempty"`
	// Namespace and Format, the log format of the spec, decide which workers accept the job. They are not part of
	// [Needs], which many jobs share: the caller of Decode sets them.
	Namespace string `codec:"-"`
	Format    int    `codec:"-"`
}

// TaskNeeds holds the requirements of one attempt of a task.
type TaskNeeds struct {
	// Index is the task's position in the spec.
	Index       int          `codec:"i,omitempty"`
	Weight      int          `codec:"w"`
	Constraints []Constraint `codec:"c,omitempty"`
	Pools       []PoolUse    `codec:"p,omitempty"`
	// Driver is set if not every node has it, or if it only waits.
	Driver string `codec:"d,omitempty"`
}

// OnlyWaits reports whether the task takes no capacity, because it waits for another run or for a person.
func (t *TaskNeeds) OnlyWaits() bool { return (&Task{Driver: t.Driver}).OnlyWaits() }

func needsOf(s *JobSpec) Needs {
	n := JobNeeds{Constraints: s.Constraints, Graph: len(s.Tasks) > 1, Tasks: make([]TaskNeeds, 1)}
	if s.RegionPolicy == RegionRequire {
		n.Region = s.Region
	}
	plain := !n.Graph && n.Region == "" && len(n.Constraints) == 0
	// A gate that waits says nothing about the job's own constraints, so the other tasks are listed.
	gateWaits := n.Graph && slices.ContainsFunc(s.Tasks, func(t Task) bool { return len(t.DependsOn) == 0 && t.OnlyWaits() })
	for i := range s.Tasks {
		t := &s.Tasks[i]
		driver := ""
		if kind := t.DriverKind(); kind.Image || kind.ServersOnly || kind.WaitsFor != "" && !t.CallsPerNode() {
			driver = t.Driver
		}
		asks := t.Load() > DefaultWeight || driver != "" || len(t.Constraints)+len(t.Pools) > 0
		plain = plain && !asks
		if task := (TaskNeeds{i, t.Load(), t.Constraints, t.Pools, driver}); n.Tasks[0].Weight == 0 && len(t.DependsOn) == 0 {
			n.Tasks[0] = task
		} else if (asks || gateWaits) && !task.OnlyWaits() {
			n.Tasks = append(n.Tasks, task)
		}
	}
	if plain {
		return Needs{}
	}
	return Needs{unique.Make(string(Marshal(n)))}
}

// Decode returns the requirements, which include at least one task.
func (n Needs) Decode() JobNeeds {
	if n == (Needs{}) {
		return JobNeeds{Tasks: []TaskNeeds{{Weight: DefaultWeight}}}
	}
	return decodeInterned[JobNeeds](n.text)
}

// Uses holds the names of the objects that a job uses, in encoded form. The zero value has none.
type Uses struct{ text unique.Handle[string] }

// JobUses is the decoded form of Uses.
type JobUses struct {
	Secrets   []string `codec:"s,omitempty"`
	Apps      []string `codec:"a,omitempty"`
	Calendars []string `codec:"c,omitempty"`
	// Until is the latest not_after, if all of the job's schedules have one.
	Until Time `codec:"u,omitempty"`
}

func usesOf(s *JobSpec, encoded []byte) Uses {
	u, endless := JobUses{Apps: s.Apps()}, false
	if bytes.Contains(encoded, []byte(secretRoot)) { // both texts and the Reads of expressions have this prefix
		u.Secrets = s.Secrets()
	}
	for i := range s.Schedules {
		if name := s.Schedules[i].CalendarName(); name != "" {
			u.Calendars = append(u.Calendars, name)
		}
		u.Until, endless = max(u.Until, s.Schedules[i].NotAfter), endless || s.Schedules[i].NotAfter == 0
	}
	if endless {
		u.Until = 0
	}
	if len(u.Secrets)+len(u.Apps)+len(u.Calendars) == 0 && u.Until == 0 {
		return Uses{}
	}
	return Uses{unique.Make(string(Marshal(u)))}
}

// Decode returns the names.
func (u Uses) Decode() JobUses {
	if u == (Uses{}) {
		return JobUses{}
	}
	return decodeInterned[JobUses](u.text)
}

func decodeInterned[T any](text unique.Handle[string]) (v T) {
	if err := Unmarshal([]byte(text.Value()), &v); err != nil {
		panic("fsm: an outline that this process encoded: " + err.Error())
	}
	return v
}
