package memstore

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Bounds of what is remembered for watches. Beyond them a watch is woken for nothing, and reads again.
const (
	// keptCommits is how far back a watch that does not wait can be compared.
	keptCommits = 128
	// maxChangedKeys is up to how many keys of one index a commit lists. With more, all count as changed.
	maxChangedKeys = 512
)

// commit is what one transaction has written.
type commit []*changes

type changes struct {
	index Index
	// keys is nil if they were too many.
	keys   []string
	sorted bool
}

// has reports whether a key that begins with prefix is among them. The caller holds history.mu.
func (c *changes) has(prefix string) bool {
	if prefix == "" || c.keys == nil {
		return true
	}
	if !c.sorted {
		slices.Sort(c.keys)
		c.sorted = true
	}
	i, _ := slices.BinarySearch(c.keys, prefix)
	return i < len(c.keys) && strings.HasPrefix(c.keys[i], prefix)
}

// history has the latest commits, and the watches that wait for the next.
type history struct {
	mu sync.Mutex
	// commits has the one that follows commit n at n % keptCommits.
	commits   [keptCommits]commit
	count     uint64
	waiting   map[*Watch]chan struct{}
	abandoned bool
}

func newHistory() *history { return &history{waiting: map[*Watch]chan struct{}{}} }

func (h *history) add(c commit) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.commits[h.count%keptCommits] = c
	h.count++
	h.wake()
}

func (h *history) abandon() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.abandoned = true
	h.wake()
}

func (h *history) wake() {
	for w, woken := range h.waiting {
		if w.catchUp() {
			close(woken)
			delete(h.waiting, w)
		}
	}
}

// Watch reports changes of what was read from a snapshot. It belongs to one goroutine at a time. One that is
// dropped leaves nothing behind.
type Watch struct {
	history *history
	read    []interest
	// since is the commit of the snapshot. Those up to compared are known to have changed none of read.
	since, compared uint64
	changed         bool
}

type interest struct {
	index  Index
	prefix string
}

// Watch returns a watch of a snapshot from [DB.Snapshot], which has read nothing yet.
func (s *Snapshot) Watch() *Watch {
	return &Watch{history: s.history, since: s.commit, compared: s.commit}
}

// Add has it watch the keys of an index that begin with prefix, those that do not exist too. A nil Watch does nothing.
func (w *Watch) Add(i Index, prefix []byte) {
	if w == nil {
		return
	}
	if len(w.read) == 0 || w.read[len(w.read)-1] != (interest{i, Frozen(prefix)}) {
		w.read, w.compared = append(w.read, interest{i, string(prefix)}), w.since
	}
}

// Len returns how many prefixes are watched. Each commit is compared with all of them.
func (w *Watch) Len() int { return len(w.read) }

// catchUp compares the commits that are new to w, and reports whether it has changed. The caller holds history.mu.
func (w *Watch) catchUp() bool {
	h := w.history
	w.changed = w.changed || h.abandoned || len(w.read) > 0 && h.count-w.compared > keptCommits
	if len(w.read) == 0 {
		return w.changed
	}
	for ; !w.changed && w.compared < h.count; w.compared++ {
		w.changed = slices.ContainsFunc(h.commits[w.compared%keptCommits], w.concerns)
	}
	return w.changed
}

func (w *Watch) concerns(c *changes) bool {
	return slices.ContainsFunc(w.read, func(i interest) bool { return i.index == c.index && c.has(i.prefix) })
}

// Changed reports whether something that is watched has changed since the snapshot, or may have. It does not wait.
func (w *Watch) Changed() bool {
	w.history.mu.Lock()
	defer w.history.mu.Unlock()
	return w.catchUp()
}

// Wait returns nil once something that is watched has changed, or one of the other channels can be read,
// and the error of ctx if that ends first. Channels may be nil.
func (w *Watch) Wait(ctx context.Context, others ...<-chan struct{}) error {
	h, woken := w.history, make(chan struct{})
	h.mu.Lock()
	if w.catchUp() {
		h.mu.Unlock()
		return ctx.Err() // a loop over a state that changes all the time still ends
	}
	h.waiting[w] = woken
	h.mu.Unlock()
	defer func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.waiting, w)
	}()
	cases := make([]reflect.SelectCase, 0, 2+len(others))
	for _, ch := range append([]<-chan struct{}{ctx.Done(), woken}, others...) {
		cases = append(cases, reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(ch)})
	}
	if chosen, _, _ := reflect.Select(cases); chosen == 0 {
		return ctx.Err()
	}
	return nil
}
