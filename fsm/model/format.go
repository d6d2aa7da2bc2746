package model

import (
	"fmt"
	"slices"
	"strings"
)

// A log format is a set of commands that a program must know in order to apply a log. Each release that adds commands
// adds a format. The format that a cluster may write is stored in its [Settings], and the leader raises it once every
// member supports the newer format.
const (
	// BaseFormat is the format that a new cluster writes until its leader knows the versions of all members.
	BaseFormat = 1
	// Format is the newest format that this program knows.
	Format = 12
	// MinFormat is the oldest format in which this program works together with others. It still applies a log of any
	// older format, but raises the format before it writes anything else.
	MinFormat = 11
	// MinVersion is the release that introduced MinFormat.
	MinVersion = "0.6.0"
)

// BelowFloor reports whether the log format is older than [MinFormat]. That is also so on a node that has not replayed its
// log yet, and in a new cluster until its first leader has raised the format.
func (s *Settings) BelowFloor() bool { return s.Format < MinFormat }

// lastOpcodes holds the newest opcode of each format, from BaseFormat on.
var lastOpcodes = [...]Opcode{OpRetryRun, 27, 49, 79, 99, 119, 139, 239, 299, 399, 499, 599}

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

// specFeature is a part of a job that needs a feature.
type specFeature struct {
	feature Feature
	name    string // the part in the terms of a job file, for errors
	usedBy  func(*JobSpec) bool
}

// specFeatures lists the parts of a job that need a feature. Newer features come first, which saves work in
// [JobSpec.Format] but does not affect its result. A new attribute of a task needs no row here.
var specFeatures = withTaskAttributes([]specFeature{
	{FeaturePlannedRedo, "make_up", func(s *JobSpec) bool { return s.MakeUp != "" }},
	{FeatureGitEvents, "events in a trigger", func(s *JobSpec) bool { return s.CallTrigger() != nil && len(s.CallTrigger().Events) > 0 }},
	{FeatureSignedCalls, "secret in a trigger", func(s *JobSpec) bool { return s.CallSecret() != "" }},
	{FeatureSharedJobs, "shared_with, or a job of another namespace", (*JobSpec).crossesNamespaces},
	{FeatureScripts, "a shell with options, or a parameter or output in a script", func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.needsScriptsFeature) }},
	{FeatureSensitiveParams, "sensitive in a param", (*JobSpec).HasSensitiveParams},
	{FeatureApprovers, "approvers or exclude_starter", setsAttribute("approvers", "exclude_starter")},
	{FeatureSuccessOrSkipped, `run_if = "success_or_skipped"`, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.passesSkipped) }},
	{FeatureTaskLastSuccess, TaskLastSuccessReference, (*JobSpec).ReadsTaskLastSuccess},
	{FeatureArchive, "archive in the history block", func(s *JobSpec) bool { return s.History.Archive != nil }},
	{FeatureDeletedEvent, "the event deleted", func(s *JobSpec) bool { return s.namesEvent(EventDeleted) }},
	{FeatureScheduleParams, "params in a schedule", (*JobSpec).HasScheduleParams},
	{FeatureOverlapBy, "overlap_by", func(s *JobSpec) bool { return len(s.OverlapBy) > 0 }},
	{FeatureLastSuccess, LastSuccessReference, (*JobSpec).ReadsLastSuccess},
	{FeatureRepeat, `trigger "repeat"`, func(s *JobSpec) bool { return s.RepeatDelay() != 0 }},
	{FeatureMaxFailures, "max_failures", func(s *JobSpec) bool { return s.anyTask(func(t *Task) bool { return t.Shards.LimitsFailures() }) }},
	{FeatureShardedCalls, "shards in a task of the job driver", func(s *JobSpec) bool { return s.anyTask((*Task).CallsPerShard) }},
	{FeatureProblems, "the event problem", func(s *JobSpec) bool { return s.namesEvent(EventProblem) }},
	{FeatureAncestorsFirst, "the output of a task that is not in depends_on", (*JobSpec).needsAncestorsFirst},
	{FeatureOriginalTime, OriginalTimeReference, func(s *JobSpec) bool { return s.reads(OriginalTimeReference) }},
	{FeatureFreeText, "free_text", func(s *JobSpec) bool { return slices.ContainsFunc(s.Params, func(p Param) bool { return p.FreeText }) }},
	{FeatureExpectedBody, "expected_body", setsAttribute("expected_body")},
	{FeatureSensitiveTasks, "sensitive", (*JobSpec).HasSensitive},
	{FeatureResponseItems, "items_from with a task of the http driver", (*JobSpec).listsResponse},
	{FeatureURLEncoding, "query or urlencode", (*JobSpec).usesURLEncoding},
	{FeaturePipelines, "a pipeline feature (such as run.time, an expression, when, poll or workspace)", (*JobSpec).usesPipelines},
	{FeatureHandlers, "the xxl-job driver", func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.usesHandler) }},
	{FeatureOutputCopies, "copy_output", setsAttribute("copy_output")},
	{FeatureIdleTimeout, "idle_timeout", setsAttribute("idle_timeout", "on_idle")},
	{FeaturePinnedTimes, "times that are pinned after a change of its calendar", (*JobSpec).HasPins},
	{FeatureWaitForNode, `on_node_loss = "wait"`, func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.WaitsForNode) }},
	{FeaturePlacementStrategies, "strategy", (*JobSpec).hasStrategy},
	{FeatureAfterRules, "after_when or after_timezone", func(s *JobSpec) bool { return s.AfterWhen != "" || s.AfterTimezone != "" }},
	{FeatureCallbacks, "a notify block that is in a task or starts a job", func(s *JobSpec) bool { return slices.ContainsFunc(s.Notify, Notify.isCallback) }},
	{FeatureContainers, "a container", func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.isContainer) }},
	{FeatureShardOptions, `a newer shard option (such as absent_nodes, named items or on_node_loss = "skip")`, func(s *JobSpec) bool { return s.anyTask((*Task).usesNewerShards) }},
	{FeatureTriggers, "a trigger block", func(s *JobSpec) bool { return len(s.Triggers) > 0 }},
	{FeatureRunIfStopped, "run_if_stopped", setsAttribute("run_if_stopped")},
	{FeaturePausedInSpec, "paused", func(s *JobSpec) bool { return s.Paused }},
	{FeatureHomeDirectory, "a working directory that starts with ~", func(s *JobSpec) bool { return slices.ContainsFunc(s.Tasks, Task.DirInHome) }},
	{FeatureExtendedSchedules, "a newer schedule option (such as a calendar, day_match or extended cron syntax)", func(s *JobSpec) bool { return slices.ContainsFunc(s.Schedules, Schedule.isExtended) }},
	{FeatureReceivers, "receivers", func(s *JobSpec) bool { return len(s.Receivers) > 0 }},
	{FeatureLateAfter, "late_after", func(s *JobSpec) bool { return s.LateAfter != 0 }},
	{FeatureOutcomeRetention, "outcomes in the history block", func(s *JobSpec) bool { return s.History.Outcomes != 0 }},
	{FeatureRunOverlap, "overlap outside a schedule block", func(s *JobSpec) bool { return s.RunOverlap != "" }},
	{FeatureUnicodeNames, "a name with non-ASCII characters", (*JobSpec).hasWideNames},
	{FeatureConfinedTasks, "no_new_privs or private_tmp", setsAttribute("no_new_privs", "private_tmp")},
	{FeatureSecrets, "a secret", func(s *JobSpec) bool { return len(s.Secrets()) > 0 }},
	{FeatureNotifications, "a notify block", func(s *JobSpec) bool { return len(s.Notify) > 0 }},
	{FeatureExpectedDuration, "expected_duration", func(s *JobSpec) bool { return s.ExpectedDuration > 0 }},
	{FeaturePriority, "priority", func(s *JobSpec) bool { return s.Priority != nil }},
	{FeaturePlacementRules, "a constraint, affinity, spread, pool or max_per_node", (*JobSpec).places},
})

func withTaskAttributes(listed []specFeature) (all []specFeature) {
	for _, a := range rowCheckedAttributes {
		all = append(all, specFeature{a.Feature, a.Name, setsAttribute(a.Name)})
	}
	return append(all, listed...)
}

// anyTask reports whether a task of the job satisfies f. Unlike slices.ContainsFunc, it does not copy the tasks.
func (s *JobSpec) anyTask(f func(*Task) bool) bool {
	for i := range s.Tasks {
		if f(&s.Tasks[i]) {
			return true
		}
	}
	return false
}

// Format returns the oldest log format that can represent the spec. A node that knows only older formats would drop a
// part of the spec, and its state would differ from the others.
func (s *JobSpec) Format() int {
	format := BaseFormat
	for _, part := range specFeatures {
		if !part.feature.InFormat(format) && part.usedBy(s) {
			format = part.feature.Format()
		}
	}
	return format
}

// CheckSpec refuses a job that the cluster may not write yet. The error names the parts that need a newer format.
func (s *Settings) CheckSpec(spec *JobSpec) error {
	if s.Format >= Format {
		return nil
	}
	need := spec.Format()
	if need <= s.Format {
		return nil
	}
	var names []string
	for _, part := range specFeatures {
		if !s.Supports(part.feature) && part.usedBy(spec) {
			names = append(names, part.name)
		}
	}
	return fmt.Errorf("job %s cannot use %s: %w", spec.Key(), strings.Join(names, " and "), s.requireFormat(need))
}

// UnsupportedRemovals names the parts of a job that are in before but not in after, and that need a newer log format
// than that of s.
func (s *Settings) UnsupportedRemovals(before, after *JobSpec) (names []string) {
	for _, part := range specFeatures {
		if !s.Supports(part.feature) && part.usedBy(before) && !part.usedBy(after) {
			names = append(names, part.name)
		}
	}
	return names
}

// CheckFormat refuses a command that the cluster may not write yet. Pass only the opcode that is being proposed or
// applied; for anything else use [Settings.CheckFeature].
func (s *Settings) CheckFormat(op Opcode) error { return s.requireFormat(FormatOf(op)) }

// CheckKnownFormat returns an error that wraps [ErrNewerFormat] if a log format is newer than known, the newest one that
// the program supports.
func CheckKnownFormat(format, known int) error {
	if format <= known {
		return nil
	}
	return fmt.Errorf("%w: the data has log format %d, and this program supports formats up to %d: install the version that the cluster was upgraded to", ErrNewerFormat, format, known)
}
