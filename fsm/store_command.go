package fsm

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A command is encoded as a header of six bytes, the envelope, followed by a msgpack body:
//
//	byte 0    magic 0xF5
//	byte 1    version of the command's encoding
//	byte 2    flags; bit 0: a program that does not know the opcode may ignore the command;
//	          bit 1: the body is preceded by the length and the encoding of a [model.Actor]
//	byte 3    number of times that cluster time had been set, modulo 256; see [Stamp]
//	byte 4-5  opcode, big endian
const (
	envelopeSize   = model.EnvelopeBytes
	envelopeMagic  = 0xF5
	flagIgnorable  = 1
	flagActor      = 2
	actorLength    = 2 // big endian
	stampAt        = 3
	commandVersion = 1
)

// ErrMalformed means that a log entry cannot be decoded as a command.
var ErrMalformed = errors.New("malformed command")

// Batch holds several encoded commands in one log entry. They are applied in order, and the refusal of one does not
// affect the others.
type Batch struct {
	Commands [][]byte `codec:"c"`
}

// opDef is one row of the dispatch table.
type opDef struct {
	op    model.Opcode
	name  string
	apply func(c *change, body []byte) (any, error)
}

// def returns a row of the dispatch table. Its function decodes the body as a C, applies it, and adds the command to
// the audit log if a user issued it.
func def[C any](op model.Opcode, name string, apply func(*change, *C) (any, error)) opDef {
	return opDef{op, name, func(c *change, body []byte) (any, error) {
		var cmd C
		if err := model.Unmarshal(body, &cmd); err != nil {
			return nil, fmt.Errorf("%w: %s at index %d: %w", ErrMalformed, name, c.index, err)
		}
		answer, err := apply(c, &cmd)
		if err == nil && c.actor != nil {
			c.record(name, &cmd, answer)
		}
		return answer, err
	}}
}

// dispatch maps each opcode to its command. OpBatch is handled by the caller.
var dispatch = makeDispatch(
	def(model.OpPutJobs, "put_jobs", applyPutJobs),
	def(model.OpDeleteJob, "delete_job", applyDeleteJob),
	def(model.OpSetPaused, "set_paused", applySetPaused),
	def(model.OpDecideFires, "decide_fires", applyDecideFires),
	def(model.OpStartRun, "start_run", applyStartRun),
	def(model.OpCancelRun, "cancel_run", applyCancelRun),
	def(model.OpArmShards, "arm_shards", applyArmShards),
	def(model.OpReportAttempts, "report_attempts", applyReportAttempts),
	def(model.OpDisplaceShards, "displace_shards", applyDisplaceShards),
	def(model.OpRegisterNode, "register_node", applyRegisterNode),
	def(model.OpSetNodeStatus, "set_node_status", applySetNodeStatus),
	def(model.OpPruneHistory, "prune_history", applyPruneHistory),
	def(model.OpRaiseFormat, "raise_format", applyRaiseFormat),
	def(model.OpReplaceRuns, "replace_runs", applyReplaceRuns),
	def(model.OpTimeoutRuns, "timeout_runs", applyTimeoutRuns),
	def(model.OpRetryRun, "retry_run", applyRetryRun),
	def(model.OpRecordDeliveries, "record_deliveries", applyRecordDeliveries),
	def(model.OpNoteSlowRuns, "note_slow_runs", applyNoteSlowRuns),
	def(model.OpApplyFile, "apply_file", applyApplyFile),
	def(model.OpDeletePool, "delete_pool", applyDeletePool),
	def(model.OpDrainNode, "drain_node", applyDrainNode),
	def(model.OpEvictShards, "evict_shards", applyEvictShards),
	def(model.OpPutSettings, "put_settings", applyPutSettings),
	def(model.OpStartScaling, "start_scaling", applyStartScaling),
	def(model.OpAdvanceScaling, "advance_scaling", applyAdvanceScaling),
	def(model.OpCutTasks, "cut_tasks", applyCutTasks),
	def(model.OpForgetNodes, "forget_nodes", applyForgetNodes),
	def(model.OpNameCluster, "name_cluster", applyNameCluster),
	def(model.OpSetClock, "set_clock", applySetClock),
	def(model.OpCheckState, "check_state", applyCheckState),
	def(model.OpStageBackup, "stage_backup", applyStageBackup),
	def(model.OpRestoreBackup, "restore_backup", refuseRestore),
	def(model.OpConfirmDead, "confirm_dead", applyConfirmDead),
	def(model.OpSecureCluster, "secure_cluster", applySecureCluster),
	def(model.OpKeepPublicKey, "keep_public_key", applyKeepPublicKey),
	def(model.OpPutToken, "put_token", applyPutToken),
	def(model.OpDeleteToken, "delete_token", applyDeleteToken),
	def(model.OpEndSessions, "end_sessions", applyEndSessions),
	def(model.OpPutSecret, "put_secret", applyPutSecret),
	def(model.OpDeleteSecret, "delete_secret", applyDeleteSecret),
	def(model.OpNoteOutage, "note_outage", applyNoteOutage),
	def(model.OpNoteWaits, "note_waits", applyNoteWaits),
	def(model.OpQueueBackfills, "queue_backfills", applyQueueBackfills),
	def(model.OpCancelBackfills, "cancel_backfills", applyCancelBackfills),
	def(model.OpPauseMany, "pause_many", applyPauseMany),
	def(model.OpApplyReceivers, "apply_receivers", applyApplyReceivers),
	def(model.OpDeleteReceiver, "delete_receiver", applyDeleteReceiver),
	def(model.OpRecordMessages, "record_messages", applyRecordMessages),
	def(model.OpNoteLateRuns, "note_late_runs", applyNoteLateRuns),
	def(model.OpNoteConditions, "note_conditions", applyNoteConditions),
	def(model.OpApplyDeclared, "apply_declared", applyApplyDeclared),
	def(model.OpDeleteCalendar, "delete_calendar", applyDeleteCalendar),
	def(model.OpReleaseJob, "release_job", applyReleaseJob),
	def(model.OpNoteTrigger, "note_trigger", applyNoteTrigger),
	def(model.OpMarkFaulty, "mark_faulty", applyMarkFaulty),
	def(model.OpClearFault, "clear_fault", applyClearFault),
	def(model.OpRetryShards, "retry_shards", applyRetryShards),
	def(model.OpSetParallel, "set_parallel", applySetParallel),
	def(model.OpUpdateRun, "update_run", applyUpdateRun),
	def(model.OpDateSuccesses, "date_successes", applyDateSuccesses),
	def(model.OpRevokeLeases, "revoke_leases", applyRevokeLeases),
	def(model.OpSetRaftTimings, "set_raft_timings", applySetRaftTimings),
	def(model.OpNoteElection, "note_election", applyNoteElection),
	def(model.OpNoteLeader, "note_leader", applyNoteLeader),
	def(model.OpNoteSlowDisk, "note_slow_disk", applyNoteSlowDisk),
	def(model.OpPauseHandover, "pause_handover", applyPauseHandover),
	def(model.OpAbortRun, "abort_run", applyAbortRun),
	def(model.OpContinueBacklog, "continue_backlog", applyContinueBacklog),
	def(model.OpPutQuota, "put_quota", applyPutQuota),
	def(model.OpDeleteQuota, "delete_quota", applyDeleteQuota),
	def(model.OpNoteTokenUse, "note_token_use", applyNoteTokenUse),
	def(model.OpPutSilence, "put_silence", applyPutSilence),
	def(model.OpExpireSilence, "expire_silence", applyExpireSilence),
	def(model.OpAdvanceSilence, "advance_silence", applyAdvanceSilence),
	def(model.OpRepeatAlerts, "repeat_alerts", applyRepeatAlerts),
	def(model.OpDeleteExecutorApp, "delete_executor_app", applyDeleteExecutorApp),
	def(model.OpChangeExecutors, "change_executors", applyChangeExecutors),
	def(model.OpRecordCallbacks, "record_callbacks", applyRecordCallbacks),
	def(model.OpHandOverCalls, "hand_over_calls", applyHandOverCalls),
	def(model.OpRegisterWorker, registerWorkerName, applyRegisterWorker),
	def(model.OpDecideWaits, "decide_waits", applyDecideWaits),
	def(model.OpDecideApproval, "decide_approval", applyDecideApproval),
	def(model.OpRetryRunWithOptions, "retry_run_with", applyRetryRunWithOptions),
	def(model.OpReleaseTimes, "release_times", applyReleaseTimes),
	def(model.OpNoteClockRestart, "note_clock_restart", applyNoteClockRestart),
	def(model.OpClaimAttempts, "claim_attempts", applyClaimAttempts),
	def(model.OpEraseHistory, "erase_history", applyEraseHistory),
	def(model.OpDismissFailures, "dismiss_failures", applyDismissFailures),
	def(model.OpSetValueKeys, "set_value_keys", applySetValueKeys),
	def(model.OpNoteRefusedCall, "note_refused_call", applyNoteRefusedCall),
	def(model.OpRunCommand, runCommandName, applyRunCommand),
	def(model.OpSetNodeLabels, "set_node_labels", applySetNodeLabels),
	def(model.OpDecideQueuedTime, "decide_queued_time", applyDecideQueuedTime),
	def(model.OpUpdateWaitingRuns, "update_waiting_runs", applyUpdateWaitingRuns),
	def(model.OpRecordMissedTimes, "record_missed_times", applyRecordMissedTimes),
	def(model.OpForgetKeys, "forget_keys", applyForgetKeys),
)

func makeDispatch(defs ...opDef) map[model.Opcode]opDef {
	m := make(map[model.Opcode]opDef, len(defs))
	for _, d := range defs {
		m[d.op] = d
	}
	return m
}

// Encode writes a command as a log entry.
func Encode(op model.Opcode, command any) []byte {
	entry := make([]byte, envelopeSize)
	entry[0], entry[1] = envelopeMagic, commandVersion
	binary.BigEndian.PutUint16(entry[4:], uint16(op))
	return model.Append(entry, command)
}

// opened is a command whose envelope has been decoded.
type opened struct {
	op        model.Opcode
	version   byte
	ignorable bool
	stamp     byte
	actor     *model.Actor
	body      []byte
}

func openEntry(entry []byte) (opened, error) {
	if len(entry) < envelopeSize || entry[0] != envelopeMagic {
		return opened{}, fmt.Errorf("%w: %d bytes without the envelope", ErrMalformed, len(entry))
	}
	e := opened{
		op:        model.Opcode(binary.BigEndian.Uint16(entry[4:])),
		version:   entry[1],
		ignorable: entry[2]&flagIgnorable != 0,
		stamp:     entry[stampAt],
		body:      entry[envelopeSize:],
	}
	if entry[2]&flagActor == 0 || e.version > commandVersion {
		return e, nil
	}
	var err error
	e.actor, e.body, err = splitActor(e.body)
	return e, err
}
