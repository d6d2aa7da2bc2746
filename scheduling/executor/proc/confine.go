package proc

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
	"golang.org/x/sys/unix"
)

// A child inherits its restrictions from the forking thread, so that thread applies an attempt's restrictions to
// itself before the fork. It restores its mounts afterwards. no_new_privs cannot be undone, so attempts that need it
// have a separate pool of threads. For an isolated attempt, the init applies all restrictions instead.

// forkers returns the pool of threads that must fork this attempt's process.
func (l *launch) forkers() *forkers {
	if l.req.NoNewPrivs && !l.req.hasInit() {
		return l.m.confined
	}
	return l.m.forkers
}

// returnPause is the delay between a thread's attempts to return to the host's mount namespace.
const returnPause = 10 * time.Millisecond

// enterPrivateTmp moves the calling thread, which must be locked, into a new mount namespace with an empty /tmp and
// /var/tmp. leave moves the thread back.
func enterPrivateTmp() (leave func(), err error) {
	h, err := openHostMounts()
	if err != nil {
		return nil, noPrivateTmp(err)
	}
	// Returning to the host's namespace needs more privileges than leaving it, so test the return first.
	if err = h.enter(); err == nil {
		err = unix.Unshare(unix.CLONE_NEWNS)
	}
	if err != nil {
		h.close()
		return nil, noPrivateTmp(err)
	}
	leave = func() {
		defer h.close()
		for h.enter() != nil { // fails only for lack of memory; retry, because later forks need the host's mounts
			<-time.After(returnPause)
		}
	}
	if err = pidns.DetachMounts(); err == nil {
		err = pidns.CoverTmp()
	}
	if err != nil {
		leave()
		return nil, noPrivateTmp(err)
	}
	return leave, nil
}

// noPrivateTmp wraps an error from setting up a private /tmp. For a permission error, it names the required privileges.
func noPrivateTmp(err error) error {
	if errors.Is(err, unix.EPERM) || errors.Is(err, unix.EACCES) {
		return fmt.Errorf("private_tmp requires an agent that runs as root with CAP_SYS_ADMIN and CAP_SYS_CHROOT, or a task with isolation = %q: %w", IsolationPidns, err)
	}
	return fmt.Errorf("private_tmp: %w", err)
}

// hostMounts holds descriptors of a thread's original mount namespace and root directory, so that it can return to them.
type hostMounts struct{ mounts, root int }

// openHostMounts opens the calling thread's mount namespace and root directory. It first unshares the thread's file
// system attributes, so that changing its root does not affect other threads.
func openHostMounts() (h hostMounts, err error) {
	if err := unix.Unshare(unix.CLONE_FS); err != nil {
		return h, err
	}
	if h.mounts, err = unix.Open("/proc/thread-self/ns/mnt", unix.O_RDONLY|unix.O_CLOEXEC, 0); err != nil {
		return h, fmt.Errorf("opening the host's mounts: %w", err)
	}
	if h.root, err = unix.Open("/", unix.O_PATH|unix.O_DIRECTORY|unix.O_CLOEXEC, 0); err != nil {
		unix.Close(h.mounts)
		return h, fmt.Errorf("opening the root directory: %w", err)
	}
	return h, nil
}

func (h hostMounts) enter() error {
	if err := unix.Setns(h.mounts, unix.CLONE_NEWNS); err != nil {
		return err
	}
	if err := unix.Fchdir(h.root); err != nil { // setns resets the root directory, which would escape a chroot
		return err
	}
	return unix.Chroot(".")
}

func (h hostMounts) close() {
	unix.Close(h.mounts)
	unix.Close(h.root)
}

// HiddenByPrivateTmp reports whether a private /tmp hides the file.
func HiddenByPrivateTmp(file string) bool {
	file = filepath.Clean(file) + "/"
	return strings.HasPrefix(file, "/tmp/") || strings.HasPrefix(file, "/var/tmp/")
}
