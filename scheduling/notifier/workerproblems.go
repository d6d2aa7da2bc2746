package notifier

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// workerProblems remembers the conditions of workers that have held for model.ConditionFor. The log does that for a node
// with its own alert, but not for the members of a group.
type workerProblems map[topic]workerProblem

type workerProblem struct {
	text string
	// seen is when the condition last held.
	seen time.Time
	// over is true if the condition has ended while the worker was reachable.
	over bool
}

// hasLasted reports whether a condition of a worker has lasted, and has not been over for long since.
func (p workerProblems) hasLasted(t topic) bool {
	_, known := p[t]
	return known
}

// update records the conditions that have lasted and hold now. It returns them together with the earlier conditions of
// workers that are now lost, which count as holding because nothing newer is known. holding has all conditions that hold now.
func (p workerProblems) update(v *fsm.View, lasting []model.Condition, holding map[topic]time.Time) []model.Condition {
	now := time.Now()
	for _, cond := range lasting {
		if workerNamed(v, cond.Node()) != nil {
			p[cond.Key()] = workerProblem{text: cond.Text, seen: now}
		}
	}
	var earlier []model.Condition
	for t, problem := range p {
		_, holds := holding[t]
		_, lost := holding[topic{Kind: model.EventNodeLost, Subject: t.Subject}]
		switch {
		case holds:
		case lost && !problem.over:
			p[t] = workerProblem{text: problem.text, seen: now}
			earlier = append(earlier, model.Condition{Event: t.Kind, Subject: t.Subject, Text: problem.text + " (last report before the worker became unreachable)"})
		case now.Sub(problem.seen) >= time.Duration(model.ConditionFor):
			delete(p, t)
		default:
			problem.over = true
			p[t] = problem
		}
	}
	slices.SortFunc(earlier, func(a, b model.Condition) int { return cmp.Compare(a.Subject, b.Subject) })
	return append(lasting, earlier...)
}
