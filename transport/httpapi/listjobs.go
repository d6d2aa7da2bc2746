package httpapi

import (
	"cmp"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// jobListing is what a list of jobs asks for.
type jobListing struct {
	jobs   model.Selector
	states []string
	// order is one of api.JobOrders. By name a page follows the key of its token, otherwise its offset.
	order  string
	page   page
	offset int
	brief  bool
}

func jobListingOf(q url.Values) (jobListing, error) {
	jobs, badJobs := selectorOf(q)
	states, badState := choicesOf(q, "state", api.JobStates()...)
	order, badOrder := choiceOf(q, "sort", api.JobOrders()...)
	p, badPage := pageOf(q, 2)
	offset, badOffset := numberOf(q, "offset", 0, math.MaxInt32)
	brief, badBrief := flagOf(q, "brief")
	l := jobListing{jobs, states, api.JobOrders()[order], p, int(offset), brief}
	if p.after != nil && order > 0 {
		from, err := strconv.ParseUint(p.after[1], 10, 31)
		if l.offset = int(from); err != nil || p.after[0] != l.order {
			badPage = badToken(q.Get("page_token"))
		}
	}
	return l, cmp.Or(badJobs, badState, badOrder, badPage, badOffset, badBrief)
}

// find returns the jobs of the page and one more, and for a page without a token how many there are in all.
func (l *jobListing) find(s *query.State) (jobs []*catalog.Job, total *int) {
	if l.order == "name" && l.page.after != nil {
		for j := range s.JobsIn(l.jobs, l.states, l.page.afterJob()) {
			if jobs = append(jobs, j); len(jobs) > l.page.size {
				break
			}
		}
		return jobs, nil
	}
	jobs = slices.Collect(s.JobsIn(l.jobs, l.states, model.JobKey{}))
	if l.page.after == nil {
		total = new(len(jobs))
	}
	end := min(l.offset+l.page.size+1, len(jobs))
	switch l.order {
	case "next":
		jobs = s.ByNext(jobs, end)
	case "-last_end":
		jobs = query.ByLastEnd(jobs)
	}
	return jobs[min(l.offset, end):end], total
}

func (l *jobListing) token(last *api.Job) []string {
	if l.order == "name" {
		return []string{last.Namespace, last.Name}
	}
	return []string{l.order, strconv.Itoa(l.offset + l.page.size)}
}

// listJobs serves GET /v1/jobs.
func (a *API) listJobs(r *http.Request) (reader, error) {
	l, err := jobListingOf(r.URL.Query())
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		watchJobs(v.watch)
		watchRuns(v.watch, model.JobKey{})
		watchSchedules(v.watch)
		s := a.state(v.now)
		jobs, total := l.find(s)
		rows := make([]api.Job, len(jobs))
		var newest uint64
		for i, job := range jobs {
			rows[i] = a.jobOf(v.now, job.Row, s.Now)
			if newest = max(newest, jobNewest(&rows[i])); l.brief {
				rows[i].LastRun, rows[i].LastEnded = nil, nil
			}
		}
		return reply{body: api.JobList{List: listOf(rows, l.page, v.index(), l.token), Total: total}, newest: newest}, nil
	}, nil
}
