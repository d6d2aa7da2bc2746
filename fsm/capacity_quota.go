package fsm

import (
	"cmp"
	"fmt"
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A quota row holds only limits. Usage comes from indexes that count rows, so it is also right for work that began
// before the quota was set, and after a restore.

// PutQuota replaces the quota of a namespace. Its result is true if the command is complete; otherwise it must be
// proposed again.
type PutQuota struct {
	At        model.Time        `codec:"at"`
	Namespace string            `codec:"ns"`
	Limits    model.QuotaLimits `codec:"l"`
}

// DeleteQuota removes the quota of a namespace.
type DeleteQuota struct {
	Namespace string `codec:"ns"`
}

func applyPutQuota(c *change, cmd *PutQuota) (any, error) {
	if err := cmp.Or(c.checkName(cmd.Namespace), cmd.Limits.Validate()); err != nil {
		return nil, fmt.Errorf("quota of namespace %s: %w", model.Clip(cmd.Namespace, model.MaxNameLength), err)
	}
	if c.Quota(cmd.Namespace) == nil && count(c.Quotas()) >= model.MaxQuotas {
		return nil, fmt.Errorf("%w: the cluster already has %d quotas, which is the limit: delete one first", model.ErrConflict, model.MaxQuotas)
	}
	c.put(tableQuotas, &model.Quota{Namespace: cmd.Namespace, QuotaLimits: cmd.Limits, SetBy: c.actor.String(), SetAt: cmd.At, ModifyIndex: c.index})
	return cmd.Limits.MaxWeight == nil || retractBlockedGates(c, cmd.Namespace), nil
}

// retractBlockedGates takes back the attempts of a namespace that wait on a node for earlier runs of their jobs; see
// TakesSharedRoom. It reports false if the command's budget did not suffice.
func retractBlockedGates(c *change, namespace string) bool {
	for run := range scan[model.Run](&c.View, tableRuns, byUnopened, rowkey.Text(namespace)) {
		gate := c.Shard(run.ID, run.Gate, 0)
		if gate == nil || gate.State != model.ShardArmed || c.ConditionMet(run) {
			continue
		}
		if c.mustYield() {
			return false
		}
		retract(c, gate, model.WhyDrain)
	}
	return true
}

func applyDeleteQuota(c *change, cmd *DeleteQuota) (any, error) {
	quota := c.Quota(cmd.Namespace)
	if quota == nil {
		return nil, fmt.Errorf("quota of namespace %s: %w", model.Clip(cmd.Namespace, model.MaxNameLength), model.ErrNotFound)
	}
	c.remove(tableQuotas, quota)
	return nil, nil
}

// Quota returns the quota of a namespace, or nil.
func (v *View) Quota(namespace string) *model.Quota {
	return get[model.Quota](v, tableQuotas, rowkey.Text(namespace))
}

// Quotas yields all quotas in the order of their namespaces.
func (v *View) Quotas() iter.Seq[*model.Quota] {
	return scan[model.Quota](v, tableQuotas, indexID, nil)
}

// QuotaUsage returns the current usage of a namespace, whether or not it has a quota.
func (v *View) QuotaUsage(namespace string) model.QuotaUsage {
	return model.QuotaUsage{Weight: v.HeldWeight(namespace), Jobs: v.jobsIn(namespace), Waiting: v.waitingIn(namespace)}
}

// HeldWeight returns the weight that counts against the max_weight of a namespace.
func (v *View) HeldWeight(namespace string) int {
	return v.counted(tableShards, namespaceCount, rowkey.Text(namespace))
}

func (v *View) jobsIn(namespace string) int {
	return v.counted(tableJobs, namespaceCount, rowkey.Text(namespace))
}

func (v *View) waitingIn(namespace string) int {
	return v.counted(tableRuns, namespaceCount, rowkey.Text(namespace))
}

// countsAsWaiting reports whether a run counts against max_waiting. A scheduled run is committed seconds ahead of its
// time, so it counts only once the leader has recorded why it is late.
func countsAsWaiting(r *model.Run) bool {
	return r.State == model.RunPending && !r.Delayed() && (r.ScheduledAt == 0 || r.Cause != nil)
}

// Priority returns the priority that the work of a job is queued with.
func (v *View) Priority(spec *model.JobSpec) int { return v.Quota(spec.Namespace).Priority(spec) }

// TakesSharedRoom reports whether an attempt would occupy a pool or a quota. Such an attempt must not wait on a node
// for earlier runs of its job, because those runs may need the same room in order to end.
func (v *View) TakesSharedRoom(namespace string, pools []model.PoolUse) bool {
	return len(pools) > 0 || v.Quota(namespace).LimitsWeight()
}

// fitsQuota reports whether the namespace of a pending shard has room for its weight.
func (v *View) fitsQuota(s *model.Shard) bool {
	quota := v.Quota(s.Namespace)
	return !quota.LimitsWeight() || v.HeldWeight(s.Namespace)+s.Weight <= *quota.MaxWeight
}

// checkJobQuotas refuses an apply that has created jobs in a namespace that now has too many. Changes to existing jobs
// are allowed, also above the limit.
func (v *View) checkJobQuotas(results []model.PutResult) error {
	for i := range results {
		namespace := results[i].Job.Namespace
		if !results[i].Created {
			continue
		}
		if quota := v.Quota(namespace); quota != nil && quota.MaxJobs != nil && v.jobsIn(namespace) > *quota.MaxJobs {
			return model.Reason("job_quota").Errorf("%w: namespace %s would have %d jobs, but max_jobs is %d: delete some jobs, or ask an admin to raise the quota",
				model.ErrQuota, namespace, v.jobsIn(namespace), *quota.MaxJobs)
		}
	}
	return nil
}

// checkWaitingQuota refuses another run in a namespace that has reached its max_waiting.
func (v *View) checkWaitingQuota(namespace string) error {
	quota := v.Quota(namespace)
	if quota == nil || quota.MaxWaiting == nil || v.waitingIn(namespace) < *quota.MaxWaiting {
		return nil
	}
	return model.Reason("waiting_quota").Errorf("%w: namespace %s has %d waiting runs, and max_waiting is %d: wait until some have started, or cancel some",
		model.ErrQuota, namespace, v.waitingIn(namespace), *quota.MaxWaiting)
}

// servesActiveCaller reports whether a run is exempt from max_waiting because an active run has called it. The runs that
// fill the quota may be waiting for that caller. WhyCallWaits bounds the number of such runs.
func (v *View) servesActiveCaller(r *model.Run) bool {
	return r.Caller != nil && v.RunActive(r.UpstreamRunID) && v.supports(model.FeatureCallsBeyondQuota)
}

// overWaitingQuota reports whether a job may not queue another run by itself. Each job may always have one waiting run,
// so that a job that is stuck does not stop the schedules of the other jobs in its namespace.
// The policies forbid and replace never accumulate runs.
func (v *View) overWaitingQuota(job model.JobKey, policy *model.OverlapPolicy) bool {
	return !policy.Skips && !policy.Replaces && v.checkWaitingQuota(job.Namespace) != nil && v.counted(tableRuns, waitingCount, rowkey.Job(job)) > 0
}

// causeOfWaitingQuota returns the cause of a fire that is skipped because of overWaitingQuota, or nil.
func (v *View) causeOfWaitingQuota(f *model.Fire) *model.Cause {
	if v.checkWaitingQuota(f.Namespace) == nil {
		return nil
	}
	spec := v.Version(f.JobKey(), f.Version).Spec()
	if !v.overWaitingQuota(f.JobKey(), model.OverlapPolicyOf(spec.OverlapOf(&spec.Schedules[f.Schedule]))) {
		return nil
	}
	return &model.Cause{Kind: model.CauseQuota, Text: fmt.Sprintf("the job already had a waiting run, and namespace %s had reached its quota of %d waiting runs",
		f.Namespace, *v.Quota(f.Namespace).MaxWaiting)}
}
