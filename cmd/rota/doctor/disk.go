package doctor

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/disk"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/cmd/rota/setup"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// unfit are file systems that lose what was written when the machine restarts, or that other machines
// decide about, by the numbers of statfs(2).
func unfit(kind int64) string {
	return map[int64]string{
		unix.TMPFS_MAGIC: "in memory (tmpfs)", unix.RAMFS_MAGIC: "in memory (ramfs)", unix.OVERLAYFS_SUPER_MAGIC: "an overlay, as in a container without persistent storage",
		unix.NFS_SUPER_MAGIC: "on another machine (NFS)", unix.SMB_SUPER_MAGIC: "on another machine (SMB)", unix.CIFS_SUPER_MAGIC: "on another machine (SMB)",
		unix.SMB2_SUPER_MAGIC: "on another machine (SMB)", unix.CEPH_SUPER_MAGIC: "on other machines (Ceph)", unix.V9FS_MAGIC: "on another machine (9P)",
	}[kind]
}

func checkDisk(_ context.Context, m *machine) []Finding {
	dir := m.cfg.DataDir
	at := setup.Nearest(dir)
	space, err := m.disk(at)
	if err != nil {
		return []Finding{fail("", "%v", err)}
	}
	var found []Finding
	if kind, err := m.fileSystem(at); err == nil && unfit(kind) != "" {
		found = append(found, warn("put data_dir on a local disk", "%s is %s: a node requires durable local storage", dir, unfit(kind)))
	}
	found = slices.Concat(found, room(dir, space), checkWorkspaceDisk(m, space))
	if len(found) > 0 {
		return found
	}
	bytes, _ := space.Used()
	if at != dir {
		return []Finding{ok("%s will be created at the first start; its disk is %.0f%% full", dir, 100*bytes)}
	}
	return []Finding{ok("%s; its disk is %.0f%% full", dir, 100*bytes)}
}

// checkWorkspaceDisk warns if the workspaces are on another disk than the data directory, and that disk is nearly full.
func checkWorkspaceDisk(m *machine, data proc.Disk) []Finding {
	dir := m.cfg.Workspaces()
	space, err := m.disk(setup.Nearest(dir))
	if err != nil || space.Bytes == data.Bytes && space.Inodes == data.Inodes {
		return nil
	}
	bytes, inodes := space.Used()
	if used := max(bytes, inodes); used >= disk.NearlyFull {
		return []Finding{warn("free up space, or set workspace_dir to a directory on a larger disk", "the disk of the workspaces in %s is %.0f%% full", dir, 100*used)}
	}
	return nil
}

// room says what the agent would of the room on a disk; nil: nothing.
func room(dir string, space proc.Disk) []Finding {
	const advice = "free up space, or move the data directory to a larger disk"
	bytes, inodes := space.Used()
	switch {
	case space.FreeBytes < disk.StartBytes:
		return []Finding{fail(advice, "the disk of %s is full: the agent cannot start", dir)}
	case space.Inodes > 0 && space.FreeInodes < disk.StartFiles:
		return []Finding{fail(advice, "the disk of %s has no free inodes, so no file can be created: the agent cannot start", dir)}
	case space.Full():
		return []Finding{warn(advice, "the disk of %s is nearly full: output of jobs is not stored", dir)}
	case bytes >= disk.NearlyFull:
		return []Finding{warn(advice, "the disk of %s is %.0f%% full", dir, 100*bytes)}
	case inodes >= disk.NearlyFull:
		return []Finding{warn(advice, "%.0f%% of the inodes of the disk of %s are in use", 100*inodes, dir)}
	}
	return nil
}

const (
	// syncTimes is how often a disk is tried, and syncLimit how long at most.
	syncTimes = 50
	syncLimit = 4 * time.Second
)

// checkDiskSpeed measures as the agent does when it starts, with a small file that is removed again.
func checkDiskSpeed(ctx context.Context, m *machine) []Finding {
	at := setup.Nearest(m.cfg.DataDir)
	if unix.Access(at, unix.W_OK) != nil && !m.root {
		return []Finding{skip("this user cannot write to %s: run this as root", at)}
	}
	if space, err := m.disk(at); err == nil && (space.FreeBytes < disk.StartBytes || space.Inodes > 0 && space.FreeInodes < disk.StartFiles) {
		return []Finding{skip("there is not enough free space for the test")}
	}
	ctx, cancel := context.WithTimeout(ctx, syncLimit)
	defer cancel()
	p99, answered := <-within(ctx, syncLimit, func(ctx context.Context) measured {
		took, err := m.sync(ctx, at, syncTimes)
		return measured{took, err}
	})
	const advice = "put data_dir on a local SSD that no other program writes to heavily"
	switch {
	case !answered:
		return []Finding{fail(advice, "%s is not responding: a write took more than %s", at, syncLimit)}
	case p99.err != nil:
		return []Finding{fail("see \"mount\" for a file system that is read-only", "%v", p99.err)}
	case p99.took > raftnode.SlowDisk:
		return []Finding{warn(advice, "99%% of writes reach the disk within %s, but a responsive cluster needs %s or less", render.Span(p99.took), render.Span(raftnode.SlowDisk))}
	}
	return []Finding{ok("99%% of writes reach the disk within %s", p99.took.Round(10*time.Microsecond))}
}

type measured struct {
	took time.Duration
	err  error
}
