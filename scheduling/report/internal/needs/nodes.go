package needs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/trigger"
	"github.com/rota-scheduler/rota/scheduling/language/match"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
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
		constraints := slices.Concat(job.Constraints, task.Constraints)
		if outOfUse, ok := s.findNode(constraints, placement.Suits(&job, task)); !ok {
			u := s.add(model.ProblemNoNode, namespace, requirements(&job, task), jobs...)
			u.Node, u.Pinned = outOfUse, slices.ContainsFunc(constraints, namesNodes)
			for _, name := range jobs {
				s.unplaced[model.JobKey{Namespace: namespace, Name: name}] = u
			}
			placeable = false
		}
	}
}

// checkWatchers checks that a node watches the triggers of each job. Unlike tasks, triggers never leave the job's
// preferred region.
func (s *surveyor) checkWatchers() {
	for w := range s.view.WatchedJobs() {
		if s.activeJob(w.JobKey()) == nil {
			continue
		}
		watches := func(n *model.Node) bool { return n.Accepts(w.Namespace) && trigger.Watches(n, &w.Rules) }
		if outOfUse, ok := s.findNode(w.Rules.Constraints, watches); !ok {
			u := s.unplaced[w.JobKey()]
			if u == nil {
				job := model.JobNeeds{Namespace: w.Namespace, Region: w.Rules.Region, Constraints: w.Rules.Constraints}
				u = s.add(model.ProblemNoNode, w.Namespace, requirements(&job, &model.TaskNeeds{}), w.JobKey().Name)
				u.Node = outOfUse
			}
			u.Watched = true
		}
	}
}

// findNode reports whether a suitable node is in use. If none is, it returns a suitable node on standby, or else the
// suitable node that was in use last.
func (s *surveyor) findNode(constraints []model.Constraint, suits func(*model.Node) bool) (outOfUse *model.Node, ok bool) {
	for _, n := range s.narrow(s.nodes, constraints) {
		switch {
		case n.Status == model.NodeLeft || !suits(n):
		case n.Status == model.NodeReady:
			return nil, true
		case outOfUse != nil && outOfUse.Status == model.NodeStandby:
		case outOfUse == nil || n.Status == model.NodeStandby || n.StatusSetAt > outOfUse.StatusSetAt:
			outOfUse = n
		}
	}
	return outOfUse, len(s.nodes) == 0 // a new cluster has yet to register its nodes
}

// narrow returns the shortest list among the candidates and the nodes of each constraint.
func (s *surveyor) narrow(candidates []*model.Node, constraints []model.Constraint) []*model.Node {
	for i := range constraints {
		if nodes := s.nodesWith(&constraints[i]); len(nodes) < len(candidates) {
			candidates = nodes
		}
	}
	return candidates
}

// nodesWith returns at least the nodes that meet a constraint. Without it, jobs that are pinned to thousands of different
// nodes would each be compared with all nodes.
func (s *surveyor) nodesWith(c *model.Constraint) []*model.Node {
	if c.Test() == model.OpNotEqual { // most nodes meet it
		return s.nodes
	}
	key := string(model.Marshal(c))
	nodes, known := s.byConstraint[key]
	if known {
		return nodes
	}
	switch c.Test() {
	case model.OpEqual:
		nodes = s.index(c.Attribute)[c.Value]
	case model.OpIn:
		for _, value := range c.Values {
			nodes = append(nodes, s.index(c.Attribute)[value]...)
		}
	default:
		rule, err := match.Compile(c)
		for _, n := range s.nodes {
			if err == nil && rule.Holds(n) {
				nodes = append(nodes, n)
			}
		}
	}
	s.byConstraint[key] = nodes
	return nodes
}

// index returns the nodes for each value of an attribute.
func (s *surveyor) index(attribute string) map[string][]*model.Node {
	if s.byAttribute[attribute] == nil {
		index := map[string][]*model.Node{}
		for _, n := range s.nodes {
			value := n.Attribute(attribute)
			index[value] = append(index[value], n)
		}
		s.byAttribute[attribute] = index
	}
	return s.byAttribute[attribute]
}

func namesNodes(c model.Constraint) bool {
	return c.Attribute == "name" && (c.Test() == model.OpEqual || c.Test() == model.OpIn)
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
