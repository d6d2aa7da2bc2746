package clockfile

import (
	"bytes"
	"log/slog"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

// TestAFarNodeKeepsItsTimeOverARestart: a node heard one quick answer, and slow ones
// since, while cluster time moved against its clocks. A restart of its agent must not
// take it back to what it had after the quick one.
func TestAFarNodeKeepsItsTimeOverARestart(t *testing.T) {
	wall, mono, ahead := int64(1_700_000_000e9), int64(1e12), int64(0) // ahead: the leader's time
	dir := t.TempDir()
	start := func() *Keeper {
		clock := clustertime.NewClock(func() time.Time { return time.Unix(0, wall) }, func() int64 { return mono })
		k := NewKeeper(clock, dir, slog.New(slog.DiscardHandler))
		k.Restore()
		return k
	}
	pass := func(d time.Duration) { wall, mono = wall+int64(d), mono+int64(d) }
	beats := func(a *Keeper, n int, rtt time.Duration) {
		for range n {
			pass(500*time.Millisecond - rtt)
			leader, sent := model.Time(wall+ahead), mono
			pass(rtt)
			a.clock.Sample(leader, sent, mono)
			a.Save()
		}
	}
	a := start()
	beats(a, 1, 90*time.Millisecond)
	for range 100 {
		beats(a, 16, 150*time.Millisecond)
		ahead -= int64(4 * time.Millisecond)
	}
	pass(time.Minute)
	beats(a, 1, 150*time.Millisecond)
	b := start()
	if before, after := a.clock.Now(), b.clock.Now(); before != after {
		t.Errorf("before the restart it is %s, after it %s", before, after)
	}
	beats(b, 60, 150*time.Millisecond)
	if early := time.Duration(b.clock.Now() - model.Time(wall+ahead)); early > 50*time.Millisecond {
		t.Errorf("it is %s ahead of the leader", early)
	}
}

// While an agent is stopped, the leader's time can move against the monotonic clock by 0.5 ms a second.
func TestAnOldFileDoesNotOutweighASlowSample(t *testing.T) {
	wall, mono, dir := int64(1_700_000_000e9), int64(1e12), t.TempDir()
	start := func() *Keeper {
		clock := clustertime.NewClock(func() time.Time { return time.Unix(0, wall) }, func() int64 { return mono })
		k := NewKeeper(clock, dir, slog.New(slog.DiscardHandler))
		k.Restore()
		return k
	}
	first := start()
	first.clock.Sample(model.Time(wall), mono, mono) // only a sampled clock is saved
	first.Save()
	wall, mono = wall+int64(10*time.Minute), mono+int64(10*time.Minute)
	leader := model.Time(wall - int64(300*time.Millisecond))
	clock := start().clock
	clock.Sample(leader, mono-int64(400*time.Millisecond), mono)
	if ahead := clock.Now().Sub(leader); ahead > 50*time.Millisecond {
		t.Errorf("the clock is %s ahead of the leader", ahead)
	}
}

func TestTheFileIsWrittenRarelyAndStaysAccurate(t *testing.T) {
	const minutes, interval = 10, 500 * time.Millisecond
	for name, tt := range map[string]struct {
		delay, jitter time.Duration // of each direction
		drift         time.Duration // of the leader's time in each interval
		maxPerMinute  int
	}{
		"a busy node":           {jitter: 6 * time.Millisecond, maxPerMinute: 2},
		"a distant node":        {delay: 70 * time.Millisecond, jitter: 4 * time.Millisecond, maxPerMinute: 2},
		"a leader that hurries": {drift: 250 * time.Microsecond, maxPerMinute: 4},
		"a leader that slows":   {drift: -250 * time.Microsecond, maxPerMinute: 4},
	} {
		t.Run(name, func(t *testing.T) {
			mono, offset, dir := int64(1e12), int64(1_700_000_000e9), t.TempDir()
			start := func() *Keeper {
				k := NewKeeper(clustertime.NewClock(time.Now, func() int64 { return mono }), dir, slog.New(slog.DiscardHandler))
				k.Restore()
				return k
			}
			random := rand.New(rand.NewPCG(1, 2))
			travel := func() { mono += int64(tt.delay) + random.Int64N(int64(tt.jitter)+1) }
			k, writes := start(), 0
			var previous []byte
			for range minutes * time.Minute / interval {
				sent := mono
				travel()
				leader := model.Time(mono + offset)
				travel()
				k.clock.Sample(leader, sent, mono)
				k.Save()
				data, err := os.ReadFile(k.path)
				if err != nil {
					t.Fatal(err)
				}
				if !bytes.Equal(data, previous) {
					writes++
				}
				restored := start().clock
				if early, short := restored.Now().Sub(k.clock.Now()), k.clock.Latest().Sub(restored.Latest()); max(early, short) > 10*time.Millisecond {
					t.Fatalf("a restored clock is %s ahead, and underestimates the latest time by %s", early, short)
				}
				previous, mono, offset = data, sent+int64(interval), offset+int64(tt.drift)
			}
			if writes > minutes*tt.maxPerMinute {
				t.Errorf("the file was written %d times in %d minutes", writes, minutes)
			}
		})
	}
}
