package warn

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// ofLinks checks the references of the jobs that the edit affects. In the remaining time, it checks those of the other
// applied jobs. Their problems are not consequences of the edit, so it is no failure to miss them.
func (w *warnings) ofLinks(s *state) {
	affected := s.affected()
	for _, key := range slices.SortedFunc(maps.Keys(affected), catalog.CompareKeys) {
		w.ofLinksOf(s, key, func(link model.Link) bool { return affected[key] || affected[link.To] || s.unchanged[key] })
	}
	incomplete := w.incomplete
	for _, result := range s.Result.Jobs {
		if _, checked := affected[result.Job]; !checked {
			w.ofLinksOf(s, result.Job, func(model.Link) bool { return true })
		}
	}
	w.incomplete = incomplete
}

func (w *warnings) ofLinksOf(s *state, key model.JobKey, wanted func(model.Link) bool) {
	spec := s.spec(key)
	if spec == nil || !slices.ContainsFunc(spec.Links(), wanted) || w.outOfTime() {
		return
	}
	reads := model.ReadsOf(spec)
	for _, link := range spec.Links() {
		if link.Foreign || !wanted(link) || w.outOfTime() {
			continue
		}
		for _, text := range s.problemsOf(spec, link, reads) {
			w.addf("%s: %s", placeOf(spec, link), text)
		}
	}
	for _, text := range slices.Concat(s.sharedWorkspaces(spec), s.mispairedDays(spec)) {
		w.addf("job %s: %s", key, text)
	}
}

// affected returns the jobs whose links must be checked. The value is true if that applies to all of a job's links:
// the job changes, or it inherits its run.time from a changed job. Otherwise it applies to links to those jobs.
func (s *state) affected() map[model.JobKey]bool {
	affected, names := map[model.JobKey]bool{}, map[string][]string{}
	var upstream []model.JobKey
	for key := range s.specs {
		if !s.changes(key) {
			continue
		}
		affected[key] = true
		if s.before.LatestVersion(key) != nil { // no stored job can refer to a new name
			upstream = append(upstream, key)
		}
	}
	followed := map[model.JobKey]bool{}
	for i := 0; i < len(upstream); i++ {
		names[upstream[i].Namespace] = append(names[upstream[i].Namespace], upstream[i].Name)
		for f := range s.before.Followers(upstream[i]) {
			if key := f.JobKey(); !followed[key] && !model.IsForeign(f.Upstream) {
				followed[key], affected[key], upstream = true, true, append(upstream, key)
			}
		}
	}
	for namespace := range names {
		for key := range s.before.Users(namespace, names[namespace]...) {
			if !affected[key] {
				affected[key] = false
			}
		}
	}
	return affected
}

// ofSharing reports the namespaces that use a job, and from which the edit withdraws it. It does not name their jobs,
// which the author may not be allowed to see.
func (w *warnings) ofSharing(s *state) {
	for _, key := range slices.SortedFunc(maps.Keys(s.specs), catalog.CompareKeys) {
		if !s.changes(key) || s.before.Job(key) == nil {
			continue
		}
		for _, namespace := range s.before.LatestVersion(key).Spec().SharedWith {
			if !s.spec(key).Admits(namespace) && !w.outOfTime() && s.isUsedFrom(namespace, key) {
				w.addf("job %s: jobs of the namespace %s follow it or wait for it, and will no longer be able to", key, namespace)
			}
		}
	}
}

// isUsedFrom reports whether a stored job of another namespace follows a job or waits for it, and still does after the edit.
func (s *state) isUsedFrom(namespace string, key model.JobKey) bool {
	users := slices.Collect(s.before.Users(namespace, key.NameIn(namespace)))
	for f := range s.before.Followers(key) {
		users = append(users, f.JobKey())
	}
	return slices.ContainsFunc(users, func(user model.JobKey) bool {
		spec := s.spec(user)
		return user.Namespace == namespace && spec != nil && slices.ContainsFunc(spec.Links(), func(l model.Link) bool { return l.To == key })
	})
}

func placeOf(spec *model.JobSpec, link model.Link) string {
	if link.Task != nil {
		return fmt.Sprintf("job %s, task %q", spec.Key(), link.Task.Name)
	}
	return fmt.Sprintf("job %s", spec.Key())
}

// problemsOf returns the ways in which a link would fail, or would not get the run or the date that its author expects.
func (s *state) problemsOf(spec *model.JobSpec, link model.Link, reads model.Reads) []string {
	target := s.spec(link.To)
	fails := func(why any) []string {
		return []string{fmt.Sprintf("it %s job %s, which will fail: %v", link.Kind, link.To.Name, why)}
	}
	switch err := link.Predict(target, reads); {
	case target == nil:
		return []string{fmt.Sprintf("it %s job %s, which will no longer exist: remove the reference, or keep that job", link.Kind, link.To.Name)}
	case err != nil:
		return fails(err)
	case link.Task != nil && s.inShadow(link.To) && !s.inShadow(spec.Key()):
		return fails(fmt.Sprintf(`that job is in shadow mode: run "rota shadow release %s"`, link.To))
	case link.Kind == model.LinkWait && target.Paused && !spec.Paused && len(target.Schedules) > 0:
		return fails("that job has paused = true, so its times are skipped: pause both jobs")
	case link.Kind == model.LinkWait:
		return s.problemsOfWait(spec, link.Task, target)
	case link.Kind == model.LinkAfter:
		return s.otherZone(target, spec)
	}
	return s.otherZone(spec, target)
}

// origin returns the job whose schedules give the runs of a job their run.time. That is the job itself, unless it only
// follows one other job.
func (s *state) origin(spec *model.JobSpec) *model.JobSpec {
	for n := 0; n < maxUpstreamJobs && len(spec.Schedules) == 0 && len(spec.After) == 1; n++ {
		spec = cmp.Or(s.spec(model.JobKey{Namespace: spec.Namespace, Name: spec.After[0]}), spec)
	}
	return spec
}

// otherZone reports a job that inherits its run.time, and reads it in UTC only because it names no zone. That is so if
// it has a schedule, or was applied before jobs inherited zones.
func (s *state) otherZone(starter, started *model.JobSpec) []string {
	if own, ok := started.Zone(); !ok || own != "" || s.inheritsZone(started.Key()) {
		return nil
	}
	zone, _ := starter.Zone()
	if zone == "" {
		starter = s.origin(starter)
		zone, _ = starter.Zone()
	}
	readsTime := func(t model.Task) bool { return slices.ContainsFunc(t.References(), model.IsTimeReference) }
	if cmp.Or(zone, "UTC") == "UTC" || !slices.ContainsFunc(started.Tasks, readsTime) {
		return nil
	}
	return []string{fmt.Sprintf("job %s reads run.time in UTC, so its dates can differ from those of job %s: set timezone = %q in job %[1]s", started.Name, starter.Name, zone)}
}

// sharedWorkspaces reports calls of the same job that can be active in the caller's workspace at the same time. The job
// may be written for that, so it is reported only when one of the two jobs changes.
func (s *state) sharedWorkspaces(spec *model.JobSpec) (found []string) {
	if !spec.Workspace {
		return nil
	}
	order := model.InOrder(spec)
	previous, settled := map[model.JobKey]int{}, map[model.JobKey]bool{}
	for i, task := range order {
		if !task.CallsJob() || !spec.UsesWorkspace(task) {
			continue
		}
		key := spec.LinkOf(task).To
		from, repeated := previous[key]
		previous[key] = i
		if !repeated || settled[key] || lastDependsOnFirst(order[from:i+1]) {
			continue
		}
		settled[key] = true
		called, changed := s.spec(key), s.changes(key) || s.changes(spec.Key())
		if changed && called != nil && !called.Exclusive() && spec.SharesWorkspaceWith(called) {
			found = append(found, fmt.Sprintf("tasks %q and %q can call job %s at the same time in one workspace, so its runs can overwrite each other's files: "+
				"set workspace = false in these tasks, or order them with depends_on", order[from].Name, task.Name, key.Name))
		}
	}
	return found
}

// lastDependsOnFirst reports whether the last of some tasks in topological order depends on the first, even indirectly.
func lastDependsOnFirst(order []*model.Task) bool {
	behind := map[string]bool{order[0].Name: true}
	for _, t := range order[1:] {
		behind[t.Name] = slices.ContainsFunc(t.DependsOn, func(name string) bool { return behind[name] })
	}
	return behind[order[len(order)-1].Name]
}
