package model

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
	"strings"
	"testing"
)

// releasedFeatures lists the features of each released log format, without the prefix "Feature". Add a format here
// when it is released.
var releasedFeatures = map[int][]string{
	2: {
		"Notifications", "ExpectedDuration", "Priority", "PlacementRules",
	},
	3: {
		"UnicodeNames", "RunOverlap", "ConfinedTasks", "Secrets", "ClusterName",
		"DeferredFollowers", "ResumeStartsWaitingRuns", "PauseSparesManualRuns", "SkippedFireEvents",
		"NoParsersInApply", "WholeCharacterClipping", "SharedFireRanges", "LateReports", "NodeRetirementTime",
		"FirstDeliveryTime", "BoundedWaitingRuns", "QueueInTimeOrder", "PrunedConditions", "LeaderCutsPerNodeTasks",
		"FullAttemptReports", "LongOutput", "ConsecutiveFailures", "HistorySizes", "CancelIncompleteTasks",
		"RunShardLimit", "RepeatRefusedRuns", "DefaultedParams",
	},
	4: {
		"Causes", "DelayCauses", "RunNodes", "FireResults", "LastRunTimes", "OutcomeSums", "FireRangeRetention",
		"OutcomeRetention", "DeletedJobHistory", "PauseOrigin", "CancelledBy", "VersionSources",
		"BoundedWrites",
	},
	5: {
		"Receivers", "LateAfter",
	},
	6: {
		"Triggers", "PausedInSpec", "HomeDirectory", "ExtendedSchedules", "CalendarSkips",
	},
	7: {
		"PlacementStrategies", "ResourceUsage", "AfterRules", "UpstreamTime", "Callbacks", "Containers",
		"ShardOptions", "ShardLabels", "EmptyTaskReason", "AbsentNodes", "LeftOutNodes", "DeferredShards",
		"VersionedPlacements", "NodeFaults", "UnstartedExitCode", "RejoinTime", "ScalingLimits", "ScalingAwaitsJoin",
		"FleetEvents",
	},
	8: {
		"LateResults", "WaitForNode", "OriginRules",
		"FreedByRetraction", "NewerSuccess", "Stalls", "RunIfStopped", "RestoreDropsSuccesses", "ClockMovesJobs",
		"NotExecutableFaults", "PlainCauses", "UsualDuration", "PinnedTimes", "DayBeforeJitter", "FailedBackfills",
		"BackfillsResume", "RollbackTargets", "RevivePaused", "Backlog", "ActiveRunLimit", "TokenLimits",
		"MaskedValues", "TrustedUpdates", "BindingPauses", "CurrentPause", "AuditClasses",
		"MarkRows", "Workers", "Pipelines", "Silences", "RefusedMessages", "ReceiverOptions", "RestoreShiftsAlerts",
		"IdleTimeout", "OutputCopies", "NewJobsOnly", "Handlers", "RangePerSchedule",
	},
	9: {
		"LocalTimes", "URLEncoding", "AncestorsFirst", "ConditionsFirst", "PollDeadlines",
		"RenewedApprovals", "StrictestOverlap", "CallsBeyondQuota", "OriginalTime", "RelayedOutputs", "TimedPauses",
		"FreeText", "LongParams", "NewestRuns", "SensitiveTasks", "ResponseItems", "ClusterEvents",
		"CauseJobs", "Problems", "ExpectedBody", "MarkDone", "MaxFailures", "ShardedCalls", "Repeat", "ScheduleParams",
		"LastSuccess", "OverlapBy",
	},
	10: {
		"GrowingStopAfter", "Claims", "LateAbsence", "ShardBudget", "RestoreKeepsPauses",
		"RestoredMayHaveRun", "AuditedObjects", "RemovedHistory", "Archive", "RunStarters", "Troubles",
		"RarerRepeats", "ClosedAlerts", "DeletedEvent", "HealUndone", "MarkUnstarted", "SuccessOrSkipped",
		"TaskLastSuccess", "StepsElsewhere", "ErrorLines",
	},
	11: {
		"SealedValues", "TextFreeDecisions", "RelatedErasures", "WholeLoads", "CalledNodes", "AuditedKinds",
		"UsualStopAfter", "CleanupOnDelete", "FilledWorkspaces", "OutputSizes", "RestoredArchive",
		"RestoreKeepsErasures", "DoneRule", "ResumingHeals", "FollowerTimes", "InheritedZones", "HeldCalls",
		"SignedCalls", "ClusterReceivers", "SharedJobs", "Scripts", "PassedTimes", "NodeSelections", "SensitiveParams",
		"Approvers", "Runners", "OtherFailures", "TaskDefaults", "AllNodesAtOnce", "ExceptedEvents", "Revisions",
	},
}

// declaredFeatures returns the format of each constant in feature.go, by its name without the prefix "Feature".
func declaredFeatures(t *testing.T) map[string]int {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "feature.go", nil, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	formats := map[string]int{}
	for node := range ast.Preorder(file) {
		spec, ok := node.(*ast.ValueSpec)
		if !ok {
			continue
		}
		name := spec.Names[0].Name
		if !strings.HasPrefix(spec.Doc.Text(), name+" ") {
			t.Errorf("%s needs a comment that begins with its name and describes the behavior", name)
		}
		if spec.Type == nil || len(spec.Values) != 1 {
			t.Fatalf("declare %s as: %[1]s Feature = <format>", name)
		}
		literal, ok := spec.Values[0].(*ast.BasicLit)
		if !ok {
			t.Fatalf("the format of %s must be a number, so that it cannot change with another constant", name)
		}
		if formats[strings.TrimPrefix(name, "Feature")], err = strconv.Atoi(literal.Value); err != nil {
			t.Fatal(err)
		}
	}
	return formats
}

// TestFeaturesKeepTheirFormats checks that no feature enters or leaves a released format. Either change would make
// this program apply existing logs differently from the program that wrote them.
func TestFeaturesKeepTheirFormats(t *testing.T) {
	declared := declaredFeatures(t)
	newestReleased := BaseFormat
	for format, names := range releasedFeatures {
		newestReleased = max(newestReleased, format)
		for _, name := range names {
			if got := declared[name]; got != format {
				t.Errorf("Feature%s has format %d, but was released with format %d", name, got, format)
			}
			delete(declared, name)
		}
	}
	for name, format := range declared {
		if format <= newestReleased {
			t.Errorf("Feature%s is new, but format %d is already released", name, format)
		}
		if format > Format {
			t.Errorf("Feature%s has format %d, but the newest format is %d", name, format, Format)
		}
	}
}

func TestSettingsSupportFeature(t *testing.T) {
	for format, want := range map[int]bool{3: false, 4: true, 5: true} {
		s := &Settings{Format: format}
		if got := s.Supports(FeatureCauses); got != want {
			t.Errorf("format %d: Supports = %t, want %t", format, got, want)
		}
		if err := s.CheckFeature(FeatureCauses); want && err != nil || !want && !errors.Is(err, ErrFormat) {
			t.Errorf("format %d: CheckFeature = %v", format, err)
		}
	}
}
