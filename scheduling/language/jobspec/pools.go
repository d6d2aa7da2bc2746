package jobspec

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Content holds the objects that job files declare.
type Content struct {
	Jobs  []model.JobSpec
	Pools []model.PutPool
	// Receivers also includes the heartbeat.
	Receivers []model.ReceiverSpec
	Calendars []model.WorkCalendar
	Apps      []model.ExecutorApp
	// Defaults holds the defaults of namespaces. The defaults of a file are already applied to its jobs.
	Defaults []model.NamespaceDefaults
	// Sources holds the file name and the original block of each job; see MaskSource. A job in JSON has no block.
	Sources []model.JobSource
	// uses are where tasks name pools that stand in none of the files.
	uses []poolUse
}

// poolUse is one task's word on one pool.
type poolUse struct {
	model.PoolUse
	at hcl.Range
}

// CheckPools reports tasks that use a pool which exists neither in the files nor in the cluster, or that use more of a
// pool than its limit. The function limit looks up a pool in the cluster.
func (c *Content) CheckPools(limit func(name string) (limit int, known bool)) hcl.Diagnostics {
	report := &reporter{}
	for _, use := range c.uses {
		n, known := limit(use.Name)
		use.check(report, n, known)
	}
	return report.diags
}

// UnknownPools returns the sorted names of the pools that tasks use and that none of the files declares. Those pools
// may still exist in the cluster.
func (c *Content) UnknownPools() []string {
	var names []string
	for _, use := range c.uses {
		names = append(names, use.Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (u *poolUse) check(report *reporter, limit int, known bool) {
	switch {
	case !known:
		report.errorf(u.at, "Unknown pool", "There is no pool %q, in these files or in the cluster. Declare it beside the jobs: pool %q { limit = 3 }.", u.Name, u.Name)
	case u.Weight > limit:
		report.errorf(u.at, invalidValue, "The task needs %d of the pool %q, whose limit is %d, so it could never run.", u.Weight, u.Name, limit)
	}
}

// pool reads a pool block of a file.
func (d *decoder) pool(file *fields, block *hcl.Block) {
	f := file.child(block)
	name := block.Labels[0]
	if err := model.CheckName(name); err != nil {
		f.errorAt("", block.LabelRanges[0], "Invalid name", "%s", sentence(model.ProblemOf(err)))
	}
	limit, _ := f.between("limit", 1, model.MaxPoolLimit)
	d.addPool(model.PutPool{Name: name, Limit: int(limit)}, block.DefRange)
}

func (d *decoder) addPool(pool model.PutPool, at hcl.Range) {
	if d.register("pool", pool.Name, pool, model.MaxPools, at) {
		d.content.Pools = append(d.content.Pools, pool)
	}
}

// notePools keeps where a job's tasks name pools.
func (d *decoder) notePools(j *jobBlock) {
	for i := range j.spec.Tasks {
		for _, use := range j.spec.Tasks[i].Pools {
			d.content.uses = append(d.content.uses, poolUse{use, j.tasks[i].poolPlace(use.Name)})
		}
	}
}

// checkPools checks the uses of the pools that stand in the files, and keeps the
// others for who knows the cluster.
func (d *decoder) checkPools() {
	limits := make(map[string]int, len(d.content.Pools))
	for _, p := range d.content.Pools {
		limits[p.Name] = p.Limit
	}
	var others []poolUse
	for _, use := range d.content.uses {
		limit, known := limits[use.Name]
		switch {
		case !known:
			others = append(others, use)
		case limit > 0: // else it was reported
			use.check(d.report, limit, true)
		}
	}
	d.content.uses = others
}
