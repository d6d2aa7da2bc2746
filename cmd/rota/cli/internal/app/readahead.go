package app

import (
	"context"
	"iter"
	"sync"

	"github.com/rota-scheduler/rota/transport/api"
)

// ReadAhead calls read for each key, and yields the results in the order of the keys. It runs up to [api.ParallelReads]
// keys ahead of the loop, so that many requests share the time of a round trip. The calls have ended when the loop does.
//
// If the server refuses a request because the caller sends too many, that request is repeated alone, and from then on half
// as many are sent at a time.
func ReadAhead[K, V any](ctx context.Context, keys []K, read func(context.Context, K) (V, error)) iter.Seq2[V, error] {
	type result struct {
		value  V
		err    error
		window int // when the call began
	}
	return func(yield func(V, error) bool) {
		var reads sync.WaitGroup
		defer reads.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		var begun []chan result
		window := api.ParallelReads
		for i, key := range keys {
			for len(begun) < min(window, len(keys)-i) {
				next, r, done := keys[i+len(begun)], result{window: window}, make(chan result, 1)
				begun = append(begun, done)
				reads.Go(func() {
					r.value, r.err = read(ctx, next)
					done <- r
				})
			}
			r := <-begun[0]
			begun = begun[1:]
			if IsThrottled(r.err) {
				window = min(window, max(r.window/2, 1))
				reads.Wait()
				r.value, r.err = read(ctx, key)
			}
			if !yield(r.value, r.err) {
				return
			}
		}
	}
}
