package browser

import (
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

//rota:suite long
func TestPageOfAJobWithACalendarMakesNoBadRequest(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": \d\d`, "settings", "-o", "json")
	s.apply(`
calendar "office" { country = "DE-BY" }
job "payroll" {
  schedule {
    cron      = "0 9 25 * *"
    timezone  = "Europe/Berlin"
    only_on   = "office.workdays"
    otherwise = "previous"
  }
  task "pay" { command = "true" }
}`)
	tab := s.tab(t, "/ui/jobs")
	for _, name := range []string{"history", "trends", "graph", "schedule", "backfills", "versions", "source"} {
		s.show(tab, "/ui/jobs/default/payroll/"+name)
	}
	s.show(tab, "/ui/edit?job=default/payroll")
	for _, request := range tab.Requests() {
		if request.Status == http.StatusBadRequest {
			t.Errorf("%+v", request)
		}
	}
}
