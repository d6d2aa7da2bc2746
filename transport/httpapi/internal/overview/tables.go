package overview

import (
	"context"
	_ "embed"
	"html/template"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// TableRows is how many workers, jobs and runs the page without scripts shows.
const TableRows = 50

var (
	//go:embed tables.html
	tablesHTML string
	//go:embed tables.css
	tablesCSS string
)

var tablesTemplate = sync.OnceValues(func() (*template.Template, error) {
	return template.New("tables").Funcs(template.FuncMap{"when": timeInUTC, "name": model.JobKey.String, "join": strings.Join}).Parse(tablesHTML)
})

func timeInUTC(t model.Time) string {
	if t == 0 {
		return ""
	}
	return t.Time().Format(time.DateTime)
}

// tables is what the page without scripts shows.
type tables struct {
	Style        template.CSS
	Node, Advice string
	// Root is the reference to the root of this server.
	Root    string
	Refresh bool
	Rows    int
	// Replayed: the node has caught up since it started. Until then it has none of the rest.
	Replayed bool
	Index    uint64
	Now      model.Time
	Nodes    []api.Node
	Summary  api.NodeSummary
	Jobs     []api.Job
	Runs     []*model.Run
}

// Root serves GET /. Browsers are sent to the page; checks of load balancers rely on 200.
func (a *API) Root(w http.ResponseWriter, r *http.Request) error {
	w.Header().Add("Vary", "Accept")
	if !respond.Accepts(r, "Accept", "text/html") {
		return a.sendTables(w, r, false)
	}
	respond.Redirect(w, r, http.StatusFound, "ui/")
	return nil
}

// GetTables serves GET /ui/tables.
func (a *API) GetTables(w http.ResponseWriter, r *http.Request) error {
	refresh, err := decode.FlagOf(r.URL.Query(), "refresh")
	if err != nil {
		return err
	}
	return a.sendTables(w, r, refresh)
}

func (a *API) sendTables(w http.ResponseWriter, r *http.Request, refresh bool) error {
	if err := auth.CallerOf(r).MustView(r); err != nil {
		return err
	}
	h, content := w.Header(), a.readTables(r)
	content.Advice, content.Refresh, content.Root = h.Get(api.HeaderAdvice), refresh, respond.Root(r)
	if refresh {
		h.Set("Refresh", "10")
	}
	return respond.HTML(w, http.StatusOK, tablesTemplate, content, tablesCSS, "'none'")
}

// readTables asks no other node, and waits for nothing.
func (a *API) readTables(r *http.Request) *tables {
	t := &tables{Style: template.CSS(tablesCSS), Node: a.NodeName, Rows: TableRows} //nolint:gosec // the style is embedded
	atOnce, cancel := context.WithTimeout(r.Context(), 0)
	defer cancel()
	t.Replayed = a.Lookup.Cluster.Replayed(atOnce) == nil
	if !t.Replayed {
		return t
	}
	v, group := a.View(r), a.Lookup.LocalNodeStates()
	s := a.Lookup.State(v)
	t.Index, t.Now = v.Index(), s.Now
	t.Nodes, t.Runs = group.NodesOf(v), lookup.NewestRuns(v, catalog.RunQuery{}, TableRows)
	t.Summary = report.SummariseNodes(t.Nodes)
	t.Nodes = report.LimitWorkers(t.Nodes, TableRows, urgency)
	for job := range s.JobsIn(model.Selector{}, nil, model.JobKey{}) {
		t.Jobs = append(t.Jobs, lookup.JobOf(s, job.Row))
		if len(t.Jobs) == TableRows {
			break
		}
	}
	return t
}

// urgency ranks the workers that need attention first, and those that have left last.
func urgency(n *api.Node) int {
	switch {
	case n.NeedsAttention():
		return 1
	case n.Status == model.NodeLeft:
		return -1
	}
	return 0
}
