package placement

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// guessedMilliCores is expected of a task that has neither a past nor a limit; leastMilliCores at least of any,
	// so that a burst of the lightest spreads too.
	guessedMilliCores = 1000
	leastMilliCores   = 100
	// measuredAfter is how long an attempt takes to show in the load of its node, an average over a minute. Until
	// then what is expected of it is added, less and less.
	measuredAfter = 90 * time.Second
	// Points that a node loses if all its cores are busy, if all its memory is in use, and if the work would
	// not fit into its memory.
	cpuPoints, memoryPoints, overflowPoints = 75, 25, 100
)

// measured rates a node by how hard its machine would work with the attempt: 100 points for an idle one. A node that
// has reported no load counts as busy.
var measured = scorer{"load", func(c *Cluster, n *candidate, r *Request) int {
	if !r.Rules.goesByLoad() || n.load.Cores == 0 {
		return 0
	}
	use := plus(c.inUse(n), c.expectedOf(r))
	score := 100*point - cpuPoints*point*use.MilliCores/(1000*int64(n.load.Cores))
	if total := n.load.MemoryTotal >> 20; total > 0 {
		score -= memoryPoints * point * min(use.Memory>>20, total) / total
		if use.Memory > n.load.MemoryTotal {
			score -= overflowPoints * point
		}
	}
	return int(score)
}}

func (r *Rules) goesByLoad() bool { return r != nil && r.byLoad }

func plus(a, b model.Use) model.Use {
	return model.Use{MilliCores: a.MilliCores + b.MilliCores, Memory: a.Memory + b.Memory}.Bounded()
}

// inUse returns what a node has measured, plus what is expected of the attempts that do not show in that yet. It reads
// what the node holds once for a snapshot, and only if some work goes by it.
func (c *Cluster) inUse(n *candidate) model.Use {
	if use, known := c.nodeUse[n]; known {
		return use
	}
	use := model.Use{MilliCores: int64(n.load.Average * 1000), Memory: n.load.MemoryTotal - n.load.MemoryAvailable}.Bounded()
	for s := range c.view.HeldBy(n.node.ID) {
		const whole = int64(measuredAfter / time.Second)
		left := whole
		if s.State == model.ShardRunning {
			left -= max(int64(c.now.Sub(s.Current.StartedAt)/time.Second), 0)
		}
		if left > 0 {
			e := c.expected(ruleKey{versionKey{s.JobKey(), s.Version}, s.Task})
			use = plus(use, model.Use{MilliCores: e.MilliCores * left / whole, Memory: e.Memory * left / whole})
		}
	}
	c.nodeUse[n] = use
	return use
}

func (c *Cluster) expectedOf(r *Request) model.Use { return c.expected(r.task()) }

// expected returns what an attempt of a task is taken to use: what its earlier ones have, or else its limits. It is
// nothing for a task that is not placed by load.
func (c *Cluster) expected(task ruleKey) model.Use {
	use, known := c.uses[task]
	if known {
		return use
	}
	if version := c.view.Version(task.job, task.version); version != nil {
		spec := version.Spec()
		if t := version.Task(task.task); t != nil && spec.ByLoad(t) {
			if use, known = c.view.Stats(task.job).UseOf(t.Name); !known {
				use = guessedUse(t)
			}
			use.MilliCores = max(use.MilliCores, leastMilliCores)
		}
	}
	c.uses[task] = use
	return use
}

func guessedUse(t *model.Task) model.Use {
	use := model.Use{MilliCores: int64(t.CPU * 1000), Memory: t.Memory}.Bounded()
	if t.CPU == 0 && t.DriverKind().Process {
		use.MilliCores = guessedMilliCores
	}
	return use
}

// whyLoad returns the figures behind the score of measured; "" if the work does not go by it.
func (c *Cluster) whyLoad(n *candidate, r *Request) string {
	if !r.Rules.goesByLoad() || n.load.Cores == 0 {
		return ""
	}
	used, expected := c.inUse(n), c.expectedOf(r)
	return fmt.Sprintf("; %.1f of %d cores and %d of %d MiB in use, the task is expected to add %.1f and %d MiB",
		float64(used.MilliCores)/1000, n.load.Cores, used.Memory>>20, n.load.MemoryTotal>>20, float64(expected.MilliCores)/1000, expected.Memory>>20)
}
