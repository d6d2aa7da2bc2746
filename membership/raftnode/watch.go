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

// These are the intervals at which an idle node checks its log, and at which every node checks its newest snapshot.
const (
	logCheckEvery      = 2 * time.Second
	snapshotCheckEvery = 10 * time.Second
)

// logWatch detects that the open log file was deleted, replaced, truncated or overwritten. bbolt keeps writing to a
// deleted file, so the node would otherwise acknowledge entries that the next start cannot find.
type logWatch struct {
	path   string
	owner  string
	stable raft.StableStore
	opened fs.FileInfo  // the log file's identity when it was opened; nil for stores in memory
	size   atomic.Int64 // the log file's last known size; a smaller size means truncation, as bbolt never shrinks it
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

// check returns an error that wraps ErrCorrupt if the log has been damaged. It is safe for concurrent use, and returns
// nil if w is nil.
func (w *logWatch) check() error {
	if w == nil {
		return nil
	}
	if err := w.checkFile(); err != nil {
		return err
	}
	// Copying another log over the open file does not change the inode, so also check the recorded owner.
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

// watchLog periodically checks the log until ctx ends, so that damage also stops a node that is not writing.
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
			_ = n.snapshots.noteFailure(err) // callers see this error through Node.SnapshotError
		}
	}
}

// newestIsLost reports whether the files of the newest snapshot are missing or have the wrong size.
func (s *guardedSnapshots) newestIsLost(dir string, list []*raft.SnapshotMeta) bool {
	index, _ := s.stable.snapshotIndex() // ignore the error, which the next start will report
	if index == 0 {
		return false
	}
	if len(list) == 0 || list[0].Index < index {
		return true
	}
	state, err := os.Stat(filepath.Join(dir, snapshotDir, list[0].ID, snapshotState))
	return err != nil || state.Size() != list[0].Size
}
