package browser

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

//rota:suite long
func TestWorkersPage(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	s.StartWorker("north-1", s.JoinToken("north", "--namespace", "default", "--region", "north", "--label", "gpu=yes"))
	s.StartWorker("south-1", s.JoinToken("south", "--namespace", "default", "--region", "south"))
	s.awaitSessions()
	s.browser.Allow(strings.Replace(s.base, "http:", "https:", 1))
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(s.base + "/ui/nodes")
	enterToken(tab, s.token("vera", "--role", "viewer"))
	tab.WaitText(".worker-totals", "Workers: 2 of 2 ready")
	tab.WaitText(".workers tbody", "south-1")
	tab.ClickText(".worker-totals a", "north")
	tab.WaitFor("the filter by region", `document.querySelector(".workers tbody").textContent.includes("south-1") === false`)
	tab.ClickText(".workers a", "north-1")
	tab.WaitText("main", "Join token")
}
