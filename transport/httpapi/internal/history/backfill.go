package history

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// backfillBatch bounds the times of one entry of the log.
const backfillBatch = 1000

// unqueueWait bounds how long a request to cancel backfills waits for the queue to become empty.
const unqueueWait = 5 * time.Second

// backfillRequest is what heal and backfill share.
type backfillRequest struct {
	state   *report.State
	times   report.MakeUpRequest
	command fsm.QueueBackfills
	answer  api.Backfilled
	// mayRepeatPart is set if again and from_tasks together repeat a part of each time.
	mayRepeatPart bool
}

func (a *API) backfillRequestOf(r *http.Request, trigger string, needsFrom bool) (*backfillRequest, error) {
	q, s := r.URL.Query(), a.Lookup.State(a.View(r))
	jobs, past, badRange := a.Lookup.PastOf(r, s)
	parallel, badParallel := decode.NumberOf(q, "parallel", 1, model.MaxParallel)
	dry, badDry := decode.FlagOf(q, decode.DryRun)
	again, badAgain := decode.FlagOf(q, "again")
	if err := cmp.Or(badRange, badParallel, badDry, badAgain); err != nil {
		return nil, err
	}
	s.Language = decode.AcceptedLanguage(r)
	if needsFrom && past.From == 0 {
		return nil, respond.BadRequest("from is missing: name the first time to run for")
	}
	return &backfillRequest{
		state: s, times: report.MakeUpRequest{Jobs: jobs, Range: past, Again: again},
		command: fsm.QueueBackfills{At: s.Now, Trigger: trigger, Parallel: int(parallel), Anew: again},
		answer:  api.Backfilled{Range: past, DryRun: dry, Jobs: []api.BackfilledJob{}},
	}, nil
}

// Heal serves POST /v1/heal.
func (a *API) Heal(w http.ResponseWriter, r *http.Request) error {
	req, err := a.backfillRequestOf(r, model.TriggerHeal, true)
	if err != nil {
		return err
	}
	var answer model.Answer
	if err := decode.Body(r, &answer); err != nil {
		return fmt.Errorf("%w; the body takes only keep, from_tasks and done, and the other options belong in the URL", err)
	}
	if err := req.takeAnswer(answer); err != nil {
		return err
	}
	q := r.URL.Query()
	reasons, badReason := decode.ChoicesOf(q, "reason", model.SkipReasons()...)
	undone, badUndone := decode.FlagOf(q, "undone")
	if err := cmp.Or(badReason, badUndone, auth.CallerOf(r).MayChange(cmp.Or(req.times.Jobs.Namespace, decode.EveryNamespace))); err != nil {
		return err
	}
	var plan *report.MakeUps
	switch req.times.Node = q.Get("node"); {
	case undone && len(reasons) > 0:
		err = respond.BadRequest("undone selects the failed, cancelled and missed times, and reason selects skipped times: give one of them")
	case undone:
		plan, err = req.findUndone()
	case req.times.Node != "":
		err = respond.BadRequest("node can be given only together with undone")
	default:
		plan, err = req.state.ToHeal(req.times, reasons)
		if len(reasons) == 0 {
			req.answer.NotIncluded = req.state.CountUndone(req.times.Jobs, req.times.Range, model.UndoneFailed, model.UndoneCancelled)
		}
	}
	if err != nil {
		return err
	}
	return a.queueBackfills(w, r, req, plan)
}

// takeAnswer checks the answer in a request's body, and adds it to the command.
func (req *backfillRequest) takeAnswer(answer model.Answer) (err error) {
	if answer.FromTasks, err = decode.TaskNames("from_tasks", answer.FromTasks); err != nil {
		return err
	}
	switch repeatsPart := req.mayRepeatPart && len(answer.FromTasks) > 0; {
	case answer.Done && (req.times.Again || answer.Keep || len(answer.FromTasks) > 0):
		return respond.BadRequest("done runs nothing, so it cannot be combined with again, keep or from_tasks")
	case req.times.Again && !answer.IsZero() && !repeatsPart:
		return respond.BadRequest("again gives each time a new run, so it takes keep and from_tasks only to repeat a part, in a backfill without failed")
	}
	req.times.Answer = answer
	if !answer.IsZero() || req.state.Settings().Supports(model.FeaturePlannedRedo) {
		req.command.Answer = &answer
	}
	return nil
}

// findUndone returns the times for a heal with the parameter undone. The request may name a node that has been removed.
func (req *backfillRequest) findUndone() (*report.MakeUps, error) {
	s, node := req.state, req.times.Node
	req.command.Again, req.command.Undone = true, true
	req.answer.Unscheduled = s.UnscheduledFailures(req.times)
	plan, err := s.ToMakeUp(req.times)
	if err == nil && node != "" && len(plan.Listed)+req.answer.Unscheduled == 0 && s.NodeByName(node) == nil {
		err = fmt.Errorf(`node %.64q: %w, and no time in the range involves it: "rota nodes" lists the nodes`, node, model.ErrNotFound)
	}
	return plan, err
}

// Backfill serves POST /v1/jobs/{name}/backfill.
func (a *API) Backfill(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	failed, badFailed := decode.FlagOf(r.URL.Query(), "failed")
	req, err := a.backfillRequestOf(r, model.TriggerBackfill, !failed)
	if err := cmp.Or(badFailed, err); err != nil {
		return err
	}
	req.mayRepeatPart = !failed
	params, err := req.giveParams(r, key)
	if err != nil {
		return err
	}
	req.command.Again, req.command.Failed = req.times.Again || failed, failed
	req.times.Jobs, req.times.Params = model.Selector{Namespace: key.Namespace, Name: key.Name}, params
	var plan *report.MakeUps
	if len(req.times.Answer.FromTasks) > 0 && (!req.command.Again || len(params) > 0) {
		err = respond.BadRequest("from_tasks concerns times that have had a run, so it requires again or failed, and cannot be combined with params")
	} else if failed {
		plan, err = req.state.ToRepeat(req.times, req.command.Parallel)
		req.answer.NotIncluded = req.state.CountUndone(req.times.Jobs, req.times.Range, model.UndoneCancelled)
	} else {
		plan, err = req.state.ToBackfill(req.times, req.command.Parallel)
	}
	if err != nil {
		return err
	}
	job := plan.Jobs[0]
	// Apply checks each batch alone, so the whole request is checked here.
	if size := len(model.Marshal(params)); len(params) > 0 && size*len(job.Times) > model.MaxBackfillParamBytes {
		return respond.BadRequest("the params take %d bytes for each of %d times, and at most %d bytes are allowed in all: ask for a shorter period",
			size, len(job.Times), model.MaxBackfillParamBytes)
	}
	return a.queueBackfills(w, r, req, plan)
}

// giveParams checks the request's body against the job and the caller, and adds it to the command.
func (req *backfillRequest) giveParams(r *http.Request, key model.JobKey) (map[string]string, error) {
	var body api.BackfillParams
	if err := decode.Body(r, &body); err != nil {
		return nil, fmt.Errorf("%w; the body takes only params, keep, from_tasks and done, and the other options belong in the URL", err)
	}
	params, err := decode.Params(body.Params)
	if err = cmp.Or(err, req.takeAnswer(body.Answer)); err != nil || len(params) == 0 {
		return nil, err
	}
	if body.Done {
		return nil, respond.BadRequest("done runs nothing, so it cannot be combined with params")
	}
	s, caller := req.state, auth.CallerOf(r)
	job := s.Job(key)
	if job == nil {
		return nil, model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
	}
	spec := s.Version(key, job.Version).Spec()
	if _, err := spec.ResolveParams(params); err != nil {
		return nil, err
	}
	if err := spec.CheckNoSensitive(params); err != nil {
		return nil, err
	}
	req.command.Given = &model.BackfillParams{Params: params, Version: job.Version, Trusted: caller.IsAdmin()}
	return params, caller.MayGive(spec, params)
}

// queueBackfills proposes the times of some jobs, a batch at a time, and answers.
func (a *API) queueBackfills(w http.ResponseWriter, r *http.Request, req *backfillRequest, plan *report.MakeUps) error {
	jobs := plan.Jobs
	req.answer.Times, req.answer.Undecided, req.answer.Questions = plan.Listed, plan.Undecided, plan.Questions
	queued := map[model.JobKey]int{}
	for _, batch := range batchesOf(jobs) {
		req.command.Jobs = batch
		counts, err := a.queueBatch(r, req)
		if err != nil && req.answer.Queued > 0 && !req.answer.DryRun {
			return model.Reason("partly_queued").Errorf("%d times were queued, then: %w", req.answer.Queued, err)
		} else if err != nil {
			return err
		}
		for i, n := range counts {
			queued[batch[i].Job] += n
			req.answer.Queued += n
		}
	}
	for _, j := range jobs {
		j.Queued = queued[j.JobKey]
		j.LeftOut += len(j.Times) - j.Queued
		req.answer.Jobs, req.answer.LeftOut = append(req.answer.Jobs, j.BackfilledJob), req.answer.LeftOut+j.LeftOut
		req.answer.Covered += j.Covered
	}
	return respond.JSONAt(w, http.StatusOK, a.Store.Index(), req.answer)
}

func (a *API) queueBatch(r *http.Request, req *backfillRequest) (counts []int, err error) {
	var value any
	if req.answer.DryRun {
		value, _, err = a.Try(model.OpQueueBackfills, &req.command)
	} else {
		value, _, err = a.Propose(r, model.OpQueueBackfills, &req.command)
	}
	counts, _ = value.([]int)
	return counts, err
}

func batchesOf(jobs []*report.PastTimes) (batches [][]fsm.BackfillJob) {
	room := 0
	for _, j := range jobs {
		for times := range slices.Chunk(j.Times, backfillBatch) {
			if len(times) > room {
				batches, room = append(batches, nil), backfillBatch
			}
			room -= len(times)
			batches[len(batches)-1] = append(batches[len(batches)-1], fsm.BackfillJob{Job: j.JobKey, Times: times})
		}
	}
	return batches
}

// ListBackfills serves GET /v1/jobs/{name}/backfill, the oldest time first.
func ListBackfills(r *http.Request, s *report.State) (any, error) {
	job, notFound := lookup.KnownJob(r, s)
	p, err := decode.PageOf(r.URL.Query(), 1)
	if err := cmp.Or(notFound, err); err != nil {
		return nil, err
	}
	after, err := strconv.ParseInt(append(p.After, "0")[0], 10, 64)
	if err != nil {
		return nil, decode.BadToken(r.URL.Query().Get("page_token"))
	}
	var rows []api.BackfillState
	blocked := s.WhyQueueIsBlocked(job.Key)
	for b := range s.Backfills(job.Key, model.Time(after+1)) {
		row := api.BackfillState{Backfill: *b}
		if row.Queued {
			row.Blocked = blocked
		} else {
			row.Covered = fsm.IsOnlyCovered(s.View, cmp.Or(s.Fire(job.Key, b.Time), s.Fire(job.Key, b.Row)), b)
		}
		if rows = append(rows, row); len(rows) > p.Size {
			break
		}
	}
	list := decode.ListOf(rows, p, s.Index(), func(b *api.BackfillState) []string { return []string{strconv.FormatInt(int64(b.Time), 10)} })
	list.Incomplete = s.MissingBackfills(job.Key)
	return list, nil
}

// CancelBackfills serves DELETE /v1/jobs/{name}/backfill.
func (a *API) CancelBackfills(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	if q := r.URL.Query(); q.Has(decode.DryRun) || q.Has("from") || q.Has("to") {
		return respond.BadRequest("this request empties the whole queue of the job, and takes neither from, to nor dry_run; nothing was done")
	}
	value, index, err := a.Propose(r, model.OpCancelBackfills, &fsm.CancelBackfills{At: a.Clock(), Job: key})
	if err != nil {
		return err
	}
	// A long queue takes several log entries. No queued time starts meanwhile, so the response does not depend on the wait.
	_, _ = a.Holds(r, unqueueWait, func(v *fsm.View) bool { return !v.HasBacklog(key) })
	respond.SetIndex(w, max(index, a.Store.Index()))
	times, _ := value.(int)
	return respond.JSON(w, http.StatusOK, api.Unqueued{Times: times})
}
