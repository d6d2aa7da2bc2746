package disk

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/metricstest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// smallDisk mounts a file system in memory, of 100 MiB and 1,000 inodes.
func smallDisk(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", 0, "size=100m,nr_inodes=1000"); err != nil {
		t.Skipf("left out: a small disk cannot be mounted here: %v", err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(dir, 0); err != nil {
			t.Errorf("unmounting %s: %v", dir, err)
		}
	})
	return dir
}

// use takes that part of a small disk, in bytes or in inodes.
func use(t *testing.T, dir string, percent int, inodes bool) {
	t.Helper()
	taken := filepath.Join(dir, "taken")
	err := os.RemoveAll(taken)
	if err == nil {
		err = os.Mkdir(taken, 0o700)
	}
	if !inodes && err == nil {
		err = allocate(filepath.Join(taken, "file"), int64(percent)<<20)
	}
	for i := 0; inodes && err == nil && i < percent*10; i++ {
		err = os.WriteFile(filepath.Join(taken, fmt.Sprint(i)), nil, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// allocate creates a file that occupies size bytes, without writing them.
func allocate(path string, size int64) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer f.Close()
	for {
		if err := unix.Fallocate(int(f.Fd()), 0, 0, size); err != unix.EINTR {
			return err
		}
	}
}

// TestDiskWarnings: each crossing is said once, in the log, to the leader and in the metrics,
// and a measure that wavers is not said again.
func TestDiskWarnings(t *testing.T) {
	for inodes, gauge := range map[bool]string{false: "rota_disk_used_ratio 0.", true: "rota_disk_inodes_used_ratio 0."} {
		t.Run(fmt.Sprintf("inodes %v", inodes), func(t *testing.T) {
			dir := smallDisk(t)
			var log bytes.Buffer
			wanted := 0
			d := &Watcher{
				dir: dir, outputDir: filepath.Join(dir, "output"), logger: slog.New(slog.NewTextHandler(&log, nil)),
				makeRoom: func(int64, int64) { wanted++ },
			}
			now := time.Now()
			for _, step := range []struct {
				percent                   int
				said                      string // "": nothing
				nearlyFull, cut, makeRoom bool
			}{
				{50, "", false, false, false},
				{78, "", false, false, true},
				{82, "job output is no longer stored", false, true, true},
				{87, "the disk of the data dir is nearly full", true, true, true},
				{83, "", true, true, true},
				{87, "", true, true, true},
				{78, "the data directory's disk has enough free space again", false, true, true},
				{50, "output of jobs is stored again", false, false, false},
			} {
				use(t, dir, step.percent, inodes)
				log.Reset()
				now, wanted = now.Add(roomEvery), 0
				d.look(now)
				d.look(now.Add(diskEvery)) // too soon for more room
				if said := log.String(); (step.said == "") != (said == "") || !strings.Contains(said, step.said) || strings.Count(said, "\n") > 1 {
					t.Errorf("at %d%%: said %q, want %q", step.percent, said, step.said)
				}
				var l model.NodeLoad
				d.Report(&l)
				if l.DiskNearlyFull != step.nearlyFull || l.OutputCut != step.cut || l.DiskTotal != 100<<20 || l.InodesTotal != 1000 {
					t.Errorf("at %d%%: reported %+v", step.percent, l)
				}
				if (wanted == 1) != step.makeRoom {
					t.Errorf("at %d%%: %d times room was asked for", step.percent, wanted)
				}
				page := metricstest.Page(d.Expose)
				if !strings.Contains(page, fmt.Sprint("\n", gauge, step.percent/10)) || strings.Contains(page, "\nrota_output_cut 1") != step.cut {
					t.Errorf("at %d%%: %s", step.percent, page)
				}
			}
		})
	}
}

// TestWorkspaceDiskWarnings checks that a node logs each crossing once, and reports the disk of the workspaces only
// while that disk is nearly full.
func TestWorkspaceDiskWarnings(t *testing.T) {
	for _, inodes := range []bool{false, true} {
		t.Run(fmt.Sprintf("inodes %v", inodes), func(t *testing.T) {
			data, workspaces := smallDisk(t), smallDisk(t)
			var log bytes.Buffer
			d := NewWatcher(data, data, workspaces, func(int64, int64) { t.Error("output is removed from another disk") }, slog.New(slog.NewTextHandler(&log, nil)))
			for _, step := range []struct {
				percent    int
				logged     string
				nearlyFull bool
			}{
				{83, "", false},
				{87, "the disk of the workspaces is nearly full", true},
				{83, "", true},
				{78, "the disk of the workspaces has room again", false},
			} {
				use(t, workspaces, step.percent, inodes)
				log.Reset()
				d.look(time.Now())
				d.look(time.Now())
				if got := log.String(); (step.logged == "") != (got == "") || !strings.Contains(got, step.logged) || strings.Count(got, "\n") > 1 {
					t.Errorf("at %d%%: logged %q, want %q", step.percent, got, step.logged)
				}
				var l model.NodeLoad
				d.Report(&l)
				ofWorkspaces := l.DiskAvailable < l.DiskTotal/2 || l.InodesAvailable < l.InodesTotal/2 // the data disk is empty
				if l.DiskNearlyFull != step.nearlyFull || ofWorkspaces != step.nearlyFull || l.OutputCut {
					t.Errorf("at %d%%: reported %+v", step.percent, l)
				}
			}
		})
	}
}
