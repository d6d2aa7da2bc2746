package apply

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// checkSharedLastSuccess refuses an edit after which runs that load different data would share a last success. It
// ignores the jobs that the edit does not change, so a stored job can be exported and applied again.
func checkSharedLastSuccess(v *fsm.View, jobs []model.JobSpec) error {
	edited, calls := map[model.JobKey]*model.JobSpec{}, map[model.JobKey][]model.Link{}
	for i := range jobs {
		edited[jobs[i].Key()] = &jobs[i]
	}
	loader := func(key model.JobKey) *model.JobSpec {
		if spec := edited[key]; spec != nil && readsSuccess(spec) {
			return spec
		} else if version := v.LatestVersion(key); spec == nil && version != nil && (version.Outline().ReadsLastSuccess || version.Outline().ReadsTaskLastSuccess) {
			return version.Spec()
		}
		return nil
	}
	affected := map[model.JobKey]bool{}
	for i := range jobs {
		spec := &jobs[i]
		var loaders []model.JobKey
		if readsSuccess(spec) {
			loaders = append(loaders, spec.Key())
		}
		for _, link := range spec.Links() {
			if link.Kind == model.LinkCall && loader(link.To) != nil {
				loaders, calls[link.To] = append(loaders, link.To), append(calls[link.To], link)
			}
		}
		if len(loaders) > 0 && !isStored(v, spec) {
			for _, key := range loaders {
				affected[key] = true
			}
		}
	}
	var wrong []api.Diagnostic
	for _, key := range slices.SortedFunc(maps.Keys(affected), catalog.CompareKeys) {
		calls[key] = append(calls[key], storedCalls(v, key, edited)...)
		if problem := sharingProblem(loader(key), calls[key]); problem != "" && len(wrong) < maxDiagnostics {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("job %s: %s", key, problem)})
		}
	}
	return respond.Refused(wrong)
}

func readsSuccess(spec *model.JobSpec) bool {
	return spec.ReadsLastSuccess() || spec.ReadsTaskLastSuccess()
}

// sharingProblem describes who would share a last success of a job, and the fix. It returns "" if nobody would.
func sharingProblem(spec *model.JobSpec, calls []model.Link) string {
	const format = "%s would share one %s, so the success of one would make another miss data: %s"
	for _, t := range model.LoadsOf(spec, model.IsSuccessReference).Readers {
		if t.Shards.ForEachNode() && !t.Shards.Divides() {
			return fmt.Sprintf(format, fmt.Sprintf("the nodes of task %q", t.Name), "last success",
				`move the work to a job that reads run.task_last_success, and call it from a per_node task with driver = "job" and params = { host = node.name }`)
		}
	}
	if spec.ReadsLastSuccess() {
		if sharers := sharersOfLastSuccess(spec, calls); sharers != "" {
			return fmt.Sprintf(format, sharers, "run.last_success", "use run.task_last_success, which is kept for each set of params")
		}
	}
	for _, call := range calls {
		if spec.ReadsTaskLastSuccess() && call.Task.CallsPerShard() && !paramsTellShardsApart(spec, call.Task) {
			return fmt.Sprintf(format, fmt.Sprintf("the runs that the shards of task %q call", call.Task.Name), "run.task_last_success", "pass shard.name in params")
		}
	}
	return ""
}

func paramsTellShardsApart(called *model.JobSpec, call *model.Task) bool {
	ofShard := func(name string) bool { return strings.HasPrefix(name, "shard.") || strings.HasPrefix(name, "node.") }
	return slices.ContainsFunc(called.Params, func(p model.Param) bool {
		return slices.ContainsFunc(call.ReferencesIn(call.Other.Params[p.Name]), ofShard)
	})
}

// storedCalls returns the calls of a job from the jobs that are not edited.
func storedCalls(v *fsm.View, called model.JobKey, edited map[model.JobKey]*model.JobSpec) (calls []model.Link) {
	for user := range v.Users(called.Namespace, called.Name) {
		for _, link := range v.LatestVersion(user).Spec().Links() {
			if edited[user] == nil && link.Kind == model.LinkCall && link.To == called {
				calls = append(calls, link)
			}
		}
	}
	return calls
}

// isStored reports whether a job's latest version has the given content.
func isStored(v *fsm.View, spec *model.JobSpec) bool {
	version, stored := &model.JobVersion{}, v.LatestVersion(spec.Key())
	version.SetSpec(spec)
	return stored != nil && stored.SameButForCalendars(version)
}

// sharersOfLastSuccess describes the runs of a job that load different data, or returns "".
func sharersOfLastSuccess(spec *model.JobSpec, calls []model.Link) string {
	var given []map[string]string
	for i := range spec.Schedules {
		given = append(given, spec.Schedules[i].Params)
	}
	for _, call := range calls {
		if call.Task.CallsPerShard() {
			return fmt.Sprintf("the runs that the shards of task %q call", call.Task.Name)
		}
		shown := maps.Clone(call.Task.Other.Params)
		for name, text := range shown {
			shown[name] = call.Task.Show(text)
		}
		given = append(given, shown)
	}
	loads := model.LoadsOf(spec, model.IsLastSuccess)
	// In a job that starts in another way, a run to which a person gives other params is a side run.
	onlyByHand := len(given)+len(spec.After)+len(spec.Triggers) == 0
	steps := loads.Steps(loads.Readers, nil)
	for i := range spec.Params {
		p := &spec.Params[i]
		differs := func(params map[string]string) bool { return valueOf(p, params) != valueOf(p, given[0]) }
		reads := func(t *model.Task) bool { return slices.Contains(t.References(), "params."+p.Name) }
		varies := slices.Contains(spec.OverlapBy, p.Name) || slices.ContainsFunc(given, differs) || onlyByHand && (p.Default == nil || slices.ContainsFunc(steps, reads))
		if varies && !isMode(p, loads.Readers) {
			return fmt.Sprintf("the runs with different values of param %q", p.Name)
		}
	}
	return ""
}

// isMode reports whether a param chooses between a full and an incremental load: an expression reads it together
// with run.last_success, and does not copy it into its result.
func isMode(p *model.Param, readers []*model.Task) bool {
	combines := func(e model.Expr) bool {
		return slices.Contains(e.Reads, model.LastSuccessReference) && slices.Contains(e.Reads, "params."+p.Name) && !slices.Contains(e.Copies, "params."+p.Name)
	}
	return slices.ContainsFunc(readers, func(t *model.Task) bool { return slices.ContainsFunc(t.Exprs, combines) })
}

func valueOf(p *model.Param, given map[string]string) string {
	if value, ok := given[p.Name]; ok || p.Default == nil {
		return value
	}
	return *p.Default
}
