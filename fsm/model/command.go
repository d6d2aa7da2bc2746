package model

import (
	"fmt"
	"sync"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// Opcode identifies a command in the log. Opcodes are never changed or reused.
type Opcode uint16

// The opcodes. Their comments say what proposes each command.
const (
	OpBatch          Opcode = 1  // the proposer, around what is in flight
	OpPutJobs        Opcode = 2  // PUT /v1/jobs: all of them or none
	OpDeleteJob      Opcode = 3  // DELETE /v1/jobs/{name}
	OpSetPaused      Opcode = 4  // pause and resume; the leader, when a timed pause ends
	OpDecideFires    Opcode = 5  // the firing loop
	OpStartRun       Opcode = 6  // POST /v1/jobs/{name}/run
	OpCancelRun      Opcode = 7  // POST /v1/runs/{id}/cancel
	OpArmShards      Opcode = 8  // the placing loop
	OpReportAttempts Opcode = 9  // nodes, through the leader
	OpDisplaceShards Opcode = 10 // the loop for lost nodes (move, lose); the placing loop (skip, miss, orphan)
	OpRegisterNode   Opcode = 11 // the leader, on a heartbeat with news
	OpSetNodeStatus  Opcode = 12 // PUT /v1/nodes/{name}/status
	OpPruneHistory   Opcode = 13 // the pruning loop, once a minute
	OpRaiseFormat    Opcode = 14 // the leader, once every member knows a newer format
	OpReplaceRuns    Opcode = 15 // the replacing loop
	OpTimeoutRuns    Opcode = 16 // the loop for deadlines
	OpRetryRun       Opcode = 17 // POST /v1/runs/{id}/retry

	OpRecordDeliveries Opcode = 18 // the notifier
	OpNoteSlowRuns     Opcode = 19 // the loop for slow runs
	OpApplyFile        Opcode = 21 // PUT /v1/jobs with pools: all or nothing
	OpDeletePool       Opcode = 22 // DELETE /v1/pools/{name}
	OpDrainNode        Opcode = 23 // PUT /v1/nodes/{name}/status with a deadline; a node that stops
	OpEvictShards      Opcode = 24 // the loop for lost nodes, past the deadline of a drain
	OpPutSettings      Opcode = 25 // PUT /v1/settings
	OpStartScaling     Opcode = 26 // the autoscaler: a decision
	OpAdvanceScaling   Opcode = 27 // the autoscaler: the outcome of a step

	OpCutTasks    Opcode = 28 // the placing loop: the nodes that a per_node task has shards for
	OpForgetNodes Opcode = 29 // the pruning loop: nodes that are gone for good
	OpNameCluster Opcode = 30 // the leader, once every member knows the command
	OpSetClock    Opcode = 31 // PUT /v1/clock
	OpCheckState  Opcode = 32 // the leader, every five minutes: a state to compare

	OpStageBackup   Opcode = 40 // POST /v1/backup/restore: a piece of the backup
	OpRestoreBackup Opcode = 41 // the same: the last entry, never in a batch

	OpConfirmDead Opcode = 42 // POST /v1/nodes/{name}/confirm-dead; the fencing loop

	OpSecureCluster Opcode = 43 // POST /v1/secure; the leader of a cluster that began with a key
	OpKeepPublicKey Opcode = 44 // the leader, once it has a key file, and when its first key has changed
	OpPutToken      Opcode = 45 // POST /v1/tokens
	OpDeleteToken   Opcode = 46 // DELETE /v1/tokens/{name}
	OpPutSecret     Opcode = 47 // PUT /v1/secrets/{name}
	OpDeleteSecret  Opcode = 48 // DELETE /v1/secrets/{name}

	OpNoteOutage      Opcode = 50 // a new leader, after a time without one
	OpNoteWaits       Opcode = 51 // the loop for late runs
	OpQueueBackfills  Opcode = 52 // POST /v1/heal, POST /v1/jobs/{name}/backfill
	OpCancelBackfills Opcode = 53 // DELETE /v1/jobs/{name}/backfill
	OpPauseMany       Opcode = 54 // POST /v1/pause, POST /v1/resume; the leader, when a timed pause ends

	OpApplyReceivers Opcode = 80 // PUT /v1/jobs with receivers: all or nothing
	OpDeleteReceiver Opcode = 81 // DELETE /v1/receivers/{name}
	OpRecordMessages Opcode = 82 // the notifier
	OpNoteLateRuns   Opcode = 83 // the notifier's watch
	OpNoteConditions Opcode = 84 // the same

	OpApplyDeclared  Opcode = 100 // PUT /v1/jobs with calendars or defaults: all or nothing
	OpDeleteCalendar Opcode = 101 // DELETE /v1/calendars/{name}
	OpReleaseJob     Opcode = 102 // POST /v1/jobs/{name}/release
	OpNoteTrigger    Opcode = 103 // nodes, through the leader

	OpMarkFaulty Opcode = 120 // the loop for faults: a probe has failed
	OpClearFault Opcode = 121 // the same: a probe has passed

	OpRetryShards   Opcode = 128 // POST /v1/runs/{id}/tasks/{task}/retry
	OpSetParallel   Opcode = 129 // PUT /v1/runs/{id}/tasks/{task}/max-parallel
	OpUpdateRun     Opcode = 130 // POST /v1/runs/{id}/update
	OpDateSuccesses Opcode = 131 // the loop for followers of the same day

	OpRevokeLeases   Opcode = 140 // the loop that takes work from silent nodes
	OpSetRaftTimings Opcode = 145 // the leader, when the round trips between voters or their disks have changed
	OpNoteElection   Opcode = 146 // a leader that was elected after the loss of its predecessor
	OpNoteSlowDisk   Opcode = 147 // the leader, when the disk of a node becomes slow or recovers

	OpPauseHandover Opcode = 150 // the leader, before it hands over to its preferred region; POST /v1/leader/transfer
	OpAbortRun      Opcode = 151 // POST /v1/runs/{id}/cancel with force

	OpContinueBacklog Opcode = 160 // the leader, while work remains that was too large for one entry

	OpEndSessions Opcode = 170 // POST /logout; DELETE /v1/sessions

	OpPutQuota     Opcode = 185 // PUT /v1/quotas/{name}
	OpDeleteQuota  Opcode = 186 // DELETE /v1/quotas/{name}
	OpNoteTokenUse Opcode = 187 // the leader, for tokens that a node has accepted

	OpPutSilence     Opcode = 200 // POST /v1/silences
	OpExpireSilence  Opcode = 201 // POST /v1/silences/{id}/expire
	OpAdvanceSilence Opcode = 202 // the notifier, when a silence ends or has work left
	OpRepeatAlerts   Opcode = 203 // the notifier, when the repeat interval of a receiver has passed

	OpDeleteExecutorApp Opcode = 204 // DELETE /v1/executor-apps/{name}
	OpChangeExecutors   Opcode = 205 // the leader, when executors register, unregister or expire
	OpRecordCallbacks   Opcode = 206 // the leader, when executors report the results of handlers
	OpHandOverCalls     Opcode = 207 // the leader, when a server that follows calls is lost or drained

	OpRegisterWorker Opcode = 210 // the leader, when a worker enrolls or its agent has restarted

	OpDecideWaits         Opcode = 220 // the leader, for shards that wait for a time, a condition or another run
	OpDecideApproval      Opcode = 221 // POST /v1/runs/{id}/tasks/{task}/approve and reject
	OpRetryRunWithOptions Opcode = 222 // POST /v1/runs/{id}/retry with update or from_tasks

	OpReleaseTimes Opcode = 240 // POST /v1/clock/release

	OpNoteLeader Opcode = 285 // a new leader, once in its term

	OpNoteClockRestart Opcode = 300 // a leader, before it takes cluster time from wall clocks
	OpClaimAttempts    Opcode = 301 // nodes, through the leader
	OpEraseHistory     Opcode = 302 // rota erase
	OpDismissFailures  Opcode = 303 // rota dismiss

	OpSetValueKeys    Opcode = 400 // the leader, once it has a key file, and when its first key has changed
	OpNoteRefusedCall Opcode = 401 // the leader, for a call that has started no run

	OpRunCommand    Opcode = 410 // rota run -- COMMAND
	OpSetNodeLabels Opcode = 411 // rota node label

	OpDecideQueuedTime  Opcode = 501 // the leader, for a time of a heal that has earlier work
	OpUpdateWaitingRuns Opcode = 510 // the leader, for runs that have not started when their job changes
	OpRecordMissedTimes Opcode = 520 // the leader, for the successes that have not reached a follower
	OpForgetKeys        Opcode = 530 // the pruning loop, for expired idempotency keys
)

// MaxCommandBytes is the maximum size of one log entry. A follower must be able to receive that much within an election
// timeout.
const MaxCommandBytes = 8 << 20

// handle is the one msgpack configuration: canonical, so that equal values are
// equal bytes, and without compatibility modes.
func handle() *codec.MsgpackHandle {
	h := &codec.MsgpackHandle{WriteExt: true}
	h.Canonical = true
	h.Raw = true           // a packed spec is written as it is
	h.MaxInitLen = 1 << 14 // a corrupt length must not become an allocation
	return h
}

// Msgpack is the configuration that Marshal uses, for callers that encode many values. It must not be modified.
var Msgpack = handle()

// To make an encoder or a decoder costs about as much as a small value does, so they are used again.
var (
	encoders = sync.Pool{New: func() any { return &encoder{Encoder: codec.NewEncoderBytes(nil, Msgpack)} }}
	decoders = sync.Pool{New: func() any { return codec.NewDecoderBytes(nil, Msgpack) }}
)

type encoder struct {
	*codec.Encoder
	buffer []byte
}

// maxKeptBuffer bounds the buffer of an encoder that is not in use.
const maxKeptBuffer = 64 << 10

// encode hands the bytes of a value to use, which must not keep them.
func encode(v any, use func([]byte)) {
	e := encoders.Get().(*encoder)
	e.buffer = e.buffer[:0]
	e.ResetBytes(&e.buffer)
	if err := e.Encode(v); err != nil {
		// Only a type that msgpack cannot express gets here: the golden tests
		// encode every one.
		panic(fmt.Sprintf("fsm: encoding %T: %v", v, err))
	}
	if use(e.buffer); cap(e.buffer) <= maxKeptBuffer {
		encoders.Put(e)
	}
}

// Marshal encodes a value in the format of the log and of snapshots. Equal values give equal bytes.
func Marshal(v any) []byte { return Append(nil, v) }

// Append appends the result of Marshal to b.
func Append(b []byte, v any) []byte {
	encode(v, func(encoded []byte) { b = append(b, encoded...) })
	return b
}

// encodedBytes returns the length of what Marshal returns.
func encodedBytes(v any) (n int) {
	encode(v, func(encoded []byte) { n = len(encoded) })
	return n
}

// Unmarshal decodes b. The result shares no memory with b. It takes bytes and not a stream, because a stream decoder
// allocates a declared length before it has received that much data.
func Unmarshal(b []byte, v any) error {
	if b == nil {
		b = []byte{} // given nil, a decoder keeps what it had
	}
	d := decoders.Get().(*codec.Decoder)
	d.ResetBytes(b)
	if err := d.Decode(v); err != nil {
		return err // it may be in the middle of something, and is not used again
	}
	d.ResetBytes([]byte{})
	decoders.Put(d)
	return nil
}

// EnvelopeBytes is the size of a log entry without its command.
const EnvelopeBytes = 6

// EntryBytes returns the size of the log entry for a command. It stops counting beyond MaxCommandBytes, which an entry
// must not exceed.
func EntryBytes(command any) int { return EnvelopeBytes + SizeUpTo(command, MaxCommandBytes) }
