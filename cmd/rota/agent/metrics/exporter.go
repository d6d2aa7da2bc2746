package metrics

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
)

// Bounds of a scrape. Prometheus waits for 10 s by default.
const (
	collectTimeout = 5 * time.Second
	scrapeTimeout  = 9 * time.Second
	maxScrapes     = 8
)

// Role is a node's part in its cluster at one moment.
type Role struct {
	// Leader: it serves a term. Voter: it may be elected. KnowsLeader: it knows who leads.
	Leader, Voter, KnowsLeader bool
	// Behind is true if the node has not caught up with the leader since it started.
	Behind bool
}

// Config is what an Exporter reads. All fields except ScopeOf are required, and the functions may be called concurrently.
type Config struct {
	Settings
	Store *fsm.Store
	// Now returns cluster time.
	Now  func() model.Time
	Role func() Role
	// Health gathers the facts of health, and returns by the end of ctx.
	Health func(ctx context.Context) *health.Health
	// Node adds the metrics of the node itself, and returns by the end of ctx.
	Node   func(ctx context.Context, p Page)
	Logger *slog.Logger
	// ScopeOf returns the namespaces whose series a request may get. Without it, every request gets all.
	ScopeOf func(*http.Request) model.Scope
}

// Exporter is the handler of GET /metrics. Its methods may be called concurrently.
type Exporter struct {
	http.Handler
	cfg Config

	mu      sync.Mutex
	tallies tallies
	// term is the one whose events are counted; nil if there is none.
	term *term
	// gaps counts how often events had left the store before they were counted.
	gaps uint64
}

// New returns an exporter. It does nothing until it is scraped or [Exporter.Count] is called.
func New(cfg Config) *Exporter {
	e := &Exporter{cfg: cfg, tallies: newTallies(cfg.Settings)}
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector(e.collect))
	e.Handler = scopedHandler(registry, cfg.ScopeOf, promhttp.HandlerOpts{
		ErrorLog: slog.NewLogLogger(cfg.Logger.Handler(), slog.LevelWarn), ErrorHandling: promhttp.ContinueOnError,
		CoalesceGather: true, MaxRequestsInFlight: maxScrapes, Timeout: scrapeTimeout,
	})
	return e
}

// collector describes no metric in advance: which there are depends on the node's role.
type collector func(context.Context, Page)

func (collector) Describe(chan<- *prometheus.Desc) {}

func (c collector) Collect(out chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), collectTimeout)
	defer cancel()
	c(ctx, Page{out})
}

func (e *Exporter) collect(ctx context.Context, p Page) {
	role := e.cfg.Role()
	p.Gauge("rota_leader", "1 if this node leads.", Bool(role.Leader))
	p.Gauge("rota_leader_known", "1 if this node knows who leads.", Bool(role.KnowsLeader))
	e.cfg.Node(ctx, p)
	if role.Leader || !role.KnowsLeader || role.Behind {
		h := e.cfg.Health(ctx)
		exportHealth(p, h)
		if role.Leader {
			named := namedNodes(h.Nodes)
			exportNodes(p, named)
			exportStarts(p, named)
			exportWorkers(p, h.Nodes)
			exportWarnings(p, h)
			exportQuotas(p, h.View)
			exportNotifyBlocks(p, h.View.Notifications(0))
			exportReceivers(p, h.View.Receivers(), e.cfg.Now())
		}
	}
	if role.Leader || role.Voter {
		e.exportJobs(ctx, p, role.Leader)
	}
}

// exportJobs adds the counters and histograms of jobs, and on the leader their gauges.
func (e *Exporter) exportJobs(ctx context.Context, p Page, leader bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	v, _ := e.countChanges()
	e.tallies.arrange(v.Catalog())
	e.tallies.export(p, leader)
	p.Gauges("rota_job_metrics_mode", "1 for the level at which job metrics are grouped: a job, a namespace, or a value of a label.", "mode")(1, e.tallies.mode())
	p.Counter("rota_job_metrics_gaps_total", "Times that events of jobs came faster than this node counted them.", e.gaps)
	if !leader {
		return
	}
	states, err := readStates(ctx, v, e.cfg.Now(), &e.tallies)
	p.Gauge("rota_job_metrics_complete", "0 if the gauges of jobs are missing, since reading them took too long.", Bool(err == nil))
	exportStates(p, states)
}
