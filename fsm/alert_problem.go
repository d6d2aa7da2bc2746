package fsm

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The leader finds problems outside Apply. The state records those that have lasted, so that the next leader knows
// when they began, and so that the history has one start and one end for each, whether or not there are receivers.

// recordProblem stores a condition, unless its problem is already recorded.
func recordProblem(c *change, raised *model.Condition, at model.Time) {
	if !c.supports(model.FeatureProblems) || c.Problem(raised.Key()) != nil {
		return
	}
	cond := *c.conditionFor("", raised) // all namespaces can read the problems of nodes
	cond.Text, cond.Since = model.ClipWhole(cond.Text, model.MaxErrorText), model.Earliest(cond.Since, at)
	cond.RecordedAt = at
	c.put(tableProblems, &cond)
	recordProblemEvent(c, model.ClusterEventProblemStarted, &cond, at)
}

// endProblem removes the record of a problem, if there is one.
func endProblem(c *change, key model.ProblemKey, at model.Time) {
	if cond := c.Problem(key); cond != nil {
		c.remove(tableProblems, cond)
		recordProblemEvent(c, model.ClusterEventProblemEnded, cond, at)
	}
}

func recordProblemEvent(c *change, kind string, cond *model.Condition, at model.Time) {
	if cond.Group != "" {
		return
	}
	e := model.ClusterEvent{
		At: at, Kind: kind, Problem: cond.Key().Kind, Subject: cond.Subject, Severity: model.SeverityDegraded,
		Namespace: cond.Namespace, Job: cond.Job, Text: cond.Text,
	}
	if !model.IsWorkersSubject(cond.Node()) {
		e.Node = cond.Node()
	}
	if cond.Problem != nil {
		e.Severity = cond.Problem.Severity
	}
	recordClusterEvent(c, e)
}

// shiftProblems keeps the age of each problem when cluster time is set.
func shiftProblems(c *change, by model.Duration) {
	for old := range c.Problems() {
		cond := *old
		shift(by, &cond.Since, &cond.RecordedAt)
		c.put(tableProblems, &cond)
	}
}

// Problem returns the record of a problem, or nil.
func (v *View) Problem(key model.ProblemKey) *model.Condition {
	return get[model.Condition](v, tableProblems, problemKey(key))
}

// Problems yields the problems that have lasted and not ended.
func (v *View) Problems() iter.Seq[*model.Condition] {
	return scan[model.Condition](v, tableProblems, indexID, nil)
}

func problemKey(key model.ProblemKey) []byte {
	return rowkey.AppendText(rowkey.Texts(key.Kind, key.Namespace, 0), key.Subject)
}

// TroubledJobs yields the counts of the jobs that are failing, have missed a time, or have reached
// [model.MaxTaskSuccesses]. It includes paused and deleted jobs.
func (v *View) TroubledJobs() iter.Seq[*model.JobStats] {
	return scan[model.JobStats](v, tableStats, byTrouble, nil)
}

func troubleKey(s *model.JobStats) []byte {
	if !s.Failing() && s.MissedAt == 0 && s.SuccessDroppedAt == 0 {
		return nil
	}
	return rowkey.Job(s.JobKey())
}

// sameProblem reports whether two events with the same subject are about the same problem, or both have no details.
func sameProblem(a, b *model.Event) bool {
	if a.Problem == nil || b.Problem == nil {
		return a.Problem == b.Problem
	}
	return a.Condition().Key() == b.Condition().Key()
}
