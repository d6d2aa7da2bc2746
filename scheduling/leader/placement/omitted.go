package placement

import "github.com/rota-scheduler/rota/fsm/model"

// WhyUnsuitable returns a function that names a requirement of a per_node task that a node does not meet. The function
// returns "" for a node that gets a shard if it is available.
func WhyUnsuitable(spec *model.JobSpec, task *model.Task) func(*model.Node) string {
	rules := compileRules(spec, task).inAnyFormat()
	return func(n *model.Node) string {
		if mayEverTake(n, rules, task.Load()) {
			return ""
		}
		return whyNever(n, rules, task.Load())
	}
}
