package lookup

import (
	"errors"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// NewestRuns returns the first n of the chosen runs.
func NewestRuns(v *fsm.View, q catalog.RunQuery, n int) (runs []*model.Run) {
	key := OneJob(q.Jobs)
	if key == (model.JobKey{}) {
		return v.Catalog().NewestRuns(q, n)
	}
	candidates := v.RunsBack(key)
	if q.After != nil {
		candidates = v.RunsBackFrom(key, q.After)
	}
	for run := range candidates {
		if q.Matches(run) {
			if runs = append(runs, run); len(runs) == n {
				break
			}
		}
	}
	return runs
}

// FindRun returns the full ID of the one run whose ID begins so.
func FindRun(v *fsm.View, text string) (string, error) {
	prefix := strings.ToUpper(text)
	if v.Run(prefix) != nil {
		return prefix, nil
	}
	if !api.IsRunID(text) {
		return "", respond.BadRequest("%.40q is not a run ID: IDs consist of digits and letters except I, L, O and U, and at least the first %d characters are needed", text, api.MinRunID)
	}
	// The place right before every ID with the prefix: IDs are letters and digits.
	last := len(prefix) - 1
	after := prefix[:last] + string([]byte{prefix[last] - 1, 0xff})
	found := ""
	for run := range v.AllRuns(after) {
		if !strings.HasPrefix(run.ID, prefix) {
			break
		}
		if found != "" {
			return "", errAmbiguous(prefix, found, run.ID)
		}
		found = run.ID
	}
	if found == "" {
		return "", model.Reason("no_run").Errorf("run %.40q: %w", text, model.ErrNotFound)
	}
	return found, nil
}

func errAmbiguous(prefix, first, second string) error {
	return respond.BadRequest("run %s is ambiguous: it matches both %s and %s; give more of the ID", prefix, first, second)
}

// FindAnyRun is like FindRun, but also searches the archive. An archived run has no tasks in the state; see
// [report.State.WithRun].
func FindAnyRun(s *report.State, text string) (*model.Run, error) {
	prefix := strings.ToUpper(text)
	id, err := FindRun(s.View, text)
	if err == nil && id == prefix || err != nil && !errors.Is(err, model.ErrNotFound) {
		return s.Run(id), err
	}
	runs := slices.DeleteFunc(s.ArchivedRuns(prefix), func(r *model.Run) bool { return r.ID == id })
	if err == nil {
		runs = append(runs, s.Run(id))
	}
	switch {
	case len(runs) == 1 || len(runs) > 1 && runs[0].ID == prefix:
		return runs[0], nil
	case len(runs) > 1:
		return nil, errAmbiguous(prefix, runs[0].ID, runs[1].ID)
	}
	if until := s.ArchiveGapUntil(); until != 0 {
		err = &respond.ArchiveGapError{NotFound: err, Until: until}
	}
	return nil, err
}
