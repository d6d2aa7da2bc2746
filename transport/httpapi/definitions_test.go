package httpapi

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestJobsAreListedByPoolAndCalendar(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	put := api.PutJobs{Pools: []model.PutPool{{Name: "db", Limit: 1}}, Calendars: append(calendarWith("2026-10-01"), calendarWith("2026-10-02")...)}
	put.Jobs = []model.JobSpec{onWorkdays("a"), spec("b"), onWorkdays("c"), spec("db")}
	put.Calendars[1].Namespace, put.Jobs[2].Namespace = "web", "web"
	put.Jobs[1].Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: 1}}
	put.Jobs[2].Tasks[0].Pools = put.Jobs[1].Tasks[0].Pools
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put), 200)
	for query, want := range map[string]string{
		"namespace=*&pool=db": "b c", "pool=db": "b", "pool=d": "", "calendar=cn": "a", "namespace=web&calendar=cn": "c",
		"namespace=*&calendar=cn": "a c", "namespace=*&calendar=cn&pool=db": "c", "calendar=none": "",
	} {
		list := answer[api.JobList](t, w.call("GET", "/v1/jobs?"+query, nil), 200)
		var names []string
		for _, job := range list.Items {
			names = append(names, job.Name)
		}
		if got := strings.Join(names, " "); got != want || *list.Total != len(names) {
			t.Errorf("%s lists %q of %d, want %q", query, got, *list.Total, want)
		}
	}
}

func TestApplyingADefinitionChangesNothing(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	imported := model.WorkCalendar{Name: "us", Holidays: []model.DaySpan{{From: "2026-11-26", Yearly: true, Nth: 4}}}
	put := api.PutJobs{Jobs: []model.JobSpec{}, Pools: []model.PutPool{{Name: "db", Limit: 3}}, Calendars: append(calendarWith("2026-10-01"), imported)}
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put), 200)
	for name, file := range map[string]api.JobFile{
		"db.hcl":  answer[api.PoolDetails](t, w.call("GET", "/v1/pools/db", nil), 200).File,
		"cn.hcl":  answer[api.CalendarDetails](t, w.call("GET", "/v1/calendars/cn", nil), 200).File,
		"us.json": answer[api.CalendarDetails](t, w.call("GET", "/v1/calendars/us", nil), 200).File,
	} {
		plan := answer[api.Plan](t, w.call("POST", "/v1/plan?with_body", api.PlanRequest{Files: []api.JobFile{file}}), 200)
		got := answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", plan.Apply), 200)
		unchanged := len(got.Pools) == 1 && !got.Pools[0].Changed || len(got.Declared) == 1 && !got.Declared[0].Changed
		if file.Name != name || !unchanged {
			t.Errorf("%s: applying %+v results in %+v", name, file, got)
		}
	}
	wantError(t, w.call("GET", "/v1/pools/none", nil), 404, api.CodeNotFound)
	wantError(t, w.call("GET", "/v1/calendars/cn?namespace=web", nil), 404, api.CodeNotFound)
}
