package warn

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/trigger"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// ofCluster reports work that could not run in the cluster as it is now.
func (w *warnings) ofCluster(s *state) {
	w.ofBackfills(s.before, s.Jobs)
	w.ofPools(s.before, s.Jobs, s.Result.Pools)
	w.ofSecrets(s.before, s.Jobs)
	w.ofTriggers(s.before, s.Jobs)
	for _, text := range placement.Warnings(s.before, s.Jobs) {
		w.addf("%s", text)
	}
}

// ofMistakes reports settings that are probably unintended in the jobs that change.
func (w *warnings) ofMistakes(s *state) {
	for i := range s.Jobs {
		spec := &s.Jobs[i].Spec
		if !s.changes(spec.Key()) {
			continue
		}
		if w.outOfTime() {
			return
		}
		for _, finding := range lint.Check(spec) {
			w.addf("%s", finding)
		}
		for _, text := range cronspec.Warnings(spec, s.At) {
			w.addf("job %s: %s", spec.Key(), text)
		}
		if next := s.Jobs[i].Next; len(next) > 0 && slices.Max(next) == 0 {
			w.addf("job %s: no time of its schedule is still to come: it will not run by itself", spec.Key())
		}
	}
}

// ofBackfills warns of a version that blocks the times which are queued for its job.
func (w *warnings) ofBackfills(v *fsm.View, jobs []model.PutJob) {
	for i := range jobs {
		spec := &jobs[i].Spec
		for b := range v.QueuedBackfills(spec.Key()) {
			if why := cmp.Or(fsm.BackfillObstacle(spec), fsm.ScheduleObstacle(b, spec)); why != "" {
				w.addf("job %s: its backfill queue is blocked, because %s", spec.Key(), why)
			}
			break
		}
	}
}

// ofTriggers: a boot or a path that no node watches starts nothing, and nothing would show that.
func (w *warnings) ofTriggers(v *fsm.View, jobs []model.PutJob) {
	for i := range jobs {
		spec := &jobs[i].Spec
		rules := spec.WatchRules()
		if rules == nil {
			continue
		}
		format, watched, refused := spec.Format(), false, false
		for n := range v.Nodes() {
			accepts := n.Accepts(spec.Namespace) && n.Understands(format)
			refused = refused || !n.Gone() && !accepts
			if watched = !n.Gone() && accepts && trigger.Watches(n, rules); watched {
				break
			}
		}
		switch {
		case watched:
		case refused:
			w.addf("job %s: no node watches its triggers: none that accepts the job is in its region and meets its constraints", spec.Key())
		default:
			w.addf("job %s: no node watches its triggers: none is in its region and meets its constraints", spec.Key())
		}
	}
}

// ofPools: apply checks the jobs that come with it against the pools, and leaves
// those that there are alone. They wait, and nobody would know why.
func (w *warnings) ofPools(v *fsm.View, jobs []model.PutJob, pools []model.PoolResult) {
	limits := map[string]int{}
	for _, result := range pools {
		if !result.Changed || result.Created {
			continue
		}
		pool := v.Pool(result.Name)
		if pool == nil {
			continue
		}
		if pool.Jobs > 0 {
			limits[pool.Name] = result.Limit
		}
		if pool.Used > result.Limit {
			w.addf("pool %s: %d of it are in use, and its limit is %d now; running attempts continue, and no more start until less is in use",
				pool.Name, pool.Used, result.Limit)
		}
	}
	if len(limits) == 0 {
		return
	}
	applied := map[model.JobKey]bool{}
	for i := range jobs {
		applied[jobs[i].Spec.Key()] = true
	}
	for job := range v.Jobs(model.JobKey{}) {
		if version := v.Version(job.Key(), job.Version); version != nil && !applied[job.Key()] && !job.Deleting {
			w.ofPoolUses(version.Spec(), limits)
		}
	}
}

func (w *warnings) ofPoolUses(spec *model.JobSpec, limits map[string]int) {
	for i := range spec.Tasks {
		for _, use := range spec.Tasks[i].Pools {
			if limit, changed := limits[use.Name]; changed && use.Weight > limit {
				w.addf("job %s, task %q: it takes %d of pool %s, whose limit is %d now; it would wait until that is raised, or the job changed",
					spec.Key(), spec.Tasks[i].Name, use.Weight, use.Name, limit)
			}
		}
	}
}

// ofSecrets: one that is missing may be put later, or is another namespace's.
func (w *warnings) ofSecrets(v *fsm.View, jobs []model.PutJob) {
	for i := range jobs {
		spec := &jobs[i].Spec
		for _, name := range spec.Secrets() {
			if v.Secret(spec.Namespace, name) == nil {
				w.addf("job %s: it needs a secret that is missing: %s", spec.Key(), model.NoSecret(spec.Namespace, name))
			}
		}
	}
}
