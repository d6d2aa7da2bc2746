package model

import "slices"

// Clock records the changes that operators have made to cluster time.
//
// Each node adds the correction to the time that it gets from the leader, so that one log entry changes cluster time
// for all nodes.
type Clock struct {
	// Correction is the total amount that is added to the leader's time to give cluster time.
	Correction Duration `codec:"c,omitempty" json:"correction"`
	// Changes is the number of times that cluster time has been changed.
	Changes uint64 `codec:"n" json:"changes"`
	// Index is the log index of the latest change.
	Index uint64 `codec:"i" json:"-"`
	// From is the cluster time immediately before the latest change.
	From Time `codec:"f" json:"from"`
	// To is the cluster time immediately after the latest change.
	To Time `codec:"t" json:"to"`
	// SetBy identifies who made the latest change. It is omitted after a restore, which counts as a change that does not
	// move the time.
	SetBy string `codec:"by,omitempty" json:"set_by,omitempty"`
	// Skip is true if the scheduled times that the latest change jumped over get no runs.
	Skip bool `codec:"s,omitempty" json:"skip,omitempty"`
	// Eras are the periods of cluster time that preceded each change of the clock, oldest first.
	Eras []Era `codec:"e,omitempty" json:"-"`
}

// Era is a period of cluster time. Its scheduled times were decided by the log entries after Since, up to and including
// Until. Times that a change of the clock skipped belong to the following era.
type Era struct {
	From  Time   `codec:"f,omitempty"`
	To    Time   `codec:"t"`
	Since uint64 `codec:"s,omitempty"`
	Until uint64 `codec:"u"`
}

// ClockOrZero returns the record of changes to cluster time. It returns the zero Clock if there were none or if the
// settings are nil.
func (s *Settings) ClockOrZero() Clock {
	if s == nil || s.Clock == nil {
		return Clock{}
	}
	return *s.Clock
}

// Thresholds for the differences between clocks.
const (
	// ClocksAgree is the difference below which two wall clocks count as showing the same time.
	ClocksAgree = Duration(500e6)
	// ClockWrong is the difference between cluster time and most wall clocks above which an operator must set cluster
	// time, because it adjusts only slowly.
	ClockWrong = Duration(5e9)
)

// MostClocks returns the median of the nodes' wall clocks, which are given as offsets from a common time. It also
// reports whether a majority of the given number of nodes agrees with that median.
func MostClocks(ahead []Duration, nodes int) (median Duration, agreed bool) {
	if len(ahead) == 0 {
		return 0, false
	}
	ahead = slices.Sorted(slices.Values(ahead))
	median = ahead[len(ahead)/2]
	near := 0
	for _, d := range ahead {
		if max(d-median, median-d) <= ClocksAgree {
			near++
		}
	}
	return median, 2*near > nodes
}
