package transport

import "time"

// crowdFor is how long a Crowd remembers a peak in the number of waiting callers.
const crowdFor = 50 * time.Millisecond

// Crowd tracks the recent peak number of concurrent callers, which is the best size for a batch. A busy caller sends
// its next request soon after each response, so a batch can expect that many requests and gains nothing by waiting for
// more. The zero value is ready to use. A Crowd is not safe for concurrent use.
type Crowd struct {
	size int
	at   time.Time
}

// Note records the number of callers that are waiting now.
func (c *Crowd) Note(waiting int) {
	if waiting >= c.Size() {
		c.size, c.at = waiting, time.Now()
	}
}

// Size returns the recent peak number of waiting callers, or 0 if that peak is older than crowdFor.
func (c *Crowd) Size() int {
	if time.Since(c.at) > crowdFor {
		return 0
	}
	return c.size
}
