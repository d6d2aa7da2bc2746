package proc

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/input"
)

// These constants define the reserve: the space that task output must leave free for the Raft log on the same file
// system. The reserve is a fifth of the file system, up to a fixed maximum.
const (
	reservePart      = 5
	maxReserveBytes  = 1 << 30
	maxReserveInodes = 10_000
)

// Disk holds the capacity and the free space of a file system, as seen by unprivileged programs.
type Disk struct {
	Bytes, FreeBytes int64
	// Inodes and FreeInodes count all inodes and the free ones. Inodes is 0 if the file system allocates them dynamically.
	Inodes, FreeInodes int64
}

// ReadDisk returns the capacity of the file system that holds path, or its nearest existing parent directory.
func ReadDisk(path string) (Disk, error) {
	for {
		var st unix.Statfs_t
		err := unix.Statfs(path, &st)
		if errors.Is(err, fs.ErrNotExist) && path != filepath.Dir(path) {
			path = filepath.Dir(path)
			continue
		}
		if err != nil {
			return Disk{}, fmt.Errorf("read the free disk space of %s: %w", path, err)
		}
		// As in df, the capacity is the sum of the used and the available blocks, without those reserved for root.
		used := st.Blocks - st.Bfree
		return Disk{
			Bytes: inBytes(used+st.Bavail, st.Frsize), FreeBytes: inBytes(st.Bavail, st.Frsize),
			Inodes: inBytes(st.Files, 1), FreeInodes: inBytes(st.Ffree, 1),
		}, nil
	}
}

func inBytes(blocks uint64, size int64) int64 {
	return int64(min(blocks, uint64(math.MaxInt64/max(size, 1)))) * max(size, 1) //nolint:gosec // min prevents an overflow
}

// Reserve returns the bytes and inodes that task output must leave free for the Raft log.
func (d Disk) Reserve() (bytes, inodes int64) {
	return min(d.Bytes/reservePart, maxReserveBytes), min(d.Inodes/reservePart, maxReserveInodes)
}

// Spare returns the free bytes and inodes that task output may still use. They are negative if less than Reserve is free.
func (d Disk) Spare() (bytes, inodes int64) {
	bytes, inodes = d.Reserve()
	if d.Inodes == 0 {
		return d.FreeBytes - bytes, math.MaxInt64
	}
	return d.FreeBytes - bytes, d.FreeInodes - inodes
}

// Full reports whether the space that task output may still use is too small for another write or another file.
func (d Disk) Full() bool {
	bytes, inodes := d.Spare()
	return bytes < copyBytes || inodes < newInodes
}

// Wanted returns how much old output should be deleted to make room for new output. It is zero while Spare is at least
// a quarter of Reserve. Below that, it is the amount that raises Spare to half of Reserve.
func (d Disk) Wanted() (bytes, inodes int64) {
	reservedBytes, reservedInodes := d.Reserve()
	spareBytes, spareInodes := d.Spare()
	if spareBytes < reservedBytes/4 {
		bytes = reservedBytes/2 - spareBytes
	}
	if spareInodes < reservedInodes/4 {
		inodes = reservedInodes/2 - spareInodes
	}
	return bytes, inodes
}

// Used returns the fractions of the bytes and of the inodes that are in use, from 0 to 1.
func (d Disk) Used() (bytes, inodes float64) {
	return usedPart(d.Bytes, d.FreeBytes), usedPart(d.Inodes, d.FreeInodes)
}

func usedPart(all, free int64) float64 {
	if all <= 0 {
		return 0
	}
	return 1 - float64(free)/float64(all)
}

// IsFull reports whether err means that a file system is full or a disk quota is exceeded.
func IsFull(err error) bool { return errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT) }

// A disk's free space is read again after roomFor, or once output has used roomBytes or roomInodes. Other programs may
// use space in between, so output can slightly cut into the space that is reserved for the Raft log.
const (
	roomFor    = time.Second
	roomBytes  = 8 << 20
	roomInodes = 256
	roomPart   = 8 // on a small disk, read again after output has used 1/roomPart of Disk.Reserve
	// fullFor is how long writes are refused after the disk was found full, before the free space is read again.
	fullFor = 250 * time.Millisecond
)

// room keeps task output from using the disk space that is reserved for the Raft log. It is consulted for every write,
// so it reads the free space only periodically, and in between deducts writes from a cached allowance.
type room struct {
	path string // the root directory of all output; if empty, no space is reserved

	mu            sync.Mutex
	until         time.Time // when the free space must be read again
	full          error     // if not nil, writes fail with this error until the free space is read again
	bytes, inodes int64     // how much output may still use before the free space is read again
	// pendingBytes and pendingInodes count space that was granted to unfinished writes, and may still be reported as free.
	pendingBytes, pendingInodes int64
}

// noRoomError means that output was dropped for lack of disk space.
type noRoomError struct{ text string }

func (e *noRoomError) Error() string { return e.text }

// take reserves space for a write. If it succeeds, the caller must call done afterwards.
func (r *room) take(bytes, inodes int64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	if !now.Before(r.until) || r.full == nil && (r.bytes < bytes || r.inodes < inodes) {
		r.refreshLocked(now, bytes, inodes)
	}
	if r.full != nil {
		return r.full
	}
	r.bytes -= bytes
	r.inodes -= inodes
	r.pendingBytes += bytes
	r.pendingInodes += inodes
	return nil
}

// done records that the write for which take reserved space has finished or was abandoned.
func (r *room) done(bytes, inodes int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pendingBytes -= bytes
	r.pendingInodes -= inodes
}

// refuse rejects all writes for fullFor, after a write has failed with err because the disk is full.
func (r *room) refuse(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var errno syscall.Errno // omit the path, because other attempts will report this error too
	errors.As(err, &errno)
	r.full, r.until = &noRoomError{errno.Error()}, time.Now().Add(fullFor)
}

func (r *room) refreshLocked(now time.Time, bytes, inodes int64) {
	r.full, r.until = nil, now.Add(roomFor)
	r.bytes, r.inodes = max(roomBytes, bytes), max(roomInodes, inodes)
	if r.path == "" {
		return
	}
	d, err := ReadDisk(r.path)
	if err != nil {
		return // allow the write, which will report a more specific error
	}
	spareBytes, spareInodes := d.Spare()
	spareBytes -= r.pendingBytes
	spareInodes -= r.pendingInodes
	if spareBytes < bytes || spareInodes < inodes {
		r.full, r.until = d.noRoom(r.path, spareBytes < bytes), now.Add(fullFor)
		return
	}
	reservedBytes, reservedInodes := d.Reserve()
	r.bytes = min(spareBytes, max(min(roomBytes, reservedBytes/roomPart), bytes))
	r.inodes = min(spareInodes, max(min(roomInodes, reservedInodes/roomPart), inodes))
	if d.Inodes == 0 {
		r.inodes = roomInodes
	}
}

// noRoom returns the error for output that would have to use the space that is reserved for the Raft log.
func (d Disk) noRoom(path string, bytes bool) error {
	reservedBytes, reservedInodes := d.Reserve()
	free, reserved := fmt.Sprintf("%d inodes", d.FreeInodes), fmt.Sprint(reservedInodes)
	if bytes {
		free, reserved = input.RoundedSize(d.FreeBytes), input.RoundedSize(reservedBytes)
	}
	return &noRoomError{fmt.Sprintf("the disk of %s has %s free, and the last %s are reserved for the cluster's log: free some space there", path, free, reserved)}
}
