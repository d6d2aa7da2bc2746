package xxljob

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Route holds the facts by which an attempt chooses its executor.
type Route struct {
	// Routing is a value of model.Handler.Routing.
	Routing string
	// Executors are the sorted addresses of the registered executors. There is at least one.
	Executors []string
	// Assigned is the executor that a broadcast has given the shard, or empty.
	Assigned string
	// JobID is the shard's first jobId. Generation returns its current generation on an executor; nil means 0.
	JobID      int32
	Generation func(executor string) int
	Turn       uint64
	// Running counts the running attempts of each executor. Only least_busy uses it.
	Running map[string]int
}

// order returns the executors, the most suitable first.
func (r *Route) order() []string {
	switch r.Routing {
	case model.RoutingFailover:
		return slices.Clone(r.Executors)
	case model.RoutingConsistentHash: // rendezvous hashing: a change of the list moves only the jobs that it must
		weights := make(map[string]uint64, len(r.Executors))
		for _, address := range r.Executors {
			sum := sha256.Sum256(fmt.Appendf(nil, "%d/%s", r.JobID, address))
			weights[address] = binary.BigEndian.Uint64(sum[:])
		}
		return slices.SortedFunc(slices.Values(r.Executors), func(a, b string) int { return cmp.Compare(weights[b], weights[a]) })
	}
	first, assigned := slices.BinarySearch(r.Executors, r.Assigned)
	if !assigned {
		first = int(r.Turn % uint64(len(r.Executors))) //nolint:gosec // it is below the length
	}
	order := slices.Concat(r.Executors[first:], r.Executors[:first])
	if r.Routing == model.RoutingLeastBusy {
		slices.SortStableFunc(order, func(a, b string) int { return r.Running[a] - r.Running[b] })
	}
	return order
}

// waitsFor reports whether the attempt waits for a busy executor instead of going to the next one.
func (r *Route) waitsFor(address string) bool {
	return r.Routing == model.RoutingFailover || r.Routing == model.RoutingConsistentHash || address == r.Assigned
}

// avoidFor is how long an executor that has not responded is tried last.
const avoidFor = 10 * time.Second

// Router chooses executors. It remembers those that have recently not responded, so that they do not delay every
// attempt. The zero value is ready to use, and safe for concurrent use.
type Router struct {
	mu       sync.Mutex
	silentAt map[string]time.Time
}

// Choice is an executor, and the generation of the jobId with which to call it.
type Choice struct {
	Executor   string
	Generation int
}

// Choose returns the most suitable executor that responds and is not busy with the shard. It starts nothing. If the
// attempt has to wait, it returns ErrBusy, and the executor with the generation that is busy.
func (rt *Router) Choose(ctx context.Context, c *Client, r *Route) (Choice, error) {
	candidates, tried := rt.silentLast(r.order()), 0
	var busy Choice
	var firstErr error
	// The first executor usually responds. If it does not, larger groups keep the delay to three timeouts.
	for _, size := range []int{1, 8, 64} {
		group := candidates[tried:min(tried+size, len(candidates))]
		for i, p := range rt.probe(ctx, c, group, r) {
			switch address := group[i]; {
			case p.err != nil:
				firstErr = cmp.Or(firstErr, fmt.Errorf("executor %s: %w", address, p.err))
			case p.state != Busy:
				return p.Choice, nil
			case r.waitsFor(address):
				return p.Choice, ErrBusy
			default:
				busy = cmp.Or(busy, p.Choice)
			}
		}
		tried += len(group)
	}
	switch {
	case busy.Executor != "":
		return busy, ErrBusy
	case tried > 1:
		return Choice{}, fmt.Errorf("none of %d executors can be called; %w", tried, firstErr)
	}
	return Choice{}, firstErr
}

type probed struct {
	Choice
	state State
	err   error
}

func (rt *Router) probe(ctx context.Context, c *Client, group []string, r *Route) []probed {
	results := make([]probed, len(group))
	var probes sync.WaitGroup
	for i, address := range group {
		p := &results[i]
		if p.Executor = address; r.Generation != nil {
			p.Generation = r.Generation(address)
		}
		probes.Go(func() {
			began := time.Now()
			p.ask(ctx, c, r.JobID)
			rt.note(address, p.err != nil && time.Since(began) >= probeTimeout/2)
		})
	}
	probes.Wait()
	return results
}

// ask probes the current jobId, and then the previous one, whose handler may have ignored a kill.
func (p *probed) ask(ctx context.Context, c *Client, firstID int32) {
	p.state, p.err = c.Probe(ctx, p.Executor, model.JobIDOf(firstID, p.Generation))
	if p.state != Idle || p.Generation == 0 {
		return
	}
	if p.state, p.err = c.Probe(ctx, p.Executor, model.JobIDOf(firstID, p.Generation-1)); p.state == Busy {
		p.Generation--
	}
}

// note records whether a request to an executor has failed after a long wait. An executor that refuses connections
// causes no delay, so it is not moved to the end of the order.
func (rt *Router) note(address string, silent bool) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	if delete(rt.silentAt, address); !silent {
		return
	}
	if rt.silentAt == nil || len(rt.silentAt) >= model.MaxExecutors {
		rt.silentAt = map[string]time.Time{}
	}
	rt.silentAt[address] = time.Now()
}

func (rt *Router) silentLast(order []string) []string {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	var silent []string
	order = slices.DeleteFunc(order, func(address string) bool {
		at, known := rt.silentAt[address]
		if known = known && time.Since(at) < avoidFor; known {
			silent = append(silent, address)
		}
		return known
	})
	return append(order, silent...)
}
