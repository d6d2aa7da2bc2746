package placement

import (
	"fmt"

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

func (c *Cluster) pool(name string) *poolRoom {
	p := c.pools[name]
	if p == nil {
		p = &poolRoom{gone: true}
		if c.view != nil {
			if row := c.view.Pool(name); row != nil {
				p = &poolRoom{limit: row.Limit, free: row.Limit - row.Used}
			}
		}
		c.pools[name] = p
	}
	return p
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

// whyNoPool explains which pool is in the way, if one is.
func (c *Cluster) whyNoPool(r *Request) (pool, why string) {
	for _, use := range r.Pools {
		switch p := c.pool(use.Name); {
		case p.fits(use, r.Line):
		case use.Weight > p.limit:
			return use.Name, fmt.Sprintf("needs %d of pool %s, whose limit is %d, so it will never fit", use.Weight, use.Name, p.limit)
		case use.Weight <= p.free:
			return use.Name, fmt.Sprintf("pool %s is reserved for work that has waited longer", use.Name)
		default:
			return use.Name, fmt.Sprintf("waiting for pool %s: needs %d, and %d of %d are in use", use.Name, use.Weight, p.limit-p.free, p.limit)
		}
	}
	return "", ""
}
