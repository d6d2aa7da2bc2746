package leader

import "golang.org/x/sync/errgroup"

// maxNodeProposals is how many decisions about nodes a loop has in flight. The proposer puts concurrent commands into
// one log entry, which applies at most this many commands of their kind. More would only delay the fires behind them.
const maxNodeProposals = 32

// fanOut runs decisions about different nodes concurrently, so that they share log entries.
type fanOut struct{ group errgroup.Group }

func newFanOut() *fanOut {
	f := &fanOut{}
	f.group.SetLimit(maxNodeProposals)
	return f
}

// start runs decide in a goroutine. It blocks while maxNodeProposals are running.
func (f *fanOut) start(decide func()) {
	f.group.Go(func() error {
		decide()
		return nil
	})
}

// wait returns when all decisions have finished.
func (f *fanOut) wait() { _ = f.group.Wait() } // no goroutine returns an error
