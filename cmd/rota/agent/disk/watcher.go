package disk

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// diskEvery is how often the free room is looked at.
	diskEvery = time.Second
	// roomEvery is the least time between two requests to remove old output. Some file systems report freed space late.
	roomEvery = 3 * time.Second
	// NearlyFull is the part in use from which a disk is warned of, notFull that below
	// which it is well again.
	NearlyFull = 0.85
	notFull    = 0.80
)

// Watcher watches the file systems of the data dir and of the workspaces. Only its loop changes it.
type Watcher struct {
	dir, outputDir, workspaceDir string
	logger                       *slog.Logger
	makeRoom                     func(bytes, inodes int64) // the executor's

	bytes, inodes, output, workspaces mark
	madeRoom                          time.Time
	state                             atomic.Pointer[diskState] // nil: not looked at yet
}

// NewWatcher returns a Watcher for the data, output and workspace directories. It calls makeRoom when old output
// must be removed. The caller must call Run.
func NewWatcher(dir, outputDir, workspaceDir string, makeRoom func(bytes, inodes int64), logger *slog.Logger) *Watcher {
	return &Watcher{dir: dir, outputDir: outputDir, workspaceDir: workspaceDir, logger: logger, makeRoom: makeRoom}
}

// diskState is what the node reports of the disk.
type diskState struct {
	proc.Disk
	nearlyFull bool
	outputCut  bool // output of jobs is not stored
	// workspaces is set if the workspaces are on another disk, and only that disk is nearly full.
	workspaces *proc.Disk
}

// mark notes that something is wrong, so that its begin and its end are said once.
type mark bool

// set changes the mark where begin or end says so, and reports whether it has.
func (m *mark) set(begin, end bool) bool {
	if was := bool(*m); was && end || !was && begin {
		*m = mark(!was)
		return true
	}
	return false
}

// Run checks the disk periodically until ctx ends.
func (d *Watcher) Run(ctx context.Context) error {
	for {
		d.look(time.Now())
		if !tick.Wait(ctx, diskEvery) {
			return nil
		}
	}
}

func (d *Watcher) look(now time.Time) {
	data, err := proc.ReadDisk(d.dir)
	output, outputErr := proc.ReadDisk(d.outputDir) // which may be mounted there
	if err != nil || outputErr != nil {
		return // what writes there says more
	}
	d.tendOutput(now, output)
	bytes, inodes := data.Used()
	d.warn(&d.bytes, bytes, "bytes", data.FreeBytes)
	d.warn(&d.inodes, inodes, "inodes", data.FreeInodes)
	state := &diskState{Disk: data, nearlyFull: bool(d.bytes || d.inodes), outputCut: bool(d.output)}
	if !state.nearlyFull {
		state.workspaces = d.fullWorkspaceDisk()
	}
	d.state.Store(state)
}

// fullWorkspaceDisk returns the disk of the workspaces if it is nearly full, and otherwise nil.
func (d *Watcher) fullWorkspaceDisk() *proc.Disk {
	if _, err := os.Stat(d.workspaceDir); err != nil {
		return nil // the node has had no workspace yet
	}
	disk, err := proc.ReadDisk(d.workspaceDir)
	if err != nil {
		return nil
	}
	bytes, inodes := disk.Used()
	used := max(bytes, inodes)
	changed := d.workspaces.set(used >= NearlyFull, used < notFull)
	if !d.workspaces {
		if changed {
			d.logger.Info("the disk of the workspaces has room again", "dir", d.workspaceDir, "used", partInUse(used))
		}
		return nil
	}
	if changed {
		d.logger.Warn("the disk of the workspaces is nearly full. Free some space, or move workspace_dir to a larger disk", "dir", d.workspaceDir, "used", partInUse(used))
	}
	return &disk
}

// tendOutput has old output go early, and says when new output is not stored any more.
func (d *Watcher) tendOutput(now time.Time, output proc.Disk) {
	bytes, inodes := output.Wanted()
	wanted := bytes > 0 || inodes > 0
	if wanted && now.Sub(d.madeRoom) >= roomEvery {
		d.madeRoom = now
		d.makeRoom(bytes, inodes)
	}
	if !d.output.set(output.Full(), !wanted) {
		return
	}
	if d.output {
		d.logger.Warn("job output is no longer stored, except for the last 4 KiB of each attempt; free some disk space, or move the data directory to a larger disk",
			"dir", d.outputDir, "free_bytes", output.FreeBytes, "free_inodes", output.FreeInodes)
	} else {
		d.logger.Info("output of jobs is stored again", "dir", d.outputDir)
	}
}

func (d *Watcher) warn(m *mark, used float64, of string, free int64) {
	if !m.set(used >= NearlyFull, used < notFull) {
		return
	}
	if *m {
		d.logger.Warn("the disk of the data dir is nearly full, and this node stops when it is full. Free some space, or move the data directory to a larger disk",
			"dir", d.dir, "used", partInUse(used), "of", of, "free", free)
	} else {
		d.logger.Info("the data directory's disk has enough free space again", "dir", d.dir, "used", partInUse(used), "of", of)
	}
}

func partInUse(part float64) string { return fmt.Sprintf("%.0f%%", 100*part) }

// Report adds the disk to the load that the node reports of its machine.
func (d *Watcher) Report(l *model.NodeLoad) {
	s := d.state.Load()
	if s == nil {
		return
	}
	disk := cmp.Or(s.workspaces, &s.Disk)
	l.DiskTotal, l.DiskAvailable = disk.Bytes, disk.FreeBytes
	l.InodesTotal, l.InodesAvailable = disk.Inodes, disk.FreeInodes
	l.DiskNearlyFull, l.OutputCut = s.nearlyFull || s.workspaces != nil, s.outputCut
}

// Expose adds the disk to the metrics.
func (d *Watcher) Expose(p metrics.Page) {
	s := d.state.Load()
	if s == nil {
		return
	}
	bytes, inodes := s.Used()
	p.Gauge("rota_disk_used_ratio", "Fraction of bytes in use on the file system of the data directory.", bytes)
	p.Gauge("rota_disk_inodes_used_ratio", "Fraction of inodes in use on the file system of the data directory.", inodes)
	p.Gauge("rota_output_cut", "1 while output of jobs is not stored, since what is free is reserved for the log.", metrics.Bool(s.outputCut))
}
