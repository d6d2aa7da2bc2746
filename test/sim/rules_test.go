package sim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// This file records the metrics of a night, and lets promtool evaluate the shipped rules on them.

// scrapeStep is the resolution of the recorded series.
const scrapeStep = 10 * time.Second

// scrapes holds the series of a night, and what the rules must make of them.
type scrapes struct {
	// values has the value of each series at each step. steps is the number of steps so far.
	values map[string]map[int]string
	steps  int
	// expected holds tests for promtool.
	expected []map[string]any
	// lastTrouble is when each job last had open work or a new undone time, and undone and missed count its times.
	lastTrouble    map[string]time.Time
	undone, missed map[string]int
	// newlyMissed has the jobs that had a new missed time at the previous comparison.
	newlyMissed map[string]bool
}

// scrape records the series of the leader that concern jobs, and returns their values.
func (o *observer) scrape() map[string]string {
	transport := &http.Transport{DialContext: o.Net.dialer(clientIP, nil)}
	defer transport.CloseIdleConnections()
	req, _ := http.NewRequestWithContext(o.t.Context(), http.MethodGet, "http://"+o.Leader().IP+":7700/metrics", nil)
	response, err := transport.RoundTrip(req)
	if err != nil {
		o.t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		o.t.Fatal(err)
	}
	s, page := &o.scrapes, map[string]string{}
	if s.values == nil {
		*s = scrapes{values: map[string]map[int]string{}, lastTrouble: map[string]time.Time{}, undone: map[string]int{}, missed: map[string]int{}, newlyMissed: map[string]bool{}}
	}
	s.steps = int(time.Since(o.began)/scrapeStep) + 1
	for line := range strings.Lines(string(body)) {
		series, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		if strings.HasPrefix(series, "rota_job_") && !strings.Contains(series, "_bucket") || strings.HasPrefix(series, "rota_problems_alerting") {
			if s.values[series] == nil {
				s.values[series] = map[int]string{}
			}
			s.values[series][s.steps-1], page[series] = value, value
		}
	}
	for series, values := range s.values {
		values[s.steps-1] = cmp.Or(page[series], "stale")
	}
	return page
}

// compareMetrics requires that a gauge shows exactly the jobs with open work, and notes what the rules must do: an alert
// is active while work is open, RotaJobMissed fires after a missed time, and a job without trouble has no alert.
func (o *observer) compareMetrics(job string, open, undone []duty, page map[string]string) {
	s, labels := &o.scrapes, fmt.Sprintf(`{group="",namespace="default",rota_job=%q}`, job)
	isShown := page["rota_job_failing"+labels] == "1" || page["rota_job_missed"+labels] == "1"
	if len(open) > 0 && !isShown {
		o.disagree("metrics", open[0], "no gauge shows %v", open[0])
	} else if len(open) == 0 && isShown {
		o.disagree("metrics", duty{}, "the latest work of %s is done, but a gauge shows a problem", job)
	}
	if len(open) > 0 || len(undone) > s.undone[job] {
		s.lastTrouble[job] = time.Now()
	}
	// RotaJobMissed looks ten minutes back, and keeps firing for another one.
	if len(open) > 0 || time.Since(s.lastTrouble[job]) > 12*time.Minute {
		s.expect(fmt.Sprintf(`ALERTS{rota_job=%q}`, job), len(open) > 0)
	}
	if s.newlyMissed[job] {
		s.expect(fmt.Sprintf(`ALERTS{rota_job=%q, alertname="RotaJobMissed", alertstate="firing"}`, job), true)
	}
	missed := len(slices.DeleteFunc(slices.Clone(undone), func(w duty) bool { return w.state != workMissed }))
	s.newlyMissed[job], s.missed[job], s.undone[job] = missed > s.missed[job], missed, len(undone)
}

// expect notes whether a selector must match a series at the latest scrape.
func (s *scrapes) expect(selector string, matches bool) {
	test := map[string]any{"expr": "group(" + selector + ")", "eval_time": fmt.Sprint((s.steps-1)*int(scrapeStep.Seconds()), "s")}
	if matches {
		test["exp_samples"] = []map[string]any{{"labels": "{}", "value": 1}}
	}
	s.expected = append(s.expected, test)
}

// testRules runs promtool, and returns its output if an expectation fails.
func (s *scrapes) testRules(t *testing.T) string {
	if testing.Short() {
		t.Skip("make test-long runs it")
	}
	promtool, err := exec.LookPath("promtool")
	if err != nil {
		t.Skipf("left out: %v; make deps installs it", err)
	}
	var input []map[string]string
	for series, values := range s.values {
		words := make([]string, s.steps)
		for i := range words {
			words[i] = cmp.Or(values[i], "_")
		}
		input = append(input, map[string]string{"series": series, "values": strings.Join(words, " ")})
	}
	rules, _ := filepath.Abs("../../docs/monitoring/rules.yml")
	content, _ := json.Marshal(map[string]any{ // JSON is valid YAML
		"rule_files": []string{rules}, "evaluation_interval": scrapeStep.String(),
		"tests": []map[string]any{{"interval": scrapeStep.String(), "input_series": input, "promql_expr_test": s.expected}},
	})
	file := filepath.Join(t.TempDir(), "night.yml")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", file).CombinedOutput(); err != nil {
		return fmt.Sprintf("%v\n%s", err, out)
	}
	return ""
}
