package redo

import (
	"cmp"
	"errors"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Time is a past time of a job, with the records that describe it.
type Time struct {
	Job model.JobKey
	// Due has the time, its jitter and its schedules.
	Due fsm.BackfillTime
	// Row and Requested are as for [fsm.UndoneAs]. Both may be nil.
	Row       *model.Fire
	Requested *model.Backfill
	// OnlyArchived is set if only the archive has the result of the time's latest run.
	OnlyArchived bool
}

// MakeUp plans the work that a time lacks, as heal does. It resumes the run that has done a part of that work with the job's
// current version, and otherwise starts a new run. The job must exist.
func (p *Planner) MakeUp(t Time, r Request) *Plan {
	return p.planTime(t, r, func(r Request) *Plan { return p.makeUp(t, r) })
}

// NewRun plans a run of every task for a time, as "rota run --time" and backfill do. params are the given parameters.
func (p *Planner) NewRun(t Time, params map[string]string, r Request) *Plan {
	return p.planTime(t, r, func(r Request) *Plan {
		plan := p.newRun(t, params, r)
		plan.settle(r.Answer, p.View.LatestVersion(t.Job).Spec().MakeUp)
		return plan
	})
}

// planTime returns the plan for a request about a time, and lets it find the plans for other answers.
func (p *Planner) planTime(t Time, r Request, planFor func(Request) *Plan) *Plan {
	if r.Done {
		refusal := p.whyNotMarked(t)
		return &Plan{Job: t.Job, MarksDone: refusal == "", Refusal: refusal}
	}
	plan := planFor(r)
	plan.time = &t
	plan.with = func(answer model.Answer, again bool) *Plan {
		r.Answer, r.Again = answer, again
		return planFor(r)
	}
	return plan
}

// whyNotMarked explains why a time cannot be marked as done, or returns "". Jobs that wait for that time would continue, so a
// mark must not stand in for an approval.
func (p *Planner) whyNotMarked(t Time) string {
	spec, run := p.View.LatestVersion(t.Job).Spec(), fsm.LatestRun(t.Row, t.Requested).RunID
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		if rt := p.View.Task(run, task.Name); rt != nil && rt.State == model.TaskSucceeded {
			continue
		}
		if task.IsApproval() || fsm.GuardsWithApproval(p.View, t.Job.Namespace, task) {
			return p.text("a time cannot be marked as done unless the approval in task %s was given for it", task.Name)
		}
	}
	return ""
}

func (p *Planner) makeUp(t Time, r Request) *Plan {
	makeUp, latest := p.View.LatestVersion(t.Job).Spec().MakeUp, fsm.LatestRun(t.Row, t.Requested)
	id, resumed := p.View.RunWithWork(t.Row, t.Requested), &Plan{}
	switch b := t.Requested; {
	case t.Row.HadParams() || b != nil && b.HadParams && b.RunID == cmp.Or(latest.RunID, b.RunID):
		plan := &Plan{Job: t.Job, run: p.View.Run(cmp.Or(latest.RunID, b.Run().RunID))}
		plan.doubt(model.DoubtParams, p.text("its run was given params, which a new run would not get"))
		return plan
	case r.Again:
	case fsm.Covers(p.View, t.Job, t.Due.Time, t.Row, b.Counted()):
		return &Plan{Job: t.Job, Covered: true}
	case id != "":
		resumed = p.resumeTime(t, id, r)
		if resumed.Resume != nil {
			resumed.settle(r.Answer, makeUp)
		}
		if !resumed.isAnsweredByNewRun(r.Answer, makeUp) {
			return resumed
		}
	}
	plan := p.newRun(t, nil, r)
	plan.settle(r.Answer, makeUp)
	return resumed.orNewRun(plan)
}

// resumeTime plans to resume the run that has done a part of a time's work.
func (p *Planner) resumeTime(t Time, id string, r Request) *Plan {
	run := p.View.Run(id)
	blocked := &Plan{Job: t.Job, run: run, hasWork: true}
	switch {
	case t.OnlyArchived:
		blocked.doubt(model.DoubtNoResume, p.text("run %s cannot be resumed, because its latest state is only in the archive", id))
	case run == nil:
		blocked.doubt(model.DoubtNoResume, p.text("run %s has left memory, and a part of it may have succeeded", id))
	default:
		r.FromTasks = p.tasksToRepeat(run, r.FromTasks)
		plan, err := p.resume(run, Retry{Request: r, Update: true})
		if err = cmp.Or(err, p.checkUnattended(run)); err == nil {
			return plan
		}
		var tasks []string
		if repeat, ok := errors.AsType[*fsm.RepeatError](err); ok {
			tasks = repeat.Tasks
		}
		blocked.doubt(model.DoubtNoResume, p.text("a part of run %s has succeeded, and it cannot be resumed (%s)", id, err), tasks...)
	}
	p.doubtUnknown(blocked, r.Unknown)
	return blocked
}

// tasksToRepeat adapts the tasks of an answer to one of the runs to which it applies. A task that has done no work in that run
// runs anyway, or has no reason to, so the tasks after it that have done work take its place.
func (p *Planner) tasksToRepeat(run *model.Run, from []string) []string {
	if len(from) == 0 {
		return nil
	}
	spec, isAfter, named := p.View.LatestVersion(run.JobKey()).Spec(), map[string]bool{}, map[string]bool{}
	for _, t := range model.InOrder(spec) {
		isNamed := slices.Contains(from, t.Name)
		isAfter[t.Name] = isNamed || slices.ContainsFunc(t.DependsOn, func(name string) bool { return isAfter[name] })
		if rt := p.View.Task(run.ID, t.Name); rt != nil && isAfter[t.Name] {
			named[t.Name] = rt.Done > 0 || rt.MarkedDone != nil || p.View.TaskHasDoneWork(run, rt) || isNamed && rt.Omitted != ""
		}
	}
	return firstTasks(spec, named)
}

// checkUnattended returns why a run may not move to its job's current version without a check of the caller's rights, or nil.
func (p *Planner) checkUnattended(run *model.Run) error {
	old, current := p.View.Spec(run), p.View.LatestVersion(run.JobKey())
	if old == nil || current.Version == run.Version {
		return nil
	}
	if _, gained := current.Spec().GainedUser(old); gained {
		return errFurtherUsers
	}
	opened, err := p.View.OpenRun(run)
	if err != nil {
		return err
	}
	return fsm.CheckUpdateParams(opened, old, current.Spec())
}

var errFurtherUsers = errors.New("the current version of the job runs as further users")

// newRun returns the unsettled plan of a new run for a time.
func (p *Planner) newRun(t Time, params map[string]string, r Request) *Plan {
	current, latest := p.View.LatestVersion(t.Job), fsm.LatestRun(t.Row, t.Requested)
	plan := &Plan{Job: t.Job, run: p.View.Run(latest.RunID)}
	if r.Again {
		return plan
	}
	p.doubtFullLoad(plan, t.Due, params)
	if p.View.IsSideRequest(current.Spec(), params, t.Due.Schedules) {
		return plan
	}
	p.doubtDoneWork(plan, t, latest)
	p.doubtUnknown(plan, r.Unknown)
	switch {
	case latest.RunID == "":
		p.doubtMarkedUpstreams(plan, followerRunOf(t, current), current)
	case plan.run == nil:
		p.doubtUpstreams(plan, followerRunOf(t, current), current, false)
	default:
		p.doubtUpstreams(plan, plan.run, current, false)
		p.doubtSkipped(plan)
		p.doubtLateSuccess(plan, nil)
		p.doubtChosenNodes(plan, nil)
	}
	if !fsm.AsksToRepeat(p.View, t.Row, t.Requested) {
		run := &model.Run{Namespace: t.Job.Namespace, Job: t.Job.Name, Version: current.Version, For: t.Due.Time, Jitter: t.Due.Jitter}
		run.Params, _ = current.Spec().ResolveLoggedParams(current.Spec().WithScheduleParams(params, t.Due.Schedules))
		run.OverlapGroup = current.Spec().OverlapGroupOf(run.Params)
		p.doubtLoads(plan, run, current, nil)
	}
	if current.Spec().MakeUp == model.MakeUpAgain {
		plan.Basis = nil
	}
	return plan
}

// doubtDoneWork adds a doubt if a new run would repeat what the runs of a time have done, or are doing.
func (p *Planner) doubtDoneWork(plan *Plan, t Time, latest model.RunForTime) {
	var active string
	for _, id := range []string{cmp.Or(t.Row, &model.Fire{}).RunID, t.Requested.Counted().Run().RunID} {
		if p.View.RunActive(id) {
			active = id
		}
	}
	switch partial := p.View.RunWithWork(t.Row, t.Requested); {
	case active != "":
		plan.doubt(model.DoubtNoResume, p.text("run %s is doing the work of that time", active))
	case partial != "":
		plan.doubt(model.DoubtNoResume, p.text("run %s has done a part of the work, which a new run would repeat", partial))
	case latest.Result == model.RunSucceeded && !latest.NoWork:
		plan.doubt(model.DoubtNoResume, p.text("run %s has already done the work of that time", latest.RunID))
	default:
		return
	}
	plan.hasWork = true
}

// Queued returns the command for the time at the head of a job's queue. If a doubt has arisen that the request's answer does
// not cover, or a later run has covered the time, the command drops it.
func (p *Planner) Queued(b *model.Backfill) *fsm.DecideQueuedTime {
	key := b.JobKey()
	t := Time{
		Job: key, Due: fsm.BackfillTime{Time: b.Time, Jitter: b.Jitter, Schedules: b.Schedules},
		Row: cmp.Or(p.View.Fire(key, b.Time), p.View.Fire(key, b.Row)), Requested: b,
	}
	cmd := &fsm.DecideQueuedTime{At: p.Now, Job: key, Time: b.Time, Version: p.View.Job(key).Version, Latest: fsm.LatestRun(p.View.Fire(key, b.Time), b)}
	if b.MarksDone() {
		cmd.Drop = p.whyNotMarked(t) != ""
		if !cmd.Drop {
			cmd.Part = &fsm.PlannedPart{}
		}
		return cmd
	}
	if b.RepeatsPart() {
		cmd.Part = p.queuedPart(t, b)
		cmd.Drop = cmd.Part == nil
		return cmd
	}
	if b.Again || b.Given != nil { // the request has asked for a new run
		return cmd
	}
	plan := p.makeUp(t, Request{Answer: *cmp.Or(b.Answer, &model.Answer{})})
	if b.Answer == nil && b.Resumes { // the request is from before there were questions, and its preview has promised a resume
		plan.Doubts = plan.Without(model.DoubtOtherRun, model.DoubtUpstream, model.DoubtFailedAgain)
		if !isIncremental(p.View.LatestVersion(key)) {
			plan.Basis = nil
		}
	}
	if cmd.Drop = plan.Covered || len(plan.Doubts) > 0; !cmd.Drop {
		cmd.Resume, cmd.Basis = plan.Resume, plan.Basis
	}
	return cmd
}

// queuedPart returns the part for a queued time, or nil if it can no longer run alone.
func (p *Planner) queuedPart(t Time, b *model.Backfill) *fsm.PlannedPart {
	if fsm.LatestRun(t.Row, b).RunID == "" { // the request has found its success in the archive
		part, _ := p.PartOfRun(t.Job, nil, partOf(*b.Answer))
		return part
	}
	part, _ := p.PartOfTime(t, *b.Answer) // the preview of a new request gives the reason
	return part
}
