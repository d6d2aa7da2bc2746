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
	isActive := func(name string) bool {
		return name != idle.Name && s.activeJob(model.JobKey{Namespace: idle.Namespace, Name: name}) != nil
	}
	for f := range s.view.Followers(idle) {
		follower := s.activeJob(f.JobKey())
		if follower == nil {
			continue
		}
		if spec := follower.Version.Spec(); spec.AfterWhen != model.AfterAny || !slices.ContainsFunc(spec.After, isActive) {
			s.add(kind, idle.Namespace, idle.Name, f.Job)
		}
	}
}

// checkLinks checks the jobs that a job calls, waits for or notifies.
func (s *surveyor) checkLinks(version *model.JobVersion) {
	for _, link := range version.Spec().Links() {
		if link.Kind == model.LinkAfter {
			continue
		}
		broken := func(detail string) {
			u := s.add(model.ProblemBrokenLink, version.Namespace, link.To.Name, version.Name)
			u.Detail = cmp.Or(u.Detail, fmt.Sprintf("job %s %s job %s, which %s", version.JobKey(), link.Kind, link.To.Name, detail))
		}
		target := s.view.Catalog().Job(link.To)
		if target == nil || target.Row == nil || target.Row.Deleting {
			broken("does not exist")
		} else if err := link.Predict(target.Version.Spec(), version.Reads); err != nil {
			broken("will fail: " + err.Error())
		} else if target.Row.Idle() && link.Task != nil {
			s.add(model.ProblemUpstreamIdle, version.Namespace, link.To.Name, version.Name)
		} else if link.Kind == model.LinkWait {
			s.checkWait(version, link.Task, target)
		}
	}
}
