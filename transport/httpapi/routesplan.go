package httpapi

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// planRoutes are those about versions of jobs, and about what is due.
func (a *API) planRoutes() []route {
	return []route{
		{"GET", "/v1/jobs/{name}/versions", viewers, a.read(a.listVersions),
			about{"List the versions of a job, deleted or not, newest first", readParameters + "namespace", none(), jsonBody[api.List[api.JobVersion]]()}},
		{"GET", "/v1/jobs/{name}/source", viewers, a.read(a.getSource),
			about{"A job's own block as applied, secrets masked", readParameters + "namespace version form", none(), jsonBody[api.VersionSource]()}},
		{"GET", "/v1/jobs/{name}/diff", viewers, a.read(a.getDiff),
			about{"What differs between two versions of a job", readParameters + "namespace from:version to:version", none(), jsonBody[api.JobDiff]()}},
		{"POST", "/v1/jobs/{name}/rollback", appliers, a.write(ofJob(a.rollbackJob)),
			about{"Apply an older version of a job again", "namespace " + dryRun, optional[api.Rollback](), jsonBody[api.RolledBack]()}},
		{"POST", "/v1/plan", appliers, a.write(a.planJobs),
			about{"What applying job files would change", "namespace with_body", jsonBody[api.PlanRequest](), jsonBody[api.Plan]()}},
		{"GET", "/v1/upcoming", viewers, a.read(a.getUpcoming),
			about{"What is due, and what would wait or be skipped; of the past, what happened", selectParameters + upcomingParameters, none(), jsonBody[model.Forecast]()}},
		{"GET", "/v1/cron", viewers, a.getCron,
			about{"A cron expression in words, and its next times", "expr tz after n lang", none(), jsonBody[api.CronTimes]()}},
	}
}

const upcomingParameters = "consistent from to within without step group:due offset:due limit:due"

var planParameters = map[string]parameter{
	"after":        {"", "after this time: RFC 3339, or a duration from now; now, if it is missing"},
	"expr":         {"", "a cron expression"},
	"form":         {"", "hcl for the block where one is kept, json for the spec; hcl, if it is missing"},
	"from:version": {uint64(0), "the older version; the one before to, if it is missing"},
	"group:due":    {"", "with step, also count by job, ns or label:KEY"},
	"limit:due":    {0, "how many jobs and groups to answer: 100 if it is missing, at most 10,000"},
	"offset:due":   {0, "how many jobs to pass over, at most 100,000"},
	"step":         {fsm.Duration(0), "count the times to come in bins of this width, at most 10,000 bins"},
	"within":       {fsm.Duration(0), "the length of the range, in place of to: 1h if both are missing, at most 400d"},
	"without":      {"", "the name or the ID of a node that is taken to be down; may be repeated"},
	"lang":         {"", "en or zh; en, if it is missing"},
	"n":            {0, "how many times to answer: 10 if it is missing, at most 10,000"},
	"to:version":   {uint64(0), "the newer version; the newest, if it is missing"},
	"tz":           {"", "a time zone, such as Asia/Shanghai; UTC, if it is missing"},
	"with_body":    {false, "also answer the body with which PUT /v1/jobs applies the plan"},
}
