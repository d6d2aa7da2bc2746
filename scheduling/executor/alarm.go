package executor

import (
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// alarmMargin makes the alarm expire just after the Go timer that is set for the same time.
const alarmMargin = 50 * time.Microsecond

// alarm makes a Go timer fire on time. An idle Go program waits for its timers in epoll_wait, whose timeout is in whole
// milliseconds, so each timer is up to a millisecond late. An alarm is a kernel timer that the runtime's poller
// watches. Nothing reads it: its expiry ends epoll_wait, and the runtime then runs the timers that are due.
//
// Only precision depends on an alarm, so its errors are ignored. The zero value does nothing.
type alarm struct {
	fd   int
	file *os.File // owns fd and keeps it registered with the poller
}

func newAlarm() alarm {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	if err != nil {
		return alarm{}
	}
	return alarm{fd: fd, file: os.NewFile(uintptr(fd), "alarm")}
}

// set replaces the previous expiry with one after d. It does nothing unless d is positive.
func (a alarm) set(d time.Duration) {
	if a.file != nil && d > 0 {
		_ = unix.TimerfdSettime(a.fd, 0, &unix.ItimerSpec{Value: unix.NsecToTimespec(int64(d + alarmMargin))}, nil)
	}
}

func (a alarm) close() {
	if a.file != nil {
		a.file.Close()
	}
}
