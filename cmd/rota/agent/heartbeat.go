package agent

import (
	"context"
	"errors"
	"hash/crc32"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/autobackup"
	"github.com/rota-scheduler/rota/cmd/rota/agent/clockfile"
	"github.com/rota-scheduler/rota/cmd/rota/agent/disk"
	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/heartbeat"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// heartbeatIntervals is how many intervals a heartbeat may take: a later
	// answer would grant little.
	heartbeatIntervals = 2
	// heartbeatRetries is how many tries there are in an interval when they fail.
	heartbeatRetries = 5
	// heartbeatShifts is over how many wake-ups of the leader the heartbeats of all nodes are spread.
	heartbeatShifts = 4
)

// serverHeartbeat is what an agent reports to the leader.
type serverHeartbeat struct {
	Node    model.Node     `json:"node"`
	Process string         `json:"process,omitempty"` // see transport.Life
	Applied uint64         `json:"applied"`
	Load    model.NodeLoad `json:"measured"`
	// Stopping: the node has given its lease up and starts nothing more.
	Stopping bool `json:"stopping,omitempty"`
	// Crashed is true if the previous agent of the node ended without an orderly stop.
	Crashed bool `json:"crashed,omitempty"`
	// Offset is how far the node's wall clock is from cluster time without its correction.
	Offset time.Duration `json:"offset"`
	// Progress is empty unless attempts report progress.
	Progress []model.AttemptProgress `json:"progress,omitempty"`
}

// heartbeatAnswer is what the leader grants it and reports back.
type heartbeatAnswer struct {
	// Now is cluster time without its correction.
	Now model.Time `json:"now"`
	// Source identifies the clock that Now was read from.
	Source int64 `json:"source,omitempty"`
	// Restarts is the result of Clock.Restarts on the leader.
	Restarts uint32 `json:"restarts,omitempty"`
	// Doubt is by how many nanoseconds nodes that still have the time of an earlier leader may be ahead of Now.
	Doubt int64 `json:"doubt,omitempty"`
	model.Grant
	// Unhealthy holds the nodes, by ID, that are not well by the leader's contact.
	Unhealthy map[string]model.Health `json:"ailing,omitempty"`
	// HasProgress is true if the leader has the progress of any attempt. Otherwise followers need not ask for it.
	HasProgress bool `json:"has_progress,omitempty"`
	// Blockage is set if the leader grants no leases, because it is below the floor.
	Blockage *blockage `json:"blockage,omitempty"`
}

// heartbeats keep this node's lease alive: each brings the leader this node's load, and the node what the
// leader grants it.
type heartbeats struct {
	*cluster
	keeper   heartbeat.Keeper
	executor *executor.Engine
	comparer *replicas.Comparer
	backups  *autobackup.Writer
	disk     *disk.Watcher
	kept     *clockfile.Keeper
	nodes    *nodeService // answers if this node leads
	measure  func(mono int64) model.NodeLoad
	// reportCopies adds the state of the copies of output to a load.
	reportCopies func(*model.NodeLoad)
	findings     func() *model.NodeFindings
	crashed      bool // see serverHeartbeat.Crashed
}

// run sends heartbeats until ctx ends.
func (h *heartbeats) run(ctx context.Context) error {
	refused := "" // the latest refusal, which is logged once
	// Heartbeats that queue at the leader would be poor samples of its clock.
	shift := int(crc32.ChecksumIEEE([]byte(h.self.ID)) % heartbeatShifts)
	for ctx.Err() == nil {
		if err := heartbeat.ConfirmedDead(h.store.Read().Node(h.self.ID), h.self.Incarnation); err != nil {
			return err
		}
		pause := h.timing.Heartbeat
		err := h.send(ctx)
		switch reason := refusalOf(err); {
		case err == nil:
			refused = ""
		case reason != "":
			if reason != refused {
				refused = reason
				h.logger.Error("this node is not accepted by the cluster, and gets no work until the cause is fixed", "reason", refused)
			}
		default:
			pause /= heartbeatRetries
			if ctx.Err() == nil && !errors.Is(err, transport.ErrNoLeader) {
				h.logger.Debug("cannot send a heartbeat to the leader; trying again", "error", err)
			}
		}
		select {
		case <-ctx.Done():
		case <-tick.Shifted(pause, shift):
		}
	}
	return nil
}

// refusalOf returns why this node gets no work whatever it tries; "" if that is not so.
func refusalOf(err error) string {
	if answer, ok := errors.AsType[*transport.APIError](err); ok && (answer.Status == http.StatusConflict || answer.Status == http.StatusMisdirectedRequest) {
		return answer.Message
	}
	return ""
}

// send asks the leader for a lease, and passes what it grants on to the
// executor and to the process manager (rule 3).
func (h *heartbeats) send(ctx context.Context) error {
	if err := h.keeper.AskProcesses(ctx, 0); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, heartbeatIntervals*h.timing.Heartbeat)
	defer cancel()
	hb := serverHeartbeat{Node: h.self, Process: h.identity.Process(), Applied: h.store.Index(), Load: h.measure(h.clock.Mono()), Stopping: h.lease.Dropped(), Offset: h.clock.Uncorrected().WallOffset()}
	hb.Load.Weight, hb.Load.BackupError = h.executor.Load(), h.backups.Problem()
	hb.Load.StateDiffers, hb.Load.Probe = h.comparer.Differs(), h.executor.Probe()
	hb.Node.Format, hb.Load.FormatHold, hb.Load.UpgradeError = h.hold.Announced(), h.hold.Format(), h.formats.BackupProblem()
	h.disk.Report(&hb.Load)
	h.reportCopies(&hb.Load)
	hb.Load.Findings, hb.Crashed = h.findings(), h.crashed
	hb.Load.LogWrite, hb.Load.VoterRoundTrip = model.Duration(h.raft.LogWrite()), model.Duration(h.voterRoundTrip())
	hb.Progress = h.executor.TakeProgress()
	sent := h.clock.Mono()
	var answer heartbeatAnswer
	// After a change of leader, run sends a new heartbeat. Repeating this one would spoil the sample of the clock.
	err := h.callLeaderOnce(ctx, leaderRequest{path: pathHeartbeat, in: hb, out: &answer, local: func(context.Context) (err error) {
		answer, err = h.nodes.answerHeartbeat(hb)
		return err
	}})
	if err != nil {
		return err
	}
	received := h.clock.Mono()
	h.clock.NoteLeaderDoubt(answer.Doubt) // first, because this node may become the leader between the two calls
	h.clock.SampleAfter(answer.Restarts, answer.Source, answer.Now, sent, received)
	h.blockage.Store(answer.Blockage)
	if answer.Blockage != nil {
		return errBlocked
	}
	h.unhealthy.Store(&unhealthy{nodes: answer.Unhealthy, at: received})
	h.leaderHasProgress.Store(answer.HasProgress)
	h.kept.Save()
	if h.hasReplayed() { // before that, the log may still hold a correction
		h.clock.WarnOfWallOffset(h.logger)
	}
	return h.keeper.PassContact(ctx, h.keeper.Renew(sent, answer.Grant))
}
