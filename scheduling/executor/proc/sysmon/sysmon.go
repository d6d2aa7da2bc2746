// Package sysmon makes the Go runtime's monitor thread wake less often.
//
// While any goroutine runs, that thread checks every 20 µs for goroutines that are blocked in system calls. A node
// wakes briefly and often, so these checks would take a third of an idle node's CPU time. The runtime has no setting
// for them, so this package raises the thread's timer slack, which is the extra time that Linux may add to each sleep.
//
// This has two costs. Goroutines can wait a few milliseconds while all processors of the runtime are blocked in system
// calls. In addition, timer slack is inherited by the threads that the monitor starts and by the processes that they
// fork, whose timers would be late. [Sweep] resets such threads, and a thread must call [ResetThread] before it forks.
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

// throttled is the state of the process.
var throttled struct {
	sync.Mutex
	monitor string // its thread ID; empty unless it has its slack
	swept   int    // how many threads there were at the last sweep
}

// Throttle gives the monitor its slack, for the life of the process. After an error nothing was changed:
// to set the slack of another thread takes CAP_SYS_NICE.
func Throttle() error {
	throttled.Lock()
	defer throttled.Unlock()
	if runtime.GOMAXPROCS(0) == 1 {
		return errors.New("with one processor every system call that blocks would hold up all goroutines")
	}
	monitor, err := findMonitor()
	if err != nil {
		return err
	}
	if err := replaceSlack(monitor, initial, int(slack)); err != nil {
		return err
	}
	throttled.monitor = monitor
	return nil
}

// Sweep takes the monitor's slack from the threads that have inherited it. The runtime keeps its threads,
// so there are new ones only when more are needed than ever before. Without new ones it makes no system call.
//
// Call it about once a second, from a loop that wakes anyway: a timer of its own made a twentieth of
// an idle node's wake-ups. It may be called concurrently, and without Throttle.
func Sweep() {
	throttled.Lock()
	defer throttled.Unlock()
	if n, _ := runtime.ThreadCreateProfile(nil); throttled.monitor == "" || n == throttled.swept {
		return
	}
	tids, _ := threads() // none: the next call tries again
	for _, tid := range tids {
		if tid != throttled.monitor {
			_ = replaceSlack(tid, int(slack), initial) // it has another slack, or has ended
		}
	}
	throttled.swept = len(tids)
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
