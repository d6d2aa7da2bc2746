package leader

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Timing holds the protocol's durations. Every node of a cluster must use the
// same ones: a leader's timeouts must outlast any lease that an agent believes in.
type Timing struct {
	// Horizon is how far ahead of its instant a fire is committed. Most instants
	// lie on whole seconds: half a second beyond keeps the work of committing from
	// falling on the very instants at which others start.
	Horizon time.Duration
	// Lease is how long a node may start work after contact with the leader.
	Lease time.Duration
	// Heartbeat is the interval at which agents ask for a lease.
	Heartbeat time.Duration
	// Margin is added to every wait that another node's clock takes part in.
	Margin time.Duration
	// Skew bounds the difference of any two corrected clocks.
	Skew time.Duration
	// StopAfter is the least time for which a process continues without contact if its task sets no stop_after.
	StopAfter time.Duration
	// Misfire: an instant decided later than this counts as missed by the
	// cluster, and the job's misfire policy speaks.
	Misfire time.Duration
}

// DefaultTiming returns what a cluster runs with.
func DefaultTiming() Timing {
	return Timing{
		Horizon:   5500 * time.Millisecond,
		Lease:     3 * time.Second,
		Heartbeat: 500 * time.Millisecond,
		Margin:    500 * time.Millisecond,
		Skew:      50 * time.Millisecond,
		StopAfter: 30 * time.Second,
		Misfire:   5 * time.Second,
	}
}

// suspectAfter is how long after the last answer a node is shown as suspect, and avoided by placement:
// at least one heartbeat before its lease ends.
func (t Timing) suspectAfter() time.Duration { return 3 * t.Heartbeat }

// leaseExpiry is how long after the last answer a node surely has no lease any more.
func (t Timing) leaseExpiry() time.Duration { return t.Lease + t.Margin }

// idempotentAfter is how long after the last answer work that may run twice is started
// elsewhere: long enough for an agent that crashed to be back.
func (t Timing) idempotentAfter() time.Duration { return t.Lease * 2 / 3 }

// goneAfter is how long after the last answer the log records a node as down, by default five minutes.
// It then gets no shards of per_node tasks, and pending shards no longer wait for it. The attempts that it holds are not
// affected. It is ready again with its next heartbeat.
func (t Timing) goneAfter() time.Duration { return 600 * t.Heartbeat }

// Fence returns how long after its last contact a node has certainly stopped every attempt, however old, including
// attempts that the view does not show. job names the job that needs that long, if it needs longer than the default.
// No time is long enough for the job that UnfencedJob returns.
func (t Timing) Fence(v *fsm.View) (longest time.Duration, job string) {
	longest = t.stoppedAfter(&model.Task{}, model.LongestDefaultStopAfter)
	for spec := range runnableSpecs(v) {
		for i := range spec.Tasks {
			task := &spec.Tasks[i]
			if wait := t.stoppedAfter(task, cmp.Or(task.StopAfter, model.LongestDefaultStopAfter)); wait > longest {
				longest, job = wait, spec.Key().String()
			}
		}
	}
	return longest, job
}

// UnfencedJob returns the name of a job that may keep running on a node without any contact, or "" if there is none.
func UnfencedJob(v *fsm.View) string {
	for spec := range runnableSpecs(v) {
		if slices.ContainsFunc(spec.Tasks, model.Task.WaitsForNode) {
			return spec.Key().String()
		}
	}
	return ""
}

// runnableSpecs yields the current version of each job, and the version of each active run.
func runnableSpecs(v *fsm.View) iter.Seq[*model.JobSpec] {
	return func(yield func(*model.JobSpec) bool) {
		for j := range v.Jobs(model.JobKey{}) {
			if version := v.Version(j.Key(), j.Version); version != nil && !yield(version.Spec()) {
				return
			}
		}
		for r := range v.AllActiveRuns() {
			if spec := v.Spec(r); spec != nil && !yield(spec) {
				return
			}
		}
	}
}
