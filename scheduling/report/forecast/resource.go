package forecast

import (
	"container/heap"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// resource is a pool, the weight quota of a namespace, or the capacity of some nodes. It is given out in the order in
// which it is asked for.
type resource struct {
	pool  string
	quota string   // its namespace
	nodes []string // IDs
	limit int
	// used is what holds has. stuck is the part of it that never ends, stuckBy the job with the heaviest such hold.
	used, stuck, heaviest int
	stuckBy               *catalog.Job
	holds                 holds
	// free is when the last in the queue gets its turn, and freedBy the job that it waits for.
	free    model.Time
	freedBy *catalog.Job
	// peak is the most that may be asked for at once.
	peak int
}

// hold is a part of a resource that a job has until a time.
type hold struct {
	job    *catalog.Job
	weight int
	until  model.Time
}

// holds is a heap, the first to end on top.
type holds []hold

func (h holds) Len() int           { return len(h) }
func (h holds) Less(i, j int) bool { return h[i].until < h[j].until }
func (h holds) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *holds) Push(x any)        { *h = append(*h, x.(hold)) }
func (h *holds) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}

func (r *resource) take(h hold) {
	if r.used += h.weight; h.until == never {
		if r.stuck += h.weight; h.weight > r.heaviest {
			r.heaviest, r.stuckBy = h.weight, h.job
		}
	}
	heap.Push(&r.holds, h)
}

// earliest returns from when there is room for a weight, which is within the limit, and for which job it
// has to wait. Times must be asked for in their order.
func (r *resource) earliest(t model.Time, weight int) (model.Time, *catalog.Job) {
	if r.stuck+weight > r.limit {
		return never, r.stuckBy
	}
	for r.used+weight > r.limit {
		h := heap.Pop(&r.holds).(hold)
		r.used, r.free, r.freedBy = r.used-h.weight, h.until, h.job
	}
	return max(t, r.free), r.freedBy
}

// cause explains a wait for the resource. It names the holder only if that is within the scope.
func (r *resource) cause(holder *catalog.Job, until model.Time, scope model.Scope) func(*entry) *model.Cause {
	return func(*entry) *model.Cause {
		c := &model.Cause{Kind: model.CauseCapacity, Text: fmt.Sprintf("the nodes that may take it (capacity %d) would be full", r.limit)}
		if r.pool != "" {
			c = &model.Cause{Kind: model.CausePool, Pool: r.pool, Text: fmt.Sprintf("pool %s (limit %d) would be full", r.pool, r.limit)}
		}
		if r.quota != "" {
			c = &model.Cause{Kind: model.CauseQuota, Text: fmt.Sprintf("the weight quota of namespace %s (limit %d) would be full", r.quota, r.limit)}
		}
		if c.Text += " until a run of " + scope.NameOf(holder.Key) + " ends"; until != never {
			c.Until = until
			c.Text += ", at about " + until.Seconds()
		}
		return c
	}
}
