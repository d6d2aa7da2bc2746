package replicas

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
)

const (
	// DigestPath is where a node serves DigestAt.
	DigestPath = "/v1/internal/digest"
	// VerdictPath is where a node receives a Verdict.
	VerdictPath = "/v1/internal/compared"
)

// ErrStateDiffers means that most nodes have a different state than this one at the same log entry.
var ErrStateDiffers = errors.New("the state of this node is not that of the others")

// DigestRequest asks for the digest of the state at a log index.
type DigestRequest struct {
	Index uint64 `json:"index"`
}

// DigestAt returns the digest of this node's state at the entry that the leader has marked.
func (c *Comparer) DigestAt(ctx context.Context, index uint64) (Digest, error) {
	if err := c.cfg.WaitApplied(ctx, index); err != nil {
		return Digest{}, err
	}
	v := c.cfg.Store.TakeChecked(index)
	if v == nil {
		return Digest{}, fmt.Errorf("%w: the state at log index %d is not kept here", model.ErrConflict, index)
	}
	digest, err := v.Digest(throttled(ctx))
	return Digest{index, digest}, err
}

// Of a calculation that is not urgent, each slice is followed by a pause of so many times its
// length, at most longestPause.
const (
	pauseRatio   = 9
	longestPause = 50 * time.Millisecond
)

// throttled returns what a long calculation calls between its slices, so that it takes a tenth of
// one core and what is due goes before it. It ends the calculation with ctx, or when the node
// closes its listener.
func throttled(ctx context.Context) func() error {
	began := time.Now()
	return func() error {
		select {
		case <-time.After(min(pauseRatio*time.Since(began), longestPause)):
		case <-ctx.Done():
			return ctx.Err()
		case <-transport.Closing(ctx):
			return context.Canceled
		}
		began = time.Now()
		return nil
	}
}

// TakeVerdict notes the result of a comparison, and ends this node if it is the odd one.
func (c *Comparer) TakeVerdict(v Verdict) {
	if v.agree() {
		if c.differs.Swap(false) {
			c.cfg.Logger.Info("the replicated state is the same on all servers again", "index", v.Index)
		}
		return
	}
	groups := c.describe(v)
	if v.Stop == c.cfg.Self.ID {
		c.cfg.Fail(c.quarantine(groups))
		return
	}
	if v.Stop != "" {
		c.cfg.Logger.Warn("the replicated state of one server differs from that of the majority; that server stops and must be replaced", "groups", groups)
		return
	}
	c.differs.Store(true)
	c.cfg.Logger.Error("the replicated states of the servers differ, and no server can be stopped safely; save a backup of each server "+
		"(rota --addr NODE backup save --stale FILE), find out which one is correct, and replace the other servers", "groups", groups)
}

// quarantineFile, in the folder of the raft state, keeps a node with a wrong state from starting.
// It goes with the folder.
const quarantineFile = "state-differs"

// quarantine returns the error that this node ends with, and has each later start end with it.
func (c *Comparer) quarantine(groups string) error {
	err := differs(c.cfg.RaftDir, groups)
	if c.cfg.RaftDir == "" {
		return err // a simulation's state is in memory
	}
	if failed := os.WriteFile(filepath.Join(c.cfg.RaftDir, quarantineFile), []byte(groups), 0o600); failed != nil {
		c.cfg.Logger.Error("cannot record that this server's replicated state is wrong; do not start it again with this Raft directory", "dir", c.cfg.RaftDir, "error", failed)
	}
	return err
}

func differs(dir, groups string) error {
	return fmt.Errorf("%w, %s: move %s aside and keep it for analysis; then start the agent, which joins as a new node", ErrStateDiffers, groups, dir)
}

// CheckQuarantine refuses to start on a state that was found to be wrong.
func CheckQuarantine(raftDir string) error {
	groups, err := os.ReadFile(filepath.Join(raftDir, quarantineFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("check whether the state of this node matches the cluster: %w", err)
	}
	return differs(raftDir, string(groups))
}

// Digest is the hash of a node's state. Replicas at the same index have the
// same hash.
type Digest struct {
	Index uint64 `json:"index"`
	Hash  string `json:"hash"`
}
