package runs

import (
	"context"
	"io"
	"iter"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxFetched is the size in bytes of the largest output that is read before its turn to be printed.
const maxFetched = 256 << 10

// fetchedOutput is the whole response to a query for the output of an attempt.
type fetchedOutput struct {
	text []byte
	// mixed is true if the text has both streams, whichever one was requested.
	mixed bool
}

// withOutput yields the attempts with their indexes. It reads the output of those that are wanted ahead of the loop, so
// that printing them needs no request. Output that is large or cannot be read completely is left to be read in its turn.
func (f *follower) withOutput(ctx context.Context, attempts []attempt, wanted func(attempt) bool) iter.Seq2[int, attempt] {
	return func(yield func(int, attempt) bool) {
		needed := make([]*attempt, len(attempts))
		for i := range attempts {
			if a := &attempts[i]; wanted(*a) && f.isWorthFetching(a) {
				needed[i] = a
			}
		}
		i := 0
		for fetched, err := range app.ReadAhead(ctx, needed, f.fetch) {
			a := attempts[i]
			if err == nil {
				a.fetched = fetched
			}
			if !yield(i, a) {
				return
			}
			i++
		}
	}
}

// anyAttempt makes withOutput read all attempts ahead.
func anyAttempt(attempt) bool { return true }

// mayFetchFollowed reports whether a followed attempt has yet to be printed, and would print the same at any time.
func (f *follower) mayFetchFollowed(a attempt) bool {
	return a.final && f.isNew(a) && !selectsPart(f.query)
}

// isWorthFetching reports whether printing an attempt needs a request whose response is probably small.
func (f *follower) isWorthFetching(a *attempt) bool {
	isInRun := (f.ofHost || f.labels(*a)) && a.answers(f.query)
	return a.calledRun == "" && a.unstarted == "" && !isInRun && (a.size <= maxFetched || selectsPart(f.query))
}

// fetch reads the output of an attempt. It returns nil if a is nil, or if the output is too large.
func (f *follower) fetch(ctx context.Context, a *attempt) (*fetchedOutput, error) {
	if a == nil {
		return nil, nil
	}
	q := f.query
	q.Task, q.Shard, q.Attempt, q.Follow = a.ref.Task, a.ref.Shard, a.ref.Attempt, false
	body, err := f.client.Logs(ctx, a.ref.RunID, q)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	text, err := io.ReadAll(io.LimitReader(body, maxFetched+1))
	if err != nil || len(text) > maxFetched {
		return nil, err
	}
	return &fetchedOutput{text: text, mixed: api.StreamsMixed(body)}, nil
}

// selectsPart reports whether a query omits the beginning of the output.
func selectsPart(q api.LogQuery) bool { return q.Tail != 0 || q.Lines != 0 || q.Since != "" }
