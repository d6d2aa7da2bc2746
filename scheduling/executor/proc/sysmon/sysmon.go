// Package sysmon makes the Go runtime's monitor thread wake less often.
//
// Whenever a goroutine runs, that thread looks every 20 µs for one that blocks in a system call. A node
// wakes briefly and often, so these looks were a third of an idle node's processor time. The runtime has
// no setting for them. Linux has one: a thread's timer slack is how much longer than asked it may sleep.
//
// The price is that goroutines wait some milliseconds while all processors of the runtime are held by
// system calls. And slack is inherited: by the threads that the monitor starts, whose timers would be late,
// and by what those fork. So [Throttle] resets such threads, and a thread that forks calls [ResetThread].
package sysmon

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// slack is the monitor's timer slack.
	slack = 2 * time.Millisecond
	// sweepEvery is how long a thread that the monitor has started keeps its slack at most. The runtime
	// keeps its threads, so it starts one only when more are needed than ever before.
	sweepEvery = time.Second
	// maxLooks bounds the search for the monitor. As a rule it takes a few; each takes some 10 µs.
	maxLooks = 2000
)

// initial is the timer slack that the process was started with, in nanoseconds.
var initial, _ = unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)

// ResetThread gives the calling thread the timer slack that the process was started with. The caller
// has locked its goroutine to the thread. It needs no privilege.
func ResetThread() {
	_ = unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(initial), 0, 0, 0) //nolint:gosec // not negative; where it fails, no slack was set
}

// Throttle gives the monitor its slack until stop is called. If it returns an error nothing was changed,
// and stop does nothing: to set the slack of another thread takes CAP_SYS_NICE. One call at a time.
func Throttle() (stop func(), err error) {
	stop = func() {}
	if runtime.GOMAXPROCS(0) == 1 {
		return stop, errors.New("with one processor every system call that blocks would hold up all goroutines")
	}
	monitor, err := findMonitor()
	if err != nil {
		return stop, err
	}
	if err := replaceSlack(monitor, initial, int(slack)); err != nil {
		return stop, err
	}
	quit := make(chan struct{})
	var sweeper sync.WaitGroup
	sweeper.Go(func() { sweep(monitor, quit) })
	return func() {
		close(quit)
		sweeper.Wait()
		_ = replaceSlack(monitor, int(slack), initial) // it worked before
		resetThreads(monitor)
	}, nil
}

// findMonitor returns the monitor's thread ID. It is the first thread that the runtime starts, and the only
// one that sleeps in nanosleep while goroutines run. A later runtime may differ, so both must hold.
func findMonitor() (tid string, err error) {
	tids, err := threads()
	if err != nil {
		return "", err
	}
	for i := 0; i < maxLooks && len(tids) > 1; i++ {
		call, err := os.ReadFile("/proc/self/task/" + tids[1] + "/syscall")
		if err != nil {
			return "", err
		}
		if strings.HasPrefix(string(call), strconv.Itoa(unix.SYS_NANOSLEEP)+" ") {
			return tids[1], nil
		}
		_, _, _ = unix.RawSyscall(unix.SYS_SCHED_YIELD, 0, 0, 0) // it may be waiting for this processor
	}
	return "", errors.New("the runtime's monitor thread was not found")
}

// threads returns the IDs of this process's threads, oldest first.
func threads() ([]string, error) {
	dir, err := os.Open("/proc/self/task")
	if err != nil {
		return nil, err
	}
	defer dir.Close()
	return dir.Readdirnames(0)
}

// sweep resets the threads whenever their number has changed, until quit closes.
func sweep(monitor string, quit <-chan struct{}) {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for swept := 0; ; {
		select {
		case <-quit:
			return
		case <-tick.C:
		}
		// Counting takes no system call, which would wake the monitor.
		if n, _ := runtime.ThreadCreateProfile(nil); n != swept && resetThreads(monitor) == n {
			swept = n
		}
	}
}

// resetThreads takes the monitor's slack from all other threads, and returns how many threads it has seen.
func resetThreads(monitor string) int {
	tids, _ := threads() // none: the next sweep tries again
	for _, tid := range tids {
		if tid != monitor {
			_ = replaceSlack(tid, int(slack), initial) // it has another slack, or has ended
		}
	}
	return len(tids)
}

// replaceSlack sets the timer slack of a thread, if it is what the caller expects. Both are nanoseconds.
func replaceSlack(tid string, from, to int) error {
	f, err := os.OpenFile("/proc/"+tid+"/timerslack_ns", os.O_RDWR, 0) // there is none under /proc/self/task
	if err != nil {
		return err
	}
	defer f.Close()
	var now int
	if _, err := fmt.Fscan(f, &now); err != nil {
		return err
	}
	if now != from {
		return fmt.Errorf("thread %s has a timer slack of %d ns, not %d", tid, now, from)
	}
	_, err = fmt.Fprint(f, to)
	return err
}
