package model

import "cmp"

// minAveraged is the number of successes after which the average duration of a job is known.
const minAveraged = 3

// UsualDuration returns how long the job's next run is expected to take: the duration of its last success, or else
// expected, which is its expected_duration. s may be nil. Apply calls this method, so its result must not change.
func (s *JobStats) UsualDuration(expected Duration) Duration {
	if s == nil {
		return expected
	}
	return cmp.Or(s.LastTook, expected)
}

// AverageDuration returns the long-term average duration of the job's successes, and whether there have been enough of
// them. It follows a change only slowly, so use it to detect a slow run, not to predict the next one. s may be nil.
func (s *JobStats) AverageDuration() (average Duration, known bool) {
	if s == nil {
		return 0, false
	}
	return s.UsualTook, s.Averaged >= minAveraged
}
