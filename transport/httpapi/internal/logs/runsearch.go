package logs

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Limits of one page of the search of a run. No further attempt is searched once the time or the size is reached.
const (
	parallelSearches = 8
	runSearchFor     = time.Second
	runSearchBytes   = 1 << 20
	// attemptOverhead is the approximate size of an attempt in the response, without its lines.
	attemptOverhead = 256
)

// searchTarget is an attempt whose output is searched.
type searchTarget struct {
	ref     model.AttemptRef
	shard   *model.Shard
	attempt *model.Attempt
}

// SearchRun serves GET /v1/runs/{id}/matches. It saves a client one request for each attempt.
func (a *API) SearchRun(w http.ResponseWriter, r *http.Request) error {
	l, badQuery := logQueryOf(r, a.Clock())
	after, badToken := searchPositionOf(r)
	if err := cmp.Or(badQuery, badToken); err != nil {
		return err
	}
	id, err := a.readableRun(r)
	if err != nil {
		return err
	}
	if l.pattern.Text == "" {
		return respond.BadRequest("grep is missing: give a regular expression")
	}
	targets, called := searchTargets(a.viewOf(id), id, l.task, after)
	results := a.searchAttempts(r, l, targets)
	page := api.RunMatches{Attempts: []api.AttemptMatches{}, Searched: len(results), CalledRunID: called}
	for i, result := range results {
		if attempt := targets[i].attempt; attempt.Truncated && attempt.OutputError == "" {
			page.Truncated++
		}
		if isNotable(&result) {
			page.Attempts = append(page.Attempts, result)
		}
	}
	if len(results) < len(targets) {
		last := targets[len(results)-1].ref
		page.NextPageToken = decode.PageToken(last.Task, strconv.Itoa(last.Shard), strconv.Itoa(last.Attempt))
	}
	return respond.JSON(w, http.StatusOK, page)
}

// searchPositionOf returns the last attempt of the previous page, or nil for the first page.
func searchPositionOf(r *http.Request) (*model.AttemptRef, error) {
	page, err := decode.PageOf(r.URL.Query(), 3)
	if err != nil || page.After == nil {
		return nil, err
	}
	shard, badShard := strconv.Atoi(page.After[1])
	attempt, badAttempt := strconv.Atoi(page.After[2])
	if badShard != nil || badAttempt != nil {
		return nil, decode.BadToken(r.URL.Query().Get("page_token"))
	}
	return &model.AttemptRef{Task: page.After[0], Shard: shard, Attempt: attempt}, nil
}

// searchTargets returns the attempts that may have output, in the order of the job's tasks, and a run that was called.
// An empty task selects all tasks.
func searchTargets(v *fsm.View, id, task string, after *model.AttemptRef) (targets []searchTarget, called string) {
	compare := attemptOrder(v, id)
	for t := range v.Tasks(id) {
		if task != "" && t.Name != task {
			continue
		}
		for s := range v.ShardsOfTask(id, t.Name) {
			called = cmp.Or(called, v.CallOf(s).Child)
			for _, attempt := range attemptsWithOutput(s) {
				ref := model.AttemptRef{RunID: id, Task: t.Name, Shard: s.Index, Attempt: attempt.Number}
				if after == nil || compare(ref, *after) > 0 {
					targets = append(targets, searchTarget{ref, s, attempt})
				}
			}
		}
	}
	slices.SortFunc(targets, func(a, b searchTarget) int { return compare(a.ref, b.ref) })
	return targets, called
}

// attemptOrder returns the comparison of a run's attempts by the position of their task in the job.
func attemptOrder(v *fsm.View, id string) func(a, b model.AttemptRef) int {
	positions := map[string]int{}
	if run := v.Run(id); run != nil && v.Spec(run) != nil {
		tasks := v.Spec(run).Tasks
		for i := range tasks {
			positions[tasks[i].Name] = i
		}
	}
	return func(a, b model.AttemptRef) int {
		return cmp.Or(positions[a.Task]-positions[b.Task], cmp.Compare(a.Task, b.Task), a.Shard-b.Shard, a.Attempt-b.Attempt)
	}
}

// attemptsWithOutput leaves out the attempts that only open their run, or that could not start.
func attemptsWithOutput(s *model.Shard) (attempts []*model.Attempt) {
	for i := range s.Past {
		attempts = append(attempts, &s.Past[i])
	}
	if !s.Opener {
		attempts = append(attempts, &s.Current)
	}
	return slices.DeleteFunc(attempts, func(a *model.Attempt) bool {
		return a.Node == "" || a.StartedAt == 0 || a.Outcome == model.AttemptNever || a.Outcome == model.AttemptStartFailed
	})
}

// searchAttempts searches the targets in order until the page is full. It returns the results of the first targets,
// and at least one if there is a target.
func (a *API) searchAttempts(r *http.Request, l logQuery, targets []searchTarget) []api.AttemptMatches {
	// Without the server in its context, a broken response is an error instead of a panic that aborts the handler.
	inner := r.Clone(context.WithValue(r.Context(), http.ServerContextKey, nil))
	inner.Method = http.MethodGet
	inner.Header.Del("Accept-Encoding")
	inner.Header.Del("If-None-Match")
	results := make([]api.AttemptMatches, len(targets))
	deadline := time.Now().Add(runSearchFor)
	var taken, size atomic.Int64
	var searching sync.WaitGroup
	for range min(parallelSearches, len(targets)) {
		searching.Go(func() {
			for i := taken.Add(1) - 1; i < int64(len(targets)); i = taken.Add(1) - 1 {
				results[i] = a.searchAttempt(inner, l, targets[i])
				if size.Add(sizeOf(&results[i])) >= runSearchBytes || time.Now().After(deadline) || r.Context().Err() != nil {
					return
				}
			}
		})
	}
	searching.Wait()
	return results[:min(int(taken.Load()), len(results))]
}

// searchAttempt searches the output of one attempt wherever it is stored, as RunLogs does.
func (a *API) searchAttempt(r *http.Request, l logQuery, target searchTarget) (result api.AttemptMatches) {
	ref := target.ref
	result = api.AttemptMatches{Task: ref.Task, Shard: ref.Shard, Attempt: ref.Attempt, Name: target.shard.Label, Sharded: target.shard.Count > 1}
	result.LogLines = api.LogLines{Lines: []api.LogLine{}, Streams: []api.LogRange{}}
	defer func() { // the pipeline recovers only the goroutine of the handler
		if p := recover(); p != nil {
			result.Missing = a.explainSearchError(ref, fmt.Errorf("panic: %v", p))
		}
	}()
	response := &bufferedResponse{header: http.Header{}}
	err := a.serveAttempt(response, r, ref, target.attempt, l)
	if err == nil {
		err = response.decode(&result.LogLines)
	}
	result.Missing = response.header.Get(api.HeaderLogMissing)
	if err != nil {
		result.Missing = a.explainSearchError(ref, err)
	}
	return result
}

// explainSearchError returns the message that a client would get for the error. It logs an unexpected error.
func (a *API) explainSearchError(ref model.AttemptRef, err error) string {
	_, body, known := respond.AnswerOf(err)
	if !known {
		a.Logger.Error("cannot search the output of an attempt; the search reports it as incomplete", "attempt", ref, "error", err)
	}
	return body.Message
}

// isNotable reports whether a client must know about a result: it has matches, or its search is incomplete.
func isNotable(m *api.AttemptMatches) bool {
	return len(m.Lines) > 0 || m.Missing != "" || slices.ContainsFunc(m.Streams, func(s api.LogRange) bool { return s.Next < s.Size })
}

// sizeOf returns the approximate number of bytes that a result adds to the response.
func sizeOf(m *api.AttemptMatches) int64 {
	if !isNotable(m) {
		return 0
	}
	const lineOverhead = 80
	size := attemptOverhead + len(m.Missing)
	for i := range m.Lines {
		size += lineOverhead + len(m.Lines[i].Text)
	}
	return int64(size)
}

// bufferedResponse keeps the response for one attempt. The node that searches it bounds its size.
type bufferedResponse struct {
	bytes.Buffer
	header http.Header
	status int
}

func (b *bufferedResponse) Header() http.Header { return b.header }

func (b *bufferedResponse) WriteHeader(status int) { b.status = status }

// Flush implements http.Flusher, which the forwarder to another node needs.
func (*bufferedResponse) Flush() {}

// decode reads the matches, or returns the error with which another node has responded.
func (b *bufferedResponse) decode(lines *api.LogLines) error {
	var failure struct{ Error api.ErrorBody }
	switch {
	case b.status == http.StatusOK && json.Unmarshal(b.Bytes(), lines) == nil:
		return nil
	case json.Unmarshal(b.Bytes(), &failure) == nil && failure.Error.Message != "":
		return &respond.Error{Status: b.status, Body: failure.Error}
	}
	return unreachable("the node that has the output became unreachable during the search")
}
