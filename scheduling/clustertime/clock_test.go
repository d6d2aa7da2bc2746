package clustertime

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

// machine is a computer's two clocks.
type machine struct{ wall, mono int64 }

func (m *machine) clock() *Clock {
	return NewClock(func() time.Time { return time.Unix(0, m.wall) }, func() int64 { return m.mono })
}

func (m *machine) pass(d time.Duration) {
	m.wall += int64(d)
	m.mono += int64(d)
}

const someday = int64(1_700_000_000e9)

func TestClockIgnoresStepsOfTheWallClock(t *testing.T) {
	for _, leading := range []bool{false, true} {
		m := &machine{someday, 1}
		c := m.clock()
		if leading {
			c.Lead()
		}
		m.wall += int64(time.Hour)
		m.pass(time.Second)
		got := int64(c.Now()) - someday - int64(time.Second)
		want := map[bool]int64{false: 0, true: int64(500 * time.Microsecond)}[leading]
		if got != want {
			t.Errorf("leading %v: moved by %v, want %v", leading, time.Duration(got), time.Duration(want))
		}
	}
}

func TestALeadingClockSlewsToItsWallClockAndStays(t *testing.T) {
	for _, off := range []time.Duration{3 * time.Millisecond, -3 * time.Millisecond} {
		m := &machine{someday, 1}
		c := m.clock()
		c.Lead()
		m.wall += int64(off)
		for i := range 10 {
			m.pass(time.Second)
			c.Now()
			left := time.Duration(m.wall - int64(c.Now()))
			want := max(off.Abs()-time.Duration(i+1)*500*time.Microsecond, 0)
			if left.Abs() != want {
				t.Errorf("after %d s %v are left, want %v", i+1, left, want)
			}
		}
	}
}

// A new leader carries on from where the old one was, however wrong its own
// wall clock is.
func TestClockCarriesOnOverLeaders(t *testing.T) {
	a, b := &machine{someday, 1}, &machine{someday + int64(time.Minute), 7}
	old, successor := a.clock(), b.clock()
	old.Lead()
	pass := func(d time.Duration) { a.pass(d); b.pass(d) }
	pass(time.Second)
	successor.Sample(old.Now(), b.mono, b.mono)
	pass(10 * time.Second)
	last := old.Now()
	old.Follow()
	successor.Lead()
	if got := successor.Now().Sub(last); got != 0 {
		t.Errorf("time jumped by %v", got)
	}
	pass(100 * time.Second)
	if got := successor.Now().Sub(last) - 100*time.Second; got != 50*time.Millisecond {
		t.Errorf("slewed by %v in 100 s", got)
	}
	if got := successor.WallOffset(); got != time.Minute-50*time.Millisecond {
		t.Errorf("offset %v", got)
	}
}

func TestSample(t *testing.T) {
	const far = model.Time(someday + 3600e9)
	type sample struct{ sent, received time.Duration }
	for _, tt := range []struct {
		name    string
		leading bool
		before  []sample
		sample
		taken bool
	}{
		{name: "half the round trip", sample: sample{0, 40 * time.Millisecond}, taken: true},
		{name: "the first, however slow, but never ahead of the leader", sample: sample{0, 4 * time.Second}, taken: true},
		{name: "a slow one after a quick one", before: []sample{{0, 0}}, sample: sample{1, 101*time.Millisecond + 1}},
		{name: "a slow one after a long silence", before: []sample{{0, 0}}, sample: sample{time.Hour, time.Hour + 3*time.Second}, taken: true},
		{name: "received before it was sent", sample: sample{time.Second, 0}},
		{name: "by a leader", leading: true, sample: sample{0, 0}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			m := &machine{someday, 1}
			c := m.clock()
			if tt.leading {
				c.Lead()
			}
			for _, s := range tt.before {
				c.Sample(model.Time(someday), 1+int64(s.sent), 1+int64(s.received))
			}
			m.pass(tt.received)
			c.Sample(far, 1+int64(tt.sent), 1+int64(tt.received))
			want := model.Time(m.wall)
			if tt.taken {
				want = far + model.Time(min(tt.received-tt.sent, 100*time.Millisecond))/2
			}
			if got := c.Now(); got != want {
				t.Errorf("%s, want %s", got, want)
			}
		})
	}
}

func TestALeadingClockNeverGoesBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &machine{someday, 1}
		c := m.clock()
		c.Lead()
		last := c.Now()
		for range rapid.IntRange(1, 50).Draw(t, "looks") {
			m.wall += rapid.Int64Range(-1e15, 1e15).Draw(t, "step of the wall clock")
			elapsed := rapid.Int64Range(0, 1e12).Draw(t, "elapsed")
			m.mono += elapsed
			now := c.Now()
			if d := int64(now - last); d < 0 || d < elapsed-elapsed/2000-1 || d > elapsed+elapsed/2000+1 {
				t.Fatalf("%d ns passed and the clock moved by %d", elapsed, d)
			}
			last = now
		}
	})
}

// TestClockRestored: the clock of an agent that comes back goes on where the one
// before it was, also if it leads at once, and whatever the wall clock says.
func TestClockRestored(t *testing.T) {
	before := NewClock(func() time.Time { return time.Unix(1000, 0) }, func() int64 { return 500 })
	after := NewClock(func() time.Time { return time.Unix(9000, 0) }, func() int64 { return 1500 })
	restoreFrom(after, before)
	after.Lead()
	if got, want := after.Now(), model.At(time.Unix(1000, 1000)); got != want {
		t.Errorf("it is %s, want %s", got, want)
	}
}

// TestALeaderThatWasKeepsItsTime: a node that led knows cluster time. A slow answer
// of the next leader must not set it back by the way that the answer took.
func TestALeaderThatWasKeepsItsTime(t *testing.T) {
	m := &machine{someday, 1}
	c := m.clock()
	c.Lead()
	m.pass(time.Hour) // so that the sample from the start of its leadership is too old to count
	c.Follow()
	asked, sent := c.Now(), m.mono
	m.pass(920 * time.Millisecond)
	c.Sample(asked, sent, m.mono)
	if late := model.Time(m.wall).Sub(c.Now()); late != 0 {
		t.Errorf("the clock is %s late", late)
	}
}

// TestLatest: a clock that only slow answers have set says how late it may be,
// until it hears a quick one.
func TestLatest(t *testing.T) {
	m := &machine{someday, 1}
	c := m.clock()
	expect := func(when string, doubt time.Duration) {
		t.Helper()
		if got := c.Latest().Sub(c.Now()); got != doubt {
			t.Errorf("%s: it may be %s later, want %s", when, got, doubt)
		}
		if _, kept := c.Offset(); kept != int64(doubt) {
			t.Errorf("%s: it is kept with a doubt of %d ns", when, kept)
		}
	}
	expect("by the wall clock", 0)
	m.pass(time.Second)
	c.Sample(model.Time(someday), 1, m.mono)
	expect("after a slow answer", 900*time.Millisecond)
	if late := model.Time(m.wall) - c.Latest(); late > model.Time(50*time.Millisecond) {
		t.Errorf("the latest it can be is %d ns before it", late)
	}
	m.pass(150 * time.Millisecond)
	c.Sample(model.Time(m.wall-int64(150*time.Millisecond)), m.mono-int64(150*time.Millisecond), m.mono)
	expect("after a better answer", 50*time.Millisecond)
	again := m.clock()
	restoreFrom(again, c)
	c = again
	expect("after a restart", 50*time.Millisecond)
	c.Lead()
	expect("while it leads", 50*time.Millisecond)
	c.Follow()
	expect("after it has led", 50*time.Millisecond)
	c.Lead()
	m.pass(1000 * time.Second)
	expect("after it has led for long", 0)
	c.Follow()
	m.pass(400 * time.Second)
	c.Sample(model.Time(m.wall), m.mono-int64(500*time.Millisecond), m.mono)
	expect("after a slow answer that follows a long silence", 400*time.Millisecond)
	c.Sample(model.Time(m.wall), m.mono, m.mono)
	expect("after a quick answer", 0)
}

// A leader that has rebooted starts from its wall clock, which can be behind the time of the other nodes.
func TestASlowSampleCorrectsAClockThatIsAhead(t *testing.T) {
	m := &machine{someday, 1}
	c := m.clock()
	c.Sample(model.Time(m.wall), m.mono, m.mono)
	leader, sent := model.Time(m.wall).Add(-model.Duration(time.Second)), m.mono
	m.pass(300 * time.Millisecond)
	c.Sample(leader, sent, m.mono)
	if ahead := c.Now().Sub(leader); ahead != 50*time.Millisecond {
		t.Errorf("the clock is %s ahead of the leader's response, want 50ms", ahead)
	}
}

// exchange lets a follower take one sample. The request and the response take the given times.
func (m *machine) exchange(follower, leader *Clock, request, response time.Duration) {
	sent := m.mono
	m.pass(request)
	answer := leader.Now()
	_, doubt := leader.Offset()
	m.pass(response)
	follower.NoteLeaderDoubt(doubt)
	follower.SampleAfter(0, leader.Source(), answer, sent, m.mono)
}

// On an overloaded cluster, cluster time once moved ahead of every wall clock, and jobs started early.
func TestDelaysDoNotAddUpOverElections(t *testing.T) {
	for name, delays := range map[string][2]time.Duration{
		"slow requests":  {90 * time.Millisecond, 0},
		"slow responses": {0, 90 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{someday, 1}
			leader, follower := m.clock(), m.clock()
			leader.Lead()
			for range 20 {
				m.exchange(follower, leader, time.Millisecond, time.Millisecond)
				m.pass(time.Second)
				m.exchange(follower, leader, delays[0], delays[1])
				leader.Follow()
				follower.Lead()
				leader, follower = follower, leader
			}
			if offset, doubt := leader.WallOffset(), leader.Latest().Sub(leader.Now()); offset != 0 || doubt != 0 {
				t.Errorf("after 20 elections, cluster time is off by %s, with a doubt of %s", offset, doubt)
			}
		})
	}
}

func TestWhenASlowerSampleReplacesAQuickOne(t *testing.T) {
	const slower = 80 * time.Millisecond
	for name, tt := range map[string]struct {
		first, second int64         // sources
		age           time.Duration // of the quick sample
		delay         time.Duration // of the slower response, according to the clock
		taken         bool
	}{
		"the same source":     {first: 1, second: 1, age: 7 * time.Second},
		"another source":      {first: 1, second: 2, age: time.Second, taken: true},
		"an unknown source":   {age: time.Second, taken: true},
		"an old sample":       {first: 1, second: 1, age: 8 * time.Second, taken: true},
		"the clock is behind": {first: 1, second: 1, age: time.Second, delay: -1, taken: true},
		"the clock is ahead":  {first: 1, second: 1, age: time.Second, delay: slower + 1, taken: true},
	} {
		m := &machine{someday, 1}
		c := m.clock()
		c.SampleAfter(0, tt.first, model.Time(m.wall), m.mono, m.mono)
		m.pass(tt.age)
		c.SampleAfter(0, tt.second, model.Time(m.wall-int64(tt.delay)), m.mono-int64(slower), m.mono)
		if taken := c.Now() != model.Time(m.wall); taken != tt.taken {
			t.Errorf("%s: taken is %v", name, taken)
		}
	}
}

// Rules 16 and 17 depend on both bounds.
func TestSamplesKeepTheClockWithinTheSkew(t *testing.T) {
	const skew = time.Duration(maxSampleRTT / 2)
	rapid.Check(t, func(t *rapid.T) {
		duration := func(label string, limit time.Duration) time.Duration {
			return time.Duration(rapid.Int64Range(0, int64(limit)).Draw(t, label))
		}
		m := &machine{someday + int64(duration("offset", 400*time.Millisecond)-200*time.Millisecond), 1}
		follower := m.clock()
		m.wall = someday
		leader := m.clock()
		leader.Lead()
		for range rapid.IntRange(1, 20).Draw(t, "samples") {
			m.pass(duration("pause", 100*time.Second))
			m.exchange(follower, leader, duration("request", 150*time.Millisecond), duration("response", 150*time.Millisecond))
			if ahead, late := follower.Now().Sub(leader.Now()), leader.Now().Sub(follower.Latest()); ahead > skew || late > skew {
				t.Fatalf("the clock is %s ahead, and its latest time is %s behind", ahead, late)
			}
		}
	})
}

// Nodes may still have the time of the leader before the last one.
func TestDoubtPassesFromLeaderToLeader(t *testing.T) {
	for reported, want := range map[time.Duration]time.Duration{200 * time.Millisecond: 200 * time.Millisecond, time.Hour: time.Second} {
		m := &machine{someday, 1}
		c := m.clock()
		c.Sample(model.Time(m.wall), m.mono, m.mono)
		c.NoteLeaderDoubt(int64(reported))
		if doubt := c.Latest().Sub(c.Now()); doubt != 0 {
			t.Errorf("a follower has a doubt of %s", doubt)
		}
		restarted := m.clock()
		restoreFrom(restarted, c)
		for _, next := range []*Clock{c, restarted} {
			next.Lead()
			next.NoteLeaderDoubt(int64(reported)) // from the response to its own heartbeat
			if _, passed := next.Offset(); next.Latest().Sub(next.Now()) != want || passed != int64(want) {
				t.Errorf("the next leader has a doubt of %s and reports %d ns, want %s", next.Latest().Sub(next.Now()), passed, want)
			}
		}
	}
}

func TestAPauseBetweenTwoReadingsIsNoOffset(t *testing.T) {
	m, pause := &machine{someday, 1}, time.Duration(0)
	c := NewClock(func() time.Time {
		now := time.Unix(0, m.wall)
		m.pass(pause)
		pause = 0
		return now
	}, func() int64 { return m.mono })
	pause = time.Minute
	if offset := c.WallOffset(); offset != 0 {
		t.Errorf("the offset is %s", offset)
	}
	if got := c.TimeAt(1); got != model.Time(someday) {
		t.Errorf("the clock began at %s, want %s", got, model.Time(someday))
	}
}

// TestCorrectedClock leans towards the wall clock as it is, and keeps the correction apart
// from what other nodes and the next agent are told.
func TestCorrectedClock(t *testing.T) {
	m := &machine{someday, 1}
	c := m.clock()
	correction := model.Duration(0)
	c.CorrectBy(func() model.Duration { return correction })
	c.Lead()
	correction = model.Duration(time.Hour)
	m.wall += int64(time.Hour)
	for range 10 {
		m.pass(time.Second)
		c.Now()
	}
	if int64(c.Now()) != m.wall || c.WallOffset() != 0 || c.Uncorrected().WallOffset() != time.Hour {
		t.Errorf("off by %s, without the correction by %s", c.WallOffset(), c.Uncorrected().WallOffset())
	}
	fresh := m.clock() // of a machine that was restarted, and leads before it hears anybody
	fresh.CorrectBy(func() model.Duration { return correction })
	fresh.Lead()
	fresh.Lead() // the agent and its Leader both call it
	if int64(fresh.Now()) != m.wall {
		t.Errorf("after a restart it is off by %s", fresh.WallOffset())
	}
}

// TestClockOfAFounder: it begins with the wall clock of that moment, and what that is behind; but
// not once it has heard a leader.
func TestClockOfAFounder(t *testing.T) {
	for _, heard := range []bool{false, true} {
		m := &machine{someday, 1}
		c := m.clock()
		m.pass(time.Second)
		if heard {
			c.Sample(model.Time(m.wall), m.mono, m.mono)
		}
		m.wall += int64(time.Minute) // it is being synchronised
		c.Begin(model.Duration(time.Hour))
		c.Lead()
		want := map[bool]time.Duration{false: time.Hour, true: -time.Minute}[heard]
		if ahead := -c.WallOffset(); ahead != want {
			t.Errorf("heard %v: it is %s ahead of the wall clock, want %s", heard, ahead, want)
		}
	}
}

// restoreFrom gives c the time that an earlier clock has now.
func restoreFrom(c, earlier *Clock) {
	offset, doubt := earlier.Offset()
	c.Restore(offset, doubt, c.Mono())
}
