package raftnode

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// sampleLife is how long a round-trip measurement remains valid.
const sampleLife = 10 * time.Second

// roundTrips holds the durations of the latest requests to one server, the newest first.
type roundTrips [3]struct {
	took time.Duration
	at   time.Time
}

// add records a request that has just returned. Requests that overlap count as one sample, because they may all have
// waited for the end of the same outage.
func (r *roundTrips) add(took time.Duration) {
	now := time.Now()
	if now.Add(-took).Before(r[0].at) {
		r[0].took = min(r[0].took, took)
		return
	}
	copy(r[1:], r[:])
	r[0].took, r[0].at = took, now
}

// estimate returns the shortest recent round trip, because a longer request may have waited for a new connection, a
// lost packet or a disk. It needs two samples.
func (r *roundTrips) estimate() (shortest time.Duration, known bool) {
	shortest = r[0].took
	for i, sample := range r {
		if time.Since(sample.at) > sampleLife {
			return shortest, i >= 2
		}
		shortest = min(shortest, sample.took)
	}
	return shortest, true
}

// measured records the duration of a request, and returns the estimate of the server's round trip, or zero.
func (c *contacts) measured(id raft.ServerID, took time.Duration) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := &c.of(id).roundTrips
	r.add(took)
	if estimate, known := r.estimate(); known {
		return estimate
	}
	return 0
}

// quorumRoundTrip returns the round-trip time within which enough voters respond to form a quorum. If too few voters
// have been measured, it returns the longest measured time, or zero if there is none.
func (c *contacts) quorumRoundTrip(servers []raft.Server, self raft.ServerID) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	voters, trips := 0, []time.Duration{0} // the initial 0 is this node's round trip to itself
	for _, s := range servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		if p := c.peers[s.ID]; p != nil && s.ID != self {
			if estimate, known := p.roundTrips.estimate(); known {
				trips = append(trips, estimate)
			}
		}
	}
	slices.Sort(trips)
	return trips[min(voters/2, len(trips)-1)]
}
