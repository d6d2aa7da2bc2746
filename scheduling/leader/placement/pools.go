package placement

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// poolRoom is what is left of a pool.
type poolRoom struct {
	limit, free int
	// reserved: what is left is for work that has waited for long, and for what stands
	// before that in the line.
	reserved *model.Time
	// gone: there is no such pool any more, and it bounds nothing.
	gone bool
}

// quotaPrefix turns a namespace into the name of a pool that stands for its max_weight. No real pool has such a name.
// A quota thereby gets the queueing, reservations and explanations of a pool.
const quotaPrefix = "/"

// PoolsWithQuota returns the pools of an attempt, followed by the quota of its namespace if that limits weight.
func PoolsWithQuota(v *fsm.View, namespace string, weight int, pools []model.PoolUse) []model.PoolUse {
	if !v.Quota(namespace).LimitsWeight() {
		return pools
	}
	return append(slices.Clip(pools), model.PoolUse{Name: quotaPrefix + namespace, Weight: weight})
}

func (c *Cluster) pool(name string) *poolRoom {
	p := c.pools[name]
	if p == nil {
		p = c.readPool(name)
		c.pools[name] = p
	}
	return p
}

func (c *Cluster) readPool(name string) *poolRoom {
	if c.view == nil {
		return &poolRoom{gone: true}
	}
	if namespace, ok := strings.CutPrefix(name, quotaPrefix); ok {
		if quota := c.view.Quota(namespace); quota.LimitsWeight() {
			return &poolRoom{limit: *quota.MaxWeight, free: *quota.MaxWeight - c.view.HeldWeight(namespace)}
		}
	} else if row := c.view.Pool(name); row != nil {
		return &poolRoom{limit: row.Limit, free: row.Limit - row.Used}
	}
	return &poolRoom{gone: true}
}

func (p *poolRoom) fits(use model.PoolUse, line model.Time) bool {
	return p.gone || use.Weight <= p.free && (p.reserved == nil || line <= *p.reserved)
}

// poolsFit reports whether each pool has room. Apply checks the same again.
func (c *Cluster) poolsFit(r *Request) bool {
	for _, use := range r.Pools {
		if !c.pool(use.Name).fits(use, r.Line) {
			return false
		}
	}
	return true
}

func (c *Cluster) usePools(r *Request) {
	for _, use := range r.Pools {
		c.pool(use.Name).free -= use.Weight
	}
}

// whyNoPool returns the pool or quota that is in the way, or nil.
func (c *Cluster) whyNoPool(r *Request) *model.Cause {
	for _, use := range r.Pools {
		p := c.pool(use.Name)
		if p.fits(use, r.Line) {
			continue
		}
		cause, name := &model.Cause{Kind: model.CausePool, Pool: use.Name}, "pool "+use.Name
		if namespace, ok := strings.CutPrefix(use.Name, quotaPrefix); ok {
			cause, name = &model.Cause{Kind: model.CauseQuota}, "the weight quota of namespace "+namespace
		}
		switch {
		case use.Weight > p.limit:
			cause.Text = fmt.Sprintf("needs %d of %s, whose limit is %d, so it will never fit", use.Weight, name, p.limit)
		case use.Weight <= p.free:
			cause.Text = name + " is reserved for work that has waited longer"
		default:
			cause.Text = fmt.Sprintf("waiting for %s: needs %d, and %d of %d are in use", name, use.Weight, p.limit-p.free, p.limit)
		}
		return cause
	}
	return nil
}
