// Package forecast predicts which fires are due in a time range, and which of them would wait or be skipped if nothing
// changes. For the part of the range that is in the past, it compares the schedules with the ledger.
//
// The effects of pauses, blackouts, calendars, quorum and node eligibility follow from the state. Overlaps and waits
// for pools and capacity depend on the duration of runs, and are marked as estimates. A run is assumed to last its
// job's usual duration (see [model.JobStats.UsualDuration]), but no longer than the timeouts of the job and its tasks
// allow. The forecast ignores unscheduled runs, retries, priorities, max_per_node, and the capacity that later tasks
// and further shards will use. It therefore underestimates waits.
//
// Specs are decoded only for the rows of the response, and to find the timeouts of at most 10,000 jobs. Each distinct
// schedule and set of requirements is compiled once per call, and times are counted arithmetically. Work that visits
// individual times has a budget, and the notes of the response say when it was exhausted.
//
// In a large cluster, a query that names a first or a last job does not scan the other jobs. Only their runs that have
// already started then count against capacity.
//
// [Calendar] counts the scheduled times of one job for each day of a year, using only its schedules.
//
// The package keeps no state, changes nothing, and is safe for concurrent use.
package forecast
