package fsm

import (
	"fmt"
	"iter"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
)

// DeletePool removes a pool that no job names.
type DeletePool struct {
	At   model.Time `codec:"at"`
	Name string     `codec:"n"`
}

func applyApplyFile(c *change, cmd *model.ApplyFile) (any, error) {
	var result model.ApplyResult
	seen := make(map[string]bool, len(cmd.Pools))
	held := sync.OnceValue(c.heldOfPools)
	for i := range cmd.Pools {
		p := &cmd.Pools[i]
		if err := p.ValidateLogged(c.checkName); err != nil {
			return nil, err
		}
		if seen[p.Name] {
			return nil, fmt.Errorf("%w: pool %s appears twice in one request", model.ErrInvalid, p.Name)
		}
		seen[p.Name] = true
		result.Pools = append(result.Pools, putPool(c, p, held))
	}
	if n := count(c.Pools()); n > model.MaxPools {
		return nil, fmt.Errorf("%w: the cluster would have %d pools, at most %d", model.ErrInvalid, n, model.MaxPools)
	}
	jobs, err := applyPutJobs(c, &cmd.PutJobs)
	if err != nil {
		return nil, err
	}
	result.Jobs, _ = jobs.([]model.PutResult)
	return result, nil
}

// putPool creates or changes a pool. held returns heldOfPools, which is only computed if a pool is new.
func putPool(c *change, p *model.PutPool, held func() map[string]int) model.PoolResult {
	result := model.PoolResult{Name: p.Name, Limit: p.Limit, Created: true, Changed: true}
	pool := model.Pool{Name: p.Name}
	if old := c.Pool(p.Name); old != nil {
		pool, result.Created, result.Changed = *old, false, old.Limit != p.Limit
	} else {
		// Runs of a version from when there was a pool of this name may be at work.
		pool.Used = held()[p.Name]
	}
	pool.Limit = p.Limit
	if result.Changed {
		c.putPool(&pool)
	}
	return result
}

// heldOfPools adds up what attempts hold of each pool.
func (v *View) heldOfPools() map[string]int {
	sums := map[string]int{}
	for s := range v.Held() {
		for _, use := range s.Pools {
			sums[use.Name] += use.Weight
		}
	}
	return sums
}

func applyDeletePool(c *change, cmd *DeletePool) (any, error) {
	pool := c.Pool(cmd.Name)
	switch {
	case pool == nil:
		return nil, model.Reason("no_object").Errorf("pool %s: %w", cmd.Name, model.ErrNotFound)
	case pool.Jobs > 0:
		return nil, model.Reason("pool_named").Errorf("%w: pool %s is named by %d jobs: change or delete them first", model.ErrConflict, cmd.Name, pool.Jobs)
	case pool.Used > 0:
		return nil, model.Reason("pool_in_use").Errorf("%w: pool %s is in use: wait until the attempts that use it have ended", model.ErrConflict, cmd.Name)
	}
	c.remove(tablePools, pool)
	return nil, nil
}

// PoolLimit returns the limit of a pool.
func (v *View) PoolLimit(name string) (limit int, known bool) {
	if pool := v.Pool(name); pool != nil {
		return pool.Limit, true
	}
	return 0, false
}

// recountPools keeps up in how many jobs each pool is named, when the current
// version of one changes; nil stands for a job that is not there.
func recountPools(c *change, before, after *model.JobSpec) {
	for _, step := range []struct {
		spec *model.JobSpec
		by   int
	}{{before, -1}, {after, +1}} {
		for _, name := range step.spec.PoolNames() {
			if pool := c.Pool(name); pool != nil {
				counted := *pool
				counted.Jobs += step.by
				c.putPool(&counted)
			}
		}
	}
}

// fitsPools reports whether each pool has room for an attempt. A pool that is gone
// bounds nothing any more.
func fitsPools(c *change, uses []model.PoolUse) bool {
	for _, use := range uses {
		if pool := c.Pool(use.Name); pool != nil && pool.Used+use.Weight > pool.Limit {
			return false
		}
	}
	return true
}

// usePools adds what an attempt takes of its pools, or gives it back.
func usePools(c *change, uses []model.PoolUse, sign int) {
	for _, use := range uses {
		if pool := c.Pool(use.Name); pool != nil {
			used := *pool
			used.Used += sign * use.Weight
			c.putPool(&used)
		}
	}
}

func count[T any](seq iter.Seq[T]) int {
	n := 0
	for range seq {
		n++
	}
	return n
}
