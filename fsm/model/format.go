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
	Format = 8
)

// Names of whole formats, for tests and outside callers. To gate a behavior, use a [Feature].
const (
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
var lastOpcodes = [...]Opcode{OpRetryRun, 27, 49, 79, 99, 119, 139, 239}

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

// specFeatures lists the parts of a job that need a feature. Newer features come first, which saves work in
// [JobSpec.Format] but does not affect its result.
var specFeatures = []struct {
	feature Feature
	usedBy  func(*JobSpec) bool
}{
	{FeatureWaitForNode, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.WaitsForNode) }},
	{FeaturePlacementStrategies, (*JobSpec).hasStrategy},
	{FeatureAfterRules, func(s *JobSpec) bool { return s.AfterWhen != "" || s.AfterTimezone != "" }},
	{FeatureCallbacks, func(s *JobSpec) bool { return slices.ContainsFunc(s.Notify, Notify.isCallback) }},
	{FeatureContainers, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.isContainer) }},
	{FeatureShardOptions, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.usesNewerShards) }},
	{FeatureTriggers, func(s *JobSpec) bool { return len(s.Triggers) > 0 }},
	{FeaturePausedInSpec, func(s *JobSpec) bool { return s.Paused }},
	{FeatureHomeDirectory, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.DirInHome) }},
	{FeatureExtendedSchedules, func(s *JobSpec) bool { return slices.ContainsFunc(s.Schedules, Schedule.isExtended) }},
	{FeatureReceivers, func(s *JobSpec) bool { return len(s.Receivers) > 0 }},
	{FeatureLateAfter, func(s *JobSpec) bool { return s.LateAfter != 0 }},
	{FeatureOutcomeRetention, func(s *JobSpec) bool { return s.History.Outcomes != 0 }},
	{FeatureRunOverlap, func(s *JobSpec) bool { return s.RunOverlap != "" }},
	{FeatureUnicodeNames, (*JobSpec).hasWideNames},
	{FeatureConfinedTasks, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.isConfined) }},
	{FeatureSecrets, func(s *JobSpec) bool { return len(s.Secrets()) > 0 }},
	{FeatureNotifications, func(s *JobSpec) bool { return len(s.Notify) > 0 }},
	{FeatureExpectedDuration, func(s *JobSpec) bool { return s.ExpectedDuration > 0 }},
	{FeaturePriority, func(s *JobSpec) bool { return s.Priority != nil }},
	{FeaturePlacementRules, (*JobSpec).places},
}

// Format returns the log format that the spec belongs to: a program that knows only
// older ones would leave out a part of it, and so differ from the others.
func (s *JobSpec) Format() int {
	format := BaseFormat
	for _, part := range specFeatures {
		if !part.feature.InFormat(format) && part.usedBy(s) {
			format = part.feature.Format()
		}
	}
	return format
}

// CheckSpec refuses a job that the cluster may not write yet.
func (s *Settings) CheckSpec(spec *JobSpec) error {
	if need := spec.Format(); need > s.Format {
		return fmt.Errorf("job %s: %w: it needs log format %d, the cluster writes %d", spec.Key(), ErrFormat, need, s.Format)
	}
	return nil
}

// CheckFormat refuses a command that the cluster may not write yet. Pass only the opcode that is being proposed or
// applied; for anything else use [Settings.CheckFeature].
func (s *Settings) CheckFormat(op Opcode) error { return s.requireFormat(FormatOf(op)) }
