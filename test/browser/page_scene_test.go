package browser

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// long reports whether tests run at full size, and so whether a time that misses its bar fails them.
func long() bool { return os.Getenv("ROTA_LONG") == "1" }

// atMost logs a figure beside its bar.
func atMost[T ~int | ~int64 | ~float64](t *testing.T, what string, got, bar T) {
	t.Helper()
	if t.Logf("%s: %v, at most %v", what, got, bar); got > bar && long() {
		t.Errorf("%s misses its bar", what)
	}
}

// site is a cluster, and a browser for the page of one of its followers.
type site struct {
	*cluster.Cluster
	t       *testing.T
	node    *cluster.Node
	browser *Browser
	// base is the address of the node.
	base string
}

func startSite(t *testing.T, opts cluster.Options) *site {
	s := &site{t: t, Cluster: cluster.Start(t, opts)}
	if s.node = s.Nodes[0]; len(s.Nodes) > 1 {
		s.node = s.Followers()[0]
	}
	s.base, s.browser = s.node.Addr(s.Cluster), Start(t, Options{})
	return s
}

// rota runs a command that must succeed, and returns what it prints.
func (s *site) rota(args ...string) string {
	s.t.Helper()
	r := s.CLI(s.node, args...)
	if r.Code != 0 {
		s.t.Fatalf("rota %s: exit code %d: %s", strings.Join(args, " "), r.Code, r.Stderr)
	}
	return r.Stdout
}

func decoded[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	return value
}

// file writes a job file, and returns its path.
func (s *site) file(text string) string {
	s.t.Helper()
	path := filepath.Join(s.t.TempDir(), "jobs.hcl")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return path
}

func (s *site) apply(text string) { s.t.Helper(); s.rota("apply", s.file(text)) }

// start starts a run, and returns its ID.
func (s *site) start(job string) string {
	s.t.Helper()
	return decoded[api.Run](s.t, s.rota("run", job, "-o", "json")).ID
}

// await waits for a command to print something.
func (s *site) await(pattern string, args ...string) {
	s.t.Helper()
	cluster.Eventually(s.t, time.Minute, fmt.Sprint(args, " prints ", pattern), func() error {
		if r := s.CLI(s.node, args...); !regexp.MustCompile(pattern).MatchString(r.Stdout) {
			return fmt.Errorf("%s%s", r.Stdout, r.Stderr)
		}
		return nil
	})
}

func (s *site) awaitRun(id string, state model.RunState) {
	s.t.Helper()
	s.await(`State\s+`+string(state), "status", id)
}

// settled is true of a page that shows all that it has asked for.
const settled = `document.querySelector("main h1") && !document.querySelector('[aria-busy="true"]')`

// show opens a view, and waits until it is whole.
func (s *site) show(tab *Tab, path string) {
	tab.Open(s.base + path)
	tab.WaitFor(path+" has loaded", settled)
}

// tab opens a view in a new tab.
func (s *site) tab(t *testing.T, path string) *Tab {
	tab := s.browser.NewTab(t)
	s.show(tab, path)
	return tab
}

// scene is a site with testdata/scene.hcl: runs that failed, overlapped and missed their time, and versions.
type scene struct {
	*site
	// failed is a run of data/daily-report.
	failed string
	// from and to enclose all that has happened.
	from, to time.Time
}

// startScene plays the scene, and then takes the frequent schedules away so that the views hold still.
func startScene(t *testing.T) *scene {
	s := &scene{site: startSite(t, cluster.Options{Args: []string{"--region", "eu", "--label", "disk=ssd"}}), from: time.Now()}
	text, err := os.ReadFile("testdata/scene.hcl")
	if err != nil {
		t.Fatal(err)
	}
	s.apply(strings.Replace(string(text), `"30 2 * * *"`, `"0 4 * * *"`, 1))
	s.apply(string(text))
	s.rota("pause", "web/newsletter")
	s.rota("autoscale", "set", "--provider", "standby", "--min", "3", "--max", "5")
	s.await(`"format": (8|9|\d\d)`, "settings", "-o", "json")
	s.apply("receiver \"command\" \"chat\" {\nnamespace = \"web\"\ncommand = \"/bin/true\"\n}")
	s.apply(executorApps)
	s.apply("calendar \"de\" {\nnamespace = \"web\"\ncountry = \"DE\"\n}")
	s.rota("silence", "web/newsletter", "--for", "1d", "--reason", "moving to a new provider")
	s.failed = s.start("data/daily-report")
	s.awaitRun(s.failed, model.RunFailed)
	s.await("overlap", "fires", "reindex")
	s.await("missed", "fires", "train")
	s.await("succeeded", "runs", "reindex")
	s.apply(regexp.MustCompile(`every\s+= "\ds"`).ReplaceAllString(string(text), `cron = "0 0 29 2 *"`))
	for _, state := range []string{"pending", "running"} {
		s.await(`"items": \[\]`, "runs", "--namespace", "*", "--state", state, "-o", "json")
	}
	s.to = time.Now()
	return s
}

// period is the query of a view of the whole scene.
func (s *scene) period() string {
	return "from=" + s.from.UTC().Format(time.RFC3339) + "&to=" + s.to.Add(2*time.Second).UTC().Format(time.RFC3339)
}

// delays is JSON: by job and due time, the milliseconds that a run waited, or that a row of skipped times covers.
func (s *scene) delays() string {
	delays := map[string]int64{}
	add := func(job string, due, until model.Time) {
		if until > due {
			delays[fmt.Sprint(job, " ", due.Time().UnixMilli())] = until.Sub(due).Milliseconds()
		}
	}
	for _, run := range decoded[api.List[model.Run]](s.t, s.rota("runs", "-n", "1000", "-o", "json")).Items {
		add(run.Job, run.FireTime(), run.StartedAt)
	}
	for _, fire := range decoded[api.List[model.Fire]](s.t, s.rota("fires", "-n", "1000", "-o", "json")).Items {
		add(fire.Job, fire.ScheduledAt, fire.Until)
	}
	literal, _ := json.Marshal(delays)
	return string(literal)
}

// view is an address of the page, and a text that only its content has.
type view struct{ name, path, shows string }

// views has every route, with some state in its query.
func (s *scene) views() []view {
	fire := decoded[api.List[model.Fire]](s.t, s.rota("fires", "train", "--reason", "missed", "-o", "json")).Items[0]
	return []view{
		{"overview", "/ui/?window=12h", "exit code 3"},
		{"failures", "/ui/failures?from=-12h", `column "price" is missing`},
		{"tasks", "/ui/tasks?state=running", "default"},
		{"timeline", "/ui/timeline?" + s.period(), "heartbeat"},
		{"timeline-groups", "/ui/timeline?group=label:team&open=ops&at=1&table=1&" + s.period(), "backup"},
		{"jobs", "/ui/jobs?sort=-last_end", "账单汇总"},
		{"history", "/ui/jobs/default/reindex/history?runs=25", "blocked by run"},
		{"job-trends", "/ui/jobs/data/daily-report/trends?range=1d", "customers"},
		{"trends", "/ui/trends?range=7d", "25%"},
		{"graph", "/ui/jobs/data/daily-report/graph", "customers"},
		{"logs", "/ui/jobs/data/daily-report/logs?grep=price", `column "price" is missing`},
		{"schedule", "/ui/jobs/default/backup/schedule?year=2027&day=2027-03-28", "0 0 * * SUN"},
		{"backfills", "/ui/jobs/default/backup/backfills", "team=ops"},
		{"versions", "/ui/jobs/default/backup/versions?from=1&to=2", `"0 4 * * *"`},
		{"source", "/ui/jobs/default/backup/source?version=1", "jobs.hcl"},
		{"runs", "/ui/runs?ns=data&state=succeeded,failed", s.failed[:14]},
		{"run", "/ui/runs/" + s.failed + "?task=crunch&shard=0&attempt=1&task=crunch&shard=1&attempt=2", `column "price" is missing`},
		{"ledger", "/ui/ledger?" + s.period(), "has the label gpu="},
		{"ledger-time", "/ui/ledger?reason=missed&open=default/train@" + fire.ScheduledAt.String(), "has the label gpu="},
		{"nodes", "/ui/nodes", "n3"},
		{"node", "/ui/nodes/n1", "disk=ssd"},
		{"executors", "/ui/executors?ns=default&app=billing", "xxl-billing"},
		{"pools", "/ui/pools", "warehouse"},
		{"pool", "/ui/pools/warehouse", "reindex"},
		{"calendars", "/ui/calendars?ns=web", "DE"},
		{"calendar", "/ui/calendars/web/de", "web/de"},
		{"autoscale", "/ui/autoscale", "80%"},
		{"events", "/ui/events?kind=leader", "–"}, // the empty cell of a row is the same in both languages
		{"audit", "/ui/audit?subject=newsletter", "newsletter"},
		{"receivers", "/ui/receivers?ns=web", "chat"},
		{"silences", "/ui/silences?ended=1", "moving to a new provider"},
		{"secrets", "/ui/secrets", "rota secret put"},
		{"tokens", "/ui/tokens", "rota secure"},
		{"form", "/ui/edit?job=data/daily-report", `job "daily-report"`},
		{"apply", "/ui/apply", "hello"},
		{"cron", "/ui/cron?expr=30+2+*+*+*&tz=Europe/Berlin&after=2027-03-25T00:00:00Z", "2027-03-28T03:00:00+02:00"},
	}
}

func (s *scene) showView(tab *Tab, v view) {
	s.show(tab, v.path)
	tab.WaitText("main", v.shows)
	tab.WaitFor(v.name+" has loaded", settled)
}

// quoted is a text as a literal of JavaScript.
func quoted(text string) string {
	literal, _ := json.Marshal(text)
	return string(literal)
}
