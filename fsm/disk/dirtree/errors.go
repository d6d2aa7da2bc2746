package dirtree

import "errors"

var (
	errMountPoint   = errors.New("it is a mount point")
	errUnknownMount = errors.New("it may be a mount point, and neither openat2 nor /proc/self/fdinfo is available to check: mount /proc")
)

// MountError reports a mount point that was left in place.
type MountError struct {
	// Path is the current path of the mount point.
	Path string
}

func (e *MountError) Error() string {
	return e.Path + " is a mount point, and rota does not delete mounted data: unmount it"
}
