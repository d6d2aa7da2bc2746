package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/google/uuid"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logging"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// stoppedNode is the data dir of a node whose agent does not run, and is kept from starting
// until close.
type stoppedNode struct {
	dir      string
	id       string
	state    *raftnode.Offline
	store    *fsm.Store
	replayed replayedRecords
	position raftnode.Position
	link     *transport.Link // nil: plain
	unlock   []func() error
}

// openStopped locks a data dir as an agent and its supervisor do, checks it, and applies its log.
func openStopped(ctx context.Context, dir string, logger *slog.Logger) (*stoppedNode, error) {
	n := &stoppedNode{dir: dir}
	err := n.lock(ctx)
	if err == nil {
		err = n.read(logger)
	}
	if err != nil {
		return nil, errors.Join(err, n.close())
	}
	return n, nil
}

func (n *stoppedNode) raftDir() string { return filepath.Join(n.dir, "raft") }

func (n *stoppedNode) lock(ctx context.Context) error {
	info, err := os.Stat(n.raftDir())
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %s contains no node state: use the --data-dir of the node's agent", config.ErrBadConfig, n.dir)
	}
	if err != nil {
		return fmt.Errorf("looking for the state of the node: %w", err)
	}
	if owner, ok := info.Sys().(*syscall.Stat_t); ok && int(owner.Uid) != os.Geteuid() {
		return fmt.Errorf("%w: %s belongs to the user with ID %d: run this command as that user, or the agent cannot read what it writes", config.ErrBadConfig, n.dir, owner.Uid)
	}
	inUse := fmt.Errorf("%w: %s: stop that agent first, such as with \"systemctl stop rota\"", datadir.ErrInUse, n.dir)
	release, err := proc.Hold(filepath.Join(n.dir, "exec"))
	if errors.Is(err, proc.ErrLocked) {
		return inUse
	}
	if err != nil {
		return err
	}
	n.unlock = append(n.unlock, release)
	f, err := os.OpenFile(filepath.Join(n.dir, datadir.LockName), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fmt.Errorf("locking the data directory: %w", err)
	}
	n.unlock = append(n.unlock, f.Close)
	if !datadir.LockFile(ctx, f) {
		return inUse
	}
	return nil
}

// openLink has the other nodes called as this one's agent did.
func (n *stoppedNode) openLink(keys *clusterkey.Ring) error {
	secured, err := datadir.WasSecured(n.dir, keys)
	if secured && err == nil {
		n.link = transport.NewLink(keys, nil)
		n.link.Secure()
	}
	return err
}

func (n *stoppedNode) read(logger *slog.Logger) (err error) {
	if n.id, err = membership.ReadNodeID(n.dir); err != nil {
		return err
	}
	if n.state, err = raftnode.OpenOffline(n.raftDir(), raftnode.Owner{ID: n.id}, logger, logging.New(logger.Handler())); err != nil {
		return fmt.Errorf("%w; recover from another survivor, or restore a backup into a new cluster", err)
	}
	var fault error
	n.store = fsm.NewStore(func(err error) { fault = err })
	n.store.SetArchiver(&n.replayed)
	n.position, err = n.state.Replay(n.store)
	err = cmp.Or(err, fault)
	if err != nil {
		return fmt.Errorf("reading the state of the node: %w", err)
	}
	if format := n.store.Read().Settings().Format; format > model.Format {
		return fmt.Errorf("the state in %s has log format %d, this program knows %d: use the version of rota that ran there", n.dir, format, model.Format)
	}
	return nil
}

func (n *stoppedNode) close() error {
	var errs []error
	if n.state != nil {
		errs = append(errs, n.state.Close())
	}
	for _, release := range n.unlock {
		errs = append(errs, release())
	}
	return errors.Join(errs...)
}

// beginCluster makes a new cluster of this node and returns its UUID. Should the process die on
// the way, the next start finds either the old cluster or the new one.
func (n *stoppedNode) beginCluster(now time.Time) (string, error) {
	cluster := uuid.NewString()
	self := raft.Server{ID: raft.ServerID(n.id)}
	for _, s := range n.position.Servers {
		if s.ID == self.ID {
			self.Address = s.Address
		}
	}
	n.store.BeginCluster(cluster, n.id, model.At(now))
	n.writeArchive(now)
	if err := n.state.BeginAnew(n.store, n.position, self); err != nil {
		return "", err
	}
	// The state says it already; the agent takes it from there if this is cut short.
	return cluster, membership.JoinCluster(n.dir, cluster)
}

// startOver puts the state aside, so that the next start is that of a new node. The one rename
// decides.
func (n *stoppedNode) startOver(now time.Time) (kept string, err error) {
	kept = n.raftDir() + ".before-" + now.UTC().Format("20060102T150405Z")
	// Who ever wants to look into it, or back, needs to know whose state it is.
	if err := os.WriteFile(filepath.Join(n.raftDir(), "node-id"), []byte(n.id+"\n"), 0o600); err != nil {
		return "", fmt.Errorf("record which cluster this state belongs to: %w", err)
	}
	if err := os.Rename(n.raftDir(), kept); err != nil {
		return "", fmt.Errorf("move the state aside: %w", err)
	}
	return kept, nil
}
