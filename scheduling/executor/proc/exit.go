package proc

import (
	"os"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// SIGKILL is repeated to reach newly forked processes. The delay doubles from minKillPause to maxKillPause.
	minKillPause = 20 * time.Millisecond
	maxKillPause = time.Second
	// The delay between scans for leftover processes doubles from minLeftoverPause to maxLeftoverPause.
	minLeftoverPause = time.Millisecond
	maxLeftoverPause = 250 * time.Millisecond
)

// act sends the signal that is due, if any, to an attempt whose main process is still running.
func (a *attempt) act() {
	a.mu.Lock()
	sig, due := a.dueLocked(time.Now(), a.reason != "")
	a.interrupted = a.interrupted || due && (sig != unix.SIGKILL || a.container)
	a.mu.Unlock()
	if due {
		_ = a.signal(sig) // processes that could not be listed are signaled in the next round
	}
}

// dueLocked returns the signal that is due now, if any, and schedules the next SIGKILL. No signal is due unless the
// argument end is true, which means that the attempt is being terminated.
func (a *attempt) dueLocked(now time.Time, end bool) (sig unix.Signal, due bool) {
	switch {
	case !end:
		return 0, false
	case !a.termed && a.grace > 0:
		a.termed, a.killAt = true, now.Add(a.grace)
		return unix.SIGTERM, true
	case !a.termed || !now.Before(a.killAt):
		a.killPause = min(max(2*a.killPause, minKillPause), maxKillPause)
		a.termed, a.killAt = true, now.Add(a.killPause)
		return unix.SIGKILL, true
	}
	return 0, false
}

// signal sends a signal to every process of the attempt. The main process has not been reaped yet, so the number of its
// process group cannot have been reused.
//
// All recipients are listed before the first signal is sent. A later list would include the commands that a SIGTERM
// handler has started, and would miss processes whose parents have died. The process group is signaled first and in one
// call, so that no fork escapes. No process gets SIGTERM twice, because some programs then skip their cleanup.
//
// For an isolated attempt, only the init process is signaled. It forwards SIGTERM, and its death kills all other processes.
func (a *attempt) signal(sig unix.Signal) error {
	if sig == unix.SIGKILL {
		a.noteKill()
	}
	if a.container {
		a.signalContainer(sig)
		return nil
	}
	if a.control != nil {
		_ = a.signalMain(sig) // ESRCH means that the init has exited
		if sig == unix.SIGKILL {
			a.group.Kill()
		}
		return nil
	}
	sigs := []unix.Signal{sig}
	if sig == unix.SIGTERM {
		sigs = append(sigs, unix.SIGCONT) // a stopped process handles SIGTERM only after it is continued
	}
	members, err := a.orphan.members(&a.identity, a.loginProcesses()...)
	if sig != unix.SIGKILL {
		members = append(members, a.onlyInCgroup(members)...)
	}
	if sig == unix.SIGKILL {
		_ = a.signalMain(sig) // kill the main process first, so that it cannot see a child die and exit with 0
		a.group.Kill()
	}
	for _, s := range sigs {
		_ = unix.Kill(-a.pid, s) // ESRCH means that the process group is already gone
	}
	for _, p := range members {
		if p.pgrp != a.pid {
			signalProcess(p, sigs...)
		}
	}
	return err
}

// onlyInCgroup returns the processes in the attempt's cgroup that are not among the known ones.
func (a *attempt) onlyInCgroup(known []procStat) (found []procStat) {
	seen := make(map[int]bool, len(known))
	for _, p := range known {
		seen[p.pid] = true
	}
	for _, pid := range a.group.Members() {
		if seen[pid] {
			continue
		}
		seen[pid] = true
		if p, ok := readStat(pid); ok {
			found = append(found, p)
		}
	}
	if len(found) == 0 {
		return nil
	}
	// List the cgroup again, because an unrelated process may have reused a PID before readStat read it.
	current := a.group.Members()
	return slices.DeleteFunc(found, func(p procStat) bool { return !slices.Contains(current, p.pid) })
}

// signalMain signals the forked process through its pidfd, so the signal cannot reach a process that has reused the PID.
func (a *attempt) signalMain(sig unix.Signal) error {
	return unix.PidfdSendSignal(a.pidfd, sig, nil, 0)
}

// clearLeftovers terminates the processes that outlive the main process, and returns when all of them are gone.
func (a *attempt) clearLeftovers() (err error) {
	if a.control != nil {
		err = a.awaitInit()
	}
	for pause := minLeftoverPause; ; pause = min(2*pause, maxLeftoverPause) {
		gone, sure := a.gone()
		if gone && sure {
			return err
		}
		if !gone {
			a.noteLeft()
			a.mu.Lock()
			sig, due := a.dueLocked(time.Now(), true)
			a.mu.Unlock()
			if due {
				err = a.signal(sig)
			}
		}
		time.Sleep(pause)
	}
}

// gone reports whether all known processes of the attempt are gone. sure is false if the caller must scan again. An
// empty cgroup is not sufficient, because root may have moved a process out of it.
func (a *attempt) gone() (gone, sure bool) {
	if !a.group.Remove() {
		return false, true
	}
	if a.control != nil {
		return true, true
	}
	left, unsure := a.orphan.left(&a.identity)
	return !left && len(a.loginProcesses()) == 0, !unsure || a.group != nil
}

// reap reaps the main process, releases its descriptors and timers, and returns its wait status and resource usage.
func (a *attempt) reap() (status unix.WaitStatus, used unix.Rusage) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for {
		_, err := unix.Wait4(a.pid, &status, 0, &used)
		if err == unix.EINTR {
			continue
		}
		if err != nil {
			status = ^unix.WaitStatus(0)
		}
		break
	}
	if a.poll != nil {
		a.poll.Close()
		a.poll = nil
	} else {
		unix.Close(a.pidfd)
	}
	if a.timeout != nil {
		a.timeout.Stop()
	}
	if a.idle.timer != nil {
		a.idle.timer.Stop()
	}
	a.closeControlLocked()
	if a.verdict != nil {
		status = *a.verdict
	}
	return status, used
}

// ends is the exit watcher: one goroutine that waits for the exits of all attempts. Most attempts exit by themselves
// and leave no processes behind. They are completed in batches, with one check for orphans and one journal write per
// batch. Any other attempt, including one that must be killed, gets its own goroutine.
type ends struct {
	m     *Manager
	watch *watch
	// over holds the attempts whose main process has exited and that are not completed yet. Only e.watch's goroutine uses it.
	over []*attempt
}

func newEnds(m *Manager) (e *ends, err error) {
	e = &ends{m: m}
	if e.watch, err = newWatch(e.conclude); err != nil {
		return nil, err
	}
	return e, nil
}

// await starts the timeout of a newly started attempt and arranges for its exit to be handled. An attempt that is
// already being killed, or that has an init process, gets its own goroutine at once.
func (e *ends) await(a *attempt, timeout time.Duration) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if timeout > 0 {
		a.timeout = time.AfterFunc(timeout, func() { a.kill(ReasonTimeout) })
	}
	a.own = func() { e.m.end(a, a.supervise()) }
	if a.control == nil && a.reason == "" {
		key, err := e.watch.add(a.pidfd, func() { e.note(a) })
		if err == nil {
			a.unwatch = func() { e.watch.drop(key) }
			return
		}
	}
	a.ownLocked()
}

// note queues an attempt for completion after its main process has exited, unless the attempt has its own goroutine.
func (e *ends) note(a *attempt) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.own == nil {
		return
	}
	if !hasExited(a.pidfd) { // the process has exited, but a ptrace tracer has not released it yet
		a.ownLocked()
		return
	}
	a.own, a.exited = nil, true
	e.over = append(e.over, a)
}

// conclude completes the queued attempts whose main process has exited, and publishes their results.
func (e *ends) conclude() {
	if len(e.over) == 0 {
		return
	}
	var done []*attempt
	var results []*Result
	clean := e.m.orphans.none()
	for _, a := range e.over {
		if !clean || !a.leftNothing() {
			go func() { e.m.end(a, a.wrapUp()) }()
			continue
		}
		done, results = append(done, a), append(results, a.collect(true))
	}
	clear(e.over)
	e.over = e.over[:0]
	e.m.endAll(done, results)
}

// leftNothing reports whether an attempt has no limits, output or remaining processes, and so can be completed without
// blocking. If so, it also removes the cgroup. The main process must have exited, and there must be no orphans.
func (a *attempt) leftNothing() bool {
	if !a.limits.None() || slices.ContainsFunc(a.pipes, (*pipe).printed) {
		return false
	}
	return a.group.Remove()
}

// ownLocked moves the attempt from the shared exit watcher to a goroutine of its own, unless it already has one.
func (a *attempt) ownLocked() {
	if a.own == nil {
		return
	}
	if a.unwatch != nil {
		a.unwatch()
	}
	_ = unix.SetNonblock(a.pidfd, true) // cannot fail on an open descriptor
	a.poll = os.NewFile(uintptr(a.pidfd), "pidfd")
	go a.own()
	a.own = nil
}

// endAll publishes the results of attempts that this Manager has admitted, and stops counting them as running.
func (m *Manager) endAll(of []*attempt, results []*Result) {
	if len(of) == 0 {
		return
	}
	for i, a := range of {
		m.oom.explain(results[i], a.limits)
	}
	m.publish(of, results)
	m.running.Add(-len(of))
}

// publish records results and then reports them, so that every reported result is in the journal.
func (m *Manager) publish(of []*attempt, results []*Result) {
	recs := make([]record, len(of))
	for i, a := range of {
		recs[i] = record{Op: opEnd, ID: a.id, Dir: a.dir, Result: results[i]}
	}
	if err := m.journal.append(recs...); err != nil {
		m.log.Error("cannot write the results of attempts to the supervisor's journal; the results are lost if the supervisor crashes before they are reported",
			"path", m.journal.path, "attempt", of[0].id, "attempts", len(of), "error", err)
	}
	for i, a := range of {
		a.end(results[i])
		if m.onEnd != nil {
			m.onEnd(*results[i])
		}
	}
}

func (m *Manager) end(a *attempt, r *Result) { m.endAll([]*attempt{a}, []*Result{r}) }

// endSoon ends an attempt in a new goroutine, because the caller of Start may hold locks that OnEnd needs.
func (m *Manager) endSoon(a *attempt, r *Result) { go m.end(a, r) }
