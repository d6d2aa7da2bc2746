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
	// maxPreflights bounds the programs that are checked, and may hang, at one time.
	maxPreflights = 256
	// slowPreflight is how long a preflight may take before its starts watch their expiry and context.
	// Hardly any takes so long, and the others need no timer for each start.
	slowPreflight = 5 * time.Millisecond
)

// lookup is all of a request that its preflight depends on.
type lookup struct {
	program, dir, path, user string
	optionalDir              bool
}

// found is what a preflight has found.
type found struct {
	path string              // of the program
	dir  string              // the working directory
	who  *account            // nil: as this process
	cred *syscall.Credential // nil: the same
}

// preflights are those that have not begun, with the starts that wait for each.
type preflights struct {
	mu      sync.Mutex
	waiting map[lookup][]*launch
	running chan struct{} // of maxPreflights
}

// preflight has the program of a start and its folder read before the fork. An exec on a
// file system that has gone away hangs, and a Go program hangs with it: until the
// exec is through, the thread that forked holds what the next collection of
// garbage, and with it every other goroutine, waits for. A preflight hangs too, but
// alone, while the start is refused at its expiry: nothing was forked. What it
// finds is left for the exec to report.
//
// Starts of one program come together, as shards and scripts do. They share a preflight that has not begun, so
// it is as recent as one of their own. They also reach the threads that fork together, and wake them once.
func (m *Manager) preflight(l *launch) {
	of := lookup{l.req.Argv[0], l.req.Dir, searchPath(l.req.Env), l.req.User, l.req.OptionalDir}
	p := &m.preflights
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waiting[of] = append(p.waiting[of], l); len(p.waiting[of]) == 1 {
		go m.runPreflight(of)
	}
}

// runPreflight sends the starts that wait for it on their way, unless they were refused meanwhile.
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

// awaitPreflight refuses the start if its expiry or the end of its context comes before done.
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
		if isExhausted(err) { // the node is at fault, and not the task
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

// touchProgram reads what an exec reads first. Errors are the exec's to meet.
func touchProgram(path, dir string) {
	if !filepath.IsAbs(path) {
		path = filepath.Join(dir, path)
	}
	var beginning [256]byte
	for _, p := range []string{dir, path} {
		var st unix.Stat_t
		if unix.Stat(p, &st) != nil || st.Mode&unix.S_IFMT != unix.S_IFREG {
			continue // a fifo would hang, and no exec does for it
		}
		fd, err := unix.Open(p, unix.O_RDONLY|unix.O_CLOEXEC, 0)
		if err != nil {
			continue
		}
		_, _ = unix.Read(fd, beginning[:])
		unix.Close(fd)
	}
}
