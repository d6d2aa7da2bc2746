package proc

import (
	"math"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Mono returns CLOCK_BOOTTIME in nanoseconds. That clock counts from boot, includes suspends, and is the same in every
// process of the host. Go's monotonic clock stops during a suspend and cannot be compared between processes. Mono is
// safe for concurrent use.
//
// The call never blocks, so Mono uses a raw system call, which bypasses the Go scheduler. That takes 0.22 µs in a
// virtual machine, against 0.25 µs for unix.ClockGettime. Only the Go runtime can use the vDSO.
//
// If the clock cannot be read, for example because of a seccomp filter, Mono returns math.MaxInt64, so that every
// lease and start counts as expired. New fails on such a host.
func Mono() int64 {
	var ts unix.Timespec
	_, _, errno := unix.RawSyscall(unix.SYS_CLOCK_GETTIME, unix.CLOCK_BOOTTIME, uintptr(unsafe.Pointer(&ts)), 0)
	if errno != 0 {
		return math.MaxInt64
	}
	return ts.Nano()
}

// wall returns the wall-clock time in Unix nanoseconds.
func wall() int64 { return time.Now().UnixNano() }
