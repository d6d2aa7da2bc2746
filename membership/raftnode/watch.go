package raftnode

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// How often an idle node checks its log, and how often any node checks its newest snapshot.
const (
	logCheckEvery      = 2 * time.Second
	snapshotCheckEvery = 10 * time.Second
)

// logWatch notices that the open log is no longer what the next start would find. bbolt keeps writing to a file that
// has been deleted, so the node would otherwise acknowledge entries that are on no disk.
type logWatch struct {
	path   string
	owner  string
	stable raft.StableStore
	opened fs.FileInfo  // nil for stores in memory
	size   atomic.Int64 // a size that the file has had; bbolt never shrinks it
}

func newLogWatch(cfg Config, stable raft.StableStore) (*logWatch, error) {
	w := &logWatch{path: filepath.Join(cfg.DataDir, boltName), owner: cfg.ID, stable: stable}
	if cfg.Stores != nil {
		return w, nil
	}
	var err error
	w.opened, err = os.Stat(w.path)
	return w, err
}

// check returns an error that wraps ErrCorrupt if the log has been damaged. It is safe for concurrent use, and
// a nil logWatch finds nothing.
func (w *logWatch) check() error {
	if w == nil {
		return nil
	}
	if err := w.checkFile(); err != nil {
		return err
	}
	// A copy over the open file keeps its inode.
	if owner, _ := readValue(w.stable, ownerKey); string(owner) != w.owner {
		return w.damaged("overwritten")
	}
	return nil
}

func (w *logWatch) checkFile() error {
	if w.opened == nil {
		return nil
	}
	size := w.size.Load()
	now, err := os.Stat(w.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return w.damaged("deleted or moved")
	case err != nil:
		return writeError("check the log", err)
	case !os.SameFile(w.opened, now):
		return w.damaged("replaced")
	case now.Size() < size:
		return w.damaged("truncated")
	}
	w.size.CompareAndSwap(size, now.Size())
	return nil
}

func (w *logWatch) damaged(how string) error {
	return corruptError(w.path, errors.New("the file was "+how+" while the agent was running"))
}

// watchLog stops a node whose log is damaged while it has nothing to write. It returns when ctx ends.
func (n *Node) watchLog(ctx context.Context) {
	for tick.Wait(ctx, logCheckEvery) {
		if err := n.guard.log.check(); err != nil {
			n.guard.fail(err)
			return
		}
	}
}

// keepSnapshot replaces a snapshot that has been deleted or truncated, which is possible as long as the state is in
// memory. It stops the node if it finds a snapshot of another node, and returns when ctx ends.
func (n *Node) keepSnapshot(ctx context.Context, dir string) {
	for tick.Wait(ctx, snapshotCheckEvery) {
		list, err := n.snapshots.List()
		if errors.Is(err, errForeignSnapshot) {
			n.guard.fail(corruptError(dir, err))
			return
		}
		if !n.snapshots.newestIsLost(dir, list) {
			continue
		}
		n.logger.Warn("the newest Raft snapshot has been deleted or damaged; taking a new one", "dir", filepath.Join(dir, snapshotDir))
		if err := n.Snapshot(ctx); err != nil && ctx.Err() == nil {
			_ = n.snapshots.noteFailure(err) // SnapshotError reports it
		}
	}
}

// newestIsLost reports whether the files of the newest snapshot are missing or have the wrong size.
func (s *guardedSnapshots) newestIsLost(dir string, list []*raft.SnapshotMeta) bool {
	index, _ := s.stable.snapshotIndex() // the next start reports a damaged record
	if index == 0 {
		return false
	}
	if len(list) == 0 || list[0].Index < index {
		return true
	}
	state, err := os.Stat(filepath.Join(dir, snapshotDir, list[0].ID, snapshotState))
	return err != nil || state.Size() != list[0].Size
}
