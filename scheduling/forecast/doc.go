// Package forecast says what is due in a range of time, and what would wait or be skipped if nothing
// changes. For the part of the range that is past, it holds the schedules against the ledger.
//
// Pauses, blackouts, calendars, quorum, and whether any node may take a task follow from the state. Overlaps and
// waits for pools and capacity depend on how long runs take, and are marked as estimated. A run is taken to
// last the median of its job's last three successes, or else its expected_duration, but no longer than the
// timeouts of the job and its tasks allow. Not foreseen are runs that no schedule starts, retries,
// priorities, max_per_node, and the room that graphs and further shards will take: waits are underestimated.
//
// Specs are decoded only for the rows of the response, and to find the timeouts of at most 10,000 jobs. Each
// distinct schedule and need is compiled once in a call, and times are counted by arithmetic. Work that
// visits times one by one has a budget; the response's notes say when it has run out.
//
// A question with a first or a last job makes no pass over the other jobs of a large cluster. Of those, only
// the runs that have started take room then.
//
// [Calendar] counts a year of one job day by day, from its schedules alone.
//
// The package keeps no state, changes nothing, and may be called concurrently.
package forecast
