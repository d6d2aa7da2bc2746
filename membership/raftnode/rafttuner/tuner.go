// Package rafttuner runs on the leader. It derives the cluster's Raft timings from the measurements that the voters
// report, and records elections and slow disks in the log.
//
// Timings rise after a few seconds and fall only after minutes, so they do not flap. A new leader starts from the
// timings in the log. A proposal that fails is made again a second later.
package rafttuner

import (
	"context"
	"log/slog"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// interval is the time between two looks at the measurements.
const interval = time.Second

// Config connects the tuner to a node that leads.
type Config struct {
	Store *fsm.Store
	Now   func() model.Time
	// Voters returns the IDs of the voters, and Loads the recent reports of the nodes by ID.
	Voters  func() map[string]bool
	Loads   func() map[string]model.NodeLoad
	Propose func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)
	// UnplannedTerm is this leader's term if it was elected after the loss of a leader, and otherwise zero.
	UnplannedTerm uint64
	// Pace multiplies the interval, for simulations.
	Pace   time.Duration
	Logger *slog.Logger
}

// Run works until ctx ends, which it must with the term.
func Run(ctx context.Context, cfg Config) {
	var timings timingPolicy
	disks := diskPolicy{}
	if cfg.UnplannedTerm != 0 {
		election := &fsm.NoteElection{Election: model.Election{Term: cfg.UnplannedTerm, At: cfg.Now()}}
		for !cfg.propose(ctx, model.OpNoteElection, election) && tick.Wait(ctx, interval*cfg.Pace) {
		}
	}
	for tick.Wait(ctx, interval*cfg.Pace) {
		s := cfg.Store.Read().Settings()
		voters, loads, now := cfg.Voters(), cfg.Loads(), cfg.Now()
		if next, change := timings.decide(s.AutomaticRaftTimings(), measure(voters, loads)); change {
			next.Since = now
			cfg.setTimings(ctx, s, next)
		}
		for _, d := range disks.decide(s.SlowDisks, voters, loads, now) {
			cfg.propose(ctx, model.OpNoteSlowDisk, &fsm.NoteSlowDisk{SlowDisk: d})
		}
	}
}

func (c *Config) setTimings(ctx context.Context, s *model.Settings, next model.MeasuredTimings) {
	cmd := &fsm.SetRaftTimings{Timings: next}
	if s.MeasuredTimings != nil {
		cmd.Previous = s.MeasuredTimings.Since
	}
	if c.propose(ctx, model.OpSetRaftTimings, cmd) {
		c.Logger.Info("adjusted the cluster's Raft timeouts to the measured speed of the network and the disks", "heartbeat", next.Heartbeat, "election", next.Election,
			"round_trip", next.RoundTrip, "log_write", next.LogWrite)
	}
}

// propose reports whether the command was applied.
func (c *Config) propose(ctx context.Context, op model.Opcode, command any) bool {
	_, _, err := c.Propose(ctx, op, command)
	if err != nil && ctx.Err() == nil {
		c.Logger.Debug("cannot record the measured network and disk speeds from which the Raft timeouts are derived", "opcode", op, "error", err)
	}
	return err == nil
}
