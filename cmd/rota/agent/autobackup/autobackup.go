package autobackup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Bounds of a backup that the node writes by itself.
const (
	// backupReady is how long it waits for a cluster that is just coming up.
	backupReady = time.Minute
	// backupPause is the least time from one try to the next, whatever the clock says.
	backupPause = config.MinBackupEvery
	// backupFresh bounds asking the leader for the newest state.
	backupFresh = 10 * time.Second
)

// Writer writes backups of the cluster to a folder of this node. Each node that has a
// backup block writes its own: so they outlive the loss of any of them.
type Writer struct {
	cfg     config.BackupConfig
	series  backupfile.Series // Run adds the cluster
	cluster func() string     // UUID; empty as long as none is known
	now     func() time.Time
	state   func(ctx context.Context) (*fsm.View, model.BackupHeader, error)
	archive *archive.Archive
	ready   func() bool
	logger  *slog.Logger
	// verified counts the parts that have been read, so that the next backup reads the following ones.
	verified int

	mu       sync.Mutex
	last     time.Time // of the newest good one
	failures uint64
	problem  string // of the latest try; "": it was good
}

// Config holds the settings of a Writer and its dependencies.
type Config struct {
	Settings config.BackupConfig
	NodeName string
	// ClusterID returns the cluster's UUID, or "" while it is unknown.
	ClusterID func() string
	Now       func() time.Time
	// CaughtUp reports whether this node's replica is up to date.
	CaughtUp func() bool
	// State returns the newest state of the cluster and the header for its backup.
	State   func(ctx context.Context) (*fsm.View, model.BackupHeader, error)
	Archive *archive.Archive
	Logger  *slog.Logger
}

// New returns a Writer. The caller must call Run.
func New(cfg Config) *Writer {
	return &Writer{
		cfg: cfg.Settings, series: backupfile.Series{Dir: cfg.Settings.Dir, Node: cfg.NodeName}, cluster: cfg.ClusterID,
		now: cfg.Now, ready: cfg.CaughtUp, state: cfg.State, archive: cfg.Archive, logger: cfg.Logger,
	}
}

// Run writes a backup whenever one is due, until ctx ends. What is there already of this cluster
// counts: a restart is no reason for another one. As long as the node knows no cluster, there is
// nothing to back up.
func (b *Writer) Run(ctx context.Context) error {
	if b.cfg.Every == 0 {
		return nil
	}
	for b.series.Cluster = b.cluster(); b.series.Cluster == ""; b.series.Cluster = b.cluster() {
		if !tick.Sleep(ctx, time.Second) {
			return nil
		}
	}
	for pause := b.untilDue(); tick.Sleep(ctx, pause); pause = b.untilDue() {
		b.awaitReady(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if err := b.once(ctx); err != nil && ctx.Err() == nil {
			b.logger.Error("cannot write the automatic backup; trying again", "dir", b.cfg.Dir, "error", err)
		}
		if !tick.Sleep(ctx, backupPause) {
			return nil
		}
	}
	return nil
}

// untilDue returns how long to wait for the next backup.
func (b *Writer) untilDue() time.Duration {
	now := b.now()
	times, _ := b.series.Times(now) // a folder that cannot be read is found by the write
	if len(times) == 0 {
		return 0
	}
	last := times[len(times)-1]
	b.mu.Lock()
	defer b.mu.Unlock()
	b.last = last
	return max(0, last.Add(b.cfg.Every).Sub(now))
}

// awaitReady waits, but not for ever, until this node has caught up with a leader.
func (b *Writer) awaitReady(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, backupReady)
	defer cancel()
	for !b.ready() && tick.Sleep(ctx, time.Second) {
	}
}

// once writes a backup and removes the oldest ones that are too many.
func (b *Writer) once(ctx context.Context) error {
	at := b.now()
	err := os.MkdirAll(b.cfg.Dir, 0o700)
	if err != nil {
		err = fmt.Errorf("create the directory for backups: %w", err)
	} else {
		err = b.writeBackup(ctx, at)
		err = errors.Join(err, b.series.Prune(b.cfg.Keep, b.now()), b.pruneParts())
	}
	if ctx.Err() != nil {
		return err // the agent is stopping, which is no fault of the backup's
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.problem = ""
	if err != nil {
		b.failures++
		b.problem = strings.ReplaceAll(err.Error(), "\n", "; ")
	} else {
		b.last = at
	}
	return err
}

// Problem returns why the latest backup is missing; "" if it is not.
func (b *Writer) Problem() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.problem
}

// Report returns what a check of health wants to know.
func (b *Writer) Report() health.PeerBackups {
	b.mu.Lock()
	defer b.mu.Unlock()
	return health.PeerBackups{Configured: b.cfg.Every != 0, Last: model.At(b.last)}
}

// Expose adds the figures of this node's own backups, if it is to write any.
func (b *Writer) Expose(p metrics.Page) {
	if b.cfg.Every == 0 {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	last := 0.0
	if !b.last.IsZero() {
		last = float64(b.last.Unix())
	}
	p.Gauge("rota_backup_last_success_timestamp_seconds", "When this node wrote its last good backup, in seconds since 1970; 0: there is none.", last)
	p.Gauge("rota_backup_interval_seconds", "How often this node is to write a backup.", b.cfg.Every.Seconds())
	p.Counter("rota_backup_failures_total", "Tries of this node to write a backup that failed.", b.failures)
}
