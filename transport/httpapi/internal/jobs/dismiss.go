package jobs

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Dismiss serves POST /v1/jobs/{name}/dismiss.
func (a *API) Dismiss(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	var body api.Dismiss
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if r.URL.Query().Has(decode.DryRun) {
		return respond.BadRequest("dry_run belongs in the body of this request; nothing was done")
	}
	v := a.View(r)
	if v.Job(key) == nil {
		return model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
	}
	result := api.Dismissed{Groups: []api.TroubledGroup{}, DryRun: body.DryRun}
	for _, t := range v.Stats(key).Troubles() {
		if !t.Group.Matches(body.Params) {
			continue
		}
		group := api.TroubledGroup{FailedInRow: t.FailedInRow, FailingSince: t.FailingSince, RunID: t.RunID, MissedAt: t.MissedAt}
		if t.Group.ID != "" {
			group.Group = &t.Group
		}
		result.Groups = append(result.Groups, group)
	}
	index := v.Index()
	// Each entry ends at least one group.
	for left := len(result.Groups); left > 0 && !body.DryRun; left-- {
		value, at, err := a.Propose(r, model.OpDismissFailures, &fsm.DismissFailures{At: a.Clock(), Job: key, Params: body.Params})
		if err != nil {
			return err
		}
		index = at
		if more, _ := value.(bool); !more {
			break
		}
	}
	return respond.JSONAt(w, http.StatusOK, index, result)
}
