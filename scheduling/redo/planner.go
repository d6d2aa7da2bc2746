package redo

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Planner plans from one state of the cluster. It is for one goroutine.
type Planner struct {
	View *fsm.View
	Now  model.Time
	// Text translates and fills in a format. It may be nil.
	Text func(format string, args ...any) string

	// These cache the results of startedRuns, markedTimes and readersOf.
	started map[model.JobKey][]*model.Run
	readers map[model.JobKey][]model.JobKey
	marked  map[model.JobKey]map[model.Time]bool
}

// Request holds the options of a request, and the facts that only its caller can look up.
type Request struct {
	model.Answer
	// Again asks for a new run, whatever it repeats.
	Again bool
	// Unknown explains why the work may have been done in a period that the history lacks. It is empty if there is none.
	Unknown string
	// Preceded is set if another run of the job will take place first, as for an earlier time of the same request.
	Preceded bool
}

// Plan says how work is redone.
type Plan struct {
	Job model.JobKey
	// Doubts lists what a person must answer. Nothing may be started unless it is empty.
	Doubts []model.Doubt
	// Notes lists the doubts that are only shown.
	Notes []model.Doubt
	// Covered is set if a later run has done the work, so that nothing is left to do.
	Covered bool
	// MarksDone is set if the time is marked as done, so that nothing runs. Refusal explains why that is not possible.
	MarksDone bool
	Refusal   string
	// Resume continues the run that has done a part of the work. It is nil if the work gets a new run.
	Resume *fsm.RetryRunWithOptions
	// Basis is set if the plan holds only while no other run of the job takes place.
	Basis *fsm.RedoBasis

	// run is the latest run for the work, or nil. hasWork is set if a run that cannot be resumed has or may have
	// done a part of it.
	run     *model.Run
	hasWork bool
	// time is the time that the work is for. It is nil for the retry of a run that counts for none.
	time *Time
	// mayBeDone lists the tasks that a person could mark as done in order to remove a doubt.
	mayBeDone []string
	// rebuild is set if a side run could write the results that are in doubt again.
	rebuild *rebuild
	// with returns the plan for another answer, or nil if that answer would be refused.
	with func(model.Answer, bool) *Plan
}

// Has reports whether the plan has a doubt of the given kind.
func (plan *Plan) Has(kind string) bool {
	return slices.ContainsFunc(plan.Doubts, func(d model.Doubt) bool { return d.Kind == kind })
}

// Without returns the doubts that are not of the given kinds.
func (plan *Plan) Without(kinds ...string) []model.Doubt {
	return slices.DeleteFunc(slices.Clone(plan.Doubts), func(d model.Doubt) bool { return slices.Contains(kinds, d.Kind) })
}

func (plan *Plan) doubt(kind, text string, tasks ...string) {
	plan.Doubts = append(plan.Doubts, model.Doubt{Kind: kind, Text: text, Tasks: tasks})
}

// answerRule says which answers remove the doubts of one kind.
type answerRule struct {
	// keep is set if --keep and --from-task do. --again does unless the doubt is about a new run.
	keep bool
	// makeUp lists the values of make_up that do.
	makeUp []string
}

var (
	anyMakeUp  = []string{model.MakeUpKeep, model.MakeUpAgain, model.MakeUpNextRun}
	startsOver = []string{model.MakeUpAgain, model.MakeUpNextRun}
)

// answerRules has a row for each kind of doubt that anything but --again answers.
var answerRules = map[string]answerRule{
	model.DoubtOtherRun:    {true, anyMakeUp},
	model.DoubtUpstream:    {true, anyMakeUp},
	model.DoubtLoaded:      {true, []string{model.MakeUpKeep, model.MakeUpAgain}},
	model.DoubtCleanup:     {true, startsOver},
	model.DoubtOutdated:    {true, startsOver},
	model.DoubtRepeats:     {true, startsOver},
	model.DoubtFailedAgain: {true, startsOver},
	model.DoubtNoResume:    {false, startsOver},
	model.DoubtParamGone:   {true, nil},
	model.DoubtUnknown:     {true, nil},
	model.DoubtSkipped:     {true, nil},
}

func answeredBy(makeUp string) func(model.Doubt) bool {
	return func(d model.Doubt) bool { return slices.Contains(answerRules[d.Kind].makeUp, makeUp) }
}

// settle removes the doubts that a person's answer, or the job's make_up, removes without changing the plan.
func (plan *Plan) settle(answer model.Answer, makeUp string) {
	if !answer.IsZero() {
		plan.Doubts = slices.DeleteFunc(plan.Doubts, func(d model.Doubt) bool {
			return answerRules[d.Kind].keep && (answer.Keep || d.Kind != model.DoubtParamGone) // naming a task does not give up a param
		})
	}
	if makeUp == model.MakeUpKeep || plan.Resume == nil {
		plan.Doubts = slices.DeleteFunc(plan.Doubts, answeredBy(makeUp))
	}
	if !answer.IsZero() || makeUp == model.MakeUpKeep {
		plan.Basis = nil
	}
}

// isAnsweredByNewRun reports whether the job's make_up asks for a new run in place of a settled plan to resume.
func (plan *Plan) isAnsweredByNewRun(answer model.Answer, makeUp string) bool {
	return answer.IsZero() && slices.Contains(startsOver, makeUp) && slices.ContainsFunc(plan.Doubts, answeredBy(makeUp))
}

// orNewRun returns the plan for the new run that the job's make_up asks for. If that run raises doubts of its own, a person must
// choose between both plans, so it returns the plan to resume with the doubts of both.
func (plan *Plan) orNewRun(anew *Plan) *Plan {
	if len(anew.Doubts) == 0 || plan.Resume == nil {
		return anew
	}
	// The plan to resume already has a doubt about each load that another run has passed.
	plan.Doubts = append(plan.Doubts, anew.Without(model.DoubtLoaded)...)
	return plan
}

func (p *Planner) text(format string, args ...any) string {
	if p.Text == nil {
		return fmt.Sprintf(format, args...)
	}
	return p.Text(format, args...)
}

// basisOf returns the basis for a run, or nil while an upgrade keeps commands from having one.
func (p *Planner) basisOf(run *model.Run) *fsm.RedoBasis {
	if !p.View.Settings().Supports(model.FeaturePlannedRedo) {
		return nil
	}
	return fsm.BasisOf(p.View, run.JobKey(), run.OverlapGroup)
}
