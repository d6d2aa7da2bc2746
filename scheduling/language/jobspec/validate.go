package jobspec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/match"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// validate checks what the blocks mean together. What follows only from a
// problem that was already reported is not reported again.
func (j *jobBlock) validate(d *decoder) {
	j.dropDuplicateTasks()
	j.checkReferences()
	filled := j.spec.WithDefaults()
	size, fits := d.countBytes(filled, j.header)
	if !fits {
		return
	}
	for i, s := range j.schedules {
		s.compile(filled.Key(), &filled.Schedules[i])
	}
	broken := append(filled.WithoutMasks().ValidateWithin(size), checkLibraries(&j.spec)...)
	isValid := len(broken) == 0
	if broken = append(broken, d.unlessStored(&j.spec, refusalsInHCL(filled))...); len(broken) > 0 {
		owners := j.owners()
		for _, e := range broken {
			j.reportField(owners, e)
		}
	}
	if isValid {
		j.checkTypes()
	}
}

// CheckJob makes the checks that JobSpec.Validate leaves out, apart from schedules: patterns of constraints, zones and expressions.
func CheckJob(spec *model.JobSpec) []*model.FieldError {
	return append(checkLibraries(spec), expr.CheckJob(spec)...)
}

// checkLibraries checks the texts that libraries read: patterns of constraints, and zones.
func checkLibraries(spec *model.JobSpec) []*model.FieldError {
	return slices.Concat(match.Check(spec), checkZone("timezone", spec.Timezone), checkZone("after_timezone", spec.AfterTimezone))
}

func checkZone(path, name string) []*model.FieldError {
	if _, err := cron.LoadZone(name); err != nil {
		return []*model.FieldError{{Path: path, Message: err.Error(), Summary: "Unknown time zone"}}
	}
	return nil
}

// dropDuplicateTasks reports tasks of one name and keeps the first, so that
// every later problem is about one block.
func (j *jobBlock) dropDuplicateTasks() {
	first := make(map[string]hcl.Range, len(j.tasks))
	tasks, blocks := j.spec.Tasks[:0], j.tasks[:0]
	for i, task := range j.spec.Tasks {
		f := j.tasks[i]
		if at, twice := first[task.Name]; twice {
			j.errorAt("", f.header, "Duplicate task", "The job already has a task %q, at %s.", task.Name, place(at))
			continue
		}
		first[task.Name] = f.header
		tasks, blocks = append(tasks, task), append(blocks, f)
	}
	j.spec.Tasks, j.tasks = tasks, blocks
}

// owners returns the blocks of the job by the paths that validation gives them.
func (j *jobBlock) owners() map[string]*fields {
	owners := make(map[string]*fields, len(j.tasks)+len(j.schedules)+1)
	if j.history != nil {
		owners["history"] = j.history
	}
	for i, s := range j.schedules {
		owners[fmt.Sprintf("schedule[%d]", i)] = s.fields
	}
	for i, f := range j.tasks {
		path := fmt.Sprintf("task %q", j.spec.Tasks[i].Name)
		owners[path] = f.fields
		for kind, block := range map[string]*fields{"retry": f.retry, "shards": f.shards, "poll": f.poll, "exit_codes": f.exitCodes} {
			if block != nil {
				owners[path+" "+kind] = block
			}
		}
		for block, at := range f.placing {
			owners[path+" "+block] = at
		}
	}
	maps.Copy(owners, j.placing)
	for i, f := range j.params {
		owners[fmt.Sprintf("param %q", j.spec.Params[i].Name)] = f
	}
	for i, f := range j.notify {
		owners[notifyPath(i)] = f
	}
	for i, f := range j.receivers {
		owners[fmt.Sprintf("receiver[%d]", i)] = f
	}
	for i, f := range j.triggers {
		owners[fmt.Sprintf("trigger[%d]", i)] = f
	}
	return owners
}

// reportField reports a broken rule at the block and attribute of its path.
func (f *fields) reportField(owners map[string]*fields, e *model.FieldError) {
	at, attribute := owners[e.Path], ""
	if at == nil {
		owner, last := "", e.Path
		if i := strings.LastIndexByte(e.Path, ' '); i >= 0 {
			owner, last = e.Path[:i], e.Path[i+1:]
		}
		if at, attribute = owners[owner], last; at == nil {
			at, attribute = f, e.Path
		}
	}
	if f.env.meter.exhausted { // any attribute may be missing for that reason
		return
	}
	if at.failed[attribute] || (at.failed[""] && at.kind == "shards") {
		return
	}
	where, reported := at.at(attribute), attribute
	switch {
	case e.Element > 0: // each element of a list can have its own error
		where, reported = at.element(attribute, e.Element-1), fmt.Sprintf("%s[%d]", attribute, e.Element)
	case attribute == "kind" && len(at.labels) > 0:
		where = at.labels[0]
	}
	at.errorAt(reported, where, cmp.Or(e.Summary, fieldSummary(at, attribute)), "%s", sentence(e.Message))
}

// fieldSummary returns the summary for an error that has none.
func fieldSummary(block *fields, attribute string) string {
	switch {
	case attribute == "" && block.kind == "shards":
		return "Invalid shards"
	case attribute == "" && len(block.labels) > 0, attribute == "name", attribute == "namespace":
		return "Invalid name"
	}
	return invalidValue
}

// sentence gives a message of another package the form of a diagnostic.
func sentence(s string) string {
	r, size := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(r)) + s[size:] + "."
}
