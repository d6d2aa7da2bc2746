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

// The reserve is what output leaves free on its file system, for the log of the cluster
// that lies there too: a part of all there is, which is enough on a small disk, and at
// most so much, which is enough on any.
const (
	reservePart      = 5
	maxReserveBytes  = 1 << 30
	maxReserveInodes = 10_000
)

// Disk is the room of a file system, as programs without special rights have it.
type Disk struct {
	Bytes, FreeBytes int64
	// Inodes is 0 where the file system makes them as it needs them.
	Inodes, FreeInodes int64
}

// ReadDisk reads the room of the file system of a path, or of the nearest folder above it that is
// there.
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
		used := st.Blocks - st.Bfree // blocks reserved for root are left out, as df does
		return Disk{
			Bytes: inBytes(used+st.Bavail, st.Frsize), FreeBytes: inBytes(st.Bavail, st.Frsize),
			Inodes: inBytes(st.Files, 1), FreeInodes: inBytes(st.Ffree, 1),
		}, nil
	}
}

func inBytes(blocks uint64, size int64) int64 {
	return int64(min(blocks, uint64(math.MaxInt64/max(size, 1)))) * max(size, 1) //nolint:gosec // it is bounded
}

// Reserve returns what output leaves free.
func (d Disk) Reserve() (bytes, inodes int64) {
	return min(d.Bytes/reservePart, maxReserveBytes), min(d.Inodes/reservePart, maxReserveInodes)
}

// Spare returns what output may take.
func (d Disk) Spare() (bytes, inodes int64) {
	bytes, inodes = d.Reserve()
	if d.Inodes == 0 {
		return d.FreeBytes - bytes, math.MaxInt64
	}
	return d.FreeBytes - bytes, d.FreeInodes - inodes
}

// Full reports whether there is no room for more output: for a piece of it, or for a file.
func (d Disk) Full() bool {
	bytes, inodes := d.Spare()
	return bytes < copyBytes || inodes < newInodes
}

// Wanted returns how much old output should go so that new output has room: nothing until
// the free room is within a quarter of the reserve, then enough to be half of it away.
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

// Used returns which parts of the bytes and of the inodes are in use, from 0 to 1.
func (d Disk) Used() (bytes, inodes float64) {
	return usedPart(d.Bytes, d.FreeBytes), usedPart(d.Inodes, d.FreeInodes)
}

func usedPart(all, free int64) float64 {
	if all <= 0 {
		return 0
	}
	return 1 - float64(free)/float64(all)
}

// IsFull reports whether an error says that a file system, or what a user may take of it,
// is full.
func IsFull(err error) bool { return errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT) }

// How much output may be stored, and for how long, before the free room is read
// again. Others fill the disk too: what they take in between is taken from the reserve.
const (
	roomFor    = time.Second
	roomBytes  = 8 << 20
	roomInodes = 256
	roomPart   = 8 // of the reserve, where that is less
	// fullFor is how long nothing is stored, without another read, once there is no room.
	fullFor = 250 * time.Millisecond
)

// room has all output together leave the reserve free. Every write asks it, and so it
// reads the disk only now and then, and lets that much be taken.
type room struct {
	path string // where output lies; empty: nothing is reserved

	mu            sync.Mutex
	until         time.Time // of the next read, at the latest
	full          error     // why nothing can be stored until then
	bytes, inodes int64     // what may be taken until then
	// What was taken and is perhaps not written yet: the file system does not count it.
	pendingBytes, pendingInodes int64
}

// noRoomError says why output is not stored.
type noRoomError struct{ text string }

func (e *noRoomError) Error() string { return e.text }

// take asks for room to write. If there is some, done must follow.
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

// done says that what was taken is written, or will not be.
func (r *room) done(bytes, inodes int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pendingBytes -= bytes
	r.pendingInodes -= inodes
}

// refuse stops all writes for a while, since err has just reported that the disk is full.
func (r *room) refuse(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var errno syscall.Errno // without the path, which is that of one attempt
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
		return // the write says more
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

// noRoom is the error of output for which there is no room beside the reserve.
func (d Disk) noRoom(path string, bytes bool) error {
	reservedBytes, reservedInodes := d.Reserve()
	free, reserved := fmt.Sprintf("%d inodes", d.FreeInodes), fmt.Sprint(reservedInodes)
	if bytes {
		free, reserved = input.RoundedSize(d.FreeBytes), input.RoundedSize(reservedBytes)
	}
	return &noRoomError{fmt.Sprintf("the disk of %s has %s free, and the last %s are reserved for the cluster's log: free some space there", path, free, reserved)}
}
