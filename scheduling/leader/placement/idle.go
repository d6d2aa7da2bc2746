package placement

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// NewIdleCluster returns a snapshot of these nodes as if they held nothing.
func NewIdleCluster(v *fsm.View, nodes []*model.Node) *Cluster {
	c := emptyCluster(v, 0)
	for _, n := range nodes {
		c.add(n)
	}
	return c
}

// Feasible returns the nodes that meet what a task needs, pools aside; if there are none, the reason.
func (c *Cluster) Feasible(job *model.JobNeeds, task *model.TaskNeeds) (found []*model.Node, whyNot string) {
	rules := rulesOfNeeds(job, task)
	for _, n := range c.nodes {
		if mayEverTake(n.node, rules, task.Weight) {
			found = append(found, n.node)
		}
	}
	if len(found) == 0 {
		whyNot = c.WhyNot(&Request{Rules: rules, Weight: task.Weight})
	}
	return found, whyNot
}

// Suits returns the test of whether a node meets the requirements of a task, whatever its status and load.
func Suits(job *model.JobNeeds, task *model.TaskNeeds) func(*model.Node) bool {
	rules := rulesOfNeeds(job, task)
	return func(n *model.Node) bool { return mayEverTake(n, rules, task.Weight) }
}

func rulesOfNeeds(job *model.JobNeeds, task *model.TaskNeeds) *Rules {
	spec := model.JobSpec{Region: job.Region, Placing: model.Placing{Constraints: job.Constraints}}
	if job.Region != "" {
		spec.RegionPolicy = model.RegionRequire
	}
	rules := compileRules(&spec, &model.Task{Driver: task.Driver, Placing: model.Placing{Constraints: task.Constraints}})
	if task.OnlyWaits() { // its opener runs on any node that accepts the job
		rules = &Rules{plain: true}
	}
	rules.kind.namespace, rules.kind.format = job.Namespace, job.Format
	return rules
}
