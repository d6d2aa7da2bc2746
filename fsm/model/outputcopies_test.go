package model

import "testing"

func TestDrainAwaitsAReportForItsOwnStatus(t *testing.T) {
	n := &Node{Status: NodeDraining, Format: Format}
	for reported, want := range map[NodeStatus]bool{NodeMaintenance: true, NodeDraining: false} {
		if got := n.AwaitsCopies(&NodeLoad{Copies: &OutputCopies{Finished: true, NodeStatus: reported}}); got != want {
			t.Errorf("finished for %s: awaits is %v", reported, got)
		}
	}
}
