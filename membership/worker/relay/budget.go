package relay

import (
	"context"
	"errors"
	"maps"
	"sync"

	"golang.org/x/time/rate"
)

// A worker's requests become entries of the log, so each worker has a budget for them, in bytes. It is well above what a
// machine needs that runs hundreds of jobs a second.
const (
	budgetPerSecond = 2 << 20
	budgetBurst     = 2 * maxMessage
	// minRequestCost and registrationCost also limit the number of small entries.
	minRequestCost   = 8 << 10
	registrationCost = 1 << 20
	// copyBudgetFactor is how many times larger a worker's budget for copies of output is.
	copyBudgetFactor = 16
)

var errOverBudget = errors.New("the worker sends more than a server accepts from one worker")

// budgets has the budget of each worker that has recently used some. It outlasts the worker's sessions.
type budgets struct {
	mu     sync.Mutex
	byNode map[string]*rate.Limiter
	// sweepAt is the number of budgets at which the unused ones are forgotten.
	sweepAt int
}

// spend waits until a worker's budget covers the cost. It fails at once if that would take until after the end of ctx.
func (b *budgets) spend(ctx context.Context, node string, cost int) error {
	if b.of(node).WaitN(ctx, max(cost, minRequestCost)) != nil {
		return errOverBudget
	}
	return nil
}

func (b *budgets) of(node string) *rate.Limiter {
	b.mu.Lock()
	defer b.mu.Unlock()
	if known := b.byNode[node]; known != nil {
		return known
	}
	if b.byNode == nil {
		b.byNode = map[string]*rate.Limiter{}
	}
	if len(b.byNode) >= b.sweepAt {
		maps.DeleteFunc(b.byNode, func(_ string, l *rate.Limiter) bool { return l.Tokens() >= budgetBurst })
		b.sweepAt = 2*len(b.byNode) + 64
	}
	b.byNode[node] = rate.NewLimiter(budgetPerSecond, budgetBurst)
	return b.byNode[node]
}
