package model

// Pending shards wait in a queue. A shard's position is the time at which it began to wait, minus a head start for each
// point of its job's priority, and the earliest position goes first. Because all shards age at the same rate, their
// order never changes over time. A new shard overtakes only those that have waited for less than its additional head
// start.
const (
	MaxPriority     = 100
	DefaultPriority = 50
	// HeadStart is the head start for one point of priority. Once a job of priority 0 has waited for 100 times this
	// long, no new shard can overtake it.
	HeadStart = Duration(6e9)
)

// Rank returns the job's priority.
func (s *JobSpec) Rank() int {
	if s.Priority == nil {
		return DefaultPriority
	}
	return *s.Priority
}

// PlaceInLine returns the queue position of a shard that begins to wait at the given time.
func PlaceInLine(since Time, priority int) Time {
	return since.Add(-HeadStart * Duration(priority))
}

// Aged returns the queue position that no new shard can overtake.
func Aged(now Time) Time { return PlaceInLine(now, MaxPriority) }
