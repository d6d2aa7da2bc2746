package sim

import (
	"fmt"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/test/check"
)

// Trace holds what happened, for the story of a failure. All methods may be
// called concurrently.
type Trace struct {
	mu     sync.Mutex
	events []check.Event
	// entries holds every entry that any server has stored, including those that compaction has removed since.
	entries map[entryID]*storedEntry
	effects map[Effect]int
}

func newTrace() *Trace {
	return &Trace{entries: map[entryID]*storedEntry{}, effects: map[Effect]int{}}
}

// Note adds an event that concerns everybody.
func (t *Trace) Note(node, format string, args ...any) {
	t.add(check.Event{At: time.Now(), Node: node, Text: fmt.Sprintf(format, args...)})
}

// attempt adds an event of an attempt.
func (t *Trace) attempt(node, id, format string, args ...any) {
	ref, err := fsm.ParseAttemptRef(id)
	if err != nil {
		return
	}
	t.add(check.Event{At: time.Now(), Node: node, Runs: []string{ref.RunID}, Text: id + ": " + fmt.Sprintf(format, args...)})
}

func (t *Trace) add(e check.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.events = append(t.events, e)
}

// count records that an effect has occurred.
func (t *Trace) count(e Effect) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.effects[e]++
}
