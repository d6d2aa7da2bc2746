package httpapi

import (
	"net/http"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/alerts"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/apply"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/cluster"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/events"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/executors"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/history"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/jobs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/nodes"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/overview"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/schedule"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/security"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/signin"
)

// API is the handler of all paths. Create it with [New].
type API struct {
	cfg      Config
	limits   *limits.Limits
	pipeline *pipeline.Pipeline
	// openAPI returns the document that describes the API.
	openAPI func() ([]byte, error)

	// The groups of handlers that the route table refers to.
	alerts    *alerts.API
	apply     *apply.API
	cluster   *cluster.API
	events    *events.API
	executors *executors.API
	overview  *overview.API
	history   *history.API
	jobs      *jobs.API
	logs      *logs.API
	nodes     *nodes.API
	runs      *runs.API
	schedule  *schedule.API
	security  *security.API
	signIn    *signin.API
}

// New returns the API of a node.
func New(cfg Config) *API {
	a := &API{cfg: cfg, limits: limits.Default()}
	a.openAPI = sync.OnceValues(func() ([]byte, error) { return newDocument(cfg.Version.Version, a.table()) })
	a.wire()
	return a
}

// wire creates the pipeline and gives each group of handlers the parts of the configuration that
// it uses.
func (a *API) wire() {
	cfg := &a.cfg
	p := pipeline.New(pipeline.Config{
		Store: cfg.Store, Cluster: cfg.Cluster, Proposer: cfg.Proposer, Clock: cfg.Clock, Logger: cfg.Logger,
		NodeName: cfg.NodeName, Advice: cfg.Advice, Version: cfg.Version.Version, Access: cfg.Access, Origins: cfg.Origins, SignIn: cfg.SignIn.guardConfig(),
		Forward: cfg.Forward, ForwardBundled: cfg.ForwardBundled, ForwardNode: cfg.ForwardNode,
		Limits: a.limits, TokenUsed: cfg.TokenUsed, CallRefused: cfg.CallRefused, OpenSecret: cfg.OpenSecret,
		Lookup: &lookup.Reader{Monitor: cfg.Monitor, Attempts: cfg.Attempts, Archive: cfg.Archive},
	})
	a.pipeline = p
	a.alerts = &alerts.API{Pipeline: p, Tester: cfg.TestReceiver}
	a.executors = &executors.API{Pipeline: p}
	a.apply = &apply.API{Pipeline: p}
	a.cluster = &cluster.API{Pipeline: p, Cluster: cfg.Cluster, Backups: cfg.Backups}
	a.events = &events.API{Pipeline: p}
	a.overview = &overview.API{Pipeline: p}
	a.history = &history.API{Pipeline: p}
	a.jobs = &jobs.API{Pipeline: p}
	a.logs = &logs.API{Pipeline: p, NodeID: cfg.NodeID, Logs: cfg.Logs, Log: cfg.Log, Workers: cfg.Workers, Copies: cfg.Copies}
	a.nodes = &nodes.API{Pipeline: p, Cluster: cfg.Cluster, Version: cfg.Version}
	a.runs = &runs.API{Pipeline: p}
	a.schedule = &schedule.API{Pipeline: p}
	a.security = &security.API{Pipeline: p, Cluster: cfg.Cluster, Security: cfg.Security}
	a.signIn = cfg.SignIn.handlers(p)
	p.Mount(a.routes())
}

// ServeHTTP implements http.Handler.
func (a *API) ServeHTTP(w http.ResponseWriter, r *http.Request) { a.pipeline.ServeHTTP(w, r) }

// Anonymous returns up to 256 clients that have called this node without a credential since it
// got a key file, most recent first.
func (a *API) Anonymous() []api.Caller { return a.pipeline.Guard.Anonymous() }

// ScopeOf returns the namespaces that the caller of a request may read. It is for the handlers in [Config].
func ScopeOf(r *http.Request) model.Scope { return auth.CallerOf(r).Scope() }

// Refuse responds to a request that was rejected before it reached the API, and counts and logs it as the API does.
func (a *API) Refuse(w http.ResponseWriter, r *http.Request, err error) {
	a.pipeline.NoteRefusal(r, err)
	WriteError(w, r, err)
}

// Refusals returns how many requests this node has refused for lack of a credential, a right, or room within a limit,
// by error code.
func (a *API) Refusals() map[string]uint64 { return a.pipeline.Refusals() }
