// Package nomad reads Nomad's batch jobs, including periodic and parameterized jobs, from HCL2 or from the JSON that
// "nomad job inspect" prints. Where the two formats name a setting differently, the code looks up both names.
//
// Tasks keep Nomad's directories and environment variables. A job is paused if it needs data that only Nomad, Consul
// or Vault has.
package nomad

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// Read returns a job for each job of a file.
func Read(file draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	var entries []*tree.Node
	if tree.IsJSON(file.Text) {
		entries, err = tree.JSON(file.Text, 1)
		for i, entry := range entries {
			jobs, entries[i] = append(jobs, entry.NewJob(file.Name, "nomad")), cmp.Or(entry.Get("Job"), entry)
		}
	} else {
		jobs, entries, err = readHCL(file)
	}
	for i, entry := range entries {
		(&reader{job: jobs[i], entry: entry, opt: opt}).read()
	}
	return jobs, err
}

// reader reads one job.
type reader struct {
	job   *draft.Job
	entry *tree.Node
	opt   draft.Options
	// params has the name of the param for each key of meta that a dispatch may set.
	params map[string]string
	// child is "periodic" or "dispatch" if Nomad starts a child job for each run.
	child string
}

// note adds a note at the line of a node, or at the job's line if the node is nil.
func (r *reader) note(at *tree.Node, level, format string, args ...any) {
	line := r.job.Line
	if at != nil {
		line = at.Line
	}
	r.job.NoteAt(r.job.File, line, level, format, args...)
}

// state lists the fields that Nomad's API adds to a job, and those that have no effect on batch jobs.
var state = strings.Fields(`Status StatusDescription Stable Version VersionTag SubmitTime CreateIndex ModifyIndex JobModifyIndex
	Update Migrate UI AllAtOnce ConsulToken VaultToken NomadTokenID`)

func (r *reader) read() {
	job, entry := r.job, r.entry
	job.Name, job.Paused = cmp.Or(entry.String("ID"), entry.String("name")), entry.Bool(false, "Stop")
	if kind := cmp.Or(entry.String("type"), "service"); kind != "batch" && kind != "sysbatch" {
		job.Notef(draft.LeftOut, "%q is a %s job, and rota runs only jobs that end: use a service manager", job.Name, kind)
		return
	}
	if parent := entry.String("ParentID"); parent != "" {
		job.Notef(draft.Remark, "%q is one run of the job %q", job.Name, parent)
		return
	}
	if namespace := entry.String("namespace"); namespace != model.DefaultNamespace {
		job.Namespace = namespace
	}
	if priority := entry.Int(50, "priority"); priority != 50 {
		job.Priority = min(priority, model.MaxPriority)
	}
	maps.Insert(job.Labels, entry.Pairs("meta"))
	r.periodic(entry.Get("periodic"))
	r.parameterized(entry.Get("parameterized", "ParameterizedJob"))
	r.place()
	r.groups()
	r.warnOfParams()
	entry.Skip(state...)
	entry.NoteRest(job)
}

func (r *reader) periodic(p *tree.Node) {
	r.job.Overlap = model.OverlapAllow
	if p == nil {
		r.job.Notef(draft.Remark, "the job has no schedule: start it with \"rota run\"")
		return
	}
	r.child = "periodic"
	if p.Bool(false, "prohibit_overlap") {
		r.job.Overlap = model.OverlapForbid
	}
	r.job.Paused = !p.Bool(true, "enabled") || r.job.Paused
	for _, expr := range p.Strings("cron", "crons", "Spec", "Specs") {
		dialect.Cronexpr.Add(r.job, expr, cmp.Or(p.String("time_zone"), "UTC"), model.MisfireLast)
	}
	p.Skip("SpecType", "time_zone")
}

var notInParam = lazyregexp.New(`[^A-Za-z0-9_]`)

func (r *reader) parameterized(p *tree.Node) {
	r.params = map[string]string{}
	if p != nil {
		r.child = cmp.Or(r.child, "dispatch")
	}
	for _, list := range []string{"meta_required", "meta_optional"} {
		for _, key := range p.Strings(list) {
			r.params[key] = notInParam().ReplaceAllString(key, "_")
			r.job.Params = append(r.job.Params, draft.Param{Name: r.params[key], Default: r.job.Labels[key], Required: list == "meta_required"})
		}
	}
	if p.String("payload") == "required" {
		r.job.Notef(draft.Paused, "the job requires a payload, which rota does not have: pass the data in a param")
	}
	if p != nil && len(r.job.Schedules) > 0 {
		r.job.Notef(draft.Paused, "each dispatch started its own schedule, but this job has only one: set the defaults of its params")
	}
}

// warnOfParams notes that rota restricts the params that an operator may pass to a command.
func (r *reader) warnOfParams() {
	for i := range r.job.Tasks {
		task := &r.job.Tasks[i]
		inArgs := slices.ContainsFunc(task.Args, func(arg draft.Text) bool { return arg.Refers("params.") })
		if inArgs || len(r.params) > 0 && len(task.Container.Mounts) > 0 {
			r.note(nil, draft.Warning, "the params reach a command or a volume, so an operator can pass only single words, and may need a pattern in each param: an admin can pass any value")
			return
		}
	}
}

// duration parses a duration of HCL, or the nanoseconds of JSON.
func duration(text string) (time.Duration, error) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return time.Duration(n), nil
	}
	return time.ParseDuration(text)
}
