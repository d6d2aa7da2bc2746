package browser

import (
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

//rota:suite long
func TestANewTabShowsEarlierCrashesAndErrors(t *testing.T) {
	s := startSite(t, cluster.Options{})
	n := s.Leader()
	n.KillAgent()
	s.await("agent_crashed", "events")
	n.Set("typo = 1")
	n.Signal(syscall.SIGHUP)
	tab := s.tab(t, "/ui/events")
	tab.WaitText("tbody", "agent crashed")
	tab.WaitText("tbody", "Previously "+n.Name)
	keepPictures(tab, "history")
	s.show(tab, "/ui/nodes/"+n.Name)
	tab.WaitText("main", "the latest reload was refused")
	tab.WaitText("main", "Last crash")
	keepPictures(tab, "node-errors")
}
