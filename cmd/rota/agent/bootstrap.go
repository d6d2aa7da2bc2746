package agent

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/agent/bootstrapclock"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/internal/clustermark"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/raftnode/identity"
	"github.com/rota-scheduler/rota/transport/tick"
)

// nameRetry is the pause between attempts to name the cluster.
const nameRetry = 2 * time.Second

// bootstrapper joins this node to a cluster or bootstraps one, and sees to the cluster's name.
type bootstrapper struct {
	*cluster
	cfg         *config.Config
	fail        func(error)
	initialTime *bootstrapclock.Chooser
}

// run joins or bootstraps a cluster, by the members that gossip finds and by --bootstrap-expect, and
// learns its name.
func (b *bootstrapper) run(ctx context.Context) error {
	err := b.gossip.RunBootstrap(ctx, b.hasState, func(c raft.Configuration) error {
		b.initialTime.Choose(ctx, c.Servers)
		return b.bootstrap(c)
	})
	if err == nil {
		err = b.followCluster(ctx)
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

func (b *bootstrapper) bootstrap(c raft.Configuration) error {
	ctx, cancel := context.WithTimeout(context.Background(), bootstrapTimeout)
	defer cancel()
	b.logger.Info("founding a cluster: the servers that --bootstrap-expect requires have found each other", "voters", len(c.Servers))
	err := b.raft.Bootstrap(ctx, c.Servers)
	if err != nil && !errors.Is(err, raft.ErrCantBootstrap) { // another voter was first, and has given this one the log
		return err
	}
	return b.identity.Join(identity.ClusterOf(c.Servers))
}

// mustJoin returns the reason why this node may not create a cluster despite its settings, or "" if there is none.
func (b *bootstrapper) mustJoin() (string, error) {
	if b.hasState() || b.cfg.BootstrapExpect == 0 || b.cfg.Dev {
		return "", nil
	}
	marked, _, errMark := clustermark.Read(b.cfg.File)
	former, formerPath, errFormer := membership.FormerCluster(b.cfg.DataDir)
	var records []string
	if marked != "" {
		records = append(records, clustermark.Path(b.cfg.File))
	}
	if former != "" {
		records = append(records, formerPath)
	}
	if len(records) == 0 {
		return "", errors.Join(errMark, errFormer)
	}
	return fmt.Sprintf("this machine belonged to a cluster, but its data directory %s has no state, so it waits for other servers of that cluster. "+
		"If a disk is missing, mount it and restart rota. To create a new, empty cluster instead, run \"truncate -s 0 %s\" and restart rota",
		b.cfg.DataDir, strings.Join(records, " ")), nil
}

// resumeTime gives a new leader cluster time, if it has had none since its machine booted or since another leader
// restarted it.
func (b *bootstrapper) resumeTime(ctx context.Context) error {
	b.clock.SetRestarts(b.store.Read().Settings().ClockRestarts)
	if b.clock.Sampled() || b.store.Index() == 0 { // in a new cluster, the founders have chosen the time
		return nil
	}
	voters := slices.DeleteFunc(slices.Clone(b.raft.Servers()), func(s raft.Server) bool { return s.Suffrage != raft.Voter })
	return b.initialTime.Resume(ctx, voters, b.store.Read().TimeReached(), b.noteClockRestart)
}

// noteClockRestart records in the log that cluster time may go back (rule 19). It bypasses the proposer, which accepts
// no commands until the leader has a time. For the same reason it precedes the raise of the log format, so an older
// format goes without the record.
func (b *bootstrapper) noteClockRestart(ctx context.Context) error {
	if !b.store.Read().Settings().Supports(model.FeatureGrowingStopAfter) {
		return nil
	}
	entry := fsm.Encode(model.OpNoteClockRestart, fsm.NoteClockRestart{})
	fsm.Stamp(entry, b.store.Clock())
	if _, err := b.proposer.Apply(ctx, entry); err != nil {
		return err
	}
	b.clock.SetRestarts(b.store.Read().Settings().ClockRestarts)
	return nil
}

// nameCluster runs on the leader, and puts the cluster's name into the log if it has none.
func (b *bootstrapper) nameCluster(ctx context.Context) error {
	for b.store.Read().Settings().Cluster == "" {
		if err := b.proposeName(ctx); err != nil && ctx.Err() == nil {
			b.logger.Warn("cannot record the name of the new cluster; trying again", "error", err)
		}
		if !tick.Sleep(ctx, nameRetry*b.pace) {
			break
		}
	}
	return nil
}

func (b *bootstrapper) proposeName(ctx context.Context) error {
	name := b.identity.ClusterID()
	if name == "" {
		name = identity.ClusterOf(b.raft.Servers())
	}
	_, _, err := b.proposer.Propose(ctx, model.OpNameCluster, fsm.NameCluster{Cluster: name})
	return err
}

// followCluster keeps the cluster's name as soon as the log has one, and announces it.
func (b *bootstrapper) followCluster(ctx context.Context) error {
	for {
		v := b.store.Watch()
		if name := v.Settings().Cluster; name != "" {
			if err := b.identity.Join(name); err != nil {
				return err
			}
			if err := clustermark.Record(b.cfg.File, name); err != nil {
				b.logger.Warn("cannot record that this machine belongs to a cluster; if its data directory goes missing, it may create a new cluster", "error", err)
			}
			b.logger.Info("this node is a member of a cluster", "cluster", name)
			return b.gossip.UpdateMeta(ctx, func(said *membership.Attributes) { said.Cluster = name })
		}
		if v.Wait(ctx) != nil {
			return nil
		}
	}
}

// misplaced hears that this node's --join leads to another cluster. After a recovery that is no
// mistake: what is left of the old cluster may still be there.
func (b *bootstrapper) misplaced(err error) {
	if b.store.Read().Settings().RecoveredFrom == "" {
		b.fail(err)
		return
	}
	b.logger.Warn(`nodes of the old cluster, which "rota recover" has replaced, are still running; stop them, and run "rota recover --start-over" on each`, "error", err)
}
