package model

import "fmt"

// Feature names a behavior that a cluster may use only from a certain log format on. Its value is that format, so
// two features of the same format are equal: use a Feature to ask a question, never as a key or in a switch.
//
// Nodes of different versions apply the same log, and an entry must always do what it did when it was written.
// Code that changes the result of Apply, or that writes something an older node would refuse or drop, therefore
// first asks whether the cluster supports its feature.
//
// To add a feature, declare a constant in the group of the newest format. That format must be unreleased: the
// format of a released feature never changes.
type Feature int

// Format returns the log format that introduced the feature.
func (f Feature) Format() int { return int(f) }

// InFormat reports whether the given log format includes the feature. Use it for the format that a single node or
// agent knows; use [Settings.Supports] for the cluster.
func (f Feature) InFormat(format int) bool { return format >= f.Format() }

// Supports reports whether the cluster's log format includes the feature.
func (s *Settings) Supports(f Feature) bool { return f.InFormat(s.Format) }

// CheckFeature returns an error that wraps [ErrFormat] if the cluster does not support the feature yet.
func (s *Settings) CheckFeature(f Feature) error { return s.requireFormat(f.Format()) }

func (s *Settings) requireFormat(need int) error {
	if need > s.Format {
		return fmt.Errorf("%w: it needs log format %d, the cluster writes %d", ErrFormat, need, s.Format)
	}
	return nil
}

// Features of log format 2.
const (
	// FeatureNotifications allows notify blocks in a job.
	FeatureNotifications Feature = 2
	// FeatureExpectedDuration allows expected_duration in a job.
	FeatureExpectedDuration Feature = 2
	// FeaturePriority allows a job to set its priority.
	FeaturePriority Feature = 2
	// FeaturePlacementRules allows placement rules, pools and max_per_node in a job.
	FeaturePlacementRules Feature = 2
)

// Features of log format 3.
const (
	// FeatureUnicodeNames allows letters of every script in names. Apply does not check which characters are letters,
	// because the Unicode tables change with the version of Go.
	FeatureUnicodeNames Feature = 3
	// FeatureRunOverlap allows a job to set the overlap policy of runs that no schedule starts.
	FeatureRunOverlap Feature = 3
	// FeatureConfinedTasks allows tasks to drop new privileges and to use a private /tmp.
	FeatureConfinedTasks Feature = 3
	// FeatureSecrets allows a job to refer to secrets.
	FeatureSecrets Feature = 3
	// FeatureClusterName lets the settings hold the UUID of the cluster.
	FeatureClusterName Feature = 3
	// FeatureDeferredFollowers keeps an upstream success while the following job is busy or paused, and starts that
	// job once it is free.
	FeatureDeferredFollowers Feature = 3
	// FeatureResumeStartsWaitingRuns starts the followers, triggered runs and backfills that are due when a job is
	// resumed.
	FeatureResumeStartsWaitingRuns Feature = 3
	// FeaturePauseSparesManualRuns lets manual runs continue when their job is paused.
	FeaturePauseSparesManualRuns Feature = 3
	// FeatureSkippedFireEvents sends a missed event for a fire that was lost or that another run blocked.
	FeatureSkippedFireEvents Feature = 3
	// FeatureNoParsersInApply stops Apply from calling library parsers, whose results may change with the version of
	// Go.
	FeatureNoParsersInApply Feature = 3
	// FeatureWholeCharacterClipping truncates stored strings only between characters.
	FeatureWholeCharacterClipping Feature = 3
	// FeatureSharedFireRanges keeps the rest of a range of skipped fires when another schedule has already decided its
	// first time.
	FeatureSharedFireRanges Feature = 3
	// FeatureLateReports accepts the result of work that ended before the run's deadline but was reported after the
	// run timed out.
	FeatureLateReports Feature = 3
	// FeatureNodeRetirementTime records when a node was retired because another node took its name.
	FeatureNodeRetirementTime Feature = 3
	// FeatureFirstDeliveryTime records when the delivery of a notification was first tried.
	FeatureFirstDeliveryTime Feature = 3
	// FeatureBoundedWaitingRuns limits the runs that wait for a node under overlap = "allow".
	FeatureBoundedWaitingRuns Feature = 3
	// FeatureQueueInTimeOrder queues a run ahead of unplaced runs that have a later scheduled time.
	FeatureQueueInTimeOrder Feature = 3
	// FeaturePrunedConditions removes ended runs from a waiting run's condition whenever the condition grows.
	FeaturePrunedConditions Feature = 3
	// FeatureLeaderCutsPerNodeTasks makes a per_node task wait until the leader chooses its nodes with cut_tasks.
	FeatureLeaderCutsPerNodeTasks Feature = 3
	// FeatureFullAttemptReports keeps everything that a node reports about an attempt, including a failed or killed
	// attempt.
	FeatureFullAttemptReports Feature = 3
	// FeatureLongOutput raises the limit on the output that a task passes to later tasks from MaxTail to MaxOutput.
	FeatureLongOutput Feature = 3
	// FeatureConsecutiveFailures counts the consecutive failed runs of a job.
	FeatureConsecutiveFailures Feature = 3
	// FeatureHistorySizes records the size of tasks and runs, so that a job's history can be limited in bytes.
	FeatureHistorySizes Feature = 3
	// FeatureCancelIncompleteTasks marks a task as cancelled, not succeeded, if some of its shards were never created.
	FeatureCancelIncompleteTasks Feature = 3
	// FeatureRunShardLimit applies the limit on the shards of a run to tasks that are split by a list.
	FeatureRunShardLimit Feature = 3
	// FeatureRepeatRefusedRuns lets start_run reuse the ID of a run that was refused.
	FeatureRepeatRefusedRuns Feature = 3
	// FeatureDefaultedParams records which parameters of a run took their default values.
	FeatureDefaultedParams Feature = 3
)

// Features of log format 4.
const (
	// FeatureCauses records why a fire was skipped and why a run waited or failed.
	FeatureCauses Feature = 4
	// FeatureDelayCauses records why a run started late, and clears the missed time of its job when a run starts.
	FeatureDelayCauses Feature = 4
	// FeatureRunNodes records the nodes on which a run has started work.
	FeatureRunNodes Feature = 4
	// FeatureFireResults copies the result of a run into its fire's row in the ledger.
	FeatureFireResults Feature = 4
	// FeatureLastRunTimes records when the runs of a job last ended and last succeeded.
	FeatureLastRunTimes Feature = 4
	// FeatureOutcomeSums adds pruned fires to their job's totals.
	FeatureOutcomeSums Feature = 4
	// FeatureFireRangeRetention keeps a range of skipped fires, and the fires within it, until the last time of the
	// range has expired.
	FeatureFireRangeRetention Feature = 4
	// FeatureOutcomeRetention allows a job to set how long its outcomes are kept.
	FeatureOutcomeRetention Feature = 4
	// FeatureDeletedJobHistory keeps the history of a deleted job.
	FeatureDeletedJobHistory Feature = 4
	// FeaturePauseOrigin records who paused a job, and with which bulk pause.
	FeaturePauseOrigin Feature = 4
	// FeatureCancelledBy records who cancelled a run.
	FeatureCancelledBy Feature = 4
	// FeatureVersionSources records the author and the source file of each version of a job.
	FeatureVersionSources Feature = 4
	// FeatureBoundedWrites makes a command that has written many rows leave the remaining work to later commands.
	FeatureBoundedWrites Feature = 4
)

// Features of log format 5.
const (
	// FeatureReceivers allows a job to name receivers.
	FeatureReceivers Feature = 5
	// FeatureLateAfter allows late_after in a job.
	FeatureLateAfter Feature = 5
)

// Features of log format 6.
const (
	// FeatureTriggers allows triggers in a job.
	FeatureTriggers Feature = 6
	// FeaturePausedInSpec allows a job file to declare a job as paused.
	FeaturePausedInSpec Feature = 6
	// FeatureHomeDirectory allows the working directory of a task to begin with "~".
	FeatureHomeDirectory Feature = 6
	// FeatureExtendedSchedules allows extended cron syntax, start times and calendar rules in a schedule.
	FeatureExtendedSchedules Feature = 6
	// FeatureCalendarSkips allows a fire to be skipped because of a calendar.
	FeatureCalendarSkips Feature = 6
)

// Features of log format 7.
const (
	// FeaturePlacementStrategies allows a job or a task to choose a placement strategy.
	FeaturePlacementStrategies Feature = 7
	// FeatureResourceUsage records the resources that the attempts of a task use, for placement by load.
	FeatureResourceUsage Feature = 7
	// FeatureAfterRules allows after_when and after_timezone in a job.
	FeatureAfterRules Feature = 7
	// FeatureUpstreamTime tells a following run which time its upstream run was for.
	FeatureUpstreamTime Feature = 7
	// FeatureCallbacks allows notify blocks that start jobs or belong to tasks, and checks the jobs that they start.
	FeatureCallbacks Feature = 7
	// FeatureContainers allows container tasks, and records which nodes have Podman.
	FeatureContainers Feature = 7
	// FeatureShardOptions allows shard names, item formats, empty lists and rules for absent or lost nodes in a task.
	FeatureShardOptions Feature = 7
	// FeatureShardLabels gives each shard a label, taken from its name, items or node.
	FeatureShardLabels Feature = 7
	// FeatureEmptyTaskReason records the reason when a task ends because it has no shards.
	FeatureEmptyTaskReason Feature = 7
	// FeatureAbsentNodes applies the absent_nodes rule to a per_node shard whose node is unavailable.
	FeatureAbsentNodes Feature = 7
	// FeatureLeftOutNodes records the nodes that were left out of a per_node task.
	FeatureLeftOutNodes Feature = 7
	// FeatureDeferredShards defers a requeued shard if max_parallel was lowered in the meantime.
	FeatureDeferredShards Feature = 7
	// FeatureVersionedPlacements refuses a placement that was planned for another version of the job.
	FeatureVersionedPlacements Feature = 7
	// FeatureNodeFaults lets nodes report faults, and restarts an attempt elsewhere if its node was at fault.
	FeatureNodeFaults Feature = 7
	// FeatureUnstartedExitCode reports exit code -1 in the event for an attempt that never had a node.
	FeatureUnstartedExitCode Feature = 7
	// FeatureRejoinTime resets the join time of a node that left the cluster and joins again.
	FeatureRejoinTime Feature = 7
	// FeatureScalingLimits allows the autoscaler's hours, max_per_hour and join_within, and keeps the events that
	// max_per_hour counts.
	FeatureScalingLimits Feature = 7
	// FeatureScalingAwaitsJoin makes the autoscaler wait for a requested machine to join, and mark it as missing if it
	// does not.
	FeatureScalingAwaitsJoin Feature = 7
	// FeatureFleetEvents allows the events for a faulty node and for stuck scaling.
	FeatureFleetEvents Feature = 7
)

// Features of log format 8.
const (
	// FeatureLateResults records the result that a returning node reports for an attempt that was marked as lost, and
	// counts it if nothing has taken the attempt's place.
	FeatureLateResults Feature = 8
	// FeatureWaitForNode allows on_node_loss = "wait" in a task.
	FeatureWaitForNode Feature = 8
	// FeatureOriginRules makes a pause hold accepted runs, lets a run replace only runs whose work it does, and lets
	// start_run repeat a run with its origin.
	FeatureOriginRules Feature = 8
	// FeatureFreedByRetraction starts a waiting follower or triggered run when a node gives back a fire that was
	// retracted for a run which no longer waits.
	FeatureFreedByRetraction Feature = 8
	// FeatureNewerSuccess lets only a run that is at least as new as a failure or a missed time recover from it.
	FeatureNewerSuccess Feature = 8
	// FeatureStalls records and reports jobs that keep being due without a success, or whose upstream job is gone.
	FeatureStalls Feature = 8
	// FeatureRunIfStopped allows run_if_stopped in a task.
	FeatureRunIfStopped Feature = 8
	// FeatureRestoreDropsSuccesses drops the successes that followers have not consumed, unless a restore catches up.
	FeatureRestoreDropsSuccesses Feature = 8
	// FeatureClockMovesJobs moves the times in jobs, their counts and their backfills when cluster time is set.
	FeatureClockMovesJobs Feature = 8
	// FeatureNotExecutableFaults quarantines a shell task on a node where it exits with code 126.
	FeatureNotExecutableFaults Feature = 8
	// FeaturePlainCauses stores causes and reasons in their current wording instead of that of earlier formats.
	FeaturePlainCauses Feature = 8
	// FeatureUsualDuration records a long-term average of the durations of a job's successful runs.
	FeatureUsualDuration Feature = 8
	// FeaturePinnedTimes lets a schedule pin the times that a change of its calendar would repeat or lose, and refuses
	// a job whose pins were computed from an outdated state.
	FeaturePinnedTimes Feature = 8
	// FeatureDayBeforeJitter records the jitter of a run, so that the run counts for the day of its time before jitter.
	FeatureDayBeforeJitter Feature = 8
	// FeatureFailedBackfills lets a backfill request repeat only the times whose latest run has failed.
	FeatureFailedBackfills Feature = 8
	// FeatureBackfillsResume continues the backfill queue of a job when a new version or another request finds it idle.
	FeatureBackfillsResume Feature = 8
	// FeatureRollbackTargets keeps the version that a rollback goes to, however many versions calendars have made since.
	FeatureRollbackTargets Feature = 8
	// FeatureRevivePaused lets a rollback bring back a deleted job in the paused state.
	FeatureRevivePaused Feature = 8
	// FeatureBacklog bounds the work of a log entry. A command that has used its budget refuses its remaining items, and
	// leaves other work in a backlog that later entries continue.
	FeatureBacklog Feature = 8
	// FeatureActiveRunLimit refuses a request for a run if its job has too many runs that are waiting or running.
	FeatureActiveRunLimit Feature = 8
	// FeatureTokenLimits allows isolated tokens and request rates, and keeps the errors of tasks out of the alerts of other
	// namespaces.
	FeatureTokenLimits Feature = 8
	// FeatureMaskedValues stores the masked form of outputs, items and parameters that contain secrets.
	FeatureMaskedValues Feature = 8
	// FeatureTrustedUpdates refuses to update a run whose outputs would pass to a version that runs as further users.
	FeatureTrustedUpdates Feature = 8
	// FeatureBindingPauses allows a bulk pause that keeps its jobs from being resumed or run by hand.
	FeatureBindingPauses Feature = 8
	// FeatureCurrentPause makes causes name the pause that now applies to a job, not the pause that first stopped it.
	FeatureCurrentPause Feature = 8
	// FeatureAuditClasses records the namespaces of audit rows, and keeps each class of rows separately.
	FeatureAuditClasses Feature = 8
	// FeatureMarkRows stores each node's marks of triggers in rows of their own, and starts due marks oldest first.
	FeatureMarkRows Feature = 8
	// FeatureWorkers allows nodes that run jobs without holding a replica, and the tokens with which they join.
	FeatureWorkers Feature = 8
	// FeaturePipelines allows run.time, expressions, conditions, polls, exit codes, workspaces, files, the drivers job,
	// wait and approval, delayed runs, parameters of backfills, and retries that change the version or repeat tasks.
	FeaturePipelines Feature = 8
	// FeatureSilences allows silences, which hold back the alerts of jobs and nodes for a limited time.
	FeatureSilences Feature = 8
	// FeatureRefusedMessages shortens, splits and finally drops a message whose content a service rejects.
	FeatureRefusedMessages Feature = 8
	// FeatureReceiverOptions allows a receiver to set a repeat interval, a language and a time zone.
	FeatureReceiverOptions Feature = 8
	// FeatureRestoreShiftsAlerts moves the times of alerts and receivers back when a backup from the future is restored.
	FeatureRestoreShiftsAlerts Feature = 8
	// FeatureIdleTimeout allows a task to be stopped or reported when it prints nothing for too long.
	FeatureIdleTimeout Feature = 8
	// FeatureOutputCopies lets a server hold copies of output, and lets a job opt out of them.
	FeatureOutputCopies Feature = 8
	// FeatureNewJobsOnly lets a request create a job only if no job has its name.
	FeatureNewJobsOnly Feature = 8
	// FeatureHandlers allows the xxl-job driver, executor apps, and the registration of executors.
	FeatureHandlers Feature = 8
	// FeatureRangePerSchedule keeps a range of skipped times for each schedule of a job, even if several of the ranges
	// begin at the same time.
	FeatureRangePerSchedule Feature = 8
)

// Features of log format 9.
const (
	// FeatureLocalTimes stores the local time in a cursor, and lets the leader move the cursor when its zone's rules change.
	FeatureLocalTimes Feature = 9
	// FeatureURLEncoding allows the query of an http task, and the function urlencode in expressions.
	FeatureURLEncoding Feature = 9
	// FeatureAncestorsFirst decides about a task only when all its dependencies have ended, so that no task starts
	// before its ancestors have ended. A task can therefore read the output of any ancestor.
	FeatureAncestorsFirst Feature = 9
	// FeatureConditionsFirst evaluates the conditions of a run's first tasks before the run starts, and gives a wait
	// the attempt number of its opener.
	FeatureConditionsFirst Feature = 9
	// FeaturePollDeadlines counts the timeout of a poll from the start of its first check, and enforces it while a
	// check runs or waits for a node.
	FeaturePollDeadlines Feature = 9
	// FeatureRenewedApprovals asks for an approval again if a new version of a run changes its question or the tasks
	// after it.
	FeatureRenewedApprovals Feature = 9
	// FeatureStrictestOverlap gives a run that no schedule starts the strictest overlap policy of its job's schedules.
	FeatureStrictestOverlap Feature = 9
	// FeatureCallsBeyondQuota exempts the runs that an active run calls from the quota of waiting runs.
	FeatureCallsBeyondQuota Feature = 9
	// FeatureOriginalTime records how far a calendar has moved the time of a run, and allows run.original_time.
	FeatureOriginalTime Feature = 9
	// FeatureRelayedOutputs records which outputs may repeat the output of a less trusted job.
	FeatureRelayedOutputs Feature = 9
	// FeatureTimedPauses allows a pause to have an end and a reason.
	FeatureTimedPauses Feature = 9
	// FeatureFreeText allows free_text in a parameter.
	FeatureFreeText Feature = 9
	// FeatureLongParams allows values of parameters above MaxParamValue, and counts parameters in the size of a job's
	// history.
	FeatureLongParams Feature = 9
	// FeatureNewestRuns keeps a job's newest runs, with their outcomes and versions, unless the job limits their age.
	FeatureNewestRuns Feature = 9
	// FeatureSensitiveTasks allows sensitive in a task.
	FeatureSensitiveTasks Feature = 9
	// FeatureResponseItems allows items_from to name a task of the http driver.
	FeatureResponseItems Feature = 9
	// FeatureClusterEvents records the history of the cluster, and the crashes of each node's agent.
	FeatureClusterEvents Feature = 9
	// FeatureCauseJobs records the names of the deleted jobs in a cause of the kind no_upstream.
	FeatureCauseJobs Feature = 9
	// FeatureProblems records lasting problems, and sends the event problem for those that have no event of their own.
	FeatureProblems Feature = 9
	// FeatureExpectedBody allows expected_body in a task of the http driver.
	FeatureExpectedBody Feature = 9
	// FeatureMarkDone lets a retry mark tasks as done by hand.
	FeatureMarkDone Feature = 9
	// FeatureMaxFailures allows max_failures in a shards block.
	FeatureMaxFailures Feature = 9
	// FeatureShardedCalls allows shards in a task of the job driver.
	FeatureShardedCalls Feature = 9
	// FeatureRepeat allows the repeat trigger.
	FeatureRepeat Feature = 9
	// FeatureScheduleParams allows params in a schedule.
	FeatureScheduleParams Feature = 9
	// FeatureLastSuccess records the times of a job's successes, and allows run.last_success.
	FeatureLastSuccess Feature = 9
	// FeatureOverlapBy allows overlap_by in a job.
	FeatureOverlapBy Feature = 9
)

// Features of log format 10.
const (
	// FeatureGrowingStopAfter lets a task that sets no stop_after continue without contact for as long as it has been
	// running. It also records when a silent node was last in contact, and when cluster time was restarted.
	FeatureGrowingStopAfter Feature = 10
	// FeatureClaims makes a node claim an attempt that was armed ahead of its time, and lets the leader move an attempt
	// that is unclaimed.
	FeatureClaims Feature = 10
	// FeatureLateAbsence treats a node that becomes absent before its shard of a per_node task has started as if it had
	// been absent when the task was cut.
	FeatureLateAbsence Feature = 10
	// FeatureShardBudget bounds the shards of called runs, the live shards of a namespace, and the ended runs that are kept
	// for their callers.
	FeatureShardBudget Feature = 10
	// FeatureRestoreKeepsPauses keeps the bulk pauses of a cluster when a backup is restored into it.
	FeatureRestoreKeepsPauses Feature = 10
	// FeatureRestoredMayHaveRun says in the cause of a time that a restore has skipped that it may have run, and sends no
	// event for such a time if its job is paused.
	FeatureRestoredMayHaveRun Feature = 10
	// FeatureAuditedObjects makes the audit log name every object that a command has changed, and no others.
	FeatureAuditedObjects Feature = 10
	// FeatureRemovedHistory records removals from the history, so that a list can report that it is incomplete.
	FeatureRemovedHistory Feature = 10
	// FeatureArchive passes the runs, outcomes and audit rows that leave memory to the archive. It allows archive in a
	// history block, and a history block in defaults.
	FeatureArchive Feature = 10
	// FeatureRunStarters records who has started and approved a run, and for how long it was ended before a retry.
	FeatureRunStarters Feature = 10
	// FeatureTroubles counts failures and missed times for each [ParamGroup], until a run of that group succeeds. Every
	// time that causes the event missed counts, and so does the time of a hung run that is cancelled.
	FeatureTroubles Feature = 10
	// FeatureRarerRepeats doubles the time between the messages that a chat or a mailbox gets about one alert, and
	// spares them the lost attempts of a node whose loss they know of.
	FeatureRarerRepeats Feature = 10
	// FeatureClosedAlerts marks the end of an alert whose problem was not fixed.
	FeatureClosedAlerts Feature = 10
	// FeatureDeletedEvent allows the event deleted.
	FeatureDeletedEvent Feature = 10
	// FeatureHealUndone lets a heal repeat the times that have failed or were cancelled.
	FeatureHealUndone Feature = 10
	// FeatureMarkUnstarted refuses to mark a call as done if that would pass steps that never ran, unless the retry asks
	// for that.
	FeatureMarkUnstarted Feature = 10
	// FeatureSuccessOrSkipped allows run_if = "success_or_skipped".
	FeatureSuccessOrSkipped Feature = 10
	// FeatureTaskLastSuccess allows run.task_last_success, and records the successes of the tasks that read it.
	FeatureTaskLastSuccess Feature = 10
	// FeatureStepsElsewhere lets a step of a per_node call run on another node that it names. Such a run does not start
	// while the node for which it was called is absent.
	FeatureStepsElsewhere Feature = 10
	// FeatureErrorLines records the last line of error output of a failed attempt, and of the run that it has made fail.
	FeatureErrorLines Feature = 10
)

// Features of log format 11.
const (
	// FeatureSealedValues encrypts the outputs, items and parameters that contain secrets.
	FeatureSealedValues Feature = 11
	// FeatureTextFreeDecisions records in a field that a run was cancelled on request, and builds the text about a faulty
	// node from the node's row. Neither then depends on the wording of a message.
	FeatureTextFreeDecisions Feature = 11
	// FeatureRelatedErasures lets an erasure include the runs that have received parameters from the erased ones.
	FeatureRelatedErasures Feature = 11
	// FeatureWholeLoads advances a last success only when all steps of its load have succeeded, lets a later success cover
	// an earlier time, and keeps a run for an old time from getting an empty value.
	FeatureWholeLoads Feature = 11
	// FeatureCalledNodes lists the nodes of a called run among those of its callers.
	FeatureCalledNodes Feature = 11
	// FeatureAuditedKinds names the change in an audit row after the kind of its objects, whatever was applied with them.
	FeatureAuditedKinds Feature = 11
	// FeatureUsualStopAfter derives the lower bound of the default stop_after from the job's usual duration.
	FeatureUsualStopAfter Feature = 11
	// FeatureCleanupOnDelete runs the tasks with run_if_stopped of a run whose job is deleted.
	FeatureCleanupOnDelete Feature = 11
	// FeatureFilledWorkspaces records that work has succeeded in a workspace, so that its node notices if it is gone.
	FeatureFilledWorkspaces Feature = 11
	// FeatureOutputSizes records how much an attempt has printed, so that readers notice truncated files.
	FeatureOutputSizes Feature = 11
	// FeatureRestoredArchive lets a restore record that it has brought the archive of the backup's cluster, so that every
	// server must have those records.
	FeatureRestoredArchive Feature = 11
	// FeatureRestoreKeepsErasures keeps a restore from bringing back the runs that the cluster has erased.
	FeatureRestoreKeepsErasures Feature = 11
	// FeatureDoneRule distinguishes side runs and idle runs, and ends a failure only when the tasks that had failed have
	// succeeded. It also lets a run that was given its time count for that time.
	FeatureDoneRule Feature = 11
	// FeatureResumingHeals makes up a failed time by resuming its run, and lets a time that falls due meanwhile wait.
	FeatureResumingHeals Feature = 11
	// FeatureFollowerTimes records the times of followers in their ledgers, and holds a run for each time during a pause.
	FeatureFollowerTimes Feature = 11
	// FeatureInheritedZones lets a job without a time zone use the zone of the run that started it.
	FeatureInheritedZones Feature = 11
	// FeatureHeldCalls lets a pause hold the calls of Git services, and records refused calls in the history of the cluster.
	FeatureHeldCalls Feature = 11
	// FeatureSignedCalls allows a secret in a call trigger.
	FeatureSignedCalls Feature = 11
	// FeatureClusterReceivers allows all_namespaces in a receiver.
	FeatureClusterReceivers Feature = 11
	// FeatureSharedJobs allows shared_with, and jobs of other namespaces in after and in the wait driver.
	FeatureSharedJobs Feature = 11
	// FeatureScripts allows options in a task's shell, a shell that follows the #! line, and script_references.
	FeatureScripts Feature = 11
	// FeaturePassedTimes records a time as missed if an update has moved it from the future into the past.
	FeaturePassedTimes Feature = 11
	// FeatureNodeSelections lets a person limit a run to some nodes.
	FeatureNodeSelections Feature = 11
	// FeatureSensitiveParams allows sensitive in a parameter.
	FeatureSensitiveParams Feature = 11
	// FeatureApprovers allows approvers and exclude_starter in a task, and records who has retried a run.
	FeatureApprovers Feature = 11
	// FeatureRunners allows the role runner, and groups in a token.
	FeatureRunners Feature = 11
	// FeatureOtherFailures records in a failed run why its other failed tasks have failed.
	FeatureOtherFailures Feature = 11
	// FeatureTaskDefaults allows timeout and env in the defaults of a namespace.
	FeatureTaskDefaults Feature = 11
	// FeatureAllNodesAtOnce lets a per_node task have more than MaxLiveShards live shards.
	FeatureAllNodesAtOnce Feature = 11
	// FeatureExceptedEvents allows except in a receiver.
	FeatureExceptedEvents Feature = 11
	// FeatureRevisions refuses an edit of a receiver, a pool or a calendar that has changed since it was read.
	FeatureRevisions Feature = 11
)

// Features of log format 12.
const (
	// FeaturePlannedRedo lets the leader plan the queued times that have earlier work, allows make_up, and fails a run that
	// skips a task whose failure it was to make up. A later success covers a time only if the job declares that.
	FeaturePlannedRedo Feature = 12
	// FeatureRunParts lets a run be limited to some tasks, and lets a backfill limit the last successes of its runs.
	FeatureRunParts Feature = 12
	// FeatureRestoredUndone counts the times that a restore has skipped or cancelled as not done, and archives the runs that a
	// forced restore removes before they have started.
	FeatureRestoredUndone Feature = 12
	// FeatureRestoreRevokesTokens allows [RestoreOptions.RevokeTokens]. Only the leader checks it.
	FeatureRestoreRevokesTokens Feature = 12
	// FeatureApprovedHosts fixes the hosts of the tasks after an approval when it is asked.
	FeatureApprovedHosts Feature = 12
	// FeatureQueuedRequests lets a requested run wait for an active run that it would otherwise replace.
	FeatureQueuedRequests Feature = 12
	// FeatureLastingKeys remembers idempotency keys after their runs have left memory.
	FeatureLastingKeys Feature = 12
	// FeatureFollowerGaps records the periods in which successes have not reached a follower.
	FeatureFollowerGaps Feature = 12
	// FeatureNodeRecovery ends a failure when its unfinished work has succeeded on each node.
	FeatureNodeRecovery Feature = 12
	// FeatureJobUsers records the user of the tasks that name none for each node.
	FeatureJobUsers Feature = 12
	// FeatureWaitingRuns lets the leader update the runs that have not started. It also lets a follower inherit a choice of
	// nodes, run its oldest time first, and queue the times for which it has no room as make-ups.
	FeatureWaitingRuns Feature = 12
	// FeatureSideWork keeps runs with other params apart from the regular work: a called one is a side run, a manual one leaves
	// run.last_success, and a due time waits for a side run. It also bounds the times that wait.
	FeatureSideWork Feature = 12
	// FeatureGitEvents allows events in a call trigger.
	FeatureGitEvents Feature = 12
)
