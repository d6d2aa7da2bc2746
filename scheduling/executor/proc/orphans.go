package proc

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// orphans tracks the descendants of this process whose parents have died. As a subreaper, this process adopts them,
// and the kernel lists them as children of the main thread, which never forks an attempt. Every leftover process is an
// orphan or descends from one, so a single read of that list shows whether any attempt has left processes behind. This
// makes it cheap to end a short attempt.
type orphans struct {
	self int
	list *os.File // /proc/self/task/<main thread>/children

	// mu prevents reaping while the list is read, because the kernel may then skip an entry.
	mu     sync.Mutex
	blank  map[procKey]time.Time // when each orphan was first seen with an empty environment
	marked map[procKey]string    // the last known value of ROTA_MARK for each orphan
	env    []byte

	quick, full *sharedScan
}

// processIdentity identifies the processes of one attempt. Only the goroutine that supervises the attempt uses it.
type processIdentity struct {
	session int
	mark    string // the attempt's value of ROTA_MARK
	// known holds the processes already attributed to the attempt, so that they are recognized after their parents die.
	known map[procKey]bool
}

// blankTimeout is how long an orphan with an empty environment is assumed to be in the middle of an exec. After that,
// it counts as belonging to no attempt. An exec is quick, but a busy machine may preempt it.
const blankTimeout = 100 * time.Millisecond

func newOrphans() (*orphans, error) {
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return nil, fmt.Errorf("%w: cannot become a child subreaper: %w", ErrUnsupported, err)
	}
	self := os.Getpid()
	path := fmt.Sprintf("/proc/self/task/%d/children", self)
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("%w: needs CONFIG_PROC_CHILDREN: %w", ErrUnsupported, err)
	}
	return &orphans{
		self: self, list: f, env: make([]byte, maxEnvironBytes),
		blank: make(map[procKey]time.Time), marked: make(map[procKey]string),
		quick: newSharedScan(), full: newSharedScan(),
	}, nil
}

func (o *orphans) close() error { return o.list.Close() }

// live reaps the dead orphans and returns the live ones. It rereads the list after reaping any, because a dead
// orphan's children may have been adopted since the list was read. The caller must hold o.mu.
func (o *orphans) live() []procStat {
	for {
		if out, deaths := o.readLive(); !deaths {
			return out
		}
	}
}

func (o *orphans) readLive() (out []procStat, deaths bool) {
	pids := o.read()
	if len(pids) == 0 {
		clear(o.blank)
		clear(o.marked)
		return nil, false
	}
	own, err := unix.Getsid(0)
	if err != nil {
		return nil, false // not reached: asking for one's own session cannot fail
	}
	for _, pid := range pids {
		p, ok := readStat(pid)
		switch {
		case !ok || p.ppid != o.self || p.session == own:
			// Skip a process that is gone, or a child that other code in this process has started and will wait for.
		case p.dead():
			reaped, err := unix.Wait4(pid, nil, unix.WNOHANG, nil)
			deaths = deaths || reaped == pid
			if reaped == 0 && err == nil { // only its main thread has exited
				out = append(out, p)
			}
		default:
			out = append(out, p)
		}
	}
	return out, deaths
}

// read returns the PIDs of the main thread's children.
func (o *orphans) read() []int {
	buf := make([]byte, 4096)
	n, err := o.list.ReadAt(buf, 0)
	for err == nil { // the buffer was filled, so the list may be longer
		buf = append(buf, make([]byte, len(buf))...)
		n, err = o.list.ReadAt(buf, 0)
	}
	var pids []int
	for field := range strings.FieldsSeq(string(buf[:n])) {
		if pid, err := strconv.Atoi(field); err == nil {
			pids = append(pids, pid)
		}
	}
	return pids
}

// none reports whether there are certainly no orphans. It returns false instead of waiting for a scan in progress.
func (o *orphans) none() bool {
	if !o.mu.TryLock() {
		return false
	}
	defer o.mu.Unlock()
	var first [1]byte
	n, _ := o.list.ReadAt(first[:], 0) // an empty list returns io.EOF
	return n == 0
}

// reap reaps the dead orphans and deletes their cached data.
func (o *orphans) reap() {
	o.mu.Lock()
	defer o.mu.Unlock()
	here := make(map[procKey]bool)
	for _, p := range o.live() {
		here[p.key()] = true
	}
	gone := func(key procKey) bool { return !here[key] }
	maps.DeleteFunc(o.blank, func(key procKey, _ time.Time) bool { return gone(key) })
	maps.DeleteFunc(o.marked, func(key procKey, _ string) bool { return gone(key) })
}

// left reports whether any process of the attempt remains after its main process has exited. Call it before that
// process is reaped, while its session ID cannot be reused. If unsure is true, the caller must scan again shortly.
func (o *orphans) left(id *processIdentity) (yes, unsure bool) {
	s := o.quick.get(o.scanOrphans)
	return len(s.sessions[id.session]) > 0 || len(s.marks[id.mark]) > 0 || s.holdsAny(id.known), s.unsure
}

// members returns every live process of the attempt: the processes in its session, its orphans, any that the caller
// passes in additional, and all their descendants.
func (o *orphans) members(id *processIdentity, additional ...procStat) ([]procStat, error) {
	s := o.full.get(o.scanAll)
	if s.err != nil {
		return nil, s.err
	}
	if id.known == nil {
		id.known = make(map[procKey]bool)
	}
	for _, p := range slices.Concat(s.marks[id.mark], additional) {
		id.known[p.key()] = true
	}
	found := alive(s.closure(id))
	for _, p := range found {
		id.known[p.key()] = true
	}
	return found, nil
}

// killAll kills and reaps the orphans of all attempts. It gives up after limit.
func (o *orphans) killAll(limit time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(minLeftoverPause) {
		live := o.live()
		if len(live) == 0 {
			return
		}
		for _, p := range live {
			signalProcess(p, unix.SIGKILL)
		}
	}
}
