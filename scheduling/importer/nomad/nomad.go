// Package nomad reads batch jobs of Nomad, periodic and parameterized ones among them: in HCL, or in
// JSON as "nomad job inspect" prints it. Where the two have other names for a thing, both are asked for.
package nomad

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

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
}

// state is what Nomad's API adds to a job, or what has no meaning for work that ends.
var state = strings.Fields(`Status StatusDescription Stable Version VersionTag SubmitTime CreateIndex ModifyIndex JobModifyIndex
	Update Migrate UI AllAtOnce ConsulToken VaultToken NomadTokenID`)

func (r *reader) read() {
	job, entry := r.job, r.entry
	job.Name, job.Paused = cmp.Or(entry.String("ID"), entry.String("name")), entry.Bool(false, "Stop")
	if kind := cmp.Or(entry.String("type"), "service"); kind != "batch" && kind != "sysbatch" {
		job.Notef(draft.LeftOut, "%q is of the type %s, and rota runs work that ends: use a service manager", job.Name, kind)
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
	for key, value := range entry.Pairs("meta") {
		job.Labels[key] = value
	}
	r.periodic(entry.Get("periodic"))
	r.parameterized(entry.Get("parameterized", "ParameterizedJob"))
	r.place()
	r.groups()
	entry.Skip(state...)
	entry.NoteRest(job)
}

func (r *reader) periodic(p *tree.Node) {
	r.job.Overlap = model.OverlapAllow
	if p == nil {
		r.job.Notef(draft.Remark, "it has no schedule: \"rota run\" starts it")
		return
	}
	if p.Bool(false, "prohibit_overlap") {
		r.job.Overlap = model.OverlapForbid
	}
	r.job.Paused = !p.Bool(true, "enabled") || r.job.Paused
	for _, expr := range p.Strings("cron", "crons", "Spec", "Specs") {
		dialect.Cronexpr.Add(r.job, expr, cmp.Or(p.String("time_zone"), "UTC"), model.MisfireLast)
	}
	p.Skip("SpecType", "time_zone")
}

var notInParam = regexp.MustCompile(`[^A-Za-z0-9_]`)

func (r *reader) parameterized(p *tree.Node) {
	r.params = map[string]string{}
	for _, list := range []string{"meta_required", "meta_optional"} {
		for _, key := range p.Strings(list) {
			r.params[key] = notInParam.ReplaceAllString(key, "_")
			r.job.Params = append(r.job.Params, draft.Param{Name: r.params[key], Default: r.job.Labels[key], Required: list == "meta_required"})
		}
	}
	if p.String("payload") == "required" {
		r.job.Notef(draft.Paused, "rota has no payload: pass it as a param")
	}
	if p != nil && len(r.job.Schedules) > 0 {
		r.job.Notef(draft.Paused, "its schedule began with each dispatch")
	}
}

// place notes where the job was confined to, unless those are the defaults.
func (r *reader) place() {
	for _, key := range []string{"region", "datacenters", "node_pool"} {
		switch value := strings.Join(r.entry.Strings(key), ", "); value {
		case "", "*", "global", "dc1", "default", "all":
		default:
			r.job.Notef(draft.Partial, "it ran in the %s %s, and now runs on any node: add a region or a constraint", key, value)
		}
	}
}

var (
	attributes = map[string]string{
		"${node.unique.name}": "name", "${attr.unique.hostname}": "name", "${attr.kernel.name}": "os", "${attr.cpu.arch}": "arch",
	}
	operators = map[string]string{"": "=", "=": "=", "==": "=", "is": "=", "!=": "!=", "not": "!=", "regexp": "regexp", "version": "version"}
)

// constraints gives a task those of its job, its group or itself.
func (r *reader) constraints(task *draft.Task, owner *tree.Node) {
	for _, c := range owner.List("constraint", "Constraints") {
		target, operator, value := c.String("attribute", "LTarget"), c.String("operator", "Operand"), c.String("value", "RTarget")
		for _, short := range []string{"regexp", "version", "distinct_hosts"} {
			if text := c.String(short); text != "" {
				operator, value = short, text
			}
		}
		attribute := attributes[target]
		if key, ok := strings.CutPrefix(target, "${meta."); ok {
			attribute = "label." + strings.TrimSuffix(key, "}")
		}
		switch {
		case operator == "distinct_hosts":
			if value != "false" {
				task.MaxPerNode = 1
			}
		case attribute == "" || operators[operator] == "" || strings.Contains(value, "${"):
			r.job.NoteAt(r.job.File, c.Line, draft.Paused, "rota has no constraint like %s %s %q: label the nodes, and add one", target, cmp.Or(operator, "="), value)
		default:
			task.Constraints = append(task.Constraints, draft.Constraint{Attribute: attribute, Operator: operators[operator], Value: value})
		}
	}
}

// duration reads one of HCL, or the nanoseconds of JSON.
func duration(text string) (time.Duration, error) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return time.Duration(n), nil
	}
	return time.ParseDuration(text)
}
