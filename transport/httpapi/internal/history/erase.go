package history

import (
	"cmp"
	"context"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxListedRelated is how many related runs a response lists.
const maxListedRelated = 100

// Erase serves POST /v1/erase.
func (a *API) Erase(w http.ResponseWriter, r *http.Request) error {
	var body api.Erase
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	s := a.Lookup.State(a.View(r))
	erased, err := targetOf(r.Context(), s, body)
	if err != nil {
		return err
	}
	command := &fsm.EraseHistory{At: a.Clock(), Job: model.JobKey{Namespace: erased.Namespace, Name: erased.Job}, RunID: erased.Run}
	if related := erased.Related; related != nil {
		command.Related = map[string][]string{}
		for _, run := range related.Runs {
			command.Related[run.Job] = append(command.Related[run.Job], run.ID)
		}
		related.Runs = related.Runs[:min(related.Total, maxListedRelated)]
	}
	if erased.Job != "" {
		erased.GapUntil = s.ArchiveGapUntil()
	}
	if body.DryRun {
		if _, _, err := a.Try(model.OpEraseHistory, command); err != nil {
			return err
		}
		return respond.JSON(w, http.StatusOK, erased)
	}
	for more := true; more; {
		value, index, err := a.Propose(r, model.OpEraseHistory, command)
		if err != nil {
			return err
		}
		result, _ := value.(fsm.Erased)
		erased.Kept, command.Continue, more = result.Kept, result.Index, result.More
		respond.SetIndex(w, index)
	}
	return respond.JSON(w, http.StatusOK, erased)
}

// targetOf checks a request, and describes what it erases, with all related runs.
func targetOf(ctx context.Context, s *report.State, body api.Erase) (api.Erased, error) {
	if (body.Run == "") == (body.Namespace == "") || body.Run != "" && body.Job != "" {
		return api.Erased{}, respond.BadRequest("set either run, or namespace with or without job")
	}
	if body.Run != "" {
		run, err := lookup.FindAnyRun(s, body.Run)
		if err != nil {
			return api.Erased{}, err
		}
		related, err := s.RunsRelatedToRun(ctx, run)
		return api.Erased{Run: run.ID, Namespace: run.Namespace, Job: run.Job, Runs: 1, Related: describeRelated(related), DryRun: body.DryRun}, err
	}
	jobs := model.Selector{Namespace: input.Name(body.Namespace), Name: input.Name(body.Job)}
	if err := model.CheckName(jobs.Namespace); err != nil {
		return api.Erased{}, fmt.Errorf("namespace: %w", err)
	}
	erased := api.Erased{Namespace: jobs.Namespace, Job: jobs.Name, Runs: s.ErasableRuns(jobs), DryRun: body.DryRun}
	var unknown error
	if erased.Runs == 0 {
		unknown = fmt.Errorf("jobs or runs in namespace %s: %w", jobs.Namespace, model.ErrNotFound)
		for range s.Catalog().Jobs(model.Selector{Namespace: jobs.Namespace}, model.JobKey{}) {
			unknown = nil
			break
		}
	}
	err := cmp.Or(lookup.CheckListed(s, jobs), unknown)
	if err == nil && jobs.Name != "" { // runs pass parameters only within their namespace
		var related []api.RelatedRun
		related, err = s.RunsRelatedToJob(ctx, model.JobKey{Namespace: jobs.Namespace, Name: jobs.Name})
		erased.Related = describeRelated(related)
	}
	return erased, err
}

// describeRelated returns nil if there are no runs.
func describeRelated(runs []api.RelatedRun) *api.RelatedRuns {
	if len(runs) == 0 {
		return nil
	}
	return &api.RelatedRuns{Runs: runs, Total: len(runs)}
}
