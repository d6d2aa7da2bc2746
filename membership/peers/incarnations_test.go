package peers

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport"
)

// TestCopiesAreToldFromRestarts: a node is in two places only if its first process goes on.
func TestCopiesAreToldFromRestarts(t *testing.T) {
	heard := func(process string) transport.PeerEvent {
		return transport.PeerEvent{Kind: transport.PeerHeard, Process: process, Incarnation: 1}
	}
	for name, tc := range map[string]struct {
		meanwhile func(l *Incarnations) // while the other process asks to be let in
		want      bool
	}{
		"goes on":             {func(l *Incarnations) { l.note("n", heard("first")) }, true},
		"has just ended":      {func(l *Incarnations) { l.note("n", transport.PeerEvent{Kind: transport.PeerClosed}) }, false},
		"is the same":         {func(l *Incarnations) { l.note("n", heard("second")) }, false},
		"says nothing at all": {func(*Incarnations) { <-time.After(aliveFor) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := &Incarnations{pace: 1}
				l.note("n", heard("first"))
				if name == "says nothing at all" {
					tc.meanwhile(l)
				} else {
					time.AfterFunc(restartWait/2, func() { tc.meanwhile(l) })
				}
				if got := l.Elsewhere("n", "second"); got != tc.want {
					t.Errorf("a copy: %t, want %t", got, tc.want)
				}
				if l.Elsewhere("n", "") || l.Elsewhere("other", "x") {
					t.Error("one that names no process, or was never seen, counts as a copy")
				}
				<-time.After(restartWait) // until the news have come
			})
		})
	}
}

// TestDelayedGreetingsAreToldFromOldCopies covers a node that wakes up and reads a caller's newer index before the
// greeting that the same process sent earlier.
func TestDelayedGreetingsAreToldFromOldCopies(t *testing.T) {
	l := NewIncarnations(1)
	l.note("n", transport.PeerEvent{Kind: transport.PeerHeard, Process: "original", Applied: 20})
	if !l.Superseded(transport.Life{Node: "n", Process: "original", Applied: 10}) {
		t.Error("a delayed greeting counts as that of an older copy")
	}
	l.note("n", transport.PeerEvent{Kind: transport.PeerHeard, Process: "copy", Applied: 10})
	for _, life := range []transport.Life{{Node: "n", Process: "copy", Applied: 10}, {Node: "n", Process: "original", Applied: 20}, {Node: "n"}} {
		if l.Superseded(life) {
			t.Errorf("%+v counts as delayed", life)
		}
	}
}
