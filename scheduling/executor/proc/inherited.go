package proc

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// This process inherits open files, ignored signals and blocked signals from the shell or service that started it. The
// functions in this file keep attempts from inheriting them in turn. Settings that an operator chooses deliberately
// are still passed on: resource limits, the nice value and the CPU affinity.

// dropInherited prevents child processes from inheriting this process's open files and ignored signals.
func dropInherited() error {
	return errors.Join(closeFilesOnExec(), catchIgnoredSignals())
}

// closeFilesOnExec sets close-on-exec on all descriptors above 2. A fork must explicitly list any that it passes on.
func closeFilesOnExec() error {
	if unix.CloseRange(3, ^uint(0), unix.CLOSE_RANGE_CLOEXEC) == nil {
		return nil
	}
	return markFiles() // the fallback for Linux before 5.11
}

func markFiles() error {
	const dir = "/proc/self/fd"
	names, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("listing this process's open files, which jobs must not inherit: %w", err)
	}
	for _, name := range names {
		fd, err := strconv.Atoi(name.Name())
		if err != nil {
			return fmt.Errorf("%s is not a file descriptor: %w", filepath.Join(dir, name.Name()), err)
		}
		if fd > 2 {
			unix.CloseOnExec(fd)
		}
	}
	return nil
}

// catchIgnoredSignals installs a no-op handler for each ignored signal, because exec resets handlers but keeps ignored
// signals ignored. Go already handles most signals, but not SIGTSTP, SIGTTIN and SIGTTOU. Signals 32 and 33 stay
// ignored if they were, as under make. They belong to the C library, which sets them up when it needs them.
func catchIgnoredSignals() error {
	ignored, err := ignoredSignals()
	if len(ignored) > 0 { // with an empty list, Notify would catch all signals
		signal.Notify(make(chan os.Signal, 1), ignored...)
	}
	return err
}

func ignoredSignals() (ignored []os.Signal, err error) {
	const path = "/proc/self/status"
	status, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("reading which signals are ignored, which jobs must not inherit: %w", err)
	}
	_, rest, _ := bytes.Cut(status, []byte("\nSigIgn:\t"))
	line, _, _ := bytes.Cut(rest, []byte("\n"))
	mask, err := strconv.ParseUint(string(line), 16, 64)
	if err != nil {
		return nil, fmt.Errorf("parse the SigIgn line of %s: %w", path, err)
	}
	for i := range 64 {
		if mask&(1<<i) != 0 {
			ignored = append(ignored, syscall.Signal(i+1))
		}
	}
	return ignored, nil
}

// unblockSignals clears the signal mask of the calling thread, which its children inherit. The thread must be locked.
func unblockSignals() {
	_ = unix.PthreadSigmask(unix.SIG_SETMASK, &unix.Sigset_t{}, nil) // fails only for invalid arguments
}

// oomScore is the file in /proc/PID that adjusts how likely the OOM killer is to choose a process.
const oomScore = "oom_score_adj"

// isOOMProtected reports whether this process has a negative OOM score adjustment. That protection is meant for the
// service, and jobs must not inherit it.
func isOOMProtected() bool {
	text, err := os.ReadFile("/proc/self/" + oomScore)
	return err == nil && bytes.HasPrefix(text, []byte("-"))
}

// resetOOMScore removes the inherited OOM protection from a newly forked process. The process has usually barely run,
// but on a busy machine it may already have children, so those are reset too.
func (m *Manager) resetOOMScore(pid int) {
	if !m.oomProtected || pid <= 0 {
		return
	}
	of := filepath.Join("/proc", strconv.Itoa(pid))
	path := filepath.Join(of, oomScore)
	if score, err := os.ReadFile(path); err == nil && string(score) == "0\n" {
		return // the score is already 0, so its children have inherited 0 too
	}
	err := os.WriteFile(path, []byte("0"), 0)
	if err != nil && !errors.Is(err, os.ErrNotExist) && !errors.Is(err, unix.ESRCH) {
		m.log.Warn("cannot reset the OOM score of a job's process; if memory runs out, the kernel will protect that process as it protects rota", "pid", pid, "error", err)
		return
	}
	threads, _ := filepath.Glob(filepath.Join(of, "task", "*", "children")) // fails only for a bad pattern
	for _, thread := range threads {
		children, _ := os.ReadFile(thread) // ignore errors, because the thread may have exited
		for _, child := range bytes.Fields(children) {
			if pid, err := strconv.Atoi(string(child)); err == nil {
				m.resetOOMScore(pid)
			}
		}
	}
}
