package restore

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

// restoreArchive reads the rest of a backup, and moves its records into this server's archive once all of it is verified. The
// other servers fetch them from there. It adds their description to result, and returns a function that removes them again.
func (b *Restorer) restoreArchive(ctx context.Context, from *backup.Reader, opt model.RestoreOptions, result *model.RestoreResult) (withdraw func(), err error) {
	if from.Archive == nil || opt.NoHistory {
		return func() {}, from.EachChunk(func(*backup.Chunk) error {
			b.cfg.Archive.NoteBulkWork()
			return nil
		})
	}
	restoration, err := b.cfg.Archive.Restore(ctx, from, opt.ArchiveOnly)
	if err != nil {
		return nil, err
	}
	defer restoration.Close()
	result.ArchivedRuns, result.ArchiveIncomplete = restoration.Runs, !restoration.IsComplete()
	if err := restoration.Publish(); err != nil {
		restoration.Withdraw()
		return nil, err
	}
	return restoration.Withdraw, nil
}

// restoreArchiveOnly fills the gaps of the archive from a backup, and leaves the state as it is.
func (b *Restorer) restoreArchiveOnly(ctx context.Context, from *backup.Reader, opt model.RestoreOptions) (*model.RestoreResult, uint64, error) {
	if opt.Force || opt.NoHistory || opt.CatchUp {
		return nil, 0, fmt.Errorf("%w: --archive-only does not restore the state, so it cannot be combined with --force, --no-history or --catch-up", model.ErrInvalid)
	}
	if from.Archive == nil {
		return nil, 0, fmt.Errorf("%w: the backup has no archive that this version can read: it was made by rota %s, or before an upgrade", model.ErrInvalid, from.Header.RotaVersion)
	}
	result := &model.RestoreResult{BackupHeader: from.Header}
	if _, err := b.restoreArchive(ctx, from, opt, result); err != nil {
		return nil, 0, err
	}
	b.cfg.Logger.Info("archived runs were restored from a backup", "created_at", result.CreatedAt, "runs", result.ArchivedRuns)
	return result, b.cfg.Store.Index(), nil
}
