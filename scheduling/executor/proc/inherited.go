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

// What the shell, script or service that started this process had open, ignored or
// blocked would reach every attempt, through fork and exec. An attempt gets none of it;
// see also unblockSignals. What an operator sets for a service on purpose is passed on:
// resource limits, nice value, CPU affinity.

// dropInherited keeps open files and ignored signals from what is started later.
func dropInherited() error {
	return errors.Join(closeFilesOnExec(), catchIgnoredSignals())
}

// closeFilesOnExec marks every open file but the standard ones. A fork that means to pass
// one on names it.
func closeFilesOnExec() error {
	if unix.CloseRange(3, ^uint(0), unix.CLOSE_RANGE_CLOEXEC) == nil {
		return nil
	}
	return markFiles() // Linux before 5.11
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
			return fmt.Errorf("%s is no file descriptor: %w", filepath.Join(dir, name.Name()), err)
		}
		if fd > 2 {
			unix.CloseOnExec(fd)
		}
	}
	return nil
}

// catchIgnoredSignals handles the signals that this process ignores, by doing nothing: a
// handler is gone after an exec, but what is ignored stays so. Go handles most signals
// anyway, but not SIGTSTP, SIGTTIN and SIGTTOU. Signals 32 and 33 stay ignored where they were,
// as below make: they are the C library's, which sets them itself where it needs them.
func catchIgnoredSignals() error {
	ignored, err := ignoredSignals()
	if len(ignored) > 0 { // none would mean all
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
		return nil, fmt.Errorf("the line SigIgn of %s: %w", path, err)
	}
	for i := range 64 {
		if mask&(1<<i) != 0 {
			ignored = append(ignored, syscall.Signal(i+1))
		}
	}
	return ignored, nil
}

// unblockSignals has what the calling thread forks begin with no signal blocked. The
// thread must be locked.
func unblockSignals() {
	_ = unix.PthreadSigmask(unix.SIG_SETMASK, &unix.Sigset_t{}, nil) // fails for bad arguments alone
}

// oomScore is the name of the file that says how willingly the kernel kills a process for
// want of memory.
const oomScore = "oom_score_adj"

// isOOMProtected reports whether the kernel is to kill this process later than others. That is
// meant for the service, and not for a job that needs too much.
func isOOMProtected() bool {
	text, err := os.ReadFile("/proc/self/" + oomScore)
	return err == nil && bytes.HasPrefix(text, []byte("-"))
}

// resetOOMScore makes a process that has just been forked one like others. Before that it has
// hardly run: a fork returns at the exec. On a busy machine it may have forked all the same,
// and what it has forked is reset as well.
func (m *Manager) resetOOMScore(pid int) {
	if !m.oomProtected || pid <= 0 {
		return
	}
	of := filepath.Join("/proc", strconv.Itoa(pid))
	path := filepath.Join(of, oomScore)
	if score, err := os.ReadFile(path); err == nil && string(score) == "0\n" {
		return // and so is what it forks
	}
	err := os.WriteFile(path, []byte("0"), 0)
	if err != nil && !errors.Is(err, os.ErrNotExist) && !errors.Is(err, unix.ESRCH) {
		m.log.Warn("cannot reset the OOM score of a job's process; if memory runs out, the kernel will protect that process as it protects rota", "pid", pid, "error", err)
		return
	}
	threads, _ := filepath.Glob(filepath.Join(of, "task", "*", "children")) // fails for a bad pattern alone
	for _, thread := range threads {
		children, _ := os.ReadFile(thread) // it may be over, with all that it had forked
		for _, child := range bytes.Fields(children) {
			if pid, err := strconv.Atoi(string(child)); err == nil {
				m.resetOOMScore(pid)
			}
		}
	}
}
