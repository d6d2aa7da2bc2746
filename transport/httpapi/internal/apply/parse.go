package apply

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// These limits keep the memory that the files of one request take below 32 times the size of the largest body.
// HeldTokens has room for the largest source that jobspec parses, together with the tasks of one job.
var jobFileLimits = jobspec.Limits{Tokens: 4_000_000, HeldTokens: 1_200_000}

// parseFile reads one job file. Jobs without a namespace belong to the given one, and pools that the file does not
// declare are looked up in v. If there are diagnostics, the file is refused.
func parseFile(v *fsm.View, name string, body []byte, namespace string) (api.PutJobs, []api.Diagnostic) {
	return parseJobs(v, []jobspec.Source{jobspec.NewSource(name, body)}, jobspec.Options{Namespace: namespace, NoInputs: true})
}

// parseFiles is like parseFile, but reads several files and the values of their variables.
func parseFiles(v *fsm.View, files *api.PlanRequest, namespace string) (api.PutJobs, []api.Diagnostic) {
	var sources []jobspec.Source
	for _, f := range files.Files {
		sources = append(sources, jobspec.NewSource(f.Name, []byte(f.Text)))
	}
	opt := jobspec.Options{Namespace: namespace}
	for _, name := range slices.Sorted(maps.Keys(files.Variables)) {
		value := jobspec.Source{Name: "variable " + name, Bytes: []byte(files.Variables[name])}
		opt.Inputs = append(opt.Inputs, jobspec.Input{Source: value, Variable: name})
	}
	return parseJobs(v, sources, opt)
}

func parseJobs(v *fsm.View, sources []jobspec.Source, opt jobspec.Options) (api.PutJobs, []api.Diagnostic) {
	opt.Limits = jobFileLimits
	opt.IsStored = func(spec *model.JobSpec) bool {
		stored := currentVersion(v, spec.Key())
		return stored != nil && stored.ExplicitSpec().ResultsFrom(spec, defaultsForEdit(v, stored))
	}
	content, diags := jobspec.Decode(sources, opt)
	if !diags.HasErrors() {
		diags = content.CheckPools(v.PoolLimit)
	}
	if !diags.HasErrors() {
		return api.PutJobs{
			Jobs: append([]model.JobSpec{}, content.Jobs...), Pools: content.Pools, Receivers: content.Receivers, Calendars: content.Calendars, Defaults: content.Defaults,
			Apps: content.Apps, Sources: content.Sources,
		}, nil
	}
	var problems []api.Diagnostic
	for _, p := range jobspec.Problems(diags) {
		problems = append(problems, api.Diagnostic{
			Summary: p.Summary, Detail: p.Detail, File: p.File, Line: p.Line, Column: p.Column, Warning: p.Severity == "warning",
		})
	}
	return api.PutJobs{}, problems
}
