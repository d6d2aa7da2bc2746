package executor

import (
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/transport/tick"
)

// Alarm wakes the reconciler when a start is due. It supplements the reconciler's Go timer, which can be a millisecond
// late on an idle machine, so only precision depends on it.
type Alarm interface {
	// After replaces any earlier setting and returns a channel that receives a value after d. The channel may be nil,
	// and it may receive a value that belongs to an earlier setting.
	After(d time.Duration) <-chan struct{}
}

// alarmTolerance is how late a KernelAlarm may be set. It saves a system call when the same time is requested again.
const alarmTolerance = 50 * time.Microsecond

// KernelAlarm is an [Alarm] that uses timerfd_create(2). Only one goroutine at a time may call After.
type KernelAlarm struct {
	file    *os.File
	expiry  time.Time
	expired chan struct{}
	reader  sync.WaitGroup
}

// NewKernelAlarm returns an alarm that is not set. The caller must close it.
func NewKernelAlarm() (*KernelAlarm, error) {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("timerfd_create", err)
	}
	a := &KernelAlarm{file: os.NewFile(uintptr(fd), "alarm"), expired: make(chan struct{}, 1)}
	a.reader.Go(func() {
		var count [8]byte
		for {
			if _, err := a.file.Read(count[:]); err != nil {
				return
			}
			tick.Wake(a.expired)
		}
	})
	return a, nil
}

// After implements [Alarm]. It returns nil if d is not positive or the timer cannot be set.
func (a *KernelAlarm) After(d time.Duration) <-chan struct{} {
	if d <= 0 {
		return nil
	}
	due := time.Now().Add(d)
	if late := a.expiry.Sub(due); late >= 0 && late <= alarmTolerance {
		return a.expired
	}
	select {
	case <-a.expired:
	default:
	}
	if !a.set(d + alarmTolerance/2) {
		return nil
	}
	a.expiry = due.Add(alarmTolerance / 2)
	return a.expired
}

// set starts the kernel's timer and reports whether it succeeded.
func (a *KernelAlarm) set(d time.Duration) (ok bool) {
	conn, err := a.file.SyscallConn()
	if err != nil {
		return false
	}
	err = conn.Control(func(fd uintptr) {
		ok = unix.TimerfdSettime(int(fd), 0, &unix.ItimerSpec{Value: unix.NsecToTimespec(int64(d))}, nil) == nil
	})
	return ok && err == nil
}

// Close releases the timer and waits for its goroutine.
func (a *KernelAlarm) Close() error {
	defer a.reader.Wait()
	return a.file.Close()
}
