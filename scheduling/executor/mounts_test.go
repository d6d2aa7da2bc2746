package executor

import (
	"log/slog"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree/mounttest"
	"github.com/rota-scheduler/rota/scheduling/executor/internal/workdir"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

func TestAMountedShareOutlivesItsDirectory(t *testing.T) {
	const segment = "/stdout.00000000000000000000" // the output sweep removes only files with such names
	for name, mountPoint := range map[string]func(r *rig) string{
		"in a workspace":       func(r *rig) string { return r.workDirs.Path + "/run-old.1/nas" },
		"on a workspace":       func(r *rig) string { return r.workDirs.Path + "/run-old.1" },
		"in a files directory": func(r *rig) string { return r.workDirs.Path + "/files-old/nas" },
		"beside items":         func(r *rig) string { return r.files.root + "/" + r.files.prefix + "old-1/nas" },
		"in output":            func(r *rig) string { return r.cfg.OutputDir + "/old" },
	} {
		t.Run(name, func(t *testing.T) {
			mounttest.Run(t, func(dir string) {
				synctest.Test(t, func(t *testing.T) {
					var log strings.Builder
					r := newRig(t)
					r.cfg.Logger = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))
					r.workDirs.Path, r.files.root, r.cfg.OutputDir, r.cfg.OutputMaxBytes = dir+"/work", dir+"/items", dir+"/output", 1
					r.sweeper = outputfs.NewSweeper(r.cfg.OutputDir)
					must(t, r.workDirs.Create("run-old.1", -1, -1))
					mounttest.Write(t, dir+"/share"+segment, mountPoint(r)+segment)
					mounttest.Bind(t, dir+"/share", mountPoint(r))
					r.run()
					defer r.end()
					r.grant()
					r.after(3 * sweepEvery)
					if !mounttest.Exists(dir + "/share" + segment) {
						t.Fatal("the data of the share was deleted")
					}
					_, path, found := strings.Cut(strings.TrimSpace(log.String()), " path=")
					if !found || strings.Count(log.String(), "\n") != 1 {
						t.Fatalf("want one warning with the path, got:\n%s", &log)
					}
					mounttest.Unmount(t, path)
					r.after(sweepEvery)
					if left, _ := filepath.Glob(dir + "/*/*old*"); len(left) > 0 || mounttest.Exists(strings.TrimSuffix(path, "/nas")) {
						t.Errorf("the directory of %s remains after unmounting", path)
					}
				})
			})
		})
	}
}

func TestAShareMountedOnAWorkspaceKeepsItsOwner(t *testing.T) {
	mounttest.Run(t, func(dir string) {
		d := &workdir.Dir{Path: dir + "/work", NodeID: self, NodeName: self}
		must(t, d.Create("run-1", -1, -1))
		mounttest.Write(t, dir+"/share/data")
		mounttest.Bind(t, dir+"/share", d.Path+"/run-1")
		var stat syscall.Stat_t
		must(t, d.Create("run-1", 54321, 54321), syscall.Stat(dir+"/share", &stat))
		if stat.Uid != 0 {
			t.Errorf("the share now belongs to user %d", stat.Uid)
		}
	})
}

func TestAHungMountDoesNotBlockSweeps(t *testing.T) {
	mounttest.Run(t, func(dir string) {
		d := &workdir.Dir{Path: dir + "/work", NodeID: self, NodeName: self}
		must(t, d.Create("run-3", -1, -1))
		for _, path := range []string{"/work/run-1", "/work/run-2/nas", "/output/nas"} {
			mounttest.Hang(t, dir+path)
		}
		err := d.Sweep(t.Context(), func() func(string) bool { return func(string) bool { return false } })
		if err == nil || strings.Count(err.Error(), "is a mount point") != 2 || mounttest.Exists(d.Path+"/run-3") {
			t.Errorf("sweeping workspaces: %v", err)
		}
		if _, err := outputfs.NewSweeper(dir+"/output").Sweep(t.Context(), outputfs.Limits{}); err == nil {
			t.Error("the output sweep did not report the mount point")
		}
	})
}
