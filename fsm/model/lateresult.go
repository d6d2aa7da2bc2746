package model

import "slices"

// LateResult is the result that a node reported for an attempt after the leader had marked the attempt as lost.
type LateResult struct {
	ExitResult
	// Error explains a failure.
	Error string `codec:"r,omitempty" json:"error,omitempty"`
	// StartedAt is the time at which the attempt started, according to its node.
	StartedAt Time `codec:"s,omitempty" json:"started_at"`
	// EndedAt is the time at which the attempt ended, according to its node.
	EndedAt Time `codec:"e,omitempty" json:"ended_at"`
	// Counted is true if the result became the attempt's outcome. Otherwise the attempt stays lost.
	Counted bool `codec:"c,omitempty" json:"counted"`
	// Reason explains why the result was not counted. It is omitted while the replacement attempt is being withdrawn.
	Reason string `codec:"y,omitempty" json:"reason,omitempty"`
}

// OfferedResult holds the rest of a late result while the shard's replacement attempt is being retracted. The result
// counts if the replacement has not started.
type OfferedResult struct {
	// Attempt is the number of the attempt that the result belongs to.
	Attempt int `codec:"a"`
	// Output, Items, Listed and Unread are passed on to later tasks, as in a RunTask.
	Output string   `codec:"ou,omitempty"`
	Items  []string `codec:"it,omitempty"`
	Listed bool     `codec:"li,omitempty"`
	Unread string   `codec:"ur,omitempty"`
	// Masked is set if Output or Items contain secrets.
	Masked *MaskedOutput `codec:"ms,omitempty"`
}

// LateNote records that a node reported a result for a run after the attempt had been marked as lost.
type LateNote struct {
	// Counted is false if any late result of the run was not counted. The work may then have been done twice.
	Counted bool `codec:"c,omitempty" json:"counted"`
	// Text describes the latest late result, or the latest late result that was not counted.
	Text string `codec:"t" json:"text"`
}

// IsResult reports whether an outcome says how the task's own work ended, rather than that the work was interrupted
// or never began.
func IsResult(outcome string) bool {
	return outcome == AttemptSucceeded || outcome == AttemptFailed || outcome == AttemptTimeout
}

// MayHaveRun reports whether an attempt that is no longer bound to its node did any work, or may have.
func (a *Attempt) MayHaveRun() bool {
	return a.Node != "" && a.Outcome != AttemptNever && a.Outcome != AttemptStartFailed
}

// Attempt returns the attempt with the given number, or nil if the shard does not keep it.
func (s *Shard) Attempt(number int) *Attempt {
	if s.Current.Number == number && s.Current.Node != "" {
		return &s.Current
	}
	if i := slices.IndexFunc(s.Past, func(a Attempt) bool { return a.Number == number }); i >= 0 {
		return &s.Past[i]
	}
	return nil
}

// AwaitsResult reports whether an attempt was lost with the given node, and the log would still record its result.
// The shard may be nil.
func (s *Shard) AwaitsResult(number int, node string) bool {
	if s == nil {
		return false
	}
	a := s.Attempt(number)
	return a != nil && a.Awaited && a.Node == node
}

// HighestAttempt returns the highest number that an attempt of the shard has had.
func (s *Shard) HighestAttempt() int { return max(s.Current.Number, s.Current.ReplacedUpTo) }
