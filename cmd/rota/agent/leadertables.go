package agent

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/rota-scheduler/rota/fsm/model"
)

// loadsTimeout bounds asking the leader for what it knows of the nodes.
const loadsTimeout = 500 * time.Millisecond

// pathLoads is where the leader says what it knows of the nodes' loads.
const pathLoads = "/v1/internal/loads"

// heardLoads holds, on the leader, the loads that count.
func (c *cluster) heardLoads() map[string]model.NodeLoad {
	found := c.loads.All(c.clock.Mono())
	for id, load := range found {
		load.ClockOffset -= c.store.Clock().Correction
		found[id] = load
	}
	return found
}

// Loads holds, by node ID, the loads that the leader has heard of. It is empty when
// there is no leader to ask.
func (c *cluster) Loads(ctx context.Context) map[string]model.NodeLoad {
	return fromLeader(ctx, c, pathLoads, &c.loadsCache, c.heardLoads)
}

// fromLeader returns a table of the leader's, which is local if this node leads; nil if there is no leader to ask.
// The caller must not modify the table.
func fromLeader[T any](ctx context.Context, c *cluster, path string, cache *tableCache[T], local func() map[string]T) map[string]T {
	if c.IsLeader() {
		return local()
	}
	leader, ok := c.Leader()
	if !ok || leader.ID == c.self.ID {
		return nil
	}
	return cache.get(ctx, tableSource{leader.ID, c.store.Clock().Correction}, func(ctx context.Context) (found map[string]T) {
		ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(loadsTimeout))
		defer cancel()
		err := c.callLeaderOnce(ctx, leaderRequest{path: path, out: &found, local: func(context.Context) error {
			found = local()
			return nil
		}})
		if err != nil {
			return nil
		}
		return found
	})
}

const (
	// largeTable is the number of nodes from which a follower reuses a table of the leader.
	largeTable = 100
	// tableMaxAge is how long it does so. It is well below the lease, so that a valid lease is not shown as expired.
	tableMaxAge = time.Second
)

// tableCache limits how often a follower fetches a large table from the leader, however many clients poll it. Small
// tables are fetched for every request. The zero value is ready for use.
type tableCache[T any] struct {
	last    atomic.Pointer[fetchedTable[T]]
	fetches singleflight.Group
}

// tableSource identifies the tables that can replace each other. Their times and offsets are relative to cluster time,
// so a table is outdated once that time has been set.
type tableSource struct {
	leader     string
	correction model.Duration
}

type fetchedTable[T any] struct {
	rows   map[string]T
	source tableSource
	at     time.Time
}

// get returns a recent table from the given source. fetch returns nil if it fails, and must limit its own duration.
func (c *tableCache[T]) get(ctx context.Context, source tableSource, fetch func(context.Context) map[string]T) map[string]T {
	refresh := func(ctx context.Context) map[string]T {
		rows := fetch(ctx)
		if rows != nil {
			c.last.Store(&fetchedTable[T]{rows, source, time.Now()})
		}
		return rows
	}
	switch last := c.last.Load(); {
	case last == nil || len(last.rows) < largeTable:
		return refresh(ctx)
	case last.source == source && time.Since(last.at) < tableMaxAge:
		return last.rows
	}
	// Other requests wait for the same fetch, so it continues if this request is cancelled.
	shared := c.fetches.DoChan(fmt.Sprint(source), func() (any, error) { return refresh(context.WithoutCancel(ctx)), nil })
	select {
	case result := <-shared:
		rows, _ := result.Val.(map[string]T)
		return rows
	case <-ctx.Done():
		return nil
	}
}
