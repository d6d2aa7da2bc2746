package httpapi

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Sets of values that several fields or parameters share.
var (
	actorKinds   = []string{model.ActorToken, model.ActorOIDC, model.ActorKeyFile, model.ActorAnonymous, model.ActorSignature}
	clockShifts  = []string{"gap", "fold"}
	healthChecks = append(api.OptionalChecks(), api.CheckLeader)
	languages    = []string{model.LanguageEnglish, model.LanguageChinese}
	logStreams   = []string{logs.StreamStdout, logs.StreamStderr, logs.StreamBoth}
	nodeHealths  = stringsOf([]model.Health{model.HealthOK, model.HealthSuspect, model.HealthDown})
	notifyKinds  = []string{model.NotifyWebhook, model.NotifyExec, model.NotifyJob}
	sourceForms  = []string{api.FormBlock, api.FormSpec}
	tokenRoles   = []string{model.RoleRunner, model.RoleViewer, model.RoleOperator, model.RoleAdmin, model.RoleCaller, model.RoleWorker}
	fireOutcomes = []string{model.OutcomeRan, model.OutcomeSkipped}
	fireStates   = orEmpty(slices.Concat(stringsOf(model.RunStates()), fireOutcomes, []string{api.StateHealed}))
	taskStates   = []model.TaskState{
		model.TaskWaiting, model.TaskPending, model.TaskRunning, model.TaskSucceeded, model.TaskFailed, model.TaskCancelled, model.TaskUpstreamFailed, model.TaskSkipped,
	}
	alertEvents = slices.Concat(model.JobEvents(), model.ClusterEvents())
)

// fieldEnums lists the values of the string fields that have a closed set, with the same keys as fieldtexts.json. For
// a list, the values apply to its items. A field that can be empty and is not omitted then must list the empty string.
//
// Tests compare the lists of constants with their declarations, and the literal strings with the packages that
// define them, which this package may not import. The kind of a cause is deliberately an open set.
var fieldEnums = map[string][]string{
	"api.ClusterHealth.status":      {api.HealthOK, api.HealthDegraded, api.HealthDown},
	"api.CreateToken.role":          tokenRoles,
	"api.CronTime.dst":              clockShifts,
	"api.ErrorBody.code":            respond.Codes(),
	"api.Event.kind":                append(api.EventKinds(), api.EventReset),
	"api.Finding.check":             healthChecks,
	"api.Finding.status":            {api.HealthOK, api.HealthInfo, api.HealthDegraded, api.HealthDown},
	"api.GridColumn.cells":          orEmpty(append(stringsOf(taskStates), api.CellOmitted)),
	"api.GridColumn.state":          fireStates,
	"api.Problem.severity":          model.Severities(),
	"model.ProblemDetails.severity": model.Severities(),
	"api.Health.status":             {"ok", "ready"},
	"api.Identity.kind":             actorKinds,
	"api.Identity.role":             tokenRoles,
	"api.ImportRequest.cron":        {"debian", "cronie"},
	"api.ImportRequest.format":      {"cronicle", "crontab", "dkron", "kubernetes", "nomad", "systemd", "xxl-job"},
	"api.ImportRequest.kind":        {"user", "system", "anacron"},
	"api.Incomplete.reason":         {api.IncompleteRemoved, api.IncompleteRestored, api.IncompleteAbbreviated, api.IncompleteGap, api.IncompleteArchived},
	"api.Job.after_when":            {model.AfterAll, model.AfterAny, model.AfterSameDay},
	"api.LogChunk.stream":           logStreams,
	"api.LogLine.stream":            logStreams,
	"api.LogRange.stream":           logStreams,
	"api.Node.gossip":               stringsOf([]model.Gossip{model.GossipAlive, model.GossipFailed, model.GossipLeft}),
	"api.Node.health":               nodeHealths,
	"api.PlannedJob.action":         {api.PlanCreate, api.PlanUpdate, api.PlanDelete, api.PlanNone},
	"api.ReadyTask.waits_for": {
		api.WaitsNothing, api.WaitsPlace, api.WaitsTurn, api.WaitsTime, api.WaitsRun, api.WaitsTask, api.WaitsJob,
		api.WaitsCondition, api.WaitsPoll, api.WaitsOtherJob, api.WaitsApproval,
	},
	"api.ReceiverTest.kind":   model.ReceiverKinds(),
	"api.RegionRTT.source":    {"measured", "declared"},
	"api.Task.wait_driver":    slices.DeleteFunc(model.Drivers(), func(name string) bool { return !(&model.Task{Driver: name}).OnlyWaits() }),
	"api.TimelineItems.state": fireStates,
	"api.VersionSource.form":  sourceForms,
	"api.Why.state":           slices.Concat(fireStates, report.WhyStates()),

	"model.Actor.kind":          actorKinds,
	"model.Autoscale.provider":  {model.ProviderStandby, model.ProviderExec, model.ProviderWebhook},
	"model.Backfill.trigger":    model.Triggers(),
	"model.ClockShift.kind":     clockShifts,
	"model.Constraint.operator": model.Choices("operator"),
	"model.Container.pull":      model.Choices("pull"),
	"model.DeclaredResult.kind": {model.DeclaredCalendar, model.DeclaredDefaults, model.DeclaredApp},
	"model.Handler.routing":     model.Routings(),
	"model.Defaults.overlap":    model.OverlapPolicies(),
	"model.DueJob.verdict": {
		model.VerdictRuns, model.VerdictWaits, model.VerdictReplaces, model.VerdictSkipped, model.VerdictSucceeded, model.VerdictFailed,
		model.VerdictCancelled, model.VerdictLate, model.VerdictRan, model.VerdictUndecided, model.VerdictUnrecorded,
	},
	"model.Event.event":   slices.Concat(alertEvents, []string{model.EventTest, model.EventHeartbeat}),
	"model.Event.trigger": model.Triggers(),
	"model.ExitResult.outcome": {
		model.AttemptSucceeded, model.AttemptFailed, model.AttemptTimeout, model.AttemptCancelled, model.AttemptStartFailed,
		model.AttemptKilled, model.AttemptLost, model.AttemptNever, model.AttemptNotYet, model.AttemptSkipped,
	},
	"model.Fire.outcome":          orEmpty(fireOutcomes),
	"model.Fire.undone":           {model.UndoneFailed, model.UndoneCancelled, model.UndoneMissed, model.UndoneQueued},
	"model.Fire.reason":           model.Reasons(),
	"model.Hours.days":            model.Weekdays(),
	"model.ImportNote.level":      {"warning", "partial", "paused", "left_out"},
	"model.JobSpec.after_when":    model.Choices("after_when"),
	"model.RunTask.omitted_as":    {string(model.TaskSucceeded), string(model.TaskSkipped)},
	"model.JobSpec.make_up":       model.Choices("make_up"),
	"model.JobSpec.overlap":       model.OverlapPolicies(),
	"model.JobSpec.region_policy": model.Choices("region_policy"),
	"model.Node.isolation":        {model.IsolationPidns},
	"model.Notification.kind":     slices.Concat(model.ReceiverKinds(), notifyKinds),
	"model.Notify.kind":           notifyKinds,
	"model.Notify.on":             model.EventNames,
	"model.Param.type":            model.Choices("type"),
	"model.Placing.placement":     model.Choices("placement"),
	"model.ReceiverResult.kind":   model.ReceiverKinds(),
	"model.ObjectKey.kind":        model.EditableKinds(),
	"model.ReceiverSpec.except":   model.ImpliedEvents(),
	"model.ReceiverSpec.kind":     model.ReceiverKinds(),
	"model.ReceiverSpec.language": languages,
	"model.ReceiverSpec.on":       alertEvents,
	"model.ReceiverSpec.tls":      {model.MailStartTLS, model.MailImplicit, model.MailNoTLS},
	"model.Resolved.event":        alertEvents,
	"model.Run.cleanup":           {model.CleanupRunning, model.CleanupOff, model.CleanupFailed},
	"model.Run.overlap":           model.OverlapPolicies(),
	"model.Run.trigger":           model.Triggers(),
	"model.ScaleEvent.kind":       {model.ScaleUp, model.ScaleDown},
	"model.ScaleStep.state": {
		model.ScalePending, model.ScaleJoining, model.ScaleMissing, model.ScaleWrittenOff, model.ScaleDraining, model.ScaleRemoving,
		model.ScaleLeaving, model.ScaleDone, model.ScaleFailed,
	},
	"model.Schedule.day_match":  model.Choices("day_match"),
	"model.Schedule.dst_gap":    {"run", "skip"},
	"model.Schedule.dst_repeat": {"once", "both"},
	"model.Schedule.misfire":    model.Choices("misfire"),
	"model.Schedule.otherwise":  model.Choices("otherwise"),
	"model.Schedule.overlap":    model.OverlapPolicies(),
	"model.Shard.why": {
		model.WhyPause, model.WhyManual, model.WhyVersion, model.WhyCancel, model.WhyReplace, model.WhyDrain, model.WhyResult, model.WhyTimeout,
	},
	"model.Shards.absent_nodes":  model.Choices("absent_nodes"),
	"model.Shards.items_format":  model.Choices("items_format"),
	"model.StartKind.isolation":  {model.IsolationPidns},
	"model.Subscription.add":     model.JobEvents(),
	"model.Subscription.mute":    append(model.JobEvents(), model.MuteAll),
	"model.Task.driver":          orEmpty(model.Drivers()),
	"model.Task.isolation":       model.Choices("isolation"),
	"model.Task.on_idle":         model.Choices("on_idle"),
	"model.Task.on_node_loss":    model.Choices("on_node_loss"),
	"model.Task.run_if":          model.Choices("run_if"),
	"model.TaskRetry.action":     {model.RetryKeeps, model.RetrySkips, model.RetryContinues, model.RetryRepeats, model.RetryAdds, model.RetryRemoves, model.RetryMarks},
	"model.Token.role":           tokenRoles,
	"model.Trigger.kind":         model.TriggerKinds(),
	"model.Wait.kind":            {model.WaitCondition, model.WaitPoll, model.WaitRetry, model.WaitChild, model.WaitRun, model.WaitApproval},
	"model.WorkCalendar.weekend": append(model.Weekdays(), model.NoWeekend),
}

// addEnum restricts the schema of a string, or the items of a list, to the given values, if there are any.
func addEnum(schema object, values []string) {
	if values == nil {
		return
	}
	if items, ok := schema["items"].(object); ok {
		schema = items
	}
	var unique []string
	for _, value := range values {
		if !slices.Contains(unique, value) {
			unique = append(unique, value)
		}
	}
	schema["enum"] = unique
}

func orEmpty(values []string) []string { return slices.Concat(values, []string{""}) }

func stringsOf[T ~string](values []T) []string {
	all := make([]string, len(values))
	for i, value := range values {
		all[i] = string(value)
	}
	return all
}
