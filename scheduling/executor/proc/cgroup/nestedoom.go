package cgroup

import (
	"encoding/binary"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// sampleEvery is how often the kill counters of nested groups are read.
const sampleEvery = 50 * time.Millisecond

// nestedOOM detects OOM kills in the groups below an attempt's memory group of version 1. The kernel counts a kill only in
// the group of its victim, which the container's runtime removes before the attempt ends. Two sources replace that counter:
//
//   - The kernel reports a reached limit to its group and to all groups below it. A report that the attempt's group gets
//     and its parent does not is therefore about the attempt's own limit, and the victim is one of its processes.
//   - At any other limit, the victim may belong to anyone. Only the counters identify it, so they are read while they exist.
//
// The methods do nothing if the receiver is nil.
type nestedOOM struct {
	// events has the eventfds of the parent and of the group, and reports has their totals.
	events  []int
	reports [2]uint64
	counted atomic.Bool

	dir     string
	stop    chan struct{}
	sampler sync.WaitGroup
}

func watchNested(dir string) (*nestedOOM, error) {
	n := &nestedOOM{dir: dir, stop: make(chan struct{})}
	for _, group := range []string{filepath.Dir(dir), dir} {
		if err := n.subscribe(group); err != nil {
			n.close()
			return nil, fmt.Errorf("watch for out-of-memory events: %w", err)
		}
	}
	n.readReports()
	n.reports = [2]uint64{} // a report between the subscriptions has reached only the parent
	n.sampler.Go(func() {
		for tick := time.Tick(sampleEvery); !n.sample(); {
			select {
			case <-tick:
			case <-n.stop:
				return
			}
		}
	})
	return n, nil
}

func (n *nestedOOM) subscribe(dir string) error {
	control, err := openFD(filepath.Join(dir, "memory.oom_control"), unix.O_RDONLY)
	if err != nil {
		return err
	}
	defer unix.Close(control)
	events, err := unix.Eventfd(0, unix.EFD_CLOEXEC|unix.EFD_NONBLOCK)
	if err != nil {
		return err
	}
	n.events = append(n.events, events)
	return write(filepath.Join(dir, "cgroup.event_control"), fmt.Sprintf("%d %d", events, control))
}

// readReports reads the group's reports before the parent's, because the kernel notifies them in the opposite order.
func (n *nestedOOM) readReports() {
	for i, fd := range slices.Backward(n.events) {
		var count [8]byte
		_, _ = unix.Read(fd, count[:]) // it fails if there is no report
		n.reports[i] += binary.NativeEndian.Uint64(count[:])
	}
}

// sample reports whether a nested group has counted a kill so far.
func (n *nestedOOM) sample() bool {
	var info unix.Stat_t
	if unix.Stat(n.dir, &info) == nil && info.Nlink > 2 { // it has subdirectories
		for _, dir := range directories(n.dir) {
			if counter(read(filepath.Join(dir, "memory.oom_control")), "oom_kill") > 0 {
				n.counted.Store(true)
			}
		}
	}
	return n.counted.Load()
}

// killed reports whether the kernel has killed a process of the attempt for lack of memory.
func (n *nestedOOM) killed() bool {
	if n == nil {
		return false
	}
	n.readReports()
	return n.reports[1] > n.reports[0] || n.sample()
}

func (n *nestedOOM) close() {
	if n == nil {
		return
	}
	close(n.stop)
	n.sampler.Wait()
	for _, fd := range n.events {
		unix.Close(fd)
	}
}
