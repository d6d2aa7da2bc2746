package fsm

import (
	"encoding/hex"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// commandTypes holds the body of every opcode.
var commandTypes = map[model.Opcode]func() any{
	model.OpBatch:          func() any { return new(Batch) },
	model.OpPutJobs:        func() any { return new(model.PutJobs) },
	model.OpDeleteJob:      func() any { return new(DeleteJob) },
	model.OpSetPaused:      func() any { return new(SetPaused) },
	model.OpDecideFires:    func() any { return new(DecideFires) },
	model.OpStartRun:       func() any { return new(StartRun) },
	model.OpCancelRun:      func() any { return new(CancelRun) },
	model.OpArmShards:      func() any { return new(ArmShards) },
	model.OpReportAttempts: func() any { return new(ReportAttempts) },
	model.OpDisplaceShards: func() any { return new(DisplaceShards) },
	model.OpRegisterNode:   func() any { return new(RegisterNode) },
	model.OpSetNodeStatus:  func() any { return new(SetNodeStatus) },
	model.OpPruneHistory:   func() any { return new(PruneHistory) },
	model.OpRaiseFormat:    func() any { return new(RaiseFormat) },
	model.OpReplaceRuns:    func() any { return new(ReplaceRuns) },
	model.OpTimeoutRuns:    func() any { return new(TimeoutRuns) },
	model.OpRetryRun:       func() any { return new(RetryRun) },

	model.OpRecordDeliveries: func() any { return new(RecordDeliveries) },
	model.OpNoteSlowRuns:     func() any { return new(NoteSlowRuns) },
	model.OpApplyFile:        func() any { return new(model.ApplyFile) },
	model.OpDeletePool:       func() any { return new(DeletePool) },
	model.OpDrainNode:        func() any { return new(DrainNode) },
	model.OpEvictShards:      func() any { return new(EvictShards) },
	model.OpPutSettings:      func() any { return new(PutSettings) },
	model.OpStartScaling:     func() any { return new(StartScaling) },
	model.OpAdvanceScaling:   func() any { return new(AdvanceScaling) },

	model.OpCutTasks:    func() any { return new(CutTasks) },
	model.OpForgetNodes: func() any { return new(ForgetNodes) },
	model.OpNameCluster: func() any { return new(NameCluster) },
	model.OpSetClock:    func() any { return new(SetClock) },
	model.OpCheckState:  func() any { return new(CheckState) },

	model.OpStageBackup:   func() any { return new(StageBackup) },
	model.OpRestoreBackup: func() any { return new(RestoreBackup) },

	model.OpConfirmDead: func() any { return new(ConfirmDead) },

	model.OpSecureCluster: func() any { return new(SecureCluster) },
	model.OpKeepPublicKey: func() any { return new(KeepPublicKey) },
	model.OpPutToken:      func() any { return new(PutToken) },
	model.OpDeleteToken:   func() any { return new(DeleteToken) },
	model.OpEndSessions:   func() any { return new(EndSessions) },
	model.OpPutSecret:     func() any { return new(PutSecret) },
	model.OpDeleteSecret:  func() any { return new(DeleteSecret) },

	model.OpSetRaftTimings:   func() any { return new(SetRaftTimings) },
	model.OpNoteElection:     func() any { return new(NoteElection) },
	model.OpNoteLeader:       func() any { return new(NoteLeader) },
	model.OpNoteSlowDisk:     func() any { return new(NoteSlowDisk) },
	model.OpNoteOutage:       func() any { return new(NoteOutage) },
	model.OpNoteWaits:        func() any { return new(NoteWaits) },
	model.OpQueueBackfills:   func() any { return new(QueueBackfills) },
	model.OpDecideQueuedTime: func() any { return new(DecideQueuedTime) },
	model.OpCancelBackfills:  func() any { return new(CancelBackfills) },
	model.OpPauseMany:        func() any { return new(PauseMany) },

	model.OpNoteClockRestart:  func() any { return new(NoteClockRestart) },
	model.OpClaimAttempts:     func() any { return new(ClaimAttempts) },
	model.OpSetValueKeys:      func() any { return new(SetValueKeys) },
	model.OpNoteRefusedCall:   func() any { return new(NoteRefusedCall) },
	model.OpRunCommand:        func() any { return new(RunCommand) },
	model.OpSetNodeLabels:     func() any { return new(SetNodeLabels) },
	model.OpRecordMissedTimes: func() any { return new(RecordMissedTimes) },
	model.OpForgetKeys:        func() any { return new(ForgetKeys) },
	model.OpEraseHistory:      func() any { return new(EraseHistory) },
	model.OpDismissFailures:   func() any { return new(DismissFailures) },

	model.OpApplyDeclared:  func() any { return new(model.ApplyDeclared) },
	model.OpDeleteCalendar: func() any { return new(DeleteCalendar) },
	model.OpReleaseJob:     func() any { return new(ReleaseJob) },
	model.OpNoteTrigger:    func() any { return new(model.NoteTrigger) },
	model.OpMarkFaulty:     func() any { return new(MarkFaulty) },
	model.OpClearFault:     func() any { return new(ClearFault) },

	model.OpRetryShards:   func() any { return new(RetryShards) },
	model.OpSetParallel:   func() any { return new(SetParallel) },
	model.OpUpdateRun:     func() any { return new(UpdateRun) },
	model.OpDateSuccesses: func() any { return new(DateSuccesses) },
	model.OpRevokeLeases:  func() any { return new(RevokeLeases) },

	model.OpPauseHandover: func() any { return new(PauseHandover) },
	model.OpAbortRun:      func() any { return new(CancelRun) },

	model.OpUpdateWaitingRuns: func() any { return new(UpdateWaitingRuns) },

	model.OpContinueBacklog: func() any { return new(ContinueBacklog) },

	model.OpPutQuota:     func() any { return new(PutQuota) },
	model.OpDeleteQuota:  func() any { return new(DeleteQuota) },
	model.OpNoteTokenUse: func() any { return new(NoteTokenUse) },

	model.OpDeleteExecutorApp: func() any { return new(DeleteExecutorApp) },
	model.OpChangeExecutors:   func() any { return new(ChangeExecutors) },
	model.OpRecordCallbacks:   func() any { return new(RecordCallbacks) },
	model.OpHandOverCalls:     func() any { return new(HandOverCalls) },

	model.OpPutSilence:     func() any { return new(PutSilence) },
	model.OpExpireSilence:  func() any { return new(ExpireSilence) },
	model.OpAdvanceSilence: func() any { return new(AdvanceSilence) },
	model.OpRepeatAlerts:   func() any { return new(RepeatAlerts) },

	model.OpRegisterWorker: func() any { return new(RegisterWorker) },

	model.OpDecideWaits:         func() any { return new(DecideWaits) },
	model.OpDecideApproval:      func() any { return new(DecideApproval) },
	model.OpRetryRunWithOptions: func() any { return new(RetryRunWithOptions) },
	model.OpReleaseTimes:        func() any { return new(ReleaseTimes) },

	model.OpApplyReceivers: func() any { return new(model.ApplyReceivers) },
	model.OpDeleteReceiver: func() any { return new(DeleteReceiver) },
	model.OpRecordMessages: func() any { return new(RecordMessages) },
	model.OpNoteLateRuns:   func() any { return new(NoteLateRuns) },
	model.OpNoteConditions: func() any { return new(NoteConditions) },
}

// TestCommandEncodings pins the bytes of every command, each field filled: a
// field that is renamed, retyped or lost shows here before it does in a cluster
// of two versions.
func TestCommandEncodings(t *testing.T) {
	names := map[model.Opcode]string{model.OpBatch: "batch"}
	for op, d := range dispatch {
		names[op] = d.name
	}
	for op := range commandTypes {
		if names[op] == "" {
			t.Errorf("opcode %d has a sample but no command", op)
		}
	}
	var list strings.Builder
	for _, op := range slices.Sorted(maps.Keys(names)) {
		fmt.Fprintf(&list, "%d %s\n", op, names[op])
		fresh := commandTypes[op]
		if fresh == nil {
			t.Errorf("opcode %d (%s) has no sample in this test and so no golden file", op, names[op])
			continue
		}
		t.Run(names[op], func(t *testing.T) {
			command := filled(fresh())
			entry := Encode(op, command)
			golden(t, "command_"+names[op], hexLines(entry))
			opened, err := openEntry(entry)
			if err != nil || opened.op != op || opened.version != commandVersion || opened.ignorable {
				t.Fatalf("opened as %+v, %v", opened, err)
			}
			checkDecodes(t, opened.body, command, fresh())
		})
	}
	golden(t, "opcodes", list.String())
}

// TestRowEncodings pins the bytes of every row of a snapshot.
func TestRowEncodings(t *testing.T) {
	if len(rowTypes) != len(layouts) {
		t.Errorf("%d tables, %d of them in snapshots", len(layouts), len(rowTypes))
	}
	var list strings.Builder
	for _, row := range rowTypes {
		fmt.Fprintf(&list, "%d %s\n", row.number, row.table)
		t.Run(row.table.String(), func(t *testing.T) {
			value := filled(row.fresh())
			b := model.Marshal(value)
			golden(t, "row_"+row.table.String(), hexLines(b))
			checkDecodes(t, b, value, row.fresh())
		})
	}
	golden(t, "rows", list.String())
}

func checkDecodes(t *testing.T, body []byte, want, into any) {
	t.Helper()
	if err := model.Unmarshal(body, into); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, into, samePacked); diff != "" {
		t.Errorf("decoded (-encoded +decoded):\n%s", diff)
	}
}

// TestEncodingIsCanonical: equal values are equal bytes, however their maps were
// built.
func TestEncodingIsCanonical(t *testing.T) {
	want := model.Marshal(filled(new(model.Task)))
	for range 100 {
		task := filled(new(model.Task)).(*model.Task)
		env := map[string]string{}
		for k, v := range task.Env {
			env[k] = v
		}
		task.Env = env
		if got := model.Marshal(task); string(got) != string(want) {
			t.Fatalf("%x\n%x", got, want)
		}
	}
}

// TestEncodingOmitsNothingThatIsSet walks every field of every type: two values
// that differ in one field must differ in bytes.
func TestEncodingOmitsNothingThatIsSet(t *testing.T) {
	for op, fresh := range commandTypes {
		zero := model.Marshal(fresh())
		v := reflect.ValueOf(fresh()).Elem()
		for i := range v.NumField() {
			value := reflect.ValueOf(fresh())
			n := 0
			fill(value.Elem().Field(i), &n)
			if string(model.Marshal(value.Interface())) == string(zero) {
				t.Errorf("opcode %d: field %s is not encoded", op, v.Type().Field(i).Name)
			}
		}
	}
}

// samePacked compares specs by what they say.
var samePacked = cmp.Transformer("spec", func(v *model.JobVersion) any {
	return []any{v.Namespace, v.Name, v.Version, v.CreatedAt, v.Spec(), v.Reads, v.History(), v.By, v.DeletedAt, v.DeletedBy, v.Source, v.Precursor}
})

// filled sets every field of *v, deep, each to another value.
func filled(v any) any {
	n := 0
	fill(reflect.ValueOf(v).Elem(), &n)
	return v
}

// movedFields maps each field that was moved within its struct to the field that preceded it when the golden files were
// written. The values in those files depend on the order in which fields are filled.
var movedFields = map[reflect.Type]map[string]string{
	reflect.TypeFor[model.Run]():   {"TimedOut": "Deadline", "FailedBefore": "Retries", "Blocked": "UpstreamRunID"},
	reflect.TypeFor[model.Shard](): {"Uncut": "Losses"},
}

// youngerFields are those that their type has got since its golden files were written, which
// never change. TestYoungerFields pins each by itself.
var youngerFields = map[reflect.Type][]string{
	reflect.TypeFor[model.Task]():           {"NoNewPrivs", "NoOutputCopy", "PrivateTmp", "Container", "RunIfStopped", "Exprs", "When", "Poll", "ExitCodes", "Shell", "ScriptReferences", "Files", "NoWorkspace", "IdleTimeout", "OnIdle", "Other", "Message", "Handler", "Sensitive", "Approvers", "ExcludeStarter"},
	reflect.TypeFor[model.Node]():           {"Podman", "Fault", "RecoveredAt", "Relapses", "Revoked", "Worker", "Enrollment", "NoJobs", "Crashes", "StopAfterGrows", "JobUser"},
	reflect.TypeFor[RestoreBackup]():        {"Pin", "HasArchive"},
	reflect.TypeFor[model.RestoreOptions](): {"RevokeTokens"},
	reflect.TypeFor[model.HistoryLosses]():  {"MovedArchive"},
	reflect.TypeFor[model.Fire]():           {"Prior", "NoWork", "Upstream", "Own", "Cause", "StartedAt", "EndedAt", "Result", "Failure", "Healed", "HealedBy", "HealResult", "RetryWait"},
	reflect.TypeFor[model.Run](): {
		"For", "Jitter", "Cause", "Failure", "CancelledBy", "Nodes", "LateAt", "Origin", "UpstreamAt", "UpstreamDay", "LateResult", "Resumed", "EndedBefore", "StoppedAt", "RetryOf", "Held", "Cleanup", "CleanupCheck", "CleanupIdle", "Series", "RepeatedBy", "Masked",
		"ParamsTrusted", "ParamsGiven", "TimeOffset", "WakeAt", "Caller", "Workspace", "RemovedAttempts", "Premature", "Renewed", "Hosts", "Moved", "HasSensitive",
		"Part", "LoadsFrom", "Owed", "Selection", "RequestedBy", "Command", "Side", "Idle", "Healing", "FollowsMakeUp", "WaitsForMakeUp", "KeepsVersion", "InheritsNodes", "OtherParams", "OtherFailures", "OmittedFailures",
		"FollowedAt", "InheritedZone", "OverlapGroup", "LastSuccess", "ReadsLastSuccess", "TaskLastSuccess", "SkippedLoad", "SuccessUnknown", "Again", "ParamsChanged", "StartedBy", "ApprovedBy", "RetryWait", "ErrorLine",
	},
	reflect.TypeFor[model.Job](): {"PausedBy", "PauseID", "DeletedAt", "DeletedBy", "Shadow", "ReleasedAt", "NamedPauseBy", "NamedPauseAt", "PausedUntil", "PauseReason", "AdHoc"},
	reflect.TypeFor[model.JobStats](): {
		"FailingSince", "LastEndedAt", "LastSuccessAt", "MissedAt", "Late", "Backfills", "Sums", "Use", "FailedFor", "TimesDue", "DueSince", "LastTook", "Stall", "UsualTook", "Averaged", "Turns",
		"SucceededFor", "SucceededBefore", "UncountedSince", "Spared", "Removed", "BackfillsRemovedUntil", "DiscardedUntil", "OtherSums", "Troubled", "SuccessDroppedAt",
	},
	reflect.TypeFor[RetryRun]():      {"Basis", "Loads"},
	reflect.TypeFor[model.Trigger](): {"Secret", "Events"},
	reflect.TypeFor[model.Trouble](): {"Tasks", "Parts", "Unfinished"},

	reflect.TypeFor[model.BackfillParams](): {"Side"},

	reflect.TypeFor[model.Workspace]():    {"Expired", "Filled"},
	reflect.TypeFor[model.History]():      {"Outcomes", "Archive"},
	reflect.TypeFor[model.Settings]():     {"Outages", "Pauses", "HandoverPause", "MeasuredTimings", "Elections", "SlowDisks", "ClockRestarts", "Losses", "Archive", "ValueKeys"},
	reflect.TypeFor[FireDecision]():       {"Cause", "Jitter", "Local", "Move", "Moved", "Schedules"},
	reflect.TypeFor[model.Cursor]():       {"Local"},
	reflect.TypeFor[AttemptReport]():      {"NoRoom", "Fault", "Elsewhere", "Used", "Masked", "Final", "Executor", "Generation", "ErrorLine", "OutputBytes"},
	reflect.TypeFor[model.Placing]():      {"Strategy"},
	reflect.TypeFor[PruneHistory]():       {"Forget", "Counts"},
	reflect.TypeFor[model.JobVersion]():   {"InheritsZone", "By", "DeletedAt", "DeletedBy", "Source", "Precursor"},
	reflect.TypeFor[model.PutJob]():       {"InheritsZone", "Passed", "Source", "Shadow", "Basis", "KeepPause", "MustBeNew", "Local"},
	reflect.TypeFor[model.JobSource]():    {"Commit"},
	reflect.TypeFor[model.JobSpec]():      {"MakeUp", "SharedWith", "Receivers", "LateAfter", "Triggers", "Paused", "AfterWhen", "AfterTimezone", "Timezone", "Workspace", "OutputFrom", "Files", "OverlapBy"},
	reflect.TypeFor[StartRun]():           {"Queue", "Key", "Part", "Basis", "Selection", "For", "Call", "Hold", "Notified", "Upstream", "UpstreamAt", "RetryOf", "Masked", "Time", "NotBefore", "Trusted", "Moved", "Schedules", "Again"},
	reflect.TypeFor[model.Token]():        {"Job", "Jobs", "Groups", "Isolated", "Rate", "LastUsedAt", "Place"},
	reflect.TypeFor[model.Schedule]():     {"From", "DayMatch", "OnlyOn", "Otherwise", "Calendar", "Pins", "Params"},
	reflect.TypeFor[model.Event]():        {"Approval", "Subject", "Cause", "FailedInRow", "Resolves", "Reminder", "Problem", "Group", "Closed", "UndoneFrom"},
	reflect.TypeFor[model.Condition]():    {"Problem", "Job", "Since", "RecordedAt", "Group", "Closed"},
	reflect.TypeFor[model.Notification](): {"Receiver", "Repeats", "Incident", "Since", "Start", "Refusals", "Part", "Announces"},
	reflect.TypeFor[NotifyStats]():        {"Merged", "Withdrawn", "Receivers", "ForReceivers"},
	reflect.TypeFor[model.Shards]():       {"NoItems", "ItemsFormat", "Names", "AbsentNodes", "PerExecutor", "MaxFailures"},
	reflect.TypeFor[model.Shard]():        {"Label", "Deferred", "FailedStarts", "Offered", "Wait", "PollUntil", "Opener", "InWorkspace", "App", "Executor", "Child"},
	reflect.TypeFor[model.Attempt]():      {"Awaited", "Void", "Late", "ReplacedUpTo", "WasIdle", "Call", "StopAfterLower", "StopAfterUpper", "ClockRestarts", "Unclaimed", "ErrorLine", "OutputBytes"},
	reflect.TypeFor[model.RunTask]():      {"Omitted", "Passed", "Skipped", "LeftOut", "OmitsDrained", "MaxParallel", "Deferred", "Masked", "Decided", "Placeholder", "UpdateChild", "LessTrusted", "Child", "Approval", "IdleAlerted", "Executors", "Relays", "ResultRelays", "MarkedDone", "ThrottledIn", "TookOffset", "IdleCalls"},
	reflect.TypeFor[model.Notify]():       {"Task", "Job", "Params", "ParamsFrom"},
	reflect.TypeFor[model.Autoscale]():    {"Hours", "MaxPerHour", "JoinWithin", "WorkerTokens"},
	reflect.TypeFor[Cut]():                {"LeftOut", "OmitsDrained", "Failure"},
	reflect.TypeFor[Placement]():          {"Version"},
	reflect.TypeFor[model.Alert]():        {"For", "HeldBy", "Unannounced", "Unsent", "NotifiedAt"},
	reflect.TypeFor[model.ReceiverSpec](): {"Except", "AllNamespaces", "RepeatInterval", "Language", "Timezone"},
	reflect.TypeFor[Message]():            {"Refused", "Split", "Rejoin"},
	reflect.TypeFor[Follow]():             {"Days", "For", "GapFrom", "GapUntil", "Nodes"},
	reflect.TypeFor[Success]():            {"Nodes"},
	reflect.TypeFor[QueuedSuccess]():      {"Nodes", "Marked"},

	reflect.TypeFor[RetryRunWithOptions]():     {"MarkDone", "MarkUnstarted"},
	reflect.TypeFor[RegisterNode]():            {"Crashed"},
	reflect.TypeFor[model.WorkerDescription](): {"Crashed", "StopAfterGrows", "JobUser"},
	reflect.TypeFor[RevokeLeases]():            {"At"},
	reflect.TypeFor[SilentNode]():              {"Stopped", "Wait"},
	reflect.TypeFor[model.Revocation]():        {"Since", "Wait"},
	reflect.TypeFor[model.Defaults]():          {"StopAfter", "History", "Timeout", "Env"},
	reflect.TypeFor[DecideApproval]():          {"By"},
	reflect.TypeFor[RaiseFormat]():             {"At"},

	reflect.TypeFor[BackfillTime]():          {"LoadsFrom", "Archived", "Jitter", "Moved", "Schedules", "ScheduleDigest"},
	reflect.TypeFor[model.Backfill]():        {"LoadsFrom", "Overflow", "Answer", "Repeats", "Resumes", "Uncounted", "NoWork", "Prior", "Upstream", "UnlessDone", "Again", "Jitter", "Given", "HadParams", "Moved", "Schedules", "ScheduleDigest"},
	reflect.TypeFor[QueueBackfills]():        {"Answer", "Anew", "Failed", "Given", "Undone"},
	reflect.TypeFor[model.JobStart]():        {"Secrets", "Inputs", "Nodes"},
	reflect.TypeFor[model.OfferedResult]():   {"Masked"},
	reflect.TypeFor[model.ClusterSettings](): {"LeaderRegion", "RaftTimeout", "TokenRate"},
	reflect.TypeFor[model.Pause]():           {"Binding", "Until", "Reason"},
	reflect.TypeFor[PauseMany]():             {"Binding", "Until", "Reason"},
	reflect.TypeFor[SetPaused]():             {"Until", "Reason"},
	reflect.TypeFor[model.AuditRow]():        {"Namespaces"},
	reflect.TypeFor[model.ExitResult]():      {"HTTPStatus", "IdleTimeout", "BodyMismatch"},
	reflect.TypeFor[model.Reads]():           {"Bodies"},
	reflect.TypeFor[model.Cause]():           {"App", "Jobs", "OnRequest"},
	reflect.TypeFor[model.ScaleStep]():       {"ErrorCode"},
	reflect.TypeFor[model.ApplyDeclared]():   {"Apps", "Expect"},
	reflect.TypeFor[model.Receiver]():        {"SpecIndex"},
	reflect.TypeFor[model.HTTPCall]():        {"Query", "ExpectedBody"},
	reflect.TypeFor[model.Expr]():            {"Format"},
	reflect.TypeFor[model.Param]():           {"FreeText", "Sensitive"},
	reflect.TypeFor[WaitDecision]():          {"Gate", "SameParams", "Hosts"},
	reflect.TypeFor[model.ApprovalRequest](): {"Hosts", "HostCount"},
	reflect.TypeFor[model.MaskedOutput]():    {"SealedOutput", "SealedItems", "Relay"},
	reflect.TypeFor[model.MaskedParams]():    {"Sealed", "OverlapGroup", "Digest", "Error"},
	reflect.TypeFor[model.Erasure]():         {"MoreRunIDs"},
	reflect.TypeFor[EraseHistory]():          {"Related"},
	reflect.TypeFor[model.HandlerResult]():   {"Sealed"},
	reflect.TypeFor[Callback]():              {"Sealed"},
	reflect.TypeFor[model.Caller]():          {"Shard", "Root", "Reserved"},
}

// unreleasedFields holds the fields of the task attributes whose log format has not been recorded. Their encoding may
// still change, so no golden file has them. Once the format is recorded, they must be added to youngerFields.
var unreleasedFields = func() map[reflect.Type][]string {
	var task model.Task
	unreleased := map[any]bool{}
	for _, a := range model.TaskAttributes() {
		unreleased[a.MakeField(&task)] = !a.Feature.InFormat(lastRecordedFormat)
	}
	found := map[reflect.Type][]string{}
	for _, part := range []any{&task, task.Container, task.HTTP, task.Handler, task.Other} {
		v := reflect.ValueOf(part).Elem()
		for field, value := range v.Fields() {
			if unreleased[value.Addr().Interface()] {
				found[v.Type()] = append(found[v.Type()], field.Name)
			}
		}
	}
	return found
}()

// TestYoungerFields pins the bytes of a value that has nothing but one such field.
func TestYoungerFields(t *testing.T) {
	for of, names := range youngerFields {
		for _, name := range names {
			t.Run(of.Name()+"."+name, func(t *testing.T) {
				if slices.Contains(unreleasedFields[of], name) {
					t.Error("the format of a released attribute must not change")
				}
				value, n := reflect.New(of), 0
				fill(value.Elem().FieldByName(name), &n)
				if s := specWith(value.Interface()); s != nil && s.Format() <= releasedFormat {
					t.Error("older nodes would leave it out: JobSpec.Format must return the format that brings it")
				}
				b := model.Marshal(value.Interface())
				golden(t, "field_"+of.Name()+"_"+name, hexLines(b))
				checkDecodes(t, b, value.Interface(), reflect.New(of).Interface())
			})
		}
	}
}

// specWith returns a job that has the value as a part; nil if jobs have no such part.
func specWith(part any) *model.JobSpec {
	switch part := part.(type) {
	case *model.JobSpec:
		return part
	case *model.Schedule:
		return &model.JobSpec{Schedules: []model.Schedule{*part}}
	case *model.Placing:
		return &model.JobSpec{Placing: *part}
	case *model.Shards:
		return &model.JobSpec{Tasks: []model.Task{{Shards: part}}}
	case *model.Notify:
		return &model.JobSpec{Notify: []model.Notify{*part}}
	case *model.History:
		return &model.JobSpec{History: *part}
	case *model.Task:
		return &model.JobSpec{Tasks: []model.Task{*part}}
	}
	return nil
}

func fill(v reflect.Value, n *int) {
	if p, ok := v.Addr().Interface().(*model.PackedSpec); ok {
		var s model.JobSpec
		fill(reflect.ValueOf(&s).Elem(), n)
		p.Pack(&s)
		return
	}
	*n++
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int32, reflect.Int64:
		v.SetInt(int64(*n) * 1_000_003)
	case reflect.Uint8:
		v.SetUint(uint64(*n % 256))
	case reflect.Uint32, reflect.Uint64:
		v.SetUint(uint64(*n) * 1_000_000_007)
	case reflect.Float64:
		v.SetFloat(float64(*n) + 0.125)
	case reflect.String:
		v.SetString(fmt.Sprintf("text-%d", *n))
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i), n)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fill(v.Index(0), n)
		fill(v.Index(1), n)
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range 3 {
			k, e := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			fill(k, n)
			fill(e, n)
			v.SetMapIndex(k, e)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), n)
	case reflect.Struct:
		for i := range v.NumField() {
			name, moved := v.Type().Field(i).Name, movedFields[v.Type()]
			younger := slices.Contains(youngerFields[v.Type()], name) || slices.Contains(unreleasedFields[v.Type()], name)
			if !younger && moved[name] == "" && v.Type().Field(i).Tag.Get("codec") != "-" {
				fill(v.Field(i), n)
			}
			for field, predecessor := range moved {
				if predecessor == name {
					fill(v.FieldByName(field), n)
				}
			}
		}
	default:
		panic("a replicated type has a field of kind " + v.Kind().String())
	}
}

func hexLines(b []byte) string {
	var out strings.Builder
	for chunk := range slices.Chunk(b, 32) {
		out.WriteString(hex.EncodeToString(chunk) + "\n")
	}
	return out.String()
}

// TestDecodeSharesNothing: raft and the reader of snapshots use their buffers
// again.
func TestDecodeSharesNothing(t *testing.T) {
	for op, fresh := range commandTypes {
		want := filled(fresh())
		b, got := model.Marshal(want), fresh()
		if err := model.Unmarshal(b, got); err != nil {
			t.Fatal(err)
		}
		for i := range b {
			b[i] = 0xff
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("opcode %d changed with its bytes:\n%s", op, diff)
		}
	}
}
