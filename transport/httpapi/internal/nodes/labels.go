package nodes

import (
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxLabelChanges bounds the labels that one request sets or removes.
const maxLabelChanges = 256

// SetLabels serves POST /v1/nodes/{name}/labels.
func (a *API) SetLabels(w http.ResponseWriter, r *http.Request) error {
	var body api.NodeLabels
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if n := len(body.Set) + len(body.Remove); n == 0 || n > maxLabelChanges {
		return respond.BadRequest("the request changes %d labels: give 1 to %d in set and remove", n, maxLabelChanges)
	}
	if i := slices.IndexFunc(body.Remove, func(key string) bool { _, isSet := body.Set[key]; return isSet }); i >= 0 {
		return respond.BadRequest("label %.64q is both set and removed", body.Remove[i])
	}
	node, err := lookup.FindNode(a.Store.Read(), r.PathValue("name"))
	if err != nil {
		return err
	}
	_, index, err := a.Propose(r, model.OpSetNodeLabels, &fsm.SetNodeLabels{ID: node.ID, Set: body.Set, Remove: body.Remove})
	if err != nil {
		return err
	}
	return a.answerNode(w, r, node, index)
}
