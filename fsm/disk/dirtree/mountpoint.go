package dirtree

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// CheckNotMounted returns a [MountError] if a path is a mount point, and another error if that cannot be determined.
// It does not follow a symbolic link in the last element of the path.
func CheckNotMounted(path string) error {
	path = filepath.Clean(path)
	parent, err := openBase(filepath.Dir(path))
	if err != nil {
		return err
	}
	defer closeFD(parent)
	err = checkEntry(parent, filepath.Base(path))
	if errors.Is(err, errMountPoint) {
		return &MountError{Path: path}
	} else if err != nil {
		return &fs.PathError{Op: "open", Path: path, Err: err}
	}
	return nil
}

func checkEntry(parent int, name string) error {
	fd, err := openEntry(parent, name, 0)
	if err == nil {
		closeFD(fd)
	}
	return err
}

// openEntry returns an O_PATH descriptor for an entry of a directory, or errMountPoint.
//
// It compares mounts, not device numbers. A bind mount may have the device number of its parent, whereas btrfs
// subvolumes and files on overlayfs may have different numbers without being mount points.
func openEntry(parent int, name string, flags int) (int, error) {
	flags |= unix.O_PATH | unix.O_NOFOLLOW | unix.O_CLOEXEC
	fd, err := unix.Openat2(parent, name, &unix.OpenHow{Flags: uint64(flags), Resolve: unix.RESOLVE_NO_XDEV})
	if err == nil {
		return fd, nil
	}
	if errors.Is(err, unix.EXDEV) {
		return -1, errMountPoint
	}
	// Linux has openat2 only since 5.6, and a seccomp filter may refuse it with any error.
	fd, err = openAt(parent, name, flags)
	if err != nil {
		return -1, err
	}
	if err := checkSameMount(parent, fd); err != nil {
		closeFD(fd)
		return -1, err
	}
	return fd, nil
}

func checkSameMount(parent, entry int) error {
	outer, inner := mountID(parent), mountID(entry)
	switch {
	case outer == "" || inner == "":
		return errUnknownMount
	case outer != inner:
		return errMountPoint
	}
	return nil
}

// mountID returns the ID of a descriptor's mount, or "" if it is unknown. Linux shows the ID in /proc since 3.15,
// whereas statx returns it only since 5.8.
func mountID(fd int) string {
	info, err := os.ReadFile("/proc/self/fdinfo/" + strconv.Itoa(fd))
	if err != nil {
		return ""
	}
	for line := range strings.Lines(string(info)) {
		if id, ok := strings.CutPrefix(line, "mnt_id:"); ok {
			return strings.TrimSpace(id)
		}
	}
	return ""
}

func openBase(path string) (int, error) {
	fd, err := openAt(unix.AT_FDCWD, path, unix.O_PATH|unix.O_DIRECTORY)
	if err != nil {
		return -1, fmt.Errorf("open %s: %w", path, err)
	}
	return fd, nil
}

func openAt(parent int, name string, flags int) (fd int, err error) {
	err = retryInterrupted(func() error {
		fd, err = unix.Openat(parent, name, flags|unix.O_CLOEXEC, 0)
		return err
	})
	return fd, err
}

// closeFD closes a descriptor through which nothing was written.
func closeFD(fd int) { _ = unix.Close(fd) }

// retryInterrupted repeats a system call that a signal has interrupted, as package os does.
func retryInterrupted(call func() error) error {
	for {
		if err := call(); !errors.Is(err, unix.EINTR) {
			return err
		}
	}
}
