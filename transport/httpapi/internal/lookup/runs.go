package lookup

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// NewestRuns returns the first n of the chosen runs.
func NewestRuns(v *fsm.View, q catalog.RunQuery, n int) (runs []*model.Run) {
	key := OneJob(q.Jobs)
	if key == (model.JobKey{}) {
		return v.Catalog().NewestRuns(q, n)
	}
	for run := range v.RunsBack(key) {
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
			return "", respond.BadRequest("run %s is ambiguous: it matches both %s and %s; give more of the ID", prefix, found, run.ID)
		}
		found = run.ID
	}
	if found == "" {
		return "", fmt.Errorf("run %.40q: %w", text, model.ErrNotFound)
	}
	return found, nil
}
