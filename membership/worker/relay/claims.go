package relay

import (
	"context"
	"fmt"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// maxClaims and maxClaimBytes limit one request. They allow for the 1,000 claims that an executor sends at most.
	maxClaims     = 1000
	maxClaimBytes = 1 << 20
	// maxClaimBatch is the number of claims above which a batch takes no further request.
	maxClaimBatch = 4 * maxClaims
)

// claimBatch is the claims of several workers that share a call to the leader.
type claimBatch struct {
	claims []fsm.Claim
	// done is closed once err is set.
	done chan struct{}
	err  error
}

// claimBatcher forwards claims (rule 40). While one call is in progress, the claims for the next one accumulate. Their
// number is bounded by the requests that the sessions may have in progress.
type claimBatcher struct {
	cfg  *Config
	wake chan struct{}

	mu    sync.Mutex
	queue []*claimBatch
}

// forwardClaims handles wire.OpClaim. It spends none of the worker's budget, which reports may have used up, and instead
// drops every claim that would not change the state. The session supplies the node and the incarnation (rule W7).
func (s *session) forwardClaims(body []byte) error {
	if len(body) > maxClaimBytes {
		return fmt.Errorf("%w: the claims have %d bytes, at most %d are allowed", model.ErrInvalid, len(body), maxClaimBytes)
	}
	var attempts []model.AttemptRef
	if err := decodeBody(body, &attempts); err != nil {
		return err
	}
	if len(attempts) > maxClaims {
		return fmt.Errorf("%w: %d claims, at most %d are allowed", model.ErrInvalid, len(attempts), maxClaims)
	}
	v, seen := s.relay.cfg.Store.Read(), map[model.AttemptRef]bool{}
	var claims []fsm.Claim
	for _, ref := range attempts {
		claim := fsm.Claim{AttemptRef: ref, Node: s.node, Incarnation: s.worker.Incarnation}
		if !seen[ref] && claim.Matches(v.Shard(ref.RunID, ref.Task, ref.Shard)) {
			seen[ref], claims = true, append(claims, claim)
		}
	}
	if len(claims) == 0 {
		return nil
	}
	batch := s.relay.claims.add(claims)
	select {
	case <-batch.done:
		return batch.err
	case <-s.relay.ctx.Done():
		return s.relay.ctx.Err()
	}
}

// add queues claims, and returns the batch that has them.
func (b *claimBatcher) add(claims []fsm.Claim) *claimBatch {
	b.mu.Lock()
	defer b.mu.Unlock()
	if n := len(b.queue); n == 0 || len(b.queue[n-1].claims) > maxClaimBatch {
		b.queue = append(b.queue, &claimBatch{done: make(chan struct{})})
	}
	batch := b.queue[len(b.queue)-1]
	batch.claims = append(batch.claims, claims...)
	tick.Wake(b.wake)
	return batch
}

// run forwards batches until ctx ends.
func (b *claimBatcher) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-b.wake:
		}
		b.mu.Lock()
		batches := b.queue
		b.queue = nil
		b.mu.Unlock()
		for _, batch := range batches {
			call, cancel := context.WithTimeout(ctx, requestIntervals*b.cfg.Interval)
			batch.err = b.cfg.Leader.Claim(call, batch.claims)
			cancel()
			close(batch.done)
		}
	}
}
