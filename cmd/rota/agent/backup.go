package agent

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/restore"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// pathIndex is where the leader responds with its log index, once it has made sure that it still leads.
const pathIndex = "/v1/internal/index"

// backups implements httpapi.Backups. It reads the state for a backup, and leaves restoring to the Restorer.
type backups struct {
	*cluster
	*restore.Restorer
	archive *archive.Archive
	version string // of this program
}

// Backup implements httpapi.Backups.
func (b *backups) Backup(ctx context.Context, stale bool) (index uint64, write func(context.Context, io.Writer) error, err error) {
	v, header, err := b.state(ctx, stale)
	if err != nil {
		return 0, nil, err
	}
	return v.Index(), backupWriter(v, header, b.archive), nil
}

// backupWriter returns a function that writes one backup of a state and its archive.
func backupWriter(v *fsm.View, header model.BackupHeader, history *archive.Archive) func(context.Context, io.Writer) error {
	return func(ctx context.Context, w io.Writer) error {
		snapshot := history.Snapshot(v)
		out, err := backup.NewWriter(w, fsm.BackupHeader(v, header), snapshot.Describe())
		if err == nil {
			err = v.WriteBackup(out, header)
		}
		v = nil // the archive can take minutes, during which an old state would only take memory
		if err == nil {
			err = snapshot.EachChunk(ctx, out.Add)
		}
		if err != nil {
			return err
		}
		return out.Close()
	}
}

// state returns a state to back up. It is this node's replica, so a backup costs the leader almost nothing.
func (b *backups) state(ctx context.Context, stale bool) (*fsm.View, model.BackupHeader, error) {
	if !stale {
		index, err := b.freshIndex(ctx)
		if err == nil {
			err = b.WaitApplied(ctx, index)
		}
		if err != nil {
			return nil, model.BackupHeader{}, fmt.Errorf("finding the newest state: %w", err)
		}
	}
	v := b.store.Read()
	// The time comes after the state: what is due later had surely not started in it.
	header := model.BackupHeader{CreatedAt: b.clock.Now(), Node: b.self.Name, RotaVersion: b.version}
	return v, header, nil
}

// freshIndex returns an index that has every write which was acknowledged before the call.
func (b *backups) freshIndex(ctx context.Context) (uint64, error) {
	if b.IsLeader() {
		return b.ReadIndex(ctx)
	}
	ctx, cancel := context.WithTimeout(ctx, freshIndexTimeout*b.pace)
	defer cancel()
	var index uint64
	err := b.callLeader(ctx, leaderRequest{path: pathIndex, out: &index, local: func(ctx context.Context) (err error) {
		index, err = b.ReadIndex(ctx)
		return err
	}})
	return index, unlessTimedOut(ctx, err)
}

// freshIndexTimeout bounds the wait for the leader's response. A frozen leader keeps its connections open.
const freshIndexTimeout = 4 * time.Second

// unlessTimedOut turns the error of a read that the leader did not respond to into one about a missing leader.
func unlessTimedOut(ctx context.Context, err error) error {
	if err != nil && ctx.Err() != nil {
		return unverified(err)
	}
	return err
}
