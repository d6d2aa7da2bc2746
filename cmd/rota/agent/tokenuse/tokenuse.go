// Package tokenuse records in the replicated state when each token was last used.
//
// A node reports a token at most once in five minutes, so reading from the cluster causes almost no writes. Reports
// that fail, for example while there is no leader, are repeated; those that are pending when the agent stops are lost.
package tokenuse

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// resolution is how far the recorded time of a token may be behind its last use.
	resolution = 5 * time.Minute
	// pause is the least time between two reports.
	pause = time.Second
)

// Recorder collects the tokens that a node accepts. It is safe for concurrent use.
type Recorder struct {
	store  *fsm.Store
	now    func() model.Time
	report func(ctx context.Context, ids []string) error
	wake   chan struct{}

	mu      sync.Mutex
	pending map[string]bool
}

// New returns a recorder. now returns cluster time, and report has the leader propose a fsm.NoteTokenUse.
func New(store *fsm.Store, now func() model.Time, report func(ctx context.Context, ids []string) error) *Recorder {
	return &Recorder{store: store, now: now, report: report, wake: make(chan struct{}, 1), pending: map[string]bool{}}
}

// Used notes that a token has just been accepted. It does not block.
func (r *Recorder) Used(token *model.Token) {
	if r.isRecent(token) || !r.isOutdated(r.store.Read(), token.ID) {
		return
	}
	r.mu.Lock()
	r.pending[token.ID] = true
	r.mu.Unlock()
	tick.Wake(r.wake)
}

// isRecent uses the absolute difference, because cluster time may have been set back.
func (r *Recorder) isRecent(token *model.Token) bool {
	return token.LastUsedAt != 0 && r.now().Sub(token.LastUsedAt).Abs() < resolution
}

// isOutdated reports whether the state has the token, and should record a newer use.
func (r *Recorder) isOutdated(v *fsm.View, id string) bool {
	token := v.Token(id)
	return token != nil && !r.isRecent(token)
}

// Run reports the noted tokens until ctx ends, and then returns nil.
func (r *Recorder) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-r.wake:
		}
		for ids := r.due(); len(ids) > 0; ids = r.due() {
			_ = r.report(ctx, ids) // the tokens stay due until the state shows their use
			if !tick.Wait(ctx, pause) {
				return nil
			}
		}
	}
}

// due returns the next tokens to report, and forgets those whose use has been recorded.
func (r *Recorder) due() []string {
	v := r.store.Read()
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.pending, func(id string, _ bool) bool { return !r.isOutdated(v, id) })
	ids := slices.Sorted(maps.Keys(r.pending))
	return ids[:min(len(ids), fsm.MaxTokenUses)]
}
