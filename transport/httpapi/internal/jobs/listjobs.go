package jobs

import (
	"cmp"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// maxRecent is the largest number of results in a row.
const maxRecent = 20

// jobListing is what a list of jobs asks for.
type jobListing struct {
	jobs   model.Selector
	states []string
	// order is one of api.JobOrders. By name a page follows the key of its token, otherwise its offset.
	order  string
	page   decode.Page
	offset int
	brief  bool
	// recent is the number of results in each row, and language that of its schedule words. Both are optional.
	recent   int
	language string
	// pool and calendar, if set, select the jobs that use them.
	pool, calendar string
	// seen reports whether the caller may read a job of its view.
	seen func(model.JobKey) bool
}

func jobListingOf(r *http.Request) (jobListing, error) {
	q := r.URL.Query()
	jobs, badJobs := decode.SelectorOf(q)
	states, badState := decode.ChoicesOf(q, "state", api.JobFilterStates()...)
	order, badOrder := decode.ChoiceOf(q, "sort", api.JobOrders()...)
	p, badPage := decode.PageOf(q, 2)
	offset, badOffset := decode.NumberOf(q, "offset", 0, math.MaxInt32)
	brief, badBrief := decode.FlagOf(q, "brief")
	recent, badRecent := decode.NumberOf(q, "recent", 0, maxRecent)
	language, badLanguage := languageOf(q)
	l := jobListing{jobs, states, api.JobOrders()[order], p, int(offset), brief, int(recent), language, q.Get("pool"), q.Get("calendar"), auth.CallerOf(r).SeesJob}
	if p.After != nil && order > 0 {
		from, err := strconv.ParseUint(p.After[1], 10, 31)
		if l.offset = int(from); err != nil || p.After[0] != l.order {
			badPage = decode.BadToken(q.Get("page_token"))
		}
	}
	return l, cmp.Or(badJobs, badState, badOrder, badPage, badOffset, badBrief, badRecent, badLanguage)
}

// languageOf reads the parameter lang, which may be empty.
func languageOf(q url.Values) (string, error) {
	_, err := decode.ChoiceOf(q, "lang", "en", "zh")
	return q.Get("lang"), err
}

// row returns the row of a job, and the index of its latest change.
func (l *jobListing) row(s *report.State, job *catalog.Job) (row api.Job, newest uint64) {
	if job.Deleted != nil {
		return deletedRow(job), job.Deleted.ModifyIndex
	}
	row = lookup.JobOf(s, job.Row)
	newest = jobNewest(&row)
	if l.brief {
		row.LastRun, row.LastEnded = nil, nil
	}
	if l.language != "" && job.Version != nil {
		row.ScheduleWords = report.ScheduleWords(job.Version.Spec(), l.language)
	}
	row.Recent = s.RecentRuns(job, l.recent)
	return row, newest
}

// deletedRow returns the row of a deleted job. It describes the job's last version, if that is still kept.
func deletedRow(job *catalog.Job) api.Job {
	row := api.Job{Job: job.Deleted.Job, Deleted: true, Schedules: []string{}}
	row.Deleting = false
	if job.Version != nil {
		lookup.ShowSpec(&row, job.Version.Spec())
	}
	return row
}

// find returns the jobs of the page and one more, and for a page without a token how many there are in all.
func (l *jobListing) find(s *report.State) (jobs []*catalog.Job, total *int) {
	if l.order == "name" && l.page.After != nil {
		for j := range l.selected(s, l.page.AfterJob()) {
			if jobs = append(jobs, j); len(jobs) > l.page.Size {
				break
			}
		}
		return jobs, nil
	}
	jobs = slices.Collect(l.selected(s, model.JobKey{}))
	if l.page.After == nil {
		total = new(len(jobs))
	}
	end := min(l.offset+l.page.Size+1, len(jobs))
	switch l.order {
	case "next":
		deleted := slices.DeleteFunc(slices.Clone(jobs), func(j *catalog.Job) bool { return j.Deleted == nil })
		jobs = slices.DeleteFunc(jobs, func(j *catalog.Job) bool { return j.Deleted != nil })
		jobs = append(s.ByNext(jobs, min(end, len(jobs))), deleted...)
	case "-last_end":
		jobs = report.ByLastEnd(jobs)
	}
	return jobs[min(l.offset, end):end], total
}

func (l *jobListing) token(last *api.Job) []string {
	if l.order == "name" {
		return []string{last.Namespace, last.Name}
	}
	return []string{l.order, strconv.Itoa(l.offset + l.page.Size)}
}

// ListJobs serves GET /v1/jobs.
func (a *API) ListJobs(r *http.Request) (pipeline.Reader, error) {
	l, err := jobListingOf(r)
	if err != nil {
		return nil, err
	}
	return func(v pipeline.Views) (pipeline.Reply, error) {
		lookup.Watch(v.Watch.Jobs(model.JobKey{}))
		lookup.WatchRuns(v.Watch, model.JobKey{})
		lookup.Watch(v.Watch.Due())
		s := a.Lookup.State(v.Now)
		jobs, total := l.find(s)
		rows := make([]api.Job, len(jobs))
		var newest uint64
		for i, job := range jobs {
			row, changed := l.row(s, job)
			rows[i], newest = shownTo(r, row), max(newest, changed)
		}
		return pipeline.Reply{Body: api.JobList{List: decode.ListOf(rows, l.page, v.Index(), l.token), Total: total}, Newest: newest}, nil
	}, nil
}
