package agent

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling"
	"github.com/rota-scheduler/rota/scheduling/cron"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
	"github.com/rota-scheduler/rota/scheduling/forecast"
	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// compiler is the job file and the time rules, as the API needs them.
type compiler struct{}

// These limits keep the memory that the files of one request take below 32 times the size of the largest body.
// HeldTokens has room for the largest source that jobspec parses, together with the tasks of one job.
var jobFileLimits = jobspec.Limits{Tokens: 4_000_000, HeldTokens: 1_200_000}

const maxImportTokens = 600_000

var _ httpapi.Pinner = compiler{}

func (compiler) Parse(v *fsm.View, name string, body []byte, namespace string) (api.PutJobs, []api.Diagnostic) {
	return parseJobs(v, []jobspec.Source{{Name: name, Bytes: body}}, jobspec.Options{Namespace: namespace, NoInputs: true})
}

func (compiler) ParseFiles(v *fsm.View, files *api.PlanRequest, namespace string) (api.PutJobs, []api.Diagnostic) {
	var sources []jobspec.Source
	for _, f := range files.Files {
		sources = append(sources, jobspec.Source{Name: f.Name, Bytes: []byte(f.Text)})
	}
	opt := jobspec.Options{Namespace: namespace}
	for _, name := range slices.Sorted(maps.Keys(files.Variables)) {
		value := jobspec.Source{Name: "variable " + name, Bytes: []byte(files.Variables[name])}
		opt.Inputs = append(opt.Inputs, jobspec.Input{Source: value, Variable: name})
	}
	return parseJobs(v, sources, opt)
}

func parseJobs(v *fsm.View, sources []jobspec.Source, opt jobspec.Options) (api.PutJobs, []api.Diagnostic) {
	opt.Limits = jobFileLimits
	content, diags := jobspec.Decode(sources, opt)
	if !diags.HasErrors() {
		diags = content.CheckPools(v.PoolLimit)
	}
	if !diags.HasErrors() {
		return api.PutJobs{
			Jobs: content.Jobs, Pools: content.Pools, Receivers: content.Receivers, Calendars: content.Calendars, Defaults: content.Defaults, Apps: content.Apps,
			Sources: content.Sources,
		}, nil
	}
	var problems []api.Diagnostic
	for _, p := range jobspec.Problems(diags) {
		problems = append(problems, api.Diagnostic{
			Summary: p.Summary, Detail: p.Detail, File: p.File, Line: p.Line, Column: p.Column,
		})
	}
	return api.PutJobs{}, problems
}

// Check finds what validation leaves out: what takes a compiler.
func (compiler) Check(spec *model.JobSpec) []*model.FieldError { return jobspec.CheckJob(spec) }

func (compiler) CheckReceiver(spec *model.ReceiverSpec) []*model.FieldError {
	return jobspec.CheckReceiver(spec)
}

func (compiler) CheckCalendar(c *model.WorkCalendar) error { return cronspec.CheckCalendar(c) }

func (compiler) CheckDefaults(d *model.Defaults) error { return jobspec.CheckDefaults(d) }

func (compiler) CalendarWarning(c *model.WorkCalendar, now time.Time) string {
	return cronspec.CalendarWarning(c, now)
}

func (compiler) Warnings(v *fsm.View, jobs []model.PutJob, pools []model.PoolResult) []string {
	return scheduling.Warnings(v, jobs, pools)
}

func (compiler) FirstInstants(spec *model.JobSpec, after model.Time) ([]model.Time, error) {
	return scheduling.FirstInstants(spec, after)
}

func (compiler) PinMovedTimes(v *fsm.View, job *model.PutJob, at model.Time) ([]string, error) {
	return scheduling.PinMovedTimes(v, job, at)
}

func (compiler) NextTimes(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error) {
	return jobspec.Upcoming(spec, after, n)
}

func (compiler) MaskSource(text string, spec *model.JobSpec) string {
	return jobspec.MaskSource(text, spec)
}

func (compiler) CheckSource(text string, spec *model.JobSpec) (plausible, verified bool) {
	return jobspec.CheckSource(text, spec)
}

func (compiler) Cron(q api.CronQuery) (api.CronTimes, error) {
	expr, err := cron.ParseFor(q.Expr, cronspec.Seed(q.Job))
	if err != nil {
		return api.CronTimes{}, err
	}
	zone, err := cron.LoadZone(q.Timezone)
	if err != nil {
		return api.CronTimes{}, fmt.Errorf("tz: %w", err)
	}
	answer := api.CronTimes{Words: expr.Words(q.Language), Timezone: zone.String(), Times: []api.CronTime{}}
	for _, t := range expr.Occurrences(zone, q.After, q.Count) {
		answer.Times = append(answer.Times, api.CronTime{Time: t.Time, Offset: t.Time.Format("-07:00"), DST: t.DST})
	}
	return answer, nil
}

func (compiler) Import(of *api.ImportRequest) (*model.Imported, error) {
	if importer.OfMachine(of.Format) && of.Anywhere == (of.Node != "") {
		return nil, fmt.Errorf(`for the format %s, set either "node", the machine that the files come from, or "anywhere": true`, of.Format)
	}
	in := importer.Input{Format: of.Format}
	tokens := 0
	for _, f := range of.Files {
		src := jobspec.Source{Name: f.Name, Bytes: []byte(f.Text)}
		tokens += 1 + jobspec.CountTokens(src)
		if tokens > maxImportTokens {
			return nil, fmt.Errorf(`the files have more than %d words and symbols: send fewer at once, or use "rota import", which converts them on your machine`, maxImportTokens)
		}
		if of.Format == "nomad" {
			src.Bytes = []byte(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(f.Text)) // as the importer reads it
			if problem := jobspec.CheckStrings(src); problem != nil {
				return nil, problem
			}
		}
		in.Files = append(in.Files, draft.File{Name: f.Name, Text: f.Text})
	}
	return importer.Convert(draft.Options{Node: of.Node, Timezone: of.Timezone, User: of.User, Kind: of.Kind, Cron: of.Cron, SMTP: of.SMTP}, in)
}

func (compiler) Forecast(v *fsm.View, q model.ForecastQuery) (*model.Forecast, error) {
	return forecast.Make(v, q)
}

func (compiler) Calendar(job model.JobKey, schedules []model.Schedule, year int, zone *time.Location) (*model.Calendar, error) {
	return forecast.Calendar(job, schedules, year, zone)
}
