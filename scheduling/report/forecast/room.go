package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// room is the nodes and pools that work would have.
type room struct {
	// ready has the nodes that would take work, absent the others. why says, by ID, what they are.
	ready, absent *placement.Cluster
	why           map[string]string
	// runners is the number of ready nodes that run jobs. workers is true if there is a worker, and oldWorkers if
	// a worker does not know the cluster's log format.
	runners             int
	workers, oldWorkers bool
	demands             map[demandKey]*demand
	// pools is by name, quotas by namespace, capacities by the IDs of a set of nodes.
	pools, quotas, capacities map[string]*resource
}

// demandKey identifies the jobs that have the same demand. quota is nil if their weight is not limited.
type demandKey struct {
	needs model.Needs
	quota *resource
	// namespace and format are set only if they can make a difference to a worker.
	namespace string
	format    int
}

// demand is what some jobs need, held against the room.
type demand struct {
	// unmet is set if a task can start nowhere. task is its place in the spec; opens: it is not the gate's.
	unmet *model.Cause
	task  int
	opens bool
	// claims is what the gate takes, pools first. graph: it does so for a part of the run, which is not known.
	claims []claim
	graph  bool
}

type claim struct {
	*resource
	weight int
}

func (f *forecaster) newRoom() *room {
	r := &room{
		why: map[string]string{}, demands: map[demandKey]*demand{},
		pools: map[string]*resource{}, quotas: map[string]*resource{}, capacities: map[string]*resource{},
	}
	var ready, absent []*model.Node
	format := f.view.Settings().Format
	for n := range f.view.Nodes() {
		r.workers, r.oldWorkers = r.workers || n.Worker, r.oldWorkers || !n.Understands(format)
		switch {
		case n.Gone():
			continue
		case f.query.Without[n.ID]:
			r.why[n.ID] = "left out"
		case f.query.Down[n.ID]:
			r.why[n.ID] = "down"
		case n.Status != model.NodeReady:
			r.why[n.ID] = string(n.Status)
		default:
			if ready = append(ready, n); !n.NoJobs {
				r.runners++
			}
			continue
		}
		absent = append(absent, n)
	}
	r.ready, r.absent = placement.NewIdleCluster(f.view, ready), placement.NewIdleCluster(f.view, absent)
	for p := range f.view.Pools() {
		r.pools[p.Name] = &resource{pool: p.Name, limit: p.Limit}
	}
	for q := range f.view.Quotas() {
		if q.LimitsWeight() {
			r.quotas[q.Namespace] = &resource{quota: q.Namespace, limit: *q.MaxWeight}
		}
	}
	return r
}

func (r *room) demandOf(j *catalog.Job) *demand {
	key := demandKey{needs: j.Version.Outline().Needs, quota: r.quotas[j.Key.Namespace]}
	if r.workers {
		key.namespace = j.Key.Namespace
	}
	if r.oldWorkers {
		key.format = j.Version.Spec().Format()
	}
	if d := r.demands[key]; d != nil {
		return d
	}
	needs := key.needs.Decode()
	needs.Namespace, needs.Format = key.namespace, key.format
	d := &demand{graph: needs.Graph}
	d.claims, d.unmet = r.claimsOf(&needs, &needs.Tasks[0], key.quota)
	d.task, d.opens = needs.Tasks[0].Index, d.unmet == nil
	for i := 1; i < len(needs.Tasks) && d.unmet == nil; i++ {
		_, d.unmet = r.claimsOf(&needs, &needs.Tasks[i], key.quota)
		d.task = needs.Tasks[i].Index
	}
	r.demands[key] = d
	return d
}

// claimsOf returns what an attempt of a task takes, or why it can never have that.
func (r *room) claimsOf(job *model.JobNeeds, task *model.TaskNeeds, quota *resource) (claims []claim, unmet *model.Cause) {
	if quota != nil {
		if task.Weight > quota.limit {
			return nil, &model.Cause{Kind: model.CauseQuota, Text: fmt.Sprintf("has weight %d, but the weight quota of namespace %s is %d", task.Weight, quota.quota, quota.limit)}
		}
		claims = append(claims, claim{quota, task.Weight})
	}
	for _, use := range task.Pools {
		switch p := r.pools[use.Name]; {
		case p == nil: // a pool that is gone bounds nothing
		case use.Weight > p.limit:
			return nil, &model.Cause{Kind: model.CausePool, Pool: use.Name, Text: fmt.Sprintf("takes %d of pool %s, which has %d", use.Weight, use.Name, p.limit)}
		default:
			claims = append(claims, claim{p, use.Weight})
		}
	}
	nodes, why := r.ready.Feasible(job, task)
	if len(nodes) == 0 {
		return nil, r.noNode(job, *task, why)
	}
	if task.OnlyWaits() {
		return nil, nil
	}
	return append(claims, claim{r.capacityOf(nodes), task.Weight}), nil
}

func (r *room) noNode(job *model.JobNeeds, task model.TaskNeeds, why string) *model.Cause {
	c := &model.Cause{Kind: model.CauseConstraint, Text: "has no node: " + why}
	if others, _ := r.absent.Feasible(job, &task); len(others) > 0 {
		var names []string
		for _, n := range others[:min(len(others), model.MaxCauseItems)] {
			names = append(names, n.Name+" ("+r.why[n.ID]+")")
		}
		slices.Sort(names)
		c.Text = "needs " + strings.Join(names, " or ") + "; " + why
	}
	task.Weight = 0
	if nodes, _ := r.ready.Feasible(job, &task); len(nodes) > 0 {
		c.Kind = model.CauseCapacity
	} else if r.runners == 0 {
		c.Kind = model.CauseNoNode
	}
	return c
}

// capacityOf returns the capacity of some nodes as one resource.
func (r *room) capacityOf(nodes []*model.Node) *resource {
	res := &resource{}
	for _, n := range nodes {
		res.nodes, res.limit = append(res.nodes, n.ID), res.limit+n.Capacity
	}
	key := strings.Join(res.nodes, " ")
	r.capacities[key] = cmp.Or(r.capacities[key], res)
	return r.capacities[key]
}

// cause names the task of a job that can start nowhere.
func (d *demand) cause(e *entry) *model.Cause {
	c := *d.unmet
	c.Task = e.job.Version.Spec().Tasks[d.task].Name
	c.Text = fmt.Sprintf("task %q %s", c.Task, c.Text)
	return &c
}
