package jobfiles

import (
	"context"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const allowCopies = "If both copies should run, for example one from each branch, add --allow-copies-in with the other namespace"

// checkMoves refuses a prune that would leave a job running in the namespace from which the files have moved it. keys
// lists all jobs of the cluster. If Git cannot tell where a job came from, it adds a warning instead, but only with --all-namespaces.
func (s *surplus) checkMoves(ctx context.Context, client *api.Client, file *jobfile.File, keys []model.JobKey, flags *pruneFlags) error {
	body, byName := file.BodyWithSources(), map[string]int{}
	for i := range body.Jobs {
		byName[body.Jobs[i].Name] = i
	}
	wanted, stored, deleted := model.KeysOf(body.Jobs), setOf(keys), setOf(s.jobs)
	namesakes, err := readJobs(ctx, client, slices.DeleteFunc(slices.Clone(keys), func(key model.JobKey) bool {
		_, named := byName[key.Name]
		return !named || wanted[key] || deleted[key] || slices.Contains(flags.allowCopiesIn, key.Namespace)
	}))
	if err != nil {
		return err
	}
	repos, found := file.Repositories(), map[jobfile.Origin][]string{}
	for i := range namesakes {
		old, at := namesakes[i].Spec, byName[namesakes[i].Name]
		twin := &body.Jobs[at]
		alike, origin, sameFile := slices.EqualFunc(twin.Tasks, old.Tasks, sameWork), jobfile.Unknown, false
		if repos[at] != nil {
			origin, sameFile, err = originOf(ctx, client, repos[at], old.Key(), body.Sources[at])
			if err != nil && (alike || sameFile) {
				return fmt.Errorf("--prune cannot tell whether job %s was moved to %s: %w; nothing was changed. %s", old.Key(), twin.Key(), err, allowCopies)
			}
		}
		if origin == jobfile.Here || origin == jobfile.Truncated && (alike || sameFile) || origin == jobfile.Unknown && flags.allNamespaces && alike && !stored[twin.Key()] {
			found[origin] = append(found[origin], fmt.Sprintf("%s/%s (%s in the files)", old.Namespace, old.Name, twin.Key()))
		}
	}
	return s.reportMoves(found)
}

func (s *surplus) reportMoves(found map[jobfile.Origin][]string) error {
	if moved := found[jobfile.Here]; moved != nil {
		return jobfile.Bad(fmt.Errorf(`these jobs came from this repository, and would keep running in namespaces that --prune does not cover: %s; `+
			`nothing was changed. %s. If the jobs were moved, remove the old copies with "rota delete"`, listProblems(moved), allowCopies))
	}
	if unclear := found[jobfile.Truncated]; unclear != nil {
		return jobfile.Bad(fmt.Errorf(`--prune cannot tell in a shallow clone whether these jobs were moved to another namespace, and would run twice: %s; `+
			`nothing was changed. Fetch the history with "git fetch --unshallow", or with "fetch-depth: 0" in GitHub Actions. %s`, listProblems(unclear), allowCopies))
	}
	if similar := found[jobfile.Unknown]; similar != nil {
		s.warnings = append(s.warnings, `if these jobs were moved to another namespace, they run twice until you remove them with "rota delete": `+
			listProblems(similar)+". "+allowCopies)
	}
	return nil
}

func sameWork(a, b model.Task) bool {
	return a.Name == b.Name && a.Command == b.Command && slices.Equal(a.Args, b.Args)
}

// originOf reports where a stored job came from, and whether its file had the same name as that of its namesake. A job
// that leaves its namespace to a flag or a variable may be meant for several, such as staging and production.
func originOf(ctx context.Context, client *api.Client, repo *jobfile.Repository, old model.JobKey, namesake model.JobSource) (_ jobfile.Origin, sameFile bool, _ error) {
	applied, err := client.JobSource(ctx, old, 0, "")
	if err != nil || !jobfile.NamesNamespace(applied.Text) && !jobfile.NamesNamespace(namesake.Text) {
		return jobfile.Unknown, false, err
	}
	origin, err := repo.OriginOf(ctx, old, applied.Commit, applied.Form == api.FormSpec || jobfile.NamesNamespace(applied.Text))
	if err != nil {
		origin = jobfile.Unknown
	}
	return origin, applied.File == namesake.File, err
}
