package pidns

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"golang.org/x/sys/unix"
)

// DetachMounts keeps what is mounted from now on in the mount namespace of the calling thread
// from being seen outside of it; the reverse may be. The thread must be locked, and the
// namespace must not be the host's.
func DetachMounts() error {
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_SLAVE, ""); err != nil {
		return fmt.Errorf("separate the mounts from those of the host: %w", err)
	}
	return nil
}

// tmpMode is that of a folder where every user may write, and remove what is theirs.
const tmpMode = 0o1777

// CoverTmp lays empty folders in memory over /tmp and /var/tmp, in the mount namespace of the
// calling thread; see DetachMounts. They are gone with the namespace.
func CoverTmp() error {
	tmp, err := filepath.EvalSymlinks("/tmp")
	if err != nil {
		return fmt.Errorf("a private /tmp requires an existing /tmp to mount over: %w", err)
	}
	targets := []string{tmp}
	if other, err := filepath.EvalSymlinks("/var/tmp"); err == nil && other != tmp {
		targets = []string{other, tmp}
	}
	// Both are parts of one file system, whose bound they share. It is seen at /tmp until that
	// is covered as well, which is why it comes last.
	if err := unix.Mount("tmpfs", tmp, "tmpfs", unix.MS_NOSUID|unix.MS_NODEV, "mode=0755"); err != nil {
		return fmt.Errorf("mounting a private %s: %w", tmp, err)
	}
	for i, target := range targets {
		part := filepath.Join(tmp, strconv.Itoa(i))
		if err := errors.Join(os.Mkdir(part, 0o700), unix.Chmod(part, tmpMode)); err != nil {
			return fmt.Errorf("making a private %s: %w", target, err)
		}
		if err := unix.Mount(part, target, "", unix.MS_BIND, ""); err != nil {
			return fmt.Errorf("mounting a private %s: %w", target, err)
		}
	}
	return nil
}
