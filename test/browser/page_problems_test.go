package browser

import (
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

//rota:suite long
func TestOverviewListsProblems(t *testing.T) {
	s := startSite(t, cluster.Options{})
	s.apply(`job "pay" {
		task "confirm" {
			driver  = "approval"
			timeout = "3d"
		}
	}
	job "train" {
		constraint {
			attribute = "label.gpu"
			value     = "<b>yes</b>"
		}
		task "main" { command = "true" }
	}`)
	s.rota("run", "pay")
	tab := s.tab(t, "/ui/")
	tab.WaitText(".attention [data-kind=no_node]", "<b>yes</b>")
	tab.WaitText(".attention [data-kind=approval]", "waiting for approval")
	tab.WaitText(".work", "0 running · 1 waiting")
	tab.WaitFor("the tiles agree with the list of tasks", `/Running tasks0.*Waiting tasks1/.test(document.querySelector(".tiles").textContent)`)
	keepPictures(tab, "problems")
	s.rota("silence", "train", "--for", "1h")
	tab.WaitText(".attention", "Show 1 silenced")
	tab.ClickText(".attention a", "Open the run")
	tab.WaitText("main button", "Approve")
}
