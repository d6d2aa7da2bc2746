package logformat

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/tick"
)

// formatEvery is how often the leader looks whether every member knows a newer
// log format, apart from each change of the members.
const formatEvery = 2 * time.Second

// Config holds the dependencies of a Tracker.
type Config struct {
	// Self is this node; its Format is the newest that this program supports.
	Self  model.Node
	Store *fsm.Store
	// Hold is this node's format hold.
	Hold *Hold
	// BackupDir receives a backup before the format is raised. It is empty in simulations, which write none.
	BackupDir string
	Now       func() model.Time
	// Servers returns the Raft configuration.
	Servers func() []raft.Server
	// Members returns the gossip members.
	Members func() []membership.Member
	// Changed returns a channel that is closed at the next change of the members.
	Changed func() <-chan struct{}
	Propose func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)
	// Pace multiplies all intervals; it is 1 outside simulations.
	Pace   time.Duration
	Logger *slog.Logger
}

// Tracker determines which log formats the members of the cluster support.
type Tracker struct {
	cfg           Config
	backupProblem atomic.Pointer[string]
}

// NewTracker returns a Tracker.
func NewTracker(cfg Config) *Tracker { return &Tracker{cfg: cfg} }

// Raise runs on the leader until ctx ends, and raises the log format to the newest one that every member knows. It logs
// once which members prevent more.
func (f *Tracker) Raise(ctx context.Context) error {
	f.raiseUntil(ctx, func() bool { return false })
	return nil
}

// RaiseToFloor is like Raise, but also returns when the format has reached [model.MinFormat].
func (f *Tracker) RaiseToFloor(ctx context.Context) {
	f.raiseUntil(ctx, func() bool { return !f.cfg.Store.Settings().BelowFloor() })
}

func (f *Tracker) raiseUntil(ctx context.Context, done func() bool) {
	defer f.backupProblem.Store(nil)
	said := ""
	var backup backupAttempt
	for ctx.Err() == nil {
		changed := f.cfg.Changed()
		written := f.cfg.Store.Read().Settings().Format
		next := max(written+1, model.MinFormat) // a format below the floor would help nobody, and could not be undone
		known, older := f.common(f.cfg.Hold.Announced())
		if known < next {
			backup = backupAttempt{}
			f.backupProblem.Store(nil)
		} else if f.backUp(ctx, &backup) {
			f.cfg.Hold.refresh() // a hold may have been set while the backup was written
			if known, _ = f.common(f.cfg.Hold.Announced()); known >= next {
				f.propose(ctx, written, known)
			}
		}
		if done() {
			return
		}
		if names := namesOf(older); names != said && written >= model.MinFormat {
			said = names
			if names != "" {
				f.cfg.Logger.Info(`some nodes run an older version or hold the log format; new features are refused until you upgrade them, or run "rota upgrade release" on them`,
					"nodes", names)
			}
		}
		select {
		case <-ctx.Done():
		case <-changed:
		case <-tick.After(formatEvery * f.cfg.Pace):
		}
	}
}

func (f *Tracker) propose(ctx context.Context, from, to int) {
	cmd := fsm.RaiseFormat{Format: to}
	if !isUnused(f.cfg.Store.Read()) {
		cmd.At = f.cfg.Now()
	}
	if _, _, err := f.cfg.Propose(ctx, model.OpRaiseFormat, cmd); err != nil {
		if ctx.Err() == nil {
			f.cfg.Logger.Warn("cannot raise the cluster's log format; trying again", "error", err)
		}
		return
	}
	f.cfg.Logger.Info("log format raised, because all nodes support the new format", "from", from, "to", to)
}

// common returns the newest log format that every member knows, at most want,
// and the members that know less than want.
func (f *Tracker) common(want int) (known int, older []server) {
	return commonFormat(f.cfg.Servers(), f.cfg.Members(), f.cfg.Store.Read().Node, want)
}

// commonFormat judges every server of the Raft configuration, with a vote or
// without, and every live member that is about to be added. One that is out of
// reach counts by what it said last: it comes back to the same log. A voter
// that never registered counts as the oldest, and a non-voter that never did is ignored.
func commonFormat(servers []raft.Server, members []membership.Member, node func(id string) *model.Node, want int) (int, []server) {
	known := want
	var older []server
	note := func(s server) {
		if s.format < want {
			older = append(older, s)
			known = min(known, s.format)
		}
	}
	listed := map[string]bool{}
	for _, m := range members {
		listed[m.ID] = true
		isServer := slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == m.ID })
		if m.Status == membership.StatusAlive || (isServer && m.Status == membership.StatusFailed) {
			note(server{m.Name, m.Version, m.FormatVersion, m.Status == membership.StatusAlive})
		}
	}
	for _, s := range servers {
		if id := string(s.ID); !listed[id] {
			if n := node(id); n != nil {
				note(server{name: n.Name, version: n.Version, format: n.Format})
			} else if s.Suffrage == raft.Voter {
				note(server{name: id})
			}
		}
	}
	return known, older
}

// MayWrite refuses a command that some member could not apply, and names those members. Below the floor, it allows only
// the raise of the format, and the removal of a server that blocks it.
func (f *Tracker) MayWrite(op model.Opcode, command any) error {
	settings := f.cfg.Store.Settings()
	status, _ := command.(*fsm.SetNodeStatus)
	removes := status != nil && status.Status == model.NodeLeft
	if settings.BelowFloor() && op != model.OpRaiseFormat && !removes {
		return floorError(f.ExplainFloor())
	}
	err := settings.CheckFormat(op)
	if err == nil {
		return nil
	}
	if _, older := f.common(model.FormatOf(op)); len(older) > 0 {
		return fmt.Errorf("%w; these nodes are older, hold the format or have not reported: %s", err, namesOf(older))
	}
	return err
}
