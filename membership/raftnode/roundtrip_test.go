package raftnode

import (
	"testing"
	"testing/synctest"
	"time"
)

// A node that was cut off has several requests for votes in flight, which all return after the network has healed.
func TestRequestsThatWaitedForOneOutageGiveNoRoundTrip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newContacts()
		for range 3 {
			time.Sleep(300 * time.Millisecond)
			if got := c.measured("peer", time.Second); got != 0 {
				t.Fatalf("overlapping requests give the round trip %s", got)
			}
		}
		time.Sleep(2 * time.Second)
		if got := c.measured("peer", time.Second); got != time.Second {
			t.Errorf("two separate requests give the round trip %s, want 1s", got)
		}
	})
}
