package transport

import "time"

// crowdFor is how long callers that were there together are expected to come back.
const crowdFor = 50 * time.Millisecond

// Crowd remembers how many callers have lately waited at one time. A caller that sends request after request is
// back soon after its answer. So a batch that waits for that many is as large as it can get, and one that has them
// need wait no longer. The zero value is usable; it is not safe for concurrent use.
type Crowd struct {
	size int
	at   time.Time
}

// Note takes how many callers are waiting now.
func (c *Crowd) Note(waiting int) {
	if waiting >= c.Size() {
		c.size, c.at = waiting, time.Now()
	}
}

// Size returns how many callers to expect.
func (c *Crowd) Size() int {
	if time.Since(c.at) > crowdFor {
		return 0
	}
	return c.size
}
