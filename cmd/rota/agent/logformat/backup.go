package logformat

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// BackupDir is the name of the directory for the backups that are written before the format is raised.
	BackupDir = "before-upgrade"
	// keptBackups is how many of these backups a node keeps.
	keptBackups = 3
	// backupRetry is the time between two attempts to write the backup, and how long a written backup counts as current.
	backupRetry = 30 * time.Second
)

// backupAttempt is the latest attempt of one term to write the backup.
type backupAttempt struct {
	at     time.Time
	format int
	err    error
}

// backUp reports whether a current backup exists, or none is needed. It writes one if necessary.
func (f *Tracker) backUp(ctx context.Context, last *backupAttempt) bool {
	v := f.cfg.Store.Read()
	if f.cfg.BackupDir == "" || isUnused(v) {
		return true
	}
	format := v.Settings().Format
	if last.format == format && time.Since(last.at) < backupRetry*f.cfg.Pace {
		return last.err == nil
	}
	path, err := f.writeBackup(v)
	*last = backupAttempt{at: time.Now(), format: format, err: err}
	if err != nil {
		f.backupProblem.Store(new(strings.ReplaceAll(err.Error(), "\n", "; ")))
		f.cfg.Logger.ErrorContext(ctx, "the log format is not raised, because no backup could be written; trying again", "dir", f.cfg.BackupDir, "error", err)
		return false
	}
	f.backupProblem.Store(nil)
	f.cfg.Logger.InfoContext(ctx, "backup written before raising the log format; the previous version can restore it", "file", path, "format", format)
	return true
}

func (f *Tracker) writeBackup(v *fsm.View) (path string, err error) {
	if err := os.MkdirAll(f.cfg.BackupDir, 0o700); err != nil {
		return "", fmt.Errorf("creating the directory for the backup: %w", err)
	}
	now := f.cfg.Now()
	series := backupfile.Series{Dir: f.cfg.BackupDir, Node: f.cfg.Self.Name, Cluster: v.Settings().Cluster}
	header := model.BackupHeader{CreatedAt: now, Node: f.cfg.Self.Name, RotaVersion: f.cfg.Self.Version}
	path = series.Path(now.Time())
	if _, err := backupfile.Write(path, func(w io.Writer) error { return v.WriteBackup(w, header) }); err != nil {
		return "", err
	}
	if err := series.Prune(keptBackups, now.Time()); err != nil {
		f.cfg.Logger.Warn("cannot remove the backups of earlier upgrades; trying again at the next upgrade", "dir", f.cfg.BackupDir, "error", err)
	}
	return path, nil
}

// BackupProblem explains why this node, as the leader, could not write the backup. It is empty if there is no problem.
func (f *Tracker) BackupProblem() string {
	if problem := f.backupProblem.Load(); problem != nil {
		return *problem
	}
	return ""
}

// isUnused reports whether no user has stored anything yet, as in a new cluster, which starts with the first format.
func isUnused(v *fsm.View) bool {
	return v.Settings().SetAt == 0 && fsm.First(v.Jobs(model.JobKey{})) == nil && fsm.First(v.DeletedJobs()) == nil && fsm.First(v.Pools()) == nil &&
		fsm.First(v.Tokens()) == nil && fsm.First(v.Secrets()) == nil && fsm.First(v.Receivers()) == nil && fsm.First(v.Calendars()) == nil && fsm.First(v.AllDefaults()) == nil
}
