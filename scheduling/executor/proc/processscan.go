package proc

import (
	"sync"
	"time"
)

// processScan is the indexed result of one scan of the processes. It is shared between callers and immutable.
type processScan struct {
	orphans map[procKey]bool
	marks   map[string][]procStat // the orphans, keyed by their value of ROTA_MARK
	// unsure is true if an orphan cannot be attributed yet, because its environment is empty as in the middle of an exec.
	unsure bool
	// sessions holds the orphans by session ID. After scanAll, sessions, pids and children index all processes of the host.
	sessions map[int][]procStat
	pids     map[int]procStat
	children map[int][]procStat
	err      error
}

// scanOrphans scans only the orphans that this process has adopted, which is cheaper than scanning the whole host.
func (o *orphans) scanOrphans() *processScan {
	o.mu.Lock()
	defer o.mu.Unlock()
	live := o.live()
	s := &processScan{
		orphans: make(map[procKey]bool, len(live)), marks: make(map[string][]procStat), sessions: make(map[int][]procStat),
	}
	for _, p := range live {
		s.orphans[p.key()] = true
		s.sessions[p.session] = append(s.sessions[p.session], p)
		mark, unsure := o.markOf(p)
		s.unsure = s.unsure || unsure
		if mark != "" {
			s.marks[mark] = append(s.marks[mark], p)
		}
	}
	return s
}

// scanAll reads every process of the host.
func (o *orphans) scanAll() *processScan {
	s := o.scanOrphans() // scan the orphans first, so that the later, full list includes them
	all, err := processes()
	if err != nil {
		return &processScan{err: err}
	}
	s.sessions = make(map[int][]procStat)
	s.pids, s.children = make(map[int]procStat, len(all)), make(map[int][]procStat)
	for _, p := range all {
		s.pids[p.pid] = p
		s.sessions[p.session] = append(s.sessions[p.session], p)
		s.children[p.ppid] = append(s.children[p.ppid], p)
	}
	return s
}

// markOf returns an orphan's value of ROTA_MARK. It is cached, because an exec may erase it. The caller must hold o.mu.
func (o *orphans) markOf(p procStat) (mark string, unsure bool) {
	if mark := o.marked[p.key()]; mark != "" {
		return mark, false
	}
	mark, blank := markerOf(p.pid, o.env)
	if !blank {
		if mark != "" {
			o.marked[p.key()] = mark
		}
		return mark, false
	}
	since, seen := o.blank[p.key()]
	if !seen {
		since = time.Now()
		o.blank[p.key()] = since
	}
	return "", time.Since(since) < blankTimeout
}

// holdsAny reports whether the scan has found any of the given processes alive after its parent has exited.
func (s *processScan) holdsAny(known map[procKey]bool) bool {
	for key := range known {
		if s.orphans[key] {
			return true
		}
	}
	return false
}

// closure returns the processes in the attempt's session, the processes in id.known, and all their descendants.
func (s *processScan) closure(id *processIdentity) (found []procStat) {
	seen := make(map[int]bool)
	add := func(p procStat) {
		if !seen[p.pid] {
			seen[p.pid] = true
			found = append(found, p)
		}
	}
	for _, p := range s.sessions[id.session] {
		add(p)
	}
	for key := range id.known {
		if p, there := s.pids[key.pid]; there && p.start == key.start {
			add(p)
		}
	}
	for i := 0; i < len(found); i++ {
		for _, child := range s.children[found[i].pid] {
			add(child)
		}
	}
	return found
}

// The pause between two scans is scanRest times the duration of the previous scan, up to maxScanRest. Otherwise,
// waiting for hundreds of attempts that ignore SIGTERM would occupy a core for their whole grace period.
const (
	scanRest    = 3
	maxScanRest = 100 * time.Millisecond
)

// sharedScan lets all callers that arrive before a scan begins share its result. The result is therefore never older
// than the call, and hundreds of concurrent calls need only two scans.
type sharedScan struct {
	turn chan struct{} // a lock that the scanning caller holds
	rest time.Time     // the earliest start of the next scan; guarded by the lock s.turn

	mu   sync.Mutex
	next *pendingScan // the scan that has not begun yet, or nil
}

type pendingScan struct {
	done  chan struct{}
	found *processScan
}

func newSharedScan() *sharedScan { return &sharedScan{turn: make(chan struct{}, 1)} }

// get returns the result of a scan that began after the call.
func (s *sharedScan) get(take func() *processScan) *processScan {
	s.mu.Lock()
	l := s.next
	if l != nil {
		s.mu.Unlock()
		<-l.done
		return l.found
	}
	l = &pendingScan{done: make(chan struct{})}
	s.next = l
	s.mu.Unlock()
	s.turn <- struct{}{}
	defer func() { <-s.turn }()
	time.Sleep(time.Until(s.rest))
	s.mu.Lock()
	s.next = nil
	s.mu.Unlock()
	began := time.Now()
	l.found = take()
	s.rest = time.Now().Add(min(scanRest*time.Since(began), maxScanRest))
	close(l.done)
	return l.found
}
