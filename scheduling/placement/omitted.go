package placement

import "github.com/rota-scheduler/rota/fsm/model"

// OutOfService reports whether a node gets no shards of per_node tasks because of its status. A node whose agent is only
// restarting is not out of service.
func OutOfService(n *model.Node) bool { return isOutOfService(n) }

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
