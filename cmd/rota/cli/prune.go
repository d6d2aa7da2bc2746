package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/cli/jobfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxPruneProblems bounds the jobs that the refusal of a prune names; the rest are counted.
const maxPruneProblems = 10

// jobsToPrune returns the jobs that --prune deletes. It changes nothing, and returns an error if one of them is defined
// in a subdirectory or is needed by a job that remains.
func (a *app) jobsToPrune(ctx context.Context, client *api.Client, file *jobfile.File) ([]model.JobKey, error) {
	unwanted, err := a.unwanted(ctx, client, file.Jobs)
	if err != nil || len(unwanted) == 0 {
		return nil, err
	}
	if err := checkSubdirectories(ctx, file, unwanted); err != nil {
		return nil, err
	}
	// The cluster adds the notify blocks of the namespace's defaults, which can start jobs too.
	tried, err := client.Put(ctx, file.Body(), true)
	if err != nil {
		return nil, explainWaitRefusal(err)
	}
	return unwanted, checkStillNeeded(slices.Concat(file.Jobs, tried.Completed), unwanted)
}

func checkSubdirectories(ctx context.Context, file *jobfile.File, unwanted []model.JobKey) error {
	const fix = "nothing was changed. Add --recursive to apply the subdirectories too, or name the files (DIR/*.hcl) to ignore them"
	below, err := file.DefinedBelow(ctx, unwanted)
	if err != nil {
		return fmt.Errorf("--prune cannot tell whether it would delete jobs that a subdirectory defines: %w; %s", err, fix)
	}
	var problems []string
	for _, key := range unwanted {
		if name, ok := below[key]; ok {
			problems = append(problems, fmt.Sprintf("%s (%s)", key, name))
		}
	}
	if len(problems) == 0 {
		return nil
	}
	return jobfile.Bad(fmt.Errorf("--prune would delete jobs that a subdirectory defines: %s; %s", listProblems(problems), fix))
}

// checkStillNeeded refuses to delete a job that one of the remaining jobs follows or starts.
func checkStillNeeded(jobs []model.JobSpec, unwanted []model.JobKey) error {
	deleted := make(map[model.JobKey]bool, len(unwanted))
	for _, key := range unwanted {
		deleted[key] = true
	}
	var problems []string
	for i := range jobs {
		job := &jobs[i]
		needs := func(name, how string) {
			if key := (model.JobKey{Namespace: job.Namespace, Name: name}); deleted[key] && !deleted[job.Key()] {
				problems = append(problems, fmt.Sprintf("%s (job %s %s)", key, job.Key(), how))
			}
		}
		for _, name := range job.After {
			needs(name, "follows it with after")
		}
		for n := range job.Notify {
			if job.Notify[n].Kind == model.NotifyJob {
				needs(job.Notify[n].Job, `starts it with notify "job"`)
			}
		}
	}
	if len(problems) == 0 {
		return nil
	}
	slices.Sort(problems)
	return jobfile.Bad(fmt.Errorf("--prune would delete jobs that remaining jobs need: %s; nothing was changed. Add the files of those jobs, or remove the references to them",
		listProblems(slices.Compact(problems))))
}

func listProblems(problems []string) string {
	if more := len(problems) - maxPruneProblems; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(problems[:maxPruneProblems], ", "), more)
	}
	return strings.Join(problems, ", ")
}
