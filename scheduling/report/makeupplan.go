package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file passes the times that a heal or a backfill has found to scheduling/redo, and collects its plans.

// MakeUpRequest selects the times that a heal or a backfill makes up.
type MakeUpRequest struct {
	Jobs model.Selector
	model.Range
	// Node, if set, selects only the undone times that this node is involved in.
	Node string
	// Answer and Again answer the doubts about the times. Again gives each of them a new run.
	Answer model.Answer
	Again  bool
	// Params are given to the runs.
	Params map[string]string
}

// MakeUps is the plan of a [MakeUpRequest].
type MakeUps struct {
	Jobs []*PastTimes
	// Listed describes the first [api.MaxUndoneTimes] times, beginning with those that are left out.
	Listed []api.UndoneTime
	// Undecided counts the times that are left out until a person decides about them.
	Undecided int
	// Questions has one question for each of the first [api.MaxUndoneTimes] jobs with undecided times.
	Questions []*model.Question
}

// makeUpPlanner collects the times of a request.
type makeUpPlanner struct {
	*pastState
	MakeUpRequest
	// verb is the command that makes the request, heal or backfill, and flags select its times apart from the range.
	verb  string
	flags []string
	query catalog.FireQuery
	redo  *redo.Planner
	plan  pastTimesByJob
	found map[model.JobKey][]undoneTime
	// taken and leftOut hold the planned times, and result the rest of the outcome.
	taken, leftOut []undoneTime
	result         MakeUps
}

func (s *State) planner(req MakeUpRequest, class func(model.Class) bool, verb string, flags ...string) *makeUpPlanner {
	q := catalog.FireQuery{Jobs: req.Jobs, Range: req.Range, Class: class}
	p := &makeUpPlanner{
		pastState: s.withPastTimes(q, maxTimes), MakeUpRequest: req, verb: verb, flags: flags, query: q,
		plan: pastTimesByJob{}, found: map[model.JobKey][]undoneTime{},
	}
	p.redo = p.state.RedoPlanner()
	return p
}

// RedoPlanner returns a planner for the state, which writes in its language.
func (s *State) RedoPlanner() *redo.Planner {
	return &redo.Planner{View: s.View, Now: s.Now, Text: s.text}
}

// add notes a time that the request selects. Apply leaves out a time that is queued, but the caller can wait for it.
func (p *makeUpPlanner) add(t undoneTime) { p.found[t.job] = append(p.found[t.job], t) }

// finish plans the times that were found, unless the search has returned an error. Unless listsTaken is set, only the times
// that are left out are listed.
func (p *makeUpPlanner) finish(err error, listsTaken bool) (*MakeUps, error) {
	if p.truncated {
		err = errTooMany
	}
	if err = cmp.Or(err, p.checkAnswer()); err != nil {
		return nil, err
	}
	for _, key := range slices.SortedFunc(maps.Keys(p.found), catalog.CompareKeys) {
		p.planJob(key)
	}
	m := &p.result
	m.Jobs, m.Undecided = p.state.finishAll(p.plan, p.Params), len(p.leftOut)
	p.taken = slices.DeleteFunc(p.taken, func(t undoneTime) bool {
		_, stays := slices.BinarySearchFunc(p.plan[t.job].Times, t.Time, func(b fsm.BackfillTime, t model.Time) int { return cmp.Compare(b.Time, t) })
		return !stays || !listsTaken
	})
	for _, times := range [][]undoneTime{p.leftOut, p.taken} {
		for _, t := range times[:min(len(times), api.MaxUndoneTimes-len(m.Listed))] {
			m.Listed = append(m.Listed, p.describe(t))
		}
	}
	return m, nil
}

// checkAnswer refuses an answer that names a task which the request's job does not have.
func (p *makeUpPlanner) checkAnswer() error {
	if len(p.Answer.FromTasks) == 0 {
		return nil
	}
	key := model.JobKey{Namespace: p.Jobs.Namespace, Name: p.Jobs.Name}
	if key.Name == "" || key.Namespace == "" {
		return fmt.Errorf("%w: tasks belong to one job: name that job and its namespace, or answer with --keep", model.ErrInvalid)
	}
	if _, err := p.state.Known(key); err != nil {
		return err
	}
	return p.state.LatestVersion(key).CheckTasks(p.Answer.FromTasks)
}

// planJob plans the times of one job in the order in which they would run.
func (p *makeUpPlanner) planJob(key model.JobKey) {
	job, times := p.plan.of(key), p.found[key]
	// A time that several rows share belongs to the newest, as in the account.
	slices.SortFunc(times, func(a, b undoneTime) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(b.Row, a.Row)) })
	times = slices.CompactFunc(times, func(a, b undoneTime) bool { return a.Time == b.Time })
	var plans []*redo.Plan
	var schedules *pastSchedules
	if current := p.state.LatestVersion(key); current != nil && current.Spec().HasScheduleParams() {
		schedules = newPastSchedules(current)
	}
	for _, t := range times {
		if t.way == model.UndoneQueued || p.state.Job(key) == nil {
			job.Times = append(job.Times, t.BackfillTime)
			continue
		}
		t.plan = p.planTime(&t, schedules, len(job.Times) > 0)
		plans = append(plans, t.plan)
		switch {
		case t.plan.Covered:
			job.Covered++
		case len(t.plan.Doubts) > 0 || t.plan.Refusal != "":
			job.LeftOut, p.leftOut = job.LeftOut+1, append(p.leftOut, t)
		default:
			job.Times, p.taken = append(job.Times, t.BackfillTime), append(p.taken, t)
		}
	}
	if len(p.result.Questions) == api.MaxUndoneTimes {
		return
	}
	if q := p.redo.AskAboutTimes(plans, func(span model.Range, flags ...string) string { return p.command(key, span, flags) }); q != nil {
		p.result.Questions = append(p.result.Questions, q)
	}
}

// planTime plans one time. schedules is nil unless the job's schedules have params. preceded is as in [redo.Request].
func (p *makeUpPlanner) planTime(t *undoneTime, schedules *pastSchedules, preceded bool) *redo.Plan {
	t.Archived = p.verdictFor(*t)
	past := redo.Time{Job: t.job, Due: t.BackfillTime, Row: t.row, Requested: t.request, OnlyArchived: p.isArchived(t.request)}
	if schedules != nil {
		past.Due.Schedules, _ = schedules.at(t.Time, p.state.versionOfRow(t.job, t.Row))
	}
	request := redo.Request{Answer: p.Answer, Again: p.Again, Preceded: preceded}
	if !p.Again {
		request.Unknown = p.whyUnknown(*t)
	}
	if len(p.Params) > 0 || t.way == wayNotRun {
		return p.redo.NewRun(past, p.Params, request)
	}
	return p.redo.MakeUp(past, request)
}

// command returns the command that repeats the request for some times of a job, with the flags of an answer.
func (p *makeUpPlanner) command(key model.JobKey, span model.Range, answer []string) string {
	words := slices.Concat(p.flags, []string{"--from", span.From.Seconds(), "--to", span.To.Seconds()})
	if p.Node != "" {
		words = append(words, "--node", p.Node)
	}
	for _, name := range slices.Sorted(maps.Keys(p.Params)) {
		if !slices.Contains(answer, "--mark-done") { // a mark takes no params
			words = append(words, "--param", name+"="+p.Params[name])
		}
	}
	if words = append(words, answer...); slices.Contains(p.flags, "--undone") {
		words = append(words, "--yes")
	}
	return strings.Join([]string{"rota", p.verb, translation.ArgumentOf(key), input.ShellWords(words...)}, " ")
}

func (p *makeUpPlanner) describe(t undoneTime) api.UndoneTime {
	u := p.state.describeUndone(t)
	u.Resumes, u.MarksDone, u.LeftOut = t.plan.Resume != nil, t.plan.MarksDone, t.plan.Refusal
	if len(t.plan.Doubts) == 0 {
		return u
	}
	u.Resumes, u.LeftOut, u.NeedsParams = false, t.plan.Doubts[0].Text, t.plan.Has(model.DoubtParams)
	if retry := p.redo.RetryFor(t.plan); retry != nil {
		u.Fix = retry.Command
	}
	return u
}

// WhyQueueIsBlocked explains why the queued times of a job do not start, or returns "" if they only wait for their turn.
func (s *State) WhyQueueIsBlocked(key model.JobKey) string {
	if b := fsm.TimeToPlan(s.View, key); b != nil {
		return s.RedoPlanner().WhyQueuedTimeWaits(b)
	}
	return s.BackfillsBlocked(key)
}
