package dirtree

import (
	"errors"
	"os"
	"runtime"
	"strings"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree/mounttest"
)

// refuseOpenat2 makes openat2 fail in the calling goroutine, whose thread ends with it.
func refuseOpenat2(t *testing.T, errno unix.Errno) {
	t.Helper()
	runtime.LockOSThread()
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // the number of the system call
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_OPENAT2, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ERRNO | uint32(errno)},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if _, _, err := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, 0, uintptr(unsafe.Pointer(&program))); err != 0 {
		t.Fatal(err)
	}
}

// onEachKernel runs a test in an empty working directory and a mount namespace, with and without openat2.
func onEachKernel(t *testing.T, test func(*testing.T)) {
	for name, errno := range map[string]unix.Errno{"openat2": 0, "old kernel": unix.ENOSYS, "container": unix.EPERM} {
		t.Run(name, func(t *testing.T) {
			mounttest.Run(t, func(dir string) {
				t.Chdir(dir)
				if errno != 0 {
					refuseOpenat2(t, errno)
				}
				test(t)
			})
		})
	}
}

func mountPointIn(t *testing.T, err error) string {
	t.Helper()
	mount, ok := errors.AsType[*MountError](err)
	if !ok {
		t.Fatalf("no mount point was reported: %v", err)
	}
	return mount.Path
}

func TestRemovalStopsAtMountPoints(t *testing.T) {
	onEachKernel(t, func(t *testing.T) {
		mounttest.Write(t, "share/sub/data")
		must(t, os.Chmod("share", 0o500))
		for name, c := range map[string]struct{ source, target, remove string }{
			"directory": {"share", "tree/a/nas", "tree"},
			"file":      {"share/sub/data", "tree/a/file", "tree"},
			"top":       {"share", "tree", "tree"},
			"parent":    {"share", "tree", "tree/sub"},
			"deep":      {"share", "tree" + strings.Repeat("/d", 2*maxDepth+5), "tree"},
		} {
			mounttest.Write(t, "tree/a/file", "tree/b/file")
			mounttest.Bind(t, c.source, c.target)
			err := RemoveIn(t.Context(), ".", c.remove)
			if info, _ := os.Stat("share"); !mounttest.Exists("share/sub/data") || info.Mode().Perm() != 0o500 {
				t.Fatalf("%s: the share was changed", name)
			}
			if mounttest.Exists("tree/b") {
				t.Errorf("%s: the rest of the tree was not removed", name)
			}
			path := mountPointIn(t, err)
			if again := mountPointIn(t, Remove("tree")); again != path {
				t.Errorf("%s: the mount point has moved from %s to %s", name, path, again)
			}
			mounttest.Unmount(t, path)
			if err := Remove("tree"); err != nil || mounttest.Exists("tree") {
				t.Fatalf("%s: the tree remains after unmounting: %v", name, err)
			}
		}
	})
}

func TestHungMountIsNotEntered(t *testing.T) {
	onEachKernel(t, func(t *testing.T) {
		mounttest.Hang(t, "tree/nas")
		mountPointIn(t, CheckNotMounted("tree/nas"))
		for _, path := range []string{"tree", "tree/nas", "tree/nas/sub"} {
			mountPointIn(t, RemoveIn(t.Context(), ".", path))
		}
	})
}

func TestTreeOnOverlayIsRemoved(t *testing.T) {
	onEachKernel(t, func(t *testing.T) {
		for _, layer := range []string{"lower", "rw"} { // files of different layers get different device numbers
			must(t, os.Mkdir(layer, 0o700), unix.Mount("tmpfs", layer, "tmpfs", 0, ""))
		}
		mounttest.Write(t, "lower/tree/a/file", "rw/upper/tree/b/file")
		must(t, os.Mkdir("rw/work", 0o700), os.Mkdir("merged", 0o700))
		must(t, unix.Mount("overlay", "merged", "overlay", 0, "lowerdir=lower,upperdir=rw/upper,workdir=rw/work,xino=off"))
		must(t, CheckNotMounted("merged/tree/a/file"), Remove("merged/tree"))
		if mounttest.Exists("merged/tree") {
			t.Error("the tree remains")
		}
	})
}

func TestDirectoryIsKeptIfMountsCannotBeDetected(t *testing.T) {
	mounttest.Run(t, func(dir string) {
		mounttest.Write(t, dir+"/tree/file")
		refuseOpenat2(t, unix.ENOSYS)
		mounttest.Bind(t, dir, "/proc")
		defer mounttest.Unmount(t, "/proc")
		if err := Remove(dir + "/tree"); !errors.Is(err, errUnknownMount) || !mounttest.Exists(dir+"/tree/file") {
			t.Errorf("the directory was entered: %v", err)
		}
	})
}
