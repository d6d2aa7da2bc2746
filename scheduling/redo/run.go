package redo

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Retry is a request to continue one failed or cancelled run.
type Retry struct {
	Request
	// Update continues the run with the job's current version. MarkDone and MarkUnstarted are as in [fsm.RetryRunWithOptions].
	Update        bool
	MarkDone      []string
	MarkUnstarted bool
	// Rebuilt accepts the results that a side run has written again, unless another run has started since.
	Rebuilt bool
}

// Command returns the command that does exactly what the request says, without regard to any doubt.
func (r *Retry) Command(v *fsm.View, run *model.Run, at model.Time) *fsm.RetryRunWithOptions {
	cmd := &fsm.RetryRunWithOptions{
		RetryRun: fsm.RetryRun{At: at, ID: run.ID, Number: run.Retries + 1},
		From:     r.FromTasks, MarkDone: r.MarkDone, MarkUnstarted: r.MarkUnstarted,
	}
	if r.Update {
		cmd.Version = v.Job(run.JobKey()).Version
	}
	return cmd
}

// Run plans the retry of a run. It returns the error with which Apply would refuse that retry, apart from pauses, quotas and
// the overlap policy. A plan without Resume stands for a new run that repeats the given one.
func (p *Planner) Run(run *model.Run, r Retry) (*Plan, error) {
	plan, err := p.retry(run, r)
	if err != nil {
		return nil, err
	}
	if t := run.FireTime(); t != 0 && !run.Side {
		plan.time = &Time{Job: plan.Job, Due: fsm.BackfillTime{Time: t}, Row: p.View.Fire(plan.Job, t), Requested: p.View.Backfill(plan.Job, t)}
	}
	plan.with = func(answer model.Answer, again bool) *Plan {
		other := r
		other.Answer, other.Again = answer, again
		plan, _ := p.retry(run, other) // nil stands for any refusal
		return plan
	}
	return plan, nil
}

func (p *Planner) retry(run *model.Run, r Retry) (*Plan, error) {
	current := p.View.LatestVersion(run.JobKey())
	makeUp := current.Spec().MakeUp
	if r.Again {
		return p.repeat(run, current), nil
	}
	plan, err := p.resume(run, r)
	if err != nil {
		return nil, err
	}
	p.doubtOtherAttempts(plan)
	// A person who names one run has looked at it, so what the job shows is no reason to ask.
	plan.Doubts = slices.DeleteFunc(plan.Doubts, func(d model.Doubt) bool {
		isNote := d.Kind == model.DoubtOutdated || d.Kind == model.DoubtFailedAgain || d.Kind == model.DoubtSkipped
		if isNote && r.IsZero() {
			plan.Notes = append(plan.Notes, d)
		}
		return isNote
	})
	plan.settle(r.Answer, makeUp)
	if len(r.MarkDone) > 0 || !plan.isAnsweredByNewRun(r.Answer, makeUp) {
		return plan, nil
	}
	anew := p.repeat(run, current)
	if anew == nil {
		return plan, nil
	}
	p.doubtLoads(anew, p.newRunLike(run, current), current, nil)
	p.doubtUnknown(anew, r.Unknown)
	p.doubtGoneParams(anew, current.Spec())
	anew.settle(r.Answer, makeUp)
	return plan.orNewRun(anew), nil
}

// repeat plans a new run in place of the given one. It returns nil if such a run would lack its inputs.
func (p *Planner) repeat(run *model.Run, current *model.JobVersion) *Plan {
	if run.Workspace != nil && run.Workspace.Shared {
		return nil
	}
	if run.Part != nil {
		if _, err := p.PartOfRun(run.JobKey(), run, Part{RunPart: *run.Part}); err != nil {
			return nil
		}
	}
	plan := &Plan{Job: run.JobKey(), run: run, hasWork: true}
	if t := run.FireTime(); t != 0 && run.Part == nil {
		p.doubtFullLoad(plan, fsm.BackfillTime{Time: t, Jitter: run.Jitter}, p.newRunLike(run, current).Params)
	}
	return plan
}

// newRunLike returns the run that would repeat another one, with the fields that decide about its loads.
func (p *Planner) newRunLike(run *model.Run, current *model.JobVersion) *model.Run {
	like := *run
	like.Version, like.Again = current.Version, false
	return &like
}

// doubtOtherAttempts adds a doubt if another run for the same work has done a part of it, which the plan's run knows nothing of.
func (p *Planner) doubtOtherAttempts(plan *Plan) {
	run := plan.run
	for _, other := range p.startedRuns(run.JobKey()) {
		sameTime := run.FireTime() != 0 && other.FireTime() == run.FireTime() && !other.Side && !run.Side
		isLater := other.CreateIndex > run.CreateIndex || other.EndedAt > run.EndedAt
		if other.ID != run.ID && isLater && (sameTime || other.SeriesKey() == run.SeriesKey()) && p.View.HasDoneWork(other) {
			plan.doubt(model.DoubtRepeats, p.text("run %s has since done a part of the same work, which would run again", other.ID))
			return
		}
	}
}
