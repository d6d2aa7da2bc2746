package model

import "fmt"

// Quota limits the resources that the jobs of one namespace may use. A limit that is omitted does not apply.
type Quota struct {
	// Namespace is the namespace to which the quota applies.
	Namespace string `codec:"ns" json:"namespace"`
	QuotaLimits
	// SetBy identifies who last set the quota.
	SetBy string `codec:"sb,omitempty" json:"set_by,omitempty"`
	// SetAt is the time at which the quota was last set.
	SetAt Time `codec:"sa,omitempty" json:"set_at,omitzero"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// QuotaLimits holds the limits of a namespace. A limit that is omitted does not apply.
type QuotaLimits struct {
	// MaxWeight limits the total weight of the attempts that are assigned to nodes or running. Further work waits.
	MaxWeight *int `codec:"w,omitempty" json:"max_weight,omitempty"`
	// MaxJobs limits the number of jobs. An apply that would create more is refused.
	MaxJobs *int `codec:"j,omitempty" json:"max_jobs,omitempty"`
	// MaxWaiting limits the runs that are waiting to start. A request for another run is refused.
	MaxWaiting *int `codec:"q,omitempty" json:"max_waiting,omitempty"`
	// MaxPriority is the highest priority that has an effect. A job with a higher priority is queued with this priority.
	MaxPriority *int `codec:"p,omitempty" json:"max_priority,omitempty"`
}

// QuotaUsage holds a namespace's current usage of each limit.
type QuotaUsage struct {
	// Weight is the total weight of the attempts that are assigned to nodes or running.
	Weight int `json:"weight"`
	// Jobs is the number of jobs.
	Jobs int `json:"jobs"`
	// Waiting is the number of runs that are waiting to start.
	Waiting int `json:"waiting"`
}

// Limits of quotas.
const (
	MaxQuotas     = 10_000
	MaxQuotaLimit = 1_000_000_000
)

// Validate returns an error that wraps ErrInvalid if a limit is out of range, or if there is no limit.
func (l *QuotaLimits) Validate() error {
	if *l == (QuotaLimits{}) {
		return fmt.Errorf("%w: a quota needs at least one of max_weight, max_jobs, max_waiting and max_priority; to remove all limits, delete the quota", ErrInvalid)
	}
	for _, limit := range []struct {
		name     string
		value    *int
		min, max int
	}{
		{"max_weight", l.MaxWeight, 1, MaxQuotaLimit},
		{"max_jobs", l.MaxJobs, 0, MaxQuotaLimit},
		{"max_waiting", l.MaxWaiting, 1, MaxQuotaLimit},
		{"max_priority", l.MaxPriority, 0, MaxPriority},
	} {
		if limit.value != nil && (*limit.value < limit.min || *limit.value > limit.max) {
			return fmt.Errorf("%w: %s is %d, but must be from %d to %d", ErrInvalid, limit.name, *limit.value, limit.min, limit.max)
		}
	}
	return nil
}

// Priority returns the priority that a job of the namespace is queued with. q may be nil.
func (q *Quota) Priority(spec *JobSpec) int {
	if q == nil || q.MaxPriority == nil {
		return spec.Rank()
	}
	return min(spec.Rank(), *q.MaxPriority)
}

// LimitsWeight reports whether the quota has a max_weight. q may be nil.
func (q *Quota) LimitsWeight() bool { return q != nil && q.MaxWeight != nil }
