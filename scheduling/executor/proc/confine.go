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

// What an attempt is to have less of than this process, its thread gives up before it forks:
// a child begins as the thread does. Mounts are restored after the fork. New privileges are
// given up for good, which is why there are threads for such attempts alone. Of an isolated
// attempt, the init does all of it.

// forkers returns those whose threads may make the process.
func (l *launch) forkers() *forkers {
	if l.req.NoNewPrivs && !l.req.hasInit() {
		return l.m.confined
	}
	return l.m.forkers
}

// returnPause lies between the tries of a thread to come back to the host's mounts.
const returnPause = 10 * time.Millisecond

// enterPrivateTmp takes the calling thread, which must be locked, to mounts of its own with an
// empty /tmp and /var/tmp. leave takes it back.
func enterPrivateTmp() (leave func(), err error) {
	h, err := openHostMounts()
	if err != nil {
		return nil, noPrivateTmp(err)
	}
	// To come back takes more rights than to go. So it is tried before.
	if err = h.enter(); err == nil {
		err = unix.Unshare(unix.CLONE_NEWNS)
	}
	if err != nil {
		h.close()
		return nil, noPrivateTmp(err)
	}
	leave = func() {
		defer h.close()
		for h.enter() != nil { // only memory can be lacking; until then it must fork nothing else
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

// noPrivateTmp says what a private /tmp would have needed.
func noPrivateTmp(err error) error {
	if errors.Is(err, unix.EPERM) || errors.Is(err, unix.EACCES) {
		return fmt.Errorf("private_tmp requires an agent that runs as root with CAP_SYS_ADMIN and CAP_SYS_CHROOT, or a task with isolation = %q: %w", IsolationPidns, err)
	}
	return fmt.Errorf("private_tmp: %w", err)
}

// hostMounts is the way back to the mounts and the root folder that a thread had.
type hostMounts struct{ mounts, root int }

// openHostMounts also gives the thread a root folder that is not the other threads'.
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
	if err := unix.Fchdir(h.root); err != nil { // setns has gone to the root of the mounts, which is another in a chroot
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
