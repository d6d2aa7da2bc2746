package podman

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// call is a call of podman outside the attempt's control group.
type call struct {
	args  []string
	env   []string // beside podman's own
	input string   // the content of envFile
	// stoppable: it takes as long as it needs, and ends with the attempt. Others end after cleanupTimeout.
	stoppable bool
	// giveUp, if it is set, is called at least every callPause. Podman is killed when it returns true.
	giveUp func(stderr *os.File) bool
}

// callPause is how often the time limits of a call are checked.
const callPause = 250 * time.Millisecond

// maxAnswer bounds what is read of podman's output.
const maxAnswer = 1 << 20

// call returns what podman printed. An error has the last line of its complaint.
func (m *monitor) call(c call) (string, error) {
	var files [3]*os.File // stdout, stderr, input: all in memory
	for i := range files {
		fd, err := unix.MemfdCreate("podman", unix.MFD_CLOEXEC)
		if err != nil {
			return "", fmt.Errorf("a file for podman: %w", err)
		}
		files[i] = os.NewFile(uintptr(fd), "podman")
		defer files[i].Close()
	}
	if _, err := files[2].WriteAt([]byte(c.input), 0); err != nil {
		return "", fmt.Errorf("a file for podman: %w", err)
	}
	pid, err := m.fork(m.attr(c.env, 0, files[0].Fd(), files[1].Fd(), files[2].Fd()), c.args...)
	if err != nil {
		return "", err
	}
	began := time.Now()
	status := m.wait(pid, callPause, func() bool {
		return c.stoppable && m.stopped || !c.stoppable && time.Since(began) >= cleanupTimeout || c.giveUp != nil && c.giveUp(files[1])
	})
	if status.ExitStatus() != 0 {
		return "", complaint(content(files[1]), status)
	}
	return content(files[0]), nil
}

func content(f *os.File) string {
	b, _ := io.ReadAll(io.NewSectionReader(f, 0, maxAnswer)) // memory does not fail
	return string(b)
}

// complaint is podman's last error, or how it ended.
func complaint(stderr string, status syscall.WaitStatus) error {
	if at := strings.LastIndex("\n"+stderr, "\nError: "); at >= 0 {
		stderr = stderr[at+len("Error: "):]
	}
	switch text := strings.Join(strings.Fields(stderr), " "); {
	case text != "":
		return errors.New(text)
	case status.Signaled():
		return fmt.Errorf("podman was killed by %s", unix.SignalName(status.Signal()))
	}
	return fmt.Errorf("podman ended with exit code %d", status.ExitStatus())
}

// attr is how podman is forked. Its folder takes no files: conmon would leave one there, named oom.
func (m *monitor) attr(env []string, files ...uintptr) *syscall.ProcAttr {
	return &syscall.ProcAttr{
		Dir: "/proc", Env: slices.Concat(m.Env, env), Files: files,
		Sys: &syscall.SysProcAttr{Setsid: true, Credential: m.User, Pdeathsig: syscall.SIGKILL},
	}
}

func (m *monitor) fork(attr *syscall.ProcAttr, args ...string) (int, error) {
	pid, err := syscall.ForkExec(m.Path, append([]string{"podman", "--cgroup-manager=cgroupfs"}, args...), attr)
	if err != nil {
		return 0, fmt.Errorf("cannot start %q: %w", m.Path, err)
	}
	return pid, nil
}

// wait returns how a child ended. It calls act at each event, at least once in pause, and every pollPause once the
// attempt is to end. If that returns true, the child is killed and not waited for.
func (m *monitor) wait(pid int, pause time.Duration, act func() (giveUp bool)) syscall.WaitStatus {
	for {
		if status, ended := m.reap(pid); ended {
			return status
		}
		if act() {
			_ = unix.Kill(-pid, unix.SIGKILL) // it is not reaped yet
			return syscall.WaitStatus(unix.SIGKILL)
		}
		m.sleep(pause)
	}
}

// sleep waits for a pause, the end of a child, or a reason to stop. Once the attempt must end, the pause is pollPause.
func (m *monitor) sleep(pause time.Duration) {
	orphaned := m.orphaned
	if m.stopped {
		pause, orphaned = pollPause, nil
	}
	select {
	case <-m.children:
	case <-time.After(pause):
	case <-m.term:
		m.stopped = true
	case <-orphaned:
		m.stopped = true
	}
}

// reap collects the children that have ended, adopted ones too, and reports whether that one is among them.
func (m *monitor) reap(pid int) (status syscall.WaitStatus, ended bool) {
	for {
		var ws syscall.WaitStatus
		switch got, err := syscall.Wait4(-1, &ws, syscall.WNOHANG, nil); {
		case err == syscall.EINTR:
		case got <= 0:
			return status, ended
		case got == pid:
			status, ended = ws, true
		}
	}
}
