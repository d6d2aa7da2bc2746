package health

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// addUncovered reports the namespaces whose failing jobs no receiver covers, unless the cluster has no receivers at all.
// That is a problem of the cluster, so the receivers of the default namespace get it. If there are none, all receivers
// get it, without the names that their teams must not learn.
func (h *Health) addUncovered(c *collector) {
	covered, reachesDefault := map[string]bool{}, false
	alert := &model.Condition{Event: model.EventProblem, Problem: &model.ProblemDetails{Namespace: model.AllNamespaces}}
	for r := range h.View.Whole().Receivers() {
		switch {
		case r.Spec.AllNamespaces && slices.Contains(r.Spec.On, model.EventFailure):
			return
		case !r.Spec.IsHeartbeat():
			covered[r.Spec.Namespace], reachesDefault = true, reachesDefault || r.Spec.Watches(alert)
		}
	}
	if len(covered) == 0 {
		return
	}
	failing := map[string][]string{}
	for j := range h.candidateJobs() {
		if !covered[j.Key.Namespace] && h.failsUnnoticed(j) {
			failing[j.Key.Namespace] = append(failing[j.Key.Namespace], j.Key.Name)
		}
	}
	fix := h.text("declare a receiver in that namespace, or set all_namespaces = true in a receiver of the default namespace")
	for _, namespace := range slices.Sorted(maps.Keys(failing)) {
		c.add(model.SeverityWarning, func() api.Problem {
			if h.forAlerts && !reachesDefault {
				return api.Problem{Kind: model.ProblemNoReceiver, Fix: fix, Text: h.text(`jobs are failing in a namespace that has no receiver; "rota health" names them`)}
			}
			jobs := h.nameJobs(namespace, &model.AffectedJobs{Count: len(failing[namespace]), Names: failing[namespace]})
			return api.Problem{
				Kind: model.ProblemNoReceiver, Namespace: model.AllNamespaces, Subject: namespace, Fix: fix,
				Text: h.text("namespace %s has no receiver for its failed or missed work: %s", namespace, jobs),
			}
		})
	}
}

// failsUnnoticed reports whether a job is failing or has missed a time, and nobody has paused it, silenced it, or given it
// a notify block for its failures.
func (h *Health) failsUnnoticed(j *catalog.Job) bool {
	if j.Row == nil || j.Stats == nil || j.Row.Paused || j.Row.Deleting || !j.Stats.Failing() && j.Stats.MissedAt == 0 {
		return false
	}
	return h.View.SilenceOfJob(j.Key, h.Now) == nil && !j.Version.Spec().Notifies(model.EventFailure)
}
