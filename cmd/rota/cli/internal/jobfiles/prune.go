package jobfiles

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Values of --prune-kinds.
const (
	pruneJobs      = "jobs"
	pruneReceivers = "receivers"
	pruneCalendars = "calendars"
	pruneDefaults  = "defaults"
	prunePools     = "pools"
	pruneApps      = "executor-apps"
	pruneAll       = "all"
)

// PruneKinds returns the values of --prune-kinds.
func PruneKinds() []string {
	return []string{pruneJobs, pruneReceivers, pruneCalendars, pruneDefaults, prunePools, pruneApps, pruneAll}
}

// pruneFlags selects what apply deletes because no file declares it.
type pruneFlags struct {
	on, allNamespaces bool
	kinds             []string
	// allowCopiesIn lists the namespaces whose jobs are never treated as the old copies of moved jobs.
	allowCopiesIn []string
}

func (p *pruneFlags) add(cmd *cobra.Command, usage string) {
	cmd.Flags().BoolVar(&p.on, "prune", false, usage)
	cmd.Flags().BoolVar(&p.allNamespaces, "all-namespaces", false, "with --prune: cover every namespace that the files use, not only --namespace")
	cmd.Flags().StringSliceVar(&p.kinds, "prune-kinds", []string{pruneJobs}, "with --prune: the `KINDS` to cover: "+strings.Join(PruneKinds(), ", "))
	cmd.Flags().StringSliceVar(&p.allowCopiesIn, "allow-copies-in", nil, "with --prune: do not treat jobs of the same name in these `NAMESPACES` as moved")
}

func (p *pruneFlags) covers(kind string) bool {
	return p.on && (slices.Contains(p.kinds, kind) || slices.Contains(p.kinds, pruneAll))
}

// check refuses flags that contradict each other.
func (p *pruneFlags) check(cmd *cobra.Command, namespace string) error {
	switch {
	case !p.on && (p.allNamespaces || cmd.Flags().Changed("prune-kinds") || len(p.allowCopiesIn) > 0):
		return app.Usagef(cmd, "--allow-copies-in, --all-namespaces and --prune-kinds require --prune")
	case p.on && namespace == api.AllNamespaces:
		return app.Usagef(cmd, "--prune cannot be used with --namespace %q: name one namespace, or use --all-namespaces for those of the files", namespace)
	}
	for _, kind := range p.kinds {
		if !slices.Contains(PruneKinds(), kind) {
			return app.Usagef(cmd, "invalid --prune-kinds %q: use a list of %s", kind, strings.Join(PruneKinds(), ", "))
		}
	}
	return nil
}

// checkFiles refuses to prune a namespace that the files do not use. That would empty the namespace, and almost always
// means that another one was intended.
func (p *pruneFlags) checkFiles(cmd *cobra.Command, body *api.PutJobs, namespace string) error {
	if !p.on || p.allNamespaces {
		return nil
	}
	noun, used := "job", namespacesOfJobs(body.Jobs)
	if !p.covers(pruneJobs) {
		noun, used = "declaration", body.Namespaces()
	}
	switch onlyPools := !slices.ContainsFunc(p.kinds, func(kind string) bool { return kind != prunePools }); {
	case onlyPools || slices.Contains(used, namespace):
		return nil
	case len(used) == 0:
		return app.Usagef(cmd, `--prune would delete every %s of the namespace %s, because the files have no %[1]s; nothing was changed. Omit --prune, or use "rota delete"`, noun, namespace)
	}
	return app.Usagef(cmd, "--prune would delete every %s of the namespace %s, because the files have %[1]ss only in %[3]s; nothing was changed. To prune there, add --namespace %s or --all-namespaces",
		noun, namespace, strings.Join(used, ", "), used[0])
}

func namespacesOfJobs(jobs []model.JobSpec) []string { return (&api.PutJobs{Jobs: jobs}).Namespaces() }

// surplus lists the objects of the cluster that --prune deletes.
type surplus struct {
	jobs     []model.JobKey
	others   []declaration
	warnings []string
	// spared has the namespace of each job that is kept because the files have no job in its namespace.
	spared []string
}

// findSurplus returns the objects that --prune deletes. It changes nothing, and returns an error if one of them is
// defined in a subdirectory or is needed by a job of the files, or if a moved job would run twice.
func findSurplus(ctx context.Context, a *app.App, client *api.Client, file *jobfile.File, flags *pruneFlags) (s surplus, err error) {
	if !flags.on {
		return s, nil
	}
	body, namespaces, listed := file.Body(), []string{a.Namespace}, a.Namespace
	if flags.allNamespaces {
		namespaces, listed = body.Namespaces(), api.AllNamespaces
	}
	if flags.covers(pruneJobs) {
		if err := s.findJobs(ctx, client, file, listed, flags); err != nil {
			return s, err
		}
		if err := checkPrunedJobs(ctx, client, file, s.jobs); err != nil {
			return s, err
		}
	}
	if s.others, err = undeclared(ctx, client, &body, namespaces, flags); err != nil || len(s.others) == 0 {
		return s, err
	}
	if err := s.keepUsed(ctx, client, body.Jobs); err != nil {
		return s, err
	}
	return s, checkPrunedDeclarations(ctx, file, s.others)
}

// findJobs adds the jobs of a namespace, or of api.AllNamespaces, that are in no file. It spares a namespace in which the
// files have no job, because its jobs probably come from other files.
func (s *surplus) findJobs(ctx context.Context, client *api.Client, file *jobfile.File, namespace string, flags *pruneFlags) error {
	keys, err := jobKeys(ctx, client, api.AllNamespaces)
	if err != nil {
		return err
	}
	keep, covered := model.KeysOf(file.Jobs), namespacesOfJobs(file.Jobs)
	for _, key := range keys {
		_, hasJobs := slices.BinarySearch(covered, key.Namespace)
		switch {
		case namespace != api.AllNamespaces && key.Namespace != namespace:
		case !hasJobs:
			s.spared = append(s.spared, key.Namespace)
		case !keep[key]:
			s.jobs = append(s.jobs, key)
		}
	}
	return s.checkMoves(ctx, client, file, keys, flags)
}

// noteSpared names the namespaces that were not pruned. That is no warning, because it is normal in a shared cluster.
func (s *surplus) noteSpared(a *app.App, cmd *cobra.Command) {
	if len(s.spared) > 0 && !a.JSON() {
		names := listProblems(slices.Compact(slices.Sorted(slices.Values(s.spared))))
		fmt.Fprintf(cmd.ErrOrStderr(), "These namespaces keep all their jobs, because the files have no job in them: %s.\n", render.Clean(names))
	}
}

// send applies a request or makes a dry run of it. The warnings of the response include the consequences of the prune.
func (s *surplus) send(ctx context.Context, body api.PutJobs, request func(context.Context, api.PutJobs) (api.PutAnswer, error)) (api.PutAnswer, error) {
	// Pruned defaults are sent as empty defaults, so that the jobs of the same request no longer inherit them.
	body.Defaults = slices.Clone(body.Defaults)
	for _, d := range s.others {
		if d.Kind == model.DeclaredDefaults {
			body.Defaults = append(body.Defaults, model.NamespaceDefaults{Namespace: d.Namespace})
		}
	}
	body.Deleting, body.MinFormat = s.jobs, model.FeatureScripts.Format() // the defaults have last changed with scripts
	answer, err := request(ctx, body)
	answer.Declared = slices.DeleteFunc(answer.Declared, func(r model.DeclaredResult) bool {
		return r.Kind == model.DeclaredDefaults && slices.Contains(s.others, declaration{Kind: r.Kind, Namespace: r.Namespace})
	})
	answer.Warnings = slices.Concat(answer.Warnings, s.warnings)
	return answer, err
}

// delete deletes the jobs first, because the cluster does not delete anything that a job refers to.
func (s *surplus) delete(ctx context.Context, client *api.Client) error {
	failed := func(done int, name fmt.Stringer, err error) error {
		return fmt.Errorf("the files were applied, but pruning stopped after %d of %d deletions; run the command again to finish it. Deleting %s: %w",
			done, len(s.jobs)+len(s.others), name, err)
	}
	for i, key := range s.jobs {
		if err := client.DeleteJob(ctx, key, 0); err != nil {
			return failed(i, key, err)
		}
	}
	for i, d := range s.others {
		if err := d.delete(ctx, client); err != nil {
			return failed(len(s.jobs)+i, d, err)
		}
	}
	return nil
}
