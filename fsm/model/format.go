package model

import (
	"fmt"
	"slices"
)

// A log format is a set of commands that a program must know to apply a log.
// Each release that adds commands adds a format; which one a cluster may write is
// replicated ([Settings]) and raised by the leader once every member knows it.
const (
	// BaseFormat is what a new cluster writes until its leader has heard of
	// every member.
	BaseFormat = 1
	// Format is the newest format that this program knows.
	Format = 7
	// LedgerFormat brings causes, results and sums of outcomes, and the history of deleted jobs.
	LedgerFormat = 4
	// AlertFormat brings receivers with their alerts.
	AlertFormat = 5
	// ImportFormat brings what jobs of other schedulers need: more schedules, calendars, triggers, defaults, shadow mode.
	ImportFormat = 6
	// FleetFormat brings faulty nodes, bounds of scaling, containers, and more ways to cut tasks and to wait for others.
	FleetFormat = 7
)

// lastOpcodes holds the newest opcode of each format, from BaseFormat on.
var lastOpcodes = [...]Opcode{OpRetryRun, 27, 49, 79, 99, 119, 139}

// FormatOf returns the log format that a command belongs to. An opcode that this
// program does not know belongs to the format after its newest one.
func FormatOf(op Opcode) int {
	for i, last := range lastOpcodes {
		if op <= last {
			return BaseFormat + i
		}
	}
	return Format + 1
}

// Format returns the log format that the spec belongs to: a program that knows only
// older ones would leave out a part of it, and so differ from the others.
func (s *JobSpec) Format() int {
	if s.needsFleetFormat() {
		return FleetFormat
	}
	if len(s.Triggers) > 0 || s.Paused || slices.ContainsFunc(s.Tasks, Task.DirInHome) {
		return ImportFormat
	}
	if slices.ContainsFunc(s.Schedules, func(s Schedule) bool { return s.format() == ImportFormat }) {
		return ImportFormat
	}
	if len(s.Receivers) > 0 || s.LateAfter != 0 {
		return AlertFormat
	}
	if s.History.Outcomes != 0 {
		return LedgerFormat
	}
	if s.RunOverlap != "" || s.hasWideNames() || slices.ContainsFunc(s.Tasks, Task.isConfined) || len(s.Secrets()) > 0 {
		return FormatOf(OpCutTasks)
	}
	if len(s.Notify) > 0 || s.ExpectedDuration > 0 {
		return FormatOf(OpRecordDeliveries)
	}
	if s.Priority != nil || s.places() {
		return FormatOf(OpApplyFile)
	}
	return BaseFormat
}

func (s *JobSpec) needsFleetFormat() bool {
	return s.hasStrategy() || s.AfterWhen != "" || s.AfterTimezone != "" || slices.ContainsFunc(s.Notify, Notify.isCallback) ||
		slices.ContainsFunc(s.Tasks, Task.isContainer) || slices.ContainsFunc(s.Tasks, Task.usesNewerShards)
}

// CheckSpec refuses a job that the cluster may not write yet.
func (s *Settings) CheckSpec(spec *JobSpec) error {
	if need := spec.Format(); need > s.Format {
		return fmt.Errorf("job %s: %w: it needs log format %d, the cluster writes %d", spec.Key(), ErrFormat, need, s.Format)
	}
	return nil
}

// CheckFormat refuses a command that the cluster may not write yet.
func (s *Settings) CheckFormat(op Opcode) error {
	if need := FormatOf(op); need > s.Format {
		return fmt.Errorf("%w: it needs log format %d, the cluster writes %d", ErrFormat, need, s.Format)
	}
	return nil
}
