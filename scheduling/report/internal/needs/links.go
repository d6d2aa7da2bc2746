package needs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// checkFollowers records the active jobs that cannot start because they run after an idle job. Apply itself reports the
// followers of a deleted job as stalled.
func (s *surveyor) checkFollowers(kind string, idle model.JobKey) {
	for f := range s.view.Followers(idle) {
		follower := s.activeJob(f.JobKey())
		if follower == nil || s.view.UpstreamJob(f.Namespace, f.Upstream) == nil {
			continue
		}
		isActive := func(name string) bool {
			other := s.view.UpstreamJob(f.Namespace, name)
			return name != f.Upstream && other != nil && s.activeJob(other.Key()) != nil
		}
		if spec := follower.Version.Spec(); spec.AfterWhen != model.AfterAny || !slices.ContainsFunc(spec.After, isActive) {
			s.add(kind, f.Namespace, f.Upstream, f.Job)
		}
	}
}

// checkLinks checks the jobs that a job calls, waits for or notifies.
func (s *surveyor) checkLinks(version *model.JobVersion) {
	for _, link := range version.Spec().Links() {
		if link.Kind == model.LinkAfter {
			continue
		}
		name := link.To.NameIn(version.Namespace)
		broken := func(detail string) {
			u := s.add(model.ProblemBrokenLink, version.Namespace, name, version.Name)
			u.Detail = cmp.Or(u.Detail, fmt.Sprintf("job %s %s job %s, which %s", version.JobKey(), link.Kind, name, detail))
		}
		target := s.view.Catalog().Job(link.To)
		if job := s.view.UpstreamJob(version.Namespace, name); link.Foreign && (job == nil || job.Deleting) {
			broken("does not exist or is not shared")
		} else if job == nil || job.Deleting {
			broken("does not exist")
		} else if err := link.Predict(target.Version.Spec(), version.Reads); err != nil {
			broken("will fail: " + err.Error())
		} else if target.Row.Idle() && link.Task != nil {
			s.add(model.ProblemUpstreamIdle, version.Namespace, name, version.Name)
		} else if link.Kind == model.LinkWait {
			s.checkWait(version, link.Task, target)
		}
	}
}
