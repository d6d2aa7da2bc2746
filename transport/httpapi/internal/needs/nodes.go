package needs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/placement"
	"github.com/rota-scheduler/rota/scheduling/trigger"
)

// checkPlacement checks that each task of some jobs would fit on a node, in its pools and in its quota if nothing else
// were running.
func (s *surveyor) checkPlacement(namespace string, job model.JobNeeds, jobs []string) {
	job.Namespace, job.Format = namespace, model.BaseFormat
	checkLimit := func(kind, subject string, weight, limit int) {
		if weight > limit {
			u := s.add(kind, namespace, subject, jobs...)
			u.Weight, u.Limit = max(u.Weight, weight), limit
		}
	}
	placeable := true
	for i := range job.Tasks {
		task := &job.Tasks[i]
		if task.OnlyWaits() {
			continue
		}
		for _, use := range task.Pools {
			limit, _ := s.view.PoolLimit(use.Name)
			checkLimit(model.ProblemPoolTooSmall, use.Name, use.Weight, limit)
		}
		if quota := s.view.Quota(namespace); quota.LimitsWeight() {
			checkLimit(model.ProblemQuotaTooSmall, namespace, task.Weight, *quota.MaxWeight)
		}
		if !placeable { // the other tasks usually lack the same node
			continue
		}
		if outOfUse, ok := s.findNode(placement.Suits(&job, task)); !ok {
			s.add(model.ProblemNoNode, namespace, requirements(&job, task), jobs...).Node = outOfUse
			placeable = false
		}
	}
}

// checkWatchers checks that a node watches the triggers of each job. Unlike tasks, triggers never leave the job's
// preferred region; checkPlacement covers their other requirements.
func (s *surveyor) checkWatchers() {
	for w := range s.view.WatchedJobs() {
		if w.Rules.Region == "" || s.activeJob(w.JobKey()) == nil {
			continue
		}
		watches := func(n *model.Node) bool { return n.Accepts(w.Namespace) && trigger.Watches(n, &w.Rules) }
		if outOfUse, ok := s.findNode(watches); !ok {
			job := model.JobNeeds{Namespace: w.Namespace, Region: w.Rules.Region, Constraints: w.Rules.Constraints}
			s.add(model.ProblemNoNode, w.Namespace, requirements(&job, &model.TaskNeeds{}), w.JobKey().Name).Node = outOfUse
		}
	}
}

// findNode reports whether a suitable node is in use. If none is, it returns the suitable member that was in use last.
func (s *surveyor) findNode(suits func(*model.Node) bool) (outOfUse *model.Node, ok bool) {
	for _, n := range s.nodes {
		switch {
		case n.Status == model.NodeLeft || !suits(n):
		case n.Status == model.NodeReady:
			return nil, true
		case outOfUse == nil || n.StatusSetAt > outOfUse.StatusSetAt:
			outOfUse = n
		}
	}
	return outOfUse, len(s.nodes) == 0 // a new cluster has yet to register its nodes
}

// requirements lists the requirements of a task in the terms of a job file.
func requirements(job *model.JobNeeds, task *model.TaskNeeds) string {
	var terms []string
	if job.Region != "" {
		terms = append(terms, "region = "+job.Region)
	}
	for _, c := range slices.Concat(job.Constraints, task.Constraints) {
		terms = append(terms, strings.TrimSpace(c.String()))
	}
	if task.Driver != "" {
		terms = append(terms, "driver = "+task.Driver)
	}
	if task.Weight > model.DefaultWeight {
		terms = append(terms, fmt.Sprintf("weight = %d", task.Weight))
	}
	return cmp.Or(strings.Join(terms, ", "), "namespace = "+job.Namespace)
}
