package model

import "fmt"

// Pool limits how many attempts of the tasks that use it run at once, across all jobs and nodes.
type Pool struct {
	// Name is the name of the pool.
	Name string `codec:"n" json:"name"`
	// Limit is the number of units that can be in use at once.
	Limit int `codec:"l" json:"limit"`
	// Used is the number of units held by attempts that are assigned, running, being withdrawn, or lost and not known to
	// have ended. It can exceed the limit after the limit has been lowered.
	Used int `codec:"u,omitempty" json:"used"`
	// Jobs is the number of jobs whose current version uses the pool.
	Jobs int `codec:"j,omitempty" json:"jobs"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// PoolUse is the amount of a pool that an attempt takes.
type PoolUse struct {
	// Name is the name of the pool.
	Name string `codec:"n" json:"name"`
	// Weight is the number of units that an attempt takes.
	Weight int `codec:"w" json:"weight"`
}

// Limits of pools.
const (
	MaxPools     = 1_000
	MaxPoolLimit = MaxWeight
	MaxPoolUses  = 16
)

// ApplyFile applies pools and jobs atomically. If one is refused, none is applied.
type ApplyFile struct {
	Pools []PutPool `codec:"p,omitempty"`
	PutJobs
}

// PutPool is the definition of a pool.
type PutPool struct {
	// Name is the name of the pool.
	Name string `codec:"n" json:"name"`
	// Limit is the number of units that can be in use at once, from 1 to 1,000,000.
	Limit int `codec:"l" json:"limit"`
}

// ApplyResult is the result of an ApplyFile.
type ApplyResult struct {
	Pools []PoolResult
	Jobs  []PutResult
	// Receivers is set by an ApplyReceivers.
	Receivers []ReceiverResult
	// Declared is set by an ApplyDeclared.
	Declared []DeclaredResult
}

// PoolResult is the result of applying one pool.
type PoolResult struct {
	// Name is the name of the pool.
	Name string `json:"name"`
	// Limit is the limit of the pool after the request.
	Limit int `json:"limit"`
	// Created is true if the pool did not exist before.
	Created bool `json:"created"`
	// Changed is true if the request created or modified the pool.
	Changed bool `json:"changed"`
}

// Validate checks a pool before it is written to the log.
func (p *PutPool) Validate() error { return p.ValidateLogged(CheckName) }

// ValidateLogged is like Validate, but checks a pool in a log entry, using the log's rule for names.
func (p *PutPool) ValidateLogged(checkName func(string) error) error {
	if err := checkName(p.Name); err != nil {
		return fmt.Errorf("pool: %w", err)
	}
	if p.Limit < 1 || p.Limit > MaxPoolLimit {
		return fmt.Errorf("%w: pool %s: limit %d is outside 1 to %d", ErrInvalid, p.Name, p.Limit, MaxPoolLimit)
	}
	return nil
}

// CheckPools rejects a job that uses an unknown pool, or more of a pool than its limit. limitOf returns the limit of a
// pool. The error is an ErrInvalid.
func (s *JobSpec) CheckPools(limitOf func(pool string) (limit int, known bool)) error {
	for i := range s.Tasks {
		for _, use := range s.Tasks[i].Pools {
			limit, known := limitOf(use.Name)
			if !known {
				return fmt.Errorf("%w: task %q: there is no pool %q", ErrInvalid, s.Tasks[i].Name, use.Name)
			}
			if use.Weight > limit {
				return fmt.Errorf("%w: task %q takes %d of pool %q, which has %d", ErrInvalid, s.Tasks[i].Name, use.Weight, use.Name, limit)
			}
		}
	}
	return nil
}

// PoolNames returns the distinct pools that the job's tasks use, in the order of the file.
func (s *JobSpec) PoolNames() []string {
	if s == nil {
		return nil
	}
	var names []string
	seen := map[string]bool{}
	for i := range s.Tasks {
		for _, use := range s.Tasks[i].Pools {
			if !seen[use.Name] {
				seen[use.Name] = true
				names = append(names, use.Name)
			}
		}
	}
	return names
}

func (v *validator) pools(path string, uses []PoolUse) {
	v.between(path, int64(len(uses)), 0, MaxPoolUses)
	for i, use := range uses {
		v.name(path, use.Name)
		v.between(path, int64(use.Weight), 1, MaxPoolLimit)
		if i > 0 && uses[i-1].Name >= use.Name {
			v.add(path, "the pools must be sorted by name, without duplicates; %q is out of order", use.Name)
		}
	}
}
