package agent

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/restore"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Reads that only the leader answers, and only once it has made sure that it leads.
const (
	// pathIndex answers with an index.
	pathIndex = "/v1/internal/index"
	// pathFresh is for clusters of log format 2: their leader may be of a version that has only this.
	pathFresh = "/v1/nodes?consistent&per_page=1"
)

// backups implements httpapi.Backups. It reads the state for a backup, and leaves restoring to the Restorer.
type backups struct {
	*cluster
	*restore.Restorer
	version string // of this program
}

// Backup returns a state to back up. This node reads it, whichever leads: that costs the
// leader, which has fires to decide, next to nothing.
func (b *backups) Backup(ctx context.Context, stale bool) (*fsm.View, model.BackupHeader, error) {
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
	b.store.SyncArchive() // a copy of this server's archive must have the runs that the backup lacks
	return v, header, nil
}

// freshIndex returns an index that has every write which was acknowledged before the call.
func (b *backups) freshIndex(ctx context.Context) (uint64, error) {
	if b.IsLeader() {
		return b.ReadIndex(ctx)
	}
	ctx, cancel := context.WithTimeout(ctx, freshIndexTimeout*b.pace)
	defer cancel()
	var result api.List[json.RawMessage]
	request := leaderRequest{path: pathIndex, out: &result.Index, local: func(ctx context.Context) (err error) {
		result.Index, err = b.ReadIndex(ctx)
		return err
	}}
	if !b.store.Read().Settings().Supports(model.FeatureReadIndexRoute) {
		request.path, request.out = pathFresh, &result
	}
	err := b.callLeader(ctx, request)
	return result.Index, unlessTimedOut(ctx, err)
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
