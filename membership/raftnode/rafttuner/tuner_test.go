package rafttuner

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

const ms = model.Duration(1e6)

func TestTimingsRiseQuicklyAndFallSlowly(t *testing.T) {
	type phase struct {
		looks int
		m     measurement
	}
	lan, far := measurement{roundTrip: ms}, measurement{roundTrip: 250 * ms}
	wavering := func(low, high model.Duration) (phases []phase) {
		for range 5 {
			phases = append(phases, phase{10, measurement{roundTrip: high}}, phase{1000, measurement{roundTrip: low}})
		}
		return phases
	}
	for _, tc := range []struct {
		name   string
		phases []phase
		want   []string // the look, and the heartbeat and election timeouts
	}{
		{"a LAN", []phase{{1000, lan}}, nil},
		{"short spikes", []phase{{4, far}, {1, lan}, {4, far}}, nil},
		{"regions", []phase{{1000, far}}, []string{"5: 1.2s 1.2s"}},
		{"back to a LAN", []phase{{5, far}, {1000, lan}}, []string{"5: 1.2s 1.2s", "125: 300ms 300ms"}},
		{"a far voter is lost", []phase{{5, far}, {1000, measurement{roundTrip: ms, incomplete: true}}}, []string{"5: 1.2s 1.2s"}},
		{"the peak counts", []phase{{5, far}, {1, measurement{roundTrip: 100 * ms}}, {119, lan}}, []string{"5: 1.2s 1.2s", "125: 700ms 700ms"}},
		{"near the limit of a LAN", wavering(15*ms, 21*ms), []string{"5: 500ms 500ms"}},
		{"near a step", wavering(220*ms, 270*ms), []string{"5: 1.3s 1.3s"}},
		{"a slow disk", []phase{{5, measurement{logWrite: 500 * ms}}, {1000, lan}}, []string{"5: 1s 3.3s", "125: 300ms 300ms"}},
		{"absurd reports", []phase{{1000, measurement{roundTrip: 1 << 62, logWrite: 1 << 62}}}, []string{"5: 2s 10s"}},
	} {
		var p timingPolicy
		var got []string
		current, look := model.RaftTimingsFor(0, 0), 0
		for _, phase := range tc.phases {
			for range phase.looks {
				look++
				if next, change := p.decide(current, phase.m); change {
					current = next.RaftTimings
					got = append(got, fmt.Sprintf("%d: %s %s", look, next.Heartbeat, next.Election))
				}
			}
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", tc.name, diff)
		}
	}
}

func TestOnlyVotersAreMeasured(t *testing.T) {
	got := measure(map[string]bool{"a": true, "b": true, "silent": true}, map[string]model.NodeLoad{
		"a": {VoterRoundTrip: 5, LogWrite: 1}, "b": {VoterRoundTrip: 3, LogWrite: 2}, "worker": {VoterRoundTrip: 9, LogWrite: 9},
	})
	if want := (measurement{roundTrip: 5, logWrite: 2, incomplete: true}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestPeriodsOfASlowDisk(t *testing.T) {
	p, now := diskPolicy{}, model.Time(0)
	var recorded []model.SlowDisk
	look := func(times int, write model.Duration) {
		for range times {
			now++
			for _, d := range p.decide(recorded, map[string]bool{"a": true}, map[string]model.NodeLoad{"a": {LogWrite: write}}, now) {
				if d.Until != 0 {
					recorded = recorded[:len(recorded)-1]
				}
				recorded = append(recorded, d)
			}
		}
	}
	look(2, 500*ms)
	look(1, ms)
	look(7, 500*ms)
	look(90, 200*ms) // better, but near the threshold
	look(50, ms)
	want := []model.SlowDisk{{Node: "a", Voter: true, LogWrite: 500 * ms, From: 6, Until: 110}}
	if diff := cmp.Diff(want, recorded); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
