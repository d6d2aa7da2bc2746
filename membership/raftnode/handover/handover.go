package handover

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// checkEvery is how often a leader checks whether it should hand over.
	checkEvery = 2 * time.Second
	// The pause after an automatic handover starts at firstPause. It doubles, up to longestPause, unless no handover
	// was needed for forgetAfter since the previous pause ended.
	firstPause   = model.Duration(10 * time.Minute)
	longestPause = model.Duration(6 * time.Hour)
	forgetAfter  = model.Duration(time.Hour)
	// manualPause is how long the leadership stays outside the preferred region after an operator moved it there.
	manualPause = model.Duration(time.Hour)
)

// Raft is the part of the Raft node that moves the leadership.
type Raft interface {
	TransferLeadership(ctx context.Context) error
	TransferLeadershipTo(ctx context.Context, voter raft.Server) error
	IsLeader() bool
}

// Config holds the dependencies of a Mover.
type Config struct {
	// NodeID and Region are those of this node.
	NodeID string
	Region string
	Store  *fsm.Store
	Raft   Raft
	Now    func() model.Time
	// Successors returns the healthy voters, best first.
	Successors func() []membership.Successor
	// Ready reports whether a node holds a lease, is not stopping, and has a correct clock.
	Ready   func(node string) (incarnation uint64, ok bool)
	Propose func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)
	// Pace multiplies the interval between checks; it is 1 outside simulations.
	Pace   time.Duration
	Logger *slog.Logger
}

// Mover transfers the leadership of this node. Its methods may be called concurrently.
type Mover struct{ cfg Config }

// New returns a Mover.
func New(cfg Config) *Mover { return &Mover{cfg} }

// Run hands the leadership over if this node is retiring, or if a move to the preferred region is due. It runs on the leader until ctx ends.
func (m *Mover) Run(ctx context.Context) error {
	for tick.Wait(ctx, checkEvery*m.cfg.Pace) {
		if err := m.handOverIfRetiring(ctx); err != nil && ctx.Err() == nil {
			m.cfg.Logger.Warn("cannot hand the leadership of this drained server to the other server; trying again", "error", err)
		}
		if err := m.handOverIfDue(ctx); err != nil && ctx.Err() == nil {
			m.cfg.Logger.Warn("cannot transfer the leadership to the preferred region; trying again later", "error", err)
		}
	}
	return nil
}

// handOverIfRetiring gives up the leadership, because only a follower can give up its vote.
func (m *Mover) handOverIfRetiring(ctx context.Context) error {
	retiring, successors := model.RetiringVoter(m.cfg.Store.Read().Servers()), m.cfg.Successors()
	if retiring == nil || retiring.ID != m.cfg.NodeID || len(successors) != 1 {
		return nil
	}
	m.cfg.Logger.Info("handing the leadership to the other server, because this one is being drained")
	return m.cfg.Raft.TransferLeadershipTo(ctx, successors[0].Server)
}

func (m *Mover) handOverIfDue(ctx context.Context) error {
	settings, now := m.cfg.Store.Read().Settings(), m.cfg.Now()
	last := settings.HandoverPause
	if settings.LeaderRegion == m.cfg.Region || last != nil && now < last.Until {
		return nil
	}
	voter, found := m.preferredVoter(true)
	if !found {
		return nil
	}
	length := firstPause
	if last != nil && !last.Manual && now < last.Until.Add(forgetAfter) {
		length = min(2*last.Length, longestPause)
	}
	if err := m.pause(ctx, settings.LeaderRegion, length, false); err != nil {
		return err
	}
	m.cfg.Logger.Info("transferring the leadership to a server in the preferred region; if that fails, the transfer is repeated later", "region", settings.LeaderRegion,
		"peer", m.cfg.Store.Read().NodeName(string(voter.ID)), "next_try_after", length)
	return m.cfg.Raft.TransferLeadershipTo(ctx, voter)
}

func (m *Mover) pause(ctx context.Context, region string, length model.Duration, manual bool) error {
	pause := model.HandoverPause{Until: m.cfg.Now().Add(length), Length: length, Manual: manual}
	if _, _, err := m.cfg.Propose(ctx, model.OpPauseHandover, fsm.PauseHandover{Region: region, Pause: pause}); err != nil {
		return fmt.Errorf("recording the pause before the next handover to region %s: %w", region, err)
	}
	return nil
}

// preferredVoter returns the best successor in the preferred region. A node that is drained or faulty is never chosen.
func (m *Mover) preferredVoter(mustBeSettled bool) (raft.Server, bool) {
	v := m.cfg.Store.Read()
	region := v.Settings().LeaderRegion
	if region == "" {
		return raft.Server{}, false
	}
	for _, s := range m.cfg.Successors() {
		node := v.Node(string(s.Server.ID))
		if s.Region != region || mustBeSettled && !s.Settled || node == nil || node.Status != model.NodeReady {
			continue
		}
		if _, ready := m.cfg.Ready(node.ID); ready {
			return s.Server, true
		}
	}
	return raft.Server{}, false
}

// StepDown hands the leadership to another voter, in the preferred region if possible, which saves a second election.
func (m *Mover) StepDown(ctx context.Context) error {
	if voter, found := m.preferredVoter(false); found {
		if err := m.cfg.Raft.TransferLeadershipTo(ctx, voter); err == nil || !m.cfg.Raft.IsLeader() {
			return err
		}
	}
	return m.cfg.Raft.TransferLeadership(ctx)
}

// Transfer is StepDown at an operator's request. If the leadership has to leave the preferred region, automatic
// handovers are paused first, so that they do not undo the request. A transfer back into the region ends that pause.
func (m *Mover) Transfer(ctx context.Context) error {
	region := m.cfg.Store.Read().Settings().LeaderRegion
	switch _, toRegion := m.preferredVoter(false); {
	case toRegion:
		m.endManualPause(ctx)
	case region != "" && region == m.cfg.Region && len(m.cfg.Successors()) > 0:
		if err := m.pause(ctx, region, manualPause, true); err != nil {
			return err
		}
	}
	return m.StepDown(ctx)
}

// endManualPause ends a pause that an operator's transfer began. A failure does not prevent the transfer, because the
// pause also ends by itself.
func (m *Mover) endManualPause(ctx context.Context) {
	settings := m.cfg.Store.Read().Settings()
	if settings.HandoverPause == nil || !settings.HandoverPause.Manual {
		return
	}
	end := fsm.PauseHandover{Region: settings.LeaderRegion, Pause: *settings.HandoverPause, End: true}
	if _, _, err := m.cfg.Propose(ctx, model.OpPauseHandover, end); err != nil {
		m.cfg.Logger.Warn(`cannot end the delay that follows "rota leader transfer"; the leadership returns to the preferred region only when that delay has passed`,
			"region", end.Region, "error", err)
	}
}
