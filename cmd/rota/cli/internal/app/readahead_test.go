package app

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

// readNumbers reads the numbers below n from a server that takes a second for each, and refuses more than limit requests
// at once. It returns the seconds that this took, and the number of requests.
func readNumbers(t *testing.T, n int, limit int32) (seconds, requests int) {
	synctest.Test(t, func(t *testing.T) {
		var open, sent atomic.Int32
		read := func(_ context.Context, key int) (int, error) {
			sent.Add(1)
			if open.Add(1) > limit {
				open.Add(-1)
				return 0, &api.StatusError{Code: api.CodeBusy}
			}
			defer open.Add(-1)
			<-time.After(time.Second) // in the virtual time of synctest
			return key, nil
		}
		var keys, got []int
		for i := range n {
			keys = append(keys, i)
		}
		start := time.Now()
		for value, err := range ReadAhead(t.Context(), keys, read) {
			if err != nil || int(sent.Load()) > len(got)+2*api.ParallelReads {
				t.Fatalf("result %d after %d requests: %v", len(got), sent.Load(), err)
			}
			got = append(got, value)
		}
		if !slices.Equal(got, keys) {
			t.Errorf("got %v", got)
		}
		seconds, requests = int(time.Since(start).Seconds()), int(sent.Load())
	})
	return seconds, requests
}

func TestReadAheadSharesRoundTrips(t *testing.T) {
	if seconds, requests := readNumbers(t, 10*api.ParallelReads, api.ParallelReads); seconds != 10 || requests != 10*api.ParallelReads {
		t.Errorf("%d requests took %d round trips", requests, seconds)
	}
}

func TestReadAheadAdaptsToABusyServer(t *testing.T) {
	if seconds, requests := readNumbers(t, 1000, 32); seconds > 100 || requests > 1000+api.ParallelReads {
		t.Errorf("%d requests took %d round trips", requests, seconds)
	}
}

func TestReadAheadEndsItsReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // it fails if a goroutine remains
		for range ReadAhead(t.Context(), []int{0, 1, 2}, func(ctx context.Context, key int) (int, error) {
			if key > 0 {
				<-ctx.Done()
			}
			return key, ctx.Err()
		}) {
			break
		}
	})
}
