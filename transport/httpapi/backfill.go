package httpapi

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// backfillBatch bounds the times of one entry of the log.
const backfillBatch = 1000

// backfillRequest is what heal and backfill share.
type backfillRequest struct {
	state   *query.State
	jobs    model.Selector
	command fsm.QueueBackfills
	answer  api.Backfilled
}

func (a *API) backfillRequestOf(r *http.Request, trigger string) (*backfillRequest, error) {
	q, s := r.URL.Query(), a.state(a.cfg.Store.Read())
	jobs, past, badRange := a.pastOf(r, s)
	parallel, badParallel := numberOf(q, "parallel", 1, model.MaxParallel)
	dry, badDry := flagOf(q, dryRun)
	if err := cmp.Or(badRange, badParallel, badDry, noBody(r), s.Settings().CheckFormat(model.OpQueueBackfills)); err != nil {
		return nil, err
	}
	if past.From == 0 {
		return nil, badRequest("from is missing: name the first time to run for")
	}
	return &backfillRequest{
		state: s, jobs: jobs, command: fsm.QueueBackfills{At: s.Now, Trigger: trigger, Parallel: int(parallel)},
		answer: api.Backfilled{Range: past, DryRun: dry, Jobs: []api.BackfilledJob{}},
	}, nil
}

// noBody refuses what a caller may take for parameters: without them, more would be changed than is meant.
func noBody(r *http.Request) error {
	if decodeBody(r, new(api.Empty)) != nil {
		return badRequest("this request takes no body: its parameters stand in the URL")
	}
	return nil
}

// heal serves POST /v1/heal.
func (a *API) heal(w http.ResponseWriter, r *http.Request) error {
	req, err := a.backfillRequestOf(r, model.TriggerHeal)
	if err != nil {
		return err
	}
	reasons, err := choicesOf(r.URL.Query(), "reason", model.SkipReasons()...)
	if err := cmp.Or(err, callerOf(r).mayChange(cmp.Or(req.jobs.Namespace, everyNamespace))); err != nil {
		return err
	}
	jobs, err := req.state.ToHeal(req.jobs, req.answer.Range, reasons)
	if err != nil {
		return err
	}
	return a.queueBackfills(w, r, req, jobs)
}

// backfill serves POST /v1/jobs/{name}/backfill.
func (a *API) backfill(w http.ResponseWriter, r *http.Request) error {
	key, badKey := jobKeyOf(r)
	again, badAgain := flagOf(r.URL.Query(), "again")
	req, err := a.backfillRequestOf(r, model.TriggerBackfill)
	if err := cmp.Or(badKey, badAgain, err); err != nil {
		return err
	}
	req.command.Again = again
	job, err := req.state.ToBackfill(key, req.answer.Range, req.command.Parallel, again)
	if err != nil {
		return err
	}
	return a.queueBackfills(w, r, req, []*query.PastTimes{job})
}

// queueBackfills proposes the times of some jobs, a batch at a time, and answers.
func (a *API) queueBackfills(w http.ResponseWriter, r *http.Request, req *backfillRequest, jobs []*query.PastTimes) error {
	queued := map[model.JobKey]int{}
	for _, batch := range batchesOf(jobs) {
		req.command.Jobs = batch
		counts, err := a.queueBatch(r, req)
		if err != nil && req.answer.Queued > 0 && !req.answer.DryRun {
			return fmt.Errorf("%d times were queued, then: %w", req.answer.Queued, err)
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
	}
	setIndex(w, a.cfg.Store.Index())
	return writeJSON(w, http.StatusOK, req.answer)
}

func (a *API) queueBatch(r *http.Request, req *backfillRequest) (counts []int, err error) {
	var value any
	if req.answer.DryRun {
		value, _, err = a.cfg.Proposer.Try(model.OpQueueBackfills, &req.command)
	} else {
		value, _, err = a.propose(r, model.OpQueueBackfills, &req.command)
	}
	counts, _ = value.([]int)
	return counts, err
}

func batchesOf(jobs []*query.PastTimes) (batches [][]fsm.BackfillJob) {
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

// listBackfills serves GET /v1/jobs/{name}/backfill, the oldest time first.
func listBackfills(r *http.Request, s *query.State) (any, error) {
	job, notFound := knownJob(r, s)
	p, err := pageOf(r.URL.Query(), 1)
	if err := cmp.Or(notFound, err); err != nil {
		return nil, err
	}
	after, err := strconv.ParseInt(append(p.after, "0")[0], 10, 64)
	if err != nil {
		return nil, badToken(r.URL.Query().Get("page_token"))
	}
	var rows []model.Backfill
	for b := range s.Backfills(job.Key, model.Time(after+1)) {
		if rows = append(rows, *b); len(rows) > p.size {
			break
		}
	}
	return listOf(rows, p, s.Index(), func(b *model.Backfill) []string { return []string{strconv.FormatInt(int64(b.Time), 10)} }), nil
}

// cancelBackfills serves DELETE /v1/jobs/{name}/backfill.
func (a *API) cancelBackfills(w http.ResponseWriter, r *http.Request) error {
	key, err := jobKeyOf(r)
	if err != nil {
		return err
	}
	if q := r.URL.Query(); q.Has(dryRun) || q.Has("from") || q.Has("to") {
		return badRequest("this request empties the whole queue of the job, and takes neither from, to nor dry_run; nothing was done")
	}
	value, index, err := a.propose(r, model.OpCancelBackfills, &fsm.CancelBackfills{At: a.cfg.Clock(), Job: key})
	if err != nil {
		return err
	}
	setIndex(w, index)
	times, _ := value.(int)
	return writeJSON(w, http.StatusOK, api.Unqueued{Times: times})
}
