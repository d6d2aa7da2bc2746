package placement

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestKeepingGrows: what waits in front of all that is new keeps one node, then
// two, then four, and in the end all; what is behind it gets what is left.
func TestKeepingGrows(t *testing.T) {
	for waited, want := range map[time.Duration]int{
		599 * time.Second: 0, 600 * time.Second: 1, 659 * time.Second: 1, 660 * time.Second: 2, 720 * time.Second: 4, 780 * time.Second: 5, 24 * time.Hour: 5,
	} {
		c := farm(10, 10, 10, 10, 10, 3)
		c.now = noon
		for i, n := range c.nodes {
			c.book(n, noon, min(i, 2)) // the first has most room
		}
		old := &Request{Weight: 10, Start: noon, Line: model.PlaceInLine(noon.Add(-model.Duration(waited)), 0)}
		c.book(c.nodes[0], noon, 1)
		if c.Place(old) != nil {
			t.Fatal("there is room")
		}
		c.reserve(old)
		reserved := 0
		for _, n := range c.nodes {
			if n.reserved != nil {
				reserved++
			}
		}
		if reserved != want {
			t.Errorf("after %s %d nodes are reserved, want %d", waited, reserved, want)
		}
		young := &Request{Weight: 1, Start: noon, Line: noon}
		p := c.Place(young)
		if p == nil || c.byID[p.Node].reserved != nil {
			t.Errorf("after %s the younger went to %+v", waited, p)
		}
		older := &Request{Weight: 1, Start: noon, Line: old.Line - 1}
		if want > 0 && c.Place(older) == nil {
			t.Error("what is before it in the line found no room")
		}
	}
}
