package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// monitoring is the folder of what is shipped for Prometheus and Grafana.
const monitoring = "../../docs/monitoring"

func shipped(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(monitoring, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// folderOf returns a new folder with files, which are given by their names.
func folderOf(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func promtool(t *testing.T, stdin string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), cluster.Tool(t, "promtool"), args...)
	cmd.Stdin = strings.NewReader(stdin)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("promtool %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

// TestMonitoringFiles: promtool accepts the rules, their tests and the sample configuration.
func TestMonitoringFiles(t *testing.T) {
	t.Parallel()
	rules := shipped(t, "rules.yml")
	promtool(t, "", "check", "rules", "--lint-fatal", filepath.Join(monitoring, "rules.yml"))
	promtool(t, "", "test", "rules", filepath.Join(monitoring, "rules_test.yml"))
	dir := folderOf(t, map[string]string{"prometheus.yml": shipped(t, "prometheus.yml"), "rules.yml": rules, "rota.pem": "", "rota.token": ""})
	promtool(t, "", "check", "config", filepath.Join(dir, "prometheus.yml"))
	for _, rule := range strings.Split(rules, "- alert: ")[1:] {
		name, _, _ := strings.Cut(rule, "\n")
		if !strings.Contains(rule, " runbook: ") || !strings.Contains(shipped(t, "rules_test.yml"), name) || !strings.Contains(shipped(t, "README.md"), name) {
			t.Errorf("%s lacks its runbook, its test or its row in the README", name)
		}
	}
}

// TestMonitoringPage: promtool finds nothing on an agent's page, in either mode, and the manual has each metric.
//
//rota:suite long
func TestMonitoringPage(t *testing.T) {
	t.Parallel()
	c := cluster.New(t, cluster.Options{Nodes: 1, Args: []string{"--metrics-max-jobs", "1", "--metrics-group-label", "team"}})
	n := c.Nodes[0]
	n.Set(fmt.Sprintf("backup { dir = %q }", t.TempDir()))
	n.Start()
	c.WaitReady()
	apply(t, c, `receiver "command" "ops" { command = "/bin/true" }`)
	for _, mode := range []string{"job", "label"} {
		apply(t, c, `job "`+mode+`" {
  labels = { team = "数据 \"a\" \\ b" }
  schedule { every = "1h" }
  task "t" { driver = "noop" }
}`)
		waitRun(t, n.Client(), runJob(t, n.Client(), mode))
		page, err := get(n.Addr(c) + "/metrics")
		if err != nil || !strings.Contains(string(page), `rota_job_metrics_mode{mode="`+mode+`"} 1`) {
			t.Fatalf("%v\n%s", err, page)
		}
		promtool(t, string(page), "check", "metrics")
	}
	manual := shipped(t, "../reference/metrics.md")
	for name := range metricTypes(t, c) {
		if !strings.HasPrefix(name, "rota_supervisor_") && !strings.Contains(manual, "`"+name+"`") {
			t.Errorf("docs/reference/metrics.md lacks %s", name)
		}
	}
}

// checkPanels asks Prometheus for every query of the dashboard: each has had data at some time of the test.
func checkPanels(t *testing.T, p *cluster.Prometheus) {
	t.Helper()
	var d struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	if err := json.Unmarshal([]byte(shipped(t, "dashboard.json")), &d); err != nil {
		t.Fatal(err)
	}
	variables := strings.NewReplacer("$cluster", "rota", "$namespace", ".*", "$rota_job", ".*", "$__rate_interval", "10s", "$__range", "10m")
	for _, panel := range d.Panels {
		for _, target := range panel.Targets {
			// NaN is not equal to itself, and no data.
			expr := fmt.Sprintf("last_over_time(((%[1]s) == (%[1]s))[10m:1s])", variables.Replace(target.Expr))
			if found, err := p.Query(t.Context(), expr); len(found) == 0 {
				t.Errorf("panel %q has no data of %s: %v", panel.Title, target.Expr, err)
			}
		}
	}
}

// scaledDown returns rules in which each span of minutes is a fortieth, but at least 5 s: a busy machine may
// miss some scrapes in a row.
func scaledDown(rules string) string {
	minutes := regexp.MustCompile(`\b(\d+)(m\b| \* 60\b)`)
	return minutes.ReplaceAllStringFunc(rules, func(text string) string {
		parts := minutes.FindStringSubmatch(text)
		n, _ := strconv.Atoi(parts[1])
		seconds := strconv.Itoa(max(int((time.Duration(n) * time.Minute / 40).Seconds()), 5))
		if parts[2] == "m" {
			return seconds + "s"
		}
		return seconds
	})
}

// scrape starts Prometheus as the README has it done, with a scrape every second.
func scrape(t *testing.T, c *cluster.Cluster) *cluster.Prometheus {
	t.Helper()
	var targets []string
	for _, n := range c.Nodes {
		targets = append(targets, strconv.Quote(instanceOf(c, n)))
	}
	config := regexp.MustCompile(`targets: .*`).ReplaceAllString(shipped(t, "prometheus.yml"), "targets: ["+strings.Join(targets, ", ")+"]")
	if strings.Contains(config, "192.0.2.") {
		t.Fatalf("a target of the sample is left:\n%s", config)
	}
	dir := folderOf(t, map[string]string{
		"prometheus.yml": strings.ReplaceAll(config, "15s", "1s"), "rules.yml": scaledDown(shipped(t, "rules.yml")),
		"rota.pem": outputOf(t, c, "key", "cert"), "rota.token": outputOf(t, c, "token", "create", "prometheus", "--role", "viewer"),
	})
	return cluster.StartPrometheus(t, filepath.Join(dir, "prometheus.yml"))
}

func instanceOf(c *cluster.Cluster, n *cluster.Node) string {
	_, instance, _ := strings.Cut(n.Addr(c), "://")
	return instance
}

// outputOf returns what a command prints that must succeed.
func outputOf(t *testing.T, c *cluster.Cluster, args ...string) string {
	t.Helper()
	r := c.CLI(c.Up()[0], args...)
	if r.Code != 0 {
		t.Fatalf("rota %s: exit code %d\n%s%s", strings.Join(args, " "), r.Code, r.Stdout, r.Stderr)
	}
	return r.Stdout
}

// TestMonitoringWithHungPeers: the leader answers scrapes while it loses the others, and when it is alone.
//
//rota:suite long
func TestMonitoringWithHungPeers(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	leader := c.Leader()
	for _, n := range c.Followers() {
		n.Pause()
		t.Cleanup(n.Continue)
	}
	cluster.Eventually(t, settleWithin, "a page that reports the lost quorum", func() error {
		m, err := leader.Metrics(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if m["rota_leader_known"] != 0 || m["rota_health_status"] != 2 || m["rota_voters_reachable"] != 1 {
			return fmt.Errorf("%v", m)
		}
		return nil
	})
}
