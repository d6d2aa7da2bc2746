package fsm

import (
	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Apply starts a queued time by itself if nothing that has happened can affect its run. For the other times, the leader
// plans the head of each queue with scheduling/redo, and this file checks and records that plan.

// RedoBasis identifies what the runs of a job had done when a repetition of work was planned. A command that has one is
// refused if another run has started or ended since.
type RedoBasis struct {
	Group       model.OverlapGroup `codec:"g,omitempty"`
	LastEndedAt model.Time         `codec:"e,omitempty"`
	// Started counts the active runs of the group that have started.
	Started int `codec:"s,omitempty"`
}

// BasisOf returns the current basis for a run of the given overlap group.
func BasisOf(v *View, key model.JobKey, group model.OverlapGroup) *RedoBasis {
	basis := &RedoBasis{Group: group}
	if stats := v.Stats(key); stats != nil {
		basis.LastEndedAt = stats.LastEndedAt
	}
	for r := range v.Rivals(key, group) {
		if r.StartedAt != 0 {
			basis.Started++
		}
	}
	return basis
}

// checkBasis refuses a command whose basis no longer holds. basis may be nil.
func (v *View) checkBasis(key model.JobKey, basis *RedoBasis) error {
	if basis == nil || *basis == *BasisOf(v, key, basis.Group) {
		return nil
	}
	return model.Reason("job_has_run").Errorf("%w: another run of job %s has just started or ended: repeat the request", model.ErrConflict, key)
}

// DecideQueuedTime carries out the leader's plan for the time at the head of a job's queue.
type DecideQueuedTime struct {
	At   model.Time   `codec:"at"`
	Job  model.JobKey `codec:"j"`
	Time model.Time   `codec:"t"`
	// Version is the job's version and Latest the time's latest run, as the leader has seen them.
	Version uint64           `codec:"v"`
	Latest  model.RunForTime `codec:"l"`
	// Basis is set if the plan holds only while no other run takes place. The time then waits for all active runs of the group.
	Basis *RedoBasis `codec:"b,omitempty"`
	// Drop removes the time from the queue, and Resume continues its run. Without either, the time gets a new run, which Part limits.
	Drop   bool                 `codec:"d,omitempty"`
	Part   *PlannedPart         `codec:"p,omitempty"`
	Resume *RetryRunWithOptions `codec:"r,omitempty"`
}

// dueRequest returns the queued time of a job whose turn it is, or nil.
func (v *View) dueRequest(key model.JobKey) *model.Backfill {
	job := v.Job(key)
	if job == nil || job.Deleting || job.Idle() || v.postponed(backlogUnqueue, key, "") {
		return nil
	}
	b, version := v.nextBackfill(key), v.Version(key, job.Version)
	if b == nil {
		return nil
	}
	if others := v.activeRequests(key); others >= b.Parallel || others > 0 && version.Spec().Exclusive() || obstacleFor(b, version) != "" {
		return nil
	}
	return b
}

// activeRequests counts the active runs of a job that its queue has started.
func (v *View) activeRequests(key model.JobKey) int {
	return v.counted(tableRuns, backfillCount, rowkey.Job(key))
}

// needsPlan reports whether a queued time has earlier work, may be covered or loaded by a later run, shares results with another
// job, or does not run all tasks.
func (v *View) needsPlan(b *model.Backfill) bool {
	if b.RepeatsPart() || b.MarksDone() {
		return true
	}
	if !b.IsRepair() {
		return false
	}
	version := v.LatestVersion(b.JobKey())
	// A time for which a follower had no room is regular work, like the runs that it has queued.
	sharesResults := !b.Overflow && (b.Upstream != nil || version.Outline().UsesJobs || v.IsAwaited(version.Spec()))
	return sharesResults || !b.Again && b.Given == nil && (v.runToResume(b) != "" || isIncremental(version) || version.Outline().MakesUpByNextRun)
}

// TimeToPlan returns the queued time of a job that waits for a [DecideQueuedTime], or nil.
func TimeToPlan(v *View, key model.JobKey) *model.Backfill {
	if b := v.dueRequest(key); b != nil && v.supports(model.FeaturePlannedRedo) && v.needsPlan(b) {
		return b
	}
	return nil
}

// MustWait reports whether other runs of the job must end before the command can be applied.
func (cmd *DecideQueuedTime) MustWait(v *View) bool {
	switch {
	case cmd.Drop:
		return false
	case cmd.Basis != nil:
		return First(v.Rivals(cmd.Job, cmd.Basis.Group)) != nil
	case cmd.Resume == nil && cmd.Part == nil:
		return false
	}
	r := model.Run{Namespace: cmd.Job.Namespace, Job: cmd.Job.Name} // a new run waits for the runs of all groups
	if cmd.Resume != nil {
		r = *v.Run(cmd.Resume.ID)
	}
	_, _, ok := wayForHeal(&change{View: *v}, &r, v.currentSpec(cmd.Job), cmd.At) // the change only reads
	return !ok
}

func applyDecideQueuedTime(c *change, cmd *DecideQueuedTime) (any, error) {
	b := TimeToPlan(&c.View, cmd.Job)
	if b == nil || b.Time != cmd.Time || c.Job(cmd.Job).Version != cmd.Version || LatestRun(c.Fire(cmd.Job, b.Time), b) != cmd.Latest {
		return nil, model.ErrStale
	}
	if cmd.Resume != nil && c.Run(cmd.Resume.ID) == nil || c.checkBasis(cmd.Job, cmd.Basis) != nil || cmd.MustWait(&c.View) {
		return nil, model.ErrStale
	}
	switch {
	case cmd.Drop:
		dropFromQueue(c, b)
	case cmd.Part != nil:
		version := c.Version(cmd.Job, cmd.Version)
		run := runForRequest(c, b, version, cmd.At)
		useHealOverlap(run, version.Spec())
		if startPart(c, run, cmd.Part, func() { linkBackfill(c, b, run) }) != nil {
			return nil, model.ErrStale
		}
	case cmd.Resume == nil:
		startRunForRequest(c, b, c.Version(cmd.Job, cmd.Version), cmd.At)
	default:
		run := c.Run(cmd.Resume.ID)
		plan, err := c.planResumeOf(run, cmd.Resume)
		if err != nil {
			return nil, model.ErrStale
		}
		resumeQueued(c, b, run, plan, cmd.At)
	}
	startBackfills(c, cmd.Job, cmd.At)
	return nil, nil
}

func dropFromQueue(c *change, b *model.Backfill) {
	stats := c.statsFor(b.JobKey())
	unqueueBackfill(c, stats, b)
	c.putStats(stats)
}

// useHealOverlap gives a copy of a run the overlap policy of a make-up, which is neither skipped nor ends another run.
func useHealOverlap(r *model.Run, spec *model.JobSpec) {
	r.Healing, r.Overlap = true, model.OverlapAllow
	if spec.Exclusive() {
		r.Overlap = model.OverlapQueue
	}
}

// wayForHeal calls useHealOverlap, and is otherwise like clearWay. A run that is due goes first.
func wayForHeal(c *change, r *model.Run, spec *model.JobSpec, at model.Time) (armed []*model.Shard, behind []*model.Run, ok bool) {
	if useHealOverlap(r, spec); spec.Exclusive() {
		for other := range c.rivalsOf(r) {
			if other.NotBefore <= at {
				return nil, nil, false
			}
		}
	}
	armed, behind, err := clearWay(c, r)
	return armed, behind, err == nil
}

// resumeQueued resumes the run of a queued time. It reports false if the time must wait for other runs of its job.
func resumeQueued(c *change, b *model.Backfill, run *model.Run, plan *retryPlan, at model.Time) bool {
	armed, behind, ok := wayForHeal(c, plan.run, plan.now.Spec(), at)
	if ok {
		linkBackfill(c, b, plan.run)
		c.addRequesters(plan.run, b.By)
		carryOutRetry(c, run, plan, run.Retries+1, armed, behind, at)
	}
	return ok
}
