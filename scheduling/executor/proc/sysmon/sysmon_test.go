package sysmon

import (
	"errors"
	"io/fs"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// throttle returns the monitor's thread ID.
func throttle(t *testing.T) string {
	t.Helper()
	previous := runtime.GOMAXPROCS(2)
	t.Cleanup(func() { runtime.GOMAXPROCS(previous) })
	err := Throttle()
	if errors.Is(err, fs.ErrPermission) {
		t.Skipf("it takes CAP_SYS_NICE: %v", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := replaceSlack(throttled.monitor, int(slack), initial); err != nil {
			t.Error(err)
		}
		throttled.swept = 0
		Sweep()
		throttled.monitor = ""
	})
	return throttled.monitor
}

// slackThreads returns the threads that have the monitor's slack.
func slackThreads(t *testing.T) []string {
	t.Helper()
	tids, err := threads()
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(tids, func(tid string) bool {
		text, _ := os.ReadFile("/proc/" + tid + "/timerslack_ns")
		return strings.TrimSpace(string(text)) != strconv.Itoa(int(slack))
	})
}

// Goroutines that block in system calls make the monitor start threads.
func TestOnlyTheMonitorKeepsTheSlack(t *testing.T) {
	monitor := throttle(t)
	Sweep()
	var blocked sync.WaitGroup
	for range 20 {
		blocked.Go(func() { _ = unix.Nanosleep(&unix.Timespec{Nsec: int64(200 * time.Millisecond)}, nil) })
	}
	blocked.Wait()
	t.Logf("%d threads have inherited it", len(slackThreads(t))-1)
	Sweep()
	if got := slackThreads(t); !slices.Equal(got, []string{monitor}) {
		t.Errorf("threads %v have the slack, want only %s", got, monitor)
	}
}

func TestOneProcessorIsLeftAlone(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	if err := Throttle(); err == nil || len(slackThreads(t)) > 0 {
		t.Errorf("error %v, and threads %v have the slack", err, slackThreads(t))
	}
}

func TestResetThread(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(slack), 0, 0, 0); err != nil {
		t.Fatal(err)
	}
	ResetThread()
	if got, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0); got != initial {
		t.Errorf("slack %d (%v), want %d", got, err, initial)
	}
}
