package nodes

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// filter is a parsed [api.NodeFilter].
type filter struct {
	role, region       string
	words, labels, ids []string
	statuses           []model.NodeStatus
	health             []model.Health
	attention          bool
}

func filterOf(q url.Values) (*filter, error) {
	f := &filter{role: q.Get("role"), region: input.Name(q.Get("region")), words: strings.Fields(strings.ToLower(input.Name(q.Get("q"))))}
	_, badRole := decode.ChoiceOf(q, "role", api.NodeRoleServer, api.NodeRoleWorker)
	selector, badLabel := decode.SelectorOf(url.Values{"label": q["label"]})
	var badStatus, badHealth, badFlag error
	f.labels = selector.Labels
	f.statuses, badStatus = decode.ChoicesOf(q, "state", model.NodeStatuses()...)
	f.health, badHealth = decode.ChoicesOf(q, "health", model.HealthOK, model.HealthSuspect, model.HealthDown)
	f.attention, badFlag = decode.FlagOf(q, "attention")
	f.ids = decode.ValuesOf(q, "id")
	if len(f.ids) > api.MaxNodeIDs {
		return nil, respond.BadRequest("id: %d IDs were given, at most %d are allowed", len(f.ids), api.MaxNodeIDs)
	}
	return f, cmp.Or(badRole, badLabel, badStatus, badHealth, badFlag)
}

// matches applies all conditions except attention, which needs the node's full row.
func (f *filter) matches(n *model.Node, states *health.NodeStates) bool {
	status, health := states.StatusOf(n)
	return (f.role == "" || n.Worker == (f.role == api.NodeRoleWorker)) &&
		(f.region == "" || n.Region == f.region) &&
		anyOf(f.ids, n.ID) && anyOf(f.statuses, status) && anyOf(f.health, health) &&
		!slices.ContainsFunc(f.words, func(word string) bool { return !strings.Contains(strings.ToLower(n.Name), word) }) &&
		!slices.ContainsFunc(f.labels, func(label string) bool { return !hasLabel(n, label) })
}

// anyOf reports whether value is among the choices, or there are no choices.
func anyOf[T comparable](choices []T, value T) bool {
	return len(choices) == 0 || slices.Contains(choices, value)
}

func hasLabel(n *model.Node, label string) bool {
	key, want, exact := strings.Cut(label, "=")
	value, found := n.Labels[key]
	return found && (!exact || value == want)
}

// SummariseNodes serves GET /v1/nodes/summary.
func (a *API) SummariseNodes(r *http.Request) (pipeline.Reader, error) {
	f, err := filterOf(r.URL.Query())
	return func(v pipeline.Views) (pipeline.Reply, error) {
		states := a.Lookup.LocalNodeStates()
		if f.attention { // nothing else needs the leader's measurements
			states = a.Lookup.NodeStates(r.Context())
		}
		var rows []api.Node
		for node := range v.Watch.Nodes() {
			if !f.matches(node, &states) {
				continue
			}
			if row := states.NodeOf(v.Now, node); !f.attention || row.NeedsAttention() {
				rows = append(rows, row)
			}
		}
		return pipeline.Reply{Body: report.SummariseNodes(rows)}, nil
	}, err
}
