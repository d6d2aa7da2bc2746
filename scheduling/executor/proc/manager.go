package proc

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

const (
	// tickEvery is the interval at which dead orphans are reaped. After a system suspend, it is also the longest delay
	// before attempts are killed for lack of contact with the leader.
	tickEvery = time.Second
	// lastResort is how long End and Close wait after the final SIGKILL, in addition to their context's deadline.
	lastResort = 2 * time.Second
)

// Options configure a Manager.
type Options struct {
	// Dir holds the journal; no other Manager may use it at the same time.
	Dir string
	// StopAfter is how long attempts keep running after the last contact with the leader; 0 means DefaultStopAfter.
	StopAfter time.Duration
	// OnEnd, if not nil, is called once with each result. It delays the results of other attempts while it runs, and may
	// call any method except End and Close. It is not called for the results that New recovers; use List for those.
	OnEnd func(Result)
	// OutputRoot is the directory that contains all output. Part of its file system is kept free for the Raft log (see
	// Disk.Reserve). If OutputRoot is empty, output may fill the disk.
	OutputRoot string
	// HasInit means that this executable can act as an init process or container monitor: it calls pidns.Main and
	// podman.Main when started for that purpose. Isolation and containers require it.
	HasInit bool
	// Logger receives the problems that cannot be returned to a caller. If it is nil, they are discarded.
	Logger *slog.Logger

	logins      *loginPaths   // overrides the host's login session paths in tests
	killTimeout time.Duration // replaces cgroup.KillTimeout for attempts in tests
}

// Manager runs attempts as children of the calling process. It implements
// Processes; all methods may be called concurrently.
type Manager struct {
	stopAfter time.Duration
	onEnd     func(Result)
	log       *slog.Logger
	boot      string
	instance  string // a random prefix that makes Marker values unique on the host

	imageChecks string        // the directory for podman.Order.ChecksDir
	killTimeout time.Duration // how long a process may survive SIGKILL before it counts as unkillable

	journal  *journal
	forkers  *forkers
	confined *forkers // forking threads that have no_new_privs set, which cannot be undone
	orphans  *orphans
	watch    *watch // waits for output on the attempts' pipes
	ends     *ends
	groups   *cgroup.Tree
	oom      *oomKills
	null     *os.File

	preflights   preflights
	touch        func(path, dir string) // reads a program before the fork, to detect a hung disk; tests replace it
	hasInit      bool                   // this executable can act as an init process or container monitor
	isolation    error                  // why attempts cannot be isolated, or nil if they can
	oomProtected bool                   // this process has a negative OOM score adjustment
	nss          *nss

	turn    overLimitTurn
	room    *room          // limits the disk space that output uses
	running sync.WaitGroup // counts the attempts that are admitted and have not ended
	rearm   chan struct{}  // wakes the tick goroutine when contact changes
	quit    chan struct{}
	ticker  sync.WaitGroup

	mu       sync.Mutex
	attempts map[string]*attempt
	contact  int64 // the last contact with the leader in Mono nanoseconds, or 0 if none
	lapse    int64 // no attempt is killed for lost contact before this Mono time; 0 if unknown
	ending   bool  // End was called, so new attempts are refused
	closed   bool
}

var _ Processes = (*Manager)(nil)

// New opens the journal in o.Dir and kills the processes that the previous Manager left behind, for as long as ctx
// allows. That Manager's unfinished attempts are listed as killed with ReasonRestarted, or as Running while they have
// unkillable processes. New fails with ErrLocked, ErrUnsupported or an I/O error.
func New(ctx context.Context, o Options) (*Manager, error) {
	if o.StopAfter < 0 {
		return nil, fmt.Errorf("%w: negative StopAfter %s", ErrInvalid, o.StopAfter)
	}
	m := &Manager{
		stopAfter: o.StopAfter, onEnd: o.OnEnd, log: o.Logger,
		rearm: make(chan struct{}, 1), quit: make(chan struct{}),
		room:       &room{path: o.OutputRoot},
		preflights: preflights{waiting: make(map[lookup][]*launch), running: make(chan struct{}, maxPreflights)},
		touch:      touchProgram, nss: newNSS(), turn: make(overLimitTurn, 1),
		attempts: make(map[string]*attempt), instance: rand.Text(), hasInit: o.HasInit,
		killTimeout: cmp.Or(o.killTimeout, cgroup.KillTimeout),
	}
	if m.stopAfter == 0 {
		m.stopAfter = DefaultStopAfter
	}
	if m.log == nil {
		m.log = slog.New(slog.DiscardHandler)
	}
	if err := m.open(ctx, o.Dir); err != nil {
		m.release()
		return nil, err
	}
	m.forkers, m.confined = newForkers(min(4, runtime.GOMAXPROCS(0))), newForkers(1)
	m.isolation = errNoInit
	if o.HasInit {
		m.isolation = m.tryIsolation(ctx)
	}
	if err := m.followLogins(cmp.Or(o.logins, hostLogins())); err != nil {
		m.log.Warn("cannot watch login sessions, so processes that tasks start with su may outlive them", "error", err)
	}
	m.ticker.Add(1)
	go m.tick()
	return m, nil
}

// open acquires the Manager's system resources. Call m.release to free them, even if open has failed partway.
func (m *Manager) open(ctx context.Context, dir string) (err error) {
	if err := supported(); err != nil {
		return err
	}
	if err := dropInherited(); err != nil {
		return err
	}
	m.oomProtected = isOOMProtected()
	if m.boot, err = BootID(); err != nil {
		return err
	}
	if m.imageChecks, err = filepath.Abs(filepath.Join(dir, "images")); err != nil {
		return err
	}
	if m.null, err = os.Open(os.DevNull); err != nil {
		return err
	}
	if m.orphans, err = newOrphans(); err != nil {
		return err
	}
	if m.watch, err = newWatch(nil); err != nil {
		return err
	}
	if m.ends, err = newEnds(m); err != nil {
		return err
	}
	var records []record
	var skipped int
	if m.journal, records, skipped, err = openJournal(ctx, dir); err != nil {
		return err
	}
	if m.groups, err = cgroup.Open(ctx, dir, m.log); err != nil {
		return err
	}
	m.oom = &oomKills{count: m.groups.SharedOOMKills, counted: m.groups.SharedOOMKills()}
	if skipped > 0 {
		m.log.Warn("skipping unreadable records in the supervisor's journal; a crash may have cut them off", "path", m.journal.path, "records", skipped)
	}
	return m.recover(ctx, records)
}

func (m *Manager) release() {
	if m.groups != nil {
		if err := m.groups.Close(); err != nil {
			m.log.Warn("cannot remove the supervisor's cgroups; the next start removes them", "error", err)
		}
	}
	if m.journal != nil {
		if err := m.journal.close(); err != nil {
			m.log.Warn("cannot close the supervisor's journal; stopping anyway", "path", m.journal.path, "error", err)
		}
	}
	if m.ends != nil {
		m.ends.watch.close()
	}
	if m.watch != nil {
		m.watch.close()
	}
	if m.orphans != nil {
		m.orphans.close()
	}
	if m.null != nil {
		m.null.Close()
	}
}

// supported checks that the kernel provides CLOCK_BOOTTIME and pidfds, which the rest of the package assumes.
func supported() error {
	var ts unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_BOOTTIME, &ts); err != nil {
		return fmt.Errorf("%w: CLOCK_BOOTTIME: %w", ErrUnsupported, err)
	}
	fd, err := unix.PidfdOpen(os.Getpid(), 0)
	if err != nil {
		return fmt.Errorf("%w: needs pidfd (Linux 5.4): %w", ErrUnsupported, err)
	}
	return unix.Close(fd)
}

// Kill implements Processes.
func (m *Manager) Kill(_ context.Context, id, reason string) error {
	if reason == "" {
		return fmt.Errorf("%w: kill of %s without a reason", ErrInvalid, id)
	}
	m.mu.Lock()
	a := m.attempts[id]
	m.mu.Unlock()
	if a == nil {
		return fmt.Errorf("kill %s: %w", id, ErrUnknown)
	}
	a.kill(reason)
	return nil
}

// Tombstone implements Processes.
func (m *Manager) Tombstone(_ context.Context, id string, note []byte) error {
	if err := checkID(id); err != nil {
		return err
	}
	a := &attempt{id: id, state: Tombstoned, note: slices.Clone(note)}
	if err := m.insert(a); err != nil {
		return fmt.Errorf("decline %s: %w", id, err)
	}
	if err := m.journal.append(record{Op: opTombstone, ID: id, Note: note}); err != nil {
		m.remove(a)
		return fmt.Errorf("decline %s: %w", id, err)
	}
	return nil
}

func (m *Manager) insert(a *attempt) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.insertLocked(a)
}

func (m *Manager) insertLocked(a *attempt) error {
	if m.ending {
		return ErrClosed
	}
	if m.attempts[a.id] != nil {
		return ErrRepeated
	}
	m.attempts[a.id] = a
	if a.fenced {
		m.lapse = min(m.lapse, a.lapse(m.contact))
	}
	return nil
}

func (m *Manager) remove(a *attempt) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.attempts, a.id)
}

// List implements Processes.
func (m *Manager) List(context.Context) ([]Status, error) {
	all := m.all()
	out := make([]Status, len(all))
	for i, a := range all {
		out[i] = a.status()
	}
	slices.SortFunc(out, func(a, b Status) int { return strings.Compare(a.ID, b.ID) })
	return out, nil
}

func (m *Manager) all() []*attempt {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := make([]*attempt, 0, len(m.attempts))
	for _, a := range m.attempts {
		out = append(out, a)
	}
	return out
}

// Forget implements Processes.
func (m *Manager) Forget(_ context.Context, ids ...string) error {
	var drop []*attempt
	var recs []record
	var err error
	m.mu.Lock()
	for _, id := range ids {
		a := m.attempts[id]
		switch {
		case a == nil:
		case a.live():
			err = errors.Join(err, fmt.Errorf("forget %s: %w", id, ErrAlive))
		default:
			drop = append(drop, a)
			recs = append(recs, record{Op: opForget, ID: id})
		}
	}
	m.mu.Unlock()
	if len(recs) == 0 {
		return err
	}
	if jerr := m.journal.append(recs...); jerr != nil {
		return errors.Join(err, fmt.Errorf("forget: %w", jerr))
	}
	for _, a := range drop {
		if a.keepsExact {
			removeExact(a.dir)
		}
		m.remove(a)
	}
	return err
}

// End refuses new attempts, terminates all live attempts (SIGTERM, the grace period, SIGKILL), and waits until OnEnd
// has received their results. If ctx ends first, it sends SIGKILL and waits two more seconds; the error names any
// attempts that remain. List and Forget keep working. End may be called more than once.
func (m *Manager) End(ctx context.Context) error {
	m.mu.Lock()
	m.ending = true
	m.mu.Unlock()
	for _, a := range m.all() {
		a.kill(ReasonClosed)
	}
	return m.await(ctx)
}

// Close calls End and then releases the directory. Results stay in the journal for the next Manager.
func (m *Manager) Close(ctx context.Context) error {
	m.mu.Lock()
	if m.closed {
		m.mu.Unlock()
		return ErrClosed
	}
	m.closed = true
	m.mu.Unlock()
	err := m.End(ctx)
	close(m.quit)
	m.ticker.Wait()
	m.orphans.killAll(lastResort)
	if err != nil {
		// Unkillable attempts still use the Manager's resources, so leave them open until the process exits.
		return err
	}
	m.forkers.stop()
	m.confined.stop()
	m.release()
	return nil
}

func (m *Manager) await(ctx context.Context) error {
	gone := make(chan struct{})
	go func() {
		m.running.Wait()
		close(gone)
	}()
	// A shutdown calls End and then Close. Do not wait for unkillable processes in both, which would delay a restart.
	if !m.onlyUnkillable() {
		select {
		case <-gone:
			return nil
		case <-ctx.Done():
		}
	}
	for _, a := range m.all() {
		a.hurry()
	}
	t := time.NewTimer(lastResort)
	defer t.Stop()
	select {
	case <-gone:
		return nil
	case <-t.C:
	}
	var names []string
	for _, a := range m.all() {
		if a.live() {
			names = append(names, a.describe())
		}
	}
	return fmt.Errorf("still alive after SIGKILL: %s", strings.Join(names, ", "))
}

// Hold locks dir against any Manager until release is called. It returns ErrLocked if a Manager is using dir.
func Hold(dir string) (release func() error, err error) {
	path := filepath.Join(dir, journalName)
	if _, err := os.Stat(path); errors.Is(err, os.ErrNotExist) {
		return func() error { return nil }, nil // no Manager has ever used this directory
	}
	f, err := openLocked(path)
	if err != nil {
		return nil, err
	}
	return f.Close, nil
}
