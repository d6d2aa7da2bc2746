package logformat

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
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

// Raise runs on the leader and has the cluster write the newest log format that
// every member knows. It says once which members keep it from more.
func (f *Tracker) Raise(ctx context.Context) error {
	defer f.backupProblem.Store(nil)
	said := ""
	var backup backupAttempt
	for ctx.Err() == nil {
		changed := f.cfg.Changed()
		written := f.cfg.Store.Read().Settings().Format
		known, older := f.common(f.cfg.Hold.Announced())
		if known <= written {
			backup = backupAttempt{}
			f.backupProblem.Store(nil)
		} else if f.backUp(ctx, &backup) {
			f.cfg.Hold.refresh() // a hold may have been set while the backup was written
			if known, _ = f.common(f.cfg.Hold.Announced()); known > written {
				f.propose(ctx, written, known)
			}
		}
		if names := strings.Join(older, ", "); names != said {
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
	return nil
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
func (f *Tracker) common(want int) (known int, older []string) {
	return commonFormat(f.cfg.Servers(), f.cfg.Members(), f.cfg.Store.Read().Node, want)
}

// commonFormat judges every server of the Raft configuration, with a vote or
// without, and every live member that is about to be added. One that is out of
// reach counts by what it said last: it comes back to the same log. One that
// the log does not have counts as the oldest.
func commonFormat(servers []raft.Server, members []membership.Member, node func(id string) *model.Node, want int) (int, []string) {
	known := want
	var older []string
	note := func(name string, format int) {
		if format < want {
			older = append(older, name)
			known = min(known, format)
		}
	}
	listed := map[string]bool{}
	for _, m := range members {
		listed[m.ID] = true
		isServer := slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == m.ID })
		if m.Status == membership.StatusAlive || (isServer && m.Status == membership.StatusFailed) {
			note(m.Name, m.FormatVersion)
		}
	}
	for _, s := range servers {
		if id := string(s.ID); !listed[id] {
			if n := node(id); n != nil {
				note(n.Name, n.Format)
			} else {
				note(id, 0)
			}
		}
	}
	return known, older
}

// MayWrite refuses a command that some member could not apply, and names those.
func (f *Tracker) MayWrite(op model.Opcode) error {
	if model.FormatOf(op) <= model.BaseFormat {
		return nil // most commands, and every one whose cost counts
	}
	err := f.cfg.Store.Read().Settings().CheckFormat(op)
	if err == nil {
		return nil
	}
	if _, older := f.common(model.FormatOf(op)); len(older) > 0 {
		return fmt.Errorf("%w; these nodes are older, hold the format or have not reported: %s", err, strings.Join(older, ", "))
	}
	return err
}

// CheckOwnName refuses this node's own name for as long as older members could not apply it,
// and names those. In a cluster without such members the format is about to be raised.
func (f *Tracker) CheckOwnName() error {
	err := f.cfg.Store.Read().Settings().CheckName(f.cfg.Self.Name)
	if err == nil {
		return nil
	}
	if _, older := f.common(f.cfg.Self.Format); len(older) > 0 {
		return fmt.Errorf("%w; these nodes are older or have not reported: %s: upgrade them, or start this node with a --name in ASCII", err, strings.Join(older, ", "))
	}
	return nil
}
