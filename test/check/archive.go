package check

import (
	"context"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// ListedOnce checks the list of a job's runs on one server, which it reads in small pages. The list must have no run
// twice. It must have every run of ended, which maps IDs to times by which the runs had not ended yet, unless it reports
// that it is incomplete at that time. ListedOnce returns that report, or nil.
func ListedOnce(ctx context.Context, client *api.Client, job model.JobKey, ended map[string]model.Time) (*api.Incomplete, error) {
	listed := map[string]bool{}
	var missing *api.Incomplete
	var errs []error
	for page, more := (api.Page{PerPage: 37}), true; more; more = page.Token != "" {
		list, err := client.Runs(ctx, api.RunFilter{Namespace: job.Namespace, Job: job.Name}, page, api.Read{})
		if err != nil {
			return nil, err
		}
		for i := range list.Items {
			id := list.Items[i].ID
			if listed[id] {
				errs = append(errs, fmt.Errorf("run %s is listed twice", id))
			}
			listed[id] = true
		}
		page.Token, missing = list.NextPageToken, list.Incomplete
	}
	for id, at := range ended {
		if !listed[id] && (missing == nil || at >= missing.CompleteFrom) {
			errs = append(errs, fmt.Errorf("run %s of %s is not listed, and the list reports %+v", id, at, missing))
		}
	}
	return missing, errors.Join(errs[:min(len(errs), 5)]...)
}
