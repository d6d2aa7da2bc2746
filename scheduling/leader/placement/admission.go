package placement

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// jobKind holds the properties of a job that decide whether a node accepts it at all.
type jobKind struct {
	namespace string
	// format is the log format of the job's spec.
	format int
	// serversOnly is true for a task that only servers take. It is a property of the task, not of its job.
	serversOnly bool
}

// kindOf reads every task of the job, so call it once for each job and not for each task.
func kindOf(spec *model.JobSpec) jobKind {
	return jobKind{namespace: spec.Namespace, format: spec.Format()}
}

// admitted excludes servers that run no jobs, and workers whose join token or version does not allow the job. A call
// to an executor starts no process and needs the app's token, so it goes to any server and to no worker.
var admitted = filter{
	kind: model.CauseConstraint,
	pass: func(_ *Cluster, n *candidate, r *Request) bool {
		if r.Rules.kind.serversOnly {
			return !n.node.Worker
		}
		return n.node.Accepts(r.Rules.kind.namespace) && n.node.Understands(r.Rules.kind.format)
	},
	why: func(_ *Cluster, n *candidate, r *Request) string {
		switch kind := r.Rules.kind; {
		case kind.serversOnly:
			return "only servers call executors"
		case n.node.NoJobs:
			return "the server runs no jobs (--no-jobs)"
		case !n.node.Accepts(kind.namespace):
			return "the worker's join token does not allow namespace " + kind.namespace
		default:
			return fmt.Sprintf("the worker must be upgraded, because the job needs log format %d", kind.format)
		}
	},
}

// whyNoneAdmits explains why no node passes the admitted filter. It returns "" if a node passes.
func (c *Cluster) whyNoneAdmits(rules *Rules) string {
	r := &Request{Rules: rules}
	for _, n := range c.nodes {
		if admitted.pass(c, n, r) {
			return ""
		}
	}
	return c.WhyNot(r)
}
