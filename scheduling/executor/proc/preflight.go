package proc

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// maxPreflights limits how many programs are being checked before their fork at the same time. Each check may hang.
	maxPreflights = 256
	// slowPreflight is how long the check of a program may run before the waiting starts watch their expiry and context.
	// Almost all checks finish sooner, which saves a timer for each start.
	slowPreflight = 5 * time.Millisecond
)

// lookup holds the request fields that determine the check before the fork. Starts with equal fields can share a check.
type lookup struct {
	program, dir, path, user string
	optionalDir              bool
}

// found is the result of looking up a request's program, working directory and user before the fork.
type found struct {
	path string              // the path of the program
	dir  string              // the working directory
	who  *account            // the user to run as, or nil for this process's user
	cred *syscall.Credential // nil to keep this process's credentials
}

// preflights holds the checks of programs that have not begun yet, and the start requests that wait for each check.
type preflights struct {
	mu      sync.Mutex
	waiting map[lookup][]*launch
	running chan struct{} // a semaphore with capacity maxPreflights
}

// preflight reads a start's program and working directory before the fork. An exec on an unresponsive file system
// would hang the whole process, because the next garbage collection waits for the forking thread, and all goroutines
// wait for the collection. A hung preflight blocks only its own goroutine, and the start is refused at its expiry.
// Read errors are left for the exec to report.
//
// Requests to start the same program often arrive together. They share a check only if it has not begun yet, so its
// result is never stale. They then also reach the forking threads together, and wake them only once.
func (m *Manager) preflight(l *launch) {
	of := lookup{l.req.Argv[0], l.req.Dir, searchPath(l.req.Env), l.req.User, l.req.OptionalDir}
	p := &m.preflights
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waiting[of] = append(p.waiting[of], l); len(p.waiting[of]) == 1 {
		go m.runPreflight(of)
	}
}

// runPreflight checks one program, and passes the result to each waiting start that has not been refused meanwhile.
func (m *Manager) runPreflight(of lookup) {
	m.preflights.mu.Lock()
	starts := m.preflights.waiting[of]
	delete(m.preflights.waiting, of)
	m.preflights.mu.Unlock()

	done := make(chan struct{})
	slow := time.AfterFunc(slowPreflight, func() {
		for _, l := range starts {
			go l.awaitPreflight(of, done)
		}
	})
	f, err := m.find(of)
	slow.Stop()
	close(done)
	for _, l := range starts {
		if l.decided.CompareAndSwap(false, true) {
			l.queue(f, err)
		}
	}
}

// awaitPreflight refuses the start if it expires or its context ends before done is closed.
func (l *launch) awaitPreflight(of lookup, done <-chan struct{}) {
	var expiry <-chan time.Time
	if l.req.Expiry != 0 {
		expiry = time.After(time.Duration(l.req.Expiry - Mono()))
	}
	var err error
	select {
	case <-done:
		return
	case <-l.ctx.Done():
		err = l.ctx.Err()
	case <-expiry:
		err = fmt.Errorf("%w: the file system of %s or %s does not respond", ErrExpired, of.program, of.dir)
	}
	if l.decided.CompareAndSwap(false, true) {
		l.answer(err)
	}
}

// find looks up the user, and then finds and reads the program as that user. It may hang.
func (m *Manager) find(of lookup) (f found, err error) {
	select {
	case m.preflights.running <- struct{}{}:
		defer func() { <-m.preflights.running }()
	default:
		return f, fmt.Errorf("%w: %d programs cannot be checked, because a file system hangs", ErrExhausted, maxPreflights)
	}
	if of.user != "" {
		f.who, err = findUser(of.user, m.nss.user)
		if errors.Is(err, ErrExhausted) {
			return f, err
		}
		if isExhausted(err) { // a lack of resources is not the task's fault, so refuse the start
			return f, fmt.Errorf("%w: %w", ErrExhausted, err)
		}
		if err == nil {
			f.cred, err = f.who.credential(os.Geteuid(), os.Getegid())
		}
		if err != nil {
			return f, startFailure{err}
		}
	}
	f.dir = of.dir
	if of.optionalDir && f.who.isService() {
		f.dir = dirOrEmpty(of.dir)
	}
	var missing error
	err = asUser(f.cred, func() {
		if f.path, missing = lookPath(of.program, f.dir, of.path); missing == nil {
			m.touch(f.path, f.dir)
		}
	})
	if err = cmp.Or(err, missing); err != nil {
		return f, startFailure{err}
	}
	return f, nil
}

// touchProgram reads the metadata and the first bytes that an exec would read. It ignores errors, which the exec will report.
func touchProgram(path, dir string) {
	if !filepath.IsAbs(path) {
		path = filepath.Join(dir, path)
	}
	var beginning [256]byte
	for _, p := range []string{dir, path} {
		var st unix.Stat_t
		if unix.Stat(p, &st) != nil || st.Mode&unix.S_IFMT != unix.S_IFREG {
			continue // opening a FIFO would block, whereas an exec rejects it at once
		}
		fd, err := unix.Open(p, unix.O_RDONLY|unix.O_CLOEXEC, 0)
		if err != nil {
			continue
		}
		_, _ = unix.Read(fd, beginning[:])
		unix.Close(fd)
	}
}
