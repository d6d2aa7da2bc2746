package fanout

import (
	"sync"

	"github.com/rota-scheduler/rota/membership"
)

// Response is one node's result or error.
type Response[T any] struct {
	Node  membership.Member
	Value T
	Err   error
}

// Ask calls ask for all nodes concurrently, waits for every call, and returns the responses in the order of nodes.
// ask must enforce its own timeout.
func Ask[T any](nodes []membership.Member, ask func(membership.Member) (T, error)) []Response[T] {
	answers := make([]Response[T], len(nodes))
	var wg sync.WaitGroup
	for i, m := range nodes {
		wg.Go(func() {
			value, err := ask(m)
			answers[i] = Response[T]{m, value, err}
		})
	}
	wg.Wait()
	return answers
}
