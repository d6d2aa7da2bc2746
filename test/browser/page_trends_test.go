package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// slowingJob has 60 tasks, of which step-41 takes as long as the parameter says.
func slowingJob() string {
	var text strings.Builder
	text.WriteString("job \"nightly\" {\nnamespace = \"data\"\nparam \"seconds\" { default = \"0\" }\n")
	for i := range 60 {
		body := `driver = "noop"`
		if i == 41 {
			body = "command = \"sleep\"\nargs = [params.seconds]"
		}
		fmt.Fprintf(&text, "task \"step-%d\" {\n%s\n}\n", i, body)
	}
	return text.String() + "}"
}

//rota:suite long
func TestPageFindsTheTaskThatBecameSlower(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.apply(slowingJob())
	for _, seconds := range []string{"0", "0", "3", "3"} {
		s.awaitRun(decoded[api.Run](t, s.rota("run", "data/nightly", "--param", "seconds="+seconds, "-o", "json")).ID, model.RunSucceeded)
	}
	tab := s.tab(t, "/ui/")
	tab.Click(`nav a[href^="/ui/trends"]`)
	tab.WaitText("main tr[data-row]", "step-41")
	tab.ClickText("main tr[data-row] a", "step-41")
	tab.WaitText(".trend h2", "step-41")
	tab.WaitText(".trend-tasks tr[data-row]", "step-41")
	tab.WaitText(".trend-tasks tr[data-row]", "slower")
	if violations := tab.Axe(); len(violations) > 0 {
		t.Error(violations)
	}

	// The runs can span midnight, so the test reads the number from the bar.
	tab.Run(`document.querySelector('.trend-plot [tabindex="0"]').focus()`)
	tab.Press("Home")
	runs := Eval[string](tab, `/(\d+) runs?/.exec(document.activeElement.ariaLabel)[1]`)
	tab.Press("Enter")
	tab.WaitFor("the list has the runs of the bar", `location.pathname == "/ui/runs" && document.querySelectorAll("tr[data-row]").length == `+runs)

	s.show(tab, "/ui/jobs/data/nightly/trends?view=table&range=1d")
	tab.WaitText(".trend .table", "Median of successes")
	s.show(tab, "/ui/trends?ns=default")
	tab.WaitText("main", "No task of 0 jobs")
}

//rota:suite long
func TestPageHistoryOfABackfilledAndRetriedRun(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": \d\d`, "settings", "-o", "json")
	s.apply("job \"yearly\" {\nschedule { cron = \"0 0 29 2 *\" }\ntask \"t\" { command = \"false\" }\n}")
	s.rota("backfill", "yearly", "--from", "2024-02-28", "--to", "2024-03-01")
	s.await("failed", "runs", "yearly")
	run := decoded[api.List[model.Run]](t, s.rota("runs", "yearly", "-o", "json")).Items[0]
	cluster.Eventually(t, time.Minute, "the run has been failed for three seconds", func() error {
		if since := time.Since(run.EndedAt.Time()); since < 3*time.Second {
			return fmt.Errorf("only for %s", since)
		}
		return nil
	})
	s.rota("retry", run.ID)
	s.awaitRun(run.ID, model.RunFailed)

	tab := s.browser.NewTab(t)
	tab.SetTimezone("UTC")
	s.show(tab, "/ui/jobs/default/yearly/history")
	tab.WaitText("main tr[data-row]", "2024-02-29")
	tab.WaitFor("the run took less than three seconds", `/^(\d+ms|[12](\.\d)?s)$/.test(document.querySelector("tr[data-row]").cells[2].textContent)`)
	tab.WaitFor("the task has its day and its duration", `/^t: 2024-02-29 .* · failed · [\d.]+m?s$/.test(document.querySelector(".grid tbody a").title)`)
}
