package clustertime

import (
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// slewRate bounds how fast a leader's time approaches its wall clock: half a
// millisecond a second moves no fire by more than people can notice.
const slewRate = 0.0005

// maxSampleRTT: a sample that took longer says too little about the leader's
// clock to replace one that was quick.
const maxSampleRTT = int64(100 * time.Millisecond)

// sampleAging is the share of the last sample's age by which a slower one may
// exceed that: monotonic clocks drift by less, and a leader that is far away for
// good must still be followed.
const sampleAging = 1000

// precisionAging makes a kept sample's round trip count as longer, by 1/precisionAging of the sample's age. This is ten
// times as fast as sampleAging, so that the sample is replaced soon even while NTP corrects a monotonic clock quickly.
const precisionAging = 100

// settled is for how long a leader's clock must have been the cluster's for its doubt
// to end: every node that has a lease by then has taken a sample of it, since answers
// take a second at most.
const settled = int64(1000 * time.Second)

// maxLeaderDoubt bounds the doubt that one leader passes on to the next. Sample keeps a node from being ahead of its leader
// by much more than a round trip, so the bound holds for round trips of up to a second.
const maxLeaderDoubt = int64(time.Second)

// If the monotonic clock advances by more than readingGap while the wall clock is read, the process was interrupted, and
// both are read again, up to readingTries times in all.
const (
	readingGap   = int64(10 * time.Millisecond)
	readingTries = 3
)

// Clock is cluster time (rule 0): the leader's time at this node's last sample,
// plus what the monotonic clock has counted since, plus the correction that the log
// holds. A step of this machine's wall
// clock does not move it. Before the first sample it is the wall clock. All
// methods may be called concurrently.
type Clock struct {
	wall func() time.Time
	mono func() int64
	// correction is read from the log; everything below leaves it out.
	correction func() model.Duration

	mu      sync.Mutex
	base    int64 // cluster time at mono at
	at      int64
	sampled int64 // mono of the last sample; 0: none yet
	doubt   int64 // how much later than this clock says it may be
	led     int64 // mono since when it leads
	leading bool
	// leaderDoubt is the doubt that the leader last reported. Latest includes it once this clock leads or is restored.
	leaderDoubt int64
	// source and rtt are the Source and the round trip of the last sample. source is 0 if it is unknown.
	source, rtt int64
	// restarts is the value of model.Settings.ClockRestarts to which this clock's time belongs.
	restarts uint32
	// wallOff is true while WarnOfWallOffset has warned, and the wall clock has not recovered.
	wallOff atomic.Bool
}

// NewClock returns a clock over a wall clock and a monotonic one (nanoseconds).
func NewClock(wall func() time.Time, mono func() int64) *Clock {
	return &Clock{wall: wall, mono: mono, correction: func() model.Duration { return 0 }, base: wall().UnixNano(), at: mono()}
}

// CorrectBy has the clock add what the log says. It must be called before all others.
func (c *Clock) CorrectBy(correction func() model.Duration) { c.correction = correction }

// Now returns cluster time.
func (c *Clock) Now() model.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return model.Time(c.advance(c.mono())).Add(c.correction())
}

// Latest returns the latest that cluster time can be, to within the error that is
// tolerated: deadlines are kept by it, and what another node has surely not started
// is told by it. It differs from Now on a node that has heard only answers that were
// long on their way.
func (c *Clock) Latest() model.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return model.Time(c.advance(c.mono()) + c.doubt).Add(c.correction())
}

// TimeAt returns the cluster time of a reading of Mono.
func (c *Clock) TimeAt(mono int64) model.Time {
	offset, _ := c.Offset()
	return model.Time(mono + offset).Add(c.correction())
}

// Wall returns this machine's wall clock, which is the time that its jobs see.
func (c *Clock) Wall() model.Time { return model.At(c.wall()) }

// Mono returns the monotonic clock, in nanoseconds from an arbitrary start.
func (c *Clock) Mono() int64 { return c.mono() }

// advance moves base to the given mono instant and returns it.
func (c *Clock) advance(now int64) int64 {
	elapsed := now - c.at
	c.base += elapsed
	c.at = now
	if c.leading {
		limit := int64(float64(elapsed) * slewRate)
		c.base += min(max(c.wall().UnixNano()-int64(c.correction())-c.base, -limit), limit)
		if now-c.led >= settled {
			c.doubt = 0
		}
	}
	return c.base
}

// Sample sets the clock from the leader's uncorrected time in the response to a heartbeat. sent and received are readings
// of the monotonic clock. A leading clock ignores samples. The response is assumed to have taken half of the round trip,
// but at most half of maxSampleRTT, so that the clock is late rather than early after a slow response.
// A slow sample does not replace a recent quick one, unless it proves that this clock is ahead of the leader.
func (c *Clock) Sample(leader model.Time, sent, received int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sample(0, leader, sent, received)
}

// SampleAfter is like Sample, but also takes the leader's Restarts and Source. It ignores a sample that is less precise
// than the previous one from the same source, unless the two contradict each other. A busy leader delays requests more
// than responses, and a new leader continues from its last sample, so such errors would add up over elections.
func (c *Clock) SampleAfter(restarts uint32, source int64, leader model.Time, sent, received int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.setRestarts(restarts)
	c.sample(source, leader, sent, received)
}

// Restarts returns how often cluster time had been restarted from wall clocks when this clock got its time. Times with
// different counts are unrelated.
func (c *Clock) Restarts() uint32 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.restarts
}

// SetRestarts changes the result of Restarts. If the count differs, the clock no longer counts as sampled. It does
// nothing while the clock leads.
func (c *Clock) SetRestarts(restarts uint32) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.setRestarts(restarts)
}

func (c *Clock) setRestarts(restarts uint32) {
	if !c.leading && restarts != c.restarts {
		c.restarts, c.sampled, c.source = restarts, 0, 0
	}
}

func (c *Clock) sample(source int64, leader model.Time, sent, received int64) {
	rtt := received - sent
	slow := c.sampled != 0 && rtt > maxSampleRTT+c.doubt+(received-c.sampled)/sampleAging
	delay := c.base + (received - c.at) - int64(leader) // of the response, according to this clock
	ahead := delay > rtt+maxSampleRTT/2
	if c.leading || rtt < 0 || slow && !ahead {
		return
	}
	lessPrecise := source != 0 && source == c.source && rtt > c.rtt+(received-c.sampled)/precisionAging
	if lessPrecise && delay >= 0 && delay <= rtt {
		return
	}
	c.source, c.rtt = source, rtt
	c.base, c.at, c.sampled = int64(leader)+min(rtt, maxSampleRTT)/2, received, received
	c.doubt = max(rtt-maxSampleRTT, 0)
}

// Source identifies the period during which this clock has been leading. It is 0 if the clock does not lead.
func (c *Clock) Source() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.leading {
		return 0
	}
	return c.led
}

// NoteLeaderDoubt records by how much other nodes may be ahead of the leader, which is the doubt that Offset returns there.
// If this clock leads next, it adds that to its own doubt.
func (c *Clock) NoteLeaderDoubt(doubt int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.leading {
		c.leaderDoubt = min(max(doubt, 0), maxLeaderDoubt)
	}
}

// Offset returns uncorrected cluster time less the monotonic clock, by which another process
// on this machine, up to its restart, can tell cluster time, and by how much later
// than that it may be.
func (c *Clock) Offset() (offset, doubt int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.mono()
	offset = c.advance(now) - now
	return offset, c.doubt + c.leaderDoubt
}

// Restore takes the offset and doubt that an earlier process on this machine had. It counts
// as a sample: an agent that comes back and leads at once carries on the time of
// the leader before it, whatever its wall clock says.
// saved is the reading of Mono at which the values were saved. Older values can be replaced by slower samples.
func (c *Clock) Restore(offset, doubt, saved int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at = c.mono()
	c.base, c.sampled, c.doubt = c.at+offset, max(min(saved, c.at), 1), max(doubt, 0)
}

// Sampled reports whether this clock has had cluster time since its machine booted, and since cluster time was last
// restarted.
func (c *Clock) Sampled() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leading || c.sampled != 0
}

// Begin sets cluster time to the current reading of this machine's wall clock plus ahead. This counts as a sample. It
// does nothing if the clock already has one.
func (c *Clock) Begin(ahead model.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.begin(ahead)
}

func (c *Clock) begin(ahead model.Duration) {
	if c.leading || c.sampled != 0 {
		return
	}
	c.base = c.wall().UnixNano() + int64(ahead-c.correction()) // first, so that a delay here makes the clock late rather than early
	c.at = c.mono()
	c.sampled, c.doubt = c.at, 0
}

// Lead makes this clock the cluster's: it carries on from where it is, and in the
// same doubt, since others may still go by what they had of the leader before.
// It does nothing if the clock is already leading.
func (c *Clock) Lead() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.leading {
		return
	}
	c.begin(0)
	now := c.mono()
	c.advance(now)
	c.leading, c.led, c.source = true, now, 0
	c.doubt, c.leaderDoubt = c.doubt+c.leaderDoubt, 0
}

// Follow ends Lead. What was the cluster's time until now counts as a sample: a
// slow answer of the next leader says less.
func (c *Clock) Follow() {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.mono()
	c.advance(now)
	if c.leading {
		c.leading, c.sampled = false, now
	}
}

// WallOffset returns how far this machine's wall clock is from cluster time.
func (c *Clock) WallOffset() time.Duration {
	return c.Uncorrected().WallOffset() - time.Duration(c.correction())
}

// WallTolerance is how far a wall clock may be from cluster time before rota warns about it.
const WallTolerance = 100 * time.Millisecond

// WarnOfWallOffset logs when this machine's wall clock starts or stops differing from cluster time. Call it only once the
// node's state shows the correction of the clock.
func (c *Clock) WarnOfWallOffset(logger *slog.Logger) {
	offset := c.WallOffset()
	off := offset.Abs() > WallTolerance
	if c.wallOff.Swap(off) == off {
		return
	}
	if off {
		logger.Warn("this machine's wall clock is not cluster time; jobs still follow cluster time; check the machine's time synchronization", "offset", offset)
	} else {
		logger.Info("this machine's wall clock agrees with cluster time again", "offset", offset)
	}
}

// Uncorrected is a Clock without the correction of the log: what nodes tell each other, and
// what goes with a view of the log, which has a correction of its own. A view and the clock
// may lie on two sides of a change.
type Uncorrected struct{ *Clock }

// Uncorrected returns the same clock without its correction.
func (c *Clock) Uncorrected() Uncorrected { return Uncorrected{c} }

// Now returns cluster time less its correction.
func (u Uncorrected) Now() model.Time {
	u.mu.Lock()
	defer u.mu.Unlock()
	return model.Time(u.advance(u.mono()))
}

// Latest returns the latest that Now can be.
func (u Uncorrected) Latest() model.Time {
	u.mu.Lock()
	defer u.mu.Unlock()
	return model.Time(u.advance(u.mono()) + u.doubt)
}

// WallOffset returns how far this machine's wall clock is from Now.
func (u Uncorrected) WallOffset() time.Duration {
	u.mu.Lock()
	defer u.mu.Unlock()
	for try := 1; ; try++ {
		before, wall, after := u.mono(), u.wall(), u.mono()
		if after-before <= readingGap || try == readingTries {
			return time.Duration(wall.UnixNano() - u.advance(after))
		}
	}
}

// NowIn returns cluster time by the correction that a view shows, for what is compared with
// the times in it.
func (c *Clock) NowIn(v *fsm.View) model.Time { return c.Uncorrected().Now().Add(v.Correction()) }
