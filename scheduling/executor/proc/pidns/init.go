package pidns

import (
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Command is the argument that makes this executable an init.
const Command = "init-pidns"

// exitFailed is the status of an init that has started nothing, as shells have it.
const exitFailed = 127

// Wanted reports whether this process was forked to be an init.
func Wanted(args []string) bool {
	return len(args) == 2 && args[1] == Command && os.Getpid() == 1
}

// name is what ps and top show of an init.
var name = []byte("rota-init\x00")

// forwarded are the signals that an init forwards to everything in its namespace.
var forwarded = []os.Signal{
	unix.SIGTERM, unix.SIGINT, unix.SIGHUP, unix.SIGQUIT, unix.SIGUSR1, unix.SIGUSR2, unix.SIGALRM, unix.SIGCONT,
}

// Main is the init. It returns the status to exit with, which ends the namespace.
func Main() int {
	// Groups and capabilities are a thread's. It must be the one that forks.
	runtime.LockOSThread()
	_ = unix.Prctl(unix.PR_SET_NAME, uintptr(unsafe.Pointer(&name[0])), 0, 0, 0) // for people who look
	signals := make(chan os.Signal, 64)
	signal.Notify(signals, forwarded...) // they wait until there is a process to get them
	go func() {
		AwaitParent()
		os.Exit(exitFailed)
	}()
	pid, status := begin()
	if pid == 0 {
		return status
	}
	go forward(signals)
	return reap(pid)
}

// AwaitParent returns once the other end of the control pipe is closed: nothing is ever said there.
func AwaitParent() {
	var b [1]byte
	for {
		if n, err := unix.Read(controlFD, b[:]); n <= 0 && err != unix.EINTR {
			return
		}
	}
}

// begin carries the order out. Without a program that runs it returns a status.
func begin() (pid, status int) {
	var o Order
	err := ReadOrder(&o)
	if err == nil {
		err = enclose(o.PrivateTmp)
	}
	switch {
	case err != nil:
		Send(Message{Kind: Failed, Text: err.Error()})
		return 0, exitFailed
	case o.Path == "":
		Send(Message{Kind: Ready})
		return 0, 0
	}
	pid, msg := o.start()
	Send(msg)
	if pid == 0 {
		return 0, exitFailed
	}
	for fd := range 3 { // the program's alone
		_ = unix.Close(fd)
	}
	return pid, 0
}

// ReadOrder reads what Prepare was given, in the process that was forked with it. No child of that inherits
// the control pipe afterwards.
func ReadOrder(into any) error {
	unix.CloseOnExec(controlFD)
	return readOrder(os.NewFile(orderFD, "order"), into)
}

func readOrder(f *os.File, into any) error {
	defer f.Close()
	if err := gob.NewDecoder(f).Decode(into); err != nil {
		return fmt.Errorf("reading the order: %w", err)
	}
	return nil
}

// enclose gives the namespace mounts of its own, and a /proc that shows it.
func enclose(privateTmp bool) error {
	if err := DetachMounts(); err != nil {
		return err
	}
	if err := unix.Mount("proc", "/proc", "proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""); err != nil {
		return fmt.Errorf("mounting /proc: %w", err)
	}
	if privateTmp {
		return CoverTmp()
	}
	return nil
}

// start forks and execs the program. pid is 0 unless it runs.
func (o *Order) start() (pid int, msg Message) {
	attr := &syscall.ProcAttr{
		Dir: o.Dir, Env: o.Env, Files: []uintptr{0, 1, 2},
		Sys: &syscall.SysProcAttr{Setsid: true, Credential: o.User},
	}
	// What was needed for /proc is not the program's.
	if err := unix.Prctl(unix.PR_CAP_AMBIENT, unix.PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0); err != nil {
		return 0, Message{Kind: Failed, Text: fmt.Sprintf("giving up capabilities: %v", err)}
	}
	if o.NoNewPrivs {
		if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
			return 0, Message{Kind: Failed, Text: fmt.Sprintf("giving up new privileges (no_new_privs): %v", err)}
		}
	}
	if o.Umask >= 0 {
		unix.Umask(o.Umask)
	}
	group, err := o.Group.Open()
	if err == nil {
		err = group.Enter(attr.Sys)
	}
	if err != nil {
		return 0, failed(err)
	}
	if o.Expiry != 0 && Now() >= o.Expiry {
		return 0, Message{Kind: Expired}
	}
	pid, err = syscall.ForkExec(o.Path, o.Argv, attr)
	msg = Message{Kind: Started, At: Now()}
	if stray := group.Leave(); stray != nil {
		msg.Text = stray.Error()
	}
	if err != nil {
		return 0, failed(err)
	}
	return pid, msg
}

func failed(err error) Message {
	msg := Message{Kind: Failed, Text: err.Error()}
	errors.As(err, &msg.Errno)
	return msg
}

// Send sends a message to the parent. It does not block: a packet is small, and few are sent.
func Send(msg Message) {
	for {
		if _, err := unix.Write(controlFD, msg.encode()); err != unix.EINTR {
			return // an error means that the parent is gone; see AwaitParent
		}
	}
}

// Now reads CLOCK_BOOTTIME, which is the same in every namespace of pids.
func Now() int64 {
	var ts unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_BOOTTIME, &ts); err != nil {
		return 0 // not reached: the parent has checked that there is this clock
	}
	return ts.Nano()
}

// forward forwards signals, to all at once so that no fork escapes. Those that
// are stopped would not hear of an end.
func forward(signals <-chan os.Signal) {
	for s := range signals {
		sig, ok := s.(syscall.Signal)
		if !ok {
			continue
		}
		_ = unix.Kill(-1, sig) // ESRCH: no process is left
		switch sig {
		case unix.SIGTERM, unix.SIGINT, unix.SIGHUP, unix.SIGQUIT:
			_ = unix.Kill(-1, unix.SIGCONT)
		}
	}
}

// reap collects every process of the namespace as it ends, reports how the program
// did, and returns once none is left.
func reap(program int) (status int) {
	for {
		var ws syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &ws, 0, nil)
		switch {
		case err == syscall.EINTR:
		case err != nil: // ECHILD
			return status
		case pid == program && (ws.Exited() || ws.Signaled()):
			Send(Message{Kind: Ended, Status: ws})
			if status = ws.ExitStatus(); ws.Signaled() {
				status = 128 + int(ws.Signal())
			}
		}
	}
}
