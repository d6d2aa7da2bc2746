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
		alike, origin, sameFile := workOf(twin) == workOf(old), jobfile.Unknown, false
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
	renamed, err := findRenamed(ctx, client, file, keys, flags)
	if err != nil {
		return err
	}
	found[jobfile.Here] = append(found[jobfile.Here], renamed...)
	return s.reportMoves(found)
}

// maxDroppedInMove is how many jobs of a namespace may be dropped while the others are moved.
const maxDroppedInMove = 50

// findRenamed lists the jobs of this repository that a new job of the files replaces under another name, in another namespace. It reads
// only the namespaces outside the files that are small enough to have been moved whole, because that takes a request for each job.
func findRenamed(ctx context.Context, client *api.Client, file *jobfile.File, keys []model.JobKey, flags *pruneFlags) (renamed []string, _ error) {
	body, repos, stored := file.BodyWithSources(), file.Repositories(), setOf(keys)
	created, newJobs, covered, sizes := map[string]int{}, 0, map[string]bool{}, map[string]int{}
	for i := range body.Jobs {
		covered[body.Jobs[i].Namespace] = true
		if repos[i] != nil && !stored[body.Jobs[i].Key()] {
			created[workOf(&body.Jobs[i])] = i
			newJobs++
		}
	}
	for _, key := range keys {
		sizes[key.Namespace]++
	}
	others, err := readJobs(ctx, client, slices.DeleteFunc(slices.Clone(keys), func(key model.JobKey) bool {
		return covered[key.Namespace] || newJobs == 0 || sizes[key.Namespace] > newJobs+maxDroppedInMove || slices.Contains(flags.allowCopiesIn, key.Namespace)
	}))
	for i := 0; err == nil && i < len(others); i++ {
		old := others[i].Spec
		at, alike := created[workOf(old)]
		if !alike || body.Jobs[at].Name == old.Name {
			continue
		}
		var origin jobfile.Origin
		origin, _, err = originOf(ctx, client, repos[at], old.Key(), body.Sources[at])
		if origin == jobfile.Here {
			renamed = append(renamed, fmt.Sprintf("%s/%s (%s in the files)", old.Namespace, old.Name, body.Jobs[at].Key()))
		}
	}
	return renamed, err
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

// workOf returns a key that is equal for jobs whose tasks have the same names, commands and arguments.
func workOf(job *model.JobSpec) string {
	var work [][]string
	for i := range job.Tasks {
		work = append(work, append([]string{job.Tasks[i].Name, job.Tasks[i].Command}, job.Tasks[i].Args...))
	}
	return string(model.Marshal(work))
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
