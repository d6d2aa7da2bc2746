package jobfiles

import (
	"context"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxPruneProblems bounds the jobs that the refusal of a prune names; the rest are counted.
const maxPruneProblems = 10

// checkPrunedJobs returns an error if one of the jobs is defined in a subdirectory or is needed by a job that remains.
func checkPrunedJobs(ctx context.Context, client *api.Client, file *jobfile.File, unwanted []model.JobKey) error {
	if len(unwanted) == 0 {
		return nil
	}
	if err := checkSubdirectories(ctx, file, unwanted); err != nil {
		return err
	}
	// The cluster adds the notify blocks of the namespace's defaults, which can start jobs too.
	tried, err := client.DryRun(ctx, file.Body())
	if err != nil {
		return err
	}
	return checkStillNeeded(slices.Concat(file.Jobs, tried.Completed), unwanted)
}

const subdirectoryFix = "nothing was changed. Add --recursive to apply the subdirectories too, or name the files (DIR/*.hcl) to ignore them"

func checkSubdirectories(ctx context.Context, file *jobfile.File, unwanted []model.JobKey) error {
	below, err := file.DefinedBelow(ctx, unwanted)
	if err != nil {
		return fmt.Errorf("--prune cannot tell whether it would delete jobs that a subdirectory defines: %w; %s", err, subdirectoryFix)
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
	return jobfile.Bad(fmt.Errorf("--prune would delete jobs that a subdirectory defines: %s; %s", listProblems(problems), subdirectoryFix))
}

// checkStillNeeded refuses to delete a job that one of the remaining jobs follows, starts or waits for.
func checkStillNeeded(jobs []model.JobSpec, unwanted []model.JobKey) error {
	deleted := setOf(unwanted)
	var problems []string
	for i := range jobs {
		job := &jobs[i]
		for _, link := range job.Links() {
			if deleted[link.To] && !deleted[job.Key()] {
				problems = append(problems, fmt.Sprintf("%s (job %s %s it)", link.To, job.Key(), link.Kind))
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

func listProblems(problems []string) string { return model.Few(problems, maxPruneProblems) }

// undeclared returns the receivers, calendars, defaults and pools that the flags cover and the files do not declare.
func undeclared(ctx context.Context, client *api.Client, body *api.PutJobs, namespaces []string, flags *pruneFlags) ([]declaration, error) {
	stored, err := readDeclarations(ctx, client, flags.covers)
	declared := setOf(declarationsOf(body))
	return slices.DeleteFunc(declarationsOf(&stored), func(d declaration) bool {
		return declared[d] || d.Kind != declaredPool && !slices.Contains(namespaces, d.Namespace)
	}), err
}

// keepUsed spares the declarations that remaining jobs of other files refer to, with a warning for each.
func (s *surplus) keepUsed(ctx context.Context, client *api.Client, applied []model.JobSpec) error {
	keys, err := jobKeys(ctx, client, api.AllNamespaces)
	if err != nil {
		return err
	}
	known, namespaces := model.KeysOf(applied), map[string]bool{}
	for _, key := range s.jobs {
		known[key] = true
	}
	for _, d := range s.others {
		namespaces[d.Namespace] = true // a pool has none, and any job may use it
	}
	jobs, err := readJobs(ctx, client, slices.DeleteFunc(keys, func(key model.JobKey) bool { return known[key] || !namespaces[""] && !namespaces[key.Namespace] }))
	users, inNamespace := map[declaration]model.JobKey{}, map[string]model.JobKey{}
	for i := range slices.Backward(jobs) {
		inNamespace[jobs[i].Namespace] = jobs[i].Key()
		for _, d := range referencesOf(jobs[i].Spec) {
			users[d] = jobs[i].Key()
		}
	}
	s.others = slices.DeleteFunc(s.others, func(d declaration) bool {
		job, used := users[d]
		if d.Kind == declaredReceiver || d.Kind == model.DeclaredDefaults { // they apply to every job of their namespace
			job, used = inNamespace[d.Namespace]
		}
		if used {
			s.warnings = append(s.warnings, fmt.Sprintf("%s is in no file, but is kept because job %s uses it", d, job))
		}
		return used
	})
	return err
}

// checkPrunedDeclarations is like checkPrunedJobs for the other objects.
func checkPrunedDeclarations(ctx context.Context, file *jobfile.File, unwanted []declaration) error {
	if len(unwanted) == 0 {
		return nil
	}
	switch name, err := file.DeclaringBelow(ctx); {
	case err != nil:
		return err
	case name != "":
		return jobfile.Bad(fmt.Errorf("--prune would delete %s, which %s may declare; %s", unwanted[0], name, subdirectoryFix))
	}
	deleted := setOf(unwanted)
	var problems []string
	for i := range file.Jobs {
		for _, d := range referencesOf(&file.Jobs[i]) {
			if deleted[d] {
				deleted[d], problems = false, append(problems, fmt.Sprintf("%s (job %s uses it)", d, file.Jobs[i].Key()))
			}
		}
	}
	if len(problems) == 0 {
		return nil
	}
	return jobfile.Bad(fmt.Errorf("--prune would delete objects that jobs in the files need: %s; nothing was changed. Declare them in the files, or omit their kind from --prune-kinds",
		listProblems(problems)))
}

// checkMayDelete refuses, before anything is applied, deletions that only an admin may make.
func checkMayDelete(ctx context.Context, client *api.Client, unwanted []declaration) error {
	at := slices.IndexFunc(unwanted, declaration.needsAdmin)
	if at < 0 {
		return nil
	}
	me, err := client.WhoAmI(ctx)
	if err == nil && me.Role != model.RoleAdmin {
		return fmt.Errorf("--prune would delete %s, which requires an admin; nothing was changed. Use an admin's token, or omit its kind from --prune-kinds", unwanted[at])
	}
	return err
}

// needsAdmin reports whether only an admin may delete objects of this kind.
func (d declaration) needsAdmin() bool {
	return d.Kind != declaredReceiver && d.Kind != model.DeclaredCalendar
}

// rightsOf returns the request to check that a token may apply the files and delete the surplus, or nil for no token.
func (s *surplus) rightsOf(token string) *api.RightsCheck {
	if token == "" {
		return nil
	}
	check := &api.RightsCheck{Token: token, NeedsAdmin: slices.ContainsFunc(s.others, declaration.needsAdmin)}
	for _, d := range s.others {
		if d.Kind == declaredReceiver {
			check.DeletingReceivers = append(check.DeletingReceivers, d.key())
		}
	}
	return check
}

func setOf[T comparable](items []T) map[T]bool {
	set := make(map[T]bool, len(items))
	for _, item := range items {
		set[item] = true
	}
	return set
}
