package model

import (
	"fmt"
	"strconv"
	"strings"
)

// Limits of a job. They prevent one job from exhausting the cluster's memory or log.
const (
	MaxTasks       = 10_000
	MaxSchedules   = 64
	MaxArgs        = 1_000
	MaxSpecBytes   = 1 << 20
	MaxWeight      = 1_000_000
	MaxHistoryRuns = 10_000
	MaxOutputLimit = 1 << 30
	MaxCPU         = 4096
	// MinCPU is the smallest CPU limit that the kernel can enforce: one millisecond in each period of 100 ms.
	MinCPU    = 0.01
	MinMemory = 1 << 20
	MaxMemory = int64(1 << 50)
	MaxPids   = 4 << 20
	// MaxRetryAttempts is the maximum number of attempts of a shard.
	MaxRetryAttempts = 1000
	// MaxMisfireLimit is the maximum of misfire_limit.
	MaxMisfireLimit = 1000
	// MinStopAfter is the minimum of stop_after. It prevents normal gaps between leases from killing a process.
	MinStopAfter = Duration(5e9)
	MaxStopAfter = Duration(24 * 3600 * 1e9)
	// MaxDuration is the maximum of every duration in a job, so that adding one to a time cannot overflow Time.
	MaxDuration = Duration(10 * 365 * 24 * 3600 * 1e9)
)

// FieldError is one validation error. Path identifies the field in the syntax of the job file, such as `task "extract"
// depends_on`.
type FieldError struct {
	Path    string
	Message string
	// Summary is a title for the error, such as "Unknown dependency". It is empty for most errors.
	Summary string
	// Element is the position of the invalid element in a list, counted from 1. It is 0 for the whole field.
	Element int
}

func (e *FieldError) Error() string { return e.Path + ": " + e.Message }

// Unwrap returns ErrInvalid.
func (e *FieldError) Unwrap() error { return ErrInvalid }

// Validate checks a job before it is written to the log, and returns all errors in the order of the file. It does not
// check cron expressions or time zones.
func (s *JobSpec) Validate() []*FieldError { return s.ValidateWithin(MaxSpecBytes + 1) }

// ValidateWithin is Validate for a job whose encoding is known to take at most the given number of bytes. If that is
// within MaxSpecBytes, the job is not encoded again.
func (s *JobSpec) ValidateWithin(bytes int) []*FieldError {
	if bytes > MaxSpecBytes {
		bytes = SizeUpTo(s, MaxSpecBytes)
	}
	if bytes > MaxSpecBytes {
		return []*FieldError{JobTooLarge()} // the other checks would take time in proportion to the size
	}
	return s.validate(&validator{enters: true, parses: true, checkName: CheckName}, bytes)
}

// ValidateLogged checks a spec in a log entry, using the log's rule for names. A spec that a cluster has once accepted
// stays valid, regardless of later rules. If parses is true, URLs are parsed, as they were before log format 3.
func (s *JobSpec) ValidateLogged(parses bool, checkName func(string) error) []*FieldError {
	return s.validate(&validator{parses: parses, checkName: checkName}, encodedBytes(s))
}

// PackLogged combines Pack and [JobSpec.ValidateLogged], and encodes the spec only once.
func (p *PackedSpec) PackLogged(s *JobSpec, parses bool, checkName func(string) error) []*FieldError {
	p.Pack(s)
	return s.validate(&validator{parses: parses, checkName: checkName}, len(p.bytes))
}

// validate checks a spec whose encoding has so many bytes.
func (s *JobSpec) validate(v *validator, bytes int) []*FieldError {
	v.name("namespace", s.Namespace)
	v.name("name", s.Name)
	v.between("history runs", int64(s.History.Runs), 0, MaxHistoryRuns)
	v.duration("history age", s.History.Age)
	v.duration("history outcomes", s.History.Outcomes)
	if len(s.Schedules) > MaxSchedules {
		v.addTitled("Too many schedules", "schedule", 0, "at most %d schedule blocks, found %d", MaxSchedules, len(s.Schedules))
	}
	for i := range s.Schedules {
		v.schedule(indexed("schedule", i), &s.Schedules[i])
	}
	switch {
	case len(s.Tasks) == 0:
		v.addTitled("Wrong number of tasks", "task", 0, "a job needs at least one task block")
	case len(s.Tasks) > MaxTasks:
		v.addTitled("Wrong number of tasks", "task", 0, "at most %d tasks, found %d", MaxTasks, len(s.Tasks))
	default:
		v.tasks(s.Tasks)
		v.graph(s)
	}
	v.duration("timeout", s.Timeout)
	v.choice("overlap", s.RunOverlap)
	v.region(s)
	v.placing("", &s.Placing)
	if s.Priority != nil {
		v.between("priority", int64(*s.Priority), 0, MaxPriority)
	}
	v.params(s)
	v.scheduleParams(s)
	v.overlapBy(s)
	v.after(s)
	v.sharing(s)
	v.triggers(s)
	v.notify(s)
	v.subscriptions(s)
	if bytes > MaxSpecBytes {
		v.addTitled("Job too large", "job", 0, "its content takes %d bytes, at most %d are allowed", bytes, MaxSpecBytes)
	}
	return v.errs
}

func (v *validator) region(s *JobSpec) {
	if s.Region != "" {
		v.name("region", s.Region)
	}
	v.choice("region_policy", s.RegionPolicy)
	if s.RegionPolicy != "" && s.Region == "" {
		v.add("region_policy", "has no effect without a region")
	}
}

// indexed names one of several blocks that have no name of their own.
func indexed(block string, i int) string { return block + "[" + strconv.Itoa(i) + "]" }

type validator struct {
	errs []*FieldError
	// enters: rules count that are younger than the first release.
	enters bool
	// parses: texts are read by libraries (URLs, regular expressions). Two versions of
	// one may differ, so that Apply must not do it; logs of the first formats rest on it.
	parses bool
	// checkName is the rule of names.
	checkName func(string) error
}

// add copies the path, so that the paths of all fields without an error stay on the stack.
func (v *validator) add(path, format string, args ...any) {
	v.errs = append(v.errs, &FieldError{Path: strings.Clone(path), Message: fmt.Sprintf(format, args...)})
}

// addTitled is add for an error with a Summary and an Element.
func (v *validator) addTitled(summary, path string, element int, format string, args ...any) {
	v.errs = append(v.errs, &FieldError{Path: strings.Clone(path), Message: fmt.Sprintf(format, args...), Summary: summary, Element: element})
}

func (v *validator) name(path, s string) {
	if err := v.checkName(s); err != nil {
		v.add(path, "%s", ProblemOf(err))
	}
}

func (v *validator) between(path string, n, low, high int64) {
	if n < low || n > high {
		v.add(path, "%d is outside %d to %d", n, low, high)
	}
}

func (v *validator) duration(path string, d Duration) {
	if d < 0 || d > MaxDuration {
		v.add(path, "%s is outside 0s to %s", d, MaxDuration)
	}
}

func (v *validator) schedule(path string, s *Schedule) {
	forms := 0
	for _, set := range []bool{s.Cron != "", s.Every != 0, len(s.At) > 0} {
		if set {
			forms++
		}
	}
	if forms != 1 {
		v.add(path, "set exactly one of cron, every and at; found %d", forms)
	}
	v.choice(path+" overlap", s.Overlap)
	v.choice(path+" misfire", s.Misfire)
	v.between(path+" misfire_limit", int64(s.MisfireLimit), 0, MaxMisfireLimit)
	v.duration(path+" every", s.Every)
	v.duration(path+" start_deadline", s.StartDeadline)
	v.duration(path+" jitter", s.Jitter)
	v.scheduleDays(path, s)
}
