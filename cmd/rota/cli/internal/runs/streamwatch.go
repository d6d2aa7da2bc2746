package runs

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// probeEvery is how long a stream must be silent before its node is probed, and the pause between probes.
	probeEvery = time.Second
	// readRunEvery is how often the run is read while the stream is silent and the probes succeed.
	readRunEvery = 5 * time.Second
	// failedProbes is how many probes in a row must fail, because a single one may only have been slow.
	failedProbes = 2
	// endedSilence is how long the stream of an attempt that has ended may be silent.
	endedSilence = 10 * time.Second
)

// Reasons to stop waiting for the output of an attempt.
var (
	errAttemptLost  = errors.New("the attempt was lost with its node; read the output again if that node returns")
	errAttemptEnded = errors.New("the attempt has ended, and its node does not send the rest; read the output again when that node is reachable")
	errNodeAway     = errors.New("its node stayed unreachable; read the output again when that node returns")
)

// streamWatch finds out why the output of a running attempt is silent. The stream itself cannot distinguish a quiet
// program from a dead node: the client reconnects silently, and a machine that loses power closes no connection.
type streamWatch struct {
	client          *api.Client
	ref             model.AttemptRef
	query           api.LogQuery
	noteUnreachable func()
	// waitingSince is when the current wait for output began. It is nil while output is being written, so that a
	// slow consumer such as a pager does not count as silence.
	waitingSince atomic.Pointer[time.Time]
}

// start returns a context that is cancelled, with the reason as its cause, once no more output can be expected.
// The caller must call stop.
func (w *streamWatch) start(parent context.Context) (ctx context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(parent)
	done := make(chan struct{})
	w.waitingSince.Store(new(time.Now()))
	go func() {
		defer close(done)
		cancel(w.run(ctx))
	}()
	return ctx, func() {
		cancel(nil)
		<-done
	}
}

// run returns the reason to stop waiting, or nil when ctx ends.
func (w *streamWatch) run(ctx context.Context) error {
	var lastReachable, lastRead time.Time
	var endedDuring *time.Time // the wait during which the attempt was seen to have ended
	failures := 0
	for lastReachable = time.Now(); tick.Sleep(ctx, probeEvery); {
		wait := w.waitingSince.Load()
		if wait != nil && time.Since(*wait) >= probeEvery && w.nodeUnreachable(ctx) {
			failures++
		} else if failures, lastReachable = 0, time.Now(); wait == nil || min(time.Since(*wait), time.Since(lastRead)) < readRunEvery {
			continue
		}
		lastRead = time.Now()
		state, givenUp := w.readAttempt(ctx)
		switch {
		case state == nil || w.waitingSince.Load() != wait: // the agent itself does not respond, or output has arrived
			failures, lastReachable, endedDuring = 0, time.Now(), nil
		case givenUp:
			return errAttemptLost
		case state.EndedAt != 0 && state.Outcome != model.AttemptLost:
			if endedDuring == wait && time.Since(*wait) >= endedSilence {
				return errAttemptEnded
			}
			endedDuring = wait
		case time.Since(lastReachable) > app.RetryTimeout:
			return errNodeAway
		case failures >= failedProbes && time.Since(lastReachable) > probeEvery+restartGrace:
			w.noteUnreachable()
		}
	}
	return nil
}

// nodeUnreachable requests the last byte of the output, and reports whether the node of the attempt failed to respond.
func (w *streamWatch) nodeUnreachable(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, restartGrace)
	defer cancel()
	q := w.query
	q.Follow, q.Tail, q.Lines, q.Since = false, 1, 0, ""
	body, err := w.client.Logs(ctx, w.ref.RunID, q)
	if err == nil {
		_, _ = io.Copy(io.Discard, body) // so that the connection can be reused
		body.Close()
		return false
	}
	return ctx.Err() != nil || api.ErrorCode(err) == api.CodeUnreachable
}

// readAttempt returns the replicated state of the attempt, or nil if it cannot be read. givenUp reports that the
// attempt was lost, and that its shard has ended or a replacement has started. Until then its node may still return
// with a result that counts.
func (w *streamWatch) readAttempt(ctx context.Context) (state *model.Attempt, givenUp bool) {
	ctx, cancel := context.WithTimeout(ctx, readRunEvery)
	defer cancel()
	run, _, err := w.client.RunPart(ctx, w.ref.RunID, api.RunPart{Task: w.ref.Task, Shard: &w.ref.Shard}, api.Read{})
	if err != nil {
		return nil, false
	}
	for _, shard := range shardsOf(&run) {
		if ref := shard.Ref(); ref.Task != w.ref.Task || ref.Shard != w.ref.Shard {
			continue
		}
		for _, a := range append(slices.Clip(shard.Past), shard.Current) {
			if a.Number == w.ref.Attempt {
				replaced := shard.Current.Number > a.Number && shard.Current.StartedAt != 0
				return &a, a.Outcome == model.AttemptLost && (replaced || shard.State.Ended() || run.State.Ended())
			}
		}
	}
	return nil, false
}

// watchedReader records in a streamWatch for how long a read has been blocked.
type watchedReader struct {
	body  io.Reader
	watch *streamWatch
}

func (r watchedReader) Read(p []byte) (int, error) {
	r.watch.waitingSince.Store(new(time.Now()))
	defer r.watch.waitingSince.Store(nil)
	return r.body.Read(p)
}
